// Reads text that a user has pasted into a scenario, usually from a bug report: lines of Orrery's own, or a terminal's
// transcript with prompts, `etcdctl`, `sleep` and what etcdctl printed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::scenario {

struct PastedLine {
  std::string text;
  std::string error = {};  // why it is not understood
};

struct Paste {
  std::vector<PastedLine> lines;
  std::size_t output_lines = 0;  // those after a prompt's line that were taken for its output
};

Paste read_paste(std::string_view text, std::uint32_t members);

}  // namespace orrery::scenario
