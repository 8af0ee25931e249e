// Scenes: what a script or a lab does, shown on this terminal; its questions asked.
//   used by: play.cc, ask.cc, lab.cc, repl.cc    uses: lab (narration), host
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

// What somebody says to a question.
struct Heard {
  std::optional<std::string> answer;  // none = he wants to see it, or there is nobody
  bool quits = false;
};

// The scene in words. A question waits for an answer where somebody can give one; who is right is told at once where
// the script knows it, and at `reveal` where the world will show it. `reader`: the one that there is already; null =
// there is none. `became`: what is told between the scene and its question.
Heard show_scene(const lab::LabScene& scene, const lab::Style& style,
                 platform::Console* reader = nullptr, const std::string& became = {});

// The last scene of the play, and in plain sentences what became true by it. An answer goes to the play, which knows
// who is right. False = the reader wants to end.
bool tell_scene(const lab::LabScene& scene, lab::Play& play, const lab::Style& style,
                narration::Reasons& reasons);

}  // namespace orrery::cli
