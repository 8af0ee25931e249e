#include "gui/qt/panels/next_steps_panel.h"

#include <algorithm>

#include <QHeaderView>
#include <QScrollBar>
#include <QSignalBlocker>
#include <QtMath>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/paint/text_layout_cache.h"
#include "gui/qt/panels/refresh_coalescer.h"
#include "gui/qt/panels/wrapping_delegate.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr double kRowHeight = 22;
constexpr double kNarrowList = 300;    // a narrower list leaves out the due times
constexpr double kWideList = 480;      // a narrower list has short texts
constexpr double kFilterHeight = 180;  // a lower panel needs all its height for rows
constexpr int kMeasured = 40;          // rows whose words decide how wide the columns are
constexpr int kWrappedUpTo = 200;      // measuring more rows would delay each step
constexpr int kFilteredFrom = 12;      // a shorter list is seen whole

}  // namespace

NextStepsPanel::NextStepsPanel(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      view_(new RowTree(theme, this)),
      filter_(new QLineEdit(this)),
      model_(new NextStepsModel(session, theme, this)) {
  auto* column = new_column(this, 2, {2, 2, 2, 0});
  setFocusProxy(view_);
  column->addWidget(view_);
  column->addWidget(filter_);
  filter_->setPlaceholderText(phrase("Filter: n2, MsgApp, commit \u2026"));
  filter_->setAccessibleName(phrase("filter"));
  filter_->setClearButtonEnabled(true);
  filter_->setFrame(false);
  filter_->setTextMargins(10, 2, 10, 2);
  view_->setModel(model_);
  view_->setItemDelegate(new WrappingDelegate(theme, kRowHeight, view_));
  view_->setIndentation(whole(*theme, 14));
  view_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  view_->setExpandsOnDoubleClick(false);
  view_->setAccessibleName(phrase("next steps"));
  view_->header()->setStretchLastSection(false);
  view_->header()->setMinimumSectionSize(4);
  view_->header()->setSectionResizeMode(NextStepsModel::What, QHeaderView::Stretch);
  connect_all();
  on_events(this, {QEvent::Resize}, [this] { fit_columns(); });
}

void NextStepsPanel::connect_all() {
  new RefreshCoalescer(this, session_, {&Session::cursor_moved, &Session::history_changed},
                       [this] { refresh(); });
  // Both a double click and Enter arrive as `activated` or `doubleClicked`, depending on the platform's style.
  connect(view_, &QTreeView::doubleClicked, this, &NextStepsPanel::perform);
  connect(view_, &QTreeView::clicked, this, [this](const QModelIndex& index) {
    if (model_->group_at(index) == nullptr) return;
    const QModelIndex group = index.siblingAtColumn(0);
    view_->setExpanded(group, !view_->isExpanded(group));
  });
  connect(filter_, &QLineEdit::textChanged, this, &NextStepsPanel::apply_filter);
  connect(filter_, &QLineEdit::returnPressed, this, [this] { view_->setFocus(); });
  // "+" opens a single step, too, which has nothing below it.
  connect(view_, &QTreeView::expanded, this, [this](const QModelIndex& index) {
    if (const auto* group = model_->group_at(index)) open_ << group->title;
  });
  connect(view_, &QTreeView::collapsed, this, [this](const QModelIndex& index) {
    if (const auto* group = model_->group_at(index)) open_.removeAll(group->title);
  });
  // Gaining the focus does not select anything.
  connect(view_->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
    if (const NextRow* row = chosen()) session_->select(row->ref);
  });
  refresh();
}

void NextStepsPanel::refresh() {
  const int scrolled = view_->verticalScrollBar()->value();
  const QStringList open = open_;
  {
    const QSignalBlocker quiet(view_);
    model_->rebuild();
    view_->setUniformRowHeights(model_->rowCount({}) > kWrappedUpTo);
    for (int i = model_->rowCount({}) - 1; i >= 0; --i) {
      const QModelIndex index = model_->index(i, 0, {});
      const NextGroup* group = model_->group_at(index);
      if (group == nullptr) break;  // those rows come last
      view_->setFirstColumnSpanned(i, {}, true);
      view_->setExpanded(index, open.contains(group->title));
    }
  }
  fit_columns();
  apply_filter();
  view_->verticalScrollBar()->setValue(scrolled);
}

