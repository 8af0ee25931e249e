#include "gui/qt/timeline/message_sequence_view.h"

#include <algorithm>

#include <QWheelEvent>

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kLeastTold = 4;
constexpr std::size_t kMostTold = 128;

}  // namespace

TrafficView::TrafficView(Session* session, const Theme* theme, QWidget* parent)
    : BackgroundWidget(theme, {Color::Card}, parent),
      session_(session),
      back_(new Button(theme, Button::Kind::Plain, Icon::Back, phrase("Cluster"), this)),
      span_(new Label(theme, Face::Body, Color::Muted, this)),
      farther_(new Button(theme, Button::Kind::Plain, Icon::Minus, phrase("More steps"), this)),
      nearer_(new Button(theme, Button::Kind::Plain, Icon::Plus, phrase("Fewer steps"), this)),
      overview_(new Overview(session, theme, this)),
      panel_(new PicturePanel(
          session, theme, [this](const Session&, const Scene& scene) { return draw(scene); },
          PicturePanel::Follow::Nothing, this)) {
  auto* title = new Label(theme, Face::Name, Color::Text, this, phrase("Messages over time"));
  panel_->setAccessibleName(title->text());
  auto* column = new_column(this, 12, {32, 12, 32, 12});
  auto* head = new_row(nullptr, 12);
  add_all(head, {back_, title});
  head->addStretch();
  add_all(head, {span_, farther_, nearer_});
  column->addLayout(head);
  column->addWidget(overview_);
  column->addWidget(panel_, 1);
  panel_->viewport()->installEventFilter(this);
  overview_->installEventFilter(this);
  farther_->set_bare(true);
  nearer_->set_bare(true);
  connect(back_, &QAbstractButton::clicked, this, &TrafficView::left);
  connect(farther_, &QAbstractButton::clicked, this, [this] { zoom(told_ * 2); });
  connect(nearer_, &QAbstractButton::clicked, this, [this] { zoom(told_ / 2); });
}

bool TrafficView::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() != QEvent::Wheel) return QWidget::eventFilter(watched, event);
  const int turned = static_cast<QWheelEvent*>(event)->angleDelta().y();
  if (turned > 0) zoom(told_ / 2);
  if (turned < 0 && told_ == kMostTold) {
    Q_EMIT left();
  } else if (turned < 0) {
    zoom(told_ * 2);
  }
  return true;
}

void TrafficView::zoom(std::size_t told) {
  told_ = std::clamp(told, kLeastTold, kMostTold);
  farther_->setEnabled(told_ < kMostTold);
  nearer_->setEnabled(told_ > kLeastTold);
  panel_->stale();
}

Picture TrafficView::draw(const Scene& scene) {
  const sim::Timeline& timeline = session_->timeline();
  const StepRange span = stretch_around(session_->branch_summary(), timeline.position(), told_);
  span_->setText(
      phrase("%1 of %2 steps").arg(span.to - span.from).arg(branch_of(timeline).length()));
  overview_->show_stretch(span);
  const CursorNarration& told = session_->told();
  const bool is_told = told.position == timeline.position();
  return draw_traffic(traffic_between(timeline, span.from, span.to), timeline.position(), scene,
                      is_told ? told.telling.said.tone : narration::Tone::Neutral);
}

}  // namespace orrery::gui
