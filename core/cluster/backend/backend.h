// Backend is etcd's storage backend: a bbolt file, and the one open write transaction, called the batch.
//
// The store needs sorted records that survive a crash in a consistent state, but cannot afford an fsync for each write.
// It does not need one either, because the WAL already has the entry. Puts and deletes therefore accumulate in the
// batch, and reach the file together at a commit. A crash loses the batch whole, and the log replays it.
//
// The file is a copy-on-write B+tree in 4 KiB pages, with one tree for each bucket. A commit never overwrites a page
// that is in use. It writes the changed nodes to free pages, and then the older of two meta pages, which names the new
// root. Until that page is durable, the other one still describes the previous tree, so a commit is atomic without a
// log of its own. The replaced pages become free for later commits, and the file shrinks only by defragmentation.
// Backend does no I/O. A commit returns pages, and the caller writes and syncs them in this order:
//   begin_commit() -> write .data -> fsync -> write .meta -> fsync -> finish_commit()
//
// There are two views of the data. The writer sees the whole batch. Readers see the committed tree overlaid with the
// read buffer, which end_tx() (unlocking the batch) fills, so they never see half of a transaction. As in etcd, the
// buffer does not record deletions, so a deleted record stays readable until the commit. A client's read copies that
// view into a ReadTx, so that it can go on while the writer changes and commits the batch.
//
// Reading order: page.h for the bytes; page_file.h for searching the tree; this file; node.h, tree_writer.h and
// free_list.h for a commit; then defrag.h, and inspect.h, which checks a file.
//
//   invariant: between begin_commit and finish_commit there is no put, erase or end_tx; reads see the old state.
//   invariant: the committed state equals what open() reads from the file.
//   differs: etcd updates the B+tree at each put, Orrery at the commit, so a record put and deleted in one batch
//            never reaches Orrery's tree.
//   from: etcd server/storage/backend (batch_tx.go, read_tx.go, tx_buffer.go, backend.go); bbolt tx.go (Commit)
#pragma once

#include <array>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "backend/buffer_key.h"
#include "backend/free_list.h"
#include "backend/inspect.h"
#include "backend/page_file.h"
#include "base/blob.h"
#include "base/condition_trace.h"
#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/result.h"

namespace orrery::backend {

// etcd commits when an unlock finds this many operations pending.
inline constexpr std::uint64_t kBatchLimit = 10'000;

enum class View : std::uint8_t {
  Batch,  // the open write transaction: everything put and erased so far
  Read,   // the committed state and what end_tx() published since
};

// Buffered changes on top of a tree. An empty value is a deletion (batch only).
using Rows = OrderedMap<RowKey, std::optional<Blob>, std::less<>>;
using BucketRows = std::array<Rows, kBucketCount>;

// One block of the file.
struct PageWrite {
  PageId page;
  Blob bytes;  // kPageSize bytes

  friend bool operator==(const PageWrite&, const PageWrite&) = default;

  ORRERY_FIELDS(page, bytes);
};

// What a commit writes: `data` in page order, fsync, `meta`, fsync.
struct CommitPlan {
  Sequence<PageWrite> data;
  PageWrite meta;
  std::uint64_t txid = 0;
  std::uint64_t high_water = 0;  // units: pages; the file is at least this long afterwards

  friend bool operator==(const CommitPlan&, const CommitPlan&) = default;

  ORRERY_FIELDS(data, meta, txid, high_water);
};

// Iterates in ascending order over a tree merged with its buffered changes. Any change to the source invalidates it.
class Cursor {
 public:
  Cursor(TreeCursor tree, Rows::const_iterator row, Rows::const_iterator rows_end);

  bool valid() const { return from_rows_ || tree_.valid(); }

  BytesView key() const { return from_rows_ ? BytesView(row_->first) : tree_.key(); }

  BytesView value() const { return from_rows_ ? row_->second->view() : tree_.value(); }

  // Returns the value as a Blob that outlives the cursor.
  Blob value_blob() const { return from_rows_ ? *row_->second : Blob(tree_.value()); }

