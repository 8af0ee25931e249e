// Draws the lines of a scenario, each with its result. A row's height depends on neither the selection nor the cursor,
// so that a click moves nothing. The front end puts its prompt below the picture.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/scene/base/scroll_list.h"
#include "gui/scene/scenario/scenario_views.h"
#include "gui/scene/scenario/text_flow.h"
#include "gui/scene/why/why_model.h"

namespace orrery::scene {
namespace {

// units: pixels at 100 %
constexpr double kScenarioMargin = 10;
constexpr double kScenarioNumbers = 32;  // for up to three digits
constexpr double kScenarioDigit = 8;

std::string line_action(std::string_view verb, const ScenarioRow& row) {
  return text("{} line=@{}", verb, row.id);
}

Color line_color(const ScenarioRow& row) {
  if (row.is_fault) return Color::Bad;
  return row.is_aside ? Color::Muted : Color::Text;
}

// Fades what was drawn since `first`, because it has not happened yet.
void fade_from(Picture& picture, std::size_t first) {
  constexpr double kFaintestText = 0.8;  // that is still legible
  for (Shape& shape : std::span(picture.shapes).subspan(first)) {
    shape.alpha = shape.kind == Shape::Kind::Text ? kFaintestText : 0.5;
    if (shape.pen == Color::Text) shape.pen = Color::Muted;
  }
}

std::string row_name(const ScenarioRow& row) {
  std::string out = text("{}. {}", row.label, row.wording);
  if (!row.result.empty()) out += (row.has_later_result ? ": later, " : ": ") + row.result;
  return row.earlier.empty() ? out : out + "; was: " + row.earlier;
}

class ScenarioList {
 public:
  ScenarioList(const ScenarioModel& model, const Scene& scene, Canvas& canvas)
      : model_(model), scene_(scene), canvas_(canvas) {
    for (std::size_t rest = model.rows.size(); rest >= 1000; rest /= 10) numbers_ += kScenarioDigit;
    const bool is_typed = model.draft && !model.draft->is_in_form;
    for (std::size_t row = 0; row <= model.rows.size(); ++row) {
      const bool has_draft = is_typed && model.draft->at == row;
      if (has_draft) add_draft_blocks();
      if (row == model.rows.size() || (has_draft && model.draft->replaces)) continue;
      if (!is_typed && row == model.tried.value_or(model.selected.value_or(model.current)))
        followed_ = blocks_.size();
      blocks_.push_back({.index = row});
    }
  }

  void draw(const Rect& window) {
    if (blocks_.empty()) return;
    const std::size_t last_page = first_of_page(blocks_.size() - 1, window.height());
    const std::size_t wanted =
        first_of_page(std::min(followed_ + 1, blocks_.size() - 1), window.height());
    const std::size_t kept =
        std::max(model_.top.value_or(wanted), first_of_page(followed_, window.height()));
    first_ =
        scroll_list(canvas_, window,
                    scene_.view.row.value_or(static_cast<std::int64_t>(std::min(kept, followed_))),
                    blocks_.size() - last_page, blocks_.size());
    double top = window.top();
    for (std::size_t i = first_; i < blocks_.size() && top < window.bottom(); ++i) {
      TextFlow flow = laid_out(blocks_[i]);
      flow.place(canvas_, top, window.bottom());
      top += flow.height();
    }
  }

 private:
  struct Block {
    std::size_t index = 0;
    bool is_draft = false;
  };

  double px(double pixels) const { return canvas_.px(pixels); }

  // The first line with an error, or else the first one.
  std::size_t draft_focus() const {
    const auto& lines = model_.draft->lines;
    const auto wrong =
        std::ranges::find_if(lines, [](const auto& one) { return !one.error.empty(); });
    return wrong == lines.end() ? 0 : static_cast<std::size_t>(wrong - lines.begin());
  }

  void add_draft_blocks() {
    followed_ = blocks_.size() + draft_focus();
    for (std::size_t i = 0; i < model_.draft->lines.size(); ++i)
      blocks_.push_back({.index = i, .is_draft = true});
  }

  std::size_t first_of_page(std::size_t last, double room) const {
    room -= laid_out(blocks_[last]).height();
    for (; last > 0; --last) {
      room -= laid_out(blocks_[last - 1]).height();
      if (room < 0) break;
    }
    return last;
  }

  TextFlow laid_out(const Block& block) const {
    return block.is_draft ? draft_line(block.index) : row(block.index);
  }

