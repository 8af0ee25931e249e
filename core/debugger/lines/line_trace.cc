#include "debugger/lines/line_trace.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "debugger/source/source_lookup.h"
#include "trace/step_work.h"

namespace orrery::debugger {

LineTrace::LineTrace(StepTrace step, const SourceFile* exercise)
    : step_(std::move(step)), calls_(recording().calls.size()) {
  using EventKind = probes::ProbeEvent::Kind;
  std::map<const char*, const SourceFile*> files;
  for (std::uint32_t index = 0; index < calls_.size(); ++index) {
    const probes::RecordedCall& call = recording().calls[index];
    const auto [file, is_new] = files.try_emplace(call.file, exercise);
    if (is_new && (exercise == nullptr || exercise->path() != call.file))
      file->second = source_file(call.file);
    calls_[index].file = file->second;
    const bool has_caller = call.caller != probes::kNoCall;
    calls_[index].is_bookkeeping =
        (has_caller && calls_[call.caller].is_bookkeeping) || trace::is_bookkeeping(call);
    (has_caller ? calls_[call.caller].callees : roots_).push_back(index);
  }
  for (std::uint32_t at = 0; at < recording().events.size(); ++at) {
    const probes::ProbeEvent& event = recording().events[at];
    if (event.call == probes::kNoCall) continue;
    TracedCall& call = calls_[event.call];
    if (event.begins_line()) add_stop(at);
    LineStop& last = stops_[call.stops.back()];
    if (event.kind == EventKind::Taken) last.is_taken = true;
    if (event.kind == EventKind::Result) call.result = event.detail;
    if (event.kind == EventKind::Leave) last.end = at;
  }
}

// The statements of one line are one stop, but each round of a loop is a stop of its own.
void LineTrace::add_stop(std::uint32_t event) {
  using EventKind = probes::ProbeEvent::Kind;
  const auto& [kind, index, line] = recording().events[event];
  TracedCall& call = calls_[index];
  const std::uint32_t caller = recording().calls[index].caller;
  if (kind == EventKind::Enter && caller != probes::kNoCall)
    call.called_at = calls_[caller].stops.back();
  LineStop* last = call.stops.empty() ? nullptr : &stops_[call.stops.back()];
  const bool is_new_round = kind == EventKind::Round && (last->line != line || last->round != 0);
  if (last == nullptr || last->line != line || is_new_round) {
    if (last != nullptr) last->end = event;
    call.stops.push_back(static_cast<StopIndex>(stops_.size()));
    last = &stops_.emplace_back(LineStop{index, line, event, event + 1});
  }
  if (kind == EventKind::If) last->is_taken = false;
  if (kind != EventKind::Round) return;
  last->round = 1;
  for (std::size_t i = call.stops.size() - 1; is_new_round && i-- > 0;) {
    if (stops_[call.stops[i]].line != line) continue;
    last->round = stops_[call.stops[i]].round + 1;
    break;
  }
}

SourcePlace LineTrace::place_of(StopIndex stop) const {
  return {calls_[stops_[stop].call].file, stops_[stop].line};
}

std::optional<StopIndex> LineTrace::stop_of_event(std::uint32_t event) const {
  const std::uint32_t call = recording().events[event].call;
  if (call == probes::kNoCall) return std::nullopt;
  const std::vector<StopIndex>& own = calls_[call].stops;
  return *--std::ranges::upper_bound(own, event, {},
                                     [&](StopIndex one) { return stops_[one].begin; });
}

bool LineTrace::is_within(std::uint32_t call, std::uint32_t outer) const {
  while (call != probes::kNoCall && call > outer) call = recording().calls[call].caller;
  return call == outer;
}

std::optional<StopIndex> LineTrace::over(StopIndex stop) const {
  const TracedCall& call = calls_[stops_[stop].call];
  if (stop != call.stops.back() && call.file != nullptr)
    return *std::ranges::upper_bound(call.stops, stop);
  return call.called_at ? over(*call.called_at) : std::nullopt;
}

std::optional<StopIndex> LineTrace::into(StopIndex stop) const {
  const bool is_in_bookkeeping = calls_[stops_[stop].call].is_bookkeeping;
  for (++stop; stop < stops_.size(); ++stop) {
    const TracedCall& call = calls_[stops_[stop].call];
    if (call.file != nullptr && (is_in_bookkeeping || !call.is_bookkeeping)) return stop;
  }
  return std::nullopt;
}

std::optional<StopIndex> LineTrace::out(StopIndex stop) const {
  return calls_[stops_[stop].call].called_at;
}

std::optional<StopIndex> LineTrace::back(StopIndex stop) const {
  const TracedCall& call = calls_[stops_[stop].call];
  if (stop == call.stops.front()) return call.called_at;
  return *--std::ranges::lower_bound(call.stops, stop);
}

std::vector<ShownStop> LineTrace::shown_in(const SourceFile& file, StopIndex cursor) const {
  const LineStop& at = stops_[cursor];
  // The calls that the debugger is in come first, then those that its line makes, then the nearest that do work.
  const auto distance = [&](std::uint32_t call) {
    const StopIndex first = calls_[call].stops.front();
    const std::uint32_t begin = stops_[first].begin;
    const bool is_open = first <= cursor && at.begin <= stops_[calls_[call].stops.back()].end;
    const bool is_made_here = at.begin <= begin && begin < at.end;
    return std::tuple(!is_open, !is_made_here, calls_[call].is_bookkeeping,
                      std::max(first, cursor) - std::min(first, cursor));
  };
  std::map<unsigned, std::uint32_t> nearest;  // by the function's line
  for (std::uint32_t call = 0; call < calls_.size(); ++call) {
    if (calls_[call].file != &file) continue;
    std::uint32_t& best = nearest.try_emplace(recording().calls[call].line, call).first->second;
    if (distance(call) < distance(best)) best = call;
  }
  std::vector<ShownStop> out;
  for (const auto& [line, call] : nearest) add_rounds(file, calls_[call].stops, cursor, out);
  return out;
}

void LineTrace::add_rounds(const SourceFile& file, std::span<const StopIndex> stops,
                           StopIndex cursor, std::vector<ShownStop>& out) const {
  while (!stops.empty()) {
    const LineStop& first = stops_[stops.front()];
    const code_outline::StatementOutline* loop =
        first.round == 0 ? nullptr : file.statement_at(first.line);
    if (loop == nullptr) {
      out.push_back({stops.front()});
      stops = stops.subspan(1);
      continue;
    }
    ShownStop shown{stops.front()};
    std::size_t chosen = 0;
    std::size_t end = 0;
    for (; end < stops.size(); ++end) {
      const LineStop& one = stops_[stops[end]];
      if (one.line < first.line || one.line > loop->last_line) break;
      if (one.line != first.line || one.round == 0) continue;
      shown.rounds.push_back(stops[end]);
      if (stops[end] <= cursor) chosen = end;
    }
    const auto rest = stops.subspan(chosen + 1, end - chosen - 1);
    const auto next_round =
        std::ranges::find(rest, first.line, [&](StopIndex one) { return stops_[one].line; });
    shown.stop = stops[chosen];
    out.push_back(std::move(shown));
    add_rounds(file, {rest.begin(), next_round}, cursor, out);
    stops = stops.subspan(end);
  }
}

std::string left_out_text(const probes::Recording& recording) {
  if (recording.calls_left_out == 0 && recording.lines_left_out == 0) return {};
  const std::string lines =
      recording.lines_left_out == 0 ? "" : " and " + count_text(recording.lines_left_out, "line");
  return text("This step is too large to record whole. Left out: its last {}{}.",
              count_text(recording.calls_left_out, "call"), lines);
}

}  // namespace orrery::debugger
