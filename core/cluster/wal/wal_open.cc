// Opens a WAL: selects the segments, reads their records and repairs a torn final write.
#include <algorithm>
#include <utility>

#include "base/switches/bugs.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "proto/walpb.h"
#include "wal/log_reader.h"
#include "wal/wal.h"

namespace orrery::wal {
namespace {

using switches::Bug;

// The segments to read for a snapshot at `index`: from the last that begins at or before it.
Result<std::vector<std::string>> names_from(const disk::Disk& disk, std::string_view dir,
                                            Index index) {
  std::vector<std::string> names = segment_names(disk, dir);
  const auto later = std::ranges::find_if(
      names, [&](const std::string& name) { return parse_segment_name(name)->first > index; });
  if (later == names.begin()) {
    return fail(Errc::Io, text("wal: file not found: {} has no segment that begins at or before "
                               "index {}",
                               dir, index.value()));
  }
  names.erase(names.begin(), later - 1);
  for (std::size_t i = 1; i < names.size(); ++i) {
    const auto sequence = parse_segment_name(names[i])->sequence;
    if (sequence == parse_segment_name(names[i - 1])->sequence + 1) continue;
    return fail(Errc::Io, text("wal: file not found: {} has no segment between {} and {}", dir,
                               names[i - 1], names[i]));
  }
  return names;
}

// Passes each record to `take`, which returns an error message or an empty string. The reader ends in the last segment.
template <class Take>
Result<void> read_all(LogReader& log, Take take) {
  while (log.next_segment()) {
    while (const Located* const located = log.next()) {
      const std::string error = take(located->record);
      if (error.empty()) continue;
      return fail(Errc::Corrupt, text("{}: offset {}: {}", log.path(), located->offset, error));
    }
    if (log.segment().ends_well()) continue;
    return fail(log.segment().ending == Ending::Torn ? Errc::Torn : Errc::Corrupt,
                text("{}: {}", log.path(), log.segment().reason));
  }
  return {};
}

// Collects the state and entries of a log from a snapshot on.
class Collector {
 public:
  Collector(walpb::Snapshot at, const ReaderBugs& bugs) : at_(std::move(at)), bugs_(bugs) {}

  // Adds a record. Returns what is wrong with it, or an empty string.
  std::string take(const walpb::Record& record) {
    switch (record.type) {
      case walpb::RecordType::Metadata: return take_metadata(record);
      case walpb::RecordType::Entry: return take_entry(record);
      case walpb::RecordType::State: return take_state(record);
      case walpb::RecordType::Snapshot: return take_snapshot(record);
      case walpb::RecordType::Crc: return {};
    }
    return "unexpected block type";
  }

  bool found_snapshot() const { return found_; }

  Index last_index() const { return last_index_; }

  Opened result;

 private:
  std::string take_metadata(const walpb::Record& record) {
    if (has_metadata_ && result.metadata != record.data.view()) {
      return "wal: conflicting metadata found";
    }
    has_metadata_ = true;
    result.metadata = Bytes(record.data.view());
    return {};
  }

  std::string take_entry(const walpb::Record& record) {
    auto entry = raftpb::decode<raftpb::Entry>(record.data.view());
    if (!entry) return entry.error().detail;
    last_index_ = entry->index;
    if (entry->index <= at_.index) {
      has_own_ = entry->index == at_.index && entry->term == at_.term;
      discard_overwritten();  // an entry replaces all later ones, even if the snapshot covers it
      return {};
    }
    const std::uint64_t place = entry->index - at_.index - 1;
    if (place > result.entries.size()) {
      return text("wal: slice bounds out of range: entry {} follows entry {}", entry->index.value(),
                  at_.index.value() + result.entries.size());
    }
    result.entries.resize(place);  // an entry replaces those from its index on
    result.entries.push_back(std::move(*entry));
    return {};
  }

  std::string take_state(const walpb::Record& record) {
    const auto state = raftpb::decode<raftpb::HardState>(record.data.view());
    if (!state) return state.error().detail;
    result.hard_state = *state;
    return {};
  }

  std::string take_snapshot(const walpb::Record& record) {
    const auto snapshot = walpb::decode<walpb::Snapshot>(record.data.view());
    if (!snapshot) return snapshot.error().detail;
    if (snapshot->index != at_.index) return {};
    if (snapshot->term != at_.term) {
      return text("wal: snapshot mismatch: index {} has term {}, not {}", at_.index.value(),
                  snapshot->term.value(), at_.term.value());
    }
    found_ = true;
    // A snapshot from the leader is ahead of the log and replaces all of it. A local snapshot may be recorded before
    // the commit index that allowed it, because a leader applies while it is still writing.
    if (result.hard_state.commit < snapshot->index && !has_own_) discard_overwritten();
    return {};
  }

