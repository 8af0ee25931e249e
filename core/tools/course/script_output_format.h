// Formats a script's scenes as plain text, colored text or JSON lines. Client output appears exactly as etcdctl
// prints it, unindented, so that it can be copied and searched. The narration around it is wrapped to the terminal's
// width.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "narration/recent_sentences.h"
#include "session/script_player.h"

namespace orrery::course {

struct OutputFormat {
  bool colour = false;
  std::uint32_t width = 80;
  bool is_terminal = false;  // a terminal would break long lines mid-word
};

// Whether a script plays this command without echoing it.
bool is_silent(const script::CommandBody& body);

// Formats the command and its result.
std::string narrate(const LabScene& scene, const OutputFormat& style);
std::string narrate(const script::Outcome& outcome, const OutputFormat& style);
std::string narrate(const script::CommandBody& command, const script::Outcome& outcome,
                    const OutputFormat& style);
// Narrates a scene's last notable events. Each kind of event is explained the first two times that it occurs.
std::string narrate(const std::vector<narration::NarratedStep>& landmarks,
                    narration::ShownGlosses& reasons, const OutputFormat& style);
// On a terminal, wraps long lines at word boundaries with a hanging indent.
std::string fitted(std::string_view lines, const OutputFormat& style);
// Formats a question with its choices, and the correct answer compared with the reader's, if one was given.
std::string question_text(const script::Ask& ask, const OutputFormat& style);
std::string answer_text(const script::Ask& ask, const std::optional<std::string>& answer,
                        const OutputFormat& style);

// One object, one line: command, line number, output, events of a JSON watch, error, step and clock.
std::string json_line(const LabScene& scene, const sim::World& world);

}  // namespace orrery::course
