#include "course/task_limits.h"

#include <algorithm>
#include <string_view>

#include "base/text.h"
#include "script/language/command_table.h"

namespace orrery::course {

namespace {

// The command that the line is: "put" of "as c2: put hello world1".
const script::CommandRow* command_in(std::string_view line) {
  while (!line.empty()) {
    const std::size_t end = std::min(line.find(' '), line.size());
    const std::string_view word = line.substr(0, end);
    const bool is_before = word == "quietly" || word == "as" || word.ends_with(':');
    if (!is_before) return script::find_command(word);
    line.remove_prefix(std::min(end + 1, line.size()));
    if (word != "as") continue;
    line.remove_prefix(std::min(line.find(' '), line.size() - 1) + 1);
  }
  return nullptr;
}

bool is_operation(const script::CommandRow& row) {
  return row.group == script::Group::Fault ||
         (row.group == script::Group::Client && row.name != "get");
}

bool limits_all(const std::string& what) {
  return what == "operations" || what == "deeds";
}

std::uint64_t count_operations(const sim::Timeline& timeline, std::size_t from,
                               const std::string& what) {
  std::uint64_t out = 0;
  std::size_t end = timeline.position();
  for (sim::BranchNo at = timeline.branch();; at = timeline.branches()[at].parent) {
    const sim::Branch& branch = timeline.branches()[at];
    for (const sim::CommandMark& mark : branch.commands) {
      if (mark.at < from || mark.at >= end) continue;
      const script::CommandRow* row = command_in(mark.line);
      if (row == nullptr) continue;
      out += limits_all(what) ? is_operation(*row) : row->name == what;
    }
    if (branch.parent == at || branch.fork <= from) return out;
    end = std::min(end, branch.fork);
  }
}

}  // namespace

std::string over_limit(const Limit& limit, const sim::Timeline& timeline, std::size_t from) {
  const std::uint64_t count = count_operations(timeline, from, limit.what);
  if (count <= limit.most) return {};
  const std::string what = limits_all(limit.what) ? text("{} operations", count)
                                                  : text("`{}` {} times", limit.what, count);
  return text("You used {}, but the task allows at most {}.", what, limit.most);
}

}  // namespace orrery::course
