// Formats commands as lines that parse back to the same commands.
#include <algorithm>

#include "base/assert.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/as_etcdctl.h"
#include "script/console/syntax/command.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/txn_text.h"
#include "script/language/text/placeholders.h"
#include "sim/external_node/go_raft.h"

namespace orrery::script {

namespace {

// -- a row and its arguments

// Removes default arguments: " phase" and " 1" from " phase 1" if the row's defaults are "phase|1".
void leave_out(std::string& command_text, std::string_view default_value) {
  for (const std::string_view word : split_fields(default_value, "|")) {
    const std::string one = " " + std::string(word);
    const std::size_t at = (command_text + " ").find(one + " ");
    if (at != std::string::npos) command_text.erase(at, one.size());
  }
}

// Formats a placeholder's value, or a keyword as itself.
std::string argument_text(const Capture& one) {
  if (!one.expression.empty()) return to_text(one.expression);
  if (one.name == one.text) return one.text;
  const auto written = placeholder(one.name).written;
  if (written == nullptr) return one.text;
  const std::string out = written(one.text);
  return out.starts_with('-') ? quoted(out) : out;  // keep a negative number from parsing as a flag
}

// Whether the argument takes the rest of the line and so must follow all flags, like the command that a lock runs.
bool stands_last(const CommandRow& row, const Capture& one) {
  return row.is_call && one.name == "TEXT";
}

std::string arguments_text(const CommandRow& row, const Arguments& arguments) {
  std::string out;
  for (const Capture& one : arguments.captures()) {
    if (one.name.starts_with("--") || stands_last(row, one)) continue;
    out += " " + argument_text(one);
  }
  leave_out(out, row.default_arguments);
  return out;
}

std::string value_text(const FlagRow& flag, const std::string& value) {
  if (flag.value == "TEXT") return word_text(value);
  // Durations stay as they were typed.
  const auto written =
      flag.value.empty() || flag.value == "DURATION" ? nullptr : placeholder(flag.value).written;
  return written == nullptr ? value : written(value);
}

// Whether the flag applies to these arguments (FlagRow::of), as --keys does to `lease timetolive 2a`.
bool belongs_here(const FlagRow& flag, const Arguments& arguments) {
  for (const std::string_view word : split_fields(flag.of)) {
    if (word.starts_with('!') && arguments.is_on(word.substr(1))) return false;
    if (arguments.has(word)) return true;
  }
  return flag.of.empty();
}

std::string flags_text(const CommandRow& row, const Arguments& arguments, int place) {
  std::string out;
  for (const FlagRow& flag : row.flags) {
    const std::string name = text("--{}", flag.name);
    const Capture* capture = arguments.find(name);
    if (capture == nullptr || flag.place != place || flag.name == "cluster") continue;
    if (!belongs_here(flag, arguments)) continue;
    const std::string old_name = text("--{}", flag.old_name);
    const std::string& typed = arguments.has(old_name) ? old_name : name;
    const std::string value = flag.is_switch() ? "" : value_text(flag, capture->text);
    if (flag.is_switch() && arguments.is_on(name)) out += " " + typed;
    if (flag.says_false && !arguments.is_on(name)) out += text(" {}=false", typed);
    // The checksums of lab records cover this spelling of `etcdctl elect --ttl=60`.
    const bool is_default =
        value == flag.default_value && !(flag.name == "ttl" && arguments.has(kAsEtcdctl));
    if (!flag.is_switch() && !is_default) out += text(" {}={}", typed, value);
  }
  return out;
}

// Adds the common client flags, followed by any trailing text, transaction body and "&".
std::string call_text(const CommandRow& row, const Arguments& arguments) {
  std::string out;
  const std::string format = arguments.text("--write-out");
  if (!format.empty() && format != "simple") out += " -w " + format;
  if (arguments.is_on("--hex")) out += " --hex";
  if (arguments.is_on("--cluster")) out += " --cluster";
  const std::string via = arguments.text(arguments.has("--endpoints") ? "--endpoints" : "--via");
  if (!via.empty()) out += " --endpoints=" + via;
  const std::string user = arguments.text("--user");
  if (!user.empty()) out += " --user=" + word_text(user);
  if (arguments.is_on("--keep-token")) out += " --keep-token";
  if (arguments.has("--command-timeout"))
    out += " --command-timeout=" + arguments.text("--command-timeout");
  if (arguments.is_on("--recorded")) out += " --recorded";
  if (arguments.has("--client")) out += " --client=" + arguments.text("--client");
  if (row.block == Block::Txn) out += " if " + to_text(parse_txn(arguments).value_or(TxnParts()));
  if (const std::string last = arguments.text("TEXT"); !last.empty()) out += " " + last;
  return arguments.is_on("--background") ? out + " &" : out;
}

// -- commands with a struct of their own

std::string word_flag(std::string_view name, const std::string& value) {
  return value.empty() ? "" : text(" --{}={}", name, value);
}

std::string exact_flag_text(ExactFlag flag) {
  if (flag == ExactFlag::Absent) return "";
  return flag == ExactFlag::On ? " --exact" : " --exact=false";
}

struct BodyText {
  std::string operator()(const Cluster& cluster) const {
    std::string out = text("cluster {}", cluster.members);
    if (cluster.seed != 1) out += text(" --seed={}", cluster.seed);
    out += word_flag("as", cluster.version) + word_flag("preset", cluster.preset) +
           word_flag("bug", cluster.bugs) + exact_flag_text(cluster.exact) +
           word_flag("without", cluster.without);
    if (external_node::is_go_raft(cluster.program)) {
      return text("{}{} {}", out, server::to_text(cluster.flags),
                  external_node::program_options(cluster.program, word_text));
    }
    return out + server::to_text(cluster.flags) +
           (cluster.program.empty() ? "" : " --program=" + word_text(cluster.program));
  }

