#include "gui/qt/panels/console_panel.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include <QMouseEvent>
#include <QPointer>
#include <QScrollBar>
#include <QTextBlock>

#include "base/strings/excerpt.h"
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/session/scenario_panels.h"
#include "script/console/syntax/command_table.h"

namespace orrery::gui {
namespace {

// `until` is left out, because its result says whether the condition came true.
bool only_moves(const QString& line) {
  const script::CommandRow* row = script::find_command(line.section(u' ', 0, 0).toStdString());
  if (row == nullptr || row->is(script::Trait::Checks)) return false;
  return row->is(script::Trait::Advances) || row->move == script::CursorMove::Step ||
         row->name == "jump";
}

using namespace Qt::Literals::StringLiterals;

// units: pixels at 100 %
constexpr double kPromptHeight = 32;
constexpr double kTranscriptHeight = 180;
constexpr double kLeastTranscriptHeight = 80;

QString visible_text(const QString& text) {
  return q(with_escapes(text.toStdString()));
}

// A value can have a megabyte, and Qt would measure all of it for a label that shows one line.
QString visible_start(const QString& text) {
  constexpr qsizetype kLongest = 2'000;  // units: characters
  return visible_text(text.size() > kLongest ? text.left(kLongest) + u'\u2026' : text);
}

struct LineLook {
  const char* sign;  // a prefix in its own color
  Color sign_color;
  Color color;
};

// Commands stand out from their output.
LineLook look_of(ConsoleLine::Kind kind) {
  switch (kind) {
    case ConsoleLine::Kind::Command: return {"> ", Color::Accent, Color::Text};
    case ConsoleLine::Kind::Output: return {"", Color::Muted, Color::Muted};
    case ConsoleLine::Kind::Error: return {"\u2717 ", Color::Bad, Color::Bad};
    case ConsoleLine::Kind::Note: return {"", Color::Muted, Color::Muted};
  }
  return {"", Color::Text, Color::Text};
}

}  // namespace

void ConsoleLog::to_end() {
  verticalScrollBar()->setValue(verticalScrollBar()->maximum());
}

void ConsoleLog::resizeEvent(QResizeEvent* event) {
  const bool at_end = verticalScrollBar()->value() == verticalScrollBar()->maximum();
  QPlainTextEdit::resizeEvent(event);
  if (at_end) to_end();
}

ConsolePanel::ConsolePanel(Session* session, const Theme* theme, QWidget* parent)
    : BackgroundWidget(theme, {Color::Card, Color::Line, 8}, parent),
      session_(session),
      log_(new ConsoleLog(this)),
      prompt_row_(new QWidget(this)),
      prompt_(new Label(theme, Face::Mono, Color::Accent, this, u">"_s)),
      line_(new PromptLine(session, theme, parent, this)),
      run_(new Button(theme, Button::Kind::Link, Icon::Play, phrase("Run"), this)),
      summary_(new ElidedLabel(theme, Face::MonoDense, Color::Muted, this)),
      toggle_(new Button(theme, Button::Kind::Link, Icon::None, {}, this)),
      grip_(new QWidget(this)),
      waiting_(new ElidedLabel(theme, Face::MonoDense, Color::Warn, this)),
      cancel_(new Button(theme, Button::Kind::Link, Icon::None, phrase("Cancel"), this)) {
  lay_out();
  prompt_row_->setFocusProxy(line_);
  prompt_row_->setBackgroundRole(QPalette::Base);
  run_->setFocusPolicy(Qt::NoFocus);
  connect(run_, &QAbstractButton::clicked, line_, &QLineEdit::returnPressed);
  connect(line_, &QLineEdit::textChanged, this, [this](const QString& text) {
    run_->setVisible(!text.isEmpty());
    toggle_->setVisible(text.isEmpty() || !is_in_scenario());
  });
  // A refused line stays selected while the focus is elsewhere, so that typing is never appended to it.
  connect(line_, &QLineEdit::selectionChanged, this, [this] {
    if (!line_->hasFocus() && !line_->hasSelectedText() && !line_->isModified() &&
        !line_->text().isEmpty())
      line_->selectAll();
  });
  connect(toggle_, &QAbstractButton::clicked, this, [this] { show_transcript(log_->isHidden()); });
  connect(line_, &PromptLine::entered, this, [this](const QString& line) {
    session_->input().submit(line, [panel = QPointer<ConsolePanel>(this), line] {
      if (panel != nullptr) panel->run_line(line);
    });
  });
  connect(cancel_, &QAbstractButton::clicked, this, [this] { session_->input().cancel(); });
  connect(session_, &Session::input_changed, this, &ConsolePanel::show_waiting);
  on_events(parent, {QEvent::Resize}, [this] { fit(); });
  line_->setFrame(false);
  log_->setReadOnly(true);
  log_->setUndoRedoEnabled(false);
  log_->setMaximumBlockCount(5'000);
  log_->setFrameShape(QFrame::NoFrame);
  log_->setAccessibleName(phrase("console"));
  connect(session_, &Session::console_changed, this, &ConsolePanel::follow_console);
  restyle();
  on_events(this, {QEvent::PaletteChange}, [this] { restyle(); });
  make_bars_thin(*log_);
  show_transcript(false);
}

void ConsolePanel::lay_out() {
  auto* column = new_column(this, 0, {4, 0, 4, 1});
  column->setSizeConstraint(QLayout::SetNoConstraint);
  column->addWidget(grip_);
  column->addWidget(log_, 1);
  column->addWidget(prompt_row_);
  auto* rows = new_row(prompt_row_, 4, {8, 3, 4, 2});
  input_row_ = new_row(nullptr, 4);
  status_row_ = new_row(nullptr, 4);
  rows->addLayout(input_row_, 1);
  rows->addLayout(status_row_, 1);
  input_row_->addWidget(prompt_);
  input_row_->addWidget(line_, 1);
  input_row_->addWidget(run_);
  for (ElidedLabel* label : {summary_, waiting_}) {
    status_row_->addWidget(label, 1);
    label->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  }
  add_all(status_row_, {cancel_, toggle_});
  for (Button* button : {toggle_, run_, cancel_}) button->set_compact(true);
  run_->hide();
  cancel_->setFocusPolicy(Qt::NoFocus);
  cancel_->setToolTip(phrase("Discard the waiting input. Escape also stops the running command."));
  grip_->setFixedHeight(7);
  grip_->setCursor(Qt::SplitVCursor);
}

void ConsolePanel::show_transcript(bool shown) {
  if (shown) append_new();
  log_->setVisible(shown);
  grip_->setVisible(shown);
  show_waiting();
  const char* label = is_in_scenario() ? "Console" : "Show console";
  toggle_->set_label(Icon::None, phrase(shown ? "Hide console" : label));
  set_wanted(is_wanted_);
  fit();
}

void ConsolePanel::set_wanted(bool is_wanted) {
  is_wanted_ = is_wanted;
  setVisible(is_in_scenario() ? shows_transcript() : is_wanted);
}

void ConsolePanel::fit() {
  if (!shows_transcript()) return setFixedHeight(whole(*theme_, kPromptHeight));
  const int usual = whole(*theme_, kTranscriptHeight);
  const int largest = std::max(usual, parentWidget()->height() * 3 / 5);
  const int chosen = dragged_height_ != 0 ? dragged_height_ : usual;
  setFixedHeight(shows_help_ ? largest : std::min(chosen, largest));
}

void ConsolePanel::mousePressEvent(QMouseEvent* event) {
  drag_base_.reset();
  if (shows_transcript() && grip_->geometry().contains(event->position().toPoint()))
    drag_base_ = height() + event->globalPosition().toPoint().y();
}

void ConsolePanel::mouseMoveEvent(QMouseEvent* event) {
  if (!drag_base_) return;
  dragged_height_ = std::max(whole(*theme_, kLeastTranscriptHeight),
                             *drag_base_ - event->globalPosition().toPoint().y());
  shows_help_ = false;
  fit();
}

void ConsolePanel::run_line(const QString& line) {
  ScenarioPanels& scenario = session_->scenario_panels();
  const std::string typed = line.toStdString();
  if (is_in_scenario()) scenario.apply("scenario prompt " + typed);
  const CursorPosition before = session_->stand();
  is_answering_ = true;
  const bool is_done = session_->execute_typed(typed);
  is_answering_ = false;
  const bool has_stepped = session_->stand() != before;
  if (is_in_scenario() && !is_done && !has_stepped && line.trimmed().contains(u'\n')) {
    scenario.apply("scenario draft " + typed);
    if (scenario.lines_model().draft) return scenario_->setFocus();
  }
  // A refused line comes back selected, so that it can be corrected or typed over.
  if (!is_done && !has_stepped && !line.contains(u'\n') && line_->text().isEmpty()) {
    line_->setText(line);
    line_->selectAll();
  }
  show_answer();
}

void ConsolePanel::show_answer() {
  const OutputNeed need = session_->transcript().output_need(is_in_scenario());
  if (shows_transcript() || need == OutputNeed::None) return;
  if (need == OutputNeed::Long) return show_transcript(true);
  // At the bottom of the window, the summary has room for a short answer.
  if (!is_in_scenario()) return;
  QStringList answer;
  for (const ConsoleLine& one : session_->console() | std::views::reverse) {
    if (one.kind == ConsoleLine::Kind::Command) break;
    answer = one.text.split(u'\n') + answer;
  }
  const bool has_failed = !session_->error_message().isEmpty();
  // Only notes can be this long.
  if (answer.size() > 2) return show_transcript(true);
  line_->card()->show_message(visible_start(answer.join(u'\n')),
                              has_failed ? Color::Bad : Color::Text);
}

void ConsolePanel::show_waiting() {
  const QStringList labels = session_->input().labels();
  const bool waits = !labels.isEmpty();
  const QString count = labels.size() > 2 ? u" (%1)"_s.arg(labels.size()) : QString();
  waiting_->setText(waits ? phrase("Waiting%1: %2").arg(count, labels.join(u" \u00b7 "_s))
                          : QString());
  waiting_->setToolTip(u"<pre>"_s + labels.join(u'\n').toHtmlEscaped() + u"</pre>"_s);
  waiting_->setVisible(waits);
  cancel_->setVisible(waits);
  summary_->setVisible(!waits && !shows_transcript() && !is_in_scenario());
}

void ConsolePanel::show_summary() {
  const std::vector<ConsoleLine>& lines = session_->console();
  const auto oldest = lines.rend() - static_cast<std::ptrdiff_t>(first_of_run_);
  const auto command =
      std::ranges::find(lines.rbegin(), oldest, ConsoleLine::Kind::Command, &ConsoleLine::kind);
  if (command == oldest) {
    summary_->set_color(Color::Muted);
    summary_->setToolTip({});
    return summary_->setText(phrase("Every click appears here as a command"));
  }
  const ConsoleLine& last = lines.back();
  const bool failed = last.kind == ConsoleLine::Kind::Error;
  const QString result = last.text.section(u'\n', failed ? 0 : -1, failed ? 0 : -1).simplified();
  summary_->set_color(failed ? Color::Bad : Color::Muted);
  // The trace of a command that only moves in time counts the simulator's steps, and the headline says what happened.
  if (command == lines.rbegin() || (!failed && only_moves(command->text))) {
    summary_->setText(visible_start(command->text));
  } else if (failed) {
    summary_->setText(visible_start(result));
  } else {
    summary_->setText(visible_start(command->text + u" \u2192 "_s + result));
  }
  summary_->setToolTip(u"<pre>"_s + last.text.left(2'000).toHtmlEscaped() + u"</pre>"_s);
}

// Each line carries its color, so a new theme rewrites the transcript.
void ConsolePanel::restyle() {
  log_->setFont(theme_->font(Face::Mono));
  log_->document()->setDocumentMargin(10);
  line_->setFont(theme_->font(Face::MonoDense));
  log_->clear();
  shown_ = 0;
  follow_console();
}

// A hidden transcript is written when it opens, because one click can print hundreds of lines.
void ConsolePanel::follow_console() {
  const std::size_t count = session_->console().size();
  const RunId run = session_->switcher().current_run().id;
  if (std::exchange(current_run_, run) != run) first_of_run_ = known_;
  // What a lab prints when it moves on is not the result of the student's last command.
  const std::size_t page = session_->lab().has_points ? session_->lab().text_counter : 0;
  if (std::exchange(lab_page_, page) != page) first_of_run_ = known_;
  if (std::exchange(known_, count) > count) {
    shown_ = 0;
    first_of_run_ = 0;
    log_->clear();
  }
  if (shows_transcript()) append_new();
  if (line_->text().isEmpty()) line_->card()->hide();
  fit();
  show_summary();
}

void ConsolePanel::append_new() {
  const auto& lines = session_->console();
  if (shown_ >= lines.size()) return;
  QTextCursor end(log_->document());
  end.movePosition(QTextCursor::End);
  // One click can print hundreds of steps. Outside an edit block, Qt lays out each line three times.
  end.beginEditBlock();
  QTextCursor command;
  for (; shown_ < lines.size(); ++shown_) {
    const ConsoleLine& line = lines[shown_];
    const LineLook look = look_of(line.kind);
    if (!log_->document()->isEmpty()) end.insertBlock();
    if (line.kind == ConsoleLine::Kind::Command) {
      shows_help_ = line.text == u"help";
      command = end;
      command.setKeepPositionOnInsert(true);
    }
    QTextCharFormat format;
    format.setForeground(theme_->color(look.sign_color));
    end.insertText(q(look.sign), format);
    format.setForeground(theme_->color(look.color));
    end.insertText(visible_text(line.text), format);
  }
  end.endEditBlock();
  fit();
  log_->to_end();
  if (shows_help_ && !command.isNull())
    log_->verticalScrollBar()->setValue(command.block().firstLineNumber());
}

}  // namespace orrery::gui
