#include "gui/qt/panels/checks_panel.h"

#include <QHeaderView>
#include <QPainter>

#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/refresh_coalescer.h"
#include "gui/qt/panels/row_style.h"

namespace orrery::gui {
namespace {

constexpr double kInvariantHeight = 27;
constexpr double kStatusIconSize = 16;
constexpr double kStatusColumn = 36;

struct StatusStyle {
  Icon icon;
  Color fill;
};

StatusStyle look_of(CheckStatus::State state) {
  switch (state) {
    case CheckStatus::State::Holds: return {Icon::Check, Color::Good};
    case CheckStatus::State::Broken: return {Icon::Cross, Color::Bad};
    case CheckStatus::State::Healed: return {Icon::Warn, Color::Warn};
    case CheckStatus::State::Unknown: return {Icon::Dots, Color::Frame};
  }
  return {Icon::Dots, Color::Frame};
}

// Draws a symbol in a circle. The model's text gives screen readers the same information.
class StatusDelegate : public RowDelegate {
 public:
  using RowDelegate::RowDelegate;

  void paint(QPainter* painter, const QStyleOptionViewItem& option,
             const QModelIndex& index) const override {
    const QVariant state = index.data(ChecksModel::StateRole);
    const QPointF centre(option.rect.left() + scaled(theme(), 22),
                         option.rect.top() + scaled(theme(), kInvariantHeight / 2));
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    const double size = scaled(theme(), kStatusIconSize);
    if (!state.isValid()) {
      paint_icon(*painter, Icon::Plus, square_at(centre, size * 0.8), theme().color(Color::Accent));
    } else {
      const StatusStyle look = look_of(static_cast<CheckStatus::State>(state.toInt()));
      paint_circle(*painter, centre, size / 2, theme().color(look.fill));
      paint_icon(*painter, look.icon, square_at(centre, size * 0.62), theme().color(Color::Card),
                 scaled(theme(), 2));
    }
    painter->restore();
  }
};

}  // namespace

ChecksPanel::ChecksPanel(Session* session, const Theme* theme, QWidget* parent)
    : QTableView(parent),
      session_(session),
      theme_(theme),
      model_(new ChecksModel(session, theme, this)) {
  setModel(model_);
  setItemDelegate(new RowDelegate(theme, kInvariantHeight, this));
  setItemDelegateForColumn(ChecksModel::Status, new StatusDelegate(theme, kInvariantHeight, this));
  make_calm(*this, theme);
  setShowGrid(false);
  setWordWrap(true);
  setAccessibleName(phrase("invariants"));
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  horizontalHeader()->hide();
  horizontalHeader()->setMinimumSectionSize(8);
  horizontalHeader()->setStretchLastSection(true);
  verticalHeader()->hide();
  verticalHeader()->setMinimumSectionSize(8);
  new RefreshCoalescer(
      this, session_,
      {&Session::cursor_moved, &Session::history_changed, &Session::console_changed},
      [this] { refresh(); });
  connect(this, &QAbstractItemView::clicked, this, &ChecksPanel::open_row);
}

// Sentences may be long: a row is as high as its words.
void ChecksPanel::refresh() {
  if (!model_->rebuild() && measured_at_ == theme_->scale()) return;
  measured_at_ = theme_->scale();
  horizontalHeader()->resizeSection(ChecksModel::Status, whole(*theme_, kStatusColumn));
  resizeRowsToContents();
}

void ChecksPanel::resizeEvent(QResizeEvent* event) {
  QTableView::resizeEvent(event);
  resizeRowsToContents();
}

// A violated invariant leads to its step, an unchecked one is checked, and the last row adds a user's own.
void ChecksPanel::open_row(const QModelIndex& index) {
  if (const CheckStatus* status = model_->status_at(index)) {
    if (status->since) {
      session_->go_to_violation(*status->since);
    } else if (!status->check_command.empty()) {
      session_->execute(q(status->check_command));
    }
    return;
  }
  session_->take({.label = "Add an invariant, which is checked after every step",
                  .command = "always together: not any m: m.applied > leader.commit",
                  .is_draft = true});
}

}  // namespace orrery::gui
