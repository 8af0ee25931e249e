#include "gui/scene/actions/forms.h"

#include <algorithm>
#include <array>
#include <limits>
#include <optional>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "script/console/release_options.h"
#include "script/console/show/world_terms.h"
#include "script/language/parser.h"
#include "script/language/shell/shell_operators.h"
#include "script/language/text/scanner.h"
#include "server/crash_points.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

using FieldKind = FormField::Kind;
using FormLines = std::vector<std::string>;

constexpr std::int64_t kAnyNumber = std::numeric_limits<std::int64_t>::max();
constexpr std::int64_t kLargestCluster = 9;
constexpr std::int64_t kLargestWorkload = 10'000;
// The auth form proposes this password, and every client form proposes it in turn once auth is enabled.
constexpr std::string_view kProposedPassword = "secret";

// Reads the values of one submission. It keeps the first error, so a command can be written as one expression.
class FormReader {
 public:
  FormReader(const Form& form, const FormValues& values) : form_(form), values_(values) {}

  const FormField& field(std::string_view name) const {
    return *std::ranges::find(form_.fields, name, &FormField::name);
  }

  // Empty if the form has no such field or the field does not apply.
  std::string raw(std::string_view name) const {
    const auto found = std::ranges::find(form_.fields, name, &FormField::name);
    if (found == form_.fields.end() || !field_applies(form_, *found, values_)) return {};
    const auto given = values_.find(name);
    return given == values_.end() ? found->value : given->second;
  }

  bool is_on(std::string_view name) const { return !raw(name).empty(); }

  std::string required_word(std::string_view name) {
    if (raw(name).empty()) reject(name, "enter a value");
    return script::argument_word(raw(name));
  }

  // Empty if an optional number was left out.
  std::string number(std::string_view name, std::int64_t least, std::int64_t most = kAnyNumber) {
    const std::string typed(trimmed(raw(name)));
    if (typed.empty() && !field(name).placeholder.empty()) return {};
    const auto value = whole_number<std::int64_t>(typed);
    if (value && *value >= least && *value <= most) return std::to_string(*value);
    reject(name, most == kAnyNumber ? text("enter a whole number, {} or more", least)
                                    : text("enter a whole number from {} to {}", least, most));
    return {};
  }

  // Option values go into the command unquoted, so nothing but an option may pass.
  std::string one(std::string_view name) {
    const std::string value = raw(name);
    if (field_applies(form_, field(name), values_)) check_option(name, value);
    return value;
  }

  // In the order of the options, without duplicates.
  std::vector<std::string> many(std::string_view name) {
    const std::string value = raw(name);
    const auto chosen = words_in(value, ",");
    for (const std::string_view word : chosen) check_option(name, word);
    std::vector<std::string> out;
    for (const FormOption& option : field(name).options) {
      if (std::ranges::find(chosen, option.value) != chosen.end()) out.push_back(option.value);
    }
    return out;
  }

  void reject(std::string_view name, std::string_view why) {
    if (!error_) error_ = Error{Errc::WrongUse, text("{}: {}", field(name).label, why)};
  }

  const std::optional<Error>& error() const { return error_; }

 private:
  void check_option(std::string_view name, std::string_view value) {
    const auto& options = field(name).options;
    if (std::ranges::find(options, value, &FormOption::value) != options.end()) return;
    reject(name, options.empty() ? "there is none to choose" : "choose one of the listed options");
  }

  const Form& form_;
  const FormValues& values_;
  std::optional<Error> error_;
};

// What the defaults are taken from.
struct FormContext {
  const sim::World& world;
  const Ref& selected;

  const server::VolatileState* furthest() const { return sim::find_furthest(world); }
  std::int64_t revision() const {
    return furthest() == nullptr ? 1 : furthest()->store.current_revision();
  }
  bool has_auth() const { return furthest() != nullptr && furthest()->auth.enabled(); }
  bool is_revision_selected() const { return selected.kind == Ref::Kind::Revision; }
  std::string key() const { return is_revision_selected() ? selected.text : "hello"; }
};

std::string optional_flag(std::string_view name, const std::string& value) {
  return value.empty() ? std::string() : text(" --{}={}", name, value);
}

std::string joined_by(const std::vector<std::string>& words, std::string_view between) {
  std::string out;
  for (const std::string& word : words) out += (out.empty() ? "" : std::string(between)) + word;
  return out;
}

