// Prints the scenes of a script or lab on the terminal, and asks their questions.
#pragma once

#include <optional>
#include <string>

#include "course/scene_output.h"
#include "course/script_player.h"
#include "platform/line_editor.h"
#include "sim/narration/recent_sentences.h"

namespace orrery::cli {

// Colour and width of the terminal that stands at the output; plain where there is none.
lab::Style terminal_style();

// The user's response to a question.
struct Heard {
  // none = the user skipped it, or the session is not interactive
  std::optional<std::string> answer;
  bool quits = false;
};

// Prints a scene. In an interactive session a question waits for an answer, which is judged at once if the script
// knows the result, and otherwise at `reveal`. `reader` is the existing console, or null. `became` is printed between
// the scene and its question.
Heard show_scene(const lab::LabScene& scene, const lab::Style& style,
                 platform::Console* reader = nullptr, const std::string& became = {});

// The last scene of the play, and in plain sentences what became true by it. An answer goes to the play, which knows
// who is right. False = the reader wants to end.
bool tell_scene(const lab::LabScene& scene, lab::Play& play, const lab::Style& style,
                narration::Reasons& reasons);

}  // namespace orrery::cli
