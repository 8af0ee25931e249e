// WatchBugs gives the watch store its member's historical bugs (docs/museum.md), normally none.
#pragma once

#include <array>

#include "base/switches/switch_sets.h"

namespace orrery::watch {

using switches::Bug;

struct WatchBugs {
  switches::BugSet set;

  // Returns the bugs that are in this module, in the order that digests fix.
  std::array<switches::NamedSwitch, 7> named() const;

  template <class F>
  void fields(F&& f) const {
    for (const switches::NamedSwitch& one : named()) f(one.name, one.is_on);
  }

  friend bool operator==(const WatchBugs&, const WatchBugs&) = default;
};

}  // namespace orrery::watch