  // Raft has discarded the entries that we have collected so far. They are of an older term than the snapshot, so with
  // them the log would look less up to date than it is, and the member would grant votes that it must refuse.
  void discard_overwritten() {
    if (result.entries.empty()) return;
    /// Bug #22442: the overwritten entries stay in the log. `result.entries.size()` should drop to 0.
    if (bugs_.has_bug(Bug::WalKeepsOverwrittenEntries)) return;
    result.entries.clear();
  }

  walpb::Snapshot at_;
  ReaderBugs bugs_;
  Index last_index_;
  bool found_ = false;
  bool has_own_ = false;  // the log has the snapshot's last entry
  bool has_metadata_ = false;
};

// Zeroes the rest of the file, so that the remains of a torn write cannot mix with new records.
Result<void> clear_rest(disk::Disk& disk, const LogReader& tail) {
  const std::uint64_t end = tail.segment().end;
  const std::uint64_t size = tail.file_size();
  const BytesView stored = tail.stored();
  if (end >= stored.size() || stored.find_first_not_of('\0', end) == stored.npos) return {};
  auto done = disk.truncate(tail.path(), end);
  if (done) done = disk.preallocate(tail.path(), size);
  return done ? disk.fsync(tail.path()) : done;
}

}  // namespace

bool exists(const disk::Disk& disk, std::string_view dir) {
  return !segment_names(disk, dir).empty();
}

Result<Opened> Wal::open(disk::Disk& disk, std::string_view dir, const walpb::Snapshot& at,
                         Options options, const ReaderBugs& bugs) {
  const auto names = names_from(disk, dir, at.index);
  if (!names) return fail(names.error());
  Collector collector(at, bugs);
  LogReader log(disk, dir, *names);
  auto done = read_all(log, [&](const walpb::Record& record) { return collector.take(record); });
  if (!done) return fail(done.error());
  if (!collector.found_snapshot()) {
    return fail(Errc::Corrupt, text("{}: wal: snapshot not found: no record of index {} term {}",
                                    dir, at.index.value(), at.term.value()));
  }
  done = clear_rest(disk, log);
  if (!done) return fail(done.error());

  Opened out = std::move(collector.result);
  out.wal.place_ = CopyOnWrite(Place{.dir = std::string(dir),
                                     .metadata = out.metadata,
                                     .options = options,
                                     .tail_path = log.path(),
                                     .sequence = parse_segment_name(names->back())->sequence,
                                     .prepared = 0,
                                     .locked = *names});
  out.wal.state_ = out.hard_state;
  out.wal.last_index_ = collector.last_index();
  out.wal.chain_ = log.segment().chain;
  out.wal.offset_ = log.segment().end;
  done = out.wal.prepare_next(disk);
  if (!done) return fail(done.error());
  return out;
}

Result<bool> repair(disk::Disk& disk, std::string_view dir) {
  const std::vector<std::string> names = segment_names(disk, dir);
  if (names.empty()) return fail(Errc::Io, text("wal: file not found: {} has no segment", dir));
  LogReader last(disk, dir, {names.back()});
  last.next_segment();
  while (last.next() != nullptr) {
  }
  if (last.segment().ending == Ending::Damaged) return false;
  if (last.segment().ends_well()) return true;
  const auto bytes = disk.read_all(last.path());
  if (!bytes) return fail(bytes.error());
  const std::string broken = last.path() + ".broken";
  auto done = disk.create(broken);
  if (done) done = disk.write(broken, 0, *bytes);
  if (done) done = disk.truncate(last.path(), last.segment().end);
  if (done) done = disk.fsync(last.path());
  if (!done) return fail(done.error());
  return true;
}

Result<Opened> open_repairing(disk::Disk& disk, std::string_view dir, const walpb::Snapshot& at,
                              Options options, const ReaderBugs& bugs) {
  auto opened = Wal::open(disk, dir, at, options, bugs);
  if (opened || opened.error().code != Errc::Torn) return opened;
  const auto repaired = repair(disk, dir);
  if (!repaired) return fail(repaired.error());
  if (!*repaired) return opened;
  opened = Wal::open(disk, dir, at, options, bugs);
  if (opened) opened->repaired = true;
  return opened;
}

Result<std::vector<walpb::Snapshot>> valid_snapshots(const disk::Disk& disk, std::string_view dir) {
  std::vector<walpb::Snapshot> found;
  Index commit;
  LogReader log(disk, dir);
  const auto end = read_all(log, [&](const walpb::Record& record) -> std::string {
    if (record.type == walpb::RecordType::State) {
      const auto state = raftpb::decode<raftpb::HardState>(record.data.view());
      if (!state) return state.error().detail;
      commit = state->commit;
    }
    if (record.type == walpb::RecordType::Snapshot) {
      auto snapshot = walpb::decode<walpb::Snapshot>(record.data.view());
      if (!snapshot) return snapshot.error().detail;
      found.push_back(std::move(*snapshot));
    }
    return {};
  });
  if (!end && end.error().code != Errc::Torn) return fail(end.error());
  std::erase_if(found, [&](const walpb::Snapshot& s) { return s.index > commit; });
  return found;
}

}  // namespace orrery::wal