  TextFlow draft_line(std::size_t index) const {
    const script::PastedLine& line = model_.draft->lines[index];
    const bool has_focus = index == draft_focus();
    TextFlow flow(scene_, canvas_, px(kScenarioMargin), canvas_.width() - px(kScenarioMargin + 2));
    flow.new_line(4);
    flow.field({.verb = text("scenario fix {}", index + 1),
                .text = line.text,
                .placeholder = "A command, then Enter",
                .wants_focus = has_focus},
               !line.error.empty());
    flow.say(line.error, Color::Bad);
    flow.new_line();
    if (has_focus) flow.link("Cancel", "Leave the scenario as it is", "scenario cancel");
    flow.new_line(2);
    return flow;
  }

  void add_result(TextFlow& flow, const ScenarioRow& one) const {
    flow.new_line();
    const std::size_t first = flow.picture().shapes.size();
    if (one.has_later_result && !one.result.empty()) {
      flow.picture().icon(Icon::Clock, {px(numbers_ - 13), flow.height() + px(9)}, px(11),
                          Color::Text, 1.4);
    }
    flow.struck(one.earlier);
    flow.words(one.result, one.is_bad && !one.has_later_result ? Color::Bad : Color::Muted,
               one.is_bad ? Face::DenseStrong : Face::Dense);
    if (one.has_later_result) fade_from(flow.picture(), first);
    if (!one.has_client) return;
    if (model_.is_mapped) add_map_link(flow, one);
    flow.last_link("Why?", text("Why this result of line {}?", one.label),
                   line_action("scenario why", one));
  }

  // It has its place before the map has found out.
  static void add_map_link(TextFlow& flow, const ScenarioRow& one) {
    const std::size_t first = flow.picture().shapes.size();
    if (!one.can_differ) {
      flow.words("can end otherwise", Color::Text, Face::DenseStrong);
      flow.picture().shapes.resize(first);
    } else if (one.is_on_map) {
      flow.say("can end otherwise", Color::Text, Face::DenseStrong);
    } else {
      flow.link("can end otherwise", "Show how this line can end otherwise",
                line_action("outcomes subject", one));
    }
  }

  TextFlow row(std::size_t index) const {
    const ScenarioRow& one = model_.row(index);
    const double left = px(numbers_ + (one.is_waiting ? 10 : 0));
    TextFlow flow(scene_, canvas_, left, canvas_.width() - px(kScenarioMargin + 2));
    flow.new_line(5);
    flow.words(one.wording, line_color(one), one.is_sentence ? Face::Dense : Face::MonoDense);
    if (one.is_ahead) fade_from(flow.picture(), 0);
    add_result(flow, one);
    flow.new_line(5);
    if (model_.is_outdated) fade_from(flow.picture(), 0);
    const Rect area(0, 0, canvas_.width() - px(kScenarioMargin), flow.height());
    Picture& picture = flow.picture();
    const bool is_selected = model_.selected == index;
    if (is_selected)
      picture.shapes.insert(picture.shapes.begin(), {.at = area, .fill = kRelatedTint});
    if (model_.current == index) picture.box(Rect(0, 0, px(3), area.height()), Color::Accent);
    if (one.is_waiting)
      picture.box(Rect(left - px(9), px(5), px(2), area.height() - px(5)), Color::Bad);
    picture.text(Rect(px(3), px(5), px(numbers_ - 10), px(18)), one.is_aside ? "" : one.label,
                 Color::Muted, Face::Small, Align::Right);
    picture.box(Rect(0, area.bottom() - 1, area.width(), 1), Color::Faint);
    if (model_.dragged && model_.drop == index && *model_.dragged != index) {
      const double y = *model_.dragged < index ? area.bottom() - 2 : 0;
      picture.box(Rect(0, y, area.width(), 2), Color::Accent);
    }
    picture.items.insert(
        picture.items.begin(),
        {.area = area,
         .name = row_name(one) + (is_selected ? kRelatedSuffix : ""),
         .view_action = text("{} top={}", line_action("scenario line", one), first_ + 1),
         .drag = line_action("scenario drag", one),
         .drop = text("onto=@{} top={}", one.id, first_ + 1)});
    return flow;
  }

