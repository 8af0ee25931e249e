#include "script/scenario/expected_output.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/expected_output_comparison.h"
#include "script/console/shell/paste.h"
#include "script/console/syntax/parser.h"

namespace orrery::scenario {
namespace {

constexpr std::string_view kExpectsCommand = "# expects: ";
constexpr std::string_view kExpectsBlock = "# expects from ";

bool expects_output(const script::CommandBody& body) {
  const script::Arguments* arguments = script::arguments_of(body, "expect");
  return arguments != nullptr && arguments->has("output");
}

struct CarriedOutput {
  std::string text;
  std::optional<std::size_t> commands = {};  // of a block; nothing for an `expect output`
};

std::optional<CarriedOutput> carried_output(const std::string& line) {
  const std::size_t colon = line.find(": \"");
  const bool is_block = line.starts_with(kExpectsBlock);
  if (colon == std::string::npos || (!is_block && !line.starts_with(kExpectsCommand)))
    return std::nullopt;
  CarriedOutput out{script::unquoted_lines(line.substr(colon + 2))};
  if (!is_block) return out;
  const std::string_view count = std::string_view(line).substr(kExpectsBlock.size());
  out.commands = whole_number<std::size_t>(count.substr(0, count.find(' ')));
  return out.commands ? std::optional(out) : std::nullopt;
}

// Plays the lines as `play` would, while it writes them.
class ExpectationWriter {
 public:
  ExpectationWriter(bool may_play, ProgressCallback progress)
      : may_play_(may_play), progress_(std::move(progress)) {}

  Result<std::vector<std::string>> write(std::vector<std::string> lines) {
    run_.set_look_up([this] { return progress_.lasts(0, 0); });
    for (std::string& line : lines) {
      const auto carried = carried_output(line);
      if (!carried) {
        add_command(std::move(line));
      } else if (!may_play_ || !(carried->commands ? add_block(*carried) : add_check(*carried))) {
        add(text("{}{}", kLeftOutPrefix, quoted(carried->text)));
      }
      if (!progress_.lasts(0, 0)) return fail(Errc::Budget);
    }
    return std::move(out_);
  }

 private:
  struct PrintedLine {
    std::size_t begin = 0;  // in `out_`, with the comments above it
    std::vector<script::Piece> pieces;
  };

  void add(std::string line) {
    if (std::exchange(is_block_over_, false)) {
      out_.emplace_back();
      block_.clear();
      comments_from_ = out_.size();
    }
    out_.push_back(std::move(line));
  }

  void add_command(std::string line) {
    add(std::move(line));
    if (!may_play_ || out_.back().starts_with('#')) return;
    const auto command = script::parse_command_text("", out_.back());
    if (command) block_.push_back({comments_from_, run_.execute(*command).pieces});
    if (!command || holds_alternative<script::Cluster>(command->body)) block_.clear();
    comments_from_ = out_.size();
  }

  bool add_check(const CarriedOutput& carried) {
    const auto command = script::parse_command_text("", carried.text);
    if (!command || !expects_output(command->body) || run_.execute(*command).error) return false;
    add(carried.text);
    is_block_over_ = true;
    return true;
  }

  bool add_block(const CarriedOutput& carried) {
    if (*carried.commands == 0 || *carried.commands > block_.size()) return false;
    const std::size_t first = block_.size() - *carried.commands;
    script::Outcome printed;
    for (std::size_t i = first; i < block_.size(); ++i)
      printed.pieces.insert(printed.pieces.end(), block_[i].pieces.begin(), block_[i].pieces.end());
    script::Script expected;
    script::ScriptBlock& block = expected.blocks.emplace_back();
    block.has_expectation = true;
    block.expected = script::line_texts(carried.text);
    if (!script::compare_output("", block, script::output_of(printed)) &&
        !script::compare_except_prose("", block, printed.pieces))
      return false;
    if (first > 0) out_.emplace(out_.begin() + static_cast<std::ptrdiff_t>(block_[first].begin));
    out_.push_back(joined(script::line_texts(script::to_text(expected)), "\n"));
    block_.clear();
    is_block_over_ = true;
    return true;
  }

  bool may_play_;
  ProgressCallback progress_;
  script::Interpreter run_;
  std::vector<std::string> out_;
  std::vector<PrintedLine> block_;  // the commands since the last empty line, without `cluster`
  std::size_t comments_from_ = 0;
  bool is_block_over_ = false;  // expected output goes on until an empty line
};

}  // namespace

std::vector<std::string> expectation_comments(const script::ScriptBlock& block, std::size_t index) {
  std::vector<std::string> out;
  if (const script::CommandBody& body = block.commands[index].body; expects_output(body)) {
    const std::string command = joined(script::line_texts(script::to_text(body)), "\n");
    out.push_back(text("{}{}", kExpectsCommand, quoted(command)));
  }
  if (!block.has_expectation || index + 1 < block.commands.size()) return out;
  std::size_t lines = 0;
  for (const script::Command& command : block.commands) {
    if (kind_of(command.body) || wait_of_continue(command.body)) ++lines;
    if (holds_alternative<script::Cluster>(command.body)) lines = 0;
  }
  std::string expected;
  for (const std::string& line : block.expected) expected += line + "\n";
  out.push_back(text("{}{}: {}", kExpectsBlock, count_text(lines, "line"), quoted(expected)));
  return out;
}

Result<std::vector<std::string>> with_expected_output(std::vector<std::string> lines, bool may_play,
                                                      const ProgressCallback& progress) {
  const auto is_carried = [](const std::string& line) { return carried_output(line).has_value(); };
  if (std::ranges::none_of(lines, is_carried)) return lines;
  return ExpectationWriter(may_play, progress).write(std::move(lines));
}

}  // namespace orrery::scenario
