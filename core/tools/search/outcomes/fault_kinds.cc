#include "search/outcomes/fault_kinds.h"

#include <algorithm>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/plain_names.h"
#include "script/language/text/duration.h"

namespace orrery::outcomes {
namespace {

using script::FaultRow;

// "crash, isolate, kill"
std::string listed_in_rows(std::string_view FaultRow::* column) {
  std::vector<std::string> words;
  for (const FaultRow& row : script::offered_faults()) {
    for (const std::string_view word : split_fields(row.*column, ", ")) {
      if (std::ranges::count(words, word) == 0) words.emplace_back(word);
    }
  }
  return joined(words, ", ");
}

std::string filled_in(std::string form, std::string_view placeholder, const std::string& value) {
  for (std::size_t at = 0; (at = form.find(placeholder, at)) != std::string::npos;
       at += value.size())
    form.replace(at, placeholder.size(), value);
  return form;
}

void add_client_targets(FaultAim aim, const sim::World& world, std::vector<FaultTarget>& out) {
  for (const auto& [no, client] : world.clients()) {
    const auto add = [&, party = server::client_address(no)](const std::string& program) {
      if (program.empty() == (aim == FaultAim::Client))
        out.push_back({.party = party, .program = program});
    };
    if (aim == FaultAim::Client) {
      add("");
      continue;
    }
    for (const auto& [number, watch] : client->watches()) add(watch.name);
    for (const auto& [number, program] : client->programs()) add(program.name);
  }
}

void add_member_targets(FaultAim aim, std::uint32_t no, std::uint32_t members,
                        std::vector<FaultTarget>& out) {
  const server::Address member = server::member_address(no);
  if (aim == FaultAim::Member) out.push_back({member});
  if (aim == FaultAim::Lane) {
    for (const server::LaneKind lane : {server::LaneKind::Raft, server::LaneKind::Apply})
      out.push_back({.party = member, .lane = server::LaneId{.kind = lane}});
  }
  for (std::uint32_t to = 1; aim == FaultAim::Link && to <= members; ++to) {
    if (to != no) out.push_back({member, server::member_address(to)});
  }
}

// As a command names it: "n1", "n1->n2", "n1 apply", "w1".
std::string argument_of(const FaultTarget& target) {
  if (!target.program.empty()) return target.program;
  const std::string party = server::to_text(target.party);
  if (target.receiver.no != 0) return text("{}->{}", party, server::to_text(target.receiver));
  if (!target.lane) return party;
  const bool is_of_one_call = target.lane->kind == server::LaneKind::Handler;
  return text("{} {}", party,
              is_of_one_call ? to_text(*target.lane) : std::string(to_text(target.lane->kind)));
}

}  // namespace

std::vector<FaultChoice> with_usual_durations(std::vector<FaultChoice> choices) {
  for (FaultChoice& one : choices) {
    if (one.duration == Nanos(0)) one.duration = row_of(one.kind).duration;
  }
  return choices;
}

std::vector<FaultChoice> default_fault_choices() {
  return with_usual_durations({{FaultKind::Crash}, {FaultKind::Isolate}});
}

Result<std::vector<FaultChoice>> parse_fault_choices(std::string_view list) {
  std::vector<FaultChoice> out;
  const std::span<const FaultRow> rows = script::offered_faults();
  for (const std::string_view part : split_fields(list, ", ")) {
    const std::size_t equals = std::min(part.find('='), part.size());
    const auto row = std::ranges::find(rows, part.substr(0, equals), &FaultRow::name);
    if (row == rows.end()) {
      return fail(Errc::InvalidArgument, text("expected one of {}, found {}",
                                              listed_in_rows(&FaultRow::name), excerpt(part)));
    }
    const auto duration =
        equals == part.size() ? Nanos(0) : script::parse_duration(part.substr(equals + 1));
    if (!duration || *duration > kLongestFault) {
      return fail(
          Errc::InvalidArgument,
          text("expected a duration of at most 5m, as in crash=5s, found {}", excerpt(part)));
    }
    // An explicit 0s must not mean "open". No step is shorter than this.
    out.push_back({row->kind, equals == part.size() ? Nanos(0) : std::max(*duration, Nanos(1))});
  }
  if (out.empty()) return fail(Errc::InvalidArgument, "expected a kind of fault, such as crash");
  return out;
}

Result<std::vector<FaultChoice>> parse_fault_families(std::string_view list) {
  std::vector<FaultChoice> out;
  for (const std::string& word : split_list(list == "all" ? "" : list)) {
    const std::size_t known = out.size();
    for (const FaultRow& row : script::offered_faults()) {
      if (std::ranges::count(split_fields(row.family, ", "), word) > 0) out.push_back({row.kind});
    }
    if (out.size() > known) continue;
    const auto one = parse_fault_choices(word);
    if (!one && word.contains('=')) return one;
    if (!one) {
      return fail(Errc::InvalidArgument,
                  text("expected all, some of {}, or single kinds such as crash=20s, found {}",
                       listed_in_rows(&FaultRow::family), excerpt(word)));
    }
    out.insert(out.end(), one->begin(), one->end());
  }
  return out;
}

std::string to_text(const std::vector<FaultChoice>& choices) {
  std::string out;
  for (const FaultChoice& one : choices) {
    out += text("{}{}", out.empty() ? "" : ",", row_of(one.kind).name);
    if (one.duration != Nanos(0)) out += "=" + script::duration_text(one.duration);
  }
  return out;
}

std::vector<FaultTarget> targets_of(FaultKind kind, const sim::World& world) {
  const FaultRow& row = row_of(kind);
  const std::uint32_t members = world.member_count();
  std::vector<FaultTarget> out;
  if (row.aim == FaultAim::History) out.emplace_back();
  if (row.aim == FaultAim::Client || row.aim == FaultAim::Program)
    add_client_targets(row.aim, world, out);
  if (row.variant_of == FaultKind::Isolate && members == 1) return out;
  for (std::uint32_t no = 1; no <= members; ++no) add_member_targets(row.aim, no, members, out);
  return out;
}

std::string command_of(const AddedFault& fault, std::int64_t revision) {
  std::string out(row_of(fault.choice.kind).form);
  out = filled_in(std::move(out), "PERIOD", script::duration_text(fault.choice.duration));
  out = filled_in(std::move(out), "REVISION", std::to_string(revision));
  return filled_in(std::move(out), "TARGET", argument_of(fault.target));
}

std::string words_of(const FaultTarget& target) {
  if (target.party.no == 0) return "the history";
  if (target.receiver.no != 0) return "the link " + argument_of(target);
  if (!target.lane) return argument_of(target);
  return text("{}'s {}", server::to_text(target.party),
              narration::plain_lane_name(target.lane->kind));
}

std::string words_of(const AddedFault& fault) {
  if (fault.choice.kind == FaultKind::Wait)
    return "the terminal is idle for " + narration::time_text(fault.choice.duration);
  const FaultRow& row = row_of(fault.choice.kind);
  const std::string what = text("{} {}", words_of(fault.target), row.verb);
  if (row.aim == FaultAim::History) return what;
  if (fault.choice == FaultChoice{FaultKind::Kill, row.duration})
    return what + " and restarts at once";
  return text("{} for {}", what, narration::time_text(fault.choice.duration));
}

}  // namespace orrery::outcomes
