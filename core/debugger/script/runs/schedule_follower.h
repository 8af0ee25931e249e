// ScheduleFollower repeats a recorded run's faults and order of events in a world whose programs now reply differently.
//
// Message numbers and due times drift apart after the first different reply, so a recorded action cannot simply be
// performed again. It is matched instead: a timer by its name, a message by its content or else its type. Whatever
// was pending in the recording happens when the recording says, and not earlier, so delayed messages stay delayed.
// Whatever only the new code causes, such as a further disk write, happens when it is due.
//   note: explain::ChangedReplay changes the faults and keeps the program, so it matches an event by its due time. An
//         edit changes due times, with each new save or timeout, and must not escape the failure by that alone.
//   invariant: if the replies have the recorded effects, the actions are exactly the recorded ones.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "base/result.h"
#include "sim/external_node_interface.h"
#include "sim/timeline.h"

namespace orrery::script {

class ScheduleFollower {
 public:
  // Performs its actions on `timeline`, which must outlive it, and at most `max_steps` of them.
  ScheduleFollower(sim::Timeline& timeline, sim::ExternalNodeInterface programs,
                   std::size_t max_steps);

  // Lets the programs reply to their pending events.
  Result<void> process_program_replies();
  // Repeats the action that led from `before` to `after` in the recording. Returns false if it has no counterpart.
  // requires: the action is not a Reply
  Result<bool> follow(const sim::World& before, const sim::Action& action, const sim::World& after);
  // Returns false if the action is not possible now.
  Result<bool> perform(const sim::Action& action);
  // Runs the default schedule.
  Result<void> run_for(Nanos time);

  bool is_exhausted() const { return steps_left_ == 0; }

 private:
  const sim::World& world() const { return timeline_.world(); }
  // The first action due by `until` that was not pending in `recorded`.
  std::optional<sim::Action> next_new_action(const sim::World& recorded, Nanos until) const;
  Result<void> deliver_those_ahead_of(const sim::MessageId& message);

  sim::Timeline& timeline_;
  sim::ExternalNodeInterface programs_;
  std::size_t steps_left_;
  bool is_stepping_ = false;  // the last action was the default schedule's
};

}  // namespace orrery::script
