#include "gui/scene/views/side_by_side_view.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/evidence_marks.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/views/view_registry.h"
#include "gui/scene/views/what_happened.h"
#include "why/state_names.h"

namespace orrery::scene {
namespace {

// units: pixels at 100 %
constexpr double kSideHeading = 24;
constexpr double kViewTabs = 26;
constexpr double kDifferenceRow = 28;
constexpr double kRoomyHalf = 250;     // the height that a view gets before the list grows
constexpr double kSmallestHalf = 110;  // below it, the list gives up its last row
constexpr double kUnscrolledSide = 2'400;
constexpr std::size_t kMaxRowsBelow = 6;

constexpr std::size_t kOfferedViews = 3;
constexpr const char* kViewMenu = "why views";

// What an item says, without what differs between any two branches: step numbers and highlights.
std::string comparable(std::string name) {
  for (const std::string_view suffix : {kTouchedSuffix, kRelatedSuffix, kNamedSuffix}) {
    if (const std::size_t at = name.find(suffix); at != std::string::npos)
      name.erase(at, suffix.size());
  }
  for (const std::string_view word : {"step ", "Step ", "steps "}) {
    for (std::size_t at = name.find(word); at != std::string::npos; at = name.find(word, at)) {
      at += word.size();
      name.erase(at, name.find_first_not_of("0123456789,", at) - at);
    }
  }
  return name;
}

// A button or a link, as opposed to a row that reacts to a click.
bool is_control(const Item& item, const Picture& picture) {
  const bool reacts = item.is_button || !item.view_action.empty();
  return reacts && item.ref.kind == Ref::Kind::Nothing &&
         item.area.width() < picture.size.width() / 2;
}

void drop_items_of(const Picture& other, std::vector<Item*>& items) {
  std::set<std::string> known;
  for (const Item& item : other.items) known.insert(comparable(item.name));
  std::erase_if(items, [&](const Item* item) { return known.contains(comparable(item->name)); });
}

bool can_scroll(const Picture& picture) {
  return std::ranges::any_of(std::array{"up", "down", "left", "right"},
                             [&](const char* way) { return picture.gestures.contains(way); });
}

std::string tab_label(const PictureRow& row) {
  return row.name == kWhatHappenedView ? "What happened" : row.title;
}

// A box or a line keeps its size, and text gets a margin. A member's ring goes behind the tags on its rim.
void outline_difference(Picture& picture, const Item& item) {
  const Rect& area = item.area;
  if (item.ref.kind == Ref::Kind::Member && area.width() == area.height()) {
    const auto body = std::ranges::find_if(picture.shapes,
                                           [&](const Shape& one) { return area.contains(one.at); });
    picture.shapes.insert(body, {.kind = Shape::Kind::Ellipse,
                                 .at = area.adjusted(-2, -2, 2, 2),
                                 .pen = Color::Warn,
                                 .width = 1.5});
    return;
  }
  const bool is_box = std::ranges::any_of(picture.shapes, [&](const Shape& one) {
    return one.kind != Shape::Kind::Text && one.at == area;
  });
  const double margin = area.width() < 10 ? -1 : 2;
  const Rect at = is_box ? area : area.adjusted(-margin, 0, margin, 0);
  picture.round(at.intersected(Rect(Point(), picture.size)), Color::None, Color::Warn, 1.5, 5);
}

// Where differing items nest, only the outer one gets an outline.
void mark_items(Picture& picture, const std::vector<Item*>& items) {
  for (Item* item : items) {
    item->name += kDiffersSuffix;
    const auto covers = [&](const Item* outer) {
      return outer->area != item->area && outer->area.contains(item->area);
    };
    if (item->area.empty() || std::ranges::any_of(items, covers)) continue;
    // Some items exist only in the text form.
    const auto is_inside = [&](const Shape& one) { return item->area.contains(one.at.centre()); };
    if (std::ranges::none_of(picture.shapes, is_inside)) continue;
    outline_difference(picture, *item);
  }
}

class SideBySidePainter {
 public:
  SideBySidePainter(const RunFacts& run, const Scene& scene)
      : run_(run),
        scene_(scene),
        other_(*scene.other_run),
        view_(picture_row(other_.view)),
        canvas_(scene) {}

