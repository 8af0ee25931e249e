// Two branches share the lines before their fork. These functions repeat on one branch what an edit of the other has
// done to those lines, and leave the rest of it as the user wrote it.
#pragma once

#include <cstddef>
#include <optional>

#include "script/scenario/line.h"

namespace orrery::scenario {

// The shared lines of a branch around an edit, without their asides. A line is known by its ID.
struct LineChange {
  UserLines before;
  UserLines after;
  std::size_t begin = 0;  // the steps up to this position stay
};

// What the edit of `own` into `edited` does to `other`, with which it has `common` steps. Nothing if it has changed
// only lines of its own. requires: every line has an ID
std::optional<LineChange> shared_change(const UserLines& own, const UserLines& edited,
                                        const UserLines& other, std::size_t common);
// Makes the change in a list that may have other lines too, or may lack some.
UserLines with_change(const UserLines& lines, const LineChange& change);

}  // namespace orrery::scenario
