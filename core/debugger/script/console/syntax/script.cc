#include "script/console/syntax/script.h"

#include <algorithm>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/unicode_lookalikes.h"
#include "script/language/text/document_kind.h"
#include "script/language/text/encoding.h"

namespace orrery::script {

namespace {

constexpr std::string_view kDivider = "----";

bool is_comment(const SourceLine& line) {
  return !line.is_blank() && is_empty_line(line);
}

// Tolerates trailing spaces, and dashes that a word processor has merged.
bool is_divider(std::string_view line) {
  const std::string_view seen = line.substr(0, line.find_last_not_of(" \t") + 1);
  return seen == kDivider || has_joined_dashes(seen);
}

bool is_divider(const SourceLine& line) {
  return is_divider(line.text);
}

class ScriptReader {
 public:
  ScriptReader(std::string_view file, std::string_view text)
      : script_{.file = std::string(file), .blocks = {}, .end_comments = {}},
        lines_(lines_of(file, text)) {}

  Result<Script> read() {
    std::vector<std::string> comments;
    while (!at_end()) {
      if (is_comment(here())) {
        comments.push_back(take().text);
      } else if (here().is_blank()) {
        take();
      } else {
        auto block = read_block();
        if (!block) return fail(block.error());
        block->comments = std::exchange(comments, {});
        script_.blocks.push_back(std::move(*block));
      }
    }
    script_.end_comments = std::move(comments);
    return std::move(script_);
  }

 private:
  bool at_end() const { return at_ == lines_.size(); }

  const SourceLine& here() const { return lines_[at_]; }

  const SourceLine& take() { return lines_[at_++]; }

  Result<ScriptBlock> read_block() {
    ScriptBlock block;
    while (!at_end() && !here().is_blank() && !is_divider(here())) {
      if (is_comment(here())) {
        block.source.push_back(take().text);
        continue;
      }
      auto command = read_command(block);
      if (!command) return fail(command.error());
      block.commands.push_back(std::move(*command));
    }
    if (at_end() || !is_divider(here())) return block;
    if (block.commands.empty()) {
      return fail_at(here().place(0), "expected a command before this ---- line");
    }
    take();
    block.has_expectation = true;
    auto done =
        !at_end() && is_divider(here()) ? read_long_expectation(block) : read_expectation(block);
    if (!done) return fail(done.error());
    return block;
  }

  // A command and the lines that belong to it.
  Result<Command> read_command(ScriptBlock& block) {
    const SourceLine& line = take();
    block.source.push_back(line.text);
    const Block kind =
        block_of({.file = line.file, .number = line.number, .text = as_it_looks(line.text).text});
    BlockParser own(kind);
    while (!at_end() && !is_divider(here()) && !own.is_whole()) {
      // The blank line that ends `ask` or `expect output` also ends the script's block, so do not consume it.
      if (kind != Block::Txn && here().is_blank()) break;
      block.source.push_back(here().text);
      own.take(take());
    }
    auto command = parse_command(line, own.all());
    return command ? command : as_pasted(line, own.all(), command);
  }

  // Parses a line pasted from a web page or PDF, with Unicode lookalikes for spaces and quotes.
  static Result<Command> as_pasted(SourceLine line, std::vector<SourceLine> own,
                                   const Result<Command>& otherwise) {
    line.text = as_it_looks(line.text).text;
    if (block_of(line) == Block::Txn) {
      for (SourceLine& one : own) one.text = as_it_looks(one.text).text;
    }
    auto command = parse_command(line, own);
    return command ? command : otherwise;
  }

  Result<void> read_expectation(ScriptBlock& block) {
    block.expected_line = at_end() ? 0 : here().number;
    while (!at_end() && !here().is_blank()) block.expected.push_back(take().text);
    return {};
  }

  // Reads expected output that may contain blank lines, between two pairs of "----" lines.
  Result<void> read_long_expectation(ScriptBlock& block) {
    const TextPlace start = take().place(0);
    block.expected_line = at_end() ? 0 : here().number;
    while (at_ + 1 < lines_.size()) {
      if (is_divider(lines_[at_]) && is_divider(lines_[at_ + 1])) {
        at_ += 2;
        return {};
      }
      block.expected.push_back(take().text);
    }
    return fail_at(start, "expected two ---- lines to close this block of expected output");
  }

