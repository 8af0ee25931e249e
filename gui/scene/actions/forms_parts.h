// Declares what the forms are built from: the reader that validates submitted values, the fields that several forms
// share, and the row that defines one form.
//   in: forms_parts.cc, and each group of forms in its own forms_*.cc
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "gui/scene/actions/forms.h"
#include "sim/world_lookups.h"

namespace orrery::scene {

using FieldKind = FormField::Kind;
using FormLines = std::vector<std::string>;

inline constexpr std::int64_t kAnyNumber = std::numeric_limits<std::int64_t>::max();
// The auth form proposes this password, and every client form proposes it in turn once auth is enabled.
inline constexpr std::string_view kProposedPassword = "secret";

// Reads the values of one submission. It keeps the first error, so a command can be written as one expression.
class FormReader {
 public:
  FormReader(const Form& form, const FormValues& values) : form_(form), values_(values) {}

  const sim::World& world() const { return *form_.world; }
  // requires: the form has this field
  const FormField& field(std::string_view name) const;

  // Whether the form has this field, and it applies.
  bool has(std::string_view name) const;
  // Empty if the form has no such field or the field does not apply.
  std::string raw(std::string_view name) const;
  bool is_on(std::string_view name) const { return !raw(name).empty(); }
  // Quoted as one word of a command.
  std::string word(std::string_view name) const;
  std::string required_word(std::string_view name);
  // Empty if an optional number was left out.
  std::string number(std::string_view name, std::int64_t least,
                     std::int64_t max_value = kAnyNumber);
  // Option values go into the command unquoted, so nothing but an option may pass.
  std::string one(std::string_view name);
  // In the order of the options, without duplicates.
  std::vector<std::string> many(std::string_view name);

  void reject(std::string_view name, std::string_view why);
  const std::optional<Error>& error() const { return error_; }

 private:
  void check_option(std::string_view name, std::string_view value);

  const Form& form_;
  const FormValues& values_;
  std::optional<Error> error_;
};

// What the defaults are taken from.
struct FormContext {
  const sim::World& world;
  const Ref& selected;
  const sim::Timeline* run = nullptr;  // may be null

  const server::VolatileState* furthest() const { return sim::find_furthest(world); }
  std::int64_t revision() const {
    return furthest() == nullptr ? 1 : furthest()->store.current_revision();
  }
  bool has_auth() const { return furthest() != nullptr && furthest()->auth.enabled(); }
  bool is_revision_selected() const { return selected.kind == Ref::Kind::Revision; }
  // The selected key, else "hello" if it exists or the store is empty, else the store's first key.
  std::string key() const;
};

struct FormRow {
  std::string_view id;
  const char* title;
  const char* summary;
  const char* submit;
  void (*add_fields)(const FormContext& context, Form& form);
  FormLines (*lines)(FormReader& read);
};

std::span<const FormRow> cluster_forms();
std::span<const FormRow> key_forms();
std::span<const FormRow> service_forms();
std::span<const FormRow> auth_forms();
std::span<const FormRow> fault_forms();

// " --name=value", or nothing for an empty value.
std::string optional_flag(std::string_view name, const std::string& value);

// A list whose default is its first option.
FormField choice_field(std::string name, std::string label, std::vector<FormOption> options);
FormField only_when(FormField field, std::string name, std::vector<std::string> values);

enum class MemberState : std::uint8_t { Any, Up, Down };

// "n2", labeled "n2 (leader)".
FormOption member_option(const sim::World& world, std::uint32_t no);
// The default is the selected member, else the leader, else the first option.
FormField member_field(const FormContext& context, MemberState required_state);
// The leases that exist, by name, the selected one first and then the newest.
std::vector<FormOption> lease_options(const FormContext& context);

// Offers the first `count` clients.
FormField client_field(std::uint32_t count);
// "as c2: ", or nothing for the first client.
std::string client_prefix(FormReader& read);
// Adds the endpoint, the user if auth is enabled, and optionally whether to wait for the response.
void add_request_fields(const FormContext& context, Form& form, bool may_step);
// " --endpoints=n1 --user=alice:secret"
std::string request_flags(FormReader& read);
std::string request_text(FormReader& read, const std::string& command);

// `none` labels the default, which precedes the options.
FormField crash_point_field(const std::vector<FormOption>& options, std::string label,
                            std::string none);
// When a fault ends by itself. By default it does not.
FormField duration_field(std::string name, std::string label);
// " for 2s", or nothing.
std::string duration_suffix(FormReader& read, std::string_view name);
FormField etcd_flags_field();
std::string etcd_flags_text(FormReader& read);

}  // namespace orrery::scene
