#include "script/console/syntax/as_etcdctl.h"

#include <array>

#include "base/text.h"
#include "compat/legacy/legacy_model.h"
#include "script/console/syntax/earlier_meaning.h"

namespace orrery::script {

std::span<const FlagRow> connection_flags() {
  static constexpr std::array kFlags{
      FlagRow{"password", '\0', "VALUE", "", ""},
      FlagRow{"cert", '\0', "VALUE", "", ""},
      FlagRow{"cacert", '\0', "VALUE", "", ""},
      FlagRow{"key", '\0', "VALUE", "", ""},
      FlagRow{"insecure-skip-tls-verify", '\0', "", "", ""},
      FlagRow{"insecure-transport", '\0', "", "", ""},
      FlagRow{"insecure-discovery", '\0', "", "", ""},
      FlagRow{"discovery-srv", 'd', "VALUE", "", ""},
      FlagRow{"discovery-srv-name", '\0', "VALUE", "", ""},
      FlagRow{"dial-timeout", '\0', "VALUE", "", ""},
      FlagRow{"keepalive-time", '\0', "VALUE", "", ""},
      FlagRow{"keepalive-timeout", '\0', "VALUE", "", ""},
      FlagRow{"debug", '\0', "", "", ""},
  };
  return kFlags;
}

Result<void> take_connection_flags(Arguments& arguments) {
  if (const Capture* password = arguments.find("--password")) {
    // Passwords are found by their --user, so this one would stay readable in a saved or shared run.
    if (!arguments.has("--user")) return fail_at(password->place, "--password needs --user=NAME");
    const std::string user = arguments.text("--user");
    if (!user.contains(':')) arguments.set("--user", text("{}:{}", user, password->text));
  }
  if (arguments.has("--cert") && !arguments.has("--user"))
    arguments.set(kUserInCertificate, arguments.text("--cert"));
  for (const FlagRow& flag : connection_flags()) arguments.leave_out(text("--{}", flag.name));
  return {};
}

bool differs_as_etcdctl(const CommandRow& row, const Arguments& arguments) {
  const std::string_view name = row.name;
  if (name == "watch") return arguments.has("--user") && arguments.is_on("--require-leader");
  if (name == "txn") return arguments.text("--write-out") == "json";
  if (name == "lease") return arguments.has("keep-alive");
  if (name == "snapshot")
    return arguments.has("save") && arguments.text("--endpoints").contains(',');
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
  if (row.name == "watch" && !arguments.has("--require-leader") && !arguments.is_on("--recorded"))
    arguments.set("--require-leader", "true");
  if (differs_as_etcdctl(row, arguments)) arguments.set(kAsEtcdctl, "true");
}

PlainCommand with_implied_flags(PlainCommand command, std::uint32_t model) {
  const bool is_txn = command.row->name == "txn";
  if (!has_earlier_meaning(model)) {
    mark_as_etcdctl(*command.row, command.arguments);
    if (is_txn) command.arguments.set(kAsEtcdctl, "true");
    return command;
  }
  // The oldest models knew no mark, or none for a transaction.
  const bool is_new_mark = server::clients_lack_connections(model) && is_txn &&
                           !differs_as_etcdctl(*command.row, command.arguments);
  if (server::clients_ignore_silence(model) || is_new_mark) command.arguments.leave_out(kAsEtcdctl);
  return command;
}

PlainCommand without_implied_flags(PlainCommand command, std::uint32_t model) {
  Arguments& arguments = command.arguments;
  const bool is_earlier = has_earlier_meaning(model);
  if (is_earlier && !arguments.has(kAsEtcdctl) && arguments.integer("--ttl", 0) == 60)
    arguments.leave_out("--ttl");
  if (arguments.is_on("--require-leader") != is_earlier && !arguments.is_on("--recorded"))
    arguments.leave_out("--require-leader");
  if (!is_earlier) arguments.leave_out(kAsEtcdctl);
  return command;
}

}  // namespace orrery::script
