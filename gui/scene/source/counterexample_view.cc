// Shows what goes wrong without the chosen rule: the violated invariant, the counterexample as a numbered story, the
// members' logs, and the buttons that play it.
#include <algorithm>
#include <functional>
#include <vector>

#include "base/text.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/queries/member_status.h"
#include "gui/scene/source/code_view.h"
#include "gui/scene/source/rule_views.h"
#include "narration/invariant_text.h"
#include "script/labs/hidden_rule.h"

namespace orrery::scene {
namespace {

// units: pixels at 100 %
constexpr double kStoryLine = 17;
constexpr double kStoryButton = 26;
constexpr double kStoryCell = 21;
constexpr double kLeastStory = 120;

// The view is a column of blocks, and scrolls by whole blocks.
struct StoryBlock {
  double height = 0;
  std::function<void(const Rect& at)> draw;
};

std::string down_or_leader(const server::VolatileState* running) {
  if (running == nullptr) return "down";
  if (running->raft.is_leader()) return "leader";
  return "";
}

class StoryPainter {
 public:
  StoryPainter(const RuleModel& model, const Scene& scene, Canvas& canvas)
      : model_(model),
        scene_(scene),
        canvas_(canvas),
        shown_(model.loaded != nullptr ? *model.loaded : *model.counterexample),
        width_(canvas.width() - canvas.px(26)) {}

  void draw(Rect area) {
    add_paragraph(std::string(model_.chosen.title), Color::Text, Face::BodyStrong);
    add_verdict();
    add_paragraph(text("{} ({})", model_.chosen.consequence, model_.chosen.reference), Color::Muted,
                  Face::Dense);
    for (std::size_t i = 0; i < shown_.story.size(); ++i) add_moment(i);
    add_logs();
    const bool has_pinned_ends = pin_ends(area);
    const std::size_t story_start = has_pinned_ends ? 1 : 3;
    const std::size_t current =
        model_.loaded == nullptr ? 0 : std::min(story_start + current_moment(), blocks_.size() - 1);
    const std::size_t requested_row = first_block_to_show(current, area);
    const std::size_t max_first = first_block_to_show(blocks_.size() - 1, area);
    double top = area.top();
    for (std::size_t i = scroll_list(canvas_, area, scene_.view.row.value_or(requested_row),
                                     blocks_.size() - max_first, blocks_.size());
         i < blocks_.size() && top + blocks_[i].height <= area.bottom(); ++i) {
      blocks_[i].draw(Rect(canvas_.px(12), top, width_, blocks_[i].height));
      top += blocks_[i].height;
    }
  }

 private:
  // The title and the verdict stay in view while the story scrolls, and then the logs, as far as it keeps enough room.
  bool pin_ends(Rect& area) {
    const double above = blocks_[0].height + blocks_[1].height;
    const double spare = area.height() - above - canvas_.px(kLeastStory);
    if (spare < 0) return false;
    const double below = blocks_.back().height <= spare ? blocks_.back().height : 0;
    const auto draw_at = [&](const StoryBlock& block, double top) {
      block.draw(Rect(canvas_.px(12), top, width_, block.height));
    };
    draw_at(blocks_[0], area.top());
    draw_at(blocks_[1], area.top() + blocks_[0].height);
    if (below > 0) {
      draw_at(blocks_.back(), area.bottom() - below);
      blocks_.pop_back();
    }
    blocks_.erase(blocks_.begin(), blocks_.begin() + 2);
    area = area.adjusted(0, above, 0, -below);
    return true;
  }

  std::size_t first_block_to_show(std::size_t last, const Rect& area) const {
    std::size_t first = last;
    double used = blocks_[last].height;
    while (first > 0 && used + blocks_[first - 1].height <= area.height())
      used += blocks_[--first].height;
    return first;
  }

