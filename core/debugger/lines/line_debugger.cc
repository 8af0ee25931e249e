#include "debugger/lines/line_debugger.h"

#include <algorithm>
#include <string_view>

#include "base/text.h"
#include "narration/condition_text.h"

namespace orrery::debugger {
namespace {

LineTrace trace_to_show(const DebuggedStep& of, const sim::World& before) {
  if (of.step == 0) return {};
  return shown_trace(trace_step(before, of.timeline.action_before(of.step), kLinesAndValues),
                     of.access);
}

// Every step of a member begins with the same few calls, which find its handler or lane.
bool only_dispatches(const probes::RecordedCall& call) {
  const std::string_view file = call.file;
  return file == "core/sim/world.cc" || file == "core/cluster/server/simulator/dispatch.cc";
}

}  // namespace

LineDebugger::LineDebugger(const DebuggedStep& of)
    : step_(of.step),
      before_(sim::Timeline(of.timeline).world_at(std::max<std::size_t>(of.step, 1) - 1)),
      after_(of.step == of.timeline.position() ? of.timeline.world()
                                               : sim::Timeline(of.timeline).world_at(of.step)),
      exercise_(of.access.exercise),
      trace_(trace_to_show(of, before_)),
      names_(before_, after_, trace_.step().member),
      variables_(before_, of.step == 0 ? sim::Action() : of.timeline.action_before(of.step), trace_,
                 names_) {
  if (of.stop && *of.stop < trace_.stops().size()) {
    const LineStop& stop = trace_.stops()[*of.stop];
    first_line_ = TracedLine{trace_.recording().calls[stop.call].file, stop.line, stop.begin};
  } else if (of.breakpoint) {
    first_line_ = line_matching(*of.breakpoint, trace_.step());
  }
  if (!first_line_) first_line_ = work_line(trace_.step());
  if (first_line_ && first_line_->event) cursor_ = trace_.stop_of_event(*first_line_->event);
  if (!cursor_ && !trace_.stops().empty()) cursor_ = 0;
}

std::optional<StopIndex> LineDebugger::stop_near(const SourcePlace& place) const {
  const SourceFunction* function = place.file->function_at(place.line);
  if (!cursor_ || function == nullptr) return std::nullopt;
  const code_outline::StatementOutline* statement = place.file->statement_at(place.line);
  const unsigned line = statement == nullptr ? place.line : statement->first_line;
  const auto distance = [&](StopIndex stop) {
    const LineStop& one = trace_.stops()[stop];
    return std::tuple(one.line != line, trace_.calls()[one.call].is_bookkeeping,
                      std::max(stop, *cursor_) - std::min(stop, *cursor_));
  };
  std::optional<StopIndex> best;
  for (StopIndex stop = 0; stop < trace_.stops().size(); ++stop) {
    const SourcePlace at = trace_.place_of(stop);
    if (at.file != place.file || (at.line != line && at.line != function->first_line)) continue;
    if (!best || distance(stop) < distance(*best)) best = stop;
  }
  return best;
}

FileMarks LineDebugger::marks_in(const SourceFile& file) const {
  FileMarks marks;
  if (!cursor_) return marks;
  std::set<std::uint32_t> calls;
  for (ShownStop& one : trace_.shown_in(file, *cursor_)) {
    const LineStop& stop = trace_.stops()[one.stop];
    calls.insert(stop.call);
    // A lambda's heading is on the line of the statement around it.
    if (one.stop == *cursor_ || !marks.ran.contains(stop.line))
      marks.ran[stop.line] = std::move(one);
  }
  // Which lines did not run is unknown where the recording is not whole.
  if (trace_.recording().lines_left_out > 0 || trace_.step().hides_lines) return marks;
  for (const std::uint32_t call : calls) {
    const SourceFunction* function = file.function_at(trace_.recording().calls[call].line);
    for (const code_outline::StatementOutline& one : file.outline().statements) {
      if (function == nullptr || one.first_line < function->first_line ||
          one.first_line > function->last_line || marks.ran.contains(one.first_line)) {
        continue;
      }
      for (unsigned line = one.first_line; line <= one.head_line; ++line)
        marks.skipped.insert(line);
    }
  }
  return marks;
}

std::vector<const GuardRecord*> LineDebugger::guards_at(StopIndex stop) const {
  const LineStop& own = trace_.stops()[stop];
  const std::vector<GuardRecord>& guards = trace_.step().guards;
  std::vector<const GuardRecord*> out;
  for (std::uint32_t at = own.begin; at < own.end; ++at) {
    const probes::ProbeEvent& event = trace_.recording().events[at];
    if (event.kind != probes::ProbeEvent::Kind::Guard || event.call != own.call) continue;
    if (event.detail < guards.size() &&
        guards[event.detail].file == trace_.recording().calls[own.call].file)
      out.push_back(&guards[event.detail]);
  }
  return out;
}

// The operands of a traced condition are often fields and results, which no variable shows.
std::vector<LineNote> LineDebugger::notes_at(StopIndex stop) const {
  constexpr std::size_t kMaxGuards = 2;
  std::vector<LineNote> notes = notes_of(trace_, stop, names_);
  const std::vector<const GuardRecord*> guards = guards_at(stop);
  for (const GuardRecord* guard : std::span(guards).first(std::min(guards.size(), kMaxGuards))) {
    if (guard->ignored) notes.push_back({LineNote::Kind::Change, "false, but the rule is off"});
    if (!guard->facts.empty())
      notes.push_back({LineNote::Kind::Operands, narration::operands_text(*guard)});
  }
  return notes;
}

std::vector<ShownValue> LineDebugger::variables(const std::set<std::string>& folds) const {
  return cursor_ ? variables_.after(*cursor_, folds) : std::vector<ShownValue>();
}

Result<ShownValue> LineDebugger::variable_at(std::string_view field_path) const {
  if (!cursor_) return fail(Errc::NotFound, "no code has run here, so there are no variables");
  return variables_.find(*cursor_, field_path);
}

struct LineDebugger::RowList {
  const std::set<std::uint32_t>& toggled;   // not state: lives for one call
  const std::set<std::uint32_t>& unfolded;  // not state: the same
  std::uint32_t current = 0;
  std::set<std::uint32_t> path = {};  // the calls that lead to the cursor
  std::vector<CallRow> rows = {};
};

std::vector<CallRow> LineDebugger::call_rows(const std::set<std::uint32_t>& toggled,
                                             const std::set<std::uint32_t>& unfolded) const {
  RowList list{toggled, unfolded};
  if (!cursor_) return {};
  list.current = trace_.stops()[*cursor_].call;
  for (std::uint32_t call = list.current; call != probes::kNoCall;
       call = trace_.recording().calls[call].caller) {
    list.path.insert(call);
  }
  add_rows(trace_.roots(), 0, list);
  return std::move(list.rows);
}

// Whether the call returns something, and neither changes a field nor tests a traced condition.
bool LineDebugger::only_asks(std::uint32_t call) const {
  using EventKind = probes::ProbeEvent::Kind;
  const probes::Recording& recording = trace_.recording();
  const TracedCall& own = trace_.calls()[call];
  if (!own.result || recording.calls[call].changes_first_argument) return false;
  const std::uint32_t begin = trace_.stops()[own.stops.front()].begin;
  return std::ranges::none_of(
      std::span(recording.events).subspan(begin, trace_.stops()[own.stops.back()].end - begin),
      [&](const probes::ProbeEvent& event) {
        return event.kind == EventKind::Guard ||
               (event.kind == EventKind::Change &&
                recording.values[event.detail].address != nullptr);
      });
}

void LineDebugger::add_rows(const std::vector<std::uint32_t>& calls, std::size_t depth,
                            RowList& list) const {
  constexpr std::size_t kMaxCallsOfOneLine = 8;
  std::optional<std::size_t> fold;  // the row that counts what is folded among these calls
  std::map<unsigned, std::size_t> calls_of_line;
  for (const std::uint32_t call : calls) {
    const TracedCall& own = trace_.calls()[call];
    const probes::RecordedCall& recorded = trace_.recording().calls[call];
    if (list.path.contains(call) && call != list.current && only_dispatches(recorded)) {
      std::vector<std::uint32_t> on_path = own.callees;
      std::erase_if(on_path, [&](std::uint32_t callee) { return !list.path.contains(callee); });
      add_rows(on_path, depth, list);
      continue;
    }
    const bool is_on_path = list.path.contains(call);
    const bool is_in_bookkeeping =
        own.called_at && trace_.calls()[trace_.stops()[*own.called_at].call].is_bookkeeping;
    const unsigned line = own.called_at ? trace_.stops()[*own.called_at].line : 0;
    const bool is_minor =
        (own.is_bookkeeping && !is_in_bookkeeping) || ++calls_of_line[line] > kMaxCallsOfOneLine;
    // The callers of the current call are only the way to it.
    const bool is_aside = recorded.caller != list.current && only_asks(call);
    if ((is_minor || is_aside) && !is_on_path && !list.unfolded.contains(calls.front())) {
      fold = fold.value_or(0) + 1;
      continue;
    }
    const bool has_callees = !own.callees.empty() && own.file != nullptr;
    const bool is_open = has_callees && is_on_path != list.toggled.contains(call);
    list.rows.push_back({call, depth, has_callees, is_open});
    if (is_open) add_rows(own.callees, depth + 1, list);
  }
  if (fold) list.rows.push_back({.call = calls.front(), .depth = depth, .folded = *fold});
}

}  // namespace orrery::debugger
