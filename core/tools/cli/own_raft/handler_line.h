// Finds the handler of an event in a program whose structure is unknown. A debugger first records the lines that
// several events run. The handler begins at the first line that events of this kind run and no others do.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::cli {

struct ProbedLine {
  std::size_t event = 0;  // an index into the events
  std::string file;
  std::size_t line = 0;
  std::string function;
};

// Reads rows of "EVENT<tab>FILE<tab>LINE<tab>FUNCTION", and skips any others.
std::vector<ProbedLine> parse_probed_lines(std::string_view rows);

// `kinds` has each event's kind, and `lines` is in the order of execution. Returns nothing if the target ran no line.
std::optional<ProbedLine> handler_line(const std::vector<ProbedLine>& lines,
                                       const std::vector<std::string>& kinds, std::size_t target);

}  // namespace orrery::cli
