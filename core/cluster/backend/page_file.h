// PageFile is one committed state of a bbolt file as a value: its pages, meta and bucket roots. It takes the place of
// bbolt's mmap, as a sequence indexed by page ID that shares blocks with the simulated disk. A page with overflow is
// one Blob at its first ID; its other IDs and free pages are empty Blobs. A copy is a cheap immutable snapshot and
// serves as a read transaction.
//   invariant: every page reachable from the meta page has passed inspect() or was written by Orrery.
//   from: bbolt db.go (mmap, page), cursor.go; etcd server/storage/schema/bucket.go
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "backend/page.h"
#include "base/blob.h"
#include "base/containers/copy_on_write.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"

namespace orrery::backend {

enum class Bucket : std::uint8_t {
  Key,
  Meta,
  Lease,
  Alarm,
  Cluster,
  Members,
  MembersRemoved,
  Auth,
  AuthUsers,
  AuthRoles,
};

inline constexpr std::size_t kBucketCount = 10;

// In the enum's order.
inline constexpr std::array<Bucket, kBucketCount> kBuckets = {
    Bucket::Key,     Bucket::Meta,           Bucket::Lease, Bucket::Alarm,     Bucket::Cluster,
    Bucket::Members, Bucket::MembersRemoved, Bucket::Auth,  Bucket::AuthUsers, Bucket::AuthRoles};

std::string_view bucket_name(Bucket bucket);
std::optional<Bucket> find_bucket(std::string_view name);

// Where a bucket's tree starts.
struct BucketRoot {
  PageId root;                 // 0 = inline
  std::uint64_t sequence = 0;  // etcd leaves it 0
  Blob inline_page;            // a leaf page image, when root is 0

  friend bool operator==(const BucketRoot&, const BucketRoot&) = default;

  ORRERY_FIELDS(root, sequence, inline_page);
};

using BucketRoots = std::array<std::optional<BucketRoot>, kBucketCount>;

struct PageFile {
  Sequence<Blob> pages;
  Meta meta;
  CopyOnWrite<BucketRoots> roots;  // cached from the root bucket's records

  // requires: `id` is reachable from the meta
  PageView page(PageId id) const { return PageView(pages[id.value()].view()); }

  const std::optional<BucketRoot>& root_of(Bucket bucket) const {
    return (*roots)[static_cast<std::size_t>(bucket)];
  }

  friend bool operator==(const PageFile&, const PageFile&) = default;

  ORRERY_FIELDS(pages, meta, roots);
};

// Reads `roots` out of the root bucket.
BucketRoots read_bucket_roots(const PageFile& file);

// A cursor over one tree's records in ascending order. Any change to the file invalidates it.
class TreeCursor {
 public:
  TreeCursor() = default;  // a cursor that is not valid

  // Returns a cursor at the first record whose key is at least `key`.
  static TreeCursor seek(const PageFile& file, const BucketRoot& root, BytesView key = {});
  // The same for one of etcd's buckets. A bucket that the file lacks counts as empty.
  static TreeCursor seek(const PageFile& file, Bucket bucket, BytesView key = {});

  bool valid() const { return depth_ != 0; }

  BytesView key() const { return row_.key; }

  BytesView value() const { return row_.value; }

  bool is_bucket() const { return levels_[depth_ - 1].page.is_bucket(levels_[depth_ - 1].index); }

  void next() {
    Level& leaf = levels_[depth_ - 1];
    if (++leaf.index == leaf_rows_) return leave_finished_pages();
    row_ = leaf.page.leaf_row(leaf.index);
  }

 private:
  struct Level {
    PageView page;
    std::size_t index = 0;
  };

  void push(PageView page, std::size_t index);
  void leave_finished_pages();

  const PageFile* file_ = nullptr;  // not state: a cursor lives for one walk
  std::array<Level, 24> levels_;    // root first; 24 levels hold millions of pages
  std::size_t depth_ = 0;           // 0 = past the last record
  std::size_t leaf_rows_ = 0;       // in the current leaf page
  LeafRow row_;                     // the current record
};

// Returns the key's value as a view into its page, or nothing.
std::optional<BytesView> find_row(const PageFile& file, const BucketRoot& root, BytesView key);
std::optional<BytesView> find_row(const PageFile& file, Bucket bucket, BytesView key);
// Returns the root bucket, whose records are the other buckets.
BucketRoot root_bucket(const Meta& meta);
// Decodes a bucket's header, and its inline page if it has one, from its record in the root bucket.
BucketRoot decode_bucket_root(BytesView value);

}  // namespace orrery::backend
