// Visits every step of a script with the worlds before and after it.
//   used by: story_test.cc    uses: lab (plays it)
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tests/debugger/narration/judge.h"

namespace orrery::narration::testing {

using Look = std::function<void(const Step& step)>;

// Each run of the script on its own: `look` hears position 1 when another begins. Gives what stopped it, or nothing.
std::string replay_script(const std::string& file, const Look& look);

// The scripts below these folders of the project's.
std::vector<std::string> scripts_in(const std::vector<std::string>& folders);
// Together they tell every sentence. `all`: the museum and the labs too, some of which are long.
std::vector<std::string> default_scripts(bool all);

}  // namespace orrery::narration::testing
