#include "gui/session/figure/figure_definition.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/views/view_registry.h"

namespace orrery::gui {
namespace {

using script::SourceLine;

constexpr int kMinFigureHeight = 80;
constexpr int kMaxFigureHeight = 1'000;

constexpr std::array<std::pair<std::string_view, FigureLine::Kind>, 11> kLineKeywords{{
    {"if", FigureLine::Kind::If},
    {"caption", FigureLine::Kind::Caption},
    {"expect", FigureLine::Kind::Expect},
    {"shows", FigureLine::Kind::Shows},
    {"prints", FigureLine::Kind::Prints},
    {"draw", FigureLine::Kind::Band},
    {"code", FigureLine::Kind::Code},
    {"bug", FigureLine::Kind::Bug},
    {"harm", FigureLine::Kind::Harm},
    {"subject", FigureLine::Kind::Subject},
    {"line", FigureLine::Kind::Choice},
}};

constexpr std::array<std::pair<std::string_view, FigureBlock::Kind>, 5> kBlockKeywords{{
    {"start", FigureBlock::Kind::Start},
    {"button", FigureBlock::Kind::Button},
    {"step", FigureBlock::Kind::Step},
    {"slider", FigureBlock::Kind::Slider},
    {"click", FigureBlock::Kind::Click},
}};

struct KeywordLine {
  std::string keyword;
  SourceLine rest;
};

// requires: !line.is_blank()
KeywordLine split_keyword(const SourceLine& line) {
  const std::size_t begin = line.text.find_first_not_of(" \t");
  const std::size_t end = std::min(line.text.find_first_of(" \t", begin), line.text.size());
  return {line.text.substr(begin, end - begin), line.part(end)};
}

std::unexpected<Error> malformed(const SourceLine& line, std::string_view message) {
  return script::fail_at({line.file, line.number, 1}, message);
}

std::string view_names() {
  std::vector<std::string> names;
  for (const scene::PictureRow& row : scene::picture_rows()) names.emplace_back(row.name);
  return joined(names, ", ");
}

Result<FigureView> parse_view(const SourceLine& rest) {
  const auto fields = split_fields(rest.text);
  if (fields.empty() || scene::find_picture_row(fields[0]) == nullptr) {
    return malformed(rest, text("expected the name of a view: {}", view_names()));
  }
  FigureView view{.name = std::string(fields[0])};
  if (fields.size() == 1) return view;
  if (fields[1].starts_with('n')) {
    view.member = whole_number<std::uint32_t>(fields[1].substr(1)).value_or(0);
  }
  if (view.member == 0 || fields.size() > 2) {
    return malformed(rest, "expected only a member, such as n1, after the view's name");
  }
  return view;
}

Result<void> parse_slider(const SourceLine& rest, FigureBlock& block) {
  const std::string line = block.label;
  const std::size_t colon = std::min(line.find(':'), line.size());
  block.label = line.substr(0, colon);
  for (std::string_view word : split_fields(std::string_view(line).substr(colon), ": \t")) {
    if (word.size() > 2 && word.starts_with('[') && word.ends_with(']')) {
      block.first_value = block.values.size();
      word = word.substr(1, word.size() - 2);
    }
    block.values.emplace_back(word);
  }
  if (block.label.empty() || block.values.size() < 2) {
    return malformed(rest, "expected a label and at least two values, as in `slider Key: a [b] c`");
  }
  return {};
}

class FigureParser {
 public:
  FigureParser(std::string_view contents, bool is_rule_on) {
    out_.source = contents;
    out_.is_rule_on = is_rule_on;
  }

  Result<void> take(const SourceLine& line) {
    if (line.is_blank() || trimmed(line.text).starts_with('#')) return {};
    if (line.text.front() == ' ' || line.text.front() == '\t') return take_block_line(line);
    block_ = nullptr;
    skips_lines_ = false;
    const KeywordLine split = split_keyword(line);
    for (const auto& [keyword, kind] : kBlockKeywords) {
      if (keyword == split.keyword) return begin_block(kind, split.rest);
    }
    return take_setting(split.keyword, split.rest);
  }

