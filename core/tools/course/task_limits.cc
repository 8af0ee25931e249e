#include "course/task_limits.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/rewind_rule.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/command_tokens.h"

namespace orrery::course {

namespace {

// The command that the line is: "put" of "as c2: put hello world1".
const script::CommandRow* command_in(std::string_view line) {
  while (!line.empty()) {
    const std::size_t end = std::min(line.find(' '), line.size());
    const std::string_view word = line.substr(0, end);
    const bool is_before = word == "quietly" || word == "as" || word.ends_with(':');
    if (!is_before) return script::find_command(word);
    line.remove_prefix(std::min(end + 1, line.size()));
    if (word != "as") continue;
    line.remove_prefix(std::min(line.find(' '), line.size() - 1) + 1);
  }
  return nullptr;
}

// Whether the line only reads or watches.
bool only_reads(const script::CommandRow& row, const std::string& line) {
  if (row.is(script::Trait::OnlyReads)) return true;
  if (row.name == "txn") {
    return std::ranges::none_of(split_fields(line, " ;\n"), [](std::string_view word) {
      return is_one_of(word, {"put", "del", "delete"});
    });
  }
  const auto command = script::parse_command_text("", line);
  const auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
  constexpr std::array kReads{"get", "list", "status", "timetolive", "save"};
  return plain != nullptr &&
         std::ranges::any_of(kReads, [&](const char* one) { return plain->arguments.has(one); });
}

bool is_operation(const script::CommandRow& row, const std::string& line) {
  return row.group == script::Group::Fault ||
         (row.group == script::Group::Client && !only_reads(row, line));
}

bool counts_toward(const std::string& what, const std::string& line, TaskRule rule) {
  const script::CommandRow* row = command_in(line);
  if (row == nullptr) return false;
  if (what == "operations") return is_operation(*row, line);
  return row->name == what || (rule == TaskRule::AllEffects && line.contains(text(" --{}=", what)));
}

// `words` is a line. In a command that carries another, such as `repeat 3 crash n1`, any word may be a command.
bool uses(const std::vector<std::string_view>& words, bool carries_command, std::string_view what) {
  if (what.starts_with("--")) {
    return std::ranges::any_of(
        words, [&](std::string_view word) { return word.substr(0, word.find('=')) == what; });
  }
  // `compact --crash=n1` crashes a member too.
  const auto is_its_flag = [&](std::string_view word) {
    return word.starts_with(text("--{}=", what));
  };
  return std::ranges::any_of(words, is_its_flag) ||
         std::any_of(words.begin(), carries_command ? words.end() : words.begin() + 1,
                     [&](std::string_view word) {
                       return script::find_command(word) == script::find_command(what);
                     });
}

// `what` is a command and its subcommand, such as "lease revoke".
bool uses_subcommand(const script::CommandBody& body, bool carries_command, std::string_view what) {
  const std::size_t space = what.find(' ');
  const script::CommandRow* row = script::find_command(what.substr(0, space));
  const std::string_view subcommand = what.substr(space + 1);
  const auto* plain = get_if<script::PlainCommand>(&body);
  if (plain != nullptr && plain->row == row) return plain->arguments.has(subcommand);
  const std::string line = script::to_text(body);
  const std::vector<std::string_view> words = split_fields(line, " \"'");
  const auto command = std::ranges::find_if(
      words, [&](std::string_view word) { return script::find_command(word) == row; });
  return (carries_command || command == words.begin()) &&
         std::find(command, words.end(), subcommand) != words.end();
}

}  // namespace

std::string to_text(const Limit& limit) {
  if (limit.what == "operations") return text("At most {}", count_text(limit.maximum, "operation"));
  if (limit.maximum == 0) return text("No `{}`", limit.what);
  return text("`{}` at most {}", limit.what,
              limit.maximum == 1 ? "once" : text("{} times", limit.maximum));
}

Result<void> check_allowed(const script::CommandBody& body,
                           const std::vector<std::string>& forbidden) {
  if (forbidden.empty() || script::arguments_of(body, "answer") != nullptr) return {};
  const auto* plain = get_if<script::PlainCommand>(&body);
  const bool carries_command = plain != nullptr && !plain->row->is_call &&
                               (plain->arguments.has("TEXT") || plain->arguments.has("ACTION"));
  const std::string line = script::to_text(body);
  const std::vector<std::string_view> words = split_fields(line);
  for (const std::string& what : forbidden) {
    if (what == kRewind) continue;
    const bool is_used = !what.contains(' ') ? uses(words, carries_command, what)
                                             : uses_subcommand(body, carries_command, what);
    if (!is_used) continue;
    return fail(Errc::InvalidState,
                text("this task does not allow `{}`; reach the goal in another way", what));
  }
  return {};
}

Result<void> check_effects_allowed(const script::CommandBody& body,
                                   const std::vector<std::string>& forbidden) {
  const auto* plain = get_if<script::PlainCommand>(&body);
  if (plain == nullptr || forbidden.empty()) return {};
  const script::Arguments& arguments = plain->arguments;
  if (plain->row->is(script::Trait::Nests)) {
    const auto inner = script::parse_command_text("", arguments.text("TEXT"));
    return inner ? check_effects_allowed(inner->body, forbidden) : Result<void>();
  }
  if (plain->row->name == "find" && arguments.count("N", 0) > 0)
    return check_allowed(script::parse_command_text("", "crash n1")->body, forbidden);
  if (plain->row->is(script::Trait::Defers)) {
    const auto condition = script::condition_of(arguments);
    return condition ? check_effects_allowed(condition->fault, forbidden) : Result<void>();
  }
  const auto undoing = arguments.has("PERIOD") ? script::undoing_of(*plain) : std::nullopt;
  return undoing ? check_allowed(*undoing, forbidden) : Result<void>();
}

std::vector<sim::CommandMark> lines_since(const script::Interpreter& run, std::size_t from,
                                          TaskRule rule) {
  const sim::Timeline& timeline = run.timeline();
  std::vector<sim::CommandMark> out;
  std::size_t end = timeline.position();
  const auto take = [&](std::size_t at, const std::string& line) {
    if (at >= from && at < end) out.push_back({at, line});
  };
  for (const script::FiredFault& fault : run.conditions().fired(timeline, end)) {
    if (rule == TaskRule::AllEffects && fault.error.empty()) take(fault.at, fault.line);
  }
  for (sim::BranchId id = timeline.branch();; id = timeline.branches()[id].parent) {
    const sim::Branch& branch = timeline.branches()[id];
    for (const sim::CommandMark& mark : branch.commands) take(mark.at, mark.line);
    if (branch.parent == id || branch.fork <= from) break;
    end = std::min(end, branch.fork);
  }
  std::ranges::sort(out, {}, &sim::CommandMark::at);
  return out;
}

std::string over_limit(const Limit& limit, const script::Interpreter& run, std::size_t from,
                       TaskRule rule) {
  const auto count = static_cast<std::uint64_t>(std::ranges::count_if(
      lines_since(run, from, rule),
      [&](const sim::CommandMark& one) { return counts_toward(limit.what, one.line, rule); }));
  if (count <= limit.maximum) return {};
  const std::string what = limit.what == "operations" ? text("{} operations", count)
                                                      : text("`{}` {} times", limit.what, count);
  return text("You used {}, but the task allows at most {}.", what, limit.maximum);
}

}  // namespace orrery::course
