#include "gui/qt/pages/violation_banner.h"

#include <QTimer>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/save_dialog.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/queries/program_lights.h"
#include "gui/session/explainer.h"
#include "gui/session/violation_actions.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

ViolationBanner::ViolationBanner(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      promise_(new WrappedLabel(theme, Face::LabelStrong, Color::Text, this)),
      witness_(new WrappedLabel(theme, Face::Label, Color::Text, this)),
      to_moment_(
          new Button(theme, Button::Kind::Chip, Icon::None, phrase("Go to where it began"), this)),
      shorter_(new Button(theme, Button::Kind::Chip, Icon::None, phrase("Shrink"), this)),
      save_(
          new Button(theme, Button::Kind::Chip, Icon::None, phrase("Save as script\u2026"), this)),
      rerun_(
          new Button(theme, Button::Kind::Chip, Icon::None, phrase("Replay with my edits"), this)) {
  auto* row = new_row(this, 8, {18, 4, 12, 4});
  auto* texts = new_column(nullptr, 2);
  add_all(texts, {promise_, witness_});
  row->addLayout(texts, 1);
  add_all(row, {to_moment_, shorter_, save_, rerun_});
  shorter_->setToolTip(phrase("Open the fewest lines that still do this harm, beside this run"));
  connect(to_moment_, &QAbstractButton::clicked, this,
          [this] { session_->go_to_violation(since_); });
  connect(shorter_, &QAbstractButton::clicked, this, &ViolationBanner::shrink);
  connect(save_, &QAbstractButton::clicked, this, &ViolationBanner::ask_for_file);
  connect(rerun_, &QAbstractButton::clicked, this, [this] { session_->execute(u"rerun"_s); });
  for (const auto signal :
       {&Session::cursor_moved, &Session::history_changed, &Session::console_changed,
        &Session::lab_changed, &Session::explanation_changed}) {
    connect(session_, signal, this, &ViolationBanner::mark);
  }
  hide();
  mark();
}

// Coalesces the signals of one action, and checks after the repaint.
void ViolationBanner::mark() {
  if (posted_) return;
  posted_ = true;
  QTimer::singleShot(0, this, [this] { look(); });
}

void ViolationBanner::look() {
  posted_ = false;
  if (session_->is_changing_run()) return;
  if (session_->lab().keeps_secret() || session_->explainer().explains_violation()) return hide();
  // The earliest violation is shown, because later ones are usually its consequences.
  const std::size_t now = session_->position();
  const CheckStatus* earliest = nullptr;
  for (const CheckStatus& one : session_->checks()) {
    if (one.state != CheckStatus::State::Broken || one.invariant.empty()) continue;
    if (earliest == nullptr || one.since.value_or(now) < earliest->since.value_or(now)) {
      earliest = &one;
    }
  }
  if (earliest == nullptr) return hide();
  show_status(*earliest);
}

void ViolationBanner::show_status(const CheckStatus& status) {
  const narration::Sentence sentence = scene::violation_sentence(status, session_->world());
  const bool is_new = !isVisible() || promise_->text() != q(sentence.text);
  since_ = status.since.value_or(session_->position());
  promise_->setText(q(sentence.text));
  witness_->setText(q(sentence.why));
  to_moment_->setVisible(since_ != session_->position());
  // Only `orrery fuzz` and the grader shrink the runs of a student's code.
  const sim::WorldConfig& config = session_->world().config();
  const bool has_program = !config.program.empty() || config.function != nullptr;
  shorter_->setVisible(!has_program);
  save_->setVisible(!has_program);
  rerun_->setVisible(has_program);
  show();
  if (is_new) announce(promise_);
}

void ViolationBanner::shrink() {
  if (session_->is_busy()) return;
  if (const Result<void> opened = open_shrunk_run(*session_); !opened)
    witness_->setText(q(opened.error().detail));
}

void ViolationBanner::ask_for_file() {
  ask_where_to_save(this,
                    {phrase("Save as script"), u"violation.crank"_s, phrase("Scripts (*.crank)")},
                    [this](const QString& file) { save(file); });
}

bool ViolationBanner::save(const QString& file) {
  if (session_->is_busy()) return false;
  const Result<void> written =
      chosen_output(file).and_then([&](const platform::OutputFile& output) {
        return write_violation_script(*session_, output);
      });
  witness_->setText(written
                        ? phrase("A script that expects the violation was saved in %1.").arg(file)
                        : q(written.error().detail));
  return written.has_value();
}

void ViolationBanner::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme_->color(Color::RemovedTint));
  painter.fillRect(QRect(0, 0, 5, height()), theme_->color(Color::Bad));
  painter.fillRect(QRect(0, height() - 1, width(), 1), theme_->color(Color::Line));
}

}  // namespace orrery::gui
