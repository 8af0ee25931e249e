#include "gui/qt/lab_guide/action_buttons.h"

#include <algorithm>
#include <array>

#include <QRegularExpression>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// The button label of a command, with slots for its first two arguments. Other commands must be typed.
struct ActionLabel {
  const char* name;
  int arguments;
  const char* label;
  Icon icon = Icon::None;
};

constexpr std::array kActionLabels{
    ActionLabel{"put", 2, "Write %1 = %2"},
    ActionLabel{"get", 1, "Read %1"},
    ActionLabel{"watch", 1, "Watch %1"},
    ActionLabel{"settle", 0, "Run until the cluster is idle", Icon::Play},
    ActionLabel{"step", 0, "One small step", Icon::Step},
    ActionLabel{"run", 1, "Run for %1", Icon::Play},
    ActionLabel{"campaign", 1, "Start an election at %1", Icon::Flag},
    ActionLabel{"crash", 1, "Crash %1", Icon::Bolt},
    ActionLabel{"restart", 1, "Restart %1", Icon::Restart},
};

// A word such as "FROM" is a value that the student has to find.
bool is_placeholder(const QString& word) {
  return word == word.toUpper() && word != word.toLower();
}

OfferedAction offered_action_of(const QString& line) {
  const QStringList parts = line.split(u' ', Qt::SkipEmptyParts);
  const auto row = std::ranges::find_if(kActionLabels, [&](const ActionLabel& one) {
    return parts.value(0) == QLatin1String(one.name);
  });
  if (row == kActionLabels.end() || parts.size() <= row->arguments ||
      std::ranges::any_of(parts, is_placeholder)) {
    return {};
  }
  QString label = phrase(row->label);
  for (int i = 1; i <= row->arguments; ++i) label = label.arg(parts[i]);
  return {row->icon, label, line};
}

}  // namespace

std::vector<OfferedAction> actions_in(const QString& text) {
  static const QRegularExpression code(u"`([^`]+)`"_s);
  std::vector<OfferedAction> out;
  for (auto at = code.globalMatch(text); at.hasNext();) {
    OfferedAction one = offered_action_of(at.next().captured(1));
    if (!one.label.isEmpty() && std::ranges::find(out, one) == out.end()) out.push_back(one);
  }
  return out;
}

ActionButtons::ActionButtons(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent), session_(session), theme_(theme), column_(new_column(this, 4)) {
  connect(session_, &Session::cursor_moved, this, &ActionButtons::mark_done);
}

void ActionButtons::mark_done() {
  const auto& commands = session_->branch().commands;
  for (std::size_t i = 0; i < buttons_.size(); ++i) {
    const OfferedAction& action = shown_[i];
    if (action.icon != Icon::None || action.is_draft) continue;
    const bool is_done = std::ranges::any_of(commands, [&](const sim::CommandMark& one) {
      return one.line == action.line.toStdString() && one.at < session_->position();
    });
    buttons_[i]->set_label(is_done ? Icon::Check : Icon::None, action.label);
  }
}

void ActionButtons::show_actions(const std::vector<OfferedAction>& offered) {
  setVisible(!offered.empty());
  if (shown_ == offered) return;
  shown_ = offered;
  // Delete later, because one of them may be the button whose click is being handled.
  for (QWidget* old : findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
    column_->removeWidget(old);
    old->hide();
    old->deleteLater();
  }
  buttons_.clear();
  for (const OfferedAction& one : offered) {
    auto* button = new Button(theme_, Button::Kind::Plain, one.icon, one.label, this);
    button->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(button, &QAbstractButton::clicked, session_, [this, one] {
      session_->take({.label = one.label.toStdString(),
                      .command = one.line.toStdString(),
                      .is_draft = one.is_draft});
    });
    auto* line = new WrappedLabel(theme_, Face::Mono, Color::Muted, this, one.line);
    line->setIndent(12);
    column_->addWidget(button);
    column_->addWidget(line);
    buttons_.push_back(button);
  }
  mark_done();
}

}  // namespace orrery::gui
