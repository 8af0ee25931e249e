// Conditions: faults that wait until something is true: when value("/lock") == "A" hold n1->n3 for 3s
//   used by: interpreter.h, door (a world that runs), cli (hunting with a program from outside)
//   uses:    fault_actions.h, lang, world_terms.h
//   ideas:   looked at after each step, so that a fault comes at the very moment and not when somebody types it. Each
//            comes once; what lasts is undone by the world's clock. What is done are the fault's own actions, so a run
//            replays without its conditions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "script/console/fault_actions.h"
#include "script/language/command.h"
#include "script/language/expression/expression.h"
#include "sim/world.h"

namespace orrery::lang {

struct Condition {
  Expression when = {};
  PlainCommand fault = {};
  std::optional<PlainCommand> undone_by = {};  // set with `lasting`
  Nanos lasting = {};
};

// `when` with its arguments. Errors: the fault's own; one that can't be undone has no `for`.
Result<Condition> condition_of(const Arguments& arguments);

// What is to happen now.
struct DueFault {
  std::string line;  // "hold n1->n3"
  Result<Actions> actions;
};

class Conditions {
 public:
  void add(Condition condition) { waiting_.push_back(std::move(condition)); }
  void clear() { *this = {}; }
  bool empty() const { return waiting_.empty() && ending_.empty(); }
  // Whose moment has come; they are forgotten.
  std::vector<DueFault> due(const sim::World& world);

 private:
  struct Ending {
    Nanos at;
    PlainCommand command;
  };

  std::vector<Condition> waiting_;
  std::vector<Ending> ending_;
};

}  // namespace orrery::lang
