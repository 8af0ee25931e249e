#include "platform/terminal.h"

#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include "platform/system_calls.h"

namespace orrery::platform {

namespace {

int number_of(StandardStream stream) {
  switch (stream) {
    case StandardStream::In: return STDIN_FILENO;
    case StandardStream::Out: return STDOUT_FILENO;
    case StandardStream::Err: return STDERR_FILENO;
  }
  return STDOUT_FILENO;
}

std::optional<std::string> read_typed(const std::string& prompt, bool echoes) {
  (void)!::write(STDOUT_FILENO, prompt.data(), prompt.size());
  termios before = {};
  const bool is_set = ::tcgetattr(STDIN_FILENO, &before) == 0;
  termios typing = before;
  typing.c_lflag &= ~static_cast<tcflag_t>(ECHO);
  if (echoes) typing.c_lflag |= ECHO;
  typing.c_lflag |= ICANON;
  typing.c_iflag |= ICRNL;
  if (is_set) ::tcsetattr(STDIN_FILENO, TCSADRAIN, &typing);
  std::string line;
  char c = '\0';
  ssize_t got = ::read(STDIN_FILENO, &c, 1);
  for (; got == 1 && c != '\n'; got = ::read(STDIN_FILENO, &c, 1)) line += c;
  if (is_set) ::tcsetattr(STDIN_FILENO, TCSADRAIN, &before);
  if (!echoes) (void)!::write(STDOUT_FILENO, "\n", 1);
  if (got != 1) return std::nullopt;
  return line;
}

}  // namespace

bool is_terminal(StandardStream stream) {
  return ::isatty(number_of(stream)) == 1;
}

bool wants_colour(StandardStream stream) {
  return is_terminal(stream) && variable("NO_COLOR").empty() && variable("TERM") != "dumb" &&
         !variable("TERM").empty();
}

std::uint32_t terminal_width(StandardStream stream) {
  winsize size = {};
  if (::ioctl(number_of(stream), TIOCGWINSZ, &size) != 0 || size.ws_col == 0) return 80;
  return size.ws_col;
}

std::optional<std::string> read_hidden(const std::string& prompt) {
  return read_typed(prompt, false);
}

std::optional<std::string> read_shown(const std::string& prompt) {
  return read_typed(prompt, true);
}

}  // namespace orrery::platform
