#include "script/scenario/line.h"

#include <algorithm>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/password_hashing.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/duration.h"

namespace orrery::scenario {
namespace {

std::optional<UserLine::Kind> kind_of_nested(const script::Arguments& arguments) {
  std::string line = arguments.text("TEXT");
  std::ranges::replace(line, '%', '1');
  const auto inner = script::parse_command_text("", line);
  const auto kind = inner ? kind_of(inner->body) : std::nullopt;
  return kind == UserLine::Kind::Cluster || kind == UserLine::Kind::WaitingFault ? std::nullopt
                                                                                 : kind;
}

bool only_looks(const script::CommandBody& body) {
  const auto* plain = get_if<script::PlainCommand>(&body);
  return plain != nullptr &&
         (plain->row->group == script::Group::Look || plain->row->name == "expect");
}

std::string first_text(const script::Outcome& outcome, script::Piece::Kind kind) {
  const auto found = std::ranges::find(outcome.pieces, kind, &script::Piece::kind);
  return found == outcome.pieces.end() ? "" : found->text.substr(0, found->text.find('\n'));
}

std::string as_written(const script::ScriptBlock& block, const script::Command& command) {
  const script::CommandBody& body = command.body;
  const std::size_t at = command.place.line - block.commands.front().place.line;
  const auto same = at < block.source.size() ? script::parse_command_text("", block.source[at])
                                             : fail(Errc::NotFound);
  return same && same->body == body ? std::string(trimmed(block.source[at]))
                                    : script::to_text(body);
}

// "leader is n3", from the line as it was meant and as it ran.
std::string leader_remark(const std::string& meant, const std::string& ran) {
  const std::size_t at = meant.find("leader");
  if (at == std::string::npos || ran.size() < at + 2 || ran[at] != 'n') return {};
  return ran.compare(0, at, meant, 0, at) == 0 ? "leader is " + ran.substr(at, 2) : "";
}

}  // namespace

std::optional<UserLine::Kind> kind_of(const script::CommandBody& body) {
  if (holds_alternative<script::Cluster>(body)) return UserLine::Kind::Cluster;
  const auto* plain = get_if<script::PlainCommand>(&body);
  if (plain == nullptr) return std::nullopt;
  const std::string_view name = plain->row->name;
  const script::Arguments& arguments = plain->arguments;
  if (name == "repeat" || name == "quietly") return kind_of_nested(arguments);
  if (name == "run" || name == "settle" || name == "until") return UserLine::Kind::Wait;
  if (name == "when") return UserLine::Kind::WaitingFault;
  if (name == "pause" || name == "resume") return UserLine::Kind::Fault;
  if (name == "expect" && arguments.has("ASSERTION")) return UserLine::Kind::Check;
  if (name == "perform" && !arguments.has("N")) return UserLine::Kind::Fault;
  if (name == "snapshot" && !arguments.has("save")) return std::nullopt;
  if (plain->row->group == script::Group::Fault) return UserLine::Kind::Fault;
  if (plain->row->group == script::Group::Client) return UserLine::Kind::Request;
  return std::nullopt;
}

std::string message_of(const Error& error) {
  const auto place = script::place_of(error);
  return place ? error.detail.substr(script::to_text(*place).size() + 2) : error.detail;
}

Result<UserLine> parse_line(const std::string& text) {
  const auto command =
      script::refuse_shell_syntax(script::SourceLine{"line", 1, text}).and_then([&] {
        return script::parse_command_text("line", text);
      });
  if (!command) return fail(Errc::Syntax, message_of(command.error()));
  const auto kind = kind_of(command->body);
  if (!kind) {
    return fail(Errc::InvalidArgument,
                "expected a request, a fault, a wait (run, settle, until) or `expect`; a command "
                "that steps or looks around is no line of a scenario");
  }
  const bool is_one_line = text.find('\n') == std::string::npos;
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

Result<UserLines> lines_of_script(const script::Script& script) {
  UserLines out{{.text = "cluster 3", .kind = UserLine::Kind::Cluster}};
  bool is_first = true;
  for (const script::ScriptBlock& block : script.blocks) {
    for (const script::Command& command : block.commands) {
      const auto kind = kind_of(command.body);
      const auto wait = wait_of_continue(command.body);
      if (wait) out.push_back(*wait);
      is_first = is_first && !wait;
      if (wait || (!kind && only_looks(command.body))) continue;
      if (!kind || (kind == UserLine::Kind::Cluster && !is_first)) {
        return script::fail_at(command.place,
                               "expected one `cluster` and then only requests, faults, waits (run, "
                               "settle, until) and `expect`");
      }
      if (kind == UserLine::Kind::Cluster) out.clear();
      out.push_back({.text = as_written(block, command), .kind = *kind});
      is_first = false;
    }
  }
  return out;
}

void note_outcome(UserLine& line, const script::CommandBody& body, const script::Interpreter& run,
                  const script::Outcome& outcome) {
  const sim::Timeline& timeline = run.timeline();
  line.end = timeline.position();
  line.error = outcome.error ? message_of(*outcome.error) : "";
  line.remark.clear();
  line.is_recorded = false;
  const std::string meant = script::to_text(body);
  if (line.kind == UserLine::Kind::WaitingFault) line.armed = meant;
  if (line.end == line.begin) {
    if (line.kind == UserLine::Kind::Fault)
      line.remark = first_text(outcome, script::Piece::Kind::Note);
    if (line.kind == UserLine::Kind::Request && line.error.empty())
      line.error = first_text(outcome, script::Piece::Kind::Error);
    return;
  }
  const sim::CommandMark& mark = timeline.branches()[timeline.branch()].commands.back();
  if (mark.at != line.begin) return;
  // The timeline has the password's hash, and so must everything else that is saved.
  if (mark.line != meant && script::names_a_password(meant)) line.text = mark.line;
  line.remark = leader_remark(meant, mark.line);
  const auto* plain = get_if<script::PlainCommand>(&body);
  line.is_recorded = (mark.line == meant || mark.line == line.text) && line.error.empty() &&
                     plain != nullptr && !plain->arguments.has("PERIOD");
}

}  // namespace orrery::scenario
