#include "gui/qt/pages/step_summary_line.h"

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/refresh_coalescer.h"
#include "gui/scene/source/source_workspace.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

SentenceLine::SentenceLine(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      sentence_(new ElidedLabel(theme, Face::BodyStrong, Color::Text, this)),
      source_(new Button(theme, Button::Kind::Link, Icon::None, {}, this)),
      why_(new Button(theme, Button::Kind::Chip, Icon::None, phrase("Why?"), this)) {
  sentence_->setAccessibleName(phrase("last step"));
  source_->set_compact(true);
  auto* row = new_row(this, 12, {18, 3, 12, 4});
  add_all(row, {sentence_, source_});
  row->addStretch();
  row->addWidget(why_);
  connect(source_, &QAbstractButton::clicked, this, &SentenceLine::source_wanted);
  connect(why_, &QAbstractButton::clicked, this, &SentenceLine::why_wanted);
  new RefreshCoalescer(this, session_, {&Session::cursor_moved}, [this] { refresh(); });
}

void SentenceLine::refresh() {
  const narration::Sentence& said = session_->told().telling.said;
  const bool is_new = q(said.text) != sentence_->text();
  if (std::exchange(tone_, said.tone) != said.tone) update();
  sentence_->setText(q(said.text));
  sentence_->setToolTip(
      u"<p>%1</p><p>%2</p>"_s.arg(q(said.text).toHtmlEscaped(), q(said.why).toHtmlEscaped()));
  if (is_new && isVisible()) announce(sentence_);

  if (session_->is_busy()) return;
  const scene::SourceLink link = scene::source_link(session_->interpreter());
  source_->setVisible(!link.text.empty());
  source_->set_words(Icon::None, q(link.text));
  source_->setToolTip(q(link.tooltip));
}

void SentenceLine::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme_->color(Color::Card));
  painter.fillRect(QRect(0, height() - 1, width(), 1), theme_->color(Color::Line));
  const Color bar = tone_ == narration::Tone::Lost   ? Color::Bad
                    : tone_ == narration::Tone::Safe ? Color::Good
                                                     : Color::Accent;
  painter.fillRect(QRect(0, 0, 5, height()), theme_->color(bar));
}

}  // namespace orrery::gui
