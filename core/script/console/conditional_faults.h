// Implements faults that are injected when a condition becomes true, for example:
//   when value("/lock") == "A" hold n1->n3 for 3s
// Conditions are evaluated after every step, so the fault lands on the exact step. Each fires once, and a fault with
// a duration is undone by the simulated clock. Only the fault's actions are recorded, so a run replays without its
// conditions. The ends of timed faults follow the cursor, so a fault also ends after a rewind into it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "script/console/fault_actions.h"
#include "script/console/syntax/command.h"
#include "script/language/expression/expression.h"
#include "sim/timeline.h"

namespace orrery::script {

struct Condition {
  Expression when = {};
  PlainCommand fault = {};
  std::optional<PlainCommand> undone_by = {};  // set with `lasting`
  Nanos lasting = {};
  std::string line = {};  // the whole `when` command
};

// Parses the arguments of `when`. Errors: those of the fault, or `for` on a fault that cannot be undone.
Result<Condition> condition_of(const Arguments& arguments);

// A fault whose condition has become true.
struct DueFault {
  std::string line;  // "hold n1->n3"
  Result<Actions> actions;
  std::string armed_by = {};  // the `when` command; empty for the end of a fault
};

// A fault that `when` has injected or ended. The timeline has its actions, but not its line.
struct FiredFault {
  std::size_t branch = 0;
  std::size_t at = 0;  // the position before its first action
  std::string line;
  std::string armed_by;
};

class Conditions {
 public:
  void add(Condition condition) { waiting_.push_back(std::move(condition)); }
  void clear() { *this = {}; }
  bool empty() const { return waiting_.empty() && ending_.empty(); }
  // Removes and returns the faults that are due.
  std::vector<DueFault> due(const sim::World& world);
  void note_fired(FiredFault fault) { fired_.push_back(std::move(fault)); }
  // Those on the way to this position of the current branch, in order.
  std::vector<FiredFault> fired(const sim::Timeline& timeline, std::size_t position) const;

  // Called before a fault without a duration. The links that it cuts then stay cut when a timed fault ends.
  void make_lasting(const PlainCommand& fault, const sim::World& world);
  // Remembers which faults are to end, as of the cursor.
  void checkpoint(const sim::Timeline& timeline);
  void follow_cursor(const sim::Timeline& timeline);

 private:
  struct Ending {
    Nanos at;
    PlainCommand command;
    std::optional<std::vector<sim::Cut>> links =
        {};  // of a cut or a partition, which heals only these
  };

  struct EndingsAt {
    std::size_t branch = 0;
    std::size_t position = 0;
    std::vector<Ending> endings;
  };

  std::optional<std::vector<sim::Cut>> links_of(const PlainCommand& fault, sim::World world) const;
  Actions healing(const std::vector<sim::Cut>& links, const sim::World& world) const;

  std::vector<Condition> waiting_;
  std::vector<Ending> ending_;
  std::vector<FiredFault> fired_;
  std::vector<EndingsAt> checkpoints_;
};

}  // namespace orrery::script
