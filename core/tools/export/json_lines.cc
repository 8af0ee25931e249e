#include "base/json_string.h"
#include "base/text.h"
#include "tools/export/formats.h"

namespace orrery::narration {
namespace {

std::string letter_json(const TracedMessage& letter) {
  return text(R"({{"from":"{}","to":"{}","sent":{},"carries":{}}})",
              server::to_text(letter.id.from), server::to_text(letter.id.to), letter.sent,
              json_string(valid_utf8(letter.words)));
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
    if (step.heard >= 0) {
      out += ",\"message\":" + letter_json(trace.letters[static_cast<std::size_t>(step.heard)]);
    }
    out += "}\n";
  }
  return out;
}

}  // namespace orrery::narration
