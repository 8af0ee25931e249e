// Implements faults that wait for a condition or an event, and faults that end by themselves:
//   when value("/lock") == "A" hold n1->n3
//   when committed crash n1 for 2s
// Conditions are evaluated after every step, so the fault lands on the exact step. Each fires once, and a fault with
// a duration is undone by the simulated clock. Only the fault's actions are recorded, so a run replays without its
// conditions. The ends of timed faults and the faults that wait for an event follow the cursor, so they also happen
// after a rewind.
//   in: conditional_faults.cc, fault_endings.cc
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/containers/sequence.h"
#include "base/result.h"
#include "script/console/syntax/command.h"
#include "script/faults/branch_place.h"
#include "script/faults/fault_actions.h"
#include "script/language/expression/expression.h"
#include "sim/timeline.h"

namespace orrery::script {

class EventCounter;

struct Condition {
  Expression when = {};
  std::string event = {};  // instead of `when` (step_events.h)
  PlainCommand fault = {};
  std::string line = {};  // the whole `when` command
};

// Parses the arguments of `when`. Errors: those of the fault, or `for` on a fault that cannot be undone.
Result<Condition> condition_of(const Arguments& arguments);

// The command that undoes a fault, whether or not it has a duration. Nothing if no command does.
std::optional<PlainCommand> undoing_of(const PlainCommand& fault);
PlainCommand without_duration(PlainCommand fault);

// A fault whose condition has become true, or the end of one.
struct DueFault {
  std::string line;  // "hold n1->n3"
  Result<Actions> actions;
  std::string armed_by = {};  // the `when` command; empty for the end of a fault
};

// Resolves the members that the fault names.
DueFault due_fault(const PlainCommand& fault, const sim::World& world);

// A fault that `when` has injected, or the end of a timed one. The timeline has its actions, but not its line.
struct FiredFault {
  std::size_t at = 0;  // the position before its first action
  std::string line;
  std::string armed_by;
  std::size_t actions = 0;
  std::string error = {};  // why it could not strike; it then has no actions
};

// One setting that a timed fault has changed (fault_layers.h).
struct FaultLayer {
  sim::Action usual;    // its value without any fault, which also identifies it
  sim::Action covered;  // its value before this fault
};

// The pending ends of timed faults. Each undoes only what its fault did. Renewals at an interval wait here too, because
// they follow the clock and the cursor in the same way.
class FaultEndings {
 public:
  // Called for every fault and repair once it has succeeded. `before` is the world before its actions.
  void note(const PlainCommand& fault, const sim::World& before, Nanos now);
  // Schedules the rest of `lease keep-alive --every`, whose latest renewal was due at `sent`.
  void note_renewals(PlainCommand series, Nanos sent);
  bool empty() const { return all_.empty(); }
  // Whether it has more than renewals.
  bool has_faults() const;
  // When the next renewal is due, if there is one.
  std::optional<Nanos> next_renewal() const;
  // requires: !empty()
  Nanos first() const;
  // requires: has_faults()
  Nanos last() const;
  // Removes the ends that are due, and adds them to `out`.
  void take_due(const sim::World& world, std::vector<DueFault>& out);

 private:
  struct Ending {
    Nanos at;
    PlainCommand command;
    // Of a cut, a partition or a hold: the Cut or Hold actions to undo, in place of the command's own.
    std::optional<std::vector<sim::Action>> parts = {};
    // Of a fault that is a setting. The command undoes it unless another fault has touched the same settings.
    std::optional<std::vector<FaultLayer>> layers = {};
    bool overlaps = false;
  };

  std::optional<std::vector<sim::Action>> parts_of(const PlainCommand& fault,
                                                   sim::World world) const;
  Actions repairs(const std::vector<sim::Action>& parts, const sim::World& world) const;

  void note_layers(std::vector<FaultLayer> layers, std::optional<Ending> ending);
  // The endings from the index `later` on are those of later faults.
  void uncover(const Ending& ended, std::size_t later, const sim::World& world,
               std::vector<DueFault>& out);

  std::vector<Ending> all_;  // in the order of their faults
};

class Conditions {
 public:
  // requires: the condition has no event
  void add(Condition condition) { waiting_.push_back(std::move(condition)); }
  // Counts the condition's event from the timeline's cursor.
  void add_at_cursor(Condition condition, const sim::Timeline& timeline);
  void clear() { *this = {}; }
  bool empty() const;
  // Whether any `when` waits or has fired, on any branch.
  bool knows_a_condition() const;
  FaultEndings& endings() { return endings_; }
  const FaultEndings& endings() const { return endings_; }
  // The `when` commands whose faults may still fire after the cursor.
  std::vector<std::string> waiting_lines(const sim::Timeline& timeline) const;

  // Removes and returns the faults that are due. Without a timeline, no event is seen.
  std::vector<DueFault> due(const sim::World& world, const sim::Timeline* timeline = nullptr);
  // Called before the fault's first action.
  void note_fired(FiredFault fault, const sim::Timeline& timeline);
  // Those on the way to this position of the current branch, in order.
  std::vector<FiredFault> fired(const sim::Timeline& timeline, std::size_t position) const;

  // Remembers which faults are to end, as of the cursor.
  void checkpoint(const sim::Timeline& timeline);
  void follow_cursor(const sim::Timeline& timeline);
  // Adds what `other` knows about a branch of its timeline to a branch of this one, which has the same steps. The
  // current branch also brings the faults that wait for a condition, which belong to no branch.
  void copy_branch(const Conditions& other, const sim::Timeline& of_other, sim::BranchId from,
                   const sim::Timeline& timeline, sim::BranchId to);

 private:
  struct AwaitedEvent {
    Condition condition;
    BranchPlace place;
    // Both are found again after the cursor has moved.
    bool is_over = false;
    std::shared_ptr<EventCounter> counter = {};  // never compared; copied before it changes
  };

  struct EndingsAt {
    BranchPlace place;
    FaultEndings endings;
  };

  struct FiredAt {
    BranchPlace place;  // after its actions
    FiredFault fault;
  };

  void fire(const Condition& condition, const sim::World& world, std::vector<DueFault>& out);
  static bool happens_now(AwaitedEvent& awaited, const sim::Timeline& timeline);

  std::vector<Condition> waiting_;
  mutable std::vector<AwaitedEvent> awaited_;  // waiting_lines() lets their counters catch up
  FaultEndings endings_;
  // Both grow with the run, and a replay copies them before each line.
  Sequence<FiredAt> fired_;
  Sequence<EndingsAt> checkpoints_;
};

// Lab records of these models replay with a timed partition that heals every link, and an end that ignores the cursor.
bool has_old_endings(const sim::World& world);

}  // namespace orrery::script