// The description column gets the remaining width.
void NextStepsPanel::fit_columns() {
  const bool is_long =
      model_->rowCount({}) > kFilteredFrom && height() >= scaled(*theme_, kFilterHeight);
  filter_->setVisible(is_long || !filter_->text().isEmpty());
  const bool is_narrow = width() < scaled(*theme_, kNarrowList);
  view_->setColumnHidden(NextStepsModel::Due, is_narrow);
  view_->setIndentation(whole(*theme_, is_narrow ? 6 : 14));
  using Width = NextStepsModel::Width;
  if (is_narrow) {
    model_->set_width(Width::Narrow);
  } else if (width() < scaled(*theme_, kWideList)) {
    model_->set_width(Width::Medium);
  } else {
    model_->set_width(Width::Wide);
  }
  const QFont strong = theme_->font(model_->face_of(NextStepsModel::Actor));
  const QFont plain = theme_->font(Face::Label);
  const auto width_of = [](const QFont& font, const QString& text) {
    return qCeil(TextLayoutCache::shared().width(font, text));
  };
  int actor_width = 0;
  int due = 0;
  const std::vector<NextRow>& rows = model_->groups().front().rows;
  for (std::size_t i = 0; i < rows.size() && i < kMeasured; ++i) {
    actor_width =
        std::max(actor_width, width_of(strong, model_->text_of(rows[i], NextStepsModel::Actor)));
    due = std::max(due, width_of(plain, rows[i].due));
  }
  const int beside = whole(*theme_, is_narrow ? 8 : 12);
  const int key = view_->indentation() + (is_narrow ? 0 : width_of(plain, u"+9"_s) + beside);
  actor_width = std::min(actor_width + beside, view_->width() / 2);
  due = due + beside;
  view_->header()->resizeSection(NextStepsModel::Key, key);
  view_->header()->resizeSection(NextStepsModel::Actor, actor_width);
  view_->header()->resizeSection(NextStepsModel::Due, due);
}

void NextStepsPanel::apply_filter() {
  const QString query = filter_->text();
  if (query.isEmpty() && !is_filtered_) return;
  is_filtered_ = !query.isEmpty();
  const auto fits = [&](const NextRow& row) {
    return query.isEmpty() || row.actor.contains(query, Qt::CaseInsensitive) ||
           row.description.contains(query, Qt::CaseInsensitive);
  };
  for (int i = 0; i < model_->rowCount({}); ++i) {
    const QModelIndex index = model_->index(i, 0, {});
    const NextGroup* group = model_->group_at(index);
    if (group == nullptr) {
      view_->setRowHidden(i, {}, !fits(*model_->row_at(index)));
      continue;
    }
    bool any = false;
    for (std::size_t r = 0; r < group->rows.size(); ++r) {
      const bool is_seen = fits(group->rows[r]);
      view_->setRowHidden(static_cast<int>(r), index, !is_seen);
      any = any || is_seen;
    }
    view_->setRowHidden(i, {}, !any);
  }
}

void NextStepsPanel::perform(const QModelIndex& index) {
  const NextRow* row = model_->row_at(index);
  if (row != nullptr && !row->command.isEmpty()) session_->execute(QString(row->command));
}

bool NextStepsPanel::choose_numbered(int number) {
  refresh();
  const QModelIndex row = model_->index_of(number);
  if (!row.isValid()) return false;
  view_->setCurrentIndex(row);
  return true;
}

const NextRow* NextStepsPanel::chosen() const {
  const QModelIndex now = view_->currentIndex();
  return view_->selectionModel()->isSelected(now) ? model_->row_at(now) : nullptr;
}

QString NextStepsPanel::chosen_command() const {
  const NextRow* row = chosen();
  return row == nullptr ? QString() : row->command;
}

}  // namespace orrery::gui
