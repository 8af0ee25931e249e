// Decides what the Revisions view shows: a window of revisions, the keys that changed in it or most
// recently before it, and the state of each record while a compaction runs.
//
// Records come from the backend's bucket and histories from the key index, because the two can
// disagree. That disagreement is the cause of the lost delete (etcd #19179).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "gui/scene/base/scene.h"
#include "gui/scene/debugger/compaction_progress.h"
#include "gui/scene/debugger/selection_links.h"

namespace orrery::narration {
struct CompareFailed;
struct StateChange;
}  // namespace orrery::narration

namespace orrery::scene {

struct KeyRecord {
  enum class State : std::uint8_t {
    Stored,
    Kept,     // the running compaction leaves it
    Pending,  // a later batch of the running compaction deletes it
    Gone,     // the latest compaction deleted it
    Missing,  // a client was told of this write, and the member has no record of it
  };

  std::int64_t revision = 0;
  bool tombstone = false;
  std::int64_t version = 0;
  Blob value = {};
  State state = State::Stored;
  bool has_just_gone = false;  // since the world that the view compares with
};

struct KeyLine {
  Blob key;
  const mvcc::KeyIndex* index = nullptr;  // null if the index lacks the key, or the member is down
  std::optional<KeyRecord> earlier = {};  // the last one before the window, or the selected one
  std::map<std::int64_t, KeyRecord> records = {};  // in the window, by revision
  bool touched = false;
};

// The database file of a member that is down. Its key index was in memory, so the file is indexed here instead.
struct StoredRecords {
  std::optional<backend::Backend> backend;             // empty if it cannot be read
  std::map<Blob, std::vector<KeyRecord>> by_key = {};  // oldest first
  std::int64_t newest = 1;
};

class RevisionWindow {
 public:
  // Reads the shown member's store, or its database file if it is down.
  RevisionWindow(const Scene& scene, const SelectionLinks& links);
  RevisionWindow(const RevisionWindow&) = delete;
  RevisionWindow& operator=(const RevisionWindow&) = delete;

  // After a step it keeps the revisions and keys that it had, if the step's subject is among them.
  void choose(std::int64_t columns, std::size_t rows);

  const server::VolatileState* running() const { return memory_; }
  const backend::Backend* backend() const { return backend_; }  // null if it cannot be read
  // In the index, or in the file. It is known before choose().
  std::size_t key_count() const;
  std::int64_t newest() const { return newest_; }
  std::int64_t compacted() const { return compacted_; }  // 0 if never
  std::int64_t first() const { return first_; }
  std::int64_t last() const { return last_; }
  std::int64_t last_possible() const { return last_possible_; }  // counting missing writes
  // The revisions that have a column, ascending. With a filter, they are only those of the matching keys.
  const std::vector<std::int64_t>& columns() const { return columns_; }
  bool is_filtered() const { return !filter_.empty() && memory_ != nullptr; }
  // Revisions above this one were written by the last step.
  std::int64_t newest_before() const { return newest_before_; }
  // The keys that changed last, in key order, so that a write moves no row.
  const std::vector<KeyLine>& rows() const { return rows_; }
  // The one of them that matters most. requires: there are rows
  const KeyLine& main_row() const;
  // The read or failed compare to draw; null if there is none.
  const narration::StateChange* change() const { return change_; }
  // A compare that the last step found true; null if there is none.
  const narration::CompareFailed* passed_compare() const { return passed_; }
  bool has_mark() const { return change_ != nullptr || passed_ != nullptr; }
  std::size_t first_row() const { return first_row_; }
  std::size_t row_total() const { return row_total_; }

  const mvcc::CompactionJob* job() const;  // null if no compaction is running
  // How many records the running compaction has yet to delete. requires: job() has done its index pass
  std::uint64_t pending_count() const;
  // The compaction that is unfinished or has just finished.
  const std::optional<CompactionProgress>& compaction() const { return compaction_; }

 private:
  using RecordsByKey = std::map<Blob, std::map<std::int64_t, KeyRecord>>;

  void read_from_disk();
  void find_missing_writes();
  const narration::CompareFailed* compare() const;
  std::int64_t marked_revision() const;
  std::int64_t subject_revision() const;
  std::int64_t followed_revision(std::int64_t columns) const;
  std::int64_t window_end(std::int64_t columns) const;
  bool keep_columns();
  void choose_matching_columns(std::size_t count);
  std::vector<Blob> wanted_keys() const;
  void reveal_keys(const std::vector<Blob>& keys, std::size_t rows, bool keeps_first_row);
  void scan_window(std::size_t per_revision);
  void scan_before_window(std::size_t per_revision);
  const backend::Backend* backend_before_compaction() const;
  KeyRecord ghost_of(const mvccpb::KeyValue& change, std::size_t per_revision) const;
  void offer(const Blob& key);
  void offer_keys_of_change(std::size_t max_rows);
  void offer_touched_keys(std::size_t max_rows);
  void offer_recent_keys(std::size_t max_rows);
  void offer_stored_keys(std::size_t max_rows);
  KeyRecord::State state_of(const Blob& key, std::int64_t revision) const;
  KeyLine make_row(const Blob& key) const;
  KeyRecord record_at(const KeyLine& row, std::int64_t revision) const;

  const Scene& scene_;
  const SelectionLinks& links_;
  const server::VolatileState* memory_;
  const server::VolatileState* before_;
  const narration::StateChange* change_;
  const narration::CompareFailed* passed_ = nullptr;
  Bytes filter_;
  std::shared_ptr<const StoredRecords> on_disk_;
  const backend::Backend* backend_ = nullptr;
  std::int64_t newest_ = 1;
  std::int64_t newest_before_ = 1;
  std::int64_t last_possible_ = 1;
  std::int64_t compacted_ = 0;
  std::int64_t first_ = 2;
  std::int64_t last_ = 1;
  std::vector<std::int64_t> columns_;
  RecordsByKey scanned_;
  RecordsByKey missing_;
  std::optional<CompactionProgress> compaction_;
  std::map<Blob, KeyRecord> uncompacted_;  // each key's last record before the window
  std::vector<Blob> order_;                // the keys of the rows, from the first on
  std::set<Blob> offered_;
  std::vector<KeyLine> rows_;
  Blob main_key_;
  std::size_t first_row_ = 0;
  std::size_t row_total_ = 0;
};

}  // namespace orrery::scene