// -- fields that several forms have

enum class MemberState : std::uint8_t { Any, Up, Down };

std::vector<FormOption> member_options(const sim::World& world, MemberState wanted) {
  std::vector<FormOption> out;
  const std::uint32_t leader = script::leader_number(world);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const bool is_up = world.member(no).up();
    if (wanted != MemberState::Any && is_up != (wanted == MemberState::Up)) continue;
    const std::string name = script::member_text(no);
    const char* state = is_up ? "" : " (down)";
    out.push_back({name, name + (no == leader ? " (leader)" : state)});
  }
  return out;
}

// The default is the selected member, else the leader, else the first option.
FormField member_field(const FormContext& context, MemberState wanted) {
  FormField out{.name = "member", .label = "Member", .kind = FieldKind::One};
  out.options = member_options(context.world, wanted);
  if (!out.options.empty()) out.value = out.options.front().value;
  for (const std::uint32_t no : {script::leader_number(context.world), context.selected.member}) {
    const std::string name = text("n{}", no);
    if (std::ranges::find(out.options, name, &FormOption::value) != out.options.end()) {
      out.value = name;
    }
  }
  return out;
}

FormField only_when(FormField field, std::string name, std::vector<std::string> values) {
  field.depends_on = std::move(name);
  field.depends_values = std::move(values);
  return field;
}

FormField key_field(const FormContext& context) {
  return {.name = "key", .label = "Key", .value = context.key()};
}

void add_key_range(const FormContext& context, Form& form) {
  form.fields.push_back(key_field(context));
  form.fields.push_back({.name = "scope",
                         .label = "Match",
                         .kind = FieldKind::One,
                         .value = "key",
                         .options = {{"key", "This key"},
                                     {"prefix", "Every key with this prefix"},
                                     {"range", "A range that starts at this key"}}});
  form.fields.push_back(only_when(
      {.name = "end", .label = "Range end", .hint = "The first key that is not in the range"},
      "scope", {"range"}));
}

std::string key_range_text(FormReader& read) {
  const std::string scope = read.one("scope");
  // An empty prefix is how etcdctl names all keys.
  if (scope == "prefix") return script::argument_word(read.raw("key")) + " --prefix";
  const std::string key = read.required_word("key");
  if (scope != "range") return key;
  const std::string end = read.required_word("end");
  if (read.raw("end") <= read.raw("key"))
    read.reject("end", "enter a key that sorts after the one in the Key field");
  return key + " " + end;
}

// The endpoint, credentials if the cluster needs them, and optionally whether to wait for the response.
void add_request_fields(const FormContext& context, Form& form, bool may_step) {
  FormField endpoint = member_field(context, MemberState::Up);
  endpoint.label = "Send to";
  form.fields.push_back(std::move(endpoint));
  if (context.has_auth()) {
    form.fields.push_back({.name = "credentials",
                           .label = "Authenticate as",
                           .value = text("root:{}", kProposedPassword),
                           .placeholder = "anonymous",
                           .hint = "user:password"});
  }
  if (!may_step) return;
  form.fields.push_back({.name = "background",
                         .label = "Send only, then step through it",
                         .kind = FieldKind::Toggle,
                         .hint = "Otherwise the cluster runs until the client has its response"});
}

std::string request_flags(FormReader& read) {
  std::string out = " --endpoints=" + read.one("member");
  const std::string credentials = read.raw("credentials");
  if (credentials.empty()) return out;
  // Without a password the command would prompt for one.
  if (credentials.find(':') == std::string::npos) read.reject("credentials", "enter user:password");
  return out + " --user=" + script::argument_word(credentials);
}

std::string request_text(FormReader& read, const std::string& command) {
  return command + request_flags(read) + (read.is_on("background") ? " &" : "");
}

// An empty `prefix` offers every crash point.
FormField crash_point_field(std::string_view prefix, std::string label, std::string none) {
  FormField out{.name = "point",
                .label = std::move(label),
                .kind = FieldKind::One,
                .options = {{"", std::move(none)}},
                .hint = "The cluster runs until the member reaches the selected etcd failpoint"};
  for (const std::string& name : server::crash_point_names()) {
    // Names with a dot are Orrery's own names for phases, which the console offers.
    if (name.starts_with(prefix) && name.find('.') == std::string::npos) {
      out.options.push_back({name, name});
    }
  }
  return out;
}

