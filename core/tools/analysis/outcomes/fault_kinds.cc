#include "analysis/outcomes/fault_kinds.h"

#include <algorithm>
#include <array>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/language/text/duration.h"

namespace orrery::outcomes {
namespace {

constexpr std::array kFaultKinds{
    FaultKindRow{FaultKind::Crash, "crash", "Crash", "crashes", seconds(2)},
    FaultKindRow{FaultKind::Isolate, "isolate", "Isolation", "is isolated", seconds(3)},
    FaultKindRow{FaultKind::Kill, "kill", "Kill, and restart at once", "is killed", millis(1)},
    FaultKindRow{FaultKind::Delay, "delay", "Delayed link", "is delayed", seconds(2)},
    FaultKindRow{FaultKind::Freeze, "freeze", "Paused member", "is paused", seconds(6)},
    FaultKindRow{FaultKind::Hold, "hold", "Paused goroutine", "is paused", seconds(7)},
    FaultKindRow{FaultKind::Pause, "pause", "Paused client", "is paused", seconds(12)},
    FaultKindRow{FaultKind::Compact, "compact", "Compaction", "is compacted", Nanos(0)},
};

std::vector<std::string> pausable_names(const sim::World& world) {
  std::vector<std::string> out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, watch] : client->watches()) out.push_back(watch.name);
    for (const auto& [number, program] : client->programs()) out.push_back(program.name);
  }
  std::erase(out, "");
  return out;
}

}  // namespace

std::span<const FaultKindRow> fault_kinds() {
  return kFaultKinds;
}

const FaultKindRow& row_of(FaultKind kind) {
  return kFaultKinds.at(static_cast<std::size_t>(kind));
}

std::vector<FaultChoice> default_fault_choices() {
  return {{FaultKind::Crash, row_of(FaultKind::Crash).duration},
          {FaultKind::Isolate, row_of(FaultKind::Isolate).duration}};
}

Result<std::vector<FaultChoice>> parse_fault_choices(std::string_view list) {
  std::vector<FaultChoice> out;
  for (const std::string_view part : split_fields(list, ", ")) {
    const std::size_t equals = std::min(part.find('='), part.size());
    const auto row = std::ranges::find(kFaultKinds, part.substr(0, equals), &FaultKindRow::name);
    if (row == kFaultKinds.end()) {
      return fail(Errc::InvalidArgument,
                  text("expected crash, isolate, kill, delay, freeze, hold, pause or compact, "
                       "found {}",
                       excerpt(part)));
    }
    const auto duration =
        equals == part.size() ? row->duration : script::parse_duration(part.substr(equals + 1));
    if (!duration || *duration > seconds(60)) {
      return fail(
          Errc::InvalidArgument,
          text("expected a duration of at most 1m, as in crash=5s, found {}", excerpt(part)));
    }
    out.push_back({row->kind, *duration});
  }
  if (out.empty()) return fail(Errc::InvalidArgument, "expected a kind of fault, such as crash");
  return out;
}

std::string to_text(const std::vector<FaultChoice>& choices) {
  std::string out;
  for (const FaultChoice& one : choices) {
    out += text("{}{}", out.empty() ? "" : ",", row_of(one.kind).name);
    if (one.kind != FaultKind::Compact) out += "=" + script::duration_text(one.duration);
  }
  return out;
}

std::vector<std::string> targets_of(FaultKind kind, const sim::World& world) {
  if (kind == FaultKind::Compact) return {""};
  if (kind == FaultKind::Pause) return pausable_names(world);
  const std::uint32_t members = world.member_count();
  std::vector<std::string> out;
  for (std::uint32_t no = 1; no <= members; ++no) {
    if (kind == FaultKind::Hold) {
      out.insert(out.end(), {text("n{} raft", no), text("n{} apply", no)});
    } else if (kind != FaultKind::Delay && (kind != FaultKind::Isolate || members > 1)) {
      out.push_back(text("n{}", no));
    }
    for (std::uint32_t to = 1; kind == FaultKind::Delay && to <= members; ++to) {
      if (to != no) out.push_back(text("n{}->n{}", no, to));
    }
  }
  return out;
}

std::string command_of(const AddedFault& fault, std::int64_t revision) {
  const std::string lasting = script::duration_text(fault.choice.duration);
  switch (fault.choice.kind) {
    case FaultKind::Crash: return text("crash {} for {}", fault.target, lasting);
    case FaultKind::Isolate: return text("partition {} for {}", fault.target, lasting);
    case FaultKind::Kill: return text("crash {} keep all for {}", fault.target, lasting);
    case FaultKind::Delay:
    case FaultKind::Hold: return text("hold {} for {}", fault.target, lasting);
    case FaultKind::Freeze: return text("freeze {} for {}", fault.target, lasting);
    case FaultKind::Pause: return text("pause {} for {}", fault.target, lasting);
    // A client of its own, so that the scenario's clients keep their last answers.
    case FaultKind::Compact: return text("as c99: compact {} &", revision);
  }
  return {};
}

}  // namespace orrery::outcomes
