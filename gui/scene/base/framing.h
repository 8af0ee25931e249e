// Framing records which part of the run a view chose to show, and how large. A view makes that choice again after each
// command. After a step it keeps its last one, unless the step's subject is out of sight, so that the reader sees the
// change and not a new picture.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "gui/scene/base/geometry.h"

namespace orrery::scene {

// The arguments with which an interval tree was laid out.
struct TreeFraming {
  std::size_t node_count = 0;
  std::vector<std::size_t> wanted = {};  // the nodes to show, the most important first
  Size box = {};
  double gap = 0;   // between two levels
  double axis = 0;  // the height of what lies below the tree

  friend bool operator==(const TreeFraming&, const TreeFraming&) = default;
};

struct Framing {
  // It is valid only for this panel, text size and member.
  Size panel = {};
  int text_percent = 0;  // after the view was scaled to its panel (fitting.h)
  std::uint32_t member = 0;

  std::int64_t slots = 0;  // how many columns fit, which is the zoom; 0 if the view has no columns
  double label_width = 0;  // left of the columns
  std::vector<std::int64_t> columns = {};  // their log indexes or revisions, ascending
  std::vector<std::string> keys = {};      // of the rows
  bool has_band = false;  // below the rows: a compaction's batches, or a stream's buffers
  TreeFraming tree = {};

  friend bool operator==(const Framing&, const Framing&) = default;
};

}  // namespace orrery::scene
