// The historical bugs that a member's watches can be given (docs/reference/museum.md). Normally it has none.
#pragma once

#include <array>
#include <cstdint>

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

class WatchStore;
struct Stream;
struct StreamContext;
struct SyncRound;
struct Watcher;

void bug_forget_start(Watcher& watcher, std::int64_t next);
void bug_scan_nothing(SyncRound& round);
void bug_answer_at_once(Stream& stream, const StreamContext& context);
void bug_defer(Stream& stream, WatchStore& store, const StreamContext& context);
void bug_retry_deferred(Stream& stream, WatchStore& store, const StreamContext& context);

}  // namespace orrery::watch
