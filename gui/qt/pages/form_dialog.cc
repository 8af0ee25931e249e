#include "gui/qt/pages/form_dialog.h"

#include <utility>

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListWidget>
#include <QPointer>
#include <QScreen>

#include "base/text.h"
#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr double kFormWidth = 520;        // units: pixels at 100 %
constexpr double kCheckListHeight = 150;  // units: pixels at 100 %
constexpr long long kLargestStepped = 1LL << 62;
constexpr std::size_t kMaxCheckBoxes = 9;

}  // namespace

FormDialog::FormDialog(Form form, FormValues values, Session* session, const Theme* theme,
                       QWidget* parent)
    : QDialog(parent),
      form_(std::move(form)),
      values_(std::move(values)),
      session_(session),
      theme_(theme),
      scroll_(new QScrollArea(this)),
      preview_(new WrappedLabel(theme, Face::Mono, Color::Text, this)),
      error_(new WrappedLabel(theme, Face::Label, Color::Bad, this)),
      cancel_(new Button(theme, Button::Kind::Plain, Icon::None, phrase("Cancel"), this)),
      submit_(new Button(theme, Button::Kind::Primary, Icon::None, q(form_.submit), this)),
      as_text_(new Button(theme, Button::Kind::Link, Icon::None, phrase("Edit as text"), this)) {
  setAttribute(Qt::WA_DeleteOnClose);
  setWindowTitle(q(form_.title));
  auto* content = new QWidget(scroll_);
  scroll_->setWidget(content);
  scroll_->setWidgetResizable(true);
  scroll_->setFrameShape(QFrame::NoFrame);
  scroll_->setFocusPolicy(Qt::NoFocus);
  scroll_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  auto* column = new_column(content, 10, {20, 16, 20, 0});
  column->addWidget(new Label(theme, Face::Name, Color::Text, this, q(form_.title)));
  column->addWidget(new WrappedLabel(theme, Face::Label, Color::Muted, this, q(form_.summary)));
  auto* grid = new QGridLayout;
  grid->setColumnStretch(1, 1);
  for (const FormField& field : form_.fields) {
    auto* label = new Label(theme, Face::Label, Color::Text, this, q(field.label));
    QWidget* editor = make_editor(field);
    editor->setObjectName(q(field.name));
    editor->setAccessibleName(q(field.label));
    editor->setToolTip(q(field.hint));
    // A check box carries its own label, which makes the whole text clickable.
    if (field.kind == FormField::Kind::Toggle) label->clear();
    grid->addWidget(label, static_cast<int>(rows_.size()), 0);
    grid->addWidget(editor, static_cast<int>(rows_.size()), 1);
    rows_.push_back({label, editor});
  }
  column->addLayout(grid);
  auto* box = new BackgroundWidget(theme, kBoard, this);
  new_column(box, 0, {12, 8, 12, 8})->addWidget(preview_);
  preview_->setAccessibleName(phrase("commands"));
  preview_->setTextInteractionFlags(Qt::TextSelectableByMouse);
  column->addWidget(box);
  auto* buttons = new_row(nullptr, 8);
  buttons->addWidget(as_text_);
  as_text_->setObjectName(u"as-text"_s);
  as_text_->hide();
  buttons->addStretch();
  add_all(buttons, {cancel_, submit_});
  auto* footer = new_column(nullptr, 10, {20, 10, 20, 16});
  footer->addWidget(error_);
  footer->addLayout(buttons);
  auto* whole_dialog = new_column(this);
  whole_dialog->addWidget(scroll_, 1);
  whole_dialog->addLayout(footer);
  connect(cancel_, &QAbstractButton::clicked, this, &QDialog::reject);
  connect(submit_, &QAbstractButton::clicked, this, &FormDialog::submit);
  // Without a window manager, nothing else gives the focus back to the main window.
  connect(this, &QDialog::finished, parent, [parent] { parent->window()->activateWindow(); });
  refresh();
  if (!rows_.empty()) rows_.front().editor->setFocus(Qt::TabFocusReason);
}

