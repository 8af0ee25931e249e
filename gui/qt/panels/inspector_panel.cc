#include "gui/qt/panels/inspector_panel.h"

#include <algorithm>

#include <QApplication>
#include <QClipboard>
#include <QFontMetricsF>
#include <QHeaderView>
#include <QScrollBar>
#include <QShortcut>
#include <QTabBar>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/choice_menu.h"
#include "gui/qt/panels/refresh_coalescer.h"
#include "gui/scene/actions/value_actions.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr double kFieldHeight = 25;
// The most bytes of a page that the inspector shows.
constexpr std::size_t kMaxBytes = std::size_t{64} * 1024;
constexpr int kBytesShown = 6;  // lines

// Keeps the fields whose name or value contains the text, with everything below them and the path to them.
bool keep_matches(InspectorNode& node, const QString& text) {
  if (q(node.name).contains(text, Qt::CaseInsensitive) ||
      q(node.value).contains(text, Qt::CaseInsensitive))
    return true;
  std::vector<InspectorNode> kept;
  for (InspectorNode& child : node.children) {
    if (keep_matches(child, text)) kept.push_back(std::move(child));
  }
  node.children = std::move(kept);
  return !node.children.empty();
}

// A new or removed structure counts as one change.
int changes_in(const InspectorNode& node) {
  if (node.change == ItemChange::Added || node.change == ItemChange::Removed) return 1;
  int count = 0;
  for (const InspectorNode& child : node.children) count += changes_in(child);
  return count == 0 && node.change == ItemChange::Changed ? 1 : count;
}

QString field_path(const InspectorModel& model, const QModelIndex& index) {
  return index.isValid()
             ? QString(field_path(model, index.parent()) + u'/' + q(model.node_at(index).name))
             : QString();
}

QString tree_text(const InspectorNode& node, int depth) {
  QString text =
      QString(2 * qsizetype{depth}, u' ') + q(node.name) + u"  "_s + q(node.value) + u'\n';
  for (const InspectorNode& child : node.children) text += tree_text(child, depth + 1);
  return text;
}

// One sentence from the guard that decided.
QString sentence(const Why& why) {
  if (why.action.isEmpty()) return phrase("This is the initial state: nothing has happened yet.");
  if (why.deciding < 0) return why.exact + phrase(": no condition was evaluated.");
  const GuardRecord& guard = why.guards[static_cast<std::size_t>(why.deciding)];
  return why.exact + u"\n"_s + phrase("decided by: ") + q(describe_guard(guard));
}

QString changed_fields_suffix(int changes) {
  if (changes == 0) return phrase(": unchanged");
  if (changes == 1) return phrase(": 1 field changed");
  return phrase(": %1 fields changed").arg(changes);
}

}  // namespace

InspectorPanel::InspectorPanel(Session* session, const Theme* theme, QWidget* parent)
    : QTabWidget(parent),
      session_(session),
      theme_(theme),
      model_(new InspectorModel(theme, this)),
      tree_(new RowTree(theme, this)),
      filter_(new QLineEdit(this)),
      why_(new QLabel(this)),
      guards_(new QListWidget(this)),
      bytes_title_(new Label(theme, Face::LabelStrong, Color::Muted, this, phrase("Bytes"))),
      bytes_(new QPlainTextEdit(this)),
      refresher_(new RefreshCoalescer(this, session,
                                      {&Session::cursor_moved, &Session::selection_changed},
                                      [this] { refresh(); })) {
  setDocumentMode(true);
  tabBar()->setDrawBase(false);
  tabBar()->setFocusPolicy(Qt::TabFocus);
  addTab(make_thing_page(), phrase("State"));
  addTab(make_why_page(), phrase("Conditions"));
  restyle();
  setFocusProxy(tree_);
  connect(this, &QTabWidget::currentChanged, this, [this] { refresher_->mark(); });
  on_events(this, {QEvent::PaletteChange}, [this] { restyle(); });
}

