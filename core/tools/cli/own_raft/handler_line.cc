#include "cli/own_raft/handler_line.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "base/strings/split.h"

namespace orrery::cli {

namespace {

// A dispatcher's tests and its call come before the handler's first line.
constexpr std::size_t kDispatchLines = 4;

// Which events ran each line, and which functions the events of other kinds ran.
class LineUsers {
 public:
  LineUsers(const std::vector<ProbedLine>& lines, const std::vector<std::string>& kinds,
            std::size_t target) {
    for (const ProbedLine& one : lines) {
      if (one.event >= kinds.size()) continue;
      if (kinds[one.event] == kinds[target]) {
        own_events_.insert(one.event);
        own_lines_[{one.file, one.line}].insert(one.event);
      } else {
        other_lines_.emplace(one.file, one.line);
        other_functions_.emplace(one.file, one.function);
      }
    }
  }

  bool is_only_this_kinds(const ProbedLine& one) const {
    return !other_lines_.contains({one.file, one.line});
  }
  bool is_run_by_whole_kind(const ProbedLine& one) const {
    return is_only_this_kinds(one) && own_lines_.at({one.file, one.line}) == own_events_;
  }
  bool is_in_own_function(const ProbedLine& one) const {
    return !other_functions_.contains({one.file, one.function});
  }

 private:
  using Place = std::pair<std::string, std::size_t>;

  std::set<std::size_t> own_events_;
  std::map<Place, std::set<std::size_t>> own_lines_;
  std::set<Place> other_lines_;
  std::set<std::pair<std::string, std::string>> other_functions_;
};

}  // namespace

std::vector<ProbedLine> parse_probed_lines(std::string_view rows) {
  std::vector<ProbedLine> lines;
  for (const std::string_view row : lines_in(rows)) {
    const std::vector<std::string_view> cells = split_fields(row, "\t");
    if (cells.size() != 4) continue;
    const auto event = whole_number<std::size_t>(cells[0]);
    const auto line = whole_number<std::size_t>(cells[2]);
    if (!event || !line) continue;
    lines.push_back({.event = *event,
                     .file = std::string(cells[1]),
                     .line = *line,
                     .function = std::string(cells[3])});
  }
  return lines;
}

std::optional<ProbedLine> handler_line(const std::vector<ProbedLine>& lines,
                                       const std::vector<std::string>& kinds, std::size_t target) {
  const LineUsers users(lines, kinds, target);
  std::vector<ProbedLine> executed;
  for (const ProbedLine& one : lines) {
    if (one.event == target) executed.push_back(one);
  }
  if (executed.empty()) return std::nullopt;

  std::vector<ProbedLine> own;
  for (const auto is_own : {&LineUsers::is_run_by_whole_kind, &LineUsers::is_only_this_kinds}) {
    if (!own.empty()) break;
    std::ranges::copy_if(executed, std::back_inserter(own),
                         [&](const ProbedLine& one) { return (users.*is_own)(one); });
  }
  if (own.empty()) return executed.front();
  for (std::size_t i = 0; i < own.size() && i <= kDispatchLines; ++i) {
    if (users.is_in_own_function(own[i])) return own[i];
  }
  return own.front();
}

}  // namespace orrery::cli
