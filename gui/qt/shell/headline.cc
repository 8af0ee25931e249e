#include "gui/qt/shell/headline.h"

#include <QMenu>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/paint/text_layout_cache.h"
#include "gui/qt/panels/refresh_coalescer.h"
#include "gui/qt/shell/tool_bar.h"
#include "gui/scene/source/source_workspace.h"
#include "gui/session/explainer.h"
#include "gui/session/figure/book.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// A QLabel that wraps finds its size by laying its text out at many widths, and a new size makes every page of the
// window do the same. These labels change at each step, and mostly have one line.
class HeadlineLabel : public WrappedLabel {
 public:
  using WrappedLabel::WrappedLabel;

  QSize minimumSizeHint() const override { return {1, fontMetrics().height()}; }
  QSize sizeHint() const override { return {kUsualWidth, fontMetrics().height()}; }
  int heightForWidth(int width) const override {
    const bool fits =
        !text().contains(u'\n') && TextLayoutCache::shared().width(font(), text()) + 2 < width;
    return fits ? fontMetrics().height() : WrappedLabel::heightForWidth(width);
  }

 private:
  static constexpr int kUsualWidth = 800;
};

}  // namespace

Headline::Headline(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      sentence_(new HeadlineLabel(theme, Face::BodyStrong, Color::Text, this)),
      evidence_(new Button(theme, Button::Kind::Link, Icon::None, {}, this)),
      moment_(new Button(theme, Button::Kind::Link, Icon::None, {}, this)),
      source_(new Button(theme, Button::Kind::Link, Icon::None, {}, this)),
      reason_(new HeadlineLabel(theme, Face::Label, Color::Muted, this)),
      outcomes_(
          new Button(theme, Button::Kind::Chip, Icon::None, phrase("What could go wrong?"), this)),
      why_(new Button(theme, Button::Kind::Chip, Icon::None, phrase("Why?"), this)),
      section_(new Button(theme, Button::Kind::Link, Icon::None, phrase("Book"), this)) {
  sentence_->setAccessibleName(phrase("last step"));
  // Two lines fit beside the buttons, so the panels stay where they are.
  auto* row = new_row(this, 12, {18, 0, 12, 1});
  auto* lines = new_column(nullptr);
  add_all(lines, {sentence_, reason_});
  row->addLayout(lines, 1);
  auto* buttons = new_row(nullptr, 8, {0, 3, 0, 3});
  for (std::size_t i = 0; i < offers_.size(); ++i) {
    offers_[i] = new Button(theme, Button::Kind::Link, Icon::None, {}, this);
    offers_[i]->set_compact(true);
    offers_[i]->hide();
    buttons->addWidget(offers_[i]);
    connect(offers_[i], &QAbstractButton::clicked, this, [this, i] {
      const std::vector<HeadlineOffer>& offers = session_->cursor_narration().offers;
      if (i < offers.size()) session_->attempt(q(offers[i].command));
    });
  }
  add_all(buttons, {evidence_, moment_, source_, section_, outcomes_, why_});
  row->addLayout(buttons);
  for (Button* link : {evidence_, moment_, source_, section_}) link->set_compact(true);
  evidence_->hide();
  connect(evidence_, &QAbstractButton::clicked, this, &Headline::evidence_requested);
  moment_->setToolTip(phrase("The panels show a later step. Go back to this one."));
  connect(moment_, &QAbstractButton::clicked, this,
          [this] { session_->jump(session_->cursor_narration().position); });
  on_events(sentence_, {QEvent::Resize}, [this] { fit(); });

  connect(source_, &QAbstractButton::clicked, this, &Headline::source_requested);
  section_->setToolTip(phrase("Read the section of the book that explains this step"));
  connect(section_, &QAbstractButton::clicked, this, [this] {
    Q_EMIT section_requested(
        q(std::string(section_about(session_->narrator().headline_source().path))));
  });
  outcomes_->setCheckable(true);
  connect(outcomes_, &QAbstractButton::clicked, this, &Headline::outcomes_requested);
  why_->setCheckable(true);
  connect(why_, &QAbstractButton::clicked, this, [this] {
    Q_EMIT why_requested();
    why_->setChecked(session_->explainer().is_open());
  });
  new RefreshCoalescer(
      this, session_,
      {&Session::cursor_moved, &Session::history_changed, &Session::explanation_changed},
      [this] { refresh(); });
}

void Headline::refresh() {
  const narration::Sentence& sentence = session_->cursor_narration().telling.sentence;
  const bool is_new = q(sentence.text) != sentence_->text();
  if (std::exchange(tone_, sentence.tone) != sentence.tone) update();
  sentence_->setText(q(sentence.text));
  sentence_->setToolTip(u"<p>%1</p><p>%2</p>"_s.arg(q(sentence.text).toHtmlEscaped(),
                                                    q(sentence.why).toHtmlEscaped()));
  const bool is_by_phase = session_->detail() == StepGranularity::Engineer;

  reason_->setText(is_by_phase ? QString() : q(sentence.why));
  reason_->setToolTip(sentence_->toolTip());
  const std::vector<HeadlineOffer>& offers = session_->cursor_narration().offers;
  for (std::size_t i = 0; i < offers_.size(); ++i) {
    if (i < offers.size()) offers_[i]->set_label(Icon::None, q(offers[i].label));
    offers_[i]->setVisible(i < offers.size());
  }
  why_->setChecked(session_->explainer().is_open());
  outcomes_->setChecked(session_->scenario_panels().shows_map() && !why_->isChecked());
  moment_->set_label(Icon::None, q(session_->narrator().headline_moment()));
  moment_->setVisible(!moment_->text().isEmpty());
  fit();
  if (is_new && isVisible()) announce(sentence_);

  const scene::SourceLink link = session_->narrator().headline_source();
  source_->setVisible(!link.text.empty());
  source_->set_label(Icon::None, q(session_->narrator().headline_source_label(link)));
  source_->setToolTip(q(link.tooltip));
  section_->setVisible(!section_about(link.path).empty() && width() >= whole(*theme_, 760));
}

void Headline::offer_evidence(const QString& label) {
  evidence_->set_label(Icon::None, label);
  evidence_->setVisible(!label.isEmpty());
}

// In a narrow window, or if it wraps, the sentence needs all the room. Its tooltip has the reason.
void Headline::fit() {
  const bool is_wide = width() >= whole(*theme_, 760);
  outcomes_->setVisible(width() >= whole(*theme_, 1000) &&
                        session_->scenario_panels().is_offered() &&
                        session_->world().config().program.empty());
  const int line = sentence_->fontMetrics().height();
  const bool wraps = sentence_->heightForWidth(sentence_->width()) > line * 3 / 2;
  reason_->setVisible(is_wide && !wraps && !reason_->text().isEmpty());
}

void Headline::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme_->color(Color::Card));
  painter.fillRect(QRect(0, height() - 1, width(), 1), theme_->color(Color::Line));
  if (tone_ == narration::Tone::Lost)
    painter.fillRect(QRect(0, 0, 5, height()), theme_->color(Color::Bad));
}

}  // namespace orrery::gui
