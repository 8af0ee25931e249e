// Defines breakpoints and pinned expressions, and decides whether a step triggers a breakpoint.
//
// A trigger compares a small sample of the world before a step with the sample after it, so no world is copied. The
// same functions judge new steps and recorded ones (history_scan.cc), which is why a
// breakpoint stops at the same steps in both directions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "debugger/source/source_site.h"
#include "script/console/show/world_terms.h"
#include "script/language/expression/expression.h"
#include "script/language/expression/value.h"
#include "sim/world.h"

namespace orrery::script {

class ProgramTracer;

// What a breakpoint waits for.
struct Trigger {
  enum class Kind : std::uint8_t {
    Condition,  // `expression` becomes true
    Change,     // the value of `expression` changes
    Key,        // `key` is put or deleted
    Message,    // a Raft message of `message_type` is delivered
    Violation,  // an invariant is violated
    Line,       // a step executes `site`
  };
  Kind kind = Kind::Condition;
  Expression expression = {};
  std::string key = {};
  // 0 means the first member that applies the change for Key, and any member for Line.
  std::uint32_t member = 0;
  std::string message_type = {};
  std::string link = {};  // for Message; empty means any link
  debugger::SourceSite site = {};
  std::optional<bool> outcome = {};  // for Line; empty means either outcome of the condition

  debugger::LineTrigger line() const { return {site, member, outcome}; }
};

// For example "key /a changes" or "victims > 0".
std::string to_text(const Trigger& trigger);

// The part of a world that a trigger depends on.
struct TriggerSample {
  struct KeyState {
    std::int64_t store_revision = 0;  // 0 while the member is down
    std::int64_t mod_revision = 0;    // 0 if the key does not exist
  };
  std::optional<Value> value = {};  // empty if the expression cannot be evaluated
  std::vector<KeyState> key = {};   // one per member
  // Whether the next step delivers a matching message or executes the line.
  bool is_matching_step = false;
};

// Returns whether sample() reads its `violated` argument, which is expensive to compute.
bool needs_violations(const Trigger& trigger);
// `violated` has the invariant's name for each violation up to this world.
TriggerSample sample(const Trigger& trigger, const sim::World& world,
                     std::vector<std::string> violated, ProgramTracer& tracer, const RunSoFar& run);
// Must be called before `action` is performed, while its message is still in the network.
bool is_matching_step(const Trigger& trigger, const sim::World& world, const sim::Action& action,
                      ProgramTracer& tracer);
bool fires(const Trigger& trigger, const TriggerSample& before, const TriggerSample& after);

struct Breakpoint {
  std::uint64_t number = 0;
  Trigger trigger;
  std::uint64_t hits = 0;        // counted in both directions, as in gdb
  std::uint64_t stops_from = 1;  // earlier hits are counted but do not stop
  TriggerSample at_cursor = {};
};

struct Pin {
  std::uint64_t number = 0;
  Expression expression;
};

// A pinned expression in two worlds. A value that cannot be evaluated reads "unknown".
struct PinnedValue {
  std::uint64_t number = 0;
  std::string expression;
  std::string before;
  std::string after;

  bool changed() const { return before != after; }
};

}  // namespace orrery::script