  // The moment that the cursor is in, or has just completed.
  std::size_t current_moment() const {
    std::size_t at = 0;
    while (at + 1 < shown_.story.size() &&
           shown_.story[at].position < model_.run.timeline().position())
      ++at;
    return at;
  }

  std::vector<std::string> lines_of(const std::string& text, Face face, double width) const {
    return wrapped(*scene_.metrics.measurer, text, face, std::max(width - 2, canvas_.px(40)));
  }

  double height_of(const std::vector<std::string>& lines) const {
    return canvas_.px(kStoryLine) * static_cast<double>(lines.size());
  }

  // Returns the bottom of the last line.
  double write_lines(const std::vector<std::string>& lines, const Rect& at, Color color,
                     Face face) {
    Rect line(at.left(), at.top(), at.width(), canvas_.px(kStoryLine));
    for (const std::string& one : lines) {
      canvas_.write(line, one, color, face);
      line.translate(0, line.height());
    }
    return line.top();
  }

  void add_paragraph(const std::string& text, Color color, Face face) {
    const auto lines = lines_of(text, face, width_);
    blocks_.push_back({height_of(lines) + canvas_.px(6), [=, this](const Rect& at) {
                         write_lines(lines, at, color, face);
                         canvas_.picture().item({.area = at, .name = text});
                       }});
  }

  struct VerdictCard {
    std::string heading;
    std::string detail;
    Color color = Color::Muted;
    Color tint = Color::Card;
    std::optional<Icon> icon = {};
  };

  // Red and green are verdicts on the run that is open. Any other run's is worded as an example.
  VerdictCard verdict() const {
    const std::optional<script::Finding>& found = shown_.violation;
    if (model_.loaded == nullptr) {
      return {"An example, not your run",
              found
                  ? text("Without this rule, the example violates {} at its step {}.",
                         narration::invariant_text_and_name(found->what.invariant), found->position)
                  : "The steps below show what happens without this rule."};
    }
    if (found) {
      return {narration::invariant_text_and_name(found->what.invariant) + " is violated",
              text("At step {}: {}", found->position, found->what.sentence), Color::Bad,
              Color::RemovedTint, Icon::Warn};
    }
    return {text("No invariant is violated up to step {}", shown_.timeline.position()),
            "The rule is on in this run. The text below describes what happens when it is off.",
            Color::Good, Color::AddedTint, Icon::Check};
  }

  void add_verdict() {
    const VerdictCard card = verdict();
    const double margin = canvas_.px(8);
    const auto headings =
        lines_of(card.heading, Face::DenseStrong, width_ - 2 * margin - canvas_.px(20));
    auto details = lines_of(card.detail, Face::Dense, width_ - 2 * margin);
    constexpr std::size_t kMaxLines = 4;
    if (details.size() > kMaxLines) {
      details.resize(kMaxLines);
      details.back() += "\u2026";
    }
    const std::string command = shown_.violation ? go_to_command(shown_.violation->position) : "";
    const auto draw = [=, this](const Rect& at) {
      const Rect box = at.adjusted(0, 0, 0, -canvas_.px(6));
      canvas_.outline(box, card.tint, card.icon ? card.color : Color::Line, 1, false);
      Rect inner = box.adjusted(margin, canvas_.px(6), -margin, 0);
      if (card.icon) {
        canvas_.picture().icon(*card.icon,
                               {inner.left() + canvas_.px(7), inner.top() + canvas_.px(8)},
                               canvas_.px(14), card.color);
      }
      const double below =
          write_lines(headings, from_x(inner, inner.left() + canvas_.px(card.icon ? 20 : 0)),
                      card.color, Face::DenseStrong);
      inner.translate(0, below - inner.top());
      write_lines(details, inner, Color::Text, Face::Dense);
      canvas_.picture().item({.area = box,
                              .name = card.heading + ". " + card.detail,
                              .command = command,
                              .is_button = !command.empty()});
    };
    blocks_.push_back({height_of(headings) + height_of(details) + canvas_.px(18), draw});
  }

