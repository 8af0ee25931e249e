// Wal is etcd's write-ahead log, which persists Raft's entries and hard state in a directory of segment files.
//
// Raft is safe only if a member remembers its term, vote and entries after a crash. The WAL provides that with one
// sequential write and one fsync per batch. It never changes a record: when Raft overwrites an entry, the WAL appends
// another with the same index, and the later one wins at recovery.
//
// Each record has a running checksum (the chain) over itself and all earlier records, so recovery notices a missing
// record as well as a damaged one. A crash can leave the last write half done. Such a torn write was never synced, so
// nothing was promised on it, and recovery cuts it off. Any other damage may have destroyed an acknowledged entry or a
// vote, so the member refuses to start.
//
// A segment starts with the chain so far, the metadata and the hard state, so that older segments can be deleted after
// a snapshot. The caller appends in phases, so that a simulated crash can fall between any two:
//   write -> Next::Done, Next::Sync -> sync, or Next::Cut -> cut(CloseTail) ... until CutPhase::Done
// A hard state that changes only the commit index stays in `buffer` until the next synced write.
//
// Reading order: record.h for the bytes; wal.cc for appending; wal_cut.cc for rolling over; segment_reader.h,
// log_reader.h and wal_open.cc for recovery; and snap.h for the snapshot files that the log refers to.
//
//   invariant: everything passed to `write` before a successful `sync` is recovered after any crash.
//   invariant: opening returns a prefix of what was written, or an error.
//   errors: Errc::Torn if the end of the log was only partly written (repair fixes this); Errc::Corrupt, with file,
//            offset and reason, for other damage; Errc::Io for disk errors.
//   differs: Orrery truncates a leftover preallocated WAL segment (N.tmp) before reuse, and fsyncs after zeroing a torn
//            write; etcd does neither. Orrery models etcd's WAL file locks as a list of names.
//   also in: wal_open.cc, wal_cut.cc
//   from: etcd server/storage/wal/wal.go (Create, Open, ReadAll, Save, cut, ReleaseLockTo), file_pipeline.go
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/blob.h"
#include "base/containers/copy_on_write.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "base/switches/switch_sets.h"
#include "disk/disk.h"
#include "proto/raftpb.h"
#include "proto/walpb.h"

namespace orrery::wal {

inline constexpr std::uint64_t kSegmentBytes = 64'000'000;

struct Options {
  // units: bytes; a segment is preallocated to it, and the next one begun once it is passed
  std::uint64_t segment_bytes = kSegmentBytes;

  ORRERY_FIELDS(segment_bytes);
  friend bool operator==(const Options&, const Options&) = default;
};

// The historical bugs of the etcd that reads the log, normally none.
struct ReaderBugs {
  switches::BugSet set;

  bool has_bug(switches::Bug bug,
               const std::source_location& where = std::source_location::current()) const {
    return set.has_bug(bug, where);
  }
};

// What the caller must do after a write.
enum class Next : std::uint8_t {
  Done,  // nothing, because only the commit index has changed
  Sync,  // sync()
  Cut,   // call cut() from CutPhase::CloseTail on, which also syncs
};

// The phases of rolling over to a new segment, in order. The old segment is synced before the new one appears, so only
// the last segment can have a torn end. The new one gets its name only after its head is synced, so recovery never sees
// a segment without one.
enum class CutPhase : std::uint8_t {
  CloseTail,  // flush the buffer and truncate the preallocated rest
  SyncTail,
  WriteHead,  // write the CRC, metadata and hard state to the prepared file
  SyncHead,
  Rename,   // give the file its name
  SyncDir,  // sync the directory, and preallocate the next segment
  Done,
};

std::string_view to_text(CutPhase phase);

// Reports whether a write needs an fsync: it does if it has entries or changes the term or vote (Raft paper, Figure 2).
// A lost commit index is harmless, because the leader sends it again.
bool must_sync(const raftpb::HardState& before, const raftpb::HardState& now,
               std::size_t entry_count);

struct Opened;

class Wal {
 public:
  Wal() = default;

  // Creates a durable, empty log in `dir`. It is built as `dir`.tmp and renamed, so that it appears atomically.
  static Result<Wal> create(disk::Disk& disk, std::string_view dir, BytesView metadata,
                            Options options = {});
  // Reads the log from the snapshot record `at` on and makes it ready for appending.
  static Result<Opened> open(disk::Disk& disk, std::string_view dir, const walpb::Snapshot& at,
                             Options options = {}, const ReaderBugs& bugs = {});

