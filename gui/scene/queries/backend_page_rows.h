// Lists the pages and B+trees of the backend file for the Pages panel. It shows the file as a restart would read it,
// so the pages of an unfinished commit count as free until its meta page is written.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "backend/inspect.h"
#include "disk/disk.h"

namespace orrery::scene {

// A line of the trees, in their order.
struct TreeRow {
  enum class Kind : std::uint8_t {
    Bucket,
    Branch,
    Leaf,
    Empty,  // one final line for all empty buckets
  };
  Kind kind = Kind::Bucket;
  std::string bucket;       // Empty: their names, with commas
  backend::PageId page;     // Bucket: its root; inline: where it lies
  std::uint32_t depth = 0;  // of the line, for indenting
  std::uint32_t rows = 0;   // Bucket: of its whole tree; else of the page
  bool is_inline = false;
};

struct PageFileRows {
  Sequence<Blob> blocks;
  backend::Inspection found;
  std::array<Result<backend::Meta>, 2> metas;
  std::vector<TreeRow> tree;  // empty when the file cannot be read

  bool readable() const;
  // The number of the current meta page.
  std::uint64_t meta_in_force() const;
};

PageFileRows read_pages(const disk::File& file);

// How full a page and its overflow pages are, in percent.
// requires: a branch or leaf page of a readable file
std::uint32_t fill_percent(const PageFileRows& rows, backend::PageId page);
// The number of records in a bucket, or 0 if it does not exist.
std::uint32_t rows_of(const PageFileRows& rows, const std::string& bucket);

}  // namespace orrery::scene
