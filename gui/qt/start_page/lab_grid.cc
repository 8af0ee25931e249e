#include "gui/qt/start_page/lab_grid.h"

#include <algorithm>
#include <array>

#include <QRegularExpression>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/session/open_lab.h"
#include "platform/files.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr int kFirstOwn = 21;  // in this lab's group, students write their own program

struct LabGroup {
  int first;  // number of a lab
  const char* words;
};

constexpr std::array kGroups{LabGroup{1, "First steps"},
                             LabGroup{3, "Raft consensus"},
                             LabGroup{8, "MVCC and watches"},
                             LabGroup{12, "Client guarantees"},
                             LabGroup{17, "Historical etcd bugs"},
                             LabGroup{kFirstOwn, "Your own Raft"},
                             LabGroup{29, "More labs"}};

const LabGroup& group_of(int lab) {
  const auto next =
      std::ranges::find_if(kGroups, [=](const LabGroup& one) { return one.first > lab; });
  return next == kGroups.begin() ? *next : *(next - 1);
}

QString duration_of(const QString& text) {
  static const QRegularExpression about(
      uR"((?:About|The lab takes about) (\d+(?: to \d+)? (?:minutes|hours?)))"_s);
  return about.match(text).captured(1);
}

LabSummary read_shelf_lab(const course::Lab& lab) {
  const QString folder = q(lab.folder).section(u'/', -1);
  const OpenLab head = lab_head(folder, q(platform::read_file(lab.text()).value_or("")));
  return {.path = q(lab.folder),
          .folder = folder,
          .name = with_capital(head.name),
          .number = lab.number,
          .duration = duration_of(head.text),
          .parts = static_cast<std::size_t>(head.parts.size())};
}

std::vector<LabSummary> read_shelf() {
  std::vector<LabSummary> out;
  for (const course::Lab& one : course::all_labs()) out.push_back(read_shelf_lab(one));
  return out;
}

}  // namespace

const std::vector<LabSummary>& shelf_labs() {
  static const std::vector<LabSummary> labs = read_shelf();
  return labs;
}

LabGrid::LabGrid(const Theme* theme, QWidget* parent) : QWidget(parent), theme_(theme) {
  auto* groups = new Flow(this, 16, 16);
  groups->set_stretched(true);
  QVBoxLayout* column = nullptr;
  const LabGroup* group = nullptr;
  for (const LabSummary& one : shelf_labs()) {
    if (group != &group_of(one.number)) {
      group = &group_of(one.number);
      column = begin_group(phrase(group->words));
      QWidget* place = column->parentWidget()->parentWidget();
      // A sixth column would wrap and push the links off the page. The first column has room.
      const bool goes_below_first = group == &kGroups.back() && groups->count() > 0;
      QLayout* layout = goes_below_first ? groups->itemAt(0)->widget()->layout() : groups;
      layout->addWidget(place);
      if (group == &group_of(kFirstOwn)) own_ = place;
    }
    cards_.push_back(new LabCard(
        theme_,
        {.number = one.number, .name = one.name, .duration = one.duration, .parts = one.parts},
        column->parentWidget()));
    // Insert before the final stretch, which keeps the boards equally tall.
    column->insertWidget(column->count() - 1, cards_.back());
    connect(cards_.back(), &QAbstractButton::clicked, this,
            [this, path = one.path] { Q_EMIT chosen(path); });
  }
  if (own_ != nullptr) own_->hide();
}

// A title, and below it a board for what is added.
QVBoxLayout* LabGrid::begin_group(const QString& words) {
  auto* place = new QWidget(this);
  auto* outer = new_column(place, 8);
  auto* title = new Label(theme_, Face::BodyStrong, Color::Text, place, words);
  auto* board = new BackgroundWidget(theme_, kBoard, place);
  auto* column = new_column(board, 0, {2, 4, 2, 4});
  column->addStretch();
  outer->addWidget(title);
  outer->addWidget(board, 1);
  return column;
}

void LabGrid::show_done(const std::vector<std::pair<QString, std::size_t>>& done) {
  for (std::size_t i = 0; i < cards_.size(); ++i) {
    std::size_t parts = 0;
    for (const auto& [folder, count] : done) {
      if (folder == shelf_labs()[i].folder) parts = count;
    }
    cards_[i]->show_done(parts);
    if (parts > 0 && &group_of(shelf_labs()[i].number) == &group_of(kFirstOwn)) unfold();
  }
}

LabCard* LabGrid::card(int number) const {
  const auto found = std::ranges::find_if(
      cards_, [=](const LabCard* one) { return one->words().number == number; });
  return found == cards_.end() ? nullptr : *found;
}

}  // namespace orrery::gui
