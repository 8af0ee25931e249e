#include "script/scenario/line.h"

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/duration.h"
#include "script/requests/password_hashing.h"

namespace orrery::scenario {
namespace {

std::optional<UserLine::Kind> kind_of_nested(const script::CommandBody& body) {
  const auto inner = script::nested_command(body);
  const auto kind = inner ? kind_of(*inner) : std::nullopt;
  const bool is_plain = kind != UserLine::Kind::Cluster && kind != UserLine::Kind::WaitingFault &&
                        kind < UserLine::Kind::Invariant;
  return is_plain ? kind : std::nullopt;
}

std::optional<UserLine::Kind> kind_of_aside(const script::PlainCommand& command) {
  const std::string_view name = command.row->name;
  if (name == "always" || name == "forget") return UserLine::Kind::Invariant;
  if (name == "mark") return UserLine::Kind::Mark;
  // A variable's value depends on where the line debugger stands.
  if (name == "print" && command.arguments.expression("EXPR").empty()) return std::nullopt;
  if (command.row->group == script::Group::Look || name == "invariants")
    return UserLine::Kind::Look;
  return std::nullopt;
}

}  // namespace

std::optional<UserLine::Kind> kind_of(const script::CommandBody& body) {
  if (holds_alternative<script::Cluster>(body)) return UserLine::Kind::Cluster;
  const auto* plain = get_if<script::PlainCommand>(&body);
  if (plain == nullptr) return std::nullopt;
  const std::string_view name = plain->row->name;
  const script::Arguments& arguments = plain->arguments;
  if (plain->row->group == script::Group::Lab) return std::nullopt;
  if (plain->row->is(script::Trait::Nests)) return kind_of_nested(body);
  if (plain->row->is(script::Trait::Waits)) return UserLine::Kind::Wait;
  if (plain->row->is(script::Trait::Defers)) return UserLine::Kind::WaitingFault;
  if (plain->row->is(script::Trait::Disturbs)) return UserLine::Kind::Fault;
  // What `expect output` compares with is in the lines below it.
  if (name == "expect" && !arguments.has("output")) return UserLine::Kind::Check;
  if (name == "perform" && !arguments.has("N")) return UserLine::Kind::Fault;
  if (name == "snapshot" && arguments.has("restore")) return UserLine::Kind::Fault;
  if (name == "snapshot" && !arguments.has("save")) return std::nullopt;
  if (plain->row->group == script::Group::Fault) return UserLine::Kind::Fault;
  if (plain->row->group == script::Group::Client) return UserLine::Kind::Request;
  return kind_of_aside(*plain);
}

std::string message_of(const Error& error) {
  const auto place = script::place_of(error);
  return place ? error.detail.substr(script::to_text(*place).size() + 2) : error.detail;
}

Result<UserLine> parse_line(const std::string& text) {
  if (!text.contains('\n') && trimmed(text).starts_with('#'))
    return UserLine{.text = std::string(trimmed(text)), .kind = UserLine::Kind::Comment};
  const auto command =
      script::refuse_shell_syntax(script::SourceLine{"line", 1, text}).and_then([&] {
        return script::parse_command_text("line", text);
      });
  if (!command) return fail(Errc::Syntax, message_of(command.error()));
  const auto kind = kind_of(command->body);
  if (!kind) {
    return fail(Errc::InvalidArgument,
                "expected a request, a fault, a wait (run, settle, until), `expect`, `always`, "
                "`mark`, `print` or a comment; a command that steps is no line of a scenario");
  }
  const bool is_one_line = !text.contains('\n');
  return UserLine{.text = is_one_line ? std::string(trimmed(text)) : script::to_text(command->body),
                  .kind = *kind};
}

std::optional<UserLine> wait_of_continue(const script::CommandBody& body) {
  const script::Arguments* arguments = script::arguments_of(body, "continue");
  if (arguments == nullptr || arguments->has("N")) return std::nullopt;
  return UserLine{
      .text = "run " + script::duration_text(arguments->duration("DURATION").value_or(seconds(10))),
      .kind = UserLine::Kind::Wait};
}

Result<script::Command> command_of(const UserLine& line) {
  return script::parse_command_text("line", line.text);
}

std::string name_in(const UserLine& line) {
  if (line.kind != UserLine::Kind::Invariant) return {};
  const auto command = command_of(line);
  const script::Arguments& arguments = get<script::PlainCommand>(command->body).arguments;
  const std::string name = arguments.text("NAME:");
  return name.empty() ? arguments.text("NAME") : name.substr(0, name.size() - 1);
}

bool shows_password(const UserLine& line, const sim::WorldConfig& config) {
  if (config.version < server::Version::V3_5 || !script::names_a_password(line.text)) return false;
  const auto command = command_of(line);
  return command && script::has_trait(command->body, script::Trait::Nests);
}

}  // namespace orrery::scenario