  Result<FigureDefinition> finish(std::string_view file) {
    const SourceLine first{std::string(file), 1, {}};
    const bool has_sides = !out_.sides.empty();
    const bool draws =
        std::ranges::count(out_.start.actions, FigureLine::Kind::Band, &FigureLine::kind) > 0;
    if (out_.views.empty() != draws || out_.views.size() > (has_sides ? 1 : 2)) {
      return malformed(first,
                       "a figure needs one or two `view` lines, and only one with `sides`, or else "
                       "`draw` lines at its start");
    }
    if (switch_) out_.controls.push_back(*switch_);
    if (out_.start.actions.empty()) return malformed(first, "a figure needs a `start` block");
    if (has_sides && out_.has_timeline) {
      return malformed(first, "two runs have no common timeline; use `step` blocks with `sides`");
    }
    if (const auto checked = check_captions(out_.start); !checked) return fail(checked.error());
    for (const FigureBlock& block : out_.controls) {
      if (const auto checked = check_captions(block); !checked) return fail(checked.error());
    }
    return std::move(out_);
  }

 private:
  static Result<void> check_captions(const FigureBlock& block) {
    for (const FigureCaption& caption : block.captions) {
      if (caption.assertions.empty() && !caption.source.text.contains('{')) {
        return malformed(caption.source,
                         "this caption needs `expect`, `shows` or `prints` below it");
      }
    }
    return {};
  }

  Result<void> take_setting(const std::string& keyword, const SourceLine& rest) {
    if (keyword == "view") {
      return parse_view(rest).transform(
          [&](const FigureView& view) { out_.views.push_back(view); });
    }
    if (keyword == "height") {
      out_.height = whole_number<int>(trimmed(rest.text)).value_or(0);
      if (out_.height >= kMinFigureHeight && out_.height <= kMaxFigureHeight) return {};
      return malformed(rest, text("expected {} to {} pixels", kMinFigureHeight, kMaxFigureHeight));
    }
    if (keyword == "sides") {
      for (const auto side : split_fields(trimmed(rest.text), "|")) {
        out_.sides.emplace_back(trimmed(side));
      }
      if (out_.sides.size() == 2) return {};
      return malformed(rest, "expected two titles, as in `sides With the bug | With the fix`");
    }
    if (keyword == "switch") return take_switch(rest);
    if (keyword == "timeline" && rest.is_blank()) {
      out_.has_timeline = true;
      return {};
    }
    return malformed(
        rest, text("expected view, height, timeline, sides, switch, start, button, step, slider "
                   "or click, found {}; the lines of a block are indented",
                   quoted(keyword)));
  }

  Result<void> take_switch(const SourceLine& rest) {
    const std::size_t colon = rest.text.find(':');
    if (colon == std::string::npos || switch_ || !out_.start.place.file.empty()) {
      return malformed(rest, "expected one `switch RULE: LABEL`, above `start`");
    }
    out_.rule = trimmed(std::string_view(rest.text).substr(0, colon));
    switch_ = {.kind = FigureBlock::Kind::Switch,
               .place = {rest.file, rest.number, 1},
               .label = std::string(trimmed(std::string_view(rest.text).substr(colon + 1)))};
    return {};
  }

  Result<void> begin_block(FigureBlock::Kind kind, const SourceLine& rest) {
    using enum FigureBlock::Kind;
    if (kind == Start && !out_.start.place.file.empty()) {
      return malformed(rest, "a figure has only one `start` block");
    }
    if (rest.is_blank() != (kind == Start || kind == Click)) {
      return malformed(rest, rest.is_blank() ? "expected a label" : "this block takes no label");
    }
    block_ = kind == Start ? &out_.start : &out_.controls.emplace_back();
    *block_ = {.kind = kind,
               .place = {rest.file, rest.number, 1},
               .label = std::string(trimmed(rest.text))};
    return kind == Slider ? parse_slider(rest, *block_) : Result<void>();
  }

