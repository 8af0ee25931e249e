// Defines the Users and roles form. One submission sends every request that its goal needs, such as creating root and
// enabling auth before the first user gets access, and leaves out those that have been done already.
#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "base/text.h"
#include "gui/scene/actions/forms_parts.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/queries/entry_effects.h"
#include "script/console/shell/shell_operators.h"

namespace orrery::scene {
namespace {

// Longer lists are no use in a menu. The console can revoke any permission.
constexpr std::size_t kMaxPermissionOptions = 200;

struct AccessGrant {
  std::string user;
  std::string password;
  std::string role;
  std::string permission;  // as `role grant-permission` takes it: "read /config/ --prefix"
};

// Collects the commands for the auth store of one world, and tracks what the earlier ones will have created.
class AuthScript {
 public:
  explicit AuthScript(FormReader& read)
      : read_(read), memory_(sim::find_furthest(read.world())), flags_(request_flags(read)) {}

  void send(const std::string& command) { lines_.push_back(command + flags_); }

  // The requests after this one need root's password.
  void enable_auth() {
    if (memory_ != nullptr && memory_->auth.enabled()) return;
    const std::string password = read_.raw("root-password");
    read_.required_word("root-password");
    give_role({.user = "root", .password = password, .role = "root", .permission = {}});
    send("auth enable");
    flags_ += " --user=" + script::argument_word("root:" + password);
  }

  void give_role(const AccessGrant& grant) {
    const std::string user = script::argument_word(grant.user);
    const std::string role = script::argument_word(grant.role);
    if (memory_ == nullptr || !memory_->auth.roles().contains(grant.role))
      send_once("role add " + role);
    if (!grant.permission.empty())
      send(text("role grant-permission {} {}", role, grant.permission));
    if (memory_ == nullptr || !memory_->auth.users().contains(grant.user)) {
      send_once(
          text("user add {} --new-user-password={}", user, script::argument_word(grant.password)));
    }
    if (memory_ == nullptr || !memory_->auth.has_role(grant.user, grant.role)) {
      send_once(text("user grant-role {} {}", user, role));
    }
  }

  FormLines take_lines() { return std::move(lines_); }

 private:
  void send_once(const std::string& command) {
    if (sent_.insert(command).second) send(command);
  }

