// Exports a run for ShiViz, giving each event a vector clock that messages carry from sender to receiver.
#include <algorithm>
#include <map>

#include "base/json.h"
#include "base/text.h"
#include "exporter/formats.h"

namespace orrery::exporter {
namespace {

using VectorClock = std::map<std::string, std::uint64_t>;

// One line of text, whatever keys and values hold.
std::string one_line(std::string text) {
  std::ranges::replace_if(text, [](char c) { return c == '\n' || c == '\r'; }, ' ');
  return text;
}

void merge_clock(VectorClock& clock, const VectorClock& received) {
  for (const auto& [host, count] : received) clock[host] = std::max(clock[host], count);
}

std::string shiviz_event(const TracedStep& step, const std::string& host,
                         const VectorClock& clock) {
  return text("{}\n{} {}\n", one_line(step.text.empty() ? step.action : step.text), host,
              json_text(clock));
}

}  // namespace

std::string to_shiviz(const RunTrace& trace, const ProgressCallback& progress_callback) {
  std::map<std::string, VectorClock> clocks;
  std::map<std::size_t, VectorClock> sent;  // by the step that sent a message
  for (const TracedMessage& one : trace.messages) {
    if (!one.is_quiet && one.arrived != 0) sent[one.sent];
  }
  std::string out;
  for (const TracedStep& step : trace.steps) {
    if (!progress_callback.lasts(step.position, trace.steps.size())) break;
    if (step.at.no == 0) continue;
    const std::string host = server::to_text(step.at);
    VectorClock& clock = clocks[host];
    if (step.rank != narration::Rank::Quiet) {
      if (step.delivered >= 0) {
        const auto& message = trace.messages[static_cast<std::size_t>(step.delivered)];
        merge_clock(clock, sent[message.sent]);
      }
      ++clock[host];
      out += shiviz_event(step, host, clock);
    }
    if (const auto message = sent.find(step.position); message != sent.end())
      message->second = clock;
  }
  return out;
}

}  // namespace orrery::exporter
