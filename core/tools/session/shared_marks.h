// Tells the web app at which mark a shared page opens.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "script/console/debugger/marks.h"

namespace orrery::course {

using SharedMarks = std::vector<script::TimelineMark>;

// The step of the first mark that was made to be shown, or else of the first mark, or else 0.
std::size_t first_marked_step(const SharedMarks& marks);
// The attributes that tell the web app where a shared run opens. If a slide is there, it presents the marks.
std::string opening_attributes(std::size_t at, const SharedMarks& marks);

}  // namespace orrery::course
