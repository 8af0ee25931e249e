#include "gui/scene/actions/forms_parts.h"

#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/actions/form_memory.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/queries/member_status.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/scanner.h"
#include "sim/world_lookups.h"
#include "trace/lease_names.h"

namespace orrery::scene {
namespace {

FormField login_field(const FormContext& context) {
  FormField out{.name = "login", .label = "As user", .kind = FieldKind::One, .value = "root"};
  for (const auto& [name, user] : context.furthest()->auth.users()) {
    out.options.push_back(
        {name, key_text(name),
         user.roles.empty() ? "Has no role" : "Roles: " + key_text(joined(user.roles, ", "))});
  }
  out.options.push_back({"", "No user (anonymous)"});
  return out;
}

}  // namespace

const FormField& FormReader::field(std::string_view name) const {
  return *std::ranges::find(form_.fields, name, &FormField::name);
}

bool FormReader::has(std::string_view name) const {
  const auto found = std::ranges::find(form_.fields, name, &FormField::name);
  return found != form_.fields.end() && field_applies(form_, *found, values_);
}

std::string FormReader::raw(std::string_view name) const {
  if (!has(name)) return {};
  const auto given = values_.find(name);
  return given == values_.end() ? field(name).value : given->second;
}

std::string FormReader::word(std::string_view name) const {
  return script::argument_word(raw(name));
}

std::string FormReader::required_word(std::string_view name) {
  if (raw(name).empty()) reject(name, "enter a value");
  return word(name);
}

std::string FormReader::number(std::string_view name, std::int64_t least, std::int64_t max_value) {
  const std::string typed(trimmed(raw(name)));
  if (typed.empty() && !field(name).placeholder.empty()) return {};
  const auto value = whole_number<std::int64_t>(typed);
  if (value && *value >= least && *value <= max_value) return std::to_string(*value);
  reject(name, max_value == kAnyNumber
                   ? text("enter a whole number, {} or more", least)
                   : text("enter a whole number from {} to {}", least, max_value));
  return {};
}

std::string FormReader::one(std::string_view name) {
  std::string value = raw(name);
  if (has(name)) check_option(name, value);
  return value;
}

std::vector<std::string> FormReader::many(std::string_view name) {
  const std::string value = raw(name);
  const auto chosen = split_fields(value, ",");
  for (const std::string_view each : chosen) check_option(name, each);
  std::vector<std::string> out;
  for (const FormOption& option : field(name).options) {
    if (std::ranges::find(chosen, option.value) != chosen.end()) out.push_back(option.value);
  }
  return out;
}

void FormReader::reject(std::string_view name, std::string_view why) {
  if (!error_) error_ = Error{Errc::InvalidArgument, text("{}: {}", field(name).label, why)};
}

void FormReader::check_option(std::string_view name, std::string_view value) {
  const auto& options = field(name).options;
  if (std::ranges::find(options, value, &FormOption::value) != options.end()) return;
  reject(name, options.empty() ? "there is none to choose" : "choose one of the listed options");
}

std::string FormContext::key() const {
  if (is_revision_selected() && !selected.text.empty()) return selected.text;
  if (furthest() == nullptr) return "hello";
  const mvcc::TreeIndex::Map& keys = furthest()->store.index().keys();
  const Blob default_key("hello");
  const auto found = keys.lower_bound(mvcc::KeyQuery(default_key));
  const bool has_default = found != keys.end() && found->first.view() == default_key.view();
  return std::string(has_default || keys.empty() ? default_key.view() : keys.begin()->first.view());
}

std::string optional_flag(std::string_view name, const std::string& value) {
  return value.empty() ? std::string() : text(" --{}={}", name, value);
}

FormField choice_field(std::string name, std::string label, std::vector<FormOption> options) {
  return {.name = std::move(name),
          .label = std::move(label),
          .kind = FieldKind::One,
          .value = options.empty() ? "" : options.front().value,
          .options = std::move(options)};
}

FormField only_when(FormField field, std::string name, std::vector<std::string> values) {
  field.depends_on = std::move(name);
  field.depends_values = std::move(values);
  return field;
}

FormOption member_option(const sim::World& world, std::uint32_t no) {
  const std::string name = script::member_text(no);
  const server::VolatileState* memory = sim::find_running(world, no);
  std::vector<std::string> states;
  if (memory == nullptr) states.emplace_back("down");
  if (no == sim::leader_number(world)) states.emplace_back("leader");
  if (memory != nullptr && memory->membership.is_learner(world.member(no).id())) {
    states.emplace_back("learner");
  }
  if (memory != nullptr && is_partitioned(world, no)) states.emplace_back("partitioned");
  return {name, states.empty() ? name : text("{} ({})", name, joined(states, ", "))};
}

FormField member_field(const FormContext& context, MemberState required_state) {
  std::vector<FormOption> options;
  for (std::uint32_t no = 1; no <= context.world.member_count(); ++no) {
    const bool is_up = context.world.member(no).up();
    if (required_state != MemberState::Any && is_up != (required_state == MemberState::Up))
      continue;
    options.push_back(member_option(context.world, no));
  }
  FormField out = choice_field("member", "Member", std::move(options));
  for (const std::uint32_t no : {sim::leader_number(context.world), context.selected.member}) {
    const std::string name = text("n{}", no);
    if (std::ranges::find(out.options, name, &FormOption::value) != out.options.end()) {
      out.value = name;
    }
  }
  return out;
}

std::vector<FormOption> lease_options(const FormContext& context) {
  std::vector<FormOption> out;
  if (context.furthest() == nullptr) return out;
  const trace::LeaseNames names(context.world);
  for (const auto& [id, lease] : context.furthest()->lessor.leases()) {
    const std::string name = names.name_of(id);
    out.push_back({name,
                   text("{} (TTL {} s, {})", name, lease.ttl, counted(lease.keys.size(), "key")),
                   text("ID {:x}", id.value())});
  }
  const std::string selected =
      context.selected.kind == Ref::Kind::Lease
          ? names.name_of(LeaseId(static_cast<std::int64_t>(context.selected.number)))
          : "";
  std::ranges::sort(out, std::greater(), [&](const FormOption& one) {
    return std::tuple(one.value == selected, one.value.size(), std::string_view(one.value));
  });
  return out;
}

FormField client_field(std::uint32_t count) {
  std::vector<FormOption> clients;
  for (std::uint32_t no = 1; no <= count; ++no)
    clients.push_back({text("c{}", no), text("c{}", no)});
  return choice_field("client", "Client", std::move(clients));
}

void add_request_fields(const FormContext& context, Form& form, bool may_step) {
  FormField endpoint = member_field(context, MemberState::Up);
  endpoint.label = kEndpointLabel;
  if (!endpoint.options.empty())
    endpoint.options.insert(endpoint.options.begin(), {"", "any, as the client chooses"});
  // A client that may choose tries n1 first, and would time out there.
  if (context.selected.member == 0 && !is_partitioned(context.world, 1)) endpoint.value.clear();
  form.fields.push_back(std::move(endpoint));
  if (context.has_auth()) {
    form.fields.push_back(login_field(context));
    form.fields.push_back({.name = "login-password",
                           .label = "With password",
                           .value = std::string(kProposedPassword)});
  }
  if (!may_step) return;
  std::uint32_t unused = 2;
  while (context.world.clients().contains(unused)) ++unused;
  form.fields.push_back(client_field(unused));
  form.fields.push_back({.name = "background",
                         .label = "Send only, then step through it",
                         .kind = FieldKind::Toggle,
                         .hint = "Otherwise the cluster runs until the client has its response"});
}

std::string request_flags(FormReader& read) {
  const std::string member = read.one("member");
  std::string out = member.empty() ? "" : " --endpoints=" + member;
  const std::string user = read.one("login");
  if (user.empty()) return out;
  if (user.contains(':')) {
    read.reject("login", "etcdctl cannot log in as a user whose name contains a colon");
  }
  return out + " --user=" + script::argument_word(user + ":" + read.raw("login-password"));
}

std::string client_prefix(FormReader& read) {
  const std::string client = read.one("client");
  return client.empty() || client == "c1" ? "" : "as " + client + ": ";
}

std::string request_text(FormReader& read, const std::string& command) {
  return client_prefix(read) + command + request_flags(read) +
         (read.is_on("background") ? " &" : "");
}

FormField crash_point_field(const std::vector<FormOption>& options, std::string label,
                            std::string none) {
  FormField out{.name = "point",
                .label = std::move(label),
                .kind = FieldKind::One,
                .options = {{"", std::move(none)}},
                .hint = "The cluster runs until the member reaches the selected etcd failpoint"};
  out.options.insert(out.options.end(), options.begin(), options.end());
  return out;
}

FormField duration_field(std::string name, std::string label) {
  std::vector<FormOption> options{{"", "When I say so"}, {"500ms", "After 500 ms"}};
  for (const int seconds : {1, 2, 3, 5, 10, 30})
    options.push_back({text("{}s", seconds), text("After {} s", seconds)});
  FormField out = choice_field(std::move(name), std::move(label), std::move(options));
  out.hint = "For another duration, edit the line in Scenario afterward";
  return out;
}

std::string duration_suffix(FormReader& read, std::string_view name) {
  const std::string duration = read.one(name);
  return duration.empty() ? "" : " for " + duration;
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

}  // namespace orrery::scene
