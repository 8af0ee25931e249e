// Makes a changed replay from the edited lines of a scenario. The lines are played ahead, and the replay then takes
// their steps, so that it passes each recorded step at the same point of the same line.
#include <algorithm>
#include <ranges>
#include <utility>

#include "narration/narration.h"
#include "replay/changed_replay.h"
#include "replay/scenario_edit.h"

namespace orrery::explain {
namespace {

using StartedWorks = Sequence<result::StartedWork>;

// The index of the first one that was started after this position.
std::size_t first_started_after(const StartedWorks& all, std::size_t position) {
  const auto indexes = std::views::iota(std::size_t{0}, all.size());
  return static_cast<std::size_t>(
      std::ranges::partition_point(indexes,
                                   [&](std::size_t i) { return all[i].step <= position; }) -
      indexes.begin());
}

// Whether it injects a fault, repairs one or sends a command, as opposed to letting time pass. A fix has no
// counterpart in the run.
bool is_act_of_line(const sim::Action& action) {
  return narration::is_act_of_people(action) && !holds_alternative<sim::Wait>(action) &&
         !holds_alternative<sim::FixBug>(action) && !holds_alternative<sim::SetRule>(action);
}

Nanos time_of_action(const sim::World& world, const sim::Action& action) {
  if (const auto* wait = get_if<sim::Wait>(&action)) return wait->until;
  const sim::EventQueueKey* first = first_event(world);
  return is_act_of_line(action) || first == nullptr ? world.now() : first->due;
}

}  // namespace

std::size_t ChangedReplay::position() const {
  return static_cast<std::size_t>(world().steps());
}

bool ChangedReplay::is_at_end_of_line() const {
  const ScenarioReplays& scenario = *source_->scenario();
  return next_ > end_ + 1 || scenario.lines()[line_at(scenario, next_ - 1)].steps.end == next_ - 1;
}

bool ChangedReplay::prepares_lines() {
  if (!edit_) return false;
  ScenarioReplays& scenario = *source_->scenario();
  EditedRun& control = scenario.unedited();
  if (control.has_failed()) {
    edit_.reset();
    has_failed_ = change_.needs_lines();
    begin_before(change_.first_step());
  } else if (control.next_line() <= last_line_with(scenario, line_at(scenario, end_))) {
    control.play_line();
  } else if (!lines_) {
    lines_ = scenario.edited(*edit_, change_.seed);
  } else {
    return false;
  }
  return true;
}

// A retry follows the line in which its request failed. Whatever else a remedy adds comes first.
const LineSteps* ChangedReplay::own_steps(std::size_t line) const {
  const std::span<const LineSteps> all = lines_->steps_of(line);
  if (all.empty()) return nullptr;
  return change_.remedy.row != nullptr && change_.remedy.row->retries ? &all.front() : &all.back();
}

// Whether the replay has come as far in this line as the run had after the step `next_`.
bool ChangedReplay::has_reached(std::size_t line) const {
  // The same fault strikes a little earlier or later, and must wait for its recorded step.
  constexpr Nanos kSameMoment = millis(50);
  const LineSteps* own = own_steps(line);
  if (own == nullptr || position() >= own->end) return true;
  if (position() < own->begin) return false;
  const std::size_t begin = source_->scenario()->lines()[line].steps.begin;
  const Nanos until = own->began + (source_->timing(next_).time - source_->timing(begin).time);
  const sim::Action action = lines_->timeline().action_before(position() + 1);
  const Nanos time = time_of_action(world(), action);
  const bool is_recorded_act = is_act_of_line(source_->timeline().action_before(next_));
  if (is_act_of_line(action) && acts_ahead_ >= (is_recorded_act ? 1 : 0))
    return time + kSameMoment.value() > until;
  return is_recorded_act && acts_ahead_ >= 1 ? time >= until : time > until;
}

void ChangedReplay::take_played_step() {
  const sim::Action action = lines_->timeline().action_before(position() + 1);
  if (is_act_of_line(action)) ++acts_ahead_;
  if (!perform(action)) has_failed_ = true;
}

void ChangedReplay::pass_line(std::size_t line) {
  next_ = source_->scenario()->lines()[line].steps.end + 1;
  delay_ = world().now() - source_->timing(next_ - 1).time;
  acts_ahead_ = 0;
  if (change_.seed && !change_.rewritten.empty() && has_other_leader_at_fault()) has_failed_ = true;
}

bool ChangedReplay::has_other_leader_at_fault() const {
  const auto lines = source_->scenario()->lines().first(change_.rewritten.begin()->first + 1);
  const auto begins_now = [&](const ReplayedLine& line) {
    return line.is_fault && line.steps.begin + 1 == next_;
  };
  return std::ranges::any_of(lines, begins_now) &&
         leadership_in(world()).member != source_->leadership_at(next_ - 1).member;
}

void ChangedReplay::follow_lines() {
  const ScenarioReplays& scenario = *source_->scenario();
  const std::size_t line = line_at(scenario, std::min(next_, end_));
  const std::size_t line_end = scenario.lines()[line].steps.end;
  const bool is_skipped = line_end <= skipped_until_ && next_ <= end_;
  const bool ends_line = next_ >= line_end || next_ > end_ || is_skipped;
  const std::size_t last = ends_line ? last_line_with(scenario, line) : line;
  if (lines_->next_line() <= last) {
    lines_->play_line();
    has_failed_ = lines_->has_failed();
    return;
  }
  if (is_skipped && lines_->next_line() == last + 1) {
    state_ = CheckedWorld(lines_->timeline().world(), lines_->witness());
    return pass_line(line);
  }
  const auto is_there = [&] {
    return ends_line ? position() >= lines_->end_of(last) : has_reached(line);
  };
  if (!is_there()) take_played_step();
  if (has_failed_ || !is_there()) return;
  if (next_ <= end_ && ends_line) return pass_line(line);
  if (next_ <= end_ && is_act_of_line(source_->timeline().action_before(next_))) --acts_ahead_;
  ++next_;
}

BranchOfRun ChangedReplay::branch_of_lines() const {
  const sim::Timeline& recorded = source_->timeline();
  const sim::Timeline& played = lines_->timeline();
  const std::size_t end = position() - actions_.size();
  BranchOfRun out{.fork = std::min(first_changed_ - 1, end)};
  while (out.fork < std::min(end, branch_length(recorded)) &&
         recorded.action_before(out.fork + 1) == played.action_before(out.fork + 1))
    ++out.fork;
  for (std::size_t step = out.fork + 1; step <= end; ++step)
    out.actions.push_back(played.action_before(step));
  out.actions.insert(out.actions.end(), actions_.begin(), actions_.end());
  return out;
}

std::vector<result::StartedWork> ChangedReplay::added_work() const {
  std::vector<result::StartedWork> out;
  const StartedWorks& all = lines_->witness().started();
  for (const auto& [line, texts] : *edit_) {
    if (line >= lines_->next_line()) break;
    for (const LineSteps& one : lines_->steps_of(line)) {
      const std::size_t first = first_started_after(all, one.begin);
      if (&one != own_steps(line) && first < all.size() && one.has(all[first].step))
        out.push_back(all[first]);
    }
  }
  return out;
}

// The n-th call, watch or program of a line is the same one in both runs.
std::optional<result::StartedWork> ChangedReplay::counterpart_of(
    const result::StartedWork& recorded) const {
  if (recorded.step < first_changed_) return recorded;
  const RemedyChange& remedy = change_.remedy;
  if (remedy.row != nullptr && remedy.row->retries && recorded.step == remedy.step) {
    if (const auto retry = added_work(); !retry.empty()) return retry.back();
  }
  ScenarioReplays& scenario = *source_->scenario();
  const std::size_t line = line_at(scenario, recorded.step);
  const LineSteps* own = line < lines_->next_line() ? own_steps(line) : nullptr;
  if (own == nullptr) return std::nullopt;
  const StartedWorks& before = scenario.unedited().witness().started();
  const StartedWorks& now = lines_->witness().started();
  // A fault that `when` injects can be a command too, and is none of this line's.
  const auto is_alike = [&](const result::StartedWork& one) {
    return one.client == recorded.client && one.kind == recorded.kind;
  };
  std::size_t earlier = 0;
  for (std::size_t i = first_started_after(before, scenario.lines()[line].steps.begin);
       before[i].step < recorded.step; ++i)
    earlier += is_alike(before[i]) ? 1U : 0U;
  for (std::size_t i = first_started_after(now, own->begin);
       i < now.size() && own->has(now[i].step); ++i) {
    if (is_alike(now[i]) && earlier-- == 0) return now[i];
  }
  return result::StartedWork();
}

// The calls of a program are numbered on from the last one that a line has made.
std::uint64_t ChangedReplay::call_number_in_lines(std::uint32_t client,
                                                  std::uint64_t recorded) const {
  const StartedWorks& all = source_->scenario()->unedited().witness().started();
  for (std::size_t i = all.size(); i-- > 0;) {
    const result::StartedWork& one = all[i];
    if (one.kind != result::StartedWork::Kind::Call || one.client != client || one.call > recorded)
      continue;
    const auto other = counterpart_of(one);
    return other && other->call != 0 ? other->call + (recorded - one.call) : 0;
  }
  return recorded;
}

}  // namespace orrery::explain
