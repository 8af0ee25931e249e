// Lays out the story of an answer as a table, with a column for each of the two runs.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/scene/why/answer_column.h"
#include "gui/scene/why/why_view.h"
#include "why/step_link.h"

namespace orrery::scene {
namespace {

using StoryKind = explain::StoryEvent::Kind;

// units: pixels at 100 %
constexpr double kStoryTimeWidth = 78;
constexpr double kStoryGap = 16;
// In a narrower panel, the other run's event goes below this run's.
constexpr double kLeastTableWidth = 480;

// A fault can also help, so the good result can be this run's.
Color color_of_result(const explain::StoryEvent& result) {
  return result.is_bad ? Color::Bad : Color::Good;
}

Color color_of(const explain::StoryRow& row) {
  if (row.is_shared) return Color::Muted;
  const bool is_bad =
      row.link.role == explain::LinkRole::Trigger || row.link.role == explain::LinkRole::FaultyLine;
  if (row.here->kind == StoryKind::Result) return color_of_result(*row.here);
  return is_bad ? Color::Bad : Color::Text;
}

Color color_of_other(const explain::StoryRow& row, bool is_table) {
  if (row.there->kind == StoryKind::Result) return color_of_result(*row.there);
  return is_table ? Color::Text : Color::Muted;
}

std::string own_sentence(const explain::StoryRow& row, const std::string& other_time) {
  if (!row.here || !row.is_shared) return row.here ? row.here->sentence : "";
  return text("In both runs{}: {}",
              other_time.empty() ? "" : text(" (the other at {})", other_time), row.here->sentence);
}

// Without a column of its own, the other run's event needs a label.
std::string other_sentence(const explain::StoryRow& row, const std::string& time, bool is_table) {
  if (time.empty()) return (is_table ? "" : "Other run: ") + row.there->sentence;
  return text("{} {}: {}", is_table ? "At" : "Other run at", time, row.there->sentence);
}

}  // namespace

// Returns the right edge if there is no room for a second column.
double AnswerColumn::second_column() const {
  const double left = px(kWhyMargin + kStoryTimeWidth);
  return canvas_.width() < px(kLeastTableWidth) ? right_ : left + (right_ - left) * 0.55;
}

void AnswerColumn::add_rule() {
  picture_.box(Rect(0, y_, canvas_.width(), 1), Color::Line);
  y_ += 1;
}

void AnswerColumn::add_story_heading(const explain::Story& story) {
  add_rule();
  y_ += px(5);
  const bool is_table = second_column() < right_;
  const double top = y_;
  if (is_table) write(px(kWhyMargin + kStoryTimeWidth), "This run", Color::Text, Face::LabelStrong);
  y_ = top;
  const double left = is_table ? second_column() : px(kWhyMargin);
  const std::size_t count = answer_.stories.size();
  const std::string title = is_table ? story.other.title : "Other run: " + story.other.title;
  const Rect area = write(left, title, Color::Text, Face::LabelStrong);
  picture_.item({.area = area, .name = with_quotes(title)});
  for (std::size_t i = 0; i < count; ++i) {
    if (i == model_.story) continue;
    const std::string& other = answer_.stories[i].other.title;
    picture_.item({.area = write(left, "or: " + other, Color::Accent, Face::DenseStrong),
                   .name = with_quotes(other),
                   .view_action = text("why story {}", i + 1)});
  }
  y_ += px(5);
}

void AnswerColumn::add_story_row(const explain::Story& story, std::size_t index) {
  const explain::StoryRow& row = story.rows[index];
  const explain::StoryEvent& event = row.here ? *row.here : *row.there;
  const bool is_result = event.kind == StoryKind::Result;
  const bool is_chosen = model_.chosen == index;
  const Face face = is_result ? Face::LabelStrong : Face::Label;
  const bool has_cell = row.there && !row.is_shared;
  const bool is_table = second_column() < right_;
  const double left = px(kWhyMargin + kStoryTimeWidth);
  add_rule();
  const double top = y_;
  const auto first_shape = std::ssize(picture_.shapes);
  y_ += px(5);
  const std::string time = explain::time_in(story, event.time);
  picture_.text(Rect(px(kWhyMargin + 16), y_, left - px(kWhyMargin + 24), px(kWhyLine)), time,
                Color::Muted, Face::Dense, Align::Right);
  draw_link_number(picture_, model_, index, {px(kWhyMargin + 6), y_ + px(kWhyLine / 2)}, px(9));
  const std::string other_time = explain::other_run_time(story, row);
  const std::string here = own_sentence(row, other_time);
  const double whole =
      std::exchange(right_, is_table && !row.is_shared ? second_column() - px(kStoryGap) : right_);
  if (row.here) write(left, here, color_of(row), face);
  if (event.kind == StoryKind::FaultyLine)
    write(left, explain::place_text(row.link), Color::Accent, Face::MonoDense);
  right_ = whole;
  const double own_bottom = y_;
  Rect cell;
  if (has_cell) {
    if (is_table) y_ = top + px(5);
    cell = write(is_table ? second_column() : left, other_sentence(row, other_time, is_table),
                 color_of_other(row, is_table), face);
  }
  y_ = std::max(y_, own_bottom) + px(5);
  const Rect area(0, top, canvas_.width(), y_ - top);
  picture_.item({.area = area,
                 .name = with_quotes(text("{}: {}{}", time, row.here ? here : "nothing in this run",
                                          is_chosen ? " (shown)" : "")),
                 .view_action = text("why link {}", index + 1)});
  if (has_cell && !story.other.command.empty()) {
    picture_.item({.area = cell,
                   .name = with_quotes(text("{}: {}", story.other.title, row.there->sentence)),
                   .view_action = text("why other {}", index + 1)});
  }
  add_opener(index, left);
  if (is_chosen) chosen_bottom_ = y_;
  if (!is_chosen && !row.is_shared) return;
  picture_.shapes.insert(picture_.shapes.begin() + first_shape,
                         {.kind = Shape::Kind::Round,
                          .at = Rect(0, top, canvas_.width(), y_ - top),
                          .fill = is_chosen ? Color::SelectedTint : Color::Page});
}

void AnswerColumn::add_story(const explain::Story& story) {
  add_story_heading(story);
  for (std::size_t i = 0; i < story.rows.size(); ++i) add_story_row(story, i);
  add_rule();
  y_ += px(4);
}

}  // namespace orrery::scene
