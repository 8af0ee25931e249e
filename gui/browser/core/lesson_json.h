// LessonJson: what a page asks of a lab, and how the lab stands.
//   used by: requests.cc    uses: lesson.h
#pragma once

#include <string_view>

#include <nlohmann/json.hpp>

#include "gui/browser/core/page_session.h"

namespace orrery::browser {

// {"do": "open" | "part" | "on" | "answer" | "again" | "show" | "grade" | "record" | "leave", ...}; without "do"
// nothing happens. The answer is how the lab stands; null = none is open.
nlohmann::json lab_answer(Visit& visit, const nlohmann::json& question);

// After each act of the reader's: a lab's task may have been done by it.
void follow_lab(Visit& visit);

// Which labs there are.
nlohmann::json labs_json();

}  // namespace orrery::browser
