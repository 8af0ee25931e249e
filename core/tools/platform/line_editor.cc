#include "platform/line_editor.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <editline/readline.h>
#include <poll.h>
#include <unistd.h>
#include <utility>

#include "base/text.h"
#include "platform/files.h"
#include "platform/interrupt.h"
#include "platform/key_decoder.h"
#include "platform/terminal.h"
#include "platform/user_directories.h"
#include "platform/utf8_locale.h"

namespace orrery::platform {

namespace {

constexpr int kHistoryMax = 1000;

// libedit's callbacks take no user data, so they reach the single LineEditor through this state.
struct Session {
  CompleteLine complete;
  KeepLine keep;
  Candidates found;
  std::size_t next = 0;
  EventSource events;
  KeyDecoder keys;
};

Session& session() {
  static Session one;
  return one;
}

// One candidate a call, allocated as libedit frees it; null at the end.
char* next_candidate(const char*, int) {
  Session& here = session();
  if (here.next >= here.found.words.size()) return nullptr;
  return ::strdup(here.found.words[here.next++].c_str());
}

void show_hint(const std::string& hint) {
  const std::string line = text("\n{}\n", hint);
  (void)!::write(STDOUT_FILENO, line.data(), line.size());
  rl_forced_update_display();
}

char** completions(const char* word, int start, int end) {
  Session& here = session();
  rl_attempted_completion_over = 1;
  const std::string line(rl_line_buffer, static_cast<std::size_t>(end));
  here.found = here.complete ? here.complete(line) : Candidates{};
  here.next = 0;
  // libedit divides words its own way: give it the text from where it thinks that the word begins.
  const auto begin = static_cast<std::size_t>(start);
  for (std::string& one : here.found.words) {
    if (here.found.begin > begin) {
      one.insert(0, line, begin, here.found.begin - begin);
    } else {
      one = one.substr(std::min(one.size(), begin - here.found.begin));
    }
  }
  if (here.found.words.empty()) {
    if (!here.found.hint.empty()) show_hint(here.found.hint);
    return nullptr;
  }
  return rl_completion_matches(word, next_candidate);
}

// A signal can interrupt libedit's write of a prompt or an echo. No output of a command is lost then, so the error must
// not remain on the stream, where it would change the program's exit status.
char* read_with_editor(const std::string& prompt) {
  const bool had_error = std::fflush(stdout) != 0 || std::ferror(stdout) != 0;
  char* read = ::readline(prompt.c_str());
  if (!had_error) std::clearerr(stdout);
  return read;
}

// Ctrl-C discards the line instead of ending the program. libedit then returns as if the input had ended.
std::optional<std::string> edited_line(const std::string& prompt) {
  const Utf8Locale locale;
  if (!locale.is_set()) return read_shown(prompt);
  const Interrupt interrupt(Waiting::Ends);
  char* read = read_with_editor(prompt);
  if (read == nullptr && Interrupt::came()) {
    (void)!::write(STDOUT_FILENO, "\n", 1);
    return std::string();
  }
  if (read == nullptr) return std::nullopt;
  const std::string line(read);
  std::free(read);
  const bool is_blank = line.find_first_not_of(" \t") == std::string::npos;
  const KeepLine& keep = session().keep;
  if (!is_blank && (!keep || keep(line))) ::add_history(line.c_str());
  return typed_bytes(line);
}

// Waits for a key or an event, for a while. Returns whether standard input can be read.
bool wait_for_key() {
  constexpr int kTimeout = 200;  // units: milliseconds
  const EventSource& events = session().events;
  (void)std::fflush(stdout);
  std::array<pollfd, 2> waits{pollfd{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0},
                              pollfd{.fd = events.descriptor, .events = POLLIN, .revents = 0}};
  (void)::poll(waits.data(), waits.size(), kTimeout);
  if (waits[0].revents != 0) return true;
  const std::string output = events.poll ? events.poll() : "";
  if (output.empty()) return false;
  const std::string lines = "\r\033[K" + output;
  (void)!::write(STDOUT_FILENO, lines.data(), lines.size());
  rl_forced_update_display();
  return false;
}

// Gives libedit its next character, or EOF.
int read_key(std::FILE* /*input*/) {
  KeyDecoder& keys = session().keys;
  (void)std::fflush(stdout);
  while (!Interrupt::came()) {
    if (const auto code = keys.take()) return static_cast<int>(*code);
    if (session().events.poll && !wait_for_key()) continue;
    char byte = 0;
    const ssize_t got = ::read(STDIN_FILENO, &byte, 1);
    if (got == 1) {
      keys.add(byte);
    } else if (got < 0 && errno == EAGAIN) {
      wait_for_key();
    } else if (got == 0 || errno != EINTR) {
      break;
    }
  }
  return EOF;
}

}  // namespace

LineEditor::LineEditor(std::string history, CompleteLine complete, KeepLine keep)
    : interactive_(is_terminal(StandardStream::In) && is_terminal(StandardStream::Out)),
      history_(std::move(history)) {
  if (!interactive_) return;
  session().complete = std::move(complete);
  session().keep = std::move(keep);
  // The bundle's curses library cannot read the system's terminal descriptions, so it brings its own.
  const std::string terminals = share_folder() + "/terminfo";
  if (folder_exists(terminals)) ::setenv("TERMINFO_DIRS", terminals.c_str(), /*overwrite=*/1);
  const Utf8Locale locale;
  rl_getc_function = read_key;
  rl_readline_name = "orrery";
  rl_attempted_completion_function = completions;
  rl_initialize();
  using_history();
  stifle_history(kHistoryMax);
  if (!history_.empty() && file_exists(history_)) read_history(history_.c_str());
}

LineEditor::~LineEditor() {
  if (!interactive_) return;
  const Utf8Locale locale;
  if (!history_.empty()) write_history(history_.c_str());
  session() = Session{};
}

void LineEditor::watch(std::optional<EventSource> events) {
  events_ = std::move(events);
  if (!interactive_) return;
  session().events = events_.value_or(EventSource{});
}

// False = the input is over.
bool LineEditor::wait_for_input() {
  constexpr int kTimeout = 200;  // units: milliseconds
  (void)std::fflush(stdout);
  while (true) {
    const int other = events_ ? events_->descriptor : -1;
    std::array<pollfd, 2> waits{pollfd{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0},
                                pollfd{.fd = other, .events = POLLIN, .revents = 0}};
    (void)::poll(waits.data(), waits.size(), events_ ? kTimeout : -1);
    if (events_) {
      const std::string output = events_->poll();
      (void)!::write(STDOUT_FILENO, output.data(), output.size());
    }
    if (waits[0].revents != 0) break;
  }
  std::array<char, 4096> buffer{};
  const ssize_t got = ::read(STDIN_FILENO, buffer.data(), buffer.size());
  if (got <= 0) return false;
  piped_.append(buffer.data(), static_cast<std::size_t>(got));
  return true;
}

std::optional<std::string> LineEditor::piped_line() {
  std::size_t end = piped_.find('\n');
  for (std::size_t seen = piped_.size();
       end == std::string::npos && seen <= kLongestLine && wait_for_input();) {
    end = piped_.find('\n', seen);
    seen = piped_.size();
  }
  if (end == std::string::npos && piped_.empty()) return std::nullopt;
  std::string line = piped_.substr(0, end);
  piped_.erase(0, end == std::string::npos ? end : end + 1);
  return line;
}

bool has_waiting_input() {
  constexpr int kTimeout = 20;  // units: milliseconds
  pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
  return ::poll(&input, 1, kTimeout) > 0 && input.revents == POLLIN;
}

std::optional<std::string> LineEditor::read_line(const std::string& prompt) {
  if (DeferredHangup::came()) return std::nullopt;
  return interactive_ ? edited_line(prompt) : piped_line();
}

}  // namespace orrery::platform
