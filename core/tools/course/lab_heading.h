// Reads the numbered headings of lab.md in any language: "## Part 2: name", "## 2. Teil: Name" or the same in Chinese,
// where the number stands between two words and the colon has full width.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace orrery::course {

struct LabHeading {
  std::size_t number = 0;
  std::string name;  // what follows the colon; empty if there is none
};

// Editors and French typography put no-break spaces where a heading needs plain ones.
std::string with_plain_spaces(std::string_view line);

// `marker` is "# " or "## ".
std::optional<LabHeading> lab_heading(std::string_view written, std::string_view marker);

}  // namespace orrery::course
