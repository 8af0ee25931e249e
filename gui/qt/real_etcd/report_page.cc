#include "gui/qt/real_etcd/report_page.h"

#include <algorithm>
#include <map>
#include <utility>

#include <QScrollBar>

#include "base/text.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/real_etcd/report_picture.h"
#include "real_etcd/robustness/report_text.h"

namespace orrery::gui {
namespace {

// Keeps the picture's width within the range of a scroll bar.
constexpr double kLongestReportAxis = 1e8;

QString outcomes_of(const robustness::CheckedReport& report) {
  using robustness::CheckOutcome;
  QStringList parts;
  for (const auto& [outcome, heading] :
       {std::pair(CheckOutcome::Violated, "Violated: %1."),
        std::pair(CheckOutcome::Passed, "Passed: %1."),
        std::pair(CheckOutcome::NothingToCheck, "Nothing to check: %1.")}) {
    const std::string names = robustness::checks_with(report, outcome);
    if (!names.empty()) parts << phrase(heading).arg(q(names));
  }
  std::map<std::string, std::vector<std::string>> incomplete;  // by reason
  for (const robustness::ReportCheck& check : report.checks) {
    if (check.outcome == CheckOutcome::Incomplete) incomplete[check.detail].push_back(check.name);
  }
  for (const auto& [reason, names] : incomplete) {
    parts << phrase("Incomplete: %1 (%2).").arg(q(orrery::joined(names, ", ")), q(reason));
  }
  for (const auto* unread : {&report.history.unread_operations, &report.history.unread_watches}) {
    if (!unread->empty()) parts << phrase("Could not read %1.").arg(q(unread->front()));
  }
  return parts.join(u' ');
}

}  // namespace

ReportPage::ReportPage(Session* session, const Theme* theme, QWidget* parent)
    : BackgroundWidget(theme, {Color::Card}, parent),
      title_(new ElidedLabel(theme, Face::Name, Color::Text, this)),
      verdict_(new WrappedLabel(theme, Face::BodyStrong, Color::Text, this)),
      checks_(new WrappedLabel(theme, Face::Body, Color::Muted, this)),
      cluster_(
          new Button(theme, Button::Kind::Plain, Icon::None, phrase("Show the cluster"), this)),
      next_(new Button(theme, Button::Kind::Primary, Icon::Forward, {}, this)),
      zoom_out_(new Button(theme, Button::Kind::Plain, Icon::Minus, phrase("Zoom out"), this)),
      zoom_in_(new Button(theme, Button::Kind::Plain, Icon::Plus, phrase("Zoom in"), this)),
      panel_(new PicturePanel(
          session, theme,
          [this](const Session&, const Scene& view) {
            if (!report_) return Picture();
            return scene::draw_report(*report_, {.metrics = view.metrics,
                                                 .viewport_size = view.viewport_size,
                                                 .visible = view.visible,
                                                 .length = length_});
          },
          this)),
      text_label_(new WrappedLabel(theme, Face::Body, Color::Text, this)) {
  lay_out();
  title_->setText(phrase("No robustness test report is open. Use File > Open to choose one."));
  next_->hide();
  connect(cluster_, &QAbstractButton::clicked, this, &ReportPage::cluster_requested);
  connect(next_, &QAbstractButton::clicked, this, &ReportPage::show_next);
  connect(zoom_out_, &QAbstractButton::clicked, this, [this] { zoom(0.25); });
  connect(zoom_in_, &QAbstractButton::clicked, this, [this] { zoom(4); });
  connect(panel_, &PicturePanel::chosen, this, &ReportPage::describe);
  for (QScrollBar* bar : {panel_->horizontalScrollBar(), panel_->verticalScrollBar()}) {
    connect(bar, &QScrollBar::valueChanged, this, &ReportPage::drop_moving_selection);
  }
}

void ReportPage::lay_out() {
  panel_->setAccessibleName(phrase("the timeline of the report"));
  zoom_out_->set_bare(true);
  zoom_in_->set_bare(true);
  auto* column = new_column(this, 8, {32, 16, 32, 16});
  auto* head = new_row(nullptr, 12);
  head->addWidget(title_, 1);
  add_all(head, {cluster_, next_, zoom_out_, zoom_in_});
  column->addLayout(head);
  add_all(column, {verdict_, checks_});
  column->addWidget(panel_, 1);
  column->addWidget(text_label_);
}

void ReportPage::show_report(std::shared_ptr<const robustness::CheckedReport> report,
                             bool has_cluster) {
  report_ = std::move(report);
  violations_ = static_cast<int>(scene::violation_count(*report_));
  shown_ = -1;
  // The tests name a report's folder after a timestamp, and its parent after the scenario.
  title_->setText(q(report_->name).section(u'/', -2, -1, QString::SectionSkipEmpty));
  verdict_->setText(q(robustness::headline_of(*report_)));
  checks_->setText(outcomes_of(*report_));
  cluster_->setVisible(has_cluster);
  next_->setVisible(violations_ > 0);
  next_->set_label(Icon::Forward, violations_ == 1
                                      ? phrase("Go to the violation")
                                      : phrase("Next of %1 violations").arg(violations_));
  set_length(0);
  panel_->choose(violations_ > 0 ? 0 : -1);
}

void ReportPage::show_next() {
  constexpr double kShownTime = 100e6;  // enough for the concurrent requests. units: nanoseconds
  if (violations_ == 0) return;
  shown_ = (shown_ + 1) % violations_;
  const double screens = static_cast<double>(report_->timeline.end) / kShownTime;
  set_length(std::max(length_, screens * panel_->viewport()->width()));
  panel_->choose(shown_);
  const Rect area = panel_->picture().items[static_cast<std::size_t>(shown_)].area;
  const QSize viewport_size = panel_->viewport()->size();
  panel_->horizontalScrollBar()->setValue(
      static_cast<int>(area.right() - viewport_size.width() * 0.7));
  panel_->verticalScrollBar()->setValue(
      static_cast<int>(area.bottom() - viewport_size.height() * 0.8));
}

void ReportPage::zoom(double by) {
  set_length(by * (length_ == 0 ? panel_->viewport()->width() : length_));
}

// Keeps the center of the view in place.
void ReportPage::set_length(double length) {
  drop_moving_selection();
  QScrollBar* bar = panel_->horizontalScrollBar();
  const double half = panel_->viewport()->width() / 2.0;
  const double middle = (bar->value() + half) / std::max(panel_->picture().size.width(), 1.0);
  length_ = length <= 2 * half ? 0 : std::min(length, kLongestReportAxis);
  panel_->stale();
  const double width = panel_->picture().size.width();
  bar->setValue(static_cast<int>(middle * width - half));
  zoom_out_->setEnabled(length_ > 0);
  zoom_in_->setEnabled(length_ < kLongestReportAxis);
}

void ReportPage::describe(int item) {
  text_label_->setText(q(item < 0 ? scene::report_legend()
                                  : panel_->picture().items[static_cast<std::size_t>(item)].name));
}

// Only violations keep their item numbers when the view moves.
void ReportPage::drop_moving_selection() {
  if (panel_->focused_item() >= violations_) panel_->choose(-1);
}

}  // namespace orrery::gui
