#include "gui/qt/start_page/lab_grid.h"

#include <algorithm>

#include <QRegularExpression>

#include "course/tracks.h"
#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/session/open_lab.h"
#include "platform/files.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

// Short tracks share a column, which is about as tall as the longest track. units: half rows
constexpr std::size_t kTrackHeading = 3;
constexpr std::size_t kTrackColumn = 20;

QString duration_of(const QString& text) {
  static const QRegularExpression about(
      uR"((?:About|The lab takes about) (\d+(?: to \d+)? (?:minutes|hours?)))"_s);
  return about.match(text).captured(1);
}

LabSummary read_shelf_lab(const course::Track& track, const course::TrackLab& one) {
  const QString folder = q(one.lab.folder).section(u'/', -1);
  const OpenLab head = lab_head(folder, q(platform::read_file(one.lab.text()).value_or("")));
  return {.path = q(one.lab.folder),
          .folder = folder,
          .name = with_capital(q(one.title)),
          .track = q(std::string(track.title)),
          .number = one.lab.number,
          .duration = duration_of(head.text),
          .parts = static_cast<std::size_t>(head.parts.size()),
          .needs = one.needs};
}

std::vector<LabSummary> read_shelf() {
  std::vector<LabSummary> out;
  for (const course::Track& track : course::course_map(course::all_labs())) {
    for (const course::TrackLab& one : track.labs) out.push_back(read_shelf_lab(track, one));
  }
  return out;
}

}  // namespace

const std::vector<LabSummary>& shelf_labs() {
  static const std::vector<LabSummary> labs = read_shelf();
  return labs;
}

LabGrid::LabGrid(const Theme* theme, QWidget* parent) : QWidget(parent), theme_(theme) {
  auto* columns = new Flow(this, 12, 12);
  columns->set_stretched(true);
  QVBoxLayout* column = nullptr;
  QVBoxLayout* board = nullptr;
  std::size_t filled = kTrackColumn;
  QString track;
  for (const LabSummary& one : shelf_labs()) {
    if (one.track != track) {
      track = one.track;
      const auto labs = std::ranges::count(shelf_labs(), track, &LabSummary::track);
      const std::size_t height = kTrackHeading + 2 * static_cast<std::size_t>(labs);
      if (filled + height > kTrackColumn) {
        column = new_column(new QWidget(this), 4);
        columns->addWidget(column->parentWidget());
        filled = 0;
      }
      filled += height;
      board = begin_track(track, column);
    }
    cards_.push_back(new LabCard(theme_,
                                 {.number = one.number,
                                  .name = one.name,
                                  .duration = one.duration,
                                  .parts = one.parts,
                                  .needs = one.needs},
                                 board->parentWidget()));
    // Insert before the final stretch, which keeps the columns equally tall.
    board->insertWidget(board->count() - 1, cards_.back());
    connect(cards_.back(), &QAbstractButton::clicked, this,
            [this, path = one.path] { Q_EMIT chosen(path); });
  }
}

// Adds a title to the column, and below it a board for the track's labs.
QVBoxLayout* LabGrid::begin_track(const QString& title, QVBoxLayout* column) {
  QWidget* place = column->parentWidget();
  auto* board = new BackgroundWidget(theme_, kBoard, place);
  auto* rows = new_column(board, 0, {2, 2, 2, 3});
  rows->addStretch();
  column->addWidget(new Label(theme_, Face::BodyStrong, Color::Text, place, title));
  column->addWidget(board, 1);
  return rows;
}

void LabGrid::show_done(const std::vector<std::pair<QString, std::size_t>>& done) {
  for (std::size_t i = 0; i < cards_.size(); ++i) {
    std::size_t parts = 0;
    for (const auto& [folder, count] : done) {
      if (folder == shelf_labs()[i].folder) parts = count;
    }
    cards_[i]->show_done(parts);
  }
}

LabCard* LabGrid::card(int number) const {
  const auto found = std::ranges::find_if(
      cards_, [=](const LabCard* one) { return one->content().number == number; });
  return found == cards_.end() ? nullptr : *found;
}

}  // namespace orrery::gui
