#include "tests/gui/figure/figure_check.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/text.h"

namespace orrery::gui {
namespace {

constexpr int kMaxActions = 3;
constexpr std::size_t kMaxFiguresPerRound = 40;

struct ReaderAction {
  const FigureBlock* block = nullptr;
  std::size_t control = 0;
  std::size_t value = 0;
  std::uint32_t member = 0;  // for a click

  std::string description() const {
    if (member != 0) return text("a click on n{}", member);
    return block->values.empty() ? block->label : text("{} {}", block->label, block->values[value]);
  }
};

std::vector<ReaderAction> actions_in(const Figure& figure) {
  std::vector<ReaderAction> out;
  for (const FigureControl& control : figure.controls()) {
    const FigureBlock& block = figure.definition().controls[control.index];
    if (block.kind == FigureBlock::Kind::Switch) continue;
    const std::size_t values =
        control.is_offered ? std::max<std::size_t>(block.values.size(), 1) : 0;
    for (std::size_t value = 0; value < values; ++value)
      out.push_back({&block, control.index, value});
  }
  for (std::uint32_t no = 1; no <= figure.run().timeline().world().member_count(); ++no) {
    if (const FigureBlock* block = figure.click_block(no))
      out.push_back({.block = block, .member = no});
  }
  return out;
}

class FigureChecker {
 public:
  explicit FigureChecker(const Figure& opening) : definition_(opening.definition()) {
    note_caption(opening, "at the start");
    std::vector<Figure> figures{opening};
    for (int round = 1; round <= kMaxActions && !is_complete() && problems_.empty(); ++round) {
      std::vector<Figure> next;
      for (const Figure& figure : figures) try_actions(figure, round < kMaxActions, next);
      figures = std::move(next);
    }
    if (problems_.empty()) report_unreached();
  }

  const std::vector<std::string>& problems() const { return problems_; }

 private:
  bool is_complete(const FigureBlock& block) const {
    if (block.kind == FigureBlock::Kind::Switch) return true;
    return used_.contains(&block) &&
           std::ranges::all_of(block.captions, [&](const FigureCaption& caption) {
             return shown_.contains(caption.source.number);
           });
  }

  bool is_complete() const {
    return std::ranges::all_of(definition_.controls,
                               [&](const FigureBlock& block) { return is_complete(block); });
  }

  void note_caption(const Figure& figure, std::string_view when) {
    if (const auto& line = figure.chosen_caption()) {
      shown_.insert(*line);
    } else {
      problems_.push_back(text("no caption holds {}:\n{}", when, line.error().detail));
    }
  }

  void try_actions(const Figure& from, bool goes_on, std::vector<Figure>& next) {
    const std::set<const FigureBlock*> used_before = used_;
    Figure stepped = from;  // remembers the last step, so that a sequence is played only once
    for (const ReaderAction& action : actions_in(from)) {
      const bool is_first_use = !used_before.contains(action.block);
      const bool is_continued = goes_on && next.size() < kMaxFiguresPerRound;
      const bool is_step = action.block->kind == FigureBlock::Kind::Step;
      if (!is_first_use && (is_step || (!is_continued && is_complete(*action.block)))) continue;
      Figure figure = is_step ? stepped : from;
      if (!try_action(figure, action, is_first_use)) continue;
      if (is_step) stepped = figure;
      if (is_continued) next.push_back(std::move(figure));
    }
  }

  bool try_action(Figure& figure, const ReaderAction& action, bool is_first_use) {
    used_.insert(action.block);
    const scene::Item member{.ref = {.kind = scene::Ref::Kind::Member, .member = action.member}};
    const Result<void> done =
        action.member != 0 ? figure.click(0, member) : figure.use(action.control, action.value);
    if (!done && is_first_use) {
      problems_.push_back(text("{} fails: {}", action.description(), done.error().detail));
    }
    if (done && (is_first_use || figure.chosen_caption())) {
      note_caption(figure, "after " + action.description());
    }
    return done.has_value();
  }

  void report_unreached() {
    report_unshown(definition_.start);
    for (const FigureBlock& block : definition_.controls) {
      if (used_.contains(&block) || block.kind == FigureBlock::Kind::Switch) {
        report_unshown(block);
      } else {
        problems_.push_back(text("{}: this block is never offered", to_text(block.place)));
      }
    }
  }

  void report_unshown(const FigureBlock& block) {
    for (const FigureCaption& caption : block.captions) {
      if (shown_.contains(caption.source.number)) continue;
      problems_.push_back(
          text("{}:{}: this caption never appears", caption.source.file, caption.source.number));
    }
  }

  const FigureDefinition& definition_;
  std::set<const FigureBlock*> used_;
  std::set<std::uint32_t> shown_;  // the captions' lines
  std::vector<std::string> problems_;
};

}  // namespace

std::vector<std::string> problems_of(const Figure& opening) {
  std::vector<std::string> out = FigureChecker(opening).problems();
  if (opening.definition().rule.empty()) return out;
  Figure without_rule = opening;
  if (const auto flipped = without_rule.use(opening.definition().controls.size() - 1); !flipped)
    return {"the switch fails: " + flipped.error().detail};
  without_rule.reset();
  const FigureChecker checker(without_rule);
  for (const std::string& one : checker.problems()) out.push_back("without the rule, " + one);
  return out;
}

}  // namespace orrery::gui
