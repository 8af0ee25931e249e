#include "script/console/commands/server_flag_rows.h"

#include <string>
#include <vector>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::script {

Result<server::ServerFlags> server_flags_in(const Arguments& arguments) {
  std::vector<std::string> gates = split_list(arguments.text("--feature-gates"));
  std::vector<std::string> known;
  server::ServerFlags out;
  server::each_server_flag([&](const server::ServerFlagRow& row, auto /*field*/) {
    const Capture* given = arguments.find(text("--{}", row.name));
    if (given != nullptr) out.push_back({std::string(row.name), given->text});
    if (row.gate.empty()) return;
    known.emplace_back(row.gate);
    for (const char* value : {"true", "false"}) {
      if (std::erase(gates, text("{}={}", row.gate, value)) == 0) continue;
      std::erase_if(out, [&](const server::ServerFlag& flag) { return flag.name == row.name; });
      out.push_back({std::string(row.name), value});
    }
  });
  if (gates.empty()) return out;
  return fail_at(arguments.find("--feature-gates")->place,
                 text("the simulator does not support the feature gate {}; expected NAME=true or "
                      "NAME=false for {}",
                      excerpt(gates.front()), joined(known, ", ")));
}

}  // namespace orrery::script
