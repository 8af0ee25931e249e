#include "debugger/lines/line_values.h"

#include <algorithm>
#include <span>
#include <utility>

#include "base/text.h"
#include "debugger/lines/value_origin.h"

namespace orrery::debugger {
namespace {

using probes::ProbeEvent;
using probes::ValueCopy;

// An assignment, with the value before it where that is known.
struct Assignment {
  const ValueCopy* before = nullptr;
  const ValueCopy* after = nullptr;
};

Assignment assignment_at(const probes::Recording& recording, const LineStop& stop,
                         std::uint32_t event) {
  Assignment out{nullptr, &recording.values[recording.events[event].detail]};
  for (std::uint32_t at = stop.begin; at < event; ++at) {
    const ProbeEvent& one = recording.events[at];
    if (one.call != stop.call) continue;
    if (one.kind == ProbeEvent::Kind::Before) out.before = &recording.values[one.detail];
    if (one.kind == ProbeEvent::Kind::Change) out.before = nullptr;
  }
  return out;
}

Assignment assignment_at(const LineTrace& trace, std::uint32_t event) {
  return assignment_at(trace.recording(), trace.stops()[trace.stop_of_event(event).value_or(0)],
                       event);
}

std::string short_text(const ValueCopy* value, ValueNamer& names) {
  const std::optional<ShownValue> shown = value == nullptr ? std::nullopt : names.shown(*value);
  return shown && !shown->is_unknown() ? summary_of(*shown) : "";
}

// Whether the line declares the variable, as opposed to changing it.
bool declares(const LineTrace& trace, const LineStop& stop, std::string_view name) {
  const TracedCall& call = trace.calls()[stop.call];
  if (stop.round != 0 || stop.is_taken || &stop == &trace.stops()[call.stops.front()]) return true;
  if (call.file == nullptr || stop.line > call.file->line_count()) return false;
  const std::string_view code = call.file->line(stop.line);
  const std::string_view left = code.substr(0, code.find_first_of("=({"));
  const std::size_t at = left.rfind(name);
  return at != std::string_view::npos && at > left.find_first_not_of(' ') &&
         std::string_view(" [&*").contains(left[at - 1]);
}

LineNote change_note(std::string_view field, const std::string& before, const std::string& after) {
  if (before == after) return {LineNote::Kind::Value, text("{} stays {}", field, after)};
  return {LineNote::Kind::Change,
          text("{} {}\u2192 {}", field, before.empty() ? "" : before + " ", after)};
}

// A heading has room only for the short arguments, and the tree has the rest.
std::vector<const ValueCopy*> values_declared(const LineTrace& trace, const LineStop& stop,
                                              bool is_heading) {
  std::vector<const ValueCopy*> declared;
  for (std::uint32_t at = stop.begin; at < stop.end; ++at) {
    const ProbeEvent& event = trace.recording().events[at];
    if (event.call != stop.call || event.kind != ProbeEvent::Kind::Local) continue;
    const ValueCopy& value = trace.recording().values[event.detail];
    const auto is_same = [&](const ValueCopy* one) {
      return std::string_view(one->name) == value.name;
    };
    const std::string_view name = value.name;
    if (is_heading && (value.extent > 3 || name == "this" || name == "bugs")) continue;
    if (declares(trace, stop, value.name) && std::ranges::none_of(declared, is_same))
      declared.push_back(&value);
  }
  return declared;
}

bool names_argument(std::string_view code, std::string_view name) {
  return code.find(name, code.find('(')) != std::string_view::npos;
}

// A callee's `answer.term` must not be taken for a field of something that the line names.
std::string_view label_in_caller(const LineTrace& trace, const LineStop& stop,
                                 std::string_view path) {
  const SourceFile* file = trace.calls()[stop.call].file;
  const bool has_other_owner =
      std::ranges::count(path, '.') == 1 && file != nullptr && stop.line <= file->line_count() &&
      !names_argument(file->line(stop.line), path.substr(0, path.find('.')));
  return has_other_owner ? path : field_of_path(path);
}

// A field that a callee changes is the reason for many lines, as in `move(watcher, Place::Synced)`.
std::vector<LineNote> change_notes(const LineTrace& trace, const LineStop& stop,
                                   ValueNamer& names) {
  constexpr std::size_t kMaxChanges = 3;
  std::vector<LineNote> out;
  std::vector<const void*> seen;
  for (std::uint32_t at = stop.end; at-- > stop.begin && out.size() < kMaxChanges;) {
    const ProbeEvent& event = trace.recording().events[at];
    if (event.kind != ProbeEvent::Kind::Change) continue;
    const bool is_own = event.call == stop.call;
    const bool is_near = trace.recording().calls[event.call].caller == stop.call &&
                         !trace.calls()[event.call].is_bookkeeping;
    if (!is_own && !is_near) continue;
    const Assignment change = assignment_at(trace, at);
    const std::string before = short_text(change.before, names);
    const std::string after = short_text(change.after, names);
    if (after.empty() || (!is_own && (before.empty() || before == after))) continue;
    if (std::ranges::count(seen, change.after->address) > 0) continue;
    seen.push_back(change.after->address);
    const std::string_view path = change.after->name;
    out.push_back(change_note(is_own ? field_of_path(path) : label_in_caller(trace, stop, path),
                              before, after));
  }
  std::ranges::reverse(out);
  return out;
}

}  // namespace

std::vector<LineNote> notes_of(const LineTrace& trace, StopIndex stop, ValueNamer& names) {
  const LineStop& own = trace.stops()[stop];
  const bool is_heading = stop == trace.calls()[own.call].stops.front();
  std::vector<LineNote> out;
  if (own.is_taken) out.push_back({LineNote::Kind::Outcome, *own.is_taken ? "yes" : "no"});
  const std::vector<const ValueCopy*> declared = values_declared(trace, own, is_heading);
  const bool is_last = stop == trace.calls()[own.call].stops.back();
  const std::string result = is_last ? result_text(trace, own.call, names) : "";
  for (const ValueCopy* value : declared) {
    const std::string shown = short_text(value, names);
    const bool is_named = declared.size() > 1 || is_heading || own.round != 0 || own.is_taken;
    if (shown.empty()) continue;
    out.push_back({LineNote::Kind::Value, is_named ? text("{} = {}", value->name, shown) : shown});
  }
  for (LineNote& note : change_notes(trace, own, names)) out.push_back(std::move(note));
  if (!result.empty()) out.push_back({LineNote::Kind::Value, "returns " + result});
  return out;
}

std::string result_text(const LineTrace& trace, std::uint32_t call, ValueNamer& names) {
  const std::optional<std::uint32_t> result = trace.calls()[call].result;
  return result ? short_text(&trace.recording().values[*result], names) : "";
}

}  // namespace orrery::debugger