  // Appends the entries and then the hard state, unless it is empty. In the other order, a crash could leave a commit
  // index that points beyond the log. `entries` is any range of raftpb::Entry.
  template <class Entries>
  Result<Next> write(disk::Disk& disk, const Entries& entries, const raftpb::HardState& state) {
    std::size_t count = 0;
    for (const raftpb::Entry& entry : entries) {
      add_entry(entry);
      ++count;
    }
    return finish_write(disk, count, state);
  }

  // Records that the .snap file at this position is complete. sync() must follow.
  Result<void> write_snapshot(disk::Disk& disk, const walpb::Snapshot& snapshot);
  Result<void> sync(disk::Disk& disk);
  // Performs one phase and returns the next.
  Result<CutPhase> cut(disk::Disk& disk, CutPhase phase);

  // Allows purge to remove the segments that lie wholly before `index`. A snapshot must cover them, or a restart would
  // find a gap in the log.
  void release_to(Index index);
  // Removes the oldest released segments while there are more than `keep`, and returns their names.
  std::vector<std::string> purge(disk::Disk& disk, std::size_t keep = 5);

  const raftpb::HardState& hard_state() const { return state_; }

  // The index of the last entry written, or of the snapshot if that is higher.
  Index last_index() const { return last_index_; }

  // The offset in the last segment at which the next flush writes.
  std::uint64_t offset() const { return offset_; }

  const std::string& tail_path() const { return place_->tail_path; }

  const std::string& dir() const { return place_->dir; }

  // Segments that purge must leave alone, oldest first.
  const std::vector<std::string>& locked() const { return place_->locked; }

  ORRERY_FIELDS(place_, state_, last_index_, chain_, offset_, buffer_);
  friend bool operator==(const Wal&, const Wal&) = default;

 private:
  // State that changes per segment, not per write.
  struct Place {
    std::string dir;
    Bytes metadata;
    Options options;
    std::string tail_path;
    std::uint64_t sequence = 0;  // of the tail
    // The number of files preallocated so far. They alternate between the names 0.tmp and 1.tmp.
    std::uint64_t prepared = 0;
    std::vector<std::string> locked;  // names of segments in use

    ORRERY_FIELDS(dir, metadata, options, tail_path, sequence, prepared, locked);
    friend bool operator==(const Place&, const Place&) = default;
  };

  void add_entry(const raftpb::Entry& entry);
  void add_state(const raftpb::HardState& state);
  Result<Next> finish_write(disk::Disk& disk, std::size_t entry_count,
                            const raftpb::HardState& state);
  Result<void> flush(disk::Disk& disk);
  Result<void> flush_pages(disk::Disk& disk);
  Result<void> prepare_next(disk::Disk& disk);
  Result<void> close_tail(disk::Disk& disk);
  Result<void> write_head(disk::Disk& disk);
  Result<void> rename_head(disk::Disk& disk);

  CopyOnWrite<Place> place_;
  raftpb::HardState state_;   // the last one written
  Index last_index_;          // as last_index()
  std::uint32_t chain_ = 0;   // CRC-32C over the data of all records so far
  std::uint64_t offset_ = 0;  // as offset()
  Bytes buffer_;              // framed records that wait for a write that must be synced
};

// What a log holds from its snapshot record on.
struct Opened {
  Wal wal;
  Bytes metadata;                // encoded walpb.Metadata
  raftpb::HardState hard_state;  // the last one; empty = none was written
  // The entries after the snapshot. A later entry with the same index has replaced an earlier one.
  std::vector<raftpb::Entry> entries;
  bool repaired = false;  // a torn end was cut off
};

// Truncates a torn end of the last segment, after copying it to NAME.broken. Returns false if the damage is not a
// torn write.
Result<bool> repair(disk::Disk& disk, std::string_view dir);
// Opens the log at member startup, repairing a torn end once if necessary.
Result<Opened> open_repairing(disk::Disk& disk, std::string_view dir, const walpb::Snapshot& at,
                              Options options = {}, const ReaderBugs& bugs = {});
// Returns the snapshot records up to the last stored commit index. Only their .snap files may be loaded.
Result<std::vector<walpb::Snapshot>> valid_snapshots(const disk::Disk& disk, std::string_view dir);

// Reports whether `dir` contains a log.
bool exists(const disk::Disk& disk, std::string_view dir);
// "%016x-%016x.wal" of the segment's number and the index of its first entry.
std::string segment_name(std::uint64_t sequence, Index first);

struct SegmentName {
  std::uint64_t sequence = 0;
  Index first;

  friend bool operator==(const SegmentName&, const SegmentName&) = default;
};

std::optional<SegmentName> parse_segment_name(std::string_view name);

}  // namespace orrery::wal
