#include "lang/plain_text.h"

#include "base/text.h"
#include "lang/text/placeholders.h"
#include "lang/txn_text.h"

namespace orrery::lang {

namespace {

// Takes " phase" or " 1" out of " phase 1", as the row's usual words "phase|1" have it.
void leave_out(std::string& words, std::string_view usual) {
  while (!usual.empty()) {
    const std::size_t bar = std::min(usual.find('|'), usual.size());
    const std::string one = " " + std::string(usual.substr(0, bar));
    usual.remove_prefix(std::min(bar + 1, usual.size()));
    const std::size_t at = (words + " ").find(one + " ");
    if (at != std::string::npos) words.erase(at, one.size());
  }
}

// Is it a placeholder's, or a fixed word that stands for itself?
std::string argument_text(const Capture& one) {
  if (!one.expression.empty()) return to_text(one.expression);
  if (one.name == one.text) return one.text;
  const auto written = placeholder(one.name).written;
  if (written == nullptr) return one.text;
  const std::string out = written(one.text);
  return out.starts_with('-') ? quoted(out) : out;  // a number below zero is no flag
}

// What is behind all flags, since it has the rest of the line: what a lock does while it is held.
bool stands_last(const CommandRow& row, const Capture& one) {
  return row.is_call && one.name == "TEXT";
}

std::string words_text(const CommandRow& row, const Arguments& arguments) {
  std::string out;
  for (const Capture& one : arguments.captures()) {
    if (one.name.starts_with("--") || stands_last(row, one)) continue;
    out += " " + argument_text(one);
  }
  leave_out(out, row.usual);
  return out;
}

std::string value_text(const FlagRow& flag, const std::string& value) {
  if (flag.value == "TEXT") return word_text(value);
  // Durations stay as they were typed.
  const auto written =
      flag.value.empty() || flag.value == "DURATION" ? nullptr : placeholder(flag.value).written;
  return written == nullptr ? value : written(value);
}

// "timetolive" of `lease timetolive 2a --keys`
bool belongs_here(const FlagRow& flag, const Arguments& arguments) {
  for (std::string_view rest = flag.of; !rest.empty();) {
    const std::size_t blank = std::min(rest.find(' '), rest.size());
    const std::string_view word = rest.substr(0, blank);
    if (word.starts_with('!') && arguments.is_on(word.substr(1))) return false;
    if (arguments.has(word)) return true;
    rest.remove_prefix(std::min(blank + 1, rest.size()));
  }
  return flag.of.empty();
}

std::string flags_text(const CommandRow& row, const Arguments& arguments, int place) {
  std::string out;
  for (const FlagRow& flag : row.flags) {
    const std::string name = text("--{}", flag.name);
    const Capture* said = arguments.find(name);
    if (said == nullptr || flag.place != place || flag.name == "cluster") continue;
    if (!belongs_here(flag, arguments)) continue;
    const bool is_switch = flag.value.empty() && flag.choices.empty();
    const std::string value = is_switch ? "" : value_text(flag, said->text);
    if (is_switch && arguments.is_on(name)) out += " " + name;
    if (!is_switch && value != flag.usual) out += text(" {}={}", name, value);
  }
  return out;
}

// What every call may say besides, and at its end a text, what a transaction does, and "&".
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
  if (arguments.has("--client")) out += " --client=" + arguments.text("--client");
  if (row.block == Block::Txn) out += " if " + to_text(parse_txn(arguments).value_or(TxnParts()));
  if (const std::string last = arguments.text("TEXT"); !last.empty()) out += " " + last;
  return arguments.is_on("--background") ? out + " &" : out;
}

}  // namespace

std::string plain_text(const CommandRow& row, const Arguments& arguments) {
  const bool is_txn = row.block == Block::Txn;
  std::string out = std::string(row.name) + flags_text(row, arguments, -1);
  if (!is_txn) {
    out +=
        words_text(row, arguments) + flags_text(row, arguments, 0) + flags_text(row, arguments, 1);
  }
  if (row.is_call) return out + call_text(row, arguments);
  for (const SourceLine& line : arguments.lines_below()) out += "\n" + line.text;
  return out;
}

}  // namespace orrery::lang