  Picture draw() {
    y_ = px(6);
    draw_outcome(with_quotes(other_.sentence));
    const std::vector<WhyButton> others = draw_view_tabs();
    const double menu_top = y_;
    const bool is_list = view_.name == kWhatHappenedView;
    const bool differs = is_list ? draw_list() : draw_views();
    if (other_.lists_views) draw_menu(others, menu_top);
    const std::string title =
        tab_label(view_) + (view_.of_one ? text(" of n{}", scene_.member) : "");
    if (differs) return canvas_.finish(title + "; differences are marked");
    return canvas_.finish(title +
                          (is_list ? "; the same in both runs" : "; the same at this step"));
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }

  // These two return whether the runs differ in what they draw.
  bool draw_list() {
    const double half = canvas_.width() / 2;
    if (y_ + px(kSideHeading) > canvas_.height()) return false;
    draw_heading(Rect(0, y_, half - 1, 0), other_.own_title, {}, {});
    draw_heading(Rect(half + 1, y_, half - 1, 0), other_.title, {}, other_.switch_command);
    y_ += px(kSideHeading);
    if (other_.difference) {
      draw_differences(Rect(0, y_, half - 1, px(kDifferenceRow + 2)),
                       Rect(half + 1, y_, half - 1, px(kDifferenceRow + 2)));
      y_ += px(kDifferenceRow + 2);
    }
    canvas_.forbid_zoom();
    draw_what_happened(canvas_, scene_, Rect(0, y_, canvas_.width(), canvas_.height() - y_), true);
    return other_.difference || std::ranges::any_of(other_.rows, &ComparedRow::differs);
  }

  bool draw_views() {
    const double bottom = canvas_.height() - list_height();
    const auto [left, right] = halves(bottom);
    const Size size(left.width(),
                    left.height() - px(kSideHeading + (other_.difference ? kDifferenceRow : 0)));
    if (size.width() < px(kSmallestPanel.width() / 2) || size.height() < px(40)) return draw_list();
    Picture own = view_.draw(run_, own_scene(size));
    Picture theirs = view_.draw(*other_.facts, other_scene(size));
    const std::vector<Item*> only_own = differing_items(own, theirs, false);
    const std::vector<Item*> only_theirs = differing_items(theirs, own, true);
    const bool differs = other_.difference || !only_own.empty() || !only_theirs.empty();
    mark_items(own, only_own);
    mark_items(theirs, only_theirs);
    // Both sides have one ViewState, so they scroll and zoom together.
    canvas_.picture().gestures = own.gestures;
    draw_heading(left, other_.own_title, run_.timeline().position(), {});
    draw_heading(right, other_.title, other_.facts->timeline().position(), other_.switch_command);
    if (!is_stacked())
      canvas_.picture().box(Rect(left.right(), left.top(), 2, left.height()), Color::Line);
    place(std::move(own), left, other_.own_title);
    place(without_commands(std::move(theirs)), right, other_.title);
    if (other_.difference) draw_differences(left, right);
    if (bottom < canvas_.height()) draw_list_below(bottom);
    return differs;
  }

  // Below stacked views, the list's two columns need titles of their own.
  double list_titles_height() const { return is_stacked() ? px(16) : 0; }

  void draw_list_below(double top) {
    canvas_.rule(top);
    if (is_stacked()) {
      const Rect title(px(12), top + px(2), canvas_.width() / 2 - px(14), list_titles_height());
      canvas_.write(title, other_.own_title, Color::Text, Face::SmallStrong);
      canvas_.write(
          title.translated(canvas_.width() / 2 - px(5), 0),
          canvas_.fitting({other_.title, "The other run"}, title.width(), Face::SmallStrong),
          Color::Text, Face::SmallStrong);
    }
    top += list_titles_height();
    draw_what_happened(canvas_, scene_, Rect(0, top, canvas_.width(), canvas_.height() - top),
                       false);
  }

  // The row of the announced outcome comes before the views' comfort, and further rows after it.
  double list_height() const {
    const double room = (canvas_.height() - y_) / (is_stacked() ? 2 : 1);
    std::size_t rows = std::min(other_.rows.size(), kMaxRowsBelow);
    while (rows > 1 && room - what_happened_height(scene_, rows) < px(kRoomyHalf)) --rows;
    const double height = what_happened_height(scene_, rows);
    return rows == 0 || room - height < px(kSmallestHalf) ? 0
                                                          : height + px(2) + list_titles_height();
  }

