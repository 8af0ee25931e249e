// Draws the map of outcomes: a row of bands for each fault, under the events at the bands' edges. The finds
// of a search take the rows' place.
#include <algorithm>
#include <array>
#include <optional>
#include <ranges>
#include <set>

#include "base/text.h"
#include "gui/scene/base/scroll_list.h"
#include "gui/scene/scenario/scenario_views.h"
#include "gui/scene/scenario/text_flow.h"
#include "gui/scene/why/why_model.h"
#include "narration/key_and_entry_format.h"

namespace orrery::scene {
namespace {

using outcomes::CellVerdict;

// units: pixels at 100 %
constexpr double kMapMargin = 12;
constexpr double kMapEdgeLine = 16;
constexpr std::size_t kMapEdgeLines = 5;
constexpr double kMapLeastRow = 21;

struct VerdictLook {
  Color fill;
  Color pen;
  Color ink;
  std::string_view meaning;
};

// In the order of CellVerdict. Only an outcome without harm is green.
constexpr std::array kVerdictLooks{
    VerdictLook{Color::Card, Color::Line, Color::Muted, "not tried"},
    VerdictLook{Color::Faint, Color::None, Color::Muted, "not possible"},
    VerdictLook{Color::Term7, Color::Frame, Color::Text, "does not settle"},
    VerdictLook{Color::Card, Color::Frame, Color::Text, "still open"},
    VerdictLook{Color::AddedTint, Color::None, Color::Text, "as without any fault"},
    VerdictLook{Color::AddedTint, Color::Good, Color::Text, "the same, but late"},
    VerdictLook{Color::RemovedTint, Color::None, Color::Text, "another answer"},
    VerdictLook{Color::ChangedTint, Color::Warn, Color::Text, "fails"},
    VerdictLook{Color::SelectedTint, Color::Accent, Color::Text, "fails, but takes effect"},
    VerdictLook{Color::RemovedTint, Color::Bad, Color::Text, "allowed, but surprising"},
    VerdictLook{Color::Bad, Color::None, Color::OnAccent, "breaks a guarantee"},
};

const VerdictLook& look_of(CellVerdict verdict) {
  return kVerdictLooks.at(static_cast<std::size_t>(verdict));
}

class MapGrid {
 public:
  MapGrid(const OutcomesModel& model, const Scene& scene, Canvas& canvas, const Rect& area)
      : model_(model), scene_(scene), canvas_(canvas), area_(area) {
    double widest = 0;
    for (const outcomes::MapRow& row : model.rows)
      widest = std::max(widest, canvas.text_width(row.title, Face::Dense));
    left_ = px(kMapMargin) + std::min(std::max(widest, px(100)) + px(12), area.width() * 0.3);
    place_columns();
  }