void FormDialog::set_changes_line() {
  as_text_->show();
  connect(as_text_, &QAbstractButton::clicked, this, [this] {
    accept();
    session_->scenario_panels().apply(kEditAsTextAction);
  });
}

void FormDialog::keyPressEvent(QKeyEvent* event) {
  if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter) {
    return QDialog::keyPressEvent(event);
  }
  submit_->click();
}

QWidget* FormDialog::make_editor(const FormField& field) {
  switch (field.kind) {
    case FormField::Kind::Text:
    case FormField::Kind::Number: return make_line_edit(field);
    case FormField::Kind::One: return make_combo_box(field);
    case FormField::Kind::Many:
      return field.options.size() <= kMaxCheckBoxes ? make_check_boxes(field)
                                                    : make_check_list(field);
    case FormField::Kind::Toggle: break;
  }
  auto* box = new QCheckBox(q(field.label), this);
  box->setChecked(!value_of(field).isEmpty());
  connect(box, &QCheckBox::toggled, this,
          [this, &field](bool on) { set_value(field.name, on ? u"1"_s : QString()); });
  return box;
}

QWidget* FormDialog::make_line_edit(const FormField& field) {
  auto* line = new QLineEdit(value_of(field), this);
  line->setPlaceholderText(q(field.placeholder));
  line->setTextMargins(2, 2, 2, 2);
  connect(line, &QLineEdit::textChanged, this,
          [this, &field](const QString& text) { set_value(field.name, text); });
  if (field.kind != FormField::Kind::Number) return line;
  // So that a number can be set by mouse.
  const auto add_stepper = [&](Icon icon, const char* name, int by) {
    QAction* action = line->addAction(widget_icon(icon, theme_->color(Color::Muted)),
                                      QLineEdit::TrailingPosition);
    action->setText(phrase(name));
    connect(action, &QAction::triggered, line, [line, by] {
      line->setText(
          q(std::clamp(line->text().toLongLong(), by < 0 ? 1LL : 0LL, kLargestStepped) + by));
    });
  };
  add_stepper(Icon::Plus, "Increase", 1);
  add_stepper(Icon::Minus, "Decrease", -1);
  return line;
}

QWidget* FormDialog::make_combo_box(const FormField& field) {
  auto* box = new QComboBox(this);
  box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
  for (const FormOption& option : field.options) {
    box->addItem(q(option.label), q(option.value));
    box->setItemData(box->count() - 1, q(option.hint), Qt::ToolTipRole);
  }
  box->view()->setMinimumWidth(box->view()->sizeHintForColumn(0));
  box->setCurrentIndex(box->findData(value_of(field)));
  connect(box, &QComboBox::currentIndexChanged, this,
          [this, &field, box] { set_value(field.name, box->currentData().toString()); });
  return box;
}

QWidget* FormDialog::make_check_boxes(const FormField& field) {
  auto* group = new QWidget(this);
  auto* grid = new QGridLayout(group);
  grid->setContentsMargins({});
  const auto collect = [this, &field, group] {
    QStringList chosen;
    for (const QCheckBox* box : group->findChildren<QCheckBox*>()) {
      if (box->isChecked()) chosen << box->objectName();
    }
    set_value(field.name, chosen.join(u','));
  };
  constexpr int kBoxesPerRow = 3;
  for (const FormOption& option : field.options) {
    auto* box = new QCheckBox(q(option.label), group);
    box->setObjectName(q(option.value));
    box->setToolTip(q(option.hint));
    box->setChecked(value_of(field).split(u',').contains(q(option.value)));
    connect(box, &QCheckBox::toggled, this, collect);
    const int index = grid->count();
    grid->addWidget(box, index / kBoxesPerRow, index % kBoxesPerRow);
  }
  return group;
}

