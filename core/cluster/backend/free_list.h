// FreeList tracks the pages of a bbolt file that no committed state uses, as coalesced runs indexed by first page.
// Pages freed by transaction t stay pending until no read transaction older than t is open.
//   invariant: free runs neither touch nor overlap, and no page is both free and pending.
//   differs: Orrery reuses only pages that were freed before the oldest open read transaction began. bbolt also
//            reuses pages that were allocated and freed between two open read transactions.
//   from: bbolt freelist.go; allocation takes the lowest run that fits, as its array form
#pragma once

#include <cstdint>
#include <optional>

#include "backend/page.h"
#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"

namespace orrery::backend {

class FreeList {
 public:
  std::uint64_t free_count() const { return free_count_; }

  std::uint64_t pending_count() const { return pending_count_; }

  bool is_free(PageId page) const;
  bool is_pending(PageId page) const;

  // Takes the first page of the lowest run of `count` pages; nothing when no run is long enough.
  std::optional<PageId> allocate(std::uint64_t count);
  // Makes `count` pages from `first` on free at once.
  void add(PageId first, std::uint64_t count);
  // Records that transaction `txid` no longer uses these pages. They stay pending until release(), because an older
  // reader may still need them.
  void free(std::uint64_t txid, PageId first, std::uint64_t count);
  // Makes the pending pages of the transactions up to and including `txid` available.
  void release(std::uint64_t txid);

  friend bool operator==(const FreeList&, const FreeList&) = default;

  ORRERY_FIELDS(runs_, pending_, free_count_, pending_count_);

 private:
  struct Run {
    PageId first;
    std::uint64_t count = 0;

    friend bool operator==(const Run&, const Run&) = default;

    ORRERY_FIELDS(first, count);
  };

  OrderedMap<PageId, std::uint64_t> runs_;            // first page -> length
  OrderedMap<std::uint64_t, Sequence<Run>> pending_;  // by the transaction that freed them
  std::uint64_t free_count_ = 0;                      // units: pages
  std::uint64_t pending_count_ = 0;                   // units: pages
};

}  // namespace orrery::backend
