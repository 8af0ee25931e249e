#include "gui/session/step_plan.h"

#include <optional>

#include "gui/session/step_preview.h"
#include "narration/state_change.h"

namespace orrery::gui {
namespace {

// Fewer equal events are worth a click each.
constexpr std::size_t kShortestRun = 4;
constexpr std::size_t kLongestRun = 1'000;
constexpr std::size_t kMaxPlannedSteps = 20'000;

struct PlannedEvent {
  std::string_view kind;
  std::uint32_t member = 0;
  std::uint32_t client = 0;
  Nanos when;
};

PlannedEvent planned_event(const narration::Sentence& sentence, const sim::World& after) {
  const narration::About& about = sentence.about;
  return {sentence.kind, about.members.empty() ? 0 : about.members.front(), about.client,
          after.now()};
}

std::int64_t heartbeat_interval(const sim::World& world) {
  return world.config().settings.raft.tick.value();
}

bool is_same_run(const PlannedEvent& a, const PlannedEvent& b, const sim::World& world) {
  return a.kind == b.kind && a.member == b.member && a.client == b.client &&
         std::abs(a.when - b.when) <= heartbeat_interval(world);
}

class NewStepPlanner {
 public:
  NewStepPlanner(const sim::Timeline& timeline, const sim::ExternalNodeInterface& programs,
                 StepSize size)
      : preview_(timeline, programs),
        size_(size),
        interval_end_(timeline.world().now() + heartbeat_interval(timeline.world())) {}

  StepPlan plan() {
    // A member that hears from no leader starts an election within twice its timeout.
    const std::int64_t timeout = preview_.world().config().settings.raft.election_timeout().value();
    std::optional<PlannedEvent> last = next_event(interval_end_ + 2 * timeout);
    // The real step reports why this one fails.
    if (has_failed_) return {steps_ + 1, 1};
    if (!last) return {steps_in_interval_, 0};
    const StepPlan first{steps_, 1};
    StepPlan run = first;
    while (run.events < kLongestRun) {
      const auto next = next_event(last->when + heartbeat_interval(preview_.world()));
      if (!next || !is_same_run(*last, *next, preview_.world())) break;
      last = next;
      run = {steps_, run.events + 1};
    }
    return run.events >= kShortestRun ? run : first;
  }

 private:
  std::optional<PlannedEvent> next_event(Nanos until) {
    std::optional<PlannedEvent> out;
    while (preview_.is_within_event() || (!out && has_step_by(until))) {
      const sim::World before = preview_.world();
      const auto action = preview_.advance();
      has_failed_ = !action;
      if (!action) return std::nullopt;
      const sim::World& after = preview_.world();
      if (!holds_alternative<sim::Reply>(*action)) ++steps_;
      if (after.now() <= interval_end_) steps_in_interval_ = steps_;
      const narration::Sentence sentence = narration::classify(before, *action, after).sentence;
      const bool is_event =
          narration::stop_rank(before, *action, after, sentence) <= size_.limit ||
          (size_.stops_at_changes && !narration::find_changes(before, *action, after).empty());
      if (is_event) out = planned_event(narration::narrate(before, *action, after).sentence, after);
    }
    return out;
  }

  bool has_step_by(Nanos until) const {
    return steps_ < kMaxPlannedSteps && preview_.world().next() &&
           preview_.world().next_due() <= until;
  }

  StepPreview preview_;
  StepSize size_;
  Nanos interval_end_;
  std::size_t steps_ = 0;
  std::size_t steps_in_interval_ = 0;
  bool has_failed_ = false;
};

PlannedEvent recorded_event(sim::Timeline& timeline, std::size_t position) {
  check(timeline.jump(position - 1).has_value(), "a stop is on the branch");
  const sim::World before = timeline.world();
  check(timeline.jump(position).has_value(), "a stop is on the branch");
  return planned_event(
      narration::narrate(before, timeline.action_before(position), timeline.world()).sentence,
      timeline.world());
}

// Follows the stops from `first` for as long as their events are equal. Returns the last of those, and their number.
template <class NextStop>
std::pair<std::size_t, std::size_t> end_of_run(sim::Timeline timeline, std::size_t first,
                                               const NextStop& next_stop) {
  PlannedEvent last = recorded_event(timeline, first);
  std::size_t end = first;
  std::size_t count = 1;
  for (std::size_t at = next_stop(end); at != 0 && at != end && count < kLongestRun;
       at = next_stop(end)) {
    const PlannedEvent event = recorded_event(timeline, at);
    if (!is_same_run(last, event, timeline.world())) break;
    last = event;
    end = at;
    ++count;
  }
  return count >= kShortestRun ? std::pair(end, count) : std::pair(first, std::size_t{1});
}

}  // namespace

StepPlan plan_new_steps(const sim::Timeline& timeline, const sim::ExternalNodeInterface& programs,
                        StepSize size) {
  return NewStepPlanner(timeline, programs, size).plan();
}

std::size_t recorded_stop_after(const narration::BranchSummary& summary, std::size_t position,
                                StepSize size) {
  return size.stops_at_changes ? summary.change_stop_after(position)
                               : summary.stop_after(position, size.limit);
}

std::size_t recorded_stop_before(const narration::BranchSummary& summary, std::size_t position,
                                 StepSize size) {
  return size.stops_at_changes ? summary.change_stop_before(position)
                               : summary.stop_before(position, size.limit);
}

StepPlan plan_forward(const sim::Timeline& timeline, const narration::BranchSummary& summary,
                      StepSize size) {
  const auto next = [&](std::size_t at) { return recorded_stop_after(summary, at, size); };
  // After a long command, the summary may not know the next stop yet.
  const std::size_t first = std::max(next(timeline.position()), timeline.position() + 1);
  const auto [end, count] = end_of_run(timeline, first, next);
  return {end - timeline.position(), count};
}

StepPlan plan_back(const sim::Timeline& timeline, const narration::BranchSummary& summary,
                   StepSize size) {
  const auto previous = [&](std::size_t at) { return recorded_stop_before(summary, at, size); };
  const auto [start, count] = end_of_run(timeline, timeline.position(), previous);
  return {timeline.position() - previous(start), count};
}

}  // namespace orrery::gui
