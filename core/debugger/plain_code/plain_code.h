// Shows a source file of core/cluster as one member runs it. Notes disappear, and `by_rule(SafetyRule::X, a > b)`
// reads `a > b`. Code that runs only with a bug, in another release or without a safety rule folds into a marker.
// The Source layout and the book's listings both use this.
//   invariant: a bug that is on, and a safety rule that is off, are never folded, unless the options ask for it.
#pragma once

#include <cstddef>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "compat/release_behavior.h"

namespace orrery::plain_code {

// Stands for the code that one switch folded away.
struct FoldMarker {
  unsigned line = 0;  // the switch's line, which identifies the fold
  std::string label;  // for example "bug TxnEndBeforePanic is off"
  std::string explanation = {};
  bool is_open = false;  // the code is shown, because the reader asked for it
};

// One line of the result. Each line of the file belongs to exactly one of them.
struct PlainLine {
  unsigned first_line = 0;  // the number to show; 0 for the rest of a wrapped line
  unsigned last_line = 0;   // the last line of the file that ends here
  std::string code = {};    // with its indentation; only the indentation if all of it is folded
  std::vector<FoldMarker> markers = {};
};

struct FoldOptions {
  server::Behavior behavior;
  std::set<unsigned> opened = {};  // the lines of the switches to leave unfolded
  // Also leaves the switch unfolded that would hide this line; 0 = none.
  unsigned shown_line = 0;
  // Also folds a bug that is on and a rule that is off, and leaves no markers.
  bool resolves_bugs = false;
};

std::vector<PlainLine> folded(std::span<const std::string_view> lines, const FoldOptions& options);
std::vector<PlainLine> as_written(std::span<const std::string_view> lines);

// Fills each comment paragraph to the width, and breaks longer lines of code at blanks.
//   in: line_wrap.cc
std::vector<PlainLine> wrapped(const std::vector<PlainLine>& lines, std::size_t columns);

}  // namespace orrery::plain_code
