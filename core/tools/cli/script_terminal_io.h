// Prints the scenes of a script or lab on the terminal, and asks their questions.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "course/script_output_format.h"
#include "narration/recent_sentences.h"
#include "platform/line_editor.h"
#include "session/script_player.h"

namespace orrery::cli {

// The color support and width of the terminal on stdout, or a plain style if there is none.
course::OutputFormat terminal_style();

// The user's response to a question.
struct TerminalAnswer {
  // none = the user skipped it, or the session is not interactive
  std::optional<std::string> answer;
  bool quits = false;
};

// Returns the output of a line that is a read-only command, and nothing for any other line.
using ReadOnlyCommands = std::function<std::optional<std::string>(const std::string& line)>;

// Prompts until the user answers, skips the question with an empty line, or quits.
TerminalAnswer prompt_for_answer(platform::LineEditor& reader, const script::Ask& ask,
                                 const ReadOnlyCommands& commands = {});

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
