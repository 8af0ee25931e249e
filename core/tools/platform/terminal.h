// Detects whether there is a terminal and what it supports. Color is used only on a terminal, and never with NO_COLOR
// set or TERM=dumb.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace orrery::platform {

enum class StandardStream : std::uint8_t { In, Out, Err };

bool is_terminal(StandardStream stream);
bool wants_colour(StandardStream stream);
// The terminal's width in columns, or 80 if the stream is not a terminal or reports no width.
std::uint32_t terminal_width(StandardStream stream);
// Reads a line from the terminal without echo. Returns nothing at the end of input.
std::optional<std::string> read_hidden(const std::string& prompt);
// The same with echo, for a short answer in the middle of a command.
std::optional<std::string> read_shown(const std::string& prompt);

}  // namespace orrery::platform
