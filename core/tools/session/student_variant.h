// Generates a per-student variant of a lab, with the same tasks in a different world.
//
// Member names are permuted, a line such as `vary hello greeting motto` supplies alternatives for a word, and each
// cluster gets another seed, which changes elections and the order of choices. A script may depend on its original
// seed, so candidates are tried in turn and the first that meets all of the script's expectations is used.
//   invariant: the variant depends only on the lab, the student's ID and the server model.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"

namespace orrery::course {

struct Variation {
  std::uint64_t seed = 0;  // 0 = keep each cluster's own seed
  std::vector<std::pair<std::string, std::string>> replacements;  // original word -> replacement

  friend bool operator==(const Variation&, const Variation&) = default;
};

// Applies the variant's words and seeds to a text or script.
std::string varied(std::string_view text, const Variation& variation);

// Varies nothing for an empty ID, for a starter package (already varied), or for a script that works in no other
// world. The candidates are played on this server model. `why` receives the expectation that failed in the first one.
Variation variation_for(const std::string& file, std::string_view student, std::uint32_t model,
                        std::string* why = nullptr);

// Writes the header lines of a starter package's script, and reads the student and lab back from them. Both are
// absent from the lab's own script, and the lab is absent from older starter packages.
std::string mark_of(std::string_view student, std::string_view lab);
std::optional<std::string> student_in(const std::string& file);
std::optional<std::string> lab_named_in(const std::string& file);

}  // namespace orrery::course
