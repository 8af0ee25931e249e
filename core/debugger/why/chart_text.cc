#include "why/chart_text.h"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "base/utf8.h"
#include "why/answer_chart.h"

namespace orrery::explain {
namespace {

// units: characters
constexpr std::size_t kChartColumns = 96;
constexpr std::size_t kChartNameColumns = 4;

// One character in each cell, of however many bytes.
using ChartCells = std::vector<std::string>;

// A user's key must neither begin a new line nor act on a terminal.
std::string chart_line_of(std::string_view words) {
  std::string out = with_escapes(words);
  std::ranges::replace_if(out, [](char one) { return one == '\n' || one == '\t'; }, ' ');
  return out;
}

ChartCells chart_cells_of(std::string_view words) {
  const std::string line = chart_line_of(words);
  ChartCells out;
  for (std::string_view rest = line; !rest.empty() && out.size() < kChartColumns / 2;) {
    out.emplace_back(rest.substr(0, std::max<std::size_t>(first_rune(rest).length, 1)));
    rest.remove_prefix(out.back().size());
  }
  return out;
}

std::size_t chart_column_of(std::int64_t x) {
  return std::min(static_cast<std::size_t>(x), kChartColumns - 1);
}

struct ChartRow {
  ChartCells cells = ChartCells(kChartColumns, " ");

  void fill(std::size_t from, std::size_t to, std::string_view sign) {
    for (; from <= to; ++from) cells[from] = sign;
  }

  // At the right edge, the words move inward.
  void write(std::size_t column, const ChartCells& words) {
    column = std::min(column, kChartColumns - words.size());
    for (const std::string& one : words) cells[column++] = one;
  }

  // The same, unless they would touch other words.
  bool write_if_free(std::size_t column, const ChartCells& words) {
    column = std::min(column, kChartColumns - words.size());
    const std::size_t end = std::min(column + words.size() + 2, kChartColumns);
    for (std::size_t i = std::max<std::size_t>(column, 2) - 2; i < end; ++i) {
      if (cells[i] != " ") return false;
    }
    write(column, words);
    return true;
  }

  std::string line() const {
    const std::string out = joined(cells, "");
    return out.substr(0, out.find_last_not_of(' ') + 1);
  }
};

// A party's line, and below it as many rows as its labels need.
struct ChartLane {
  ChartRow line;
  std::vector<ChartRow> labels;

  void add_label(std::size_t column, std::string_view words) {
    const ChartCells cells = chart_cells_of(words);
    for (ChartRow& row : labels) {
      if (row.write_if_free(column, cells)) return;
    }
    labels.emplace_back().write(column, cells);
  }
};

class ChartPrinter {
 public:
  ChartPrinter(const DrawnRun& run, const FactAxis& axis) : run_(run), axis_(axis) {
    for (const server::Address& party : run.parties) add_lane(party);
    for (const DrawnFact& one : run.facts) add_stretch(*one.link, FactGroup::Fault, "#");
    for (const DrawnFact& one : run.facts) add_stretch(*one.link, FactGroup::Stuck, "~");
    for (const DrawnFact& one : run.facts) add_arrival(*one.link);
    for (const DrawnFact& one : run.facts) add_mark(one);
  }

  void print(std::vector<std::string>& out) const {
    out.push_back(chart_line_of(
        run_.result == nullptr ? run_.title : text("{}: {}", run_.title, run_.result->sentence)));
    ChartRow times;
    std::string last;
    for (const auto& [x, time] : axis_.ticks()) {
      if (time != last && times.write_if_free(chart_column_of(x), chart_cells_of(time)))
        last = time;
    }
    out.push_back(times.line());
    for (const ChartLane& lane : lanes_) {
      out.push_back(lane.line.line());
      for (const ChartRow& row : lane.labels) out.push_back(row.line());
    }
  }

 private:
  ChartLane& lane_of(const server::Address& party) {
    return lanes_[static_cast<std::size_t>(std::ranges::find(run_.parties, party) -
                                           run_.parties.begin())];
  }

  void add_lane(const server::Address& party) {
    ChartRow& line = lanes_.emplace_back().line;
    line.fill(kChartNameColumns, kChartColumns - 1, "-");
    bool is_first = true;
    for (const MemberRole& one : run_.roles) {
      if (party != server::member_address(one.member)) continue;
      const std::size_t from =
          std::exchange(is_first, false) ? kChartNameColumns : chart_column_of(axis_.x_of(one));
      const std::string_view sign = one.role == "leader" ? "=" : "-";
      line.fill(from, kChartColumns - 1, one.role == "down" ? "." : sign);
    }
    line.write(0, chart_cells_of(server::to_text(party)));
  }

  void add_stretch(const WhyLink& link, FactGroup group, std::string_view sign) {
    if (link.group != group || link.fact.until == Nanos(0)) return;
    lane_of(place_of_fact(link))
        .line.fill(chart_column_of(axis_.x_of(link)), chart_column_of(axis_.x_of(link.fact.until)),
                   sign);
  }

  void add_arrival(const WhyLink& link) {
    const auto message = message_of_fact(link);
    if (!message || message->second == place_of_fact(link)) return;
    lane_of(message->second)
        .line.write(chart_column_of(axis_.x_of(link)),
                    {link.group == FactGroup::Stuck ? "x" : ">"});
  }

  void add_mark(const DrawnFact& one) {
    ChartLane& lane = lane_of(place_of_fact(*one.link));
    const std::size_t column = chart_column_of(axis_.x_of(*one.link));
    const std::string mark = one.index ? text("({})", *one.index + 1) : "o";
    const std::size_t left = column - (mark.size() / 2);
    lane.line.write(left, chart_cells_of(mark));
    const std::string label = label_of_fact(*one.link);
    if (label.empty()) return;
    lane.add_label(left, one.index ? text("{} {}", mark, label) : label);
  }

  const DrawnRun& run_;   // not state
  const FactAxis& axis_;  // not state
  std::vector<ChartLane> lanes_;
};

}  // namespace

std::vector<std::string> chart_text(const WhyAnswer& answer) {
  const std::vector<DrawnRun> runs = runs_to_draw(answer);
  if (runs.empty()) return {};
  const FactAxis axis(runs, {.numbered = 3, .plain = 1}, kChartNameColumns + 1, kChartColumns);
  std::vector<std::string> out;
  for (const DrawnRun& run : runs) {
    ChartPrinter(run, axis).print(out);
    out.emplace_back();
  }
  out.emplace_back("== leader   .. down   ## fault   ~~ wait   > message   x lost message");
  return out;
}

}  // namespace orrery::explain
