// Transcript writes to the front end's console, and remembers why the last action failed.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "gui/session/front_end.h"

namespace orrery::gui {

// How much attention the last command's output needs, beyond what the headline and the views show.
enum class OutputNeed : std::uint8_t {
  None,
  Remark,  // a note or a refusal
  Short,   // an answer of a line or two
  Long,    // needs the console
};

class Transcript {
 public:
  explicit Transcript(FrontEnd& host) : host_(host) {}

  // These print, and leave it to the caller to notify the front end.
  void say(LineKind kind, const std::string& description);
  void show(const script::Outcome& outcome);
  void complain(const Error& error);

  // Prints a line as if it had been typed.
  void echo(const std::string& line);
  // Prints a remark.
  void note(const std::string& line);
  // Fails an action that ran no command, so nothing is printed. Returns false.
  bool refuse(std::string description);

  // Empty if the last action succeeded.
  const std::string& error_message() const { return error_message_; }
  void set_error(std::string message) { error_message_ = std::move(message); }
  void clear_error() { error_message_.clear(); }
  std::uint64_t printed_lines() const { return printed_; }

  // -- The last command
  void note_moved_cursor() { last_.has_moved = true; }
  bool has_moved_cursor() const { return last_.has_moved; }
  // `lists_results`: Scenario is on screen.
  OutputNeed output_need(bool lists_results) const;

 private:
  struct LastCommand {
    std::string line;
    bool has_moved = false;
    bool has_error = false;
    std::size_t output_lines = 0;  // without notes
  };

  LastCommand last_;
  FrontEnd& host_;
  std::uint64_t printed_ = 0;
  std::string error_message_;
};

}  // namespace orrery::gui
