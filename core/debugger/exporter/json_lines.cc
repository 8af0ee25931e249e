#include "base/json.h"
#include "exporter/formats.h"

namespace orrery::exporter {
namespace {

Json message_json(const TracedMessage& message) {
  return {{"from", server::to_text(message.id.from)},
          {"to", server::to_text(message.id.to)},
          {"sent", message.sent},
          {"carries", message.label}};
}

}  // namespace

std::string to_json_lines(const RunTrace& trace, const ProgressCallback& progress_callback) {
  std::string out;
  for (const TracedStep& step : trace.steps) {
    if (!progress_callback.lasts(step.position, trace.steps.size())) break;
    Json line{{"step", step.position},
              {"time", step.when.value()},
              {"action", step.action},
              {"rank", to_text(step.rank)}};
    if (step.at.no != 0) line["at"] = server::to_text(step.at);
    if (!step.part.empty()) line["part"] = step.part;
    if (!step.text.empty()) line["text"] = step.text;
    if (step.delivered >= 0)
      line["message"] = message_json(trace.messages[static_cast<std::size_t>(step.delivered)]);
    out += json_text(line) + "\n";
  }
  return out;
}

}  // namespace orrery::exporter
