// Watcher is one client's subscription to the changes of a key or key range. Its WatcherKey is its stream and watch ID,
// and its Place says whether it is synced, unsynced or a victim. min_revision is the first revision that it has not
// seen, and only increases. explain_match() tells the debugger why an event is or is not for a watcher.
//   from: etcd server/storage/mvcc/watchable_store.go (watcher), watcher.go (WatchID, FilterFunc)
#pragma once

#include <compare>
#include <cstdint>
#include <string>

#include "base/blob.h"
#include "base/condition_trace.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "proto/rpc/rpc.h"

namespace orrery::watch {

using mvccpb::Event;
using mvccpb::EventType;

// One gRPC Watch stream of a member; never reused within a member's life.
using StreamId = Strong<struct StreamIdTag>;
// A watch's number within its stream, chosen by the client or counted by the server.
using WatchId = std::int64_t;

// In a create request: the server chooses.
inline constexpr WatchId kAutoWatchId = 0;
// In a response, marks a refused creation, or a progress notification for all watches.
inline constexpr WatchId kInvalidWatchId = -1;

// Identifies a watcher within a member. Watchers are served in the order of these keys.
struct WatcherKey {
  StreamId stream{};
  WatchId id = 0;

  ORRERY_FIELDS(stream, id);

  friend auto operator<=>(const WatcherKey&, const WatcherKey&) = default;
};

// "s3/0": stream 3, watch id 0.
std::string to_text(WatcherKey key);

// The group that a watcher is in.
enum class Place : std::uint8_t {
  Synced,     // up to date; notified at the end of each write
  Unsynced,   // behind; the sync-watchers lane reads its events from the history
  Victim,     // its channel was full; its events wait in a victim batch
  Moving,     // a victim that the sync-victims lane has taken and not yet put anywhere
  Compacted,  // was sent a compaction error; awaits its cancellation
};

std::string_view to_text(Place place);

struct Watcher {
  Blob key{};
  Blob range_end{};                 // as in a request: empty = `key` alone, "\0" = no upper end
  Digest key_digest = 0;            // the digest of `key`, cached at creation; 0 = not cached
  std::int64_t start_revision = 0;  // as asked for; 0 = from now on
  std::int64_t min_revision = 0;    // the first revision that it has not been sent; never falls
  Place place = Place::Synced;
  bool no_put = false;     // filter: puts are not wanted
  bool no_delete = false;  // filter: deletions are not wanted
  bool restore = false;    // moved to Unsynced by an installed snapshot, not served since

  bool is_single() const { return range_end.empty(); }

  bool is_open_ended() const { return range_end.view() == BytesView("\0", 1); }

  bool covers(BytesView candidate) const;

  // Returns the key's digest. The cached value saves a cache miss on the key's bytes.
  Digest key_hash() const { return key_digest != 0 ? key_digest : key.digest(); }

  ORRERY_FIELDS(key, range_end, key_digest, start_revision, min_revision, place, no_put, no_delete,
                restore);

  friend bool operator==(const Watcher&, const Watcher&) = default;
};

// Formats the watched range as "[a, b)", "a" or "[a, end)".
std::string range_text(const Watcher& watcher);

// Reports whether one of the watcher's filters drops this event.
bool filtered(const Watcher& watcher, const Event& event);

enum class Admission : std::uint8_t {
  Accepted,
  OtherKey,          // the key lies outside the watcher's range
  BelowMinRevision,  // the event is older than the watcher's min_revision
  Filtered,
};

// Whether an event matches a watcher, with the reason: "minRev 12 > 10".
struct Match {
  Admission verdict = Admission::Accepted;
  std::string reason;

  bool accepted() const { return verdict == Admission::Accepted; }

  friend bool operator==(const Match&, const Match&) = default;
};

Match explain_match(const Watcher& watcher, const Event& event);

}  // namespace orrery::watch
