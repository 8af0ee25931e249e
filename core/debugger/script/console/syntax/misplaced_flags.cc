#include "script/console/syntax/misplaced_flags.h"

#include <string>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/command_table.h"

namespace orrery::script {

Result<void> refuse_misplaced_flags(const PlainCommand& command) {
  const Arguments& arguments = command.arguments;
  for (const FlagRow& flag : command.row->flags) {
    const Capture* given = arguments.find(text("--{}", flag.name));
    if (given == nullptr) continue;
    std::vector<std::string> owners;
    bool belongs = false;
    for (const std::string_view word : split_fields(flag.of)) {
      if (word.starts_with('!')) continue;
      belongs = belongs || arguments.has(word);
      owners.push_back(text("`{} {}`", command.row->name, word));
    }
    if (belongs || owners.empty()) continue;
    return fail_at(given->place,
                   text("--{} applies only to {}; remove it", flag.name, joined(owners, " and ")));
  }
  return {};
}

}  // namespace orrery::script
