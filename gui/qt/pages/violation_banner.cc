#include "gui/qt/pages/violation_banner.h"

#include <algorithm>

#include <QTimer>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/save_dialog.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/pages/violation_script.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/qt_strings.h"
#include "platform/files.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr int kBannerSide = 88;  // as the sentence of the story line

}  // namespace

ViolationBanner::ViolationBanner(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      promise_(new WrappedLabel(theme, Face::Sentence, Color::Text, this)),
      witness_(new WrappedLabel(theme, Face::Body, Color::Text, this)),
      to_moment_(new Button(theme, Button::Kind::Plain, Icon::None, phrase("To the moment"), this)),
      shorter_(new Button(theme, Button::Kind::Plain, Icon::None, phrase("Make it shorter\u2026"),
                          this)),
      save_(new Button(theme, Button::Kind::Plain, Icon::None, phrase("Save as script\u2026"),
                       this)) {
  auto* column = new_column(this, 4, {kBannerSide, 12, 32, 12});
  add_all(column, {promise_, witness_});
  auto* acts = new_row(nullptr, 8, {0, 6, 0, 0});
  add_all(acts, {to_moment_, shorter_, save_});
  acts->addStretch();
  column->addLayout(acts);
  connect(to_moment_, &QAbstractButton::clicked, this, [this] { session_->jump(since_); });
  connect(shorter_, &QAbstractButton::clicked, this, [this] { ask_for_file(true); });
  connect(save_, &QAbstractButton::clicked, this, [this] { ask_for_file(false); });
  connect(session_, &Session::cursor_moved, this, &ViolationBanner::mark);
  connect(session_, &Session::lab_changed, this, &ViolationBanner::mark);
  hide();
  mark();
}

// Once for all signals of an act, and after what they changed has been painted.
void ViolationBanner::mark() {
  if (posted_) return;
  posted_ = true;
  QTimer::singleShot(0, this, [this] { look(); });
}

void ViolationBanner::look() {
  posted_ = false;
  if (session_->is_busy()) return;
  if (session_->lab().keeps_secret()) return hide();
  const std::vector<CheckLight>& lights = session_->checks();
  const auto broken = std::ranges::find_if(lights, [](const CheckLight& one) {
    return one.state == CheckLight::State::Broken && !one.invariant.empty();
  });
  if (broken == lights.end()) return hide();
  show_light(*broken);
}

void ViolationBanner::show_light(const CheckLight& light) {
  const narration::Sentence said =
      narration::violated_invariant({.invariant = light.invariant, .sentence = light.sentence});
  const bool is_new = !isVisible() || promise_->text() != q(said.text);
  since_ = light.since.value_or(session_->position());
  promise_->setText(q(said.text));
  witness_->setText(q(said.why));
  to_moment_->setVisible(since_ != session_->position());
  show();
  if (is_new) announce(promise_);
}

void ViolationBanner::ask_for_file(bool shorter) {
  ask_where_to_save(
      this, {phrase("Save as script"), u"broken-promise.crank"_s, phrase("Scripts (*.crank)")},
      [this, shorter](const QString& file) { save(file, shorter); });
}

bool ViolationBanner::save(const QString& file, bool shorter) {
  if (session_->is_busy()) return false;
  Result<ViolationScript> script = fail(Errc::Budget, "it was stopped");
  session_->work(phrase("The steps that break the promise are written down."),
                 [&](const ProgressCallback& progress_callback) {
                   script =
                       violation_script(session_->timeline(), since_, shorter, progress_callback);
                 });
  const Result<void> written =
      script ? platform::write_file(file.toStdString(), script->text) : fail(script.error());
  witness_->setText(written
                        ? phrase("%1 steps break it; they are in %2.").arg(q(script->steps), file)
                        : q(written.error().detail));
  return written.has_value();
}

void ViolationBanner::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme_->color(Color::RemovedTint));
  painter.fillRect(QRect(0, 0, 8, height()), theme_->color(Color::Bad));
  painter.fillRect(QRect(0, height() - 1, width(), 1), theme_->color(Color::Line));
  paint_icon(painter, Icon::Warn, square_at({52, height() / 2.0}, scaled(*theme_, 26)),
             theme_->color(Color::Bad), 2.2);
}

}  // namespace orrery::gui