// Multi-selection toggles a row with one click anywhere on it; the check mark shows the state without color.
QWidget* FormDialog::make_check_list(const FormField& field) {
  auto* list = new QListWidget(this);
  list->setSelectionMode(QAbstractItemView::MultiSelection);
  list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  list->setFixedHeight(whole(*theme_, kCheckListHeight));
  for (const FormOption& option : field.options) {
    auto* item = new QListWidgetItem(q(option.label), list);
    item->setData(Qt::UserRole, q(option.value));
    item->setToolTip(q(option.hint));
    item->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable);
    item->setSelected(value_of(field).split(u',').contains(q(option.value)));
    item->setCheckState(item->isSelected() ? Qt::Checked : Qt::Unchecked);
  }
  connect(list, &QListWidget::itemSelectionChanged, this, [this, &field, list] {
    QStringList chosen;
    for (int i = 0; i < list->count(); ++i) {
      QListWidgetItem* item = list->item(i);
      item->setCheckState(item->isSelected() ? Qt::Checked : Qt::Unchecked);
      if (item->isSelected()) chosen << item->data(Qt::UserRole).toString();
    }
    set_value(field.name, chosen.join(u','));
  });
  return list;
}

QString FormDialog::value_of(const FormField& field) const {
  const auto given = values_.find(field.name);
  return q(given == values_.end() ? field.value : given->second);
}

void FormDialog::set_value(const std::string& name, const QString& value) {
  values_[name] = value.toStdString();
  error_->clear();
  refresh();
}

void FormDialog::refresh() {
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    const bool applies = field_applies(form_, form_.fields[i], values_);
    // A check box keeps its place, so that the buttons below it stay under the pointer.
    const bool is_shown = applies || form_.fields[i].kind == FormField::Kind::Toggle;
    rows_[i].label->setVisible(is_shown);
    rows_[i].editor->setVisible(is_shown);
    rows_[i].editor->setEnabled(applies);
  }
  const auto commands = form_commands(form_, values_);
  QStringList lines;
  if (commands) {
    for (const std::string& command : *commands) lines << u"> "_s + q(command);
  }
  preview_->setText(commands ? lines.join(u'\n') : q(commands.error().detail));
  preview_->set_color(commands ? Color::Text : Color::Bad);
  submit_->setEnabled(commands.has_value());
  error_->setVisible(!error_->text().isEmpty());
  fit_screen();
}

// A form grows with its choices, and its buttons must stay on the screen. It moves up first, and then it scrolls.
void FormDialog::fit_screen() {
  constexpr int kTitleBar = 40;  // units: pixels
  const int wide = whole(*theme_, kFormWidth);
  // The dialog's layout caches the height of the preview's box, and would squash the fields when the preview grows.
  preview_->parentWidget()->layout()->activate();
  preview_->parentWidget()->updateGeometry();
  QLayout* content = scroll_->widget()->layout();
  content->activate();
  QLayoutItem* footer = layout()->itemAt(1);
  footer->invalidate();
  const int needed =
      content->totalHeightForWidth(wide) +
      (footer->hasHeightForWidth() ? footer->heightForWidth(wide) : footer->sizeHint().height());
  const QRect room = screen()->availableGeometry();
  const int high = std::min(needed, room.height() - kTitleBar);
  scroll_->setVerticalScrollBarPolicy(high < needed ? Qt::ScrollBarAlwaysOn
                                                    : Qt::ScrollBarAlwaysOff);
  const int below = geometry().top() + high - (room.bottom() + 1);
  setFixedSize(wide, high);
  if (isVisible() && below > 0) move(x(), y() - below);
}

// The dialog is hidden while the commands run, since a long one handles events and shows its progress.
void FormDialog::submit() {
  const auto commands = form_commands(form_, values_);
  if (!commands || session_->is_busy()) return;
  if (!as_text_->isHidden()) {
    accept();
    return session_->scenario_panels().apply(std::string(kChangeLineAction) +
                                             orrery::joined(*commands, "\n"));
  }
  hide();
  const QPointer<FormDialog> alive(this);
  const bool succeeded = session_->Controller::attempt(*commands);
  if (alive == nullptr) return;
  if (succeeded) return accept();
  error_->setText(session_->error_message());
  refresh();
  show();
}

}  // namespace orrery::gui
