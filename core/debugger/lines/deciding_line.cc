#include "debugger/lines/deciding_line.h"

#include <algorithm>
#include <string_view>

#include "base/strings/split.h"
#include "debugger/source/source_lookup.h"

namespace orrery::debugger {
namespace {

using probes::ProbeEvent;

std::string_view code_of_event(const probes::Recording& recording, const ProbeEvent& event) {
  const SourceFile* file = source_file(recording.calls[event.call].file);
  return file == nullptr || event.detail > file->line_count() ? ""
                                                              : trimmed(file->line(event.detail));
}

// The start of the line that the call was in at this event.
std::uint32_t line_start(const probes::Recording& recording, std::uint32_t call,
                         std::uint32_t event) {
  while (event > 0 &&
         (recording.events[event].call != call || !recording.events[event].begins_line()))
    --event;
  return event;
}

// If the line that starts at `start` is the first of a branch, the `if` that chose it, or the last condition traced
// there.
std::optional<std::uint32_t> test_before(const probes::Recording& recording, std::uint32_t start) {
  if (start == 0 || recording.events[start - 1].kind != ProbeEvent::Kind::Taken)
    return std::nullopt;
  const std::uint32_t test = line_start(recording, recording.events[start].call, start - 1);
  for (std::uint32_t at = start; at > test; --at) {
    if (recording.events[at].kind == ProbeEvent::Kind::Guard) return at;
  }
  return test;
}

}  // namespace

std::optional<std::uint32_t> refusing_event(const probes::Recording& recording) {
  const auto refusal = std::ranges::find_if(recording.events, [&](const ProbeEvent& event) {
    if (event.kind != ProbeEvent::Kind::Enter) return false;
    const std::string_view name = recording.calls[event.call].name;
    return name == "refuse" || name == "error_for_client" || name == "fail_round";
  });
  if (refusal == recording.events.end()) return std::nullopt;
  const auto end = static_cast<std::uint32_t>(refusal - recording.events.begin());
  // An error is passed up through several callers. It began where its code is named.
  for (std::uint32_t at = end; at-- > 0;) {
    const ProbeEvent& event = recording.events[at];
    if (event.kind != ProbeEvent::Kind::Statement && event.kind != ProbeEvent::Kind::Case) continue;
    const std::string_view code = code_of_event(recording, event);
    if (code.contains("Errc::") && !code.contains("= Errc::"))
      return test_before(recording, at).value_or(at);
  }
  const std::uint32_t start = line_start(recording, recording.calls[refusal->call].caller, end);
  return test_before(recording, start).value_or(start);
}

std::uint32_t reason_of_early_return(const probes::Recording& recording, std::uint32_t event) {
  const ProbeEvent& work = recording.events[event];
  if (work.kind != ProbeEvent::Kind::Enter ||
      !std::string_view(recording.calls[work.call].name).starts_with("on_"))
    return event;
  const auto end = static_cast<std::uint32_t>(recording.events.size() - 1);
  const auto test = test_before(recording, line_start(recording, work.call, end));
  return test && recording.events[*test].kind == ProbeEvent::Kind::Guard ? *test : event;
}

}  // namespace orrery::debugger
