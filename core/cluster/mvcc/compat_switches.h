// Rules tells the store which release of etcd to behave like, and with which bugs (compat/release_behavior.h). The
// default is the correct behavior. The store keeps a copy of its own, because it is also used outside a member's steps.
#pragma once

#include <array>

#include "base/switches/switch_sets.h"

namespace orrery::mvcc {

using switches::Bug;
using switches::Change;

struct Rules {
  switches::BugSet bugs = {};
  switches::ChangeSet changes = {};

  bool has_bug(Bug bug, const std::source_location& where = std::source_location::current()) const {
    return bugs.has_bug(bug, where);
  }
  bool release_does(Change change) const { return changes.has(change); }

  // Returns the bugs that are in this module, in the order that digests fix.
  std::array<switches::NamedSwitch, 5> named() const;
  bool reads_keys_from_index() const;

  template <class F>
  void fields(F&& f) const {
    for (const switches::NamedSwitch& one : named()) f(one.name, one.is_on);
    if (reads_keys_from_index()) f("keys_only_from_index", true);
  }

  friend bool operator==(const Rules&, const Rules&) = default;
};

}  // namespace orrery::mvcc
