// Translates the web app's lab requests into controller calls, and the lab's state into JSON.
#pragma once

#include <nlohmann/json.hpp>

#include "gui/browser/core/page_session.h"

namespace orrery::browser {

// Handles {"do": "open" | "part" | "on" | "answer" | "again" | "show" | "grade" | "record" | "leave", ...}. Without
// "do" it only reports. Returns the lab's state, or null if no lab is open.
nlohmann::json lab_answer(PageSession& session, const nlohmann::json& question);

// Lists the labs.
nlohmann::json labs_json();
// The course map: each track's title and labs.
nlohmann::json tracks_json();

}  // namespace orrery::browser
