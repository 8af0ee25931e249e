#include "gui/session/figure/listing_values.h"

#include <map>

#include "base/text.h"

namespace orrery::gui {
namespace {

using NoteValues = std::map<std::string, std::string, std::less<>>;

void add_variable_paths(const std::string& path, const debugger::ShownValue& value,
                        NoteValues& out) {
  out[path] = debugger::summary_of(value);
  for (const debugger::ShownValue& part : value.parts)
    add_variable_paths(text("{}.{}", path, part.name), part, out);
}

void add_values_at(debugger::LineDebugger& debugger, debugger::StopIndex stop, NoteValues& out) {
  for (const GuardRecord* guard : debugger.guards_at(stop)) {
    for (const auto& [name, value] : guard->facts) out[name] = text("{}", value);
  }
  debugger.move_to(stop);
  for (const debugger::ShownValue& one : debugger.variables())
    add_variable_paths(one.name, one, out);
  for (const debugger::LineNote& note : debugger.notes_at(stop)) {
    const std::size_t blank = note.text.find(' ');
    if (note.kind == debugger::LineNote::Kind::Change)
      out[note.text.substr(0, blank)] = note.text.substr(blank + 1);
  }
}

}  // namespace

Result<std::string> filled_note(std::string_view note, debugger::LineDebugger& debugger,
                                std::span<const debugger::StopIndex> stops) {
  if (!note.contains('{')) return std::string(note);
  NoteValues values;
  for (const debugger::StopIndex stop : stops) add_values_at(debugger, stop, values);
  std::string out;
  for (std::size_t open = note.find('{'); open != std::string_view::npos; open = note.find('{')) {
    const std::size_t close = note.find('}', open);
    if (close == std::string_view::npos) return fail(Errc::Syntax, "expected } in the note");
    const std::string_view name = note.substr(open + 1, close - open - 1);
    const auto found = values.find(name);
    if (found == values.end()) {
      std::string known;
      for (const auto& [path, value] : values) known += text("\n  {} = {}", path, value);
      return fail(Errc::NotFound,
                  text("the statement has no value {}, but these:{}", quoted(name), known));
    }
    out.append(note.substr(0, open)).append(found->second);
    note.remove_prefix(close + 1);
  }
  return out.append(note);
}

std::string default_note(const debugger::LineDebugger& debugger, debugger::StopIndex stop) {
  std::vector<std::string> parts;
  for (const debugger::LineNote& note : debugger.notes_at(stop)) {
    if (note.kind != debugger::LineNote::Kind::Outcome) parts.push_back(note.text);
  }
  return joined(parts, "; ");
}

}  // namespace orrery::gui