  Result<FigureLine> parse_line(const SourceLine& line) const {
    FigureLine out{.source = line, .side = {}};
    KeywordLine split = split_keyword(line);
    if (split.keyword == "left:" || split.keyword == "right:") {
      if (out_.sides.empty()) return malformed(line, "`left:` and `right:` need `sides` above");
      if (split.rest.is_blank()) return malformed(line, "expected a command");
      out.side = split.keyword == "left:" ? 0 : 1;
      out.source = split.rest;
      split = split_keyword(out.source);
    }
    if (split.keyword == "cluster" && !out_.is_rule_on)
      out.source.text += " --without " + out_.rule;
    for (const auto& [keyword, kind] : kLineKeywords) {
      if (keyword != split.keyword) continue;
      if (split.rest.is_blank()) return malformed(line, text("expected text after `{}`", keyword));
      out.kind = kind;
      if (kind != FigureLine::Kind::Expect) out.source = split.rest;
    }
    return out;
  }

  Result<void> take_block_line(const SourceLine& source) {
    if (block_ == nullptr) return malformed(source, "an indented line needs a block, like `start`");
    if (const std::string_view word = trimmed(source.text); word == "on:" || word == "off:") {
      skips_lines_ = (word == "on:") != out_.is_rule_on;
      if (!switch_) return malformed(source, "`on:` and `off:` need a `switch` above");
      return {};
    }
    if (skips_lines_) return {};
    if (trimmed(source.text) != "still") return take_parsed_line(source);
    block_->is_in_still = true;
    return {};
  }

  Result<void> take_parsed_line(const SourceLine& source) {
    using enum FigureLine::Kind;
    const auto line = parse_line(source);
    if (!line) return fail(line.error());
    if (line->kind == Choice) return take_choice(line->source);
    if (line->kind == If) return take_condition(line->source);
    if (line->kind == Bug && out_.sides.empty())
      return malformed(source, "`bug` needs `sides` above");
    const bool is_assertion = line->kind == Expect || line->kind == Shows || line->kind == Prints;
    if (line->kind == Caption) {
      block_->captions.push_back({line->source});
    } else if (block_->captions.empty()) {
      block_->actions.push_back(*line);
    } else if (is_assertion) {
      block_->captions.back().assertions.push_back(*line);
    } else {
      return malformed(source,
                       "only `expect`, `shows`, `prints` or a caption may follow a caption");
    }
    return {};
  }

  Result<void> take_choice(const SourceLine& choice) {
    using enum FigureLine::Kind;
    std::vector<FigureLine>& actions = block_->actions;
    if (actions.empty() || (actions.back().kind != Code && actions.back().kind != Bug))
      return malformed(choice, "`line` needs `code` or `bug` directly above");
    actions.back().choices.push_back(choice);
    return {};
  }

  Result<void> take_condition(const SourceLine& condition) {
    using enum FigureBlock::Kind;
    if (block_->condition || (block_->kind != Button && block_->kind != Click)) {
      return malformed(condition, "only a button or a click has an `if`, and only one");
    }
    block_->condition = condition;
    return {};
  }

  FigureDefinition out_;
  std::optional<FigureBlock> switch_;
  bool skips_lines_ = false;      // they are for the other state of the rule
  FigureBlock* block_ = nullptr;  // that indented lines are added to
};

}  // namespace

Result<FigureDefinition> parse_figure(std::string_view file, std::string_view contents,
                                      bool is_rule_on) {
  FigureParser parser(contents, is_rule_on);
  for (const SourceLine& line : script::lines_of(file, contents)) {
    if (const auto taken = parser.take(line); !taken) return fail(taken.error());
  }
  return parser.finish(file);
}

}  // namespace orrery::gui
