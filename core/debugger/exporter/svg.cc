// Exports a run as an SVG space-time diagram, with a line per member, an arrow per message and a column per narrated
// step.
#include <algorithm>
#include <map>

#include "base/strings/markup.h"
#include "base/text.h"
#include "exporter/formats.h"

namespace orrery::exporter {
namespace {

constexpr std::size_t kLeft = 50;
constexpr std::size_t kColumn = 26;
constexpr std::size_t kLane = 70;
constexpr std::size_t kTop = 40;
// A browser shows no more at once that anybody could read.
constexpr std::size_t kMaxColumns = 2000;

class Drawing {
 public:
  Drawing(const RunTrace& trace, const ProgressCallback& progress_callback)
      : trace_(trace), progress_callback_(progress_callback) {
    for (const TracedMessage& one : trace.messages) {
      if (!progress_callback.lasts(one.arrived, trace.steps.size())) return;
      if (!is_shown(one)) continue;
      columns_[one.sent];
      columns_[one.arrived];
    }
    for (const TracedStep& one : trace.steps) {
      if (!progress_callback.lasts(one.position, trace.steps.size())) return;
      if (is_narrated(one)) columns_[one.position];
    }
    while (columns_.size() > kMaxColumns) columns_.erase(columns_.begin());
    std::size_t column = 0;
    for (auto& [step, place] : columns_) place = kLeft + kColumn * ++column;
    width_ = kLeft + kColumn * (columns_.size() + 2);
  }

  std::string draw() {
    const std::size_t height = kTop + kLane * trace_.parties.size();
    std::string out = text(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{0}\" height=\"{1}\" "
        "viewBox=\"0 0 {0} {1}\" font-family=\"sans-serif\" font-size=\"11\">\n"
        "<rect width=\"{0}\" height=\"{1}\" fill=\"#ffffff\"/>\n"
        "<defs><marker id=\"tip\" viewBox=\"0 0 8 8\" refX=\"8\" refY=\"4\" markerWidth=\"7\" "
        "markerHeight=\"7\" orient=\"auto\"><path d=\"M0 0L8 4L0 8z\" fill=\"#55606e\"/></marker>"
        "</defs>\n",
        width_, height);
    for (const server::Address& party : trace_.parties) {
      out += text(
          "<line x1=\"{0}\" y1=\"{1}\" x2=\"{2}\" y2=\"{1}\" stroke=\"#c5ccd6\"/>"
          "<text x=\"8\" y=\"{3}\" font-weight=\"bold\" font-size=\"14\">{4}</text>\n",
          kLeft, y_of(party), width_ - 10, y_of(party) + 5, server::to_text(party));
    }
    const std::size_t all = trace_.steps.size();
    for (const TracedMessage& one : trace_.messages) {
      if (!progress_callback_.lasts(one.arrived, all)) break;
      out += arrow(one);
    }
    for (const TracedStep& one : trace_.steps) {
      if (!progress_callback_.lasts(one.position, all)) break;
      out += operation(one);
    }
    return out + "</svg>\n";
  }

 private:
  static bool is_shown(const TracedMessage& one) {
    return !one.is_quiet && one.sent != 0 && one.arrived != 0;
  }

  static bool is_narrated(const TracedStep& one) {
    return one.at.no != 0 && one.delivered < 0 && one.rank <= narration::Rank::Story &&
           !one.text.empty();
  }

  std::size_t y_of(const server::Address& party) const {
    const auto at = std::ranges::find(trace_.parties, party);
    return kTop + kLane * static_cast<std::size_t>(at - trace_.parties.begin());
  }

  std::string arrow(const TracedMessage& one) const {
    if (!is_shown(one) || !columns_.contains(one.sent) || !columns_.contains(one.arrived))
      return {};
    return text(
        "<line x1=\"{}\" y1=\"{}\" x2=\"{}\" y2=\"{}\" stroke=\"#55606e\"{}>"
        "<title>{} to {}: {} (steps {} to {})</title></line>\n",
        columns_.at(one.sent), y_of(one.id.from), columns_.at(one.arrived), y_of(one.id.to),
        one.is_dropped ? " stroke-dasharray=\"3 3\"" : " marker-end=\"url(#tip)\"",
        server::to_text(one.id.from), server::to_text(one.id.to), svg_text(one.label), one.sent,
        one.arrived);
  }

  std::string operation(const TracedStep& one) const {
    if (!is_narrated(one) || !columns_.contains(one.position)) return {};
    return text(
        "<circle cx=\"{}\" cy=\"{}\" r=\"5\" fill=\"#2f6db5\"><title>step {}: {}</title>"
        "</circle>\n",
        columns_.at(one.position), y_of(one.at), one.position, svg_text(one.text));
  }

  const RunTrace& trace_;
  const ProgressCallback& progress_callback_;
  std::map<std::size_t, std::size_t> columns_;  // by step, its x
  std::size_t width_ = 0;
};

}  // namespace

std::string to_svg(const RunTrace& trace, const ProgressCallback& progress_callback) {
  return Drawing(trace, progress_callback).draw();
}

}  // namespace orrery::exporter