FormField etcd_flags_field() {
  return {.name = "flags",
          .label = "etcd flags",
          .placeholder = "--pre-vote=false --snapshot-count=5",
          .hint = "`help cluster` lists the flags"};
}

// Only etcd's own flags are taken, so that the field cannot add another one, such as --program.
std::string etcd_flags_text(FormReader& read) {
  const std::string typed = read.raw("flags");
  const auto command = script::parse_command_text("", "cluster 1 " + typed);
  if (!command) {
    read.reject("flags", command.error().detail);
    return {};
  }
  script::Cluster expected;
  expected.members = 1;
  expected.flags = get<script::Cluster>(command->body).flags;
  if (get<script::Cluster>(command->body) != expected)
    read.reject("flags", "enter only etcd server flags, such as --snapshot-count=5");
  return server::to_text(expected.flags);
}

// -- the cluster

void cluster_fields(const FormContext& context, Form& form) {
  FormField release{.name = "release",
                    .label = "etcd release",
                    .kind = FieldKind::One,
                    .options = {{"", "Default, or newest with the selected bugs"}}};
  for (const server::Version version : server::kVersions) {
    const std::string name = server::word_of({.line = version});
    release.options.push_back({name, name});
  }
  FormField bugs{.name = "bugs", .label = "Bugs", .kind = FieldKind::Many};
  for (const server::BugRow* row : server::bugs_by_card()) {
    bugs.options.push_back(
        {std::string(row->name), text("{} {}", row->issue, row->name), std::string(row->sentence)});
  }
  const auto size = std::min<std::int64_t>(context.world.member_count(), kLargestCluster);
  form.fields = {{.name = "size",
                  .label = "Members",
                  .kind = FieldKind::Number,
                  .value = std::to_string(size)},
                 std::move(release),
                 std::move(bugs),
                 {.name = "seed",
                  .label = "Seed",
                  .kind = FieldKind::Number,
                  .placeholder = "1",
                  .hint = "The same seed gives the same timeouts and latencies"},
                 etcd_flags_field(),
                 {.name = "elect",
                  .label = "Run until a leader is elected",
                  .kind = FieldKind::Toggle,
                  .value = "1"}};
}

FormLines cluster_lines(FormReader& read) {
  const std::string size = read.number("size", 1, kLargestCluster);
  const std::string release = read.one("release");
  const std::string bugs = joined_by(read.many("bugs"), ",");
  if (const auto fits = script::binaries_of(release, "", bugs, 1); !fits) {
    read.reject("bugs", fits.error().detail);
  }
  FormLines out{"cluster " + size + optional_flag("as", release) + optional_flag("bug", bugs) +
                optional_flag("seed", read.number("seed", 0)) + etcd_flags_text(read)};
  if (read.is_on("elect")) out.emplace_back("until leader != none within 10s");
  return out;
}

void workload_fields(const FormContext& /*context*/, Form& form) {
  form.fields = {
      {.name = "keys", .label = "Keys", .kind = FieldKind::Number, .value = "200"},
      {.name = "watchers", .label = "Watchers", .kind = FieldKind::Number, .value = "50"}};
}

FormLines workload_lines(FormReader& read) {
  const std::string keys = read.number("keys", 1, kLargestWorkload);
  return {
      text("workload --keys={} --watchers={}", keys, read.number("watchers", 0, kLargestWorkload))};
}

// -- client requests

void put_fields(const FormContext& context, Form& form) {
  form.fields = {key_field(context),
                 {.name = "value", .label = "Value", .value = text("v{}", context.revision() + 1)}};
  add_request_fields(context, form, true);
}

FormLines put_lines(FormReader& read) {
  const std::string key = read.required_word("key");
  return {request_text(read, text("put {} {}", key, script::argument_word(read.raw("value"))))};
}

void get_fields(const FormContext& context, Form& form) {
  add_key_range(context, form);
  form.fields.push_back({.name = "revision",
                         .label = "At revision",
                         .kind = FieldKind::Number,
                         .placeholder = "current"});
  form.fields.push_back({.name = "serializable",
                         .label = "Serializable read",
                         .kind = FieldKind::Toggle,
                         .hint = "The member answers from its own store, without ReadIndex"});
  add_request_fields(context, form, true);
}

