// Tells whether this program was built from a checkout in which the user has changed core/cluster. Its saved runs say
// so, because another build may not replay them.
//   in: a file that core/cmake/note_changed_core generates
#pragma once

#include <string_view>

namespace orrery::script {

// Follows the version in the `release` line of such a run.
inline constexpr std::string_view kChangedCore = "+changed";

bool is_core_changed();

// What the student writes, as in the project's stages.ini. Both lists are empty outside a project's working copy.
struct ProjectCode {
  std::string_view files = {};
  std::string_view given = {};  // the functions in them that are not the student's
};

ProjectCode project_code();

}  // namespace orrery::script
