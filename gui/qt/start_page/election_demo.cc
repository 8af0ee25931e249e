#include "gui/qt/start_page/election_demo.h"

#include <algorithm>

#include <QPainter>

#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/painter.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/cluster/votes.h"
#include "gui/scene/views/views.h"

namespace orrery::gui {
namespace {

constexpr int kFrame = 100;           // during an election. units: milliseconds
constexpr int kSlowFrame = 250;       // while there is a leader and little moves
constexpr double kVotesBeside = 232;  // what the votes need beside the members
constexpr double kNarrow = 660;       // below this width, the votes go under the members
constexpr double kStageHeight = 272;
constexpr double kMargin = 28;

}  // namespace

Election::Election(const Theme* theme, QWidget* parent) : QWidget(parent), theme_(theme) {
  setAccessibleName(phrase("a live election"));
  setAccessibleDescription(q(show_.sentence()));
  QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Expanding);
  policy.setHeightForWidth(true);
  setSizePolicy(policy);
  timer_.setInterval(kFrame);
  connect(&timer_, &QTimer::timeout, this, [this] {
    go_on(timer_.interval());
    timer_.setInterval(show_.ballot().won ? kSlowFrame : kFrame);
  });
}

void Election::go_on(int millis) {
  const QString before = q(show_.sentence());
  show_.go_on(millis);
  update();
  if (q(show_.sentence()) == before) return;
  setAccessibleDescription(q(show_.sentence()));
  Q_EMIT narrated(q(show_.sentence()));
}

void Election::set_playing(bool playing) {
  plays_ = playing;
  if (plays_ && isVisible()) {
    timer_.start();
  } else {
    timer_.stop();
  }
}

void Election::showEvent(QShowEvent* event) {
  QWidget::showEvent(event);
  if (plays_) timer_.start();
}

void Election::hideEvent(QHideEvent* event) {
  timer_.stop();
  QWidget::hideEvent(event);
}

// -- sizes

bool Election::is_narrow(int width) const {
  return width < scaled(*theme_, kNarrow);
}

int Election::heightForWidth(int width) const {
  const double below = is_narrow(width) ? votes_height(theme_->metrics()) + kMargin : 0;
  return static_cast<int>(scaled(*theme_, kStageHeight) + below);
}

QSize Election::minimumSizeHint() const {
  return {whole(*theme_, 420), whole(*theme_, kStageHeight)};
}

QSize Election::sizeHint() const {
  const int width = whole(*theme_, 806);
  return {width, heightForWidth(width)};
}

// -- painting

void Election::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  const QRectF all(rect());
  if (is_narrow(width())) {
    const double below = votes_height(theme_->metrics());
    paint_stage(painter, all.adjusted(0, 0, 0, -below - kMargin / 2));
    return paint_votes(painter, all.adjusted(kMargin, all.height() - below, -kMargin, 0));
  }
  const double left = all.width() - scaled(*theme_, kVotesBeside) - kMargin;
  paint_stage(painter, all.adjusted(0, 0, left - all.width(), 0));
  painter.fillRect(QRectF(left, kMargin, 1, all.height() - 2 * kMargin),
                   theme_->color(Color::Line));
  paint_votes(painter, QRectF(left + kMargin, kMargin, all.width() - left - 1.5 * kMargin,
                              all.height() - 2 * kMargin));
}

void Election::paint_stage(QPainter& painter, const QRectF& bounds) const {
  const sim::World& world = show_.world();
  const Scene scene{.now = world,
                    .before = world,
                    .metrics = theme_->metrics(),
                    .viewport_size = plain(bounds.size())};
  const Picture picture = draw_cluster(scene);
  paint(painter, picture, *theme_, QRectF(QPointF(), q(picture.size)));
}

void Election::paint_votes(QPainter& painter, const QRectF& bounds) const {
  const VotesPlace place =
      is_narrow(width()) ? VotesPlace::BelowMembers : VotesPlace::BesideMembers;
  painter.save();
  painter.translate(bounds.topLeft());
  const Picture picture =
      draw_votes(show_.ballot(), theme_->metrics(), plain(bounds.size()), place);
  paint(painter, picture, *theme_, QRectF(QPointF(), bounds.size()));
  painter.restore();
}

}  // namespace orrery::gui
