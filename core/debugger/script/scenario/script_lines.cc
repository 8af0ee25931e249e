#include "script/scenario/script_lines.h"

#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/syntax/parser.h"
#include "script/scenario/expected_output.h"
#include "script/scenario/own_snapshots.h"

namespace orrery::scenario {
namespace {

constexpr std::string_view kFailsPrefix = "# fails: ";
constexpr std::string_view kFailureReason = "  # why: ";
constexpr std::string_view kStandInSuffix = "  # in its place";

std::size_t source_index(const script::ScriptBlock& block, std::size_t index) {
  if (index == block.commands.size()) return block.source.size();
  return std::min<std::size_t>(block.commands[index].place.line - block.commands.front().place.line,
                               block.source.size());
}

std::string first_line_of(const std::string& lines) {
  return lines.substr(0, lines.find('\n'));
}

void add_comment_lines(const std::vector<std::string>& comments, UserLines& out) {
  for (const std::string& comment : comments)
    out.push_back({.text = std::string(trimmed(comment)), .kind = UserLine::Kind::Comment});
}

bool restores_foreign_snapshot(const script::Command& command, const UserLines& above) {
  const std::string file = snapshot_file_in(command.body, "restore");
  return !file.empty() && std::ranges::none_of(above, [&](const UserLine& line) {
    const auto earlier = command_of(line);
    return earlier && snapshot_file_in(earlier->body, "save") == file;
  });
}

// A script without `cluster` runs on the default one.
Result<void> add_script_command(const script::ScriptBlock& block, std::size_t index,
                                UserLines& out) {
  const script::Command& command = block.commands[index];
  if (restores_foreign_snapshot(command, out))
    return script::fail_at(command.place, "expected a snapshot that an earlier line has saved");
  std::optional<UserLine> line = wait_of_continue(command.body);
  if (const auto kind = kind_of(command.body))
    line = {.text = as_written(block, index), .kind = *kind};
  const bool compares = script::arguments_of(command.body, "expect") != nullptr ||
                        script::arguments_of(command.body, "print") != nullptr;
  if (!line && compares) return {};
  const bool has_cluster = std::ranges::any_of(
      out, [](const UserLine& one) { return one.kind == UserLine::Kind::Cluster; });
  if (!line || (line->kind == UserLine::Kind::Cluster && has_cluster)) {
    return script::fail_at(command.place,
                           "expected one `cluster` and then only requests, faults, waits (run, "
                           "settle, until), `expect`, `always`, `mark` and `print`");
  }
  if (!has_cluster && line->kind != UserLine::Kind::Cluster)
    out.push_back({.text = "cluster 3", .kind = UserLine::Kind::Cluster});
  out.push_back(*std::move(line));
  return {};
}

}  // namespace

std::vector<std::string> comments_above(const script::ScriptBlock& block, std::size_t index) {
  if (index == 0) return block.comments;
  // The lines below these two are their data.
  const script::CommandBody& above = block.commands[index - 1].body;
  const script::Arguments* expect = script::arguments_of(above, "expect");
  if (holds_alternative<script::Ask>(above) || (expect != nullptr && expect->has("output")))
    return {};
  std::vector<std::string> out;
  for (std::size_t at = source_index(block, index - 1) + 1; at < source_index(block, index); ++at) {
    if (trimmed(block.source[at]).starts_with('#')) out.push_back(block.source[at]);
  }
  return out;
}

std::string as_written(const script::ScriptBlock& block, std::size_t index) {
  const script::CommandBody& body = block.commands[index].body;
  const std::size_t at = source_index(block, index);
  std::string meant = script::to_text(body);
  if (at == block.source.size() || block.source[at] == meant) return meant;
  const auto same = script::parse_command_text("", block.source[at]);
  return same && same->body == body ? std::string(trimmed(block.source[at])) : meant;
}

Result<UserLines> lines_of_script(const script::Script& script) {
  if (const auto original = with_failing_lines(script)) return lines_of_script(*original);
  UserLines out;
  for (const script::ScriptBlock& block : script.blocks) {
    for (std::size_t i = 0; i < block.commands.size(); ++i) {
      add_comment_lines(comments_above(block, i), out);
      if (const auto added = add_script_command(block, i, out); !added) return fail(added.error());
      add_comment_lines(expectation_comments(block, i), out);
    }
    add_comment_lines(comments_above(block, block.commands.size()), out);
  }
  add_comment_lines(script.end_comments, out);
  if (std::ranges::all_of(out, &UserLine::is_aside))
    out.push_back({.text = "cluster 3", .kind = UserLine::Kind::Cluster});
  return out;
}

UserLines spelled_as_failing(const UserLine& line, UserLines stand_ins) {
  const auto is_one_line = [](const UserLine& one) { return !one.text.contains('\n'); };
  const bool can_return = is_one_line(line) && std::ranges::all_of(stand_ins, is_one_line);
  for (UserLine& one : stand_ins) {
    if (can_return) one.text += kStandInSuffix;
  }
  const std::string comment = text("{}{}{}{}", can_return ? kFailsPrefix : "# ",
                                   script::with_shell_syntax_quoted(first_line_of(line.text)),
                                   kFailureReason, first_line_of(line.error));
  stand_ins.insert(
      stand_ins.begin(),
      {.text = comment, .kind = UserLine::Kind::Comment, .begin = line.begin, .end = line.begin});
  return stand_ins;
}

// A comment may end in the same words.
bool is_stand_in(const UserLine& line) {
  return !line.is_aside() && line.text.ends_with(kStandInSuffix);
}

std::optional<script::Script> with_failing_lines(const script::Script& script) {
  std::string out;
  bool has_any = false;
  bool is_replaced = false;
  for (const std::string& line : script::line_texts(script::to_text(script))) {
    if (is_replaced && line.ends_with(kStandInSuffix)) continue;
    const std::size_t reason = line.rfind(kFailureReason);
    const auto original =
        line.starts_with(kFailsPrefix) && reason != std::string::npos &&
                reason > kFailsPrefix.size()
            ? parse_line(line.substr(kFailsPrefix.size(), reason - kFailsPrefix.size()))
            : fail(Errc::NotFound);
    is_replaced = original && original->kind != UserLine::Kind::Comment &&
                  original->kind != UserLine::Kind::Cluster;
    has_any = has_any || is_replaced;
    out += (is_replaced ? original->text : line) + "\n";
  }
  auto read = has_any ? script::read_script(script.file, out) : fail(Errc::NotFound);
  return read ? std::optional(*std::move(read)) : std::nullopt;
}

}  // namespace orrery::scenario