  // What the other side has only scrolled out of sight is no difference.
  std::vector<Item*> differing_items(Picture& picture, const Picture& other, bool is_theirs) const {
    std::vector<Item*> out;
    for (Item& item : picture.items) {
      if (!is_control(item, picture)) out.push_back(&item);
    }
    drop_items_of(other, out);
    if (out.empty() || !can_scroll(other)) return out;
    const Size large(px(kUnscrolledSide), px(kUnscrolledSide));
    drop_items_of(is_theirs ? view_.draw(run_, own_scene(large))
                            : view_.draw(*other_.facts, other_scene(large)),
                  out);
    return out;
  }

  // The views need the room more than a third line does. The item has the whole text.
  void draw_outcome(const std::string& words) {
    if (words.empty()) return;
    Rect line = canvas_.line_at(y_, px(18));
    std::vector<std::string> lines =
        wrapped(*scene_.metrics.measurer, words, Face::LabelStrong, line.width() - 2);
    if (lines.size() > 2) lines = {lines[0], lines[1] + " " + lines[2]};
    const double height = line.height() * static_cast<double>(lines.size());
    canvas_.picture().item({.area = canvas_.line_at(y_, height), .name = words});
    for (const std::string& one : lines) {
      canvas_.write(line, one, Color::Text, Face::LabelStrong);
      line.translate(0, line.height());
    }
    y_ += height + px(2);
  }

  double tab_width(const std::string& label) const {
    return canvas_.text_width(label, Face::DenseStrong) + px(14);
  }

  void draw_tab(Rect& line, const WhyButton& tab, bool is_chosen) {
    const Rect at(line.left(), line.top() + px(2), tab_width(tab.label), line.height() - px(4));
    if (is_chosen) canvas_.picture().round(at, Color::Faint);
    canvas_.write(at, tab.label, is_chosen ? Color::Text : Color::Accent,
                  is_chosen ? Face::DenseStrong : Face::Dense, Align::Centre);
    canvas_.picture().item({.area = at, .name = tab.label, .view_action = tab.action});
    line = from_x(line, at.right());
  }

  std::size_t count_differences(const PictureRow& row) const {
    const Size size(px(900), px(500));
    Picture own = row.draw(run_, own_scene(size));
    Picture theirs = row.draw(*other_.facts, other_scene(size));
    const auto count = [](Picture& picture, const Picture& other) {
      std::vector<Item*> items;
      for (Item& item : picture.items) {
        if (item.ref.kind != Ref::Kind::Nothing) items.push_back(&item);
      }
      const std::size_t all = std::max<std::size_t>(items.size(), 1);
      drop_items_of(other, items);
      return 100 * items.size() / all;
    };
    return count(own, theirs) + count(theirs, own);
  }

  const std::vector<std::string>& offered_views() const {
    if (other_.offered_views) return *other_.offered_views;
    std::vector<std::pair<std::size_t, std::string>> ranked;
    for (const char* name : {"revisions", "raft-logs", "cluster", "watchers", "interval-tree",
                             "leases", "auth", "clients"})
      ranked.emplace_back(count_differences(picture_row(name)), name);
    std::ranges::stable_sort(ranked, std::ranges::greater(),
                             [](const auto& one) { return one.first; });
    // The view that the comparison opened with keeps its tab when the user leaves it.
    std::ranges::stable_partition(ranked,
                                  [&](const auto& one) { return one.second == view_.name; });
    std::vector<std::string>& out = other_.offered_views.emplace();
    for (std::size_t i = 0; i < kOfferedViews; ++i) out.push_back(ranked[i].second);
    return out;
  }

  // The tabs get room in the order of their rank, so that a click on one does not replace another.
  std::set<const PictureRow*> tabs_that_fit(double room) const {
    std::vector<const PictureRow*> wanted{&view_, &picture_row(kWhatHappenedView)};
    for (const std::string& name : offered_views()) wanted.push_back(&picture_row(name));
    std::set<const PictureRow*> out;
    for (const PictureRow* row : wanted) {
      const double width = tab_width(tab_label(*row));
      if (width <= room && out.insert(row).second) room -= width;
    }
    return out;
  }

