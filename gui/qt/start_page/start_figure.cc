#include "gui/qt/start_page/start_figure.h"

#include <algorithm>

#include <QSignalBlocker>

#include "base/assert.h"
#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/text_size.h"
#include "sim/world_lookups.h"
#include "start_figure_source.h"

namespace orrery::gui {
namespace {

constexpr int kEventMillis = 550;  // how long each event is shown
constexpr int kCaptionGap = 6;     // units: pixels

Figure open_start_figure() {
  auto figure = parse_figure("start.figure", kStartFigure).and_then(Figure::open);
  check(figure.has_value(), "the start page's figure plays");
  return std::move(*figure);
}

// The first sentence, which is bold, and the others.
std::pair<QString, QString> split_caption(const QString& caption) {
  const qsizetype end = caption.indexOf(QLatin1String(". "));
  if (end < 0) return {caption, {}};
  return {caption.left(end + 1), caption.mid(end + 2)};
}

// Every caption gets this height, so that the buttons below it stay under the pointer.
int tallest_caption(const FigureDefinition& figure, const Theme& theme, int width) {
  const auto height_of = [&](const QString& words, Face face) {
    return QFontMetrics(theme.font(face))
        .boundingRect(0, 0, width, 0, Qt::TextWordWrap, words)
        .height();
  };
  std::vector<FigureBlock> blocks = figure.controls;
  blocks.push_back(figure.start);
  int tallest = 0;
  for (const FigureBlock& block : blocks) {
    for (const FigureCaption& caption : block.captions) {
      const auto [lead, rest] = split_caption(q(caption.source.text));
      tallest = std::max(tallest, height_of(lead, Face::Name) + height_of(rest, Face::Lead));
    }
  }
  return tallest + kCaptionGap;
}

}  // namespace

StartFigure::StartFigure(const Theme* theme, QWidget* parent)
    : BackgroundWidget(theme, kBoard, parent),
      figure_(open_start_figure()),
      row_(new QBoxLayout(QBoxLayout::LeftToRight)),
      cluster_(new FigurePaneView(theme, this)),
      lead_(new WrappedLabel(theme, Face::Name, Color::Text, this)),
      rest_(new WrappedLabel(theme, Face::Lead, Color::Text, this)),
      why_(new Button(theme, Button::Kind::Link, Icon::None, {}, this)),
      play_(new Button(theme, Button::Kind::Plain, Icon::Play, phrase("Play"), this)),
      slider_(new RewindSlider(theme, this)) {
  auto* column = new_column(this, 4, {16, 8, 20, 10});
  row_->setSpacing(20);
  row_->addWidget(cluster_, 3);
  row_->addWidget(make_side(), 2);
  column->addLayout(row_, 1);
  column->addLayout(make_timeline());
  on_events(cluster_, {QEvent::Resize, QEvent::PaletteChange}, [this] { draw(false); });
  connect(cluster_, &FigurePaneView::item_clicked, this,
          [this](const scene::Item& item) { act([&] { return figure_.click(0, item); }); });
  timer_.setInterval(kEventMillis);
  connect(&timer_, &QTimer::timeout, this, &StartFigure::play_next);
  refresh();
}

QWidget* StartFigure::make_side() {
  auto* side = new QWidget(this);
  auto* column = new_column(side, 6, {0, 16, 0, 12});
  auto* caption = new QWidget(side);
  auto* sentences = new_column(caption, kCaptionGap);
  add_all(sentences, {lead_, rest_});
  sentences->addStretch();
  on_events(caption, {QEvent::Resize, QEvent::PaletteChange}, [this, caption] {
    caption->setMinimumHeight(tallest_caption(figure_.definition(), *theme_, caption->width()));
  });
  column->addWidget(caption, 1);
  auto* buttons = new QWidget(side);
  auto* flow = new Flow(buttons, 8, 8);
  for (const FigureControl& control : figure_.controls()) {
    buttons_.push_back(
        new Button(theme_, Button::Kind::Plain, Icon::None, q(control.label), buttons));
    connect(buttons_.back(), &QAbstractButton::clicked, this,
            [this, index = control.index] { act([&] { return figure_.use(index); }); });
    flow->addWidget(buttons_.back());
  }
  column->addWidget(buttons);
  auto* debugger = new Button(theme_, Button::Kind::Link, Icon::None,
                              phrase("Continue this run in the debugger"), side);
  connect(debugger, &QAbstractButton::clicked, this, &StartFigure::debugger_requested);
  connect(why_, &QAbstractButton::clicked, this, &StartFigure::why_requested);
  column->addWidget(why_, 0, Qt::AlignLeft);
  column->addWidget(debugger, 0, Qt::AlignLeft);
  return side;
}

QLayout* StartFigure::make_timeline() {
  auto* reset = new Button(theme_, Button::Kind::Link, Icon::Restart, phrase("Reset"), this);
  connect(reset, &QAbstractButton::clicked, this, [this] {
    set_playing(false);
    figure_.reset();
    refresh();
  });
  play_->set_bare(true);
  connect(play_, &QAbstractButton::clicked, this, [this] {
    set_playing(!timer_.isActive());
    if (timer_.isActive() && slider_->value() == slider_->maximum()) figure_.seek(stops_.front());
    refresh();
  });
  connect(slider_, &QSlider::valueChanged, this, [this](int stop) {
    set_playing(false);
    figure_.seek(stops_.at(static_cast<std::size_t>(stop)));
    refresh();
  });
  auto* row = new_row(nullptr, 12);
  row->addWidget(play_, 0, Qt::AlignBottom);
  row->addWidget(slider_, 1);
  row->addWidget(new Label(theme_, Face::Label, Color::Muted, this, phrase("Drag back to rewind")));
  row->addWidget(reset);
  return row;
}

void StartFigure::set_wide(bool is_wide) {
  row_->setDirection(is_wide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
  cluster_->setFixedHeight(whole(*theme_, figure_.definition().height));
}

void StartFigure::grow_by(int pixels) {
  constexpr double kLeastHeight = 200;  // units: pixels at 100 %
  cluster_->setFixedHeight(std::clamp(cluster_->maximumHeight() + pixels,
                                      whole(*theme_, kLeastHeight),
                                      whole(*theme_, figure_.definition().height)));
}

// The figure computes all consequences at once. Playing them means going back and revisiting each event.
void StartFigure::act(const std::function<Result<void>()>& action) {
  const std::size_t from = timeline().position();
  set_playing(false);
  if (const Result<void> done = action(); !done) return rest_->setText(q(done.error().detail));
  if (!is_animated_ || timeline().position() <= from) return refresh();
  stops_ = figure_.stops();
  figure_.seek(from);
  set_playing(true);
  play_next();
}

void StartFigure::set_playing(bool is_playing) {
  play_->set_label(is_playing ? Icon::Pause : Icon::Play,
                   is_playing ? phrase("Pause") : phrase("Play"));
  if (is_playing) return timer_.start();
  timer_.stop();
}

void StartFigure::play_next() {
  const std::vector<PlayedStop> played = figure_.playback(kEventMillis);
  const auto next =
      std::ranges::upper_bound(played, timeline().position(), {}, &PlayedStop::position);
  if (next != played.end()) {
    figure_.seek(next->position);
    timer_.setInterval(next->millis);
  }
  if (timeline().position() == stops_.back()) set_playing(false);
  refresh(is_animated_);
}

void StartFigure::hideEvent(QHideEvent* event) {
  set_playing(false);
  BackgroundWidget::hideEvent(event);
}

void StartFigure::refresh(bool moves) {
  draw(moves);
  show_caption();
  show_timeline();
  const std::uint32_t leader = sim::leader_number(timeline().world());
  why_->set_label(Icon::None, leader == 0 ? phrase("Why is there no leader?")
                                          : phrase("Why is n%1 the leader?").arg(leader));
  const std::vector<FigureControl> controls = figure_.controls();
  for (std::size_t i = 0; i < controls.size(); ++i) buttons_[i]->setEnabled(controls[i].is_offered);
}

void StartFigure::draw(bool moves) {
  figure_.set_height(cluster_->height() * 100.0 / theme_->scale());
  cluster_->show_picture(figure_.draw(cluster_->width(), theme_->metrics()).front().picture, moves);
}

void StartFigure::show_caption() {
  const auto [lead, rest] = split_caption(caption());
  lead_->setText(lead);
  rest_->setText(rest);
  if (!timer_.isActive()) announce(lead_);
}

void StartFigure::show_timeline() {
  stops_ = figure_.stops();
  const auto stop_of = [this](std::size_t position) {
    return static_cast<int>(std::ranges::lower_bound(stops_, position) - stops_.begin());
  };
  std::vector<RewindSlider::Mark> marks;
  for (const FigureMark& mark : figure_.marks()) {
    marks.push_back({stop_of(mark.position), q(mark.label), mark.is_fault});
  }
  const QSignalBlocker blocker(slider_);
  slider_->setRange(0, static_cast<int>(stops_.size()) - 1);
  slider_->setValue(stop_of(timeline().position()));
  slider_->set_marks(std::move(marks));
}

}  // namespace orrery::gui