  std::string go_to_command(std::size_t position) const {
    return model_.loaded != nullptr ? text("jump {}", position)
                                    : text("counterexample {} at {}", model_.chosen.name, position);
  }

  void add_moment(std::size_t i) {
    const script::StoryMoment& moment = shown_.story[i];
    const bool is_current = model_.loaded != nullptr && i == current_moment();
    // Always wrapped for the bold face, so that the story does not move while it plays.
    const auto lines = lines_of(moment.sentence, Face::DenseStrong, width_ - canvas_.px(20));
    const auto draw = [=, this](const Rect& at) {
      if (is_current) {
        canvas_.picture().round(at.adjusted(-canvas_.px(6), 0, canvas_.px(3), 0), kTouchedTint);
      }
      const Rect inner = at.adjusted(0, canvas_.px(3), 0, 0);
      write_lines({text("{}", i + 1)}, inner, Color::Muted, Face::DenseStrong);
      write_lines(lines, from_x(inner, inner.left() + canvas_.px(20)), Color::Text,
                  is_current ? Face::DenseStrong : Face::Dense);
      canvas_.picture().item(
          {.area = at,
           .name = text("{}. {}{}", i + 1, moment.sentence, is_current ? "; current" : ""),
           .command = go_to_command(moment.position),
           .is_button = true});
    };
    blocks_.push_back({height_of(lines) + canvas_.px(6), draw});
  }

  // The ends of the logs: at the cursor while the counterexample is loaded, and otherwise at its end.
  void add_logs() {
    const sim::World& world = model_.loaded != nullptr ? scene_.now : shown_.timeline.world();
    std::vector<MemberLog> logs;
    std::uint64_t last = 1;
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      if (logs.emplace_back(world.member(no)).is_readable())
        last = std::max(last, logs.back().last());
    }
    const double fitting_columns = (width_ - canvas_.px(90)) / canvas_.px(kStoryCell + 6);
    const auto columns = static_cast<std::uint64_t>(std::clamp(fitting_columns, 1.0, 6.0));
    const std::uint64_t first = last < columns ? 1 : last - columns + 1;
    const auto draw = [=, this, &world](const Rect& at) {
      Rect line(at.left(), at.top() + canvas_.px(6), at.width(), canvas_.px(kStoryLine));
      const std::string title = text(
          "{} logs at step {}", model_.loaded != nullptr ? "Raft" : "Example's", world.steps());
      canvas_.write(
          line,
          canvas_.fitting({title + "; pale is uncommitted", title}, line.width(), Face::Small),
          Color::Muted, Face::Small);
      line.translate(0, line.height());
      for (std::uint64_t index = first; index <= last; ++index) {
        canvas_.write(cell_at(line, index - first), text("{}", index), Color::Muted, Face::Small,
                      Align::Centre);
      }
      line = Rect(line.left(), line.bottom(), line.width(), canvas_.px(kStoryCell));
      for (std::uint32_t no = 1; no <= logs.size(); ++no) {
        draw_log(logs[no - 1], no, {first, last}, line);
        line.translate(0, line.height());
      }
    };
    blocks_.push_back({canvas_.px(8 + 2 * kStoryLine + kStoryCell * world.member_count()), draw});
  }

  Rect cell_at(const Rect& line, std::uint64_t column) const {
    const double left = canvas_.px(28 + (kStoryCell + 6) * static_cast<double>(column));
    return {line.left() + left, line.top() + 1, canvas_.px(kStoryCell + 3), line.height() - 3};
  }

