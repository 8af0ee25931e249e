// LineEditor reads input lines with editing, history and tab completion on a terminal, or without prompt and editing
// from a pipe. The caller supplies the completions (script/console/syntax/completion.h). libedit has one global state,
// so only one LineEditor may exist at a time.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"

namespace orrery::platform {

// The completions at the cursor.
struct Candidates {
  std::size_t begin = 0;           // the start of the word under the cursor
  std::vector<std::string> words;  // the words that complete it
  std::string hint;                // shown when there are none
};

using CompleteLine = std::function<Candidates(const std::string& line)>;
// Decides whether a line may be written to the history file.
using KeepLine = std::function<bool(const std::string& line)>;

// Another source of events to serve while waiting for a line.
struct EventSource {
  int descriptor = -1;  // becomes readable when there is an event
  // Returns complete lines to show above the prompt. Called when the descriptor is readable, and periodically.
  std::function<std::string()> poll;
};

// The longest line read from a pipe, in bytes, which equals the limit for a script. Longer lines are truncated.
inline constexpr std::size_t kLongestLine = 10'000'000;

class LineEditor {
 public:
  // `history` is a file to keep lines in between sessions; empty = none. A missing one is fine.
  LineEditor(std::string history, CompleteLine complete, KeepLine keep = {});
  LineEditor(const LineEditor&) = delete;
  LineEditor& operator=(const LineEditor&) = delete;
  // Writes the history back.
  ~LineEditor();

  // The next line without its newline; none at the end of input (Ctrl-D). Ctrl-C gives an empty line.
  std::optional<std::string> read_line(const std::string& prompt);

  // Sets or removes an event source that read_line() also polls.
  void watch(std::optional<EventSource> events);

  bool is_interactive() const { return interactive_; }

 private:
  std::optional<std::string> piped_line();
  bool wait_for_input();

  bool interactive_;
  std::optional<EventSource> events_;
  std::string piped_;  // read from the pipe but not yet returned
  std::string history_;
};

// Whether the terminal has more input at once, as it has in the middle of a paste.
bool has_waiting_input();

}  // namespace orrery::platform