  // One row with the shown view and those that differ most. Returns the rest, and the other branches.
  std::vector<WhyButton> draw_view_tabs() {
    Rect line = canvas_.line_at(y_, px(kViewTabs));
    y_ += px(kViewTabs + 1);
    canvas_.link(line, "Close", {.name = "Close side by side", .view_action = "why uncompare"});
    canvas_.link(line, "More", {.name = "More views and branches", .view_action = kViewMenu});
    std::vector<const PictureRow*> rows{&picture_row(kWhatHappenedView)};
    for (const PictureRow& row : picture_rows()) {
      if (&row != rows.front() && row.draw != draw_side_by_side) rows.push_back(&row);
    }
    std::vector<WhyButton> others;
    const std::set<const PictureRow*> tabs = tabs_that_fit(line.width());
    for (const PictureRow* row : rows) {
      const WhyButton tab{tab_label(*row), text("why view {}", row->name)};
      if (tabs.contains(row)) {
        draw_tab(line, tab, row == &view_);
      } else {
        others.push_back(tab);
      }
    }
    others.insert(others.end(), other_.other_branches.begin(), other_.other_branches.end());
    return others;
  }

  // It covers the views, so that they stay in place. A click beside it closes it.
  void draw_menu(const std::vector<WhyButton>& rows, double top) {
    const double pitch = px(24);
    const auto in_column = static_cast<std::size_t>(std::clamp(
        (canvas_.height() - top - px(12)) / pitch, 1.0, static_cast<double>(rows.size())));
    const std::size_t columns = (rows.size() + in_column - 1) / in_column;
    const double width = std::min(px(190 * static_cast<double>(columns)), canvas_.width() - px(16));
    const Rect card(canvas_.width() - width - px(8), top, width,
                    pitch * static_cast<double>(in_column) + px(8));
    Picture& picture = canvas_.picture();
    picture.fields.clear();
    picture.items = {
        {.area = Rect(Point(), picture.size), .name = "Close the menu", .view_action = kViewMenu}};
    picture.round(card, Color::Card, Color::Frame, 1, px(8));
    const double each = width / static_cast<double>(columns);
    for (std::size_t i = 0; i < rows.size(); ++i) {
      const std::size_t column = i / in_column;
      const Rect at(card.left() + each * static_cast<double>(column),
                    top + px(4) + pitch * static_cast<double>(i % in_column), each, pitch);
      canvas_.write(at.adjusted(px(12), 0, -px(4), 0), rows[i].label, Color::Text, Face::Label);
      picture.item({.area = at, .name = rows[i].label, .view_action = rows[i].action});
    }
  }

  // In a narrow panel the two sides are above each other.
  bool is_stacked() const { return canvas_.width() < 2 * px(kSmallestPanel.width()); }

  std::pair<Rect, Rect> halves(double bottom) const {
    const double width = canvas_.width();
    const double height = std::max(0.0, bottom - y_);
    if (is_stacked()) {
      return {Rect(0, y_, width, height / 2), Rect(0, y_ + height / 2, width, height / 2)};
    }
    return {Rect(0, y_, width / 2 - 1, height), Rect(width / 2 + 1, y_, width / 2 - 1, height)};
  }

  Scene own_scene(Size size) const {
    Scene out = scene_;
    out.viewport_size = size;
    out.visible = Rect(Point(), size);
    out.causes.clear();
    out.badges.clear();
    out.beside = &other_.facts->timeline().world();
    return out;
  }

  Scene other_scene(Size size) const {
    const sim::World& now = other_.facts->timeline().world();
    return {.now = now,
            .before = other_.before,
            .selected = scene_.selected,
            .member = std::min(scene_.member, now.member_count()),
            .evidence = scene_.evidence,
            .detail = scene_.detail,
            .metrics = scene_.metrics,
            .viewport_size = size,
            .visible = Rect(Point(), size),
            .view = scene_.view,
            .steps = other_.steps,
            .hides_commit = scene_.hides_commit,
            .hidden_faults = scene_.hidden_faults,
            .is_at_rest = scene_.is_at_rest,
            .beside = &scene_.now};
  }

