#include "gui/scene/actions/line_forms.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/actions/failpoint_options.h"
#include "narration/key_and_entry_format.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/txn_text.h"

namespace orrery::scene {
namespace {

using script::Arguments;

// A command, and how often `repeat` runs it.
struct CountedCommand {
  std::string times;
  script::CommandBody body;

  friend bool operator==(const CountedCommand&, const CountedCommand&) = default;
};

std::optional<CountedCommand> parse_counted(std::string_view line) {
  const auto command = script::parse_command_text("", line);
  if (!command) return std::nullopt;
  const Arguments* repeat = script::arguments_of(command->body, "repeat");
  if (repeat == nullptr) return CountedCommand{"", command->body};
  const auto inner = script::parse_command_text("", repeat->text("TEXT"));
  if (!inner) return std::nullopt;
  return CountedCommand{repeat->text("COUNT"), inner->body};
}

// -- What a table of names cannot say

void read_key_range(const Arguments& line, FormValues& values) {
  values["scope"] = line.has("RANGE_END") ? "range" : "key";
  if (line.is_on("--prefix")) values["scope"] = "prefix";
  values["consistency"] = line.text("--consistency") == "s" ? "s" : "l";
}

void read_txn_branch(const std::string& name, const std::vector<script::PlainCommand>& requests,
                     FormValues& values) {
  values[name] = requests.empty() ? "" : requests.front().row->name;
  if (requests.empty()) return;
  values[name + "-key"] = requests.front().arguments.text("KEY");
  values[name + "-value"] = requests.front().arguments.text("VALUE");
}

void read_txn(const Arguments& line, FormValues& values) {
  const auto parts = script::parse_txn(line);
  if (!parts || parts->compares.empty()) return;
  const rpc::Compare& compare = parts->compares.front();
  values["key"] = compare.key.view();
  values["target"] = narration::compare_target_text(compare.target);
  values["relation"] = narration::compare_sign_text(compare.result);
  values["text"] = compare.value.view();
  values["number"] = std::to_string(compare.number);
  read_txn_branch("then", parts->success, values);
  read_txn_branch("else", parts->failure, values);
}

void read_crash(const Arguments& line, FormValues& values) {
  if (line.has("all")) values["keep"] = "all";
  if (line.has("torn")) values["keep"] = "torn " + line.text("N");
  for (const FormOption& activity : failpoint_activities()) {
    const std::vector<FormOption> points = failpoint_options(activity.value);
    if (!std::ranges::contains(points, line.text("POINT"), &FormOption::value)) continue;
    values["point"] = activity.value;
    values[activity.value] = line.text("POINT");
  }
}

void read_partition(const Arguments& line, FormValues& values) {
  const std::string all = line.text("GROUPS");
  const std::vector<std::string_view> groups = split_fields(all, "|");
  for (std::size_t i = 0; i < std::min<std::size_t>(groups.size(), 2); ++i) {
    std::string members(trimmed(groups[i]));
    std::ranges::replace(members, ' ', ',');
    values[i == 0 ? "first" : "second"] = members;
  }
  values["direction"] = line.is_on("--one-way") ? "out" : "both";
}

void read_lease(const Arguments& line, FormValues& values) {
  for (const char* operation : {"grant", "revoke", "timetolive", "keep-alive"}) {
    if (line.has(operation)) values["operation"] = operation;
  }
  if (line.is_on("--once")) values["operation"] = "renew";
  values["keys"] = "";
}

void read_restart(const Arguments& line, FormValues& values) {
  for (const script::Capture& one : line.captures()) {
    if (one.name.starts_with("--") && one.name != "--force-new-cluster")
      values["flags"] += text("{}{}={}", values["flags"].empty() ? "" : " ", one.name, one.text);
  }
}

struct CommandForm {
  std::string_view command;
  std::string_view form;
  // FIELD=ARGUMENT for a field that has the text of an argument or a flag, and FIELD:VALUE for a constant.
  std::string_view fields;
  void (*read_rest)(const Arguments& line, FormValues& values) = nullptr;
};

constexpr std::array kCommandForms{
    CommandForm{"put", "put", "key=KEY value=VALUE lease=--lease"},
    CommandForm{"get", "get", "key=KEY end=RANGE_END revision=--rev", read_key_range},
    CommandForm{"del", "delete", "key=KEY end=RANGE_END", read_key_range},
    CommandForm{"txn", "txn", "", read_txn},
    CommandForm{"watch", "watch", "key=KEY end=RANGE_END revision=--rev slow=--slow",
                read_key_range},
    CommandForm{"compaction", "compact", "revision=REVISION batch=--batch-limit point=--at"},
    CommandForm{"lease", "lease", "ttl=TTL lease=LEASE", read_lease},
    CommandForm{"lock", "lock", "operation:acquire key=KEY ttl=--ttl"},
    CommandForm{"move-leader", "members", "operation:move successor=ID"},
    CommandForm{"defrag", "maintenance", "operation:defrag"},
    CommandForm{"workload", "workload", "keys=--keys watchers=--watchers"},
    CommandForm{"crash", "crash", "member=MEMBER restart=PERIOD", read_crash},
    CommandForm{"restart", "restart", "member=MEMBER force=--force-new-cluster", read_restart},
    CommandForm{"partition", "partition", "heal=PERIOD silent=--silent", read_partition},
};

// The fields that all requests have.
FormValues request_values(const Arguments& line) {
  const std::string user = line.text("--user");
  const std::size_t colon = std::min(user.find(':'), user.size());
  return {{"member", line.text(line.has("--endpoints") ? "--endpoints" : "--via")},
          {"client", line.has("--client") ? line.text("--client") : "c1"},
          {"background", line.is_on("--background") ? "1" : ""},
          {"login", user.substr(0, colon)},
          {"login-password", user.substr(std::min(colon + 1, user.size()))}};
}

FormValues values_of_command(const CommandForm& row, const Arguments& line) {
  FormValues out = request_values(line);
  for (const std::string_view field : split_fields(row.fields)) {
    const std::size_t sign = field.find_first_of("=:");
    const std::string_view source = field.substr(sign + 1);
    out[std::string(field.substr(0, sign))] = field[sign] == ':' ? source : line.text(source);
  }
  if (row.read_rest != nullptr) row.read_rest(line, out);
  return out;
}

FormValues values_of_cluster(const script::Cluster& cluster) {
  return {{"size", std::to_string(cluster.members)},
          {"release", cluster.preset.empty() ? cluster.version : cluster.preset},
          // A release that the user then enters gets its bugs, as in a new cluster.
          {"known-bugs", cluster.version.empty() ? "1" : ""},
          {"bugs", cluster.bugs},
          {"seed", cluster.seed == script::Cluster().seed ? "" : std::to_string(cluster.seed)},
          {"flags", std::string(trimmed(server::to_text(cluster.flags)))},
          {"elect", ""}};
}

// A list also offers what the line has chosen, such as `leader` or a duration of its own.
void fill_field(FormField& field, const std::string& value) {
  using enum FormField::Kind;
  // Such a number cannot be left out, and the form proposes what the command assumes.
  if (field.kind == Number && value.empty() && field.placeholder.empty()) return;
  field.value = field.kind == Toggle && !value.empty() ? "1" : value;
  if (field.kind != One && field.kind != Many) return;
  for (const std::string_view one : split_fields(value, field.kind == Many ? "," : "\n")) {
    if (!std::ranges::contains(field.options, one, &FormOption::value))
      field.options.push_back({std::string(one), std::string(one)});
  }
}

std::optional<Form> filled_form(std::string_view id, const FormValues& values,
                                const sim::World& world) {
  auto form = make_form(id, world);
  if (!form) return std::nullopt;
  for (FormField& field : form->fields) {
    if (const auto given = values.find(field.name); given != values.end())
      fill_field(field, given->second);
  }
  return *std::move(form);
}

std::optional<Form> form_of_command(const CountedCommand& command, const sim::World& world) {
  if (const auto* cluster = get_if<script::Cluster>(&command.body))
    return filled_form("cluster", values_of_cluster(*cluster), world);
  for (const CommandForm& row : kCommandForms) {
    const Arguments* line = script::arguments_of(command.body, row.command);
    if (line == nullptr) continue;
    FormValues values = values_of_command(row, *line);
    values["times"] = command.times;
    return filled_form(row.form, values, world);
  }
  return std::nullopt;
}

}  // namespace

std::optional<Form> form_of_line(std::string_view line, const sim::World& world) {
  const std::optional<CountedCommand> command = parse_counted(line);
  std::optional<Form> form = command ? form_of_command(*command, world) : std::nullopt;
  if (!form) return std::nullopt;
  const auto written = form_commands(*form, {});
  const bool is_same =
      written && written->size() == 1 && parse_counted(written->front()) == command;
  return is_same ? form : std::nullopt;
}

}  // namespace orrery::scene
