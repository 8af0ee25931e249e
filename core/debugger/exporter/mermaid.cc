#include <string_view>
#include <vector>

#include "base/json_string.h"
#include "base/text.h"
#include "exporter/formats.h"

namespace orrery::exporter {
namespace {

// Mermaid refuses diagrams of more than 50,000 characters; some are for its head.
constexpr std::size_t kMermaidCharacters = 48'000;

// Escapes Mermaid's special characters as numeric entities.
std::string mermaid_text(std::string_view input) {
  std::string out;
  for (const char c : valid_utf8(input)) {
    const bool is_sign = std::string_view("#;:<>\"%{}[]()|\\`").contains(c);
    if (is_sign) {
      out += text("#{};", static_cast<int>(c));
    } else {
      const bool is_control = static_cast<unsigned char>(c) < 0x20;
      out += is_control ? ' ' : c;
    }
  }
  return out.empty() ? " " : out;
}

std::string line_of(const RunTrace& trace, const TracedStep& step) {
  if (step.delivered >= 0) {
    const TracedMessage& message = trace.messages[static_cast<std::size_t>(step.delivered)];
    if (message.is_quiet) return {};
    return text("  {}->>{}: {}\n", server::to_text(message.id.from), server::to_text(message.id.to),
                mermaid_text(message.label));
  }
  if (step.rank > narration::Rank::Story || step.at.no == 0 || step.text.empty()) return {};
  return text("  Note over {}: {}\n", server::to_text(step.at), mermaid_text(step.text));
}

}  // namespace

std::string to_mermaid(const RunTrace& trace, const ProgressCallback& progress_callback) {
  std::vector<std::string> lines;
  std::size_t size = 0;
  std::size_t left_out = 0;
  for (std::size_t i = trace.steps.size(); i > 0; --i) {
    if (!progress_callback.lasts(trace.steps.size() - i, trace.steps.size())) break;
    std::string line = line_of(trace, trace.steps[i - 1]);
    if (size + line.size() > kMermaidCharacters) {
      left_out = i;
      break;
    }
    size += line.size();
    if (!line.empty()) lines.push_back(std::move(line));
  }
  std::string out = "sequenceDiagram\n";
  for (const server::Address& party : trace.parties) {
    out += text("  participant {}\n", server::to_text(party));
  }
  if (left_out > 0 && !trace.parties.empty()) {
    out += text("  Note over {}: steps 1 to {} are left out\n",
                server::to_text(trace.parties.front()), left_out);
  }
  for (std::size_t i = lines.size(); i > 0; --i) out += lines[i - 1];
  return out;
}

}  // namespace orrery::exporter
