// Defines the forms of the KV and Watch services: Put, Get, Delete, Transaction, Watch and Compact.
#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/actions/failpoint_options.h"
#include "gui/scene/actions/forms_parts.h"
#include "gui/scene/queries/evidence_views.h"
#include "gui/scene/queries/member_status.h"
#include "script/console/commands/compaction.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/parser.h"
#include "script/requests/client_submission.h"

namespace orrery::scene {
namespace {

constexpr std::int64_t kMaxRepeatedPuts = 10'000;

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
  if (scope == "prefix") return read.word("key") + " --prefix";
  const std::string key = read.required_word("key");
  if (scope != "range") return key;
  const std::string end = read.required_word("end");
  if (read.raw("end") <= read.raw("key"))
    read.reject("end", "enter a key that sorts after the one in the Key field");
  return key + " " + end;
}

// A write through a partitioned member can only time out, so the default is then one that has a quorum.
void avoid_partitioned_endpoint(const sim::World& world, Form& form) {
  FormField& endpoint = *std::ranges::find(form.fields, "member", &FormField::name);
  const auto has_quorum = [&](const std::string& name) {
    const std::uint32_t no = script::member_number(world, name);
    return no != 0 && !is_partitioned(world, no);
  };
  const auto other = std::ranges::find_if(endpoint.options, has_quorum, &FormOption::value);
  if (!endpoint.value.empty() && !has_quorum(endpoint.value) && other != endpoint.options.end())
    endpoint.value = other->value;
}

// A put that still waits has taken its value, though it has no revision.
std::string fresh_value(const FormContext& context) {
  std::int64_t number = context.revision() + 1;
  for (const auto& [no, client] : context.world.clients()) {
    for (const auto& [call, is_open] : client->open_calls()) {
      const auto* put = get_if<rpc::PutRequest>(&client->calls().find(call)->request);
      if (put != nullptr && put->value.view().starts_with('v')) {
        number = std::max<std::int64_t>(
            number, std::int64_t{leading_number<std::uint32_t>(put->value.view().substr(1))} + 1);
      }
    }
  }
  return text("v{}", number);
}

void put_fields(const FormContext& context, Form& form) {
  form.fields = {key_field(context),
                 {.name = "value", .label = "Value", .value = fresh_value(context)}};
  if (std::vector<FormOption> leases = lease_options(context); !leases.empty()) {
    leases.insert(leases.begin(), {"", "None"});
    form.fields.push_back(choice_field("lease", "Attach to lease", std::move(leases)));
  }
  form.fields.push_back({.name = "times",
                         .label = "Times",
                         .kind = FieldKind::Number,
                         .placeholder = "once",
                         .hint = "In a repeated put, % in the key or value counts from 1"});
  add_request_fields(context, form, true);
  avoid_partitioned_endpoint(context.world, form);
}

FormLines put_lines(FormReader& read) {
  const std::string key = read.required_word("key");
  const std::string times = read.number("times", 1, kMaxRepeatedPuts);
  const std::string put = request_text(read, text("put {} {}{}", key, read.word("value"),
                                                  optional_flag("lease", read.one("lease"))));
  return {times.empty() || times == "1" ? put : text("repeat {} {}", times, put)};
}

void get_fields(const FormContext& context, Form& form) {
  add_key_range(context, form);
  form.fields.push_back({.name = "revision",
                         .label = "At revision",
                         .kind = FieldKind::Number,
                         .placeholder = "current"});
  form.fields.push_back(choice_field(
      "consistency", "Consistency",
      {{"l", "Linearizable",
        "The member first confirms the commit index with a quorum (ReadIndex)"},
       {"s", "Serializable (may be stale)", "The member answers from its own store"},
       {"both", "Both, to compare them", "Sends a serializable read, then a linearizable one"}}));
  add_request_fields(context, form, true);
}

FormLines get_lines(FormReader& read) {
  std::string command = "get " + key_range_text(read);
  command += optional_flag("rev", read.number("revision", 1));
  const std::string consistency = read.one("consistency");
  FormLines out;
  if (consistency != "l") out.push_back(request_text(read, command + " --consistency=s"));
  if (consistency != "s") out.push_back(request_text(read, command));
  return out;
}

void delete_fields(const FormContext& context, Form& form) {
  add_key_range(context, form);
  add_request_fields(context, form, true);
  avoid_partitioned_endpoint(context.world, form);
}

FormLines delete_lines(FormReader& read) {
  return {request_text(read, "del " + key_range_text(read))};
}

// Adds the fields NAME, NAME-key and NAME-value for the request in one branch of a transaction.
void add_branch_fields(const FormContext& context, Form& form, const std::string& name,
                       const std::string& label) {
  FormField operation = choice_field(
      name, label, {{"put", "Put"}, {"get", "Get"}, {"del", "Delete"}, {"", "Nothing"}});
  if (name == "else") operation.value = "get";
  form.fields.push_back(std::move(operation));
  form.fields.push_back(
      only_when({.name = name + "-key", .label = label + " key", .placeholder = "the compared key"},
                name, {"put", "get", "del"}));
  form.fields.push_back(only_when({.name = name + "-value",
                                   .label = label + " value",
                                   .value = text("v{}", context.revision() + 1)},
                                  name, {"put"}));
}

std::string branch_text(FormReader& read, const std::string& name) {
  const std::string operation = read.one(name);
  if (operation.empty()) return {};
  const std::string key = read.word(read.is_on(name + "-key") ? name + "-key" : "key");
  return text(" {} {}{}", operation, key,
              operation == "put" ? " " + read.word(name + "-value") : "");
}

void txn_fields(const FormContext& context, Form& form) {
  form.fields = {
      key_field(context),
      choice_field("target", "If its",
                   {{"value", "Value"},
                    {"version", "Version", "0 if the key does not exist"},
                    {"create", "Create revision", "0 if the key does not exist"},
                    {"mod", "Mod revision", "The revision of the key's last change"}}),
      choice_field("relation", "Is",
                   {{"=", "Equal to"}, {"!=", "Not equal to"}, {">", "Above"}, {"<", "Below"}}),
      only_when({.name = "text", .label = "This value", .value = text("v{}", context.revision())},
                "target", {"value"}),
      only_when({.name = "number", .label = "This number", .kind = FieldKind::Number, .value = "0"},
                "target", {"version", "create", "mod"})};
  add_branch_fields(context, form, "then", "Then");
  add_branch_fields(context, form, "else", "Else");
  add_request_fields(context, form, true);
  avoid_partitioned_endpoint(context.world, form);
}

// The flags come first, because the transaction takes the rest of the line.
FormLines txn_lines(FormReader& read) {
  read.required_word("key");
  const std::string target = read.one("target");
  const std::string relation = read.one("relation");
  const std::string operand = target == "value" ? read.raw("text") : read.number("number", 0);
  const std::string success = branch_text(read, "then");
  const std::string failure = branch_text(read, "else");
  return {text("{}txn{}{} if {}({}) {} {} then{}{}{}", client_prefix(read), request_flags(read),
               read.is_on("background") ? " --background" : "", target, quoted(read.raw("key")),
               relation, quoted(operand), success, failure.empty() ? "" : " else", failure)};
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
       .hint = "The client does not read, and gets buffers that ten puts fill: a channel of 4 "
               "responses and a window of 64 bytes. etcd's sizes are 128 responses and 64 KiB"});
  add_request_fields(context, form, true);
}

