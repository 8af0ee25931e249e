#include "gui/scene/diagram/diagram.h"

#include <algorithm>
#include <map>

#include "base/text.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/diagram/band_places.h"

namespace orrery::scene {
namespace {

using CellTone = DiagramCell::Tone;

// units: pixels at 100 %
constexpr double kBandMargin = 14;
constexpr double kBandLabel = 142;
constexpr double kLabelsBeside = 460;  // in a narrower diagram, a band's label is above its cells
constexpr double kDiagramCellGap = 6;
constexpr double kCellPadding = 9;
constexpr double kCellLine = 19;
constexpr double kArrowPitch = 28;

std::string cell_text(const DiagramCell& cell) {
  return text("{}{}{}", cell.above.empty() ? "" : cell.above + ": ", cell.text,
              cell.detail.empty() ? "" : text(" ({})", cell.detail));
}

std::string band_text(const DiagramBand& band) {
  std::vector<std::string> parts;
  parts.reserve(band.cells.size() + band.arrows.size() + 1);
  for (const DiagramCell& cell : band.cells) parts.push_back(cell_text(cell));
  for (const DiagramArrow& one : band.arrows)
    parts.push_back(text("{} to {}: {}", band.parties[one.from], band.parties[one.to], one.text));
  if (!band.note.empty()) parts.push_back(band.note);
  return text("{}{}: {}", band.label, band.detail.empty() ? "" : text(" ({})", band.detail),
              joined(parts, "; "));
}

struct CellColors {
  Color fill = Color::Card;
  Color pen = Color::Frame;
  Color text = Color::Text;
};

CellColors colors_of_cell(const DiagramCell& cell) {
  CellColors out;
  switch (cell.tone) {
    case CellTone::Plain: break;
    case CellTone::Blank: out = {Color::None, Color::None}; break;
    case CellTone::Absent: out = {Color::Card, Color::Line, Color::Muted}; break;
    case CellTone::Changed: out = {Color::SelectedTint, Color::Accent}; break;
    case CellTone::Safe: out = {Color::AddedTint, Color::Good}; break;
    case CellTone::Harm: out = {Color::RemovedTint, Color::Bad, Color::Bad}; break;
  }
  if (cell.is_strong && cell.tone == CellTone::Plain) out.pen = Color::Text;
  if (cell.term == 0) return out;
  if (cell.is_tentative) return {Color::Card, out.pen, out.text};
  return {term_color(cell.term), cell.tone == CellTone::Plain ? Color::None : out.pen,
          Color::OnTerm};
}

class DiagramPainter {
 public:
  DiagramPainter(const std::vector<Diagram>& diagrams, double width, const Metrics& metrics)
      : measurer_(*metrics.measurer),
        scale_(metrics.percent / 100.0),
        is_narrow_(width < px(kLabelsBeside)),
        left_(px(kBandMargin) + (is_narrow_ ? 0 : std::min(px(kBandLabel), width / 4))),
        right_(width - px(kBandMargin)),
        width_(width) {
    for (const Diagram& diagram : diagrams) {
      for (const DiagramBand& band : diagram) measure_cells(band);
    }
    // A band's height is known only once it is drawn.
    for (const Diagram& diagram : diagrams) draw(diagram);
    tops_ = band_tops(diagrams, heights_);
  }

  Picture draw(const Diagram& diagram) {
    picture_ = {.size = Size(width_, 0)};
    places_.clear();
    double bottom = 0;
    for (const DiagramBand& band : diagram) {
      const double top = tops_[band.id] + px(2);
      y_ = top;
      draw_band(band);
      heights_[band.id] = std::max(heights_[band.id], std::round(y_ - top));
      bottom = std::max(bottom, y_);
    }
    draw_edges();
    picture_.size.set_height(std::ceil(bottom + px(2)));
    return std::move(picture_);
  }

  std::optional<std::size_t> moments_in_a_row() const {
    const auto grid = grids_.find(kTimeGrid);
    if (grid == grids_.end()) return std::nullopt;
    const std::size_t count = columns_in_a_row(grid->second);
    return count < grid->second.columns ? std::optional(count) : std::nullopt;
  }

