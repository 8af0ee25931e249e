#include "base/json_string.h"
#include "base/text.h"
#include "exporter/formats.h"

namespace orrery::exporter {
namespace {

std::string message_json(const TracedMessage& message) {
  return text(R"({{"from":"{}","to":"{}","sent":{},"carries":{}}})",
              server::to_text(message.id.from), server::to_text(message.id.to), message.sent,
              json_string(valid_utf8(message.label)));
}

}  // namespace

std::string to_json_lines(const RunTrace& trace, const ProgressCallback& progress_callback) {
  std::string out;
  for (const TracedStep& step : trace.steps) {
    if (!progress_callback.lasts(step.position, trace.steps.size())) break;
    out += text(R"({{"step":{},"time":{})", step.position, step.when.value());
    if (step.at.no != 0) out += text(R"(,"at":"{}")", server::to_text(step.at));
    if (!step.part.empty()) out += text(",\"part\":{}", json_string(step.part));
    out += text(R"(,"action":{},"rank":"{}")", json_string(valid_utf8(step.action)),
                to_text(step.rank));
    if (!step.text.empty()) out += text(",\"text\":{}", json_string(valid_utf8(step.text)));
    if (step.delivered >= 0) {
      out +=
          ",\"message\":" + message_json(trace.messages[static_cast<std::size_t>(step.delivered)]);
    }
    out += "}\n";
  }
  return out;
}

}  // namespace orrery::exporter
