// Implements faults that are injected when a condition becomes true, for example:
//   when value("/lock") == "A" hold n1->n3 for 3s
// Conditions are evaluated after every step, so the fault lands on the exact step. Each fires once, and a fault with
// a duration is undone by the simulated clock. Only the fault's actions are recorded, so a run replays without its
// conditions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "script/console/fault_actions.h"
#include "script/console/syntax/command.h"
#include "script/language/expression/expression.h"
#include "sim/world.h"

namespace orrery::script {

struct Condition {
  Expression when = {};
  PlainCommand fault = {};
  std::optional<PlainCommand> undone_by = {};  // set with `lasting`
  Nanos lasting = {};
};

// Parses the arguments of `when`. Errors: those of the fault, or `for` on a fault that cannot be undone.
Result<Condition> condition_of(const Arguments& arguments);

// A fault whose condition has become true.
struct DueFault {
  std::string line;  // "hold n1->n3"
  Result<Actions> actions;
};

class Conditions {
 public:
  void add(Condition condition) { waiting_.push_back(std::move(condition)); }
  void clear() { *this = {}; }
  bool empty() const { return waiting_.empty() && ending_.empty(); }
  // Removes and returns the faults that are due.
  std::vector<DueFault> due(const sim::World& world);

 private:
  struct Ending {
    Nanos at;
    PlainCommand command;
  };

  std::vector<Condition> waiting_;
  std::vector<Ending> ending_;
};

}  // namespace orrery::script
