// Prints the chart of an answer in characters, so that it survives being pasted into an issue, a chat or a mail.
#pragma once

#include <string>
#include <vector>

#include "why/answer.h"

namespace orrery::explain {

// Its lines, of which the last is the legend. There are none if the answer has too few facts to draw.
std::vector<std::string> chart_text(const WhyAnswer& answer);

}  // namespace orrery::explain