QWidget* InspectorPanel::make_thing_page() {
  tree_->setModel(model_);
  tree_->setItemDelegate(new RowDelegate(theme_, kFieldHeight, tree_));
  tree_->setIndentation(14);
  tree_->setContextMenuPolicy(Qt::CustomContextMenu);
  connect(tree_, &QWidget::customContextMenuRequested, this, &InspectorPanel::show_value_menu);
  tree_->header()->setMinimumSectionSize(20);
  tree_->setAccessibleName(phrase("selected item"));
  bytes_->setReadOnly(true);
  bytes_->setFrameShape(QFrame::NoFrame);
  bytes_->setLineWrapMode(QPlainTextEdit::NoWrap);
  bytes_->setAccessibleName(phrase("its bytes"));
  auto* page = new QWidget(this);
  auto* column = new_column(page, 2, {0, 2, 0, 0});
  filter_->setPlaceholderText(phrase("Filter by field or value"));
  filter_->setAccessibleName(phrase("filter"));
  filter_->setClearButtonEnabled(true);
  filter_->setFrame(false);
  filter_->setTextMargins(10, 2, 10, 2);
  connect(filter_, &QLineEdit::textChanged, this, [this] { refresher_->mark(); });
  for (const auto& [signal, is_open] :
       {std::pair(&QTreeView::expanded, true), std::pair(&QTreeView::collapsed, false)}) {
    connect(tree_, signal, this, [this, opens = is_open](const QModelIndex& index) {
      if (!is_refreshing_) folds_[field_path(*model_, index)] = opens;
    });
  }
  new QShortcut(
      QKeySequence::Copy, tree_,
      [this] { QApplication::clipboard()->setText(tree_text(model_->root(), 0).trimmed()); },
      Qt::WidgetShortcut);
  column->addWidget(filter_);
  column->addWidget(tree_, 1);
  column->addWidget(bytes_title_);
  column->addWidget(bytes_);
  return page;
}

QWidget* InspectorPanel::make_why_page() {
  why_->setTextFormat(Qt::PlainText);
  why_->setWordWrap(true);
  why_->setTextInteractionFlags(Qt::TextSelectableByMouse);
  make_calm(*guards_, theme_);
  guards_->setWordWrap(true);
  guards_->setAccessibleName(phrase("conditions of the last step"));
  auto* page = new QWidget(this);
  auto* column = new QVBoxLayout(page);
  column->setContentsMargins(12, 8, 8, 2);
  column->addWidget(why_);
  column->addWidget(guards_, 1);
  return page;
}

// Words with a line below the one that is seen, as on the cards.
void InspectorPanel::restyle() {
  const QString accent = theme_->color(Color::Accent).name();
  const QString text = theme_->color(Color::Text).name();
  const QString muted = theme_->color(Color::Muted).name();
  const QString look =
      u"QTabBar::tab { border: none; border-bottom: 2px solid transparent; color: %1;"
      " padding: 5px 1px 3px 1px; margin: 0 10px; }"
      "QTabBar::tab:selected { border-bottom-color: %2; color: %3; }"_s.arg(muted, accent, text);
  if (tabBar()->styleSheet() != look) tabBar()->setStyleSheet(look);
  bytes_->setFont(theme_->font(Face::MonoSmall));
  bytes_title_->setContentsMargins(whole(*theme_, 12), 4, 0, 0);
  bytes_->document()->setDocumentMargin(scaled(*theme_, 10));
}

void InspectorPanel::resizeEvent(QResizeEvent* event) {
  QTabWidget::resizeEvent(event);
  tree_->header()->resizeSection(InspectorModel::Name, std::max(80, width() * 2 / 5));
  if (bytes_->isVisible()) show_bytes();
}

// A field without a term of its own offers the actions of the item that it belongs to.
void InspectorPanel::show_value_menu(QPoint place) {
  const QModelIndex index = tree_->indexAt(place);
  if (!index.isValid()) return;
  const InspectorNode& node = model_->node_at(index);
  auto* menu = new_popup(this);
  add_choices(*menu,
              node.expression.empty() ? value_choices(session_->world(), inspected())
                                      : value_choices(node.expression),
              *theme_, [this](const scene::Choice& choice) { session_->take(choice); });
  menu->addAction(phrase("Copy value"), this,
                  [value = q(node.value)] { QApplication::clipboard()->setText(value); });
  menu->popup(tree_->viewport()->mapToGlobal(place));
}

