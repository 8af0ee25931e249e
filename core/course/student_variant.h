// Variation: a lab as one student gets it: the same tasks in another world.
//   used by: file_session.h, lab_progress.h, starter_package.h    uses: script_player.h (to try it), base's draws
//   ideas:   a script says n1 and hello, and means any member and any key. For a student the members change their
//            names, a line `vary hello greeting motto` gives other words for one, and each cluster gets another seed:
//            other elections, another order of the choices. A script may lean on what its own seed happens to do; so
//            each variation is tried, and the first with which all that the script expects still holds is the
//            student's.
//   invariant: it follows from the lab and the student's id alone.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"

namespace orrery::lab {

struct Variation {
  std::uint64_t seed = 0;  // 0 = each cluster has its own
  std::vector<std::pair<std::string, std::string>>
      words;  // what is written, and what stands there instead

  friend bool operator==(const Variation&, const Variation&) = default;
};

// A text or a script with the words and seeds of the variation.
std::string varied(std::string_view text, const Variation& variation);

// An empty id, a hand-out, which is varied already, or a script that holds in no other world: nothing changes. `why`:
// what did not hold in the first world that was tried.
Variation variation_for(const std::string& file, std::string_view student,
                        std::string* why = nullptr);

// The first lines of a hand-out's script, and the student and the lab that stand in them. None = the script is the
// lab's own, or, for the lab's name, a hand-out of before it was kept there.
std::string mark_of(std::string_view student, std::string_view lab);
std::optional<std::string> student_in(const std::string& file);
std::optional<std::string> lab_named_in(const std::string& file);

}  // namespace orrery::lab