  void next() {
    if (!from_rows_ && row_ == rows_end_) return tree_.next();
    next_of_both();
  }

 private:
  void next_of_both();
  void settle();

  TreeCursor tree_;
  Rows::const_iterator row_;
  Rows::const_iterator rows_end_;
  bool from_rows_ = false;  // the current record is the buffer's, not the tree's
};

// Visits the records in [begin, end) in ascending order, at most `limit` (0 for all); an empty `end` means the end of
// the bucket. visit(BytesView key, BytesView value) may return false to stop. Returns the number visited.
template <class Visit>
std::size_t visit_rows(Cursor cursor, BytesView end, std::size_t limit, Visit&& visit) {
  std::size_t seen = 0;
  for (; cursor.valid() && (limit == 0 || seen < limit); cursor.next()) {
    if (!end.empty() && cursor.key() >= end) break;
    ++seen;
    if constexpr (std::is_same_v<decltype(visit(cursor.key(), cursor.value())), bool>) {
      if (!visit(cursor.key(), cursor.value())) break;
    } else {
      visit(cursor.key(), cursor.value());
    }
  }
  return seen;
}

// The records that a reader or the writer sees: a committed tree under buffered changes. It owns neither.
class Records {
 public:
  Records(const PageFile& file, const BucketRows& rows) : file_(file), rows_(rows) {}

  // Looks in the buffer, and then in the tree.
  std::optional<BytesView> find(Bucket bucket, BytesView key) const;

 private:
  const PageFile& file_;    // not state: lives for one call
  const BucketRows& rows_;  // not state
};

// A read transaction: the committed tree and a copy of the read buffer, as they were when it began. It needs no lock
// after that, because a commit changes no page that is in use, and its pages are not reused until end_read.
class ReadTx {
 public:
  ReadTx() = default;

  ReadTx(PageFile file, BucketRows buffer) : file_(std::move(file)), buffer_(std::move(buffer)) {}

  Records records() const { return {file_, buffer_}; }

  std::optional<Blob> get(Bucket bucket, BytesView key) const;
  Cursor seek(Bucket bucket, BytesView key) const;

  template <class Visit>
  std::size_t range(Bucket bucket, BytesView begin, BytesView end, std::size_t limit,
                    Visit&& visit) const {
    return visit_rows(seek(bucket, begin), end, limit, visit);
  }

  const PageFile& file() const { return file_; }

  const BucketRows& buffer() const { return buffer_; }

  // Lets a write to the file show through, as bbolt's mmap does. Returns true if it hit a page of this transaction.
  bool see_write(const PageWrite& write);

  std::uint64_t size() const { return file_.meta.high_water.value() * kPageSize; }

  // The committed state as a file of size() bytes, in blocks (the read buffer is not in it: etcd
  // commits before it takes a snapshot). Free pages are zeros.
  Sequence<Blob> snapshot() const;

  friend bool operator==(const ReadTx&, const ReadTx&) = default;

  ORRERY_FIELDS(file_, buffer_);

 private:
  PageFile file_;
  BucketRows buffer_;
};

class Backend {
 public:
  // The four pages of a new file; write and sync them before anything else.
  static Sequence<Blob> initial_pages();
  // Creates the backend of a new file: initial_pages() are committed, and the ten buckets are pending in the batch.
  Backend();

  static Backend create() { return Backend(); }

  // Opens a file from its blocks (see inspect.h). An error names the page and the problem.
  static Result<Backend> open(const Sequence<Blob>& blocks);

  // -- the batch
  void create_bucket(Bucket bucket);  // counts as pending even when it exists, as in etcd
  void put(Bucket bucket, BytesView key, Blob value);
  void erase(Bucket bucket, BytesView key);

  // Operations since the last commit; etcd's ticker commits only when it is not 0.
  std::uint64_t pending() const { return pending_; }

  std::uint64_t pending_erases() const { return pending_erases_; }

  bool has_puts_in_tx() const { return !write_buffer_.empty(); }