Ref InspectorPanel::inspected() const {
  if (session_->selected().kind != Ref::Kind::Nothing) return session_->selected();
  return {.kind = Ref::Kind::Member, .member = session_->shown_member()};
}

void InspectorPanel::refresh() {
  if (currentIndex() == 1) {
    refresh_why();
  } else {
    refresh_thing();
  }
}

void InspectorPanel::refresh_thing() {
  const Ref ref = inspected();
  InspectorNode now = inspect(session_->world(), ref);
  mark_changes(now, inspect(session_->base(), ref));
  const int changes = changes_in(now);
  QString summary = q(now.name) + changed_fields_suffix(changes);
  if (!keep_matches(now, filter_->text())) summary = q(now.name) + phrase(": no field matches");
  if (std::exchange(shown_, ref) != ref) folds_.clear();
  const int scrolled = tree_->verticalScrollBar()->value();
  InspectorNode shown{.name = {}, .value = {}};
  shown.children.push_back(std::move(now));
  is_refreshing_ = true;
  model_->show(std::move(shown));
  QModelIndex first_change;
  open_folds({}, 0, first_change);
  tree_->doItemsLayout();
  tree_->verticalScrollBar()->setValue(scrolled);
  if (first_change.isValid()) tree_->scrollTo(first_change);
  is_refreshing_ = false;
  Q_EMIT shows(summary);
  shown_bytes_ = bytes_of(session_->world(), ref);
  bytes_title_->setVisible(!shown_bytes_.empty());
  bytes_->setVisible(!shown_bytes_.empty());
  if (!shown_bytes_.empty()) show_bytes();
}

void InspectorPanel::open_folds(const QModelIndex& parent, int depth, QModelIndex& first_change) {
  for (int row = 0; row < model_->rowCount(parent); ++row) {
    const QModelIndex index = model_->index(row, 0, parent);
    const InspectorNode& node = model_->node_at(index);
    const bool is_whole = node.change == ItemChange::Added || node.change == ItemChange::Removed;
    const bool hides_change = !is_whole && std::ranges::any_of(node.children, changes_in);
    if (!first_change.isValid() && !hides_change && node.change != ItemChange::Same)
      first_change = index;
    if (node.children.empty()) continue;
    const auto chosen = folds_.find(field_path(*model_, index));
    const bool opens = chosen == folds_.end() ? depth < 2 || hides_change : chosen->second;
    if (!opens && filter_->text().isEmpty()) continue;
    tree_->expand(index);
    open_folds(index, depth + 1, first_change);
  }
}

// Shows as many bytes per line as fit the panel.
void InspectorPanel::show_bytes() {
  const QFontMetricsF metrics(bytes_->font());
  const double available_width = width() - 2 * scaled(*theme_, 10) - 16;
  const auto fits = [&](int a_line) {
    return metrics.horizontalAdvance(QLatin1Char('0')) * (4 * a_line + 12) <= available_width;
  };
  const std::size_t a_line = fits(16) ? 16 : 8;
  const BytesView bytes = BytesView(shown_bytes_).substr(0, kMaxBytes);
  bytes_->setPlainText(q(hex_dump(bytes, a_line)));
  const auto lines = static_cast<int>((bytes.size() + a_line - 1) / a_line);
  const double margins = 2 * bytes_->document()->documentMargin();
  bytes_->setFixedHeight(
      static_cast<int>(metrics.lineSpacing() * std::min(lines, kBytesShown) + margins + 2));
}

void InspectorPanel::refresh_why() {
  const Why& why = session_->why();
  why_->setText(sentence(why));
  guards_->clear();
  for (std::size_t i = 0; i < why.guards.size(); ++i) {
    const GuardRecord& guard = why.guards[i];
    auto* row = new QListWidgetItem(
        (guard.held ? u"\u2713 "_s : u"\u2717 "_s) + q(describe_guard(guard)), guards_);
    row->setToolTip(u"%1:%2  %3"_s.arg(q(guard.file), q(guard.line), q(guard.function)));
    row->setForeground(theme_->color(guard.held ? Color::Text : Color::Bad));
    if (static_cast<int>(i) == why.deciding) row->setBackground(theme_->color(Color::SelectedTint));
  }
  for (const std::string& note : why.notes) guards_->addItem(q(note));
}

}  // namespace orrery::gui