  void draw_heading(const Rect& side, const std::string& title, std::optional<std::size_t> position,
                    const std::string& switch_command) {
    const Rect band(side.left(), side.top(), side.width(), px(kSideHeading));
    canvas_.picture().box(band, Color::Faint);
    Rect line = band.adjusted(px(12), 0, -px(12), 0);
    const std::string step = position ? "step " + with_commas(*position) : "";
    canvas_.picture().item({.area = band, .name = position ? text("{}, {}", title, step) : title});
    if (!switch_command.empty()) {
      const std::string label =
          canvas_.fitting({"Switch to this run", "Switch"}, line.width() / 3, Face::DenseStrong);
      canvas_.link(line, label,
                   {.name = "Switch to this run",
                    .command = position ? "" : switch_command,
                    .view_action = position ? "why switch" : ""});
    }
    const double end = canvas_.write(line, title, Color::Text, Face::LabelStrong);
    canvas_.write(from_x(line, std::min(line.right(), end + px(8))), step, Color::Muted);
  }

  void draw_differences(const Rect& left, const Rect& right) {
    draw_difference(left, other_.own_title, other_.difference->here, Color::Bad);
    draw_difference(right, other_.title, other_.difference->with_fix, Color::Good);
  }

  void draw_difference(const Rect& side, const std::string& title, const std::string& value,
                       Color color) {
    const Rect row(side.left() + px(4), side.bottom() - px(kDifferenceRow), side.width() - px(8),
                   px(kDifferenceRow - 2));
    const std::string path = explain::state_name(other_.difference->path);
    canvas_.outline(row, color == Color::Bad ? Color::RemovedTint : Color::AddedTint, color, 1.5,
                    false);
    const Rect line = row.adjusted(px(8), 0, -px(8), 0);
    const double reserved = canvas_.text_width(value, Face::MonoStrong) + px(10);
    if (canvas_.text_width(path + ":", Face::Dense) + reserved <= line.width()) {
      canvas_.write(from_x(line, canvas_.write(line, path + ":") + px(8)), value, color,
                    Face::MonoStrong);
    } else {
      canvas_.write_compactly(line, text("{}: {}", path, value), color);
    }
    canvas_.picture().item(
        {.area = row, .name = text("{}: {} is {}{}", title, path, value, kDiffersSuffix)});
  }

  // Commands and selections refer to the current branch, where the same number may mean something else.
  static Picture without_commands(Picture picture) {
    for (Item& item : picture.items) {
      item.ref = {};
      item.command.clear();
      item.is_button = false;
    }
    picture.fields.clear();
    return picture;
  }

  void place(Picture picture, const Rect& side, const std::string& title) {
    const Point by = side.top_left() + Point(0, px(kSideHeading));
    for (Shape& shape : picture.shapes) {
      // A table that scrolls sideways counts on its panel to clip it.
      if (shape.at.normalized().right() > side.width() + 1) {
        if (shape.at.normalized().left() >= side.width() || shape.at.width() < 0) continue;
        shape.at.set_right(side.width());
      }
      shape.at.translate(by);
      shape.part = -1;
      canvas_.picture().shapes.push_back(std::move(shape));
    }
    for (Item& item : picture.items) {
      if (!item.area.is_null()) item.area.translate(by);
      if (!item.along.is_null()) item.along = item.along.translated(by);
      item.name = text("{}: {}", title, item.name);
      canvas_.picture().item(std::move(item));
    }
    for (TextField& field : picture.fields) {
      field.area.translate(by);
      canvas_.picture().fields.push_back(std::move(field));
    }
  }

  const RunFacts& run_;
  const Scene& scene_;
  const OtherRun& other_;
  const PictureRow& view_;
  Canvas canvas_;
  double y_ = 0;
};

}  // namespace

Picture draw_side_by_side(const RunFacts& run, const Scene& scene) {
  if (scene.other_run != nullptr) return SideBySidePainter(run, scene).draw();
  Canvas canvas(scene);
  canvas.empty_state(Rect(Point(), scene.viewport_size), "There is only one branch.",
                     "Go back and do something else, or ask Why? and then What if? This panel "
                     "shows any view of two branches, with their differences.");
  return canvas.finish({});
}

}  // namespace orrery::scene
