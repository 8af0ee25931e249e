#include "gui/session/transcript.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "script/console/syntax/command_table.h"

namespace orrery::gui {
namespace {

// Whether a request is sent for what it prints. Scenario has the result of a transaction.
bool is_request_for_data(const script::CommandBody& command, bool lists_results) {
  const auto* plain = get_if<script::PlainCommand>(&command);
  if (plain == nullptr || plain->row->begin == nullptr) return false;
  const std::string_view name = plain->row->name;
  const script::Arguments& given = plain->arguments;
  if (name == "put" || name == "del") return given.is_on("--prev-kv");
  if (name == "user" || name == "role") return given.has("get") || given.has("list");
  if (name == "txn") return !lists_results;
  // What these print is the events of watches, which the views show.
  constexpr auto kOfWatches =
      std::to_array<std::string_view>({"watch", "pause", "resume", "cancel"});
  return name != "compaction" && !std::ranges::contains(kOfWatches, name);
}

}  // namespace

// The panels show what a command that advances the run did, so the events that watches print meanwhile open nothing.
OutputNeed Transcript::output_need(bool lists_results) const {
  constexpr std::size_t kShortAnswer = 2;  // units: lines
  const bool is_refused = !error_message_.empty();
  const auto command = parse_typed(last_.line);
  if (command && lists_results && !is_refused &&
      script::arguments_of(command->body, "scenario") != nullptr)
    return OutputNeed::None;
  if (last_.has_moved && !(command && is_request_for_data(command->body, lists_results)))
    return last_.has_error && !is_refused && !lists_results ? OutputNeed::Short : OutputNeed::None;
  if (last_.output_lines > kShortAnswer) return OutputNeed::Long;
  if (last_.has_moved && lists_results) return OutputNeed::None;
  return is_refused || last_.output_lines == 0 ? OutputNeed::Remark : OutputNeed::Short;
}

void Transcript::say(LineKind kind, const std::string& description) {
  ++printed_;
  if (kind == LineKind::Command) last_ = {.line = description};
  if (kind == LineKind::Error) last_.has_error = true;
  if (kind == LineKind::Output || kind == LineKind::Error)
    last_.output_lines += 1 + static_cast<std::size_t>(std::ranges::count(description, '\n'));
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
