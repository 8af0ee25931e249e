// TreeWriter applies one commit's changes to bbolt's copy-on-write B+trees and produces the new pages. It loads Nodes
// along the paths to the changed records (apply), merges small nodes with a neighbor (rebalance), and then splits and
// writes nodes bottom-up (spill). Replaced pages become pending in the free list.
//   differs: Orrery writes buckets in name order, bbolt in Go's map order, so bbolt's page IDs vary between runs.
//   invariant: no page of the committed state is written.
//   from: bbolt node.go (rebalance, spill), bucket.go (spill, inlineable), tx.go (Commit)
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "backend/free_list.h"
#include "backend/node.h"
#include "backend/page_file.h"

namespace orrery::backend {

// A change to one record. A missing value erases it.
struct RowChange {
  BytesView key;
  std::optional<BytesView> value;
  std::uint32_t flags = 0;  // kBucketElement for a row of the root bucket
};

// A page to be written to the file, including its overflow pages.
struct WrittenPage {
  PageId page;
  Blob bytes;
};

class TreeWriter {
 public:
  // `committed`, and the bytes that the changes point to, must outlive this object.
  TreeWriter(const PageFile& committed, FreeList free);

  // Applies changes (ascending, unique keys) to a bucket, which is created if it is absent.
  void change_bucket(Bucket bucket, std::span<const RowChange> changes, std::size_t fill);
  // Writes the root bucket and drops a stored freelist; afterwards file() and free() are complete but for
  // the meta page.
  void finish();

  PageFile& file() { return file_; }

  FreeList& free() { return free_; }

  // Returns the written pages in page order, after finish().
  const std::vector<WrittenPage>& written() const { return written_; }

 private:
  PageView take(PageId page);
  std::unique_ptr<Node> changed(PageView page, std::span<const RowChange> changes);
  void apply(Node& node, std::span<const RowChange> changes);
  void apply_to_child(Element& child, std::span<const RowChange> changes);
  void rebalance(Node& node);
  void merge_child(Node& parent, std::size_t i);
  Node& changing_child(Node& parent, std::size_t i);
  void collapse_root(std::unique_ptr<Node>& root);
  std::unique_ptr<Node> rebuild(const BucketRoot& root, std::span<const RowChange> changes);
  std::vector<Element> spill(Node& node, std::size_t fill);
  PageId spill_root(std::unique_ptr<Node> root, std::size_t fill);
  PageId write_image();
  PageId allocate(std::uint64_t count);
  void release_page(PageId page);

  const PageFile& committed_;
  PageFile file_;
  FreeList free_;
  std::vector<WrittenPage> written_;
  Bytes image_;  // of the page being written; one buffer for all of them
  std::map<BytesView, Bytes> bucket_values_;  // by name: new rows of the root bucket
};

}  // namespace orrery::backend