  std::string operator()(const Say& say) const {
    return say.text.empty() ? "say" : "say " + say.text;
  }

  static char choice_mark(const Ask& ask, std::size_t i) {
    if (ask.right == 0) return '*';
    if (i + 1 == ask.right) return '+';
    return '-';
  }

  std::string operator()(const Ask& ask) const {
    std::string out = "ask " + ask.question;
    for (std::size_t i = 0; i < ask.choices.size(); ++i) {
      out += i < ask.conditions.size()
                 ? text("\n* {} | {}", ask.choices[i], to_text(ask.conditions[i]))
                 : text("\n{} {}", choice_mark(ask, i), ask.choices[i]);
    }
    if (!ask.query.empty()) out += "\n? " + to_text(ask.query);
    for (const SourceLine& line : lines_of("", ask.explanation)) out += "\n= " + line.text;
    if (!ask.original.empty()) out += "\n~ " + joined(ask.original, " | ");
    return out;
  }

  std::string operator()(const PlainCommand& command) const { return to_text(command); }
};

}  // namespace

std::vector<std::string> original_wording(std::string_view line) {
  constexpr std::string_view kSeparator = " | ";
  line.remove_prefix(std::min(line.find_first_not_of("~ "), line.size()));
  std::vector<std::string> out;
  for (auto at = line.find(kSeparator); at != std::string_view::npos; at = line.find(kSeparator)) {
    out.emplace_back(line.substr(0, at));
    line.remove_prefix(at + kSeparator.size());
  }
  out.emplace_back(line);
  return out;
}

std::string to_text(const PlainCommand& command) {
  check(command.row != nullptr, "a plain command is one of the table");
  const CommandRow& row = *command.row;
  const Arguments& arguments = command.arguments;
  const bool is_txn = row.block == Block::Txn;
  std::string out = arguments.has(kAsEtcdctl) ? "etcdctl " : "";
  out += std::string(row.name) + flags_text(row, arguments, -1);
  if (!is_txn) {
    out += arguments_text(row, arguments) + flags_text(row, arguments, 0) +
           flags_text(row, arguments, 1);
  }
  if (row.is_call) return out + call_text(row, arguments);
  for (const SourceLine& line : arguments.lines_below()) out += "\n" + line.text;
  return out;
}

std::string to_text(const CommandBody& body) {
  return visit(BodyText{}, body);
}

bool operator==(const PlainCommand& a, const PlainCommand& b) {
  if (a.row != b.row || a.row == nullptr) return a.row == b.row;
  return to_text(a) == to_text(b);
}

const Arguments* arguments_of(const CommandBody& body, std::string_view name) {
  const auto* plain = get_if<PlainCommand>(&body);
  return plain != nullptr && plain->row->name == name ? &plain->arguments : nullptr;
}

}  // namespace orrery::script

template class orrery::Choice<orrery::script::CommandKinds, false>;
