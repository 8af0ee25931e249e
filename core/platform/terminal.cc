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
  (void)!::write(STDOUT_FILENO, prompt.data(), prompt.size());
  termios shown = {};
  const bool hides = ::tcgetattr(STDIN_FILENO, &shown) == 0;
  termios hidden = shown;
  hidden.c_lflag &= ~static_cast<tcflag_t>(ECHO);
  hidden.c_lflag |= ICANON;
  hidden.c_iflag |= ICRNL;
  if (hides) ::tcsetattr(STDIN_FILENO, TCSADRAIN, &hidden);
  std::string line;
  char c = '\0';
  ssize_t got = ::read(STDIN_FILENO, &c, 1);
  for (; got == 1 && c != '\n'; got = ::read(STDIN_FILENO, &c, 1)) line += c;
  if (hides) ::tcsetattr(STDIN_FILENO, TCSADRAIN, &shown);
  (void)!::write(STDOUT_FILENO, "\n", 1);
  if (got != 1) return std::nullopt;
  return line;
}

}  // namespace orrery::platform
