// Checks the consistency of a whole bbolt file, classifying every page and listing the faults. The same walk rebuilds
// the free list, validates a file in Backend::open, and feeds `check-db` and the page map. It trusts nothing: random
// bytes produce a list of faults.
//   from: bbolt tx.go (Check); db.go (loadFreelist)
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "backend/page.h"
#include "backend/page_file.h"
#include "base/blob.h"
#include "base/containers/sequence.h"
#include "base/result.h"

namespace orrery::backend {

enum class PageKind : std::uint8_t { Meta, Freelist, Branch, Leaf, Overflow, Free };

std::string_view to_text(PageKind kind);

// Describes one page of the file.
struct PageInfo {
  PageId id;
  PageKind kind = PageKind::Free;
  std::uint32_t overflow = 0;  // the number of following pages that continue this one
  std::uint32_t count = 0;     // elements; for an Overflow page 0
  std::uint32_t depth = 0;     // branch and leaf: 0 = root of its bucket
  std::string bucket;          // owner's name; "" = the root bucket or none

  friend bool operator==(const PageInfo&, const PageInfo&) = default;
};

struct Fault {
  PageId page;
  std::string text;  // begins with "page N" or "bucket NAME"
  // True if reading the file would be wrong or unsafe; false if pages are merely leaked.
  bool fatal = true;
  bool torn = false;  // bytes are missing at the end of the file
  // The freelist is wrong, so a write may overwrite live data, although the file can still be read.
  bool endangers_data = false;

  friend bool operator==(const Fault&, const Fault&) = default;
};

struct Inspection {
  std::vector<Fault> faults;    // in the order in which they were found
  std::vector<PageInfo> pages;  // one for each page below the high water mark
  PageFile file;                // usable when no fault is fatal
};

// Checks every page of a file, given as blocks of 4096 bytes. An empty Blob is a block of zeros, and a short last block
// means that the file is torn.
Inspection inspect(const Sequence<Blob>& blocks);
// The same, but fails on the first fatal fault, with Errc::Torn or Errc::Corrupt.
Result<Inspection> inspect_readable(const Sequence<Blob>& blocks);

}  // namespace orrery::backend
