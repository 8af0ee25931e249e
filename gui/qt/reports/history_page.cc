#include "gui/qt/reports/history_page.h"

#include <algorithm>
#include <utility>

#include <QFile>
#include <QFileInfo>
#include <QScrollBar>

#include "gui/qt/paint/qt_strings.h"
#include "platform/files.h"
#include "script/language/text/encoding.h"

namespace orrery::gui {
namespace {

constexpr double kWidestMoment = 160;  // units: pixels

}  // namespace

bool holds_history(const QString& path) {
  QFile file(path);
  if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly)) return false;
  const QByteArray bytes = file.read(qint64{64} * 1024);
  return looks_like_history({bytes.data(), static_cast<std::size_t>(bytes.size())});
}

HistoryPage::HistoryPage(Session* session, const Theme* theme, QWidget* parent)
    : BackgroundWidget(theme, {Color::Card}, parent),
      session_(session),
      back_(new Button(theme, Button::Kind::Plain, Icon::Back, phrase("Back"), this)),
      title_(new Label(theme, Face::Name, Color::Text, this)),
      verdict_(new WrappedLabel(theme, Face::Body, Color::Text, this)),
      next_(new Button(theme, Button::Kind::Primary, Icon::Forward, {}, this)),
      zoom_out_(new Button(theme, Button::Kind::Plain, Icon::Minus, phrase("Zoom out"), this)),
      zoom_in_(new Button(theme, Button::Kind::Plain, Icon::Plus, phrase("Zoom in"), this)),
      panel_(new PicturePanel(
          session, theme,
          [this](const Session&, const Scene& scene) {
            return draw_history(plan_, {.metrics = scene.metrics,
                                        .viewport_size = scene.viewport_size,
                                        .visible = scene.visible,
                                        .moment = moment_});
          },
          this)),
      text_label_(new WrappedLabel(theme, Face::Body, Color::Muted, this)) {
  lay_out();
  show_plan({});
  title_->setText(phrase("No client history is open. Use File > Open to choose one."));
  connect(back_, &QAbstractButton::clicked, this, &HistoryPage::left);
  connect(next_, &QAbstractButton::clicked, this, &HistoryPage::show_next);
  connect(zoom_out_, &QAbstractButton::clicked, this, [this] { zoom(0.5); });
  connect(zoom_in_, &QAbstractButton::clicked, this, [this] { zoom(2); });
  connect(panel_, &PicturePanel::chosen, this, &HistoryPage::look_at);
}

void HistoryPage::lay_out() {
  panel_->setAccessibleName(phrase("each client's requests and responses"));
  auto* column = new_column(this, 12, {32, 16, 32, 16});
  auto* head = new_row(nullptr, 12);
  head->addWidget(back_);
  head->addWidget(title_);
  head->addStretch();
  add_all(head, {next_, zoom_out_, zoom_in_});
  zoom_out_->set_bare(true);
  zoom_in_->set_bare(true);
  column->addLayout(head);
  column->addWidget(verdict_);
  column->addWidget(panel_, 1);
  column->addWidget(text_label_);
}

Result<void> HistoryPage::open(const QString& file) {
  const auto bytes = platform::read_file(file.toStdString());
  if (!bytes) return fail(bytes.error());
  auto history = linearizability::read_history(file.toStdString(), script::utf8_text(*bytes));
  if (!history) return fail(history.error());
  history_ = std::move(*history);
  name_ = QFileInfo(file).fileName();
  title_->setText(name_);
  moment_ = readable_moment(theme_->metrics());
  show_plan({});
  verdict_->setText(phrase("Checking the history for linearizability."));
  return {};
}

void HistoryPage::check_history() {
  linearizability::HistoryVerdict verdict;
  session_->work(phrase("Checking the history for linearizability."),
                 [&](const ProgressCallback& progress_callback) {
                   const auto go_on = [&] { return progress_callback.lasts(0, 0); };
                   verdict = linearizability::check_history(history_, {.go_on = go_on});
                 });
  show_plan(std::move(verdict));
  verdict_->setText(q(linearizability::to_text(plan_.verdict)));
  if (!plan_.order_violations.empty()) show_next();
}

void HistoryPage::show_plan(linearizability::HistoryVerdict verdict) {
  plan_ = plan_history(history_, std::move(verdict));
  shown_ = -1;
  next_->setVisible(!plan_.order_violations.empty());
  next_->set_label(Icon::Forward,
                   plan_.order_violations.size() == 1
                       ? phrase("Go to the violation")
                       : phrase("Next of %1 violations").arg(plan_.order_violations.size()));
  text_label_->setText(q(history_legend()));
  panel_->stale();
}

void HistoryPage::show_next() {
  const auto count = static_cast<int>(plan_.operations.size());
  for (int i = 1; i <= count; ++i) {
    const int at = (shown_ + i) % count;
    if (plan_.operations[static_cast<std::size_t>(at)].order_violation < 0) continue;
    panel_->choose(at);
    return;
  }
}

// Scrolls the operation and its predecessors into view.
void HistoryPage::look_at(int item) {
  if (item < 0) {
    text_label_->setText(q(history_legend()));
    return;
  }
  shown_ = item;
  text_label_->setText(
      q(describe_operation(plan_, plan_.operations[static_cast<std::size_t>(item)]) + '\n' +
        history_legend()));
  const QRectF area = q(panel_->picture().items[static_cast<std::size_t>(item)].area);
  const auto bring = [](QScrollBar* bar, double from, double to, double before) {
    const double page_size = bar->pageStep();
    if (from >= bar->value() + before / 2 && std::min(to, from + 40) <= bar->value() + page_size)
      return;
    bar->setValue(static_cast<int>(from - before));
  };
  const QSize viewport_size = panel_->viewport()->size();
  bring(panel_->horizontalScrollBar(), area.left(), area.right(), viewport_size.width() / 2.0);
  bring(panel_->verticalScrollBar(), area.top(), area.bottom() + 2 * area.height(),
        viewport_size.height() / 3.0);
}

// Zooms around the center of the view.
void HistoryPage::zoom(double by) {
  QScrollBar* bar = panel_->horizontalScrollBar();
  const double before = panel_->picture().size.width();
  const double page_size = panel_->viewport()->width();
  const double middle = bar->value() + page_size / 2;
  const double now =
      moment_ == 0 ? page_size / static_cast<double>(plan_.lines.size() + 1) : moment_;
  moment_ = std::min(now * by, kWidestMoment);
  // Zooming out stops once everything is visible.
  if (by < 1 && before <= page_size) moment_ = 0;
  panel_->stale();
  const double after = panel_->picture().size.width();
  if (after <= page_size) moment_ = 0;
  bar->setValue(static_cast<int>(middle * after / before - page_size / 2));
  panel_->stale();
  zoom_out_->setEnabled(moment_ != 0);
  zoom_in_->setEnabled(moment_ < kWidestMoment);
}

Picture HistoryPage::whole() const {
  // No picture file takes more.
  constexpr double kWidest = 30'000;
  const Metrics metrics = theme_->metrics();
  const auto moments = static_cast<double>(plan_.lines.size() + 1);
  HistoryFrame frame{.metrics = metrics,
                     .moment = std::min(readable_moment(metrics), kWidest / moments),
                     .title = name_.toStdString()};
  // Once for its size.
  frame.visible = Rect(Point(), draw_history(plan_, frame).size);
  return draw_history(plan_, frame);
}

}  // namespace orrery::gui