  void draw_log(const MemberLog& log, std::uint32_t no,
                std::pair<std::uint64_t, std::uint64_t> range, const Rect& line) {
    const auto [first, last] = range;
    canvas_.write(line, text("n{}", no), Color::Text, Face::DenseStrong);
    const server::VolatileState* running = log.running();
    const std::string state = down_or_leader(running);
    canvas_.write(from_x(line, cell_at(line, last - first + 1).left() + canvas_.px(4)), state,
                  Color::Muted, Face::Small);
    std::vector<std::string> entries;
    for (std::uint64_t index = first; index <= last && log.is_readable(); ++index) {
      const raftpb::Entry* entry = log.at(index);
      if (entry == nullptr) continue;
      const bool is_committed = index <= log.committed();
      canvas_.log_cell(cell_at(line, index - first),
                       {text("t{}", entry->term.value()), entry->term.value(), is_committed},
                       Face::SmallStrong);
      entries.push_back(text("entry {} of term {}{}", index, entry->term.value(),
                             is_committed ? ", committed" : ""));
    }
    canvas_.picture().item({.area = line,
                            .name = text("n{}{}: {}", no, state.empty() ? "" : " (" + state + ")",
                                         joined(entries, "; "))});
  }

  const RuleModel& model_;
  const Scene& scene_;
  Canvas& canvas_;
  const script::CounterexampleRun& shown_;
  double width_;
  std::vector<StoryBlock> blocks_;
};

void draw_story_button(Canvas& canvas, const Rect& at, bool is_primary, Item item) {
  canvas.outline(at, is_primary ? Color::Accent : Color::Card,
                 is_primary ? Color::Accent : Color::Line, 1, false);
  canvas.write_compactly(at.adjusted(canvas.px(4), 0, -canvas.px(4), 0), item.name,
                         is_primary ? Color::OnAccent : Color::Text,
                         is_primary ? Face::DenseStrong : Face::Dense, Align::Centre);
  item.area = at;
  item.is_button = !item.command.empty();
  canvas.picture().item(std::move(item));
}

// Returns the top of the buttons.
double draw_story_buttons(Canvas& canvas, const RuleModel& model) {
  const double pitch = canvas.px(kStoryButton + 5);
  const double top = canvas.height() - 3 * pitch - canvas.px(4);
  Rect line = canvas.line_at(top, canvas.px(kStoryButton));
  draw_story_button(canvas, line, true,
                    model.is_playing
                        ? Item{.name = "Pause", .view_action = "pause"}
                        : Item{.name = "Play this counterexample", .view_action = "play"});
  line.translate(0, pitch);
  const char* new_state = is_rule_off(model, model.chosen.rule) ? "on" : "off";
  std::string where = model.loaded != nullptr ? "in this story" : "in my cluster";
  if (model.member != 0) where = text("on n{}", model.member);
  draw_story_button(canvas, line, false,
                    {.name = text("Switch the rule {} {}", new_state, where),
                     .command = switch_command(model, model.chosen)});
  line.translate(0, pitch);
  const Rect right = from_x(line, line.centre().x() + canvas.px(3));
  line.set_width(right.width());
  draw_story_button(canvas, line, false,
                    {.name = "Play with the rule on", .view_action = "play on"});
  draw_story_button(canvas, right, false, {.name = "Search for another", .view_action = "search"});
  return top;
}

}  // namespace

Picture draw_counterexample(const RuleModel& model, const Scene& scene) {
  Canvas canvas(scene);
  const Rect whole(0, 0, canvas.width(), canvas.height());
  if (script::hides_rules(model.run)) {
    canvas.empty_state(whole, std::string(model.chosen.title),
                       std::string(model.chosen.consequence));
  } else if (!model.counterexample) {
    canvas.empty_state(whole, "The counterexample failed.", model.counterexample.error().detail);
  } else {
    const double top = canvas.px(10);
    const double bottom = draw_story_buttons(canvas, model) - canvas.px(6);
    StoryPainter(model, scene, canvas)
        .draw(Rect(0, top, canvas.width(), std::max(0.0, bottom - top)));
  }
  return canvas.finish(std::string(model.chosen.name));
}

}  // namespace orrery::scene
