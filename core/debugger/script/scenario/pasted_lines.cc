#include "script/scenario/pasted_lines.h"

#include <utility>

#include "base/strings/go_duration.h"
#include "base/strings/split.h"
#include "script/console/shell/shell_command_translation.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/unicode_lookalikes.h"
#include "script/language/text/duration.h"
#include "script/language/text/placeholders.h"
#include "script/scenario/line.h"

namespace orrery::scenario {
namespace {

// "sleep 1.5" is "run 1s500ms".
std::optional<std::string> wait_of_sleep(const std::vector<std::string_view>& words) {
  if (words.size() != 2 || words[0] != "sleep") return std::nullopt;
  auto time = parse_go_duration(words[1]);
  if (!time) time = parse_go_duration(std::string(words[1]) + "s");
  return time ? std::optional("run " + script::duration_text(Nanos(*time))) : std::nullopt;
}

class PasteReader {
 public:
  PasteReader(std::string_view text, std::uint32_t members)
      : lines_(script::lines_of("line", text)), hosts_(members) {}

  Paste read() {
    while (at_ < lines_.size()) take(next_line());
    return std::move(out_);
  }

 private:
  std::string next_line() {
    std::string out = script::as_meant(lines_[at_++].text);
    while (out.ends_with('\\') && at_ < lines_.size()) {
      out.back() = ' ';
      out += trimmed(script::as_meant(lines_[at_++].text));
    }
    return out;
  }

  void take(std::string text) {
    const std::size_t prompt = script::prompt_length(text);
    text = trimmed(std::string_view(text).substr(prompt));
    if (text.empty()) return;
    if (text.starts_with('#')) return out_.lines.push_back({text});
    if (prompt == 0 && after_prompt_ && !parse_line(text)) {
      ++out_.output_lines;
      return;
    }
    after_prompt_ = prompt > 0;
    text = without_assignments(text);
    if (text.empty()) return;
    const std::vector<std::string_view> words = split_fields(text);
    if (const auto wait = wait_of_sleep(words)) return add(*wait);
    if (!script::is_program(words.front()) || script::starts_etcd({"line", 1, text}))
      return add(text);
    script::TranslatedCommand translated;
    const auto done = script::take_program({"line", 1, text}, variables_, hosts_, translated);
    if (!done) return out_.lines.push_back({text, message_of(done.error())});
    add(translated.lines.empty() ? text : std::string(trimmed(translated.lines.front().text)));
  }

  // ETCDCTL_ENDPOINTS and its like hold for the rest of the paste.
  std::string without_assignments(std::string_view text) {
    if (text.starts_with("export ")) text = trimmed(text.substr(text.find(' ')));
    while (text.starts_with("ETCDCTL_")) {
      const std::string_view word = text.substr(0, text.find(' '));
      const std::size_t equals = word.find('=');
      if (equals == std::string_view::npos) break;
      variables_[std::string(word.substr(0, equals))] = word.substr(equals + 1);
      text = trimmed(text.substr(word.size()));
    }
    return std::string(text);
  }

  void add(std::string text) {
    script::BlockParser block(script::block_of({"line", 1, text}));
    while (at_ < lines_.size() && !block.is_whole()) {
      text += "\n" + lines_[at_].text;
      block.take(lines_[at_++]);
    }
    const auto line = parse_line(text);
    out_.lines.push_back(line ? PastedLine{line->text} : PastedLine{text, line.error().detail});
  }

  std::vector<script::SourceLine> lines_;
  std::size_t at_ = 0;
  script::ExampleHosts hosts_;
  script::Variables variables_;
  bool after_prompt_ = false;
  Paste out_;
};

}  // namespace

Paste read_paste(std::string_view text, std::uint32_t members) {
  return PasteReader(text, members).read();
}

}  // namespace orrery::scenario