FormLines get_lines(FormReader& read) {
  std::string command = "get " + key_range_text(read);
  command += optional_flag("rev", read.number("revision", 1));
  if (read.is_on("serializable")) command += " --consistency=s";
  return {request_text(read, command)};
}

void delete_fields(const FormContext& context, Form& form) {
  add_key_range(context, form);
  add_request_fields(context, form, true);
}

FormLines delete_lines(FormReader& read) {
  return {request_text(read, "del " + key_range_text(read))};
}

void watch_fields(const FormContext& context, Form& form) {
  add_key_range(context, form);
  form.fields.push_back(
      {.name = "revision",
       .label = "Start revision",
       .kind = FieldKind::Number,
       .value = context.is_revision_selected() ? std::to_string(context.selected.number) : "",
       .placeholder = "next",
       .hint = "A watcher that starts in the past is unsynced until it has caught up"});
  form.fields.push_back(
      {.name = "slow",
       .label = "Slow reader",
       .kind = FieldKind::Toggle,
       .hint =
           "The client does not read, so the watcher becomes a victim once its channel is full"});
  add_request_fields(context, form, false);
}

FormLines watch_lines(FormReader& read) {
  std::string command = "watch " + key_range_text(read);
  command += optional_flag("rev", read.number("revision", 1));
  if (read.is_on("slow")) command += " --slow";
  return {request_text(read, command)};
}

void compact_fields(const FormContext& context, Form& form) {
  const std::int64_t revision = context.is_revision_selected()
                                    ? static_cast<std::int64_t>(context.selected.number)
                                    : context.revision();
  form.fields = {{.name = "revision",
                  .label = "Revision",
                  .kind = FieldKind::Number,
                  .value = std::to_string(revision),
                  .hint = "History before this revision is discarded"},
                 {.name = "batch",
                  .label = "Batch size",
                  .kind = FieldKind::Number,
                  .placeholder = std::to_string(context.world.config().settings.compaction.batch),
                  .hint = "The number of records that a compaction visits per backend transaction. "
                          "It can be changed only before the first compaction."}};
  add_request_fields(context, form, false);
  form.fields.push_back(crash_point_field("compact", "Crash that member at", "Do not crash"));
  form.fields.push_back(only_when(
      {.name = "background", .label = "Send only, then step through it", .kind = FieldKind::Toggle},
      "point", {""}));
}

FormLines compact_lines(FormReader& read) {
  std::string command = "compact " + read.number("revision", 1);
  command += optional_flag("batch-limit", read.number("batch", 1));
  if (const std::string point = read.one("point"); !point.empty()) {
    command += text(" --crash={} --at={}", read.one("member"), point);
  }
  return {request_text(read, command)};
}

// -- auth

void auth_fields(const FormContext& context, Form& form) {
  const server::VolatileState* run = context.furthest();
  const bool has_root = run != nullptr && run->auth.users().find("root") != nullptr;
  FormField operation{.name = "operation", .label = "Operation", .kind = FieldKind::One};
  if (!context.has_auth()) {
    operation.options = {has_root ? FormOption{"enable", "Enable auth"}
                                  : FormOption{"setup", "Create root and enable auth"}};
  }
  operation.options.insert(operation.options.end(),
                           {{"add-role", "Add a role"},
                            {"grant-permission", "Grant a permission to a role"},
                            {"add-user", "Add a user"},
                            {"grant-role", "Grant a role to a user"}});
  if (context.has_auth()) operation.options.push_back({"disable", "Disable auth"});
  operation.value = operation.options.front().value;
  form.fields = {
      std::move(operation),
      only_when({.name = "user", .label = "User", .value = "alice"}, "operation",
                {"add-user", "grant-role"}),
      only_when({.name = "password", .label = "Password", .value = std::string(kProposedPassword)},
                "operation", {"setup", "add-user"}),
      only_when({.name = "role", .label = "Role", .value = "app"}, "operation",
                {"add-role", "grant-role", "grant-permission"}),
      only_when(
          {.name = "permission",
           .label = "Permission",
           .kind = FieldKind::One,
           .value = "readwrite",
           .options = {{"readwrite", "Read and write"}, {"read", "Read"}, {"write", "Write"}}},
          "operation", {"grant-permission"}),
      only_when(key_field(context), "operation", {"grant-permission"}),
      only_when({.name = "prefix", .label = "Key is a prefix", .kind = FieldKind::Toggle},
                "operation", {"grant-permission"})};
  add_request_fields(context, form, false);
}

