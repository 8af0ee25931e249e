// Transcript writes to the front end's console, and remembers why the last action failed.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "gui/session/front_end.h"

namespace orrery::gui {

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

 private:
  FrontEnd& host_;
  std::uint64_t printed_ = 0;
  std::string error_message_;
};

}  // namespace orrery::gui
