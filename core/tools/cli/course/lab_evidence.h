// Gives a student in a terminal what the debugger has on screen during a lab: the view that a part is about, and a way
// to inspect the cluster while a question is open.
#pragma once

#include <optional>
#include <string>

#include "course/lab_progress.h"

namespace orrery::cli {

// The current part's `focus` view as text, below the command that prints it. Empty if the view has no text form.
std::string focus_view_text(course::LabProgress& course);

// Whether the command only prints something about the run.
bool is_inspection(const script::CommandBody& body);

// The output of an inspection or of a client's read, which runs on a copy of the session. Nothing for any other line.
std::optional<std::string> read_only_output(const course::FileSession& session,
                                            const std::string& line);

}  // namespace orrery::cli
