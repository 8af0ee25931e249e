// Gives a member's bugs to a function that has no object to ask for them. A bug is then one line of the function
// that had it in etcd, and disappears when a student's version takes that function's place.
#pragma once

#include <source_location>
#include <utility>

#include "base/switches/switch_sets.h"

namespace orrery::switches {

class BugScope {
 public:
  explicit BugScope(const BugSet& bugs) : outer_(std::exchange(current, &bugs)) {}
  BugScope(const BugScope&) = delete;
  BugScope& operator=(const BugScope&) = delete;
  ~BugScope() { current = outer_; }

  static const BugSet* bugs() { return current; }

 private:
  static inline thread_local constinit const BugSet* current = nullptr;  // not state
  const BugSet* outer_;                                                  // not state
};

// Outside any scope, there is no bug.
inline bool has_bug(Bug bug, const std::source_location& where = std::source_location::current()) {
  return BugScope::bugs() != nullptr && BugScope::bugs()->has_bug(bug, where);
}

}  // namespace orrery::switches