std::string add_user_text(FormReader& read, const std::string& user) {
  return text("user add {} --new-user-password={}", user, read.required_word("password"));
}

FormLines auth_requests(FormReader& read) {
  const std::string operation = read.one("operation");
  if (operation == "setup") {
    return {add_user_text(read, "root"), "role add root", "user grant-role root root",
            "auth enable"};
  }
  if (operation == "add-user") return {add_user_text(read, read.required_word("user"))};
  if (operation == "add-role") return {"role add " + read.required_word("role")};
  if (operation == "grant-role") {
    const std::string user = read.required_word("user");
    return {text("user grant-role {} {}", user, read.required_word("role"))};
  }
  if (operation != "grant-permission") return {"auth " + operation};
  const std::string role = read.required_word("role");
  const std::string permission = read.one("permission");
  return {text("role grant-permission {} {} {}{}", role, permission, read.required_word("key"),
               read.is_on("prefix") ? " --prefix" : "")};
}

FormLines auth_lines(FormReader& read) {
  FormLines out = auth_requests(read);
  for (std::string& line : out) line = request_text(read, line);
  return out;
}

// -- faults

void crash_fields(const FormContext& context, Form& form) {
  form.fields = {
      member_field(context, MemberState::Up),
      {.name = "keep",
       .label = "Writes not yet fsynced",
       .kind = FieldKind::One,
       .options = {{"", "Are lost (power failure)"}, {"all", "Survive (process crash)"}}},
      crash_point_field("", "When", "Now")};
}

FormLines crash_lines(FormReader& read) {
  std::string command = "crash " + read.one("member");
  if (const std::string keep = read.one("keep"); !keep.empty()) command += " keep " + keep;
  if (const std::string point = read.one("point"); !point.empty()) command += " at " + point;
  return {command};
}

void restart_fields(const FormContext& context, Form& form) {
  form.fields = {member_field(context, MemberState::Down),
                 etcd_flags_field(),
                 {.name = "force",
                  .label = "Force a new cluster",
                  .kind = FieldKind::Toggle,
                  .hint = "The member keeps its data and removes all other members"}};
}

FormLines restart_lines(FormReader& read) {
  if (read.field("member").options.empty())
    read.reject("member", "no member can be restarted, because all are running");
  return {"restart " + read.one("member") + etcd_flags_text(read) +
          (read.is_on("force") ? " --force-new-cluster" : "")};
}

void partition_fields(const FormContext& context, Form& form) {
  FormField first = member_field(context, MemberState::Any);
  first.name = "first";
  first.label = "Group A";
  first.kind = FieldKind::Many;
  FormField second{.name = "second",
                   .label = "Group B",
                   .kind = FieldKind::Many,
                   .options = first.options,
                   .placeholder = "all other members",
                   .hint = "Members in neither group form a third group"};
  form.fields = {std::move(first),
                 std::move(second),
                 {.name = "direction",
                  .label = "Drop messages",
                  .kind = FieldKind::One,
                  .value = "both",
                  .options = {{"both", "In both directions"},
                              {"out", "From A to B only"},
                              {"in", "From B to A only"}}}};
}

FormLines partition_lines(FormReader& read) {
  std::vector<std::string> first = read.many("first");
  std::vector<std::string> second = read.many("second");
  std::vector<std::string> rest;
  for (const FormOption& option : read.field("first").options) {
    const auto groups =
        std::ranges::count(first, option.value) + std::ranges::count(second, option.value);
    if (groups == 0) rest.push_back(option.value);
    if (groups == 2)
      read.reject("second", option.value + " cannot be on both sides of the partition");
  }
  if (second.empty()) second = std::exchange(rest, {});
  if (first.empty()) read.reject("first", "choose at least one member");
  if (second.empty())
    read.reject("first", "leave at least one member for the other side of the partition");
  const std::string direction = read.one("direction");
  const bool is_one_way = direction != "both";
  if (is_one_way && !rest.empty()) {
    read.reject("second", "a one-way partition needs every member in group A or B");
  }
  // The command drops what the first group sends.
  if (direction == "in") std::swap(first, second);
  return {text("partition {}{} | {}{}{}", is_one_way ? "--one-way " : "", joined_by(first, " "),
               joined_by(second, " "), rest.empty() ? "" : " | ", joined_by(rest, " "))};
}