  Script script_;
  std::vector<SourceLine> lines_;
  std::size_t at_ = 0;
};

void add_line(std::string& out, std::string_view line) {
  out += line;
  out += '\n';
}

// A byte in a legacy code page cannot be decoded reliably, so it is an error.
std::unexpected<Error> no_text(std::string_view file, std::string_view text, std::size_t at) {
  const std::string_view before = text.substr(0, at);
  const std::size_t line_begin = before.rfind('\n') + 1;
  const TextPlace place{.file = std::string(file),
                        .line = static_cast<std::uint32_t>(1 + std::ranges::count(before, '\n')),
                        .column = static_cast<std::uint32_t>(at - line_begin + 1)};
  const std::string byte =
      orrery::text("\\x{:02x}", static_cast<unsigned>(static_cast<unsigned char>(text[at])));
  return fail_at(place,
                 orrery::text("expected UTF-8 text, found the byte {0}: save the file as UTF-8. To "
                              "put this byte in a key or value, use the escape \"{0}\"",
                              byte));
}

std::string shown(const std::string* line) {
  return line != nullptr ? quoted(*line) : "the end of the output";
}

}  // namespace

Result<Script> read_script(std::string_view file, std::string_view bytes) {
  if (bytes.size() > kLongestScript) {
    return fail(Errc::LimitExceeded,
                orrery::text("{}: the script is larger than the limit of {} MB", file,
                             kLongestScript / 1'000'000));
  }
  if (bytes.starts_with("orrery 1") || bytes.starts_with("orrery 2")) {
    return fail(Errc::InvalidArgument,
                orrery::text("{}: this is a saved run, not a script: use `orrery replay` to replay "
                             "it, or `load` in a console to continue it",
                             file));
  }
  if (const std::string_view kind = document_kind(bytes); !kind.empty()) {
    return fail(Errc::InvalidArgument,
                orrery::text("{}: this is {}; expected a plain text file", file, kind));
  }
  const std::string text = utf8_text(bytes);
  if (const auto foreign = foreign_byte(text)) return no_text(file, text, *foreign);
  return ScriptReader(file, text).read();
}

std::string to_text(const Script& script) {
  std::string out;
  for (const ScriptBlock& block : script.blocks) {
    if (!out.empty()) out += '\n';
    for (const std::string& line : block.comments) add_line(out, line);
    for (const std::string& line : block.source) add_line(out, line);
    if (!block.has_expectation) continue;
    const auto ends_it = [](const std::string& line) { return split_fields(line, " \t").empty(); };
    const bool is_long = std::ranges::any_of(block.expected, ends_it) ||
                         (!block.expected.empty() && is_divider(block.expected.front()));
    add_line(out, kDivider);
    if (is_long) add_line(out, kDivider);
    for (const std::string& line : block.expected) add_line(out, line);
    if (is_long) out += "----\n----\n";
  }
  if (!out.empty() && !script.end_comments.empty()) out += '\n';
  for (const std::string& line : script.end_comments) add_line(out, line);
  return out;
}

Result<void> compare_output(std::string_view file, const ScriptBlock& block,
                            std::string_view output) {
  if (!block.has_expectation) return {};
  const std::vector<std::string> lines = line_texts(output);
  if (lines == block.expected) return {};
  const auto differ = std::ranges::mismatch(lines, block.expected);
  const auto i = static_cast<std::size_t>(differ.in1 - lines.begin());
  return output_mismatch(file, block, i, i < lines.size() ? &lines[i] : nullptr);
}

std::unexpected<Error> output_mismatch(std::string_view file, const ScriptBlock& block,
                                       std::size_t index, const std::string* found) {
  const TextPlace place{.file = std::string(file),
                        .line = block.expected_line + static_cast<std::uint32_t>(index),
                        .column = 1};
  const std::string* expected = index < block.expected.size() ? &block.expected[index] : nullptr;
  return fail_at(place, text("expected {}, found {}", shown(expected), shown(found)),
                 Errc::Expectation);
}

}  // namespace orrery::script