// The name that this watch command gives its watch; empty if the command will be refused.
std::string name_of_new_watch(const sim::World& world, const std::string& line) {
  const auto command = script::parse_command_text("", line);
  if (!command) return {};
  const auto submit = script::submission_of(command->body, world);
  const std::string* name = submit ? client::new_watch_name(submit->command) : nullptr;
  return name == nullptr ? "" : *name;
}

bool is_compacted_at(const sim::World& world, const std::string& member,
                     const std::string& revision) {
  const std::uint32_t no = script::member_number(world, member);
  const server::VolatileState* memory =
      no == 0 ? sim::find_furthest(world) : sim::find_running(world, no);
  const auto start = whole_number<std::int64_t>(revision);
  return memory != nullptr && start && *start < memory->store.compact_revision();
}

FormLines watch_lines(FormReader& read) {
  const std::string range = key_range_text(read);
  const std::string revision = read.number("revision", 1);
  const std::string watch =
      request_text(read, text("watch {}{}{}", range, optional_flag("rev", revision),
                              read.is_on("slow") ? " --slow --small-buffers" : ""));
  const bool waits = !read.is_on("slow") && !read.is_on("background");
  if (!waits || !is_compacted_at(read.world(), read.one("member"), revision)) return {watch};
  // etcd creates such a watch, and cancels it only when the watcher tries to catch up.
  const std::string name = name_of_new_watch(read.world(), watch);
  if (name.empty()) return {watch};
  return {watch, text("until {}.canceled within 10s", name)};
}

// The batch limit is a flag of the server. `--batch-limit` sets it for the whole run, as long as nothing has read it.
bool needs_restart_for_batch_limit(const FormContext& context) {
  if (context.run != nullptr && script::has_compacted(*context.run)) return true;
  return std::ranges::any_of(sim::all_running(context.world), [](const auto* memory) {
    return memory->store.compact_revision() > 0;
  });
}

