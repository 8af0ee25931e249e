#include "script/console/syntax/as_etcdctl.h"

#include "script/console/syntax/command_table.h"

namespace orrery::script {

bool differs_as_etcdctl(const CommandRow& row, const Arguments& arguments) {
  const std::string_view name = row.name;
  if (name == "watch") return arguments.has("--user") && arguments.is_on("--require-leader");
  if (name == "txn") return arguments.text("--write-out") == "json";
  if (name == "lease") return arguments.has("keep-alive");
  if (name == "snapshot")
    return arguments.has("save") && arguments.text("--endpoints").find(',') != std::string::npos;
  if (name == "role") {
    return int{arguments.is_on("--prefix")} + int{arguments.is_on("--from-key")} +
               int{arguments.has("RANGE_END")} >
           1;
  }
  if (name == "member") return !arguments.has("remove") && !arguments.has("update");
  return name == "endpoint" || name == "defrag" || name == "move-leader" || name == "lock" ||
         name == "elect";
}

void mark_as_etcdctl(const CommandRow& row, Arguments& arguments) {
  // etcdctl always watches with clientv3.WithRequireLeader.
  if (row.name == "watch" && !arguments.has("--require-leader"))
    arguments.set("--require-leader", "true");
  if (differs_as_etcdctl(row, arguments)) arguments.set(kAsEtcdctl, "true");
}

}  // namespace orrery::script