 private:
  // The most that a band, or a grid, needs in any step.
  struct Needs {
    bool has_above = false;
    bool has_detail = false;
    std::size_t arrows = 0;
    std::size_t columns = 1;
    double column_width = 0;
    double legible_width = 0;  // of a column, in the smallest face
    bool is_tree = false;
    std::map<std::string, double> widths = {};  // of the cells that have a heading, by that
  };

  void measure_cells(const DiagramBand& band) {
    Needs& own = bands_[band.id];
    Needs& grid = grids_[band.grid];
    own.arrows = std::max(own.arrows, band.arrows.size());
    for (const DiagramCell& cell : band.cells) {
      const double width = natural_width(cell);
      own.has_above = own.has_above || !cell.above.empty();
      own.has_detail = own.has_detail || !cell.detail.empty();
      if (!cell.above.empty()) own.widths[cell.above] = std::max(own.widths[cell.above], width);
      if (!cell.column) continue;
      grid.columns = std::max(grid.columns, *cell.column + 1);
      grid.column_width = std::max(grid.column_width, width);
      grid.legible_width =
          std::max({grid.legible_width, measurer_.width(cell.text, Face::Small) + px(4),
                    measurer_.width(cell.detail, Face::Small) + px(4)});
      grid.is_tree = grid.is_tree || !cell.id.empty();
    }
  }

  double px(double pixels) const { return pixels * scale_; }

  double natural_width(const DiagramCell& cell) const {
    return std::max({measurer_.width(cell.text, Face::BodyMedium),
                     measurer_.width(cell.detail, Face::Label),
                     measurer_.width(cell.above, Face::Label) - px(kCellPadding), px(26)}) +
           px(2 * kCellPadding);
  }

  // A grid whose words would be cut continues in further rows, which are equally long. A tree's edges forbid that.
  std::size_t columns_in_a_row(const Needs& grid) const {
    const double gap = px(kDiagramCellGap);
    const auto fitting = static_cast<std::size_t>(
        std::max(1.0, (right_ - left_ + gap) / (grid.legible_width + gap)));
    const std::size_t rows = grid.is_tree ? 1 : (grid.columns + fitting - 1) / fitting;
    return (grid.columns + rows - 1) / rows;
  }

  // From the start of one column to the start of the next.
  double pitch_of(const Needs& grid) const {
    return std::min(
        grid.column_width + px(kDiagramCellGap),
        (right_ - left_ + px(kDiagramCellGap)) / static_cast<double>(columns_in_a_row(grid)));
  }

  // Takes a smaller face if the text does not fit.
  void write(const Rect& at, const std::string& words, Color color, Face face, Align align) {
    if (words.empty()) return;
    for (const Face smaller : {Face::Label, Face::Small}) {
      if (measurer_.width(words, face) > at.width()) face = smaller;
    }
    picture_.text(at, words, color, face, align);
  }

  void draw_band(const DiagramBand& band) {
    picture_.end_part();
    if (band.begins_group) {
      if (tops_[band.id] > 0) picture_.line({px(kBandMargin), y_}, {right_, y_}, Color::Faint);
      y_ += px(6);
    }
    const double top = y_;
    if (is_narrow_ && !band.label.empty()) draw_label_above(band);
    const bool has_above = bands_[band.id].has_above;
    const double label_top = y_ + (has_above ? px(kCellLine) : 0);
    const double first_row = band.parties.empty() ? draw_cells(band, has_above) : draw_arrows(band);
    if (!is_narrow_) draw_label_beside(band, label_top, first_row);
    picture_.item({.area = Rect(0, top, picture_.size.width(), y_ - top), .name = band_text(band)});
    y_ += px(9);
  }

  void draw_label_above(const DiagramBand& band) {
    const Rect line(left_, y_, right_ - left_, px(kCellLine));
    picture_.text(line, band.label, Color::Text, Face::LabelStrong);
    const double end = measurer_.width(band.label, Face::LabelStrong) + px(8);
    write(line.adjusted(std::min(end, line.width()), 0, 0, 0), band.detail, Color::Muted,
          Face::Label, Align::Left);
    y_ += line.height() + px(2);
  }

