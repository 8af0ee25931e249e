#include "script/console/panic_cause.h"

#include <algorithm>
#include <vector>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_switches.h"

namespace orrery::script {

std::string panic_cause_text(const server::Member& member) {
  const auto is_in_panic = [&](std::string_view part) {
    return member.panic_text().contains(part);
  };
  std::vector<std::string> names;
  for (const server::BugRow* row : server::bugs_by_card()) {
    if (!member.plan().bugs.has(row->bug)) continue;
    if (std::ranges::none_of(split_fields(row->log_text, "|"), is_in_panic)) continue;
    names.push_back(!row->issue.contains('#') ? std::string(row->name)
                                              : text("{} (etcd {})", row->name, row->issue));
  }
  if (names.empty()) return {};
  return text("n{} has {} known to cause this panic: {}", member.no(),
              plural(names.size(), "a bug that is", "bugs that are"), joined(names, ", "));
}

}  // namespace orrery::script
