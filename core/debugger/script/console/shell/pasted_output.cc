#include "script/console/shell/pasted_output.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "script/console/syntax/parser.h"

namespace orrery::script {
namespace {

// The documentation never shows more sample output than this.
// units: bytes
constexpr std::size_t kMaxShown = 10'000;

// "mutex1/694d99fafea88404": the key of a lock or an election.
bool is_key_of_lease(std::string_view line) {
  constexpr std::size_t kDigits = 16;
  const std::size_t slash = line.rfind('/');
  return slash != std::string_view::npos && line.size() == slash + 1 + kDigits &&
         line.find_first_not_of("0123456789abcdef", slash + 1) == std::string_view::npos;
}

bool is_fixed_message(std::string_view line) {
  constexpr std::array<std::string_view, 8> kInside{
      " is healthy: ", " granted with TTL(", "Snapshot saved at ", "Error: ",
      "{\"header\"",   "etcdctl version: ",  "API version: ",      "etcd Version: "};
  return line.starts_with("+-") || line.starts_with("| ") || line.starts_with("```") ||
         line == "OK" ||
         std::ranges::any_of(kInside, [&](std::string_view one) { return line.contains(one); });
}

// Whether `line` is known as the last line of one of the texts.
bool ends_a_text(const auto& text_lines, std::string_view line) {
  const auto found = text_lines.find(line);
  return found != text_lines.end() && found->second;
}

}  // namespace

bool is_known_output(std::string_view line) {
  const std::size_t blank = line.find(' ');
  const std::string_view first = line.substr(0, blank);
  const bool is_heading =
      line.ends_with(':') && blank != line.npos && first != "as" && find_command(first) == nullptr;
  return is_heading || is_key_of_lease(line) || is_fixed_message(line);
}

void PastedOutput::add_lines(std::string_view lines, TextLines& out) {
  if (lines.size() > kMaxShown) return;
  const std::vector<std::string> all = line_texts(lines);
  for (const std::string& line : all) {
    bool& is_last = out.try_emplace(line, true).first->second;
    is_last = is_last && &line == &all.back();
  }
}

void PastedOutput::begin_command(bool has_prompt) {
  written_keys_.insert(replaced_keys_.begin(), replaced_keys_.end());
  replaced_keys_.clear();
  printed_.clear();
  ranges_.clear();
  lines_due_ = 0;
  has_prompt_ = has_prompt;
  is_described_ = !has_prompt;
  is_free_text_ = awaits_bare_value_ = awaits_unknown_value_ = is_inside_text_ = false;
  has_loose_values_ = is_in_value_ = is_in_unknown_value_ = false;
}

void PastedOutput::expect(const ShellLine& line) {
  if (!has_prompt_) return;
  is_described_ = true;
  has_several_commands_ = line.commands.size() > 1;
  is_free_text_ = is_free_text_ || line.prints_unknown_text;
  for (const ShellCommand& command : line.commands) expect_command(command);
}

void PastedOutput::expect_command(const ShellCommand& command) {
  const bool is_shown = command.output != Destination::Nowhere;
  if (!command.line) {
    if (is_shown) take_printed(command.input.value_or(""));
    return;
  }
  add_lines(command.input.value_or(""), stored_);
  const CommandRow* row = row_of(*command.line);
  const auto parsed = parse_command(*command.line);
  const auto* plain = parsed ? get_if<PlainCommand>(&parsed->body) : nullptr;
  if (plain != nullptr && row->name == "put") add_lines(plain->arguments.text("VALUE"), stored_);
  if (plain != nullptr && (row->name == "put" || row->name == "del")) {
    if (plain->arguments.is_on("--prev-kv")) {
      replaced_keys_.push_back(plain->arguments.text("KEY"));
    } else {
      written_keys_.insert(plain->arguments.text("KEY"));
    }
  }
  if (!is_shown) return;
  if (plain != nullptr) expect_keys(*plain);
  if (row != nullptr && row->block == Block::Txn) has_loose_values_ = true;
  if (!command.filters.empty()) {
    has_loose_values_ = has_loose_values_ || std::ranges::any_of(ranges_, &PrintedKeys::has_values);
    ranges_.clear();
  }
  is_free_text_ = is_free_text_ || row == nullptr || row->block == Block::Txn ||
                  row->name == "lock" || !command.filters.empty();
}

void PastedOutput::expect_keys(const PlainCommand& command) {
  const Arguments& arguments = command.arguments;
  const std::string_view name = command.row->name;
  const std::string format = arguments.text("--write-out");
  const bool prints_keys = name == "get" || (name != "watch" && arguments.is_on("--prev-kv"));
  if (!prints_keys || arguments.is_on("--hex") || (!format.empty() && format != "simple")) return;
  const PrintedKeys keys{.begin = arguments.text("KEY"),
                         .end = arguments.text("RANGE_END"),
                         .is_prefix = arguments.is_on("--prefix"),
                         .is_endless = arguments.is_on("--from-key"),
                         .has_values = !arguments.is_on("--keys-only")};
  if (!arguments.is_on("--print-value-only")) return ranges_.push_back(keys);
  awaits_bare_value_ = true;
  const auto is_read = [&](const std::string& key) { return keys.contains(key); };
  awaits_unknown_value_ = awaits_unknown_value_ || std::ranges::none_of(written_keys_, is_read);
  if (keys.is_prefix || keys.is_endless || !keys.end.empty())
    is_free_text_ = has_loose_values_ = true;
}

void PastedOutput::take_printed(std::string_view output) {
  add_lines(output, printed_);
  if (!output.empty() && !has_several_commands_) awaits_unknown_value_ = false;
}

bool PastedOutput::PrintedKeys::contains(std::string_view key) const {
  if (is_prefix) return key.starts_with(begin);
  return key == begin || (key > begin && (is_endless || key < end));
}

const PastedOutput::PrintedKeys* PastedOutput::range_with(std::string_view line) const {
  const auto found =
      std::ranges::find_if(ranges_, [&](const PrintedKeys& keys) { return keys.contains(line); });
  return found == ranges_.end() ? nullptr : &*found;
}

bool PastedOutput::is_the_key(std::string_view line) const {
  return std::ranges::any_of(ranges_, [&](const PrintedKeys& keys) { return keys.begin == line; });
}

PastedOutput::Chance PastedOutput::chance_of(std::string_view line) const {
  if (lines_due_ > 0) return Chance::Certain;
  if (awaits_bare_value_) return Chance::Likely;
  const bool is_open = !is_described_ || is_free_text_ || is_inside_text_ || is_in_unknown_value_;
  return is_open || range_with(line) != nullptr ? Chance::Possible : Chance::Unlikely;
}

bool PastedOutput::is_of_unknown_value(std::string_view line) const {
  // An empty value leaves no line in `stored_`.
  const bool is_stored = line.empty() || has_stored(line);
  if (is_value_due()) {
    return !(written_keys_.contains(key_) && is_stored) &&
           !(has_printed(key_) && has_printed(line));
  }
  if (lines_due_ > 0 || has_printed(line)) return false;
  if (awaits_bare_value_ && !line.starts_with("Error: "))
    return awaits_unknown_value_ || !is_stored;
  if (is_in_value_) return !is_stored;
  return has_loose_values_ && !is_stored && !written_keys_.contains(std::string(line)) &&
         !is_fixed_message(line) && !whole_number(line) && line != "SUCCESS" && line != "FAILURE";
}

void PastedOutput::count_lines_due(std::string_view line, bool is_value) {
  if (lines_due_ > 0) {
    --lines_due_;
  } else if (line == "PUT" || line == "DELETE") {
    // A watch in the background prints its events after any command.
    lines_due_ = line == "PUT" ? 2 : 1;
    is_deletion_ = line == "DELETE";
  } else if (const PrintedKeys* keys = is_value ? nullptr : range_with(line)) {
    const bool is_key = !stored_.contains(line) || is_the_key(line);
    is_deletion_ = false;
    lines_due_ = is_key && keys->has_values && !is_fixed_message(line) ? 1 : 0;
  }
}

void PastedOutput::take(std::string_view line) {
  if (!has_prompt_) {
    is_inside_text_ = printed_.contains(line) && !ends_a_text(printed_, line);
    return;
  }
  const bool is_value = lines_due_ > 0 || awaits_bare_value_;
  if (line.empty() && !is_value) return;
  is_in_unknown_value_ = is_in_unknown_value_ || is_of_unknown_value(line);
  is_in_value_ = is_in_value_ || is_value_due() || awaits_bare_value_;
  awaits_bare_value_ = false;
  awaits_unknown_value_ &= has_several_commands_;
  count_lines_due(line, is_value);
  const bool is_last = ends_a_text(stored_, line) || ends_a_text(printed_, line);
  const bool is_message = !is_value && (is_fixed_message(line) || whole_number(line));
  is_inside_text_ = !is_last && (!is_message || is_inside_text_);
  is_in_value_ = is_in_value_ && is_inside_text_ && lines_due_ == 0;
  key_ = line;
}

}  // namespace orrery::script