  void draw_label_beside(const DiagramBand& band, double top, double height) {
    const double width = left_ - px(kBandMargin + 6);
    const auto labels = wrapped(measurer_, band.label, Face::BodyStrong, width);
    const auto details = band.detail.empty() ? std::vector<std::string>()
                                             : wrapped(measurer_, band.detail, Face::Label, width);
    const double pitch = px(17);
    const double all = pitch * static_cast<double>(labels.size() + details.size());
    Rect line(px(kBandMargin), top + std::max(0.0, (height - all) / 2), width, pitch);
    for (const std::string& one : labels) {
      write(line, one, Color::Text, Face::BodyStrong, Align::Left);
      line.translate(0, pitch);
    }
    for (const std::string& one : details) {
      write(line, one, Color::Muted, Face::Label, Align::Left);
      line.translate(0, pitch);
    }
    y_ = std::max(y_, line.top());
  }

  // Returns the height of one row of cells.
  double draw_cells(const DiagramBand& band, bool has_above) {
    Needs& needs = bands_[band.id];
    const double height = px(needs.has_detail ? 40 : 28);
    const double above = has_above ? px(kCellLine) : 0;
    const double pitch = pitch_of(grids_.at(band.grid));
    const std::size_t in_a_row = columns_in_a_row(grids_.at(band.grid));
    double x = left_;
    y_ += above;
    const double top = y_;
    for (const DiagramCell& cell : band.cells) {
      const double widest = std::max(natural_width(cell), needs.widths[cell.above]);
      double width = std::min(widest + (cell.share ? px(90) : 0), right_ - left_);
      if (cell.column) {
        const std::size_t row = *cell.column / in_a_row;
        x = left_ + pitch * static_cast<double>(*cell.column % in_a_row);
        y_ = top + (height + above + px(kDiagramCellGap)) * static_cast<double>(row);
        width = pitch - px(kDiagramCellGap);
      } else if (x + width > right_ + 0.5) {
        x = left_;
        y_ += height + above + px(kDiagramCellGap);
      }
      picture_.begin({.name = text("{} {}", band.label, cell_text(cell)), .quiet = true});
      draw_cell(cell, Rect(x, y_, width, height));
      x += width + px(kDiagramCellGap);
    }
    picture_.end_part();
    draw_note(band, band.cells.empty() ? x : x + px(4), height);
    if (std::ranges::any_of(band.cells, [](const DiagramCell& one) { return !one.id.empty(); }))
      y_ += px(12);
    return height;
  }

  void draw_note(const DiagramBand& band, double x, double height) {
    const bool fits = x + measurer_.width(band.note, Face::Label) <= right_;
    if (band.note.empty() || fits) {
      write(Rect(x, y_, right_ - x, height), band.note, Color::Muted, Face::Label, Align::Left);
      y_ += height;
      return;
    }
    if (!band.cells.empty()) y_ += height + px(5);
    for (const std::string& line : wrapped(measurer_, band.note, Face::Label, right_ - left_)) {
      picture_.text(Rect(left_, y_, right_ - left_, px(17)), line, Color::Muted, Face::Label);
      y_ += px(17);
    }
  }

  void draw_cell(const DiagramCell& cell, const Rect& at) {
    const CellColors colors = colors_of_cell(cell);
    const bool is_heavy = cell.is_strong || (cell.term != 0 && cell.tone != CellTone::Plain);
    picture_.round(at, cell.share ? Color::Card : colors.fill, Color::None, 1, px(6));
    if (cell.share.value_or(0) > 0) {
      const Rect filled(at.top_left(), Size(at.width() * std::min(*cell.share, 1.0), at.height()));
      picture_.round(filled, colors.fill == Color::Card ? Color::Faint : colors.fill, Color::None,
                     1, px(6));
    }
    picture_.add({.kind = Shape::Kind::Round,
                  .at = at,
                  .pen = colors.pen,
                  .width = is_heavy ? 2.2 : 1.2,
                  .dashed = cell.is_tentative,
                  .radius = px(6)});
    const Rect inside = at.adjusted(px(2), px(3), -px(2), -px(3));
    const double split = cell.detail.empty() ? 0 : inside.height() * 0.45;
    write(inside.adjusted(0, 0, 0, -split), cell.text, colors.text, Face::BodyMedium,
          Align::Centre);
    write(inside.adjusted(0, inside.height() - split, 0, 0), cell.detail,
          colors.text == Color::Text ? Color::Muted : colors.text, Face::Label, Align::Centre);
    write(Rect(at.left() - px(3), at.top() - px(kCellLine), at.width() + px(6), px(kCellLine - 2)),
          cell.above, Color::Muted, Face::Label, Align::Centre);
    if (cell.is_committed) {
      picture_.box(Rect(at.left() - px(3), at.bottom() + px(2), at.width() + px(6), px(3)),
                   Color::Good);
    }
    if (!cell.id.empty()) places_[cell.id] = {at, &cell};
  }

