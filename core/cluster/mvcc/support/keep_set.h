// KeepSet is the set of revisions at or below the compaction revision that a compaction must keep. It is collected
// key by key, sorted once and then binary-searched; copies share it.
#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "base/containers/copy_on_write.h"
#include "mvcc/revision.h"

namespace orrery::mvcc {

class KeepSet {
 public:
  KeepSet() = default;

  explicit KeepSet(std::vector<Revision> revisions) {
    std::ranges::sort(revisions);
    sorted_.edit() = std::move(revisions);
  }

  bool contains(Revision revision) const { return std::ranges::binary_search(*sorted_, revision); }

  bool empty() const { return sorted_->empty(); }

  std::size_t size() const { return sorted_->size(); }

  const std::vector<Revision>& sorted() const { return *sorted_; }

  template <class F>
  void fields(F&& f) const {
    f("revisions", sorted_);
  }

  friend bool operator==(const KeepSet&, const KeepSet&) = default;

 private:
  CopyOnWrite<std::vector<Revision>> sorted_;  // ascending
};

}  // namespace orrery::mvcc