  bool commit_is_due() const { return pending_ >= kBatchLimit; }

  // Called when the batch lock is released. Makes the puts since the last end_tx visible to View::Read.
  void end_tx();

  // -- reads
  Records records(View view) const { return {file_, rows(view)}; }

  // Returns the value without copying it. It is valid until the next change of this backend.
  std::optional<BytesView> find(View view, Bucket bucket, BytesView key) const;
  std::optional<Blob> get(View view, Bucket bucket, BytesView key) const;
  Cursor seek(View view, Bucket bucket, BytesView key) const;

  // See visit_rows. requires: `visit` does not change this backend
  template <class Visit>
  std::size_t range(View view, Bucket bucket, BytesView begin, BytesView end, std::size_t limit,
                    Visit&& visit) const {
    return visit_rows(seek(view, bucket, begin), end, limit, visit);
  }

  // -- read transactions, which pin their pages (etcd's ConcurrentReadTx)
  ReadTx begin_read();
  void end_read(const ReadTx& tx);
  std::uint64_t open_reads() const;

  bool has_open_reads() const { return !readers_.empty(); }

  // -- commit, under the batch tx lock; it empties the write buffer and the read buffer
  CommitPlan begin_commit();

  bool is_committing() const { return next_.has_value(); }

  void finish_commit();

  // -- sizes and hashes, as etcd computes them
  std::uint64_t size() const { return file_.meta.high_water.value() * kPageSize; }

  std::uint64_t size_in_use() const { return size() - free_at_commit_ * kPageSize; }

  // CRC-32C over bucket names, keys and values of the committed state. Maintenance.Hash leaves
  // meta/consistent_index out, `snapshot status` does not.
  std::uint32_t hash(bool with_consistent_index) const;

  // -- for the debugger and the checks
  const PageFile& committed() const { return file_; }

  const FreeList& free_list() const { return free_; }

  const BucketRows& batch() const { return batch_; }

  const BucketRows& read_buffer() const { return read_buffer_; }

  // The committed file in blocks, as the disk holds it (free pages as zeros).
  Sequence<Blob> blocks() const;
  std::vector<PageInfo> page_map() const;
  std::vector<std::string> violations() const;

  // -- for defrag.h: a new file without buckets, filled to nine tenths until end_defrag
  static Backend empty_for_defrag();

  void end_defrag() { fill_densely_ = false; }

  friend bool operator==(const Backend&, const Backend&) = default;

  ORRERY_FIELDS(file_, free_, batch_, created_, write_buffer_, read_buffer_, pending_,
                pending_erases_, free_at_commit_, fill_densely_, readers_, next_);

 private:
  struct Write {
    Bucket bucket = Bucket::Key;
    RowKey key;
    Blob value;

    friend bool operator==(const Write&, const Write&) = default;

    ORRERY_FIELDS(bucket, key, value);
  };

  // The state that finish_commit() will install.
  struct Next {
    PageFile file;
    FreeList free;

    friend bool operator==(const Next&, const Next&) = default;

    ORRERY_FIELDS(file, free);
  };

  const BucketRows& rows(View view) const { return view == View::Batch ? batch_ : read_buffer_; }

  PageFile file_;                             // committed
  FreeList free_;                             // the free pages of file_
  BucketRows batch_;                          // since the last commit, erasures included
  std::array<bool, kBucketCount> created_{};  // buckets created in the batch
  Sequence<Write> write_buffer_;              // puts since the last end_tx
  BucketRows read_buffer_;                    // puts published since the last commit
  std::uint64_t pending_ = 0;                 // operations since the last commit
  std::uint64_t pending_erases_ = 0;          // how many of the pending changes are deletions
  std::uint64_t free_at_commit_ = 0;  // units: pages; excludes those that were still pending
  bool fill_densely_ = false;         // true in the new file of a defragmentation
  OrderedMap<std::uint64_t, std::uint64_t> readers_;  // txid -> read transactions open on it
  std::optional<Next> next_;                          // between begin_commit and finish_commit
};

}  // namespace orrery::backend