  const ScenarioModel& model_;
  const Scene& scene_;
  Canvas& canvas_;
  double numbers_ = kScenarioNumbers;  // the width of their column
  std::vector<Block> blocks_;
  std::size_t followed_ = 0;
  std::size_t first_ = 0;  // the block at the top
};

// A result that an edit has changed can be far below the edited line.
void add_links_to_changes(TextFlow& flow, const ScenarioModel& model) {
  constexpr std::size_t kMaxLinks = 6;
  std::size_t count = 0;
  std::string result;
  for (std::size_t i = 0; model.can_undo && i < model.rows.size(); ++i) {
    if (model.row(i).earlier.empty() || ++count > kMaxLinks) continue;
    if (count == 1) flow.say("New result in line", Color::Muted);
    const std::string& label = model.rows[i].label;
    flow.link(label, text("Show the new result of line {}", label), text("row {}", i));
    result = model.rows[i].result;
  }
  if (count == 1) flow.say(result.substr(0, result.find(';')), Color::Text);
  if (count > kMaxLinks) flow.say(text("and {} more", count - kMaxLinks), Color::Muted);
  if (count > 0 && model.repeats_program) {
    flow.new_line();
    flow.say("The program might have acted differently from there on.", Color::Muted);
  }
  if (count > 0) flow.new_line(3);
}

// Whether the selected line can be moved and deleted.
bool has_loose_selection(const ScenarioModel& model) {
  return model.is_editable && model.selected && !model.rows[*model.selected].is_cluster;
}

// The tools of the selected line are always there, so that none can appear under the pointer.
void add_line_tools(TextFlow& flow, const ScenarioModel& model) {
  const std::size_t index = model.selected.value_or(0);
  const bool has_line = model.selected && !model.draft;
  const auto action = [&](bool is_offered, std::string_view verb) {
    return has_line && is_offered ? line_action(verb, model.rows[index]) : "";
  };
  const bool is_loose = has_loose_selection(model);
  const bool can_rise = is_loose && index > 0 && !model.rows[index - 1].is_cluster;
  flow.link("Edit", "Edit this line", action(model.is_editable, "scenario change"));
  flow.icon_link(Icon::Plus, "Insert a line below", action(model.is_editable, "scenario below"));
  flow.icon_link(Icon::Up, "Move this line up", action(can_rise, "scenario up"));
  flow.icon_link(Icon::Down, "Move this line down",
                 action(is_loose && index + 1 < model.rows.size(), "scenario down"));
  flow.icon_link(Icon::Cross, "Delete this line", action(is_loose, "scenario delete"));
  flow.link("Follow", "Follow this request through the code",
            action(has_line && model.row(index).can_follow, "scenario follow"));
  flow.link("Undo", "Undo the last edit", model.can_undo ? "scenario undo" : "");
}

TextFlow scenario_footer(const ScenarioModel& model, const Scene& scene, const Canvas& canvas) {
  TextFlow flow(scene, canvas, canvas.px(kScenarioMargin),
                canvas.width() - canvas.px(kScenarioMargin));
  flow.new_line(5);
  if (model.is_outdated)
    flow.say("Reading the new steps. These lines are out of date.", Color::Text);
  // Without a draft, most notices only say how a paste was read.
  flow.say(with_quotes(model.notice), model.draft ? Color::Bad : Color::Text);
  flow.new_line();
  if (model.is_recording) {
    flow.button("Turn their calls into lines", "scenario convert", true);
    flow.new_line(5);
  }
  if (model.differs_from_paste && !model.tried) {
    flow.link("Find a fault that gives the pasted results",
              "Search for a fault with which every pasted result comes out", "outcomes pasted");
    flow.new_line(3);
  }
  add_links_to_changes(flow, model);
  if (!model.offered.empty()) {
    flow.link(text("Add the {} that came later", counted(model.offered.size(), "line")),
              "Add what came later: " + joined(model.offered, "; "), "scenario replay");
    flow.new_line(3);
  }
  if (model.tried) {
    flow.button("Keep", "scenario keep", true);
    flow.button("Discard", "scenario discard", false);
    const ScenarioRow& tried = model.rows[*model.tried];
    flow.words((tried.is_fault ? "the fault of line " : "line ") + tried.label, Color::Muted);
    flow.new_line(5);
  }
  add_line_tools(flow, model);
  flow.new_line(4);
  return flow;
}

}  // namespace

Picture draw_scenario(const ScenarioModel& model, const Scene& scene) {
  Canvas canvas(scene);
  canvas.forbid_zoom();
  TextFlow footer = scenario_footer(model, scene, canvas);
  const double bottom = std::max(0.0, canvas.height() - footer.height());
  ScenarioList(model, scene, canvas).draw(Rect(0, 0, canvas.width(), bottom));
  canvas.rule(bottom);
  footer.place(canvas, bottom, canvas.height());
  if (model.is_editable) canvas.picture().gestures["paste"] = "scenario paste";
  if (has_loose_selection(model)) {
    canvas.picture().gestures["delete"] =
        line_action("scenario delete", model.rows[*model.selected]);
  }
  return canvas.finish({});
}

}  // namespace orrery::scene