struct FormRow {
  std::string_view id;
  const char* title;
  const char* summary;
  const char* submit;
  void (*add_fields)(const FormContext& context, Form& form);
  FormLines (*lines)(FormReader& read);
};

constexpr std::array kForms{
    FormRow{"cluster", "New cluster", "Replaces this run with a new cluster.", "Create",
            cluster_fields, cluster_lines},
    FormRow{"workload", "Sample workload", "Writes Kubernetes-style keys and starts watchers.",
            "Load", workload_fields, workload_lines},
    FormRow{"put", "Put", "Writes a key, which creates a new revision.", "Put", put_fields,
            put_lines},
    FormRow{"get", "Get", "Reads a key or a range of keys.", "Get", get_fields, get_lines},
    FormRow{"delete", "Delete", "Deletes keys, which leaves a tombstone for each.", "Delete",
            delete_fields, delete_lines},
    FormRow{"watch", "Watch", "Starts a watcher on a key, a prefix or a range.", "Watch",
            watch_fields, watch_lines},
    FormRow{"compact", "Compact", "Discards the MVCC history before a revision.", "Compact",
            compact_fields, compact_lines},
    FormRow{"auth", "Auth", "Manages users, roles and permissions.", "Run", auth_fields,
            auth_lines},
    FormRow{"crash", "Crash", "Stops a member. It loses its memory and keeps its disk.", "Crash",
            crash_fields, crash_lines},
    FormRow{"restart", "Restart", "Restarts a crashed member from its WAL and backend.", "Restart",
            restart_fields, restart_lines},
    FormRow{"partition", "Partition", "Splits the network between groups of members.", "Partition",
            partition_fields, partition_lines},
};

constexpr std::array kRequestMenu{
    RequestMenuEntry{"put", "Put"},
    RequestMenuEntry{"get", "Get"},
    RequestMenuEntry{"delete", "Delete"},
    RequestMenuEntry{"watch", "Watch"},
    RequestMenuEntry{"auth", "Users and roles", true},
    RequestMenuEntry{"workload", "Sample workload", true},
};

Result<const FormRow*> find_form_row(std::string_view id) {
  const auto row = std::ranges::find(kForms, id, &FormRow::id);
  if (row != kForms.end()) return &*row;
  std::vector<std::string> known;
  known.reserve(kForms.size());
  for (const FormRow& one : kForms) known.emplace_back(one.id);
  return fail(Errc::WrongUse,
              text("there is no form \"{}\"; the forms are {}", id, joined_by(known, ", ")));
}

}  // namespace

std::vector<std::string_view> form_ids() {
  std::vector<std::string_view> out;
  out.reserve(kForms.size());
  for (const FormRow& row : kForms) out.push_back(row.id);
  return out;
}

std::span<const RequestMenuEntry> request_menu() {
  return kRequestMenu;
}

Result<Form> make_form(std::string_view id, const sim::World& world, const Ref& selected) {
  const auto row = find_form_row(id);
  if (!row) return fail(row.error());
  Form form{.id = std::string(id),
            .title = (*row)->title,
            .summary = (*row)->summary,
            .submit = (*row)->submit};
  (*row)->add_fields({world, selected}, form);
  return form;
}

bool field_applies(const Form& form, const FormField& field, const FormValues& values) {
  const auto other = std::ranges::find(form.fields, field.depends_on, &FormField::name);
  if (other == form.fields.end()) return true;
  const auto given = values.find(other->name);
  return std::ranges::count(field.depends_values,
                            given == values.end() ? other->value : given->second) > 0;
}

Result<std::vector<std::string>> form_commands(const Form& form, const FormValues& values) {
  const auto row = find_form_row(form.id);
  if (!row) return fail(row.error());
  FormReader read(form, values);
  FormLines lines = (*row)->lines(read);
  if (read.error()) return fail(*read.error());
  return lines;
}

}  // namespace orrery::scene