  void draw_edges() {
    for (const auto& [id, place] : places_) {
      for (const std::string& parent : place.second->parents) {
        const auto from = places_.find(parent);
        if (from == places_.end()) continue;
        const auto& [upper, upper_cell] = from->second;
        const bool is_weak = place.second->is_tentative || upper_cell->is_tentative;
        picture_.line({upper.centre().x(), upper.bottom()},
                      {place.first.centre().x(), place.first.top()}, Color::Frame, 1.4, is_weak);
      }
    }
  }

  double draw_arrows(const DiagramBand& band) {
    const double height = px(24);
    const double span = (right_ - left_ - px(36)) / static_cast<double>(band.parties.size() - 1);
    const auto x_of = [&](std::size_t party) {
      return left_ + px(18) + span * static_cast<double>(party);
    };
    const double bottom =
        y_ + height + px(kArrowPitch) * static_cast<double>(bands_[band.id].arrows);
    for (std::size_t i = 0; i < band.parties.size(); ++i) {
      const Rect head(x_of(i) - px(18), y_, px(36), height);
      picture_.line({x_of(i), head.bottom()}, {x_of(i), bottom}, Color::Wire);
      picture_.round(head, Color::Faint, Color::None, 1, px(6));
      write(head, band.parties[i], Color::Text, Face::BodyStrong, Align::Centre);
    }
    y_ += height;
    for (const DiagramArrow& arrow : band.arrows) {
      y_ += px(kArrowPitch);
      draw_arrow(arrow, x_of(arrow.from), x_of(arrow.to));
    }
    y_ = bottom;
    return height;
  }

  void draw_arrow(const DiagramArrow& arrow, double from, double to) {
    Color color = arrow.is_refusal ? Color::Warn : Color::Text;
    if (arrow.tone == CellTone::Harm) color = Color::Bad;
    if (arrow.tone == CellTone::Safe) color = Color::Good;
    const double y = y_ - px(6);
    if (arrow.is_in_flight) to = from + (to - from) * 0.8;
    const double back = to > from ? -px(8) : px(8);
    picture_.line({from, y}, {to, y}, color, 1.4, arrow.is_in_flight);
    for (const double up : {-4.0, 4.0}) picture_.line({to + back, y + px(up)}, {to, y}, color, 1.4);
    const double width = std::min(measurer_.width(arrow.text, Face::Body) + px(6), right_ - left_);
    const Rect label(std::clamp((from + to - width) / 2, left_, std::max(left_, right_ - width)),
                     y - px(23), width, px(19));
    picture_.box(label, Color::Card);
    write(label, arrow.text, color, Face::Body, Align::Centre);
  }

