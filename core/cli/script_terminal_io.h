// Prints the scenes of a script or lab on the terminal, and asks their questions.
#pragma once

#include <optional>
#include <string>

#include "course/script_output_format.h"
#include "course/script_player.h"
#include "platform/line_editor.h"
#include "sim/narration/recent_sentences.h"

namespace orrery::cli {

// The color support and width of the terminal on stdout, or a plain style if there is none.
course::OutputFormat terminal_style();

// The user's response to a question.
struct TerminalAnswer {
  // none = the user skipped it, or the session is not interactive
  std::optional<std::string> answer;
  bool quits = false;
};

// Prints a scene. In an interactive session a question waits for an answer, which is judged at once if the script
// knows the result, and otherwise at `reveal`. `reader` is the existing console, or null. `became` is printed between
// the scene and its question.
TerminalAnswer show_scene(const course::LabScene& scene, const course::OutputFormat& style,
                          platform::LineEditor* reader = nullptr, const std::string& became = {});

// Prints the script's latest scene and narrates its effects. An answer is passed to `play`, which checks it. Returns
// false if the user quits.
bool print_scene(const course::LabScene& scene, course::ScriptPlayer& play,
                 const course::OutputFormat& style, narration::ShownGlosses& reasons);

}  // namespace orrery::cli