// Empty if the compaction passes the point.
std::string why_missed(const sim::World& world, std::int64_t revision, std::int64_t limit,
                       const std::string& point) {
  const server::VolatileState* memory = sim::find_furthest(world);
  if (memory == nullptr || point.empty()) return {};
  return script::why_point_is_missed(*memory, revision, limit, point);
}

// A point that the compaction would miss is offered only if a batch limit of 1 makes it reach that point.
FormField compaction_point_field(const sim::World& world, std::int64_t revision) {
  FormField out =
      crash_point_field(failpoint_options("compact"), "Crash that member at", "Do not crash");
  const std::int64_t limit = world.config().settings.compaction.batch;
  for (FormOption& option : std::exchange(out.options, {})) {
    if (!why_missed(world, revision, limit, option.value).empty()) {
      if (!why_missed(world, revision, 1, option.value).empty()) continue;
      option.label += " (in smaller batches)";
    }
    out.options.push_back(std::move(option));
  }
  return out;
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
                  .placeholder = "as it is, or 1 if the crash needs it",
                  .hint = text("The number of records that a compaction visits per backend "
                               "transaction. The cluster's flag is {}.",
                               context.world.config().settings.compaction.batch)}};
  if (needs_restart_for_batch_limit(context)) {
    form.fields.push_back(
        {.name = "restart",
         .label = "Restart the member if it needs another batch size",
         .kind = FieldKind::Toggle,
         .value = "1",
         .hint = "The size is a flag of the server, and this run has already compacted with it"});
  }
  // A partitioned member would never apply the compaction, so being selected does not propose it.
  const std::uint32_t no = context.selected.member;
  const bool is_cut_off =
      no >= 1 && no <= context.world.member_count() && is_partitioned(context.world, no);
  const Ref proposed = is_cut_off ? Ref() : context.selected;
  add_request_fields({context.world, proposed}, form, false);
  form.fields.push_back(compaction_point_field(context.world, revision));
  form.fields.push_back(only_when(
      {.name = "background", .label = "Send only, then step through it", .kind = FieldKind::Toggle},
      "point", {""}));
}

// Returns the batch limit with which the compaction reaches the point.
std::int64_t batch_limit_for(FormReader& read, const std::string& point, std::int64_t revision,
                             std::int64_t present) {
  const auto typed = whole_number<std::int64_t>(read.number("batch", 1));
  const std::string why = why_missed(read.world(), revision, typed.value_or(present), point);
  if (why.empty()) return typed.value_or(present);
  if (typed || !why_missed(read.world(), revision, 1, point).empty()) read.reject("point", why);
  return 1;
}

FormLines compact_lines(FormReader& read) {
  const std::string revision = read.number("revision", 1);
  const std::string point = read.one("point");
  std::string victim = read.one("member");
  if (victim.empty()) victim = text("n{}", default_member(read.world()));
  const std::int64_t present =
      read.world().settings_of(script::member_number(read.world(), victim)).compaction.batch;
  const std::int64_t limit =
      batch_limit_for(read, point, whole_number<std::int64_t>(revision).value_or(0), present);
  FormLines out;
  std::string command = "compact " + revision;
  if (!read.has("restart")) {
    if (limit != present || read.is_on("batch")) command += text(" --batch-limit={}", limit);
  } else if (limit != present) {
    if (!read.is_on("restart"))
      read.reject("batch", text("{} keeps its size of {} until it restarts", victim, present));
    out = {"stop " + victim, text("restart {} --compaction-batch-limit={}", victim, limit),
           "settle election"};
  }
  if (!point.empty()) command += text(" --crash={} --at={}", victim, point);
  out.push_back(request_text(read, command));
  return out;
}

constexpr std::array kKeyForms{
    FormRow{"put", "Put", "Writes a key, which creates a new revision.", "Put", put_fields,
            put_lines},
    FormRow{"get", "Get", "Reads a key or a range of keys.", "Get", get_fields, get_lines},
    FormRow{"delete", "Delete", "Deletes keys, which leaves a tombstone for each.", "Delete",
            delete_fields, delete_lines},
    FormRow{"txn", "Transaction", "Compares a key and runs one of two requests, atomically.",
            "Commit", txn_fields, txn_lines},
    FormRow{"watch", "Watch", "Starts a watcher on a key, a prefix or a range.", "Watch",
            watch_fields, watch_lines},
    FormRow{"compact", "Compact", "Discards the MVCC history before a revision.", "Compact",
            compact_fields, compact_lines},
};

}  // namespace

std::span<const FormRow> key_forms() {
  return kKeyForms;
}

}  // namespace orrery::scene
