// Watches: how a client hears of every change to some keys. Start reading here.
//
// The key-value store counts its writes, and the count is its revision. A write leaves an event for each key that it
// put or deleted, with the write's revision as its mod_revision. A client that watches a key or a range is promised
// every event there from a start revision on, once and in order, or else an error. It cannot check this: if it gets 4
// and then 7, it must assume that 5 and 6 changed other keys.
//
// A client's watches share one connection, its stream. The member keeps a watcher for each watch, and for each stream a
// channel: a queue of limited size, in which batches of events wait to be sent. When a client reads slowly, its channel
// fills up. We may not drop its events, we may not queue them without limit, and we may not make writes wait either.
//
// The way out is that old events can be read again from the history (mvcc/store.h). So it is enough to give each
// watcher a bookmark, its min_revision, and to keep the watcher in one of three places:
// - Synced: it is owed nothing. Each write ends by sending it the new events.
// - Unsynced: it is behind. Writes skip it, and a background loop catches it up from the history, in rounds.
// - Victim: its channel was full. Writes skip it too, and another loop retries the one batch that did not fit.
//
// The history does not last forever: a compaction discards its oldest part. An unsynced watcher that still needed that
// part gets the error that the promise allows for, and its client has to read the keys afresh. And the history can
// grow without a write, when the member installs a Raft snapshot. That leaves every synced watcher behind.
//
//                          a watch of the past                              any other watch
//                                   |                                              |
//              its history          v                                              v
//   +-----------+  is gone    +----------+ -------- it has caught up --------> +--------+
//   | Compacted | <---------- | Unsynced |                                     | Synced |
//   +-----------+             +----------+ <---- a snapshot is installed ----- +--------+
//                                |    ^                                          ^    |
//                                |    +-- it missed a write --+- it missed none -+    |
//                                |                            | its retry succeeds    |
//                                |                       +--------+                   |
//                                +---- channel full ---> | Victim | <-- channel full -+
//                                                        +--------+
//
// Example: a has been put at revisions 2 and 3, and a client watches it from revision 2. Its channel has one slot.
// "Put 4" is the put of a at revision 4.
//
//                                                place      min_revision  the batch in the channel
//   the watch is created                         unsynced   2             none
//   a catch-up round                             synced     4             2, 3
//   put 4 does not fit, and is kept for a retry  victim     5             2, 3
//   put 5 skips the victim                       victim     5             2, 3
//   the client reads, and the victim is retried  unsynced   5             4
//   the client reads, and a round catches up     synced     6             5
//   the client reads, and put 6 notifies it      synced     7             6
//   put 7 is kept, and puts 8 and 9 skip it      victim     8             6
//   the client reads, and the victim is retried  unsynced   8             7
//   the history before 9 is compacted            unsynced   8             7
//   the client reads, and a round finds 8 gone   compacted  8             the error
//
// Watchers are not replicated. Every member applies every write, so each can serve its own. If a member dies, its
// clients watch again elsewhere, from the revision after the last one that they have heard of.
//
// Read on in channel.h, and then in store.h and store.cc, which do all of the above. group.h finds the watchers of a
// key, and stream.h talks to the client. server/watches runs the loops. You can skip support/, which has containers
// that are tuned for speed, and code for the debugger.
//
// This code runs in a simulator, under a debugger that explains each step. That leaves four marks in it:
// - A comment with three slashes is the debugger's wording of the next condition. "Go on only if" says what it takes to
//   get past an early exit.
// - follows(rule) is true, and by_rule(rule, condition) is just the condition, unless you switch that safety rule off.
// - has_bug(bug) is false, unless you switch on a mistake that etcd once shipped (bugs.cc). You can skip those lines.
// - ORRERY_FIELDS lists a struct's fields, so that the state can be shown and hashed. Such a hash is called a digest.
// As for types, read Blob as a string of bytes, Sequence as a deque, and a map to Present as a set.
//
//   from: etcd server/storage/mvcc/watchable_store.go (watcher), watcher.go (WatchID, FilterFunc)
//   in: support/to_text.cc
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/blob.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "proto/rpc/rpc.h"

namespace orrery::watch {

using mvccpb::Event;
using mvccpb::EventType;

using StreamId = Strong<struct StreamIdTag>;  // never reused while the member runs
using WatchId = std::int64_t;                 // a watch's number within its stream

inline constexpr WatchId kAutoWatchId = 0;      // in a request: the server is to choose the number
inline constexpr WatchId kInvalidWatchId = -1;  // in a response: it is about no watch in particular

// Identifies a watcher among all of the member's. Watchers are served by stream, and then by ID. The code calls such a
// value `who`, to keep it apart from the keys that are watched.
struct WatcherKey {
  StreamId stream{};
  WatchId id = 0;

  ORRERY_FIELDS(stream, id);
  friend auto operator<=>(const WatcherKey&, const WatcherKey&) = default;
};

// The places of the diagram, and one that a watcher only passes through.
enum class Place : std::uint8_t {
  Synced,
  Unsynced,
  Victim,
  Moving,     // a victim whose retry is under way
  Compacted,  // it has been sent the error, and waits for its client to cancel it
};

struct Watcher {
  Blob key{};
  Blob range_end{};       // empty to watch `key` alone, "\0" to watch all keys from `key` on
  Digest key_digest = 0;  // a cache for key_hash(), or 0
  std::int64_t start_revision = 0;  // as the client asked; 0 means from now on
  // The bookmark: every event that it wants from before this revision has been sent, or is kept for a retry. While
  // the watcher is synced, only its own events move the bookmark, so on a quiet key it stays far behind the store.
  std::int64_t min_revision = 0;
  Place place = Place::Synced;
  bool no_put = false;     // the client wants no puts
  bool no_delete = false;  // the client wants no deletions
  bool restore = false;    // a snapshot made it unsynced, and no round has served it since

  bool is_single() const { return range_end.empty(); }
  bool is_open_ended() const { return range_end.view() == BytesView("\0", 1); }

  bool covers(BytesView candidate) const {
    if (is_single()) return candidate == key.view();
    return candidate >= key.view() && (is_open_ended() || candidate < range_end.view());
  }

  bool filters_out(const Event& event) const {
    return event.type == EventType::Put ? no_put : no_delete;
  }

  Digest key_hash() const { return key_digest != 0 ? key_digest : key.digest(); }

  ORRERY_FIELDS(key, range_end, key_digest, start_revision, min_revision, place, no_put, no_delete,
                restore);
  friend bool operator==(const Watcher&, const Watcher&) = default;
};

std::string to_text(WatcherKey who);  // "s3/0" for watch 0 of stream 3
std::string_view to_text(Place place);
std::string range_text(const Watcher& watcher);  // "a", [a, b) or [a, end)

}  // namespace orrery::watch