  FormReader& read_;
  const server::VolatileState* memory_;
  std::string flags_;
  std::set<std::string> sent_;
  FormLines lines_;
};

std::string range_end_argument(BytesView end) {
  if (end.empty()) return "";
  if (end == BytesView("\0", 1)) return " --from-key";
  return " " + script::argument_word(end);
}

std::string revocation_of(const std::string& role, const rpc::Permission& permission) {
  const BytesView end = permission.range_end.view();
  const std::string rest = range_end_argument(end);
  return text("role revoke-permission {} {}{}", script::argument_word(role),
              script::argument_word(permission.key.view()), rest);
}

// Each option's value is the command that removes it.
std::vector<FormOption> removal_options(const auth::AuthStore& store) {
  std::vector<FormOption> out;
  for (const auto& [name, role] : store.roles()) {
    for (const rpc::Permission& one : role.permissions) {
      if (out.size() == kMaxPermissionOptions) break;
      out.push_back({revocation_of(name, one),
                     text("Permission on {} of role {}",
                          range_label(interval_of(one.key, one.range_end)), key_text(name))});
    }
  }
  for (const auto& [name, user] : store.users()) {
    if (name == auth::kRoot) continue;
    const std::string word = script::argument_word(name);
    for (const std::string& role : user.roles) {
      out.push_back({text("user revoke-role {} {}", word, script::argument_word(role)),
                     text("Role {} of user {}", key_text(role), key_text(name))});
    }
    out.push_back({"user delete " + word, "User " + key_text(name)});
  }
  for (const auto& [name, role] : store.roles()) {
    if (name == auth::kRoot) continue;
    out.push_back({"role delete " + script::argument_word(name), "Role " + key_text(name)});
  }
  return out;
}

void add_grant_fields(const FormContext& context, Form& form) {
  for (FormField field : std::vector<FormField>{
           {.name = "user", .label = "User", .value = "bob", .hint = "Created if it is new"},
           {.name = "password",
            .label = "Password, if new",
            .value = std::string(kProposedPassword)},
           {.name = "role",
            .label = "Through role",
            .value = "app",
            .hint = "Created if it is new"},
           choice_field("permission", "May",
                        {{"readwrite", "Read and write"}, {"read", "Read"}, {"write", "Write"}}),
           {.name = "key",
            .label = "Key",
            .value = context.key(),
            .placeholder = "only the role's present keys"},
           {.name = "prefix", .label = "Key is a prefix", .kind = FieldKind::Toggle},
           {.name = "end",
            .label = "Or range end",
            .placeholder = "none",
            .hint = "The first key that is not in the range"}}) {
    form.fields.push_back(only_when(std::move(field), "operation", {"grant"}));
  }
}

void auth_fields(const FormContext& context, Form& form) {
  const server::VolatileState* memory = context.furthest();
  std::vector<FormOption> removals;
  if (memory != nullptr) removals = removal_options(memory->auth);
  std::vector<FormOption> operations;
  if (memory == nullptr || !memory->auth.users().contains("alice")) {
    operations.push_back({"example", "Example: alice reads /config/ and writes /jobs/"});
  }
  operations.push_back({"grant", "Give a user access to keys"});
  if (!removals.empty()) operations.push_back({"remove", "Revoke or delete"});
  operations.push_back(context.has_auth() ? FormOption{"disable", "Disable auth"}
                                          : FormOption{"enable", "Only enable auth"});
  form.fields = {choice_field("operation", "Operation", std::move(operations))};
  add_grant_fields(context, form);
  form.fields.push_back(
      only_when(choice_field("removal", "Remove", std::move(removals)), "operation", {"remove"}));
  if (!context.has_auth()) {
    form.fields.push_back(only_when({.name = "root-password",
                                     .label = "Password of root",
                                     .value = std::string(kProposedPassword),
                                     .hint = "etcd enables auth only if the user root exists"},
                                    "operation", {"example", "grant", "enable"}));
  }
  add_request_fields(context, form, false);
}

AccessGrant grant_in(FormReader& read) {
  for (const char* name : {"user", "password", "role"}) read.required_word(name);
  if (read.raw("user").contains(':')) {
    read.reject("user", "enter a name without a colon");
  }
  const std::string permission = read.one("permission");
  const bool is_prefix = read.is_on("prefix");
  const bool has_keys = read.is_on("key") || is_prefix;
  std::string extent = is_prefix ? " --prefix" : "";
  if (read.is_on("end")) {
    if (is_prefix) read.reject("end", "leave this empty if the key is a prefix");
    read.required_word("key");
    if (read.raw("end") <= read.raw("key"))
      read.reject("end", "enter a key that sorts after the one in the Key field");
    extent = " " + read.word("end");
  }
  return {.user = read.raw("user"),
          .password = read.raw("password"),
          .role = read.raw("role"),
          .permission = has_keys ? text("{} {}{}", permission, read.word("key"), extent) : ""};
}

FormLines auth_lines(FormReader& read) {
  const std::string operation = read.one("operation");
  if (operation == "remove") return {request_text(read, read.one("removal"))};
  if (operation == "disable") return {request_text(read, "auth disable")};
  AuthScript script(read);
  if (read.error()) return {};
  script.enable_auth();
  if (operation == "grant") script.give_role(grant_in(read));
  if (operation == "example") {
    const std::string password(kProposedPassword);
    script.give_role({"alice", password, "reader", "read /config/ --prefix"});
    script.give_role({"alice", password, "worker", "readwrite /jobs/ --prefix"});
  }
  FormLines out = script.take_lines();
  if (out.empty()) read.reject("key", "enter a key, because the user already has this role");
  // Lets every member apply the changes and commit its backend.
  if (operation == "example") out.emplace_back("run 200ms");
  return out;
}

constexpr std::array kAuthForms{
    FormRow{"auth", "Users and roles",
            "A user has roles, and a role may read or write ranges of keys.", "Apply", auth_fields,
            auth_lines},
};

}  // namespace

std::span<const FormRow> auth_forms() {
  return kAuthForms;
}

}  // namespace orrery::scene
