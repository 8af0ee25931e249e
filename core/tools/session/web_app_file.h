// Finds the web app in one file (orrery.html), which shared pages embed so that their cluster runs in a browser.
#pragma once

#include <string>

namespace orrery::course {

// Empty if it is neither installed nor built.
std::string read_web_app();

}  // namespace orrery::course
