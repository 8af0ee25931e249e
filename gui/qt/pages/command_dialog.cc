#include "gui/qt/pages/command_dialog.h"

#include <algorithm>
#include <utility>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/qt_strings.h"
#include "script/language/parser.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// Whether the request is made for its response. A write's effect is visible behind the dialog.
bool asks_member(const QString& line) {
  const auto command = script::parse_command_text("", line.toStdString());
  if (!command) return false;
  const auto* plain = get_if<script::PlainCommand>(&command->body);
  if (plain == nullptr || plain->row->begin == nullptr) return false;
  const std::string_view name = plain->row->name;
  if (name == "put" || name == "del") return plain->arguments.is_on("--prev-kv");
  return name != "compaction";
}

}  // namespace

DraftDialog::DraftDialog(Session* session, const Theme* theme, QWidget* parent)
    : QDialog(parent),
      session_(session),
      place_(parent),
      words_(new Label(theme, Face::Name, Color::Text, this)),
      line_(new CommandLine(session, this)),
      act_(new Button(theme, Button::Kind::Primary, Icon::None, phrase("Do it"), this)),
      trouble_(new WrappedLabel(theme, Face::Label, Color::Bad, this)),
      answer_(new QPlainTextEdit(this)) {
  auto* column = new_column(this, 12, {24, 20, 24, 20});
  column->addWidget(words_);
  column->addWidget(line_);
  auto* foot = new QHBoxLayout;
  auto* hint = new Label(theme, Face::Label, Color::Muted, this,
                         phrase("Edit the command. Tab completes, Escape cancels."));
  act_->set_key(phrase("Enter"));
  foot->addWidget(hint, 1);
  foot->addWidget(act_);
  column->addLayout(foot);
  column->addWidget(trouble_);
  column->addWidget(answer_);
  answer_->setReadOnly(true);
  answer_->setFont(theme->font(Face::Mono));
  answer_->setLineWrapMode(QPlainTextEdit::NoWrap);
  line_->setFont(theme->font(Face::Mono));
  connect(line_, &QLineEdit::textChanged, this, &DraftDialog::name_act);
  // The line edit runs its command itself, and this slot is called afterward.
  connect(line_, &QLineEdit::returnPressed, this, &DraftDialog::send);
  connect(act_, &QAbstractButton::clicked, line_, &QLineEdit::returnPressed);
  // Without a window manager, the focus would not return to the main window.
  connect(this, &QDialog::finished, parent, [parent] { parent->window()->activateWindow(); });
}

void DraftDialog::begin(const QString& words, const QString& line) {
  words_->setText(words);
  setWindowTitle(words);
  trouble_->hide();
  answer_->hide();
  stood_at_ = session_->position();
  heard_ = session_->console().size();
  line_->setText(line);
  const auto from = line.indexOf(u' ') + 1;
  auto to = line.indexOf(u" --"_s);
  if (to < 0) to = line.endsWith(u" &"_s) ? line.size() - 2 : line.size();
  fit_line();
  adjustSize();
  if (!isVisible()) {
    move(place_->mapToGlobal(place_->rect().center()) - rect().center());
    show();
  }
  activateWindow();
  line_->setFocus();
  line_->setSelection(static_cast<int>(from), static_cast<int>(std::max(to - from, qsizetype{0})));
}

// Widens the dialog to show the whole command, if the window allows.
void DraftDialog::fit_line() {
  constexpr int kNarrowest = 460;
  constexpr int kWidest = 760;
  const int wide = line_->fontMetrics().horizontalAdvance(line_->text()) + 24;
  line_->setMinimumWidth(std::clamp(wide, kNarrowest, kWidest));
}

// Once the output is shown, the button no longer sends anything.
void DraftDialog::name_act() {
  const bool closes = !answer_->isHidden() && line_->text().isEmpty();
  act_->set_words(Icon::None, closes ? phrase("Close") : phrase("Do it"));
}

// Sized to its text, to cover as little of the cluster as possible.
void DraftDialog::show_answer(const QString& words) {
  constexpr qsizetype kMostLines = 14;
  answer_->setPlainText(words);
  const QFontMetrics metrics(answer_->font());
  const auto lines = std::min(words.count(u'\n') + 2, kMostLines);
  answer_->setFixedHeight(static_cast<int>(lines) * metrics.lineSpacing() + 14);
  answer_->setMinimumWidth(std::min(metrics.size(0, words).width() + 32, 640));
  answer_->show();
  name_act();
  adjustSize();
}

// The last command's output without its echo: all of it, or only what a client printed.
QString DraftDialog::said(bool by_client) const {
  QStringList out;
  const std::vector<ConsoleLine>& console = session_->console();
  for (std::size_t i = console.size(); i > 0; --i) {
    const ConsoleLine& one = console[i - 1];
    if (one.kind == ConsoleLine::Kind::Command) break;
    if (!by_client || one.kind == ConsoleLine::Kind::Output) out.prepend(one.text);
  }
  return out.join(u'\n');
}

void DraftDialog::send() {
  // The user has read the output and pressed Enter on an empty line.
  const std::size_t heard = session_->console().size();
  if (std::exchange(heard_, heard) == heard) return accept();
  const bool has_moved = std::exchange(stood_at_, session_->position()) != session_->position();
  if (session_->complaint().isEmpty()) {
    const bool is_asked = !has_moved || asks_member(session_->typed().back());
    const QString answer = is_asked ? said(has_moved) : QString();
    if (answer.isEmpty()) return accept();
    trouble_->hide();
    return show_answer(answer);
  }
  if (!session_->typed().isEmpty()) line_->setText(session_->typed().back());
  trouble_->setText(session_->complaint());
  trouble_->show();
}

}  // namespace orrery::gui
