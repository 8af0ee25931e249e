// Works on a whole list of lines: labels them for the user, finds them, and keeps their asides in place.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "script/scenario/line.h"

namespace orrery::scenario {

// "1", "2", "2a", "2b", "3": an aside has the number of the line above it, and a letter.
std::vector<std::string> labels_of(const UserLines& lines);
std::optional<std::size_t> index_of(const UserLines& lines, std::uint64_t id);
// requires: there is one
const UserLine& cluster_in(const UserLines& lines);
// What a search needs. A line's index there is its number minus one.
UserLines without_asides(UserLines lines);
// Puts the asides of `source` back into `lines`, each below the line that it followed.
UserLines with_asides(UserLines lines, const UserLines& source);
// Adds the lines of `source` whose ID is at least `first_id`. Those at its end stay at the end.
UserLines with_newer_lines(UserLines lines, const UserLines& source, std::uint64_t first_id);

}  // namespace orrery::scenario
