#include "sim/linearizability/porcupine.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::linearizability {
namespace {

const Edn& field_of(const Edn& map, std::string_view name) {
  static const Edn missing;
  const Edn* const found = map.kind == Edn::Kind::Map ? map.find(name) : nullptr;
  return found == nullptr ? missing : *found;
}

Result<void> check_fields(const Edn& map, std::string_view where,
                          std::initializer_list<std::string_view> known) {
  for (std::size_t i = 0; map.kind == Edn::Kind::Map && i < map.items.size(); i += 2) {
    const std::string name = normalized_name(map.items[i].text);
    const auto is_it = [&](std::string_view one) { return normalized_name(one) == name; };
    if (std::ranges::any_of(known, is_it)) continue;
    return fail(
        Errc::Corrupt,
        text("{} has the unknown field {}, which could change the verdict; expected only {}", where,
             excerpt(map.items[i].text),
             joined(std::vector<std::string>(known.begin(), known.end()), ", ")));
  }
  return {};
}

// Returns nothing if the field is missing or null.
Result<std::optional<std::int64_t>> integer_field(const Edn& map, std::string_view name) {
  const Edn& field = field_of(map, name);
  if (field.kind == Edn::Kind::Nil) return std::nullopt;
  if (const auto number = whole_number<std::int64_t>(field.text)) return number;
  return fail(Errc::Corrupt,
              text("expected an integer for {}, found {}", name, excerpt(to_text(field))));
}

// Both models number their operations: 0 get, 1 put, 2 append.
std::string name_of_op(const Edn& op) {
  constexpr std::array kNames{"get", "put", "append"};
  const auto number = op.text.starts_with('-') ? std::nullopt : whole_number<std::int64_t>(op.text);
  const bool is_known = number && *number < std::ssize(kNames);
  return is_known ? kNames[static_cast<std::size_t>(*number)] : normalized_name(op.text);
}

Result<ClientEvent> call_of(const Edn& operation) {
  const Edn& input = field_of(operation, "Input");
  const Edn& op = field_of(input, "Op");
  if (op.kind == Edn::Kind::Nil) {
    return fail(Errc::Corrupt,
                "the Porcupine operation has no Input.Op field; expected an Input with Op (get, "
                "put, append or 0, 1, 2), Key and Value, and an Output with Value");
  }
  auto known = check_fields(input, "Input", {"Op", "Key", "Value", "Version"});
  if (known) {
    known =
        check_fields(operation, "the operation",
                     {"ClientId", "client_id", "Input", "Call", "Output", "Return", "Metadata"});
  }
  if (!known) return fail(known.error());
  const auto client =
      integer_field(operation, operation.find("client_id") != nullptr ? "client_id" : "ClientId");
  const auto version = integer_field(input, "Version");
  if (!client || !version) return fail(client ? version.error() : client.error());
  ClientEvent out{.process = client->value_or(0), .what = name_of_op(op)};
  if (const Edn* const key = input.find("Key")) out.key = to_text(*key);
  out.value = field_of(input, "Value");
  out.has_value = input.find("Value") != nullptr;
  if (out.what == "put" || out.what == "write") {
    out.version = *version;
  } else if (version->value_or(0) != 0) {
    return fail(Errc::Corrupt,
                text("only a put can have a Version field, but this operation is a {}", out.what));
  }
  return out;
}

// Interprets the Err of 6.5840's replies.
Result<void> apply_error(std::string_view error, bool is_conditional, ClientEvent& event) {
  if (error.empty() || error == "OK") return {};
  if (error == "ErrNoKey" && (event.is_read() || is_conditional)) {
    event.value = {};
    event.has_value = true;
    event.version = 0;
    event.saw_another = is_conditional;
    if (is_conditional) event.type = ClientEvent::Type::Fail;
  } else if (error == "ErrVersion" && is_conditional) {
    event.type = ClientEvent::Type::Fail;
    event.saw_another = true;
  } else if (error == "ErrMaybe") {
    event.type = ClientEvent::Type::Info;
    event.is_over = is_conditional;
  } else {
    return fail(Errc::Corrupt,
                text("a {} in the history has the unexpected result {}, so the checker cannot tell "
                     "whether it took effect. Expected OK, ErrMaybe, ErrNoKey (for a get) or "
                     "ErrVersion (for a put that has a Version field)",
                     event.what, excerpt(error)));
  }
  return {};
}

Result<ClientEvent> return_of(const Edn& operation, ClientEvent event) {
  const Edn& output = field_of(operation, "Output");
  const auto known = check_fields(output, "Output", {"Value", "Version", "Err", "Error"});
  if (!known) return fail(known.error());
  const auto version = integer_field(output, "Version");
  if (!version) return fail(version.error());
  const bool is_conditional = event.version.has_value();
  event.type = ClientEvent::Type::Ok;
  event.value = output.kind == Edn::Kind::Map ? field_of(output, "Value") : output;
  event.has_value = output.kind == Edn::Kind::Map ? output.find("Value") != nullptr
                                                  : operation.find("Output") != nullptr;
  // Go writes 0 for a version that the test did not fill in.
  event.version = version->value_or(0) == 0 ? std::nullopt : *version;
  const bool is_bare = output.kind != Edn::Kind::Map && !output.text.empty();
  const bool says_false = event.value.kind == Edn::Kind::Word && event.value.text == "false";
  if (!event.is_read() && (is_bare || says_false)) {
    return fail(Errc::Corrupt, text("cannot tell whether a {} operation took effect, because its "
                                    "Output field has the unrecognized value {}",
                                    event.what, excerpt(to_text(output))));
  }
  const Edn& error = field_of(output, output.find("Err") != nullptr ? "Err" : "Error");
  const auto applied =
      apply_error(error.is_many() ? to_text(error) : error.text, is_conditional, event);
  if (!applied) return fail(applied.error());
  return event;
}

}  // namespace

bool is_porcupine_operation(const Edn& form) {
  return form.find("Call") != nullptr && form.find("Input") != nullptr;
}

Result<void> append_porcupine_events(std::vector<TimedEvent>& all, const Edn& operation) {
  constexpr std::int64_t kNever = -1;
  auto call = call_of(operation);
  if (!call) return fail(call.error());
  const auto from = integer_field(operation, "Call");
  const auto to = integer_field(operation, "Return");
  if (!from || !to) return fail(from ? to.error() : from.error());
  if (!*from) {
    return fail(Errc::Corrupt,
                "the Porcupine operation has no Call field, which must give its invocation time");
  }
  call->operation = all.size() + 1;
  all.push_back({.time = **from, .event = *call});
  // Go writes an empty Output for an operation that is still pending.
  if (!*to && !field_of(field_of(operation, "Output"), "Value").text.empty()) {
    return fail(Errc::Corrupt,
                "the Porcupine operation has an Output.Value but no Return field; expected the "
                "time of its response, or -1 if it never returned");
  }
  if (to->value_or(kNever) == kNever) return {};
  if (**to < **from) {
    return fail(Errc::Corrupt, text("the operation's Return time {} is before its Call time {}; "
                                    "omit Return if the operation never returned",
                                    **to, **from));
  }
  auto response = return_of(operation, std::move(*call));
  if (!response) return fail(response.error());
  all.push_back({.time = **to, .event = std::move(*response)});
  return {};
}

}  // namespace orrery::linearizability
