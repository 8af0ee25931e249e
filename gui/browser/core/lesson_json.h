// Translates the web app's lab requests into controller calls, and the lab's state into JSON.
#pragma once

#include <nlohmann/json.hpp>

#include "gui/browser/core/page_session.h"

namespace orrery::browser {

// Handles {"do": "open" | "part" | "on" | "answer" | "again" | "show" | "grade" | "add" | "record" | "leave", ...}.
// Without "do" it only reports. Returns the lab's state, or null if no lab is open.
nlohmann::json lab_answer(PageSession& session, const nlohmann::json& question);

// Lists the labs.
nlohmann::json labs_json();
// Handles {"records": [TEXT, ...], "lab": NAME, "student": ID}, of which the last two are optional. Returns {"text"} or
// {"error"}. See course/record_combining.h.
nlohmann::json combined_records(const nlohmann::json& question);

// The course map: each track's title and labs, with the parts that are done. `records` has the text of the student's
// record under each lab's name.
nlohmann::json tracks_json(const nlohmann::json& records);

}  // namespace orrery::browser
