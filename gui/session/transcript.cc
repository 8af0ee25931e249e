#include "gui/session/transcript.h"

namespace orrery::gui {

void Transcript::say(LineKind kind, const std::string& description) {
  ++printed_;
  host_.print(kind, description);
}

void Transcript::show(const script::Outcome& outcome) {
  for (const script::Piece& piece : outcome.pieces) {
    say(kind_of(piece), piece.text.substr(0, piece.text.find_last_not_of('\n') + 1));
  }
  if (outcome.error) complain(*outcome.error);
}

void Transcript::complain(const Error& error) {
  error_message_ = error_message_of(error);
  say(LineKind::Error, error_message_);
}

void Transcript::echo(const std::string& line) {
  say(LineKind::Command, line);
  host_.notify(FrontEnd::Change::Console);
}

void Transcript::note(const std::string& line) {
  say(LineKind::Note, line);
  host_.notify(FrontEnd::Change::Console);
}

bool Transcript::refuse(std::string description) {
  error_message_ = std::move(description);
  host_.notify(FrontEnd::Change::Console);
  return false;
}

}  // namespace orrery::gui
