#include "replay/intervention.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "base/overloaded.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/narration.h"
#include "narration/plain_names.h"
#include "replay/scenario_replays.h"
#include "sim/armed_crash.h"
#include "sim/branches.h"
#include "sim/fault_repairs.h"
#include "sim/world_lookups.h"
#include "trace/backward_search.h"

namespace orrery::explain {
namespace {

struct FaultWording {
  std::string name;
  std::string question;
};

FaultWording wording_by_name(std::string name) {
  std::string question = text("What if {} had not happened?", name);
  return {std::move(name), std::move(question)};
}

// "from n1 to n2"
std::string link_text(const server::Address& from, const server::Address& to) {
  return text("from {} to {}", server::to_text(from), server::to_text(to));
}

FaultWording hold_wording(const sim::Hold& hold) {
  if (const auto* lane = get_if<sim::RunLane>(&hold.what)) {
    const std::string held =
        text("n{}'s {}", lane->member, narration::plain_lane_name(lane->lane.kind));
    return {"the pause of " + held, text("What if {} had not been paused?", held)};
  }
  const auto& channel = get<sim::ChannelId>(hold.what);
  std::string_view carried = "messages";
  if (channel.channel == server::Channel::Append) carried = "log entries";
  if (channel.channel == server::Channel::Snapshot) carried = "snapshots";
  const std::string held = text("{} {}", carried, link_text(channel.from, channel.to));
  return {"the delay of " + held, text("What if {} had not been delayed?", held)};
}

FaultWording message_wording(std::string_view done, const sim::MessageId& id) {
  const std::string link = link_text(id.from, id.to);
  return {text("the {} message {}", done, link),
          text("What if the message had not been {}?", done)};
}

FaultWording member_fault_wording(const sim::MemberFault& fault) {
  const char* noun = visit(Overloaded{[](const sim::LimitDisk&) { return "full disk"; },
                                      [](const sim::FailDisk&) { return "disk errors"; },
                                      [](const sim::SlowDisk&) { return "slow disk"; },
                                      [](const sim::FlipBit&) { return "flipped bit"; },
                                      [](const sim::WipeDisk&) { return "wiped disk"; },
                                      [](const sim::PauseProcess&) { return "pause"; },
                                      [](const sim::SetWallClock&) { return "clock jump"; },
                                      [](const sim::SetFailpoint&) { return "failpoint"; },
                                      [](const sim::TruncateFile&) { return "truncated file"; },
                                      [](const sim::StopProcess&) { return "shutdown"; }},
                           fault.what);
  return wording_by_name(text("the {} of n{}", noun, fault.member));
}

FaultWording crash_wording(std::uint32_t member, std::size_t count) {
  if (count > 1) return wording_by_name(text("the crash of {} members", count));
  return {text("the crash of n{}", member), text("What if n{} hadn't crashed?", member)};
}

FaultWording cut_wording(const sim::Cut& cut, std::size_t count) {
  return {count > 1 ? "the partition" : "the cut link " + link_text(cut.from, cut.to),
          "What if the network had not been partitioned?"};
}

FaultWording link_wording(const sim::SetLink& set, std::size_t count) {
  return wording_by_name(count > 1 ? text("the {} degraded links", count)
                                   : "the degraded link " + link_text(set.from, set.to));
}

FaultWording clock_wording(const sim::SetClock& clock) {
  const char* pace = clock.pace < sim::kRightPace ? "slow" : "fast";
  return {text("the {} clock of n{}", pace, clock.member),
          text("What if n{}'s clock had run normally?", clock.member)};
}

// These happen once, so no value of theirs means a repair.
bool is_single_event(const sim::MemberFault& fault) {
  return holds_alternative<sim::WipeDisk>(fault.what) ||
         holds_alternative<sim::StopProcess>(fault.what) ||
         holds_alternative<sim::FlipBit>(fault.what);
}

// A sleep of no time delays nothing. `hold` and `crash` set one to give a read a point at which it can be stopped.
bool is_idle_failpoint(const sim::MemberFaultKind& what) {
  const auto* set = get_if<sim::SetFailpoint>(&what);
  return set != nullptr && set->term.kind == server::FailpointTerm::Kind::Sleep &&
         set->term.sleep == Nanos(0);
}

// `count` is the number of actions in the fault.
FaultWording fault_wording(const sim::Action& first, std::size_t count) {
  if (const auto armed = sim::crash_armed_by(first)) return fault_wording(armed->crash, 1);
  return visit(
      Overloaded{[&](const sim::Crash& a) { return crash_wording(a.member, count); },
                 [&](const sim::Cut& a) { return cut_wording(a, count); },
                 [](const sim::Hold& a) { return hold_wording(a); },
                 [](const sim::Drop& a) { return message_wording("dropped", a.message); },
                 [](const sim::Delay& a) { return message_wording("delayed", a.message); },
                 [](const sim::Duplicate& a) { return message_wording("duplicated", a.message); },
                 [](const sim::SetClock& a) { return clock_wording(a); },
                 [](const sim::Submit& a) {
                   // It is a watch or a program.
                   const std::string& name = get<client::PauseWatch>(a.command).name;
                   return FaultWording{"the pause of " + name,
                                       text("What if {} had not been paused?", name)};
                 },
                 [&](const sim::SetLink& a) { return link_wording(a, count); },
                 [](const sim::MemberFault& a) { return member_fault_wording(a); },
                 [](const sim::Install& a) {
                   return wording_by_name(text("the replaced disk of n{}", a.member));
                 },
                 [](const sim::SetSelect& a) {
                   return wording_by_name(text("the forced select case of n{}", a.member));
                 },
                 [&](const auto&) {
                   return wording_by_name(text("`{}`", with_escapes(sim::to_text(first))));
                 }},
      first);
}

std::string command_name(const sim::Action& action) {
  const auto* submit = get_if<sim::Submit>(&action);
  return text("`{}`", short_line(submit == nullptr ? sim::to_text(action)
                                                   : client::line_of(submit->command)));
}

bool is_command_action(const sim::Action& action) {
  if (sim::submitted<client::PauseWatch>(action) != nullptr) return false;
  if (sim::external_client_submitted<client::ExternalClientLeft>(action) != nullptr) return false;
  return holds_alternative<sim::Submit>(action) || holds_alternative<sim::Join>(action);
}

// One command can inject several like actions. Cuts in a row can be a partition even if they were typed one by one.
bool continues_fault(const sim::Timeline& timeline, const Intervention& last, std::size_t step) {
  if (!last.is_fault || last.steps.back() + 1 != step) return false;
  const sim::Action previous = timeline.action_before(step - 1);
  const sim::Action action = timeline.action_before(step);
  if (previous.index() != action.index()) return false;
  if (holds_alternative<sim::Cut>(action)) return trace::continues_partition(timeline, step);
  return !sim::begins_line(timeline, step) && !timeline.branches()[0].commands.empty();
}

// An armed crash is one fault with two steps. Left alone, its failpoint would still stop the member.
void join_arming(const sim::Timeline& timeline, const sim::Crash& crash,
                 std::vector<Intervention>& all) {
  const auto arming = std::ranges::find_if(all, [&](const Intervention& one) {
    const auto armed = sim::crash_armed_by(timeline.action_before(one.steps.back()));
    return armed && armed->crash == crash;
  });
  if (arming == all.end()) return;
  all.back().steps.insert(all.back().steps.begin(), arming->steps.back());
  if (all.back().line.label.empty()) all.back().line = arming->line;
  all.erase(arming);
}

// "put" for `put k1 v1`
std::string_view verb_of(const Intervention& command) {
  const std::string_view name = std::string_view(command.name).substr(1);
  return name.substr(0, name.find_first_of(" `"));
}

bool is_call_at(const sim::Timeline& timeline, const Intervention& one) {
  const sim::Action action = timeline.action_before(one.steps.front());
  return holds_alternative<sim::Submit>(action) && !one.is_fault;
}

bool stops_member(const sim::Action& fault, std::uint32_t member) {
  if (const auto* crash = get_if<sim::Crash>(&fault)) return crash->member == member;
  const auto* other = get_if<sim::MemberFault>(&fault);
  return other != nullptr && other->member == member &&
         holds_alternative<sim::StopProcess>(other->what);
}

bool repairs(const sim::Action& repair, const sim::Action& fault) {
  if (const auto* restart = get_if<sim::Restart>(&repair))
    return stops_member(fault, restart->member);
  if (const auto* cut = get_if<sim::Cut>(&fault))
    return repair == sim::Action(sim::HealLink{cut->from, cut->to});
  if (const auto* hold = get_if<sim::Hold>(&fault))
    return repair == sim::Action(sim::ReleaseHold{hold->what});
  if (const auto* clock = get_if<sim::SetClock>(&fault))
    return repair == sim::Action(sim::SetClock{clock->member});
  if (const auto* pause = sim::submitted<client::PauseWatch>(fault)) {
    const auto* resume = sim::submitted<client::PauseWatch>(repair);
    return resume != nullptr && !resume->paused && resume->name == pause->name;
  }
  const bool is_lasting =
      holds_alternative<sim::SetLink>(fault) || holds_alternative<sim::MemberFault>(fault);
  return is_lasting && sim::repair_of(fault) == repair;
}

// The line that has injected the fault of this step. A request such as `compact --crash=n1` is more than its fault.
const ReplayedLine* line_of_fault(const sim::Timeline& timeline, const ScenarioReplays* lines,
                                  std::size_t step) {
  const auto index = lines == nullptr ? std::nullopt : lines->line_of(step);
  if (!index) return nullptr;
  const ReplayedLine& line = lines->lines()[*index];
  const bool is_fault =
      line.is_fault || is_injected_fault(timeline.action_before(line.acts.begin + 1));
  return is_fault ? &line : nullptr;
}

void add_fault_step(const sim::Timeline& timeline, std::size_t step, const ReplayedLine* line,
                    std::vector<Intervention>& all) {
  const LineOfFault row = line != nullptr ? line->row : LineOfFault();
  if (!all.empty() && all.back().line == row &&
      (line != nullptr || continues_fault(timeline, all.back(), step))) {
    all.back().steps.push_back(step);
    return;
  }
  all.push_back({.is_fault = true, .steps = {step}, .line = row});
  const sim::Action action = timeline.action_before(step);
  if (const auto* crash = get_if<sim::Crash>(&action)) join_arming(timeline, *crash, all);
}

// A line can also have its twin after the last intervention.
void tell_twins_apart(std::vector<Intervention>& all, const ScenarioReplays* lines) {
  std::map<std::string, std::size_t> counts;
  for (const ReplayedLine& line :
       lines != nullptr ? lines->lines() : std::span<const ReplayedLine>())
    ++counts[line.row.text];
  for (const Intervention& one : all) counts[one.name] += one.is_fault ? 1U : 0U;
  for (Intervention& one : all) {
    if (!one.is_fault || counts[one.line.text.empty() ? one.name : one.line.text] < 2) continue;
    // A request's flag can be a fault, as in `watch a --slow`.
    const auto line = lines == nullptr ? std::nullopt : lines->line_of(one.step());
    one.place = line ? text(" in line {}", lines->lines()[*line].row.label)
                     : text(" at step {}", one.step());
  }
}

}  // namespace

std::size_t fault_ended_by(const sim::Timeline& timeline, std::size_t step) {
  const sim::Action repair = timeline.action_before(step);
  if (!narration::is_act_of_people(repair) || holds_alternative<sim::Wait>(repair)) return 0;
  return trace::last_action(timeline, step - 1, [&](const sim::Action& earlier) {
    return is_injected_fault(earlier) && repairs(repair, earlier);
  });
}

bool Intervention::has_step(std::size_t step) const {
  return std::ranges::binary_search(steps, step);
}

std::string short_line(std::string_view line) {
  constexpr std::size_t kMaxLength = 60;
  std::vector<std::string> words;
  for (const std::string_view word : split_fields(line.substr(0, line.find('\n')), " ")) {
    const bool is_flag = word.starts_with("--");
    if (word.starts_with("--id=") || (is_flag && word.contains("password="))) continue;
    words.emplace_back(word.starts_with("--user=") ? word.substr(0, word.find(':')) : word);
  }
  return narration::cut(with_escapes(joined(words, " ")), kMaxLength);
}

bool is_injected_fault(const sim::Action& action) {
  if (const auto* pause = sim::submitted<client::PauseWatch>(action)) return pause->paused;
  if (const auto* clock = get_if<sim::SetClock>(&action)) return clock->pace != sim::kRightPace;
  if (const auto* select = get_if<sim::SetSelect>(&action)) return select->choice != 0;
  if (const auto* link = get_if<sim::SetLink>(&action)) return link->quality != sim::LinkQuality{};
  if (const auto* fault = get_if<sim::MemberFault>(&action)) {
    if (is_idle_failpoint(fault->what)) return false;
    return is_single_event(*fault) || holds_alternative<sim::TruncateFile>(fault->what) ||
           !(sim::repair_of(action) == action);
  }
  return holds_alternative<sim::Crash>(action) || holds_alternative<sim::Cut>(action) ||
         holds_alternative<sim::Hold>(action) || holds_alternative<sim::Drop>(action) ||
         holds_alternative<sim::Delay>(action) || holds_alternative<sim::Duplicate>(action) ||
         holds_alternative<sim::Install>(action);
}

bool is_intervention(const sim::Action& action) {
  return is_injected_fault(action) || is_command_action(action);
}

std::string name_of(const Intervention& one) {
  if (one.line.text.empty()) return one.name + one.place;
  return text("`{}`{}", one.line.words.empty() ? short_line(one.line.text) : one.line.words,
              one.place);
}

std::vector<Intervention> interventions_of(const sim::Timeline& timeline, std::size_t position,
                                           const ScenarioReplays* lines) {
  std::vector<Intervention> out;
  for (std::size_t step = 1; step <= position; ++step) {
    const sim::Action action = timeline.action_before(step);
    if (!narration::is_act_of_people(action)) continue;
    if (is_injected_fault(action)) {
      add_fault_step(timeline, step, line_of_fault(timeline, lines, step), out);
    } else if (is_command_action(action)) {
      out.push_back({.steps = {step}});
    }
  }
  for (Intervention& one : out) {
    const sim::Action first = timeline.action_before(one.steps.front());
    const auto alike = std::ranges::count_if(one.steps, [&](std::size_t step) {
      return timeline.action_before(step).index() == first.index();
    });
    FaultWording wording = one.is_fault ? fault_wording(first, static_cast<std::size_t>(alike))
                                        : wording_by_name(command_name(first));
    one.name = std::move(wording.name);
    one.question = std::move(wording.question);
  }
  tell_twins_apart(out, lines);
  return out;
}

std::vector<Intervention> with_series_merged(const sim::Timeline& timeline,
                                             const std::vector<Intervention>& all,
                                             const std::vector<std::size_t>& kept_apart) {
  constexpr std::size_t kShortestSeries = 5;
  const auto may_merge = [&](const Intervention& one) {
    return is_call_at(timeline, one) && std::ranges::count(kept_apart, one.steps.front()) == 0;
  };
  std::vector<Intervention> out;
  for (std::size_t begin = 0; begin < all.size();) {
    std::size_t end = begin;
    while (end < all.size() && may_merge(all[end]) && verb_of(all[end]) == verb_of(all[begin])) {
      ++end;
    }
    if (end - begin < kShortestSeries) {
      out.push_back(all[begin++]);
      continue;
    }
    FaultWording wording =
        wording_by_name(text("the {} `{}` commands", end - begin, verb_of(all[begin])));
    Intervention series{.name = std::move(wording.name), .question = std::move(wording.question)};
    for (; begin < end; ++begin) series.steps.push_back(all[begin].steps.front());
    out.push_back(std::move(series));
  }
  return out;
}

}  // namespace orrery::explain
