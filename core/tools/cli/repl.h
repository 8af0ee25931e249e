// Repl is the read-eval-print loop of the command language. Piped input is treated as a script and ends at
// the first error. An interactive session continues after errors, and Ctrl-C stops only the running command.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "course/script_output_format.h"
#include "platform/line_editor.h"
#include "script/console/shell/paste.h"
#include "script/console/shell/shell.h"
#include "script/console/shell/transcript_reader.h"
#include "script/console/syntax/script.h"
#include "serve/server/debugger_api_server.h"
#include "session/file_session.h"

namespace orrery::cli {

// An Interpreter::LookUp that returns false once Ctrl-C has been pressed.
bool goes_on();

class Repl {
 public:
  // requires: `session` outlives this object
  Repl(course::FileSession& session, course::OutputFormat style);

  // Sets a lab's callbacks. `guide` handles `again`, `show me` and `continue` and returns their exit status. The
  // other runs after each command that parses, including retries and command substitutions.
  void set_guide(std::function<int(script::Guidance)> guide,
                 std::function<void(const script::Command&)> after);

  // Sets a check of each typed command. One that it refuses or handles is neither executed nor passed to `after`.
  enum class Gate : std::uint8_t { Execute, Handled };
  void set_gate(std::function<Result<Gate>(const script::Command&)> gate) {
    gate_ = std::move(gate);
  }

  Result<void> open(std::unique_ptr<net::SteppedServer> api_server);
  // Executes a line that is a complete command. Returns false on an error.
  bool take(const std::string& line);
  // Executes a script's commands as if they were typed. Returns false at the first error.
  bool take(const script::Script& script);
  // Runs until the user quits or the input ends, and returns the exit status.
  int converse(const std::string& greeting);

  // Continues after errors even if the input is a pipe, as a server's control channel must.
  void survive_errors() { survives_errors_ = true; }

  int status() const { return status_; }

  // Makes converse() stop, because the user quit at a question.
  void leave() { is_left_ = true; }
  bool is_left() const { return is_left_; }

  // The console. Only one may exist.
  platform::LineEditor& reader() { return reader_; }

 private:
  std::optional<std::string> next_line(const std::string& prompt);
  // Reads the rest of a pasted transcript ahead. Returns false, and drops it, if a line is doubtful.
  bool gather_paste(const std::string& first);
  std::vector<script::SourceLine> block_after(const script::SourceLine& line);
  script::InputContext input_context() const;
  bool take_typed(const std::string& line);
  // Compares the last command's result with the output that was pasted after it.
  void end_output(bool is_at_prompt);
  // These return false if the user quits.
  bool take_list(const script::SourceLine& line);
  bool take_item(const script::SourceLine& line, bool is_first);
  bool is_skipped(script::RunsIf runs_if) const;
  bool is_line_over() const;
  Result<script::ShellLine> read(const script::SourceLine& line);
  Result<script::SourceLine> answered(script::SourceLine line);
  Result<std::string> answer_of(const script::SourceLine& line);
  Result<std::string> output_of(const script::ShellCommand& one);
  // Returns false if the user quits.
  bool take_command(const script::ShellCommand& command);
  // Returns nothing if the user does not give a password that the command needs.
  std::optional<Result<script::Command>> parsed(const script::ShellCommand& command);
  script::Outcome execute(const script::Command& command, bool prints_to_terminal);
  void print_executed(const script::Command& command);
  bool show(const script::Command& command, const script::Outcome& outcome);
  void run_listen_command(const script::Listen& command);
  // Returns the API server's recent activity, in complete lines.
  std::string poll_server();
  void watch_server();

  course::FileSession& session_;
  platform::LineEditor reader_;
  script::Shell shell_;
  script::TranscriptReader transcript_;
  std::deque<std::string> pasted_;                  // read ahead, and not yet run
  std::unique_ptr<net::SteppedServer> api_server_;  // null = none is open
  course::OutputFormat style_;
  std::function<int(script::Guidance)> guide_;
  std::function<void(const script::Command&)> after_;
  std::function<Result<Gate>(const script::Command&)> gate_;
  std::uint32_t number_ = 0;
  int status_ = 0;
  bool is_left_ = false;
  bool is_after_prompt_ = false;  // the line that is running had a shell's prompt
  bool survives_errors_ = false;
  int exit_status_ = 0;  // of the last command, as "&&", "||" and $? see it
};

}  // namespace orrery::cli