  void draw() {
    const double top = area_.top() + draw_edges();
    const double room = area_.bottom() - top;
    const double pitch =
        std::clamp(room / static_cast<double>(model_.rows.size()), px(kMapLeastRow), px(36));
    if (room < pitch) return;
    const auto visible = static_cast<std::size_t>(room / pitch + 0.01);
    const std::size_t first = scroll_list(canvas_, Rect(0, top, area_.width(), room),
                                          scene_.view.row.value_or(0), visible, model_.rows.size());
    draw_heading(top, first, visible);
    for (std::size_t i = first; i < std::min(first + visible, model_.rows.size()); ++i)
      draw_row(i, Rect(0, top + pitch * static_cast<double>(i - first), 0, pitch - px(4)));
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  double right() const { return area_.right() - px(kMapMargin); }

  // Each stretch between two edges gets an equal share of most of the width, so that a band of one step is legible.
  void place_columns() {
    std::set<std::size_t> edges{0, model_.moments.size()};
    for (const outcomes::MapRow& row : model_.rows) {
      for (const outcomes::Band& band : row.bands) {
        if (band.outcome.verdict == CellVerdict::Untried) continue;
        edges.insert(band.first);
        if (band.first > 0) edges_.insert(band.first);
      }
    }
    constexpr double kEqualShare = 0.6;
    const double width = std::max(0.0, right() - left_);
    x_.push_back(left_);
    for (auto edge = edges.begin(); std::next(edge) != edges.end(); ++edge) {
      const std::size_t columns = *std::next(edge) - *edge;
      const double each = width * (kEqualShare / static_cast<double>((edges.size() - 1) * columns) +
                                   (1 - kEqualShare) / static_cast<double>(model_.moments.size()));
      for (std::size_t i = 0; i < columns; ++i) x_.push_back(x_.back() + each);
    }
  }

  struct EdgeName {
    std::size_t column;
    std::size_t line;  // from the bottom
    double left;
    double width;
  };

  // Whether one of the two names touches the other, or is crossed by the other's tick.
  bool clash(const EdgeName& one, const EdgeName& other) const {
    if (one.line > other.line) return clash(other, one);
    const double tick = x_[other.column];
    if (one.line < other.line)
      return tick > one.left - px(2) && tick < one.left + one.width + px(2);
    const double own_tick = x_[one.column];
    return std::max(own_tick, one.left + one.width) + px(4) > std::min(tick, other.left) &&
           std::max(tick, other.left + other.width) + px(4) > std::min(own_tick, one.left);
  }

  // A name stands to the right of its tick, as low as it can. Failing that, it stands to the left, as high as it can,
  // which leaves the lines below it to the earlier edges.
  std::optional<EdgeName> place_name(std::size_t edge, std::size_t lines,
                                     const std::vector<EdgeName>& placed) const {
    const double width = canvas_.text_width(model_.moments[edge], Face::Dense) + 2;
    const auto is_free = [&](const EdgeName& name) {
      return std::ranges::none_of(placed,
                                  [&](const EdgeName& other) { return clash(name, other); });
    };
    const double after = x_[edge] + px(4);
    for (std::size_t line = 0; line < lines && after + width <= right(); ++line) {
      if (const EdgeName name{edge, line, after, width}; is_free(name)) return name;
    }
    const double before = std::min(std::max(x_[edge] - px(4) - width, left_), right() - width);
    for (std::size_t line = lines; line-- > 0;) {
      if (const EdgeName name{edge, line, before, width}; is_free(name)) return name;
    }
    return std::nullopt;
  }

  // Leaves out the edges whose names find no room.
  std::vector<EdgeName> place_names() const {
    // Beyond three lines, the names take only what the rows do not need.
    const double spare =
        area_.height() - px(5) - px(kMapLeastRow) * static_cast<double>(model_.rows.size());
    const auto lines = static_cast<std::size_t>(
        std::clamp(spare / px(kMapEdgeLine), 3.0, static_cast<double>(kMapEdgeLines)));
    std::vector<EdgeName> names;
    std::set<std::size_t> used;
    for (const std::size_t edge : edges_ | std::views::reverse) {
      const auto name = place_name(edge, lines, names);
      if (!name) continue;
      names.push_back(*name);
      used.insert(name->line);
    }
    // The lines that stayed empty close up.
    for (EdgeName& name : names)
      name.line = static_cast<std::size_t>(std::distance(used.begin(), used.find(name.line)));
    return names;
  }

  // Returns the height that the names take. An edge whose name finds no room keeps it as a tooltip.
  double draw_edges() {
    const std::vector<EdgeName> names = place_names();
    std::size_t lines = 1;
    for (const EdgeName& name : names) lines = std::max(lines, name.line + 1);
    const double bottom = area_.top() + px(kMapEdgeLine) * static_cast<double>(lines) + px(5);
    if (bottom > area_.bottom()) return area_.height();
    for (const std::size_t edge : edges_ | std::views::reverse) {
      const double x = x_[edge];
      Rect at(x - px(3), bottom - px(5), px(6), px(5));
      const auto name = std::ranges::find(names, edge, &EdgeName::column);
      const bool is_named = name != names.end();
      if (is_named) {
        at = Rect(name->left, at.top() - px(kMapEdgeLine) * static_cast<double>(name->line + 1),
                  name->width, px(kMapEdgeLine));
      }
      const bool is_above_tick = is_named && at.left() <= x && x <= at.right();
      canvas_.picture().line({x, is_above_tick ? at.bottom() : at.top()}, {x, bottom},
                             Color::Frame);
      if (is_named) canvas_.picture().text(at, model_.moments[edge], Color::Muted, Face::Dense);
      canvas_.picture().item({.area = at, .name = model_.moments[edge]});
    }
    return bottom - area_.top();
  }

  // A scroll bar is easy to miss, and the last rows may be the only ones with the symptom.
  void draw_heading(double bottom, std::size_t first, std::size_t visible) {
    const Rect at(px(kMapMargin), bottom - px(kMapEdgeLine + 4), left_ - px(kMapMargin),
                  px(kMapEdgeLine));
    if (visible >= model_.rows.size()) {
      canvas_.write(at, "If, at this moment,", Color::Muted);
      return;
    }
    const std::string more = counted(model_.rows.size() - visible, "more row");
    canvas_.write(at, more, Color::Accent, Face::DenseStrong);
    canvas_.picture().item(
        {.area = at,
         .name = "Show " + more,
         .view_action =
             text("row {}", first + visible < model_.rows.size() ? first + visible : 0)});
  }

  void draw_row(std::size_t index, const Rect& line) {
    const outcomes::MapRow& row = model_.rows[index];
    canvas_.write_compactly(
        Rect(px(kMapMargin), line.top(), left_ - px(kMapMargin + 4), line.height()), row.title,
        Color::Text);
    for (const outcomes::Band& band : row.bands) {
      const Rect at(x_[band.first], line.top(), x_[band.last + 1] - x_[band.first], line.height());
      draw_band(band, at.adjusted(0, 0, -std::min(2.0, at.width() / 2), 0), index);
      Item item{.area = at,
                .name = text("{}, from \"{}\": {}", row.title, model_.moments[band.first],
                             outcomes::band_label(band))};
      if (!row.is_fixed && band.outcome.verdict != CellVerdict::NotPossible) {
        item.view_action = text("outcomes try row={} column={}", index, band.first);
        item.drag = "outcomes drag";
        item.drop = text("row={} first={} last={}", index, band.first, band.last);
      }
      canvas_.picture().item(std::move(item));
    }
  }

  void draw_band(const outcomes::Band& band, const Rect& at, std::size_t row) {
    const VerdictLook& look = look_of(band.outcome.verdict);
    canvas_.outline(at, look.fill, look.pen, 1, band.outcome.verdict <= CellVerdict::Open);
    Rect room = at.adjusted(px(5), 0, -px(2), 0);
    const auto& tried = model_.tried;
    if (tried && tried->row == row && tried->column >= band.first && tried->column <= band.last) {
      const Point centre((x_[tried->column] + x_[tried->column + 1]) / 2, at.centre().y());
      canvas_.picture().circle(centre, px(9), Color::Card, Color::Bad, 2);
      canvas_.picture().icon(Icon::Bolt, centre, px(11), Color::Bad);
      room = centre.x() < at.centre().x()
                 ? from_x(room, std::min(room.right(), centre.x() + px(13)))
                 : Rect(room.left(), room.top(), centre.x() - px(11) - room.left(), room.height());
    }
    const std::string shown = canvas_.fitting(
        {outcomes::band_label(band), outcomes::short_band_label(band), ""}, room.width() - 2);
    if (!shown.empty()) canvas_.picture().text(room, shown, look.ink, Face::Dense);
  }

  const OutcomesModel& model_;
  const Scene& scene_;
  Canvas& canvas_;
  Rect area_;
  double left_ = 0;
  std::vector<double> x_;        // where each column begins, and where the last one ends
  std::set<std::size_t> edges_;  // the columns at which a band begins, without the first
};

void add_map_heading(TextFlow& flow, const OutcomesModel& model) {
  flow.new_line(6);
  flow.button("with " + model.subject, "outcomes menu subject", model.menu == "subject", true);
  flow.button(model.during == model.subject ? "if a fault strikes during it"
                                            : "if a fault strikes during " + model.during,
              "outcomes menu during", model.menu == "during", true);
  flow.button("Faults", "outcomes menu faults", model.menu == "faults", true);
  flow.button("Find an outcome", "outcomes menu find", model.menu == "find", true);
  if (!model.finds.empty())
    flow.button(counted(model.finds.size(), "find"), "outcomes menu finds", false);
  flow.new_line(4);
}

// The search covers every line, so the map's choice of lines would mislead here.
void add_finds_heading(TextFlow& flow) {
  flow.new_line(6);
  flow.button("Back to the map", "outcomes menu finds", false);
  flow.button("Find an outcome", "outcomes menu find", false, true);
  flow.new_line(4);
}

// The details come below the whole list, so that no find moves when another is previewed.
void add_finds(TextFlow& flow, const OutcomesModel& model) {
  flow.say(model.overview, Color::Text, Face::DenseStrong);
  flow.say("Click one to preview it.", Color::Muted);
  for (std::size_t i = 0; i < model.finds.size(); ++i) {
    const bool is_previewed = model.previewed == i;
    flow.new_line(2);
    flow.button(model.finds[i].title, text("outcomes preview {}", i + 1), is_previewed);
    flow.say(model.finds[i].description, is_previewed ? Color::Text : Color::Muted);
  }
  if (!model.previewed) return;
  const outcomes::FindWords& find = model.finds[*model.previewed];
  flow.new_line(6);
  flow.button("Keep", "scenario keep", true);
  flow.button("Discard", "scenario discard", false);
  flow.new_line(4);
  flow.say(with_quotes(find.changes), Color::Bad);
  for (const std::string& part : {find.why, find.window, find.sign}) {
    flow.say(with_quotes(part), Color::Text);
    flow.new_line(2);
  }
}

void add_map_menu(TextFlow& flow, const OutcomesModel& model) {
  if (model.menu == "finds") return add_finds(flow, model);
  if (model.menu == "find") {
    flow.field({.verb = "outcomes find",
                .placeholder = "Paste an error or a log line, or write a condition"},
               false);
    flow.new_line(4);
  }
  flow.say(model.notice, Color::Bad);
  flow.new_line(2);
  for (const MapMenuEntry& entry : model.entries) {
    if (entry.action.empty()) {
      flow.new_line(3);
      flow.say(entry.label, Color::Muted);
    } else {
      flow.button(entry.label, entry.action, entry.is_on);
    }
  }
}

void add_map_legend(TextFlow& flow, const OutcomesModel& model) {
  std::set<CellVerdict> seen;
  for (const outcomes::MapRow& row : model.rows) {
    for (const outcomes::Band& band : row.bands) seen.insert(band.outcome.verdict);
  }
  flow.words("Outcomes seen:", Color::Text, Face::DenseStrong);
  for (const CellVerdict verdict : seen)
    flow.swatch(look_of(verdict).fill, look_of(verdict).pen, std::string(look_of(verdict).meaning));
  flow.say(model.judgment, seen.contains(CellVerdict::Broken) ? Color::Bad : Color::Muted);
  if (!model.breach.empty()) flow.link(model.breach, model.breach, "outcomes breach");
  flow.new_line(4);
}

void add_band_edge(TextFlow& flow, const std::string& words, const outcomes::BandEdge& edge) {
  flow.say(words + edge.sentence, Color::Text);
  if (!edge.source.empty())
    flow.link(edge.source, "Show the code at " + edge.source, "outcomes source " + edge.source);
}

void add_band_story(TextFlow& flow, const outcomes::BandStory& story) {
  add_band_edge(flow, "This band begins: ", story.begins);
  if (story.ends) add_band_edge(flow, "It ends: ", *story.ends);
  flow.say(
      text("It lasts {}{}.", narration::time_text(story.lasts), story.ends ? "" : " or longer"),
      Color::Text);
  flow.icon_link(Icon::Back, "Try the fault one step earlier", "outcomes earlier");
  flow.icon_link(Icon::Forward, "Try the fault one step later", "outcomes later");
}

TextFlow map_footer(const OutcomesModel& model, TextFlow flow, bool has_story, bool has_caveat) {
  if (has_story) add_band_story(flow, *model.story);
  if (!has_story) flow.say("Click or drag in a row to try that fault.", Color::Text);
  if (has_caveat) {
    flow.new_line(2);
    flow.say("In order of events: width is neither time nor likelihood.", Color::Muted);
    flow.say(model.coverage, Color::Muted);
  }
  if (model.is_working) flow.link("Stop", "Stop trying faults", "outcomes stop");
  if (model.is_stopped) flow.link("Go on", "Go on trying faults", "outcomes resume");
  flow.new_line(5);
  return flow;
}

}  // namespace

Picture draw_outcomes(const OutcomesModel& model, const Scene& scene) {
  if (!model.problem.empty()) {
    Canvas canvas(scene);
    canvas.empty_state(Rect(Point(), scene.viewport_size), "There is no map yet", model.problem);
    return canvas.finish({});
  }
  Canvas canvas(scene);
  canvas.forbid_zoom();
  if (model.rows.empty()) return canvas.finish({});
  const double margin = canvas.px(kMapMargin);
  TextFlow above(scene, canvas, margin, canvas.width() - margin);
  model.menu == "finds" ? add_finds_heading(above) : add_map_heading(above, model);
  model.menu.empty() ? add_map_legend(above, model) : add_map_menu(above, model);
  above.place(canvas, 0, canvas.height());
  if (!model.menu.empty()) return canvas.finish({});
  // The rows must stay under the pointer, so a band's story takes the caveat's line before it takes theirs.
  const TextFlow empty(scene, canvas, margin, canvas.width() - margin);
  const bool has_story = model.story.has_value();
  const double usual = map_footer(model, empty, false, true).height();
  TextFlow below = map_footer(model, empty, has_story,
                              map_footer(model, empty, has_story, true).height() <= usual);
  const double bottom = std::max(above.height(), canvas.height() - std::max(usual, below.height()));
  MapGrid(model, scene, canvas, Rect(0, above.height(), canvas.width(), bottom - above.height()))
      .draw();
  below.place(canvas, bottom, canvas.height());
  return canvas.finish({});
}

}  // namespace orrery::scene
