#include "script/console/syntax/earlier_meaning.h"

#include "compat/release.h"
#include "script/console/syntax/as_etcdctl.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"

namespace orrery::script {

namespace {

bool names_patch(const std::string& word) {
  const auto named = server::find_release(word);
  return named && named->release.patch;
}

void add_earlier_defaults(PlainCommand& command) {
  Arguments& arguments = command.arguments;
  const std::string_view name = command.row->name;
  const auto unless_given = [&](std::string_view flag, const char* value) {
    if (!arguments.has(flag)) arguments.set(flag, value);
  };
  if (name == "quietly" || name == "repeat" || name == "when") {
    if (arguments.has("TEXT")) arguments.set("TEXT", with_earlier_defaults(arguments.text("TEXT")));
  } else if (name == "watch") {
    unless_given("--require-leader", "false");
  } else if (name == "lock" && !arguments.has(kAsEtcdctl) && !arguments.has("--lease")) {
    unless_given("--ttl", "60");
  } else if (names_patch(arguments.text("--as")) || names_patch(arguments.text("--preset"))) {
    unless_given("--exact", "false");
  }
}

}  // namespace

std::string with_earlier_defaults(const std::string& line) {
  const auto command = parse_command_text("", line);
  if (!command) return line;
  CommandBody body = command->body;
  if (auto* plain = get_if<PlainCommand>(&body)) add_earlier_defaults(*plain);
  auto* cluster = get_if<Cluster>(&body);
  if (cluster != nullptr && cluster->exact == ExactFlag::Absent &&
      (names_patch(cluster->version) || names_patch(cluster->preset))) {
    cluster->exact = ExactFlag::Off;
  }
  return body == command->body ? line : to_text(body);
}

}  // namespace orrery::script
