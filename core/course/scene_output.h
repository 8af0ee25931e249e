// Narration: scenes in the shape a reader wants: text with or without colour, or JSON lines.
//   used by: cli    uses: script_player.h, story
//   ideas:   what clients print stands as etcdctl prints it, at the start of its lines, so that it can be copied or
//            searched; everything told around it is wrapped to the width.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "course/script_player.h"
#include "sim/narration/recent_sentences.h"

namespace orrery::lab {

struct Style {
  bool colour = false;
  std::uint32_t width = 80;
  bool is_terminal = false;  // which breaks a longer line wherever it ends
};

// The command, and what came of it.
std::string narrate(const LabScene& scene, const Style& style);
std::string narrate(const lang::Outcome& outcome, const Style& style);
std::string narrate(const lang::CommandBody& command, const lang::Outcome& outcome,
                    const Style& style);
// What became true by a scene, as the story says it: its last landmarks, each kind's reason the first two times.
std::string narrate(const std::vector<narration::Told>& landmarks, narration::Reasons& reasons,
                    const Style& style);
// Sentences and lists for a reader: on a terminal long lines are broken between words, and go on below their text.
std::string fitted(std::string_view lines, const Style& style);
// A question with its choices; and the answer, seen against the reader's own, if he gave one.
std::string question_text(const lang::Ask& ask, const Style& style);
std::string answer_text(const lang::Ask& ask, const std::optional<std::string>& answer,
                        const Style& style);

// One object, one line: command, line number, output, events of a JSON watch, error, step and clock.
std::string json_line(const LabScene& scene, const sim::World& world);

}  // namespace orrery::lab