  const TextMeasurer& measurer_;
  double scale_;
  bool is_narrow_;
  double left_;  // of the cells
  double right_;
  double width_;
  std::map<std::string, Needs> bands_;  // by ID
  std::map<std::string, Needs> grids_;
  BandLengths heights_;
  BandLengths tops_;
  double y_ = 0;
  Picture picture_;
  std::map<std::string, std::pair<Rect, const DiagramCell*>> places_;  // by ID
};

// A band that wrapped by itself would put its later moments before another band's earlier ones.
void continue_moments(Diagram& diagram, std::size_t in_a_row) {
  const auto is_timed = [](const DiagramBand& band) { return band.grid == kTimeGrid; };
  for (auto first = std::ranges::find_if(diagram, is_timed); first != diagram.end();) {
    const auto end = std::find_if_not(first, diagram.end(), is_timed);
    Diagram later(first, end);
    for (DiagramBand& band : std::ranges::subrange(first, end))
      std::erase_if(band.cells, [&](const DiagramCell& cell) { return cell.column >= in_a_row; });
    for (DiagramBand& band : later) {
      band.id += " continued";
      band.detail = "continued";
      std::erase_if(band.cells, [&](const DiagramCell& cell) { return cell.column < in_a_row; });
      for (DiagramCell& cell : band.cells) *cell.column -= in_a_row;
    }
    if (std::ranges::all_of(later, [](const DiagramBand& band) { return band.cells.empty(); }))
      return;
    later.front().begins_group = true;
    first = diagram.insert(end, later.begin(), later.end());
  }
}

// Null if the diagram lacks this band.
const DiagramBand* twin_of(const DiagramBand& band, const Diagram& other) {
  const auto found = std::ranges::find_if(other, [&](const DiagramBand& one) {
    return band.id.empty() ? one.label == band.label : one.id == band.id;
  });
  return found == other.end() || band.label.empty() ? nullptr : &*found;
}

}  // namespace

void mark_differences(Diagram& diagram, const Diagram& other, DiagramCell::Tone tone) {
  for (DiagramBand& band : diagram) {
    const DiagramBand* twin = twin_of(band, other);
    if (twin == nullptr) continue;
    for (DiagramCell& cell : band.cells) {
      const bool is_shared = std::ranges::any_of(twin->cells, [&](const DiagramCell& one) {
        return one.text == cell.text && one.detail == cell.detail &&
               (cell.column || one.above == cell.above);
      });
      const bool is_kept = cell.tone == CellTone::Blank ||
                           (tone == CellTone::Changed && cell.tone != CellTone::Plain);
      if (!is_shared && !is_kept) cell.tone = tone;
    }
    for (DiagramArrow& arrow : band.arrows) {
      if (std::ranges::count(twin->arrows, arrow.text, &DiagramArrow::text) == 0) arrow.tone = tone;
    }
  }
}

void add_missing_cells(Diagram& diagram, const Diagram& correct) {
  for (DiagramBand& band : diagram) {
    const DiagramBand* twin = twin_of(band, correct);
    const bool has_harm = std::ranges::count(band.cells, CellTone::Harm, &DiagramCell::tone) > 0;
    if (twin == nullptr || has_harm || !band.grid.empty()) continue;
    const auto count = std::ranges::count(twin->cells, CellTone::Safe, &DiagramCell::tone);
    if (count == 0) continue;
    const DiagramCell& first = *std::ranges::find(twin->cells, CellTone::Safe, &DiagramCell::tone);
    band.cells.push_back({.text = count == 1 ? first.text : text("{} more", count),
                          .detail = "missing",
                          .above = count == 1 ? first.above : "",
                          .tone = CellTone::Harm,
                          .is_tentative = true});
  }
}

bool mark_cells(Diagram& diagram, std::string_view text, DiagramCell::Tone tone) {
  bool is_found = false;
  for (DiagramBand& band : diagram) {
    for (DiagramCell& cell : band.cells) {
      if (!(band.label + ": " + cell_text(cell)).contains(text)) continue;
      cell.tone = tone;
      is_found = true;
    }
  }
  return is_found;
}

std::string diagram_text(const Diagram& diagram) {
  std::string out;
  for (const DiagramBand& band : diagram) out += band_text(band) + "\n";
  return out;
}

std::optional<std::size_t> moments_in_a_row(std::vector<Diagram> diagrams, double width,
                                            const Metrics& metrics) {
  for (Diagram& diagram : diagrams)
    std::erase_if(diagram, [](const DiagramBand& band) { return band.grid != kTimeGrid; });
  return DiagramPainter(diagrams, width, metrics).moments_in_a_row();
}

std::vector<Picture> draw_diagrams(std::vector<Diagram> diagrams, double width,
                                   const Metrics& metrics) {
  match_bands(diagrams);
  if (const auto in_a_row = moments_in_a_row(diagrams, width, metrics)) {
    for (Diagram& diagram : diagrams) continue_moments(diagram, *in_a_row);
  }
  DiagramPainter painter(diagrams, width, metrics);
  std::vector<Picture> out;
  out.reserve(diagrams.size());
  for (const Diagram& diagram : diagrams) out.push_back(painter.draw(diagram));
  return out;
}

}  // namespace orrery::scene
