// Grades the student's Raft program for the web app.
#pragma once

#include <nlohmann/json.hpp>

#include "gui/browser/core/page_session.h"

namespace orrery::browser {

// The request names the `lab` by its number, and has the `command` that starts a member.
nlohmann::json program_grade(PageSession& session, const nlohmann::json& question);

}  // namespace orrery::browser
