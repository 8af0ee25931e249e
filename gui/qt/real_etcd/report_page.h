// ReportPage shows a report of etcd's robustness tests: the verdict, the outcome of each check, and the timeline. It
// steps through the violations, and zooms in on each.
#pragma once

#include <memory>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/panels/picture_panel.h"
#include "real_etcd/robustness/report_check.h"

namespace orrery::gui {

class ReportPage : public BackgroundWidget {
  Q_OBJECT

 public:
  ReportPage(Session* session, const Theme* theme, QWidget* parent);

  // Starts with the whole timeline, and selects the first violation. `has_cluster` is false if none of the report's
  // members runs in the simulator.
  void show_report(std::shared_ptr<const robustness::CheckedReport> report, bool has_cluster);
  // Zooms in on the next violation.
  void show_next();

  PicturePanel* panel() { return panel_; }
  Button* cluster() { return cluster_; }
  QString verdict() const { return verdict_->text(); }
  QString checks() const { return checks_->text(); }
  // The description of the selected item.
  QString text() const { return text_label_->text(); }

 Q_SIGNALS:
  // The user asked to see the members in the simulator.
  void cluster_requested();

 private:
  void lay_out();
  void set_length(double length);
  void zoom(double by);
  void describe(int item);
  void drop_moving_selection();

  std::shared_ptr<const robustness::CheckedReport> report_;
  int violations_ = 0;
  int shown_ = -1;     // the violation that was zoomed in on last
  double length_ = 0;  // ReportFrame's; 0 = the whole report fits
  Label* title_;
  Label* verdict_;
  Label* checks_;
  Button* cluster_;
  Button* next_;
  Button* zoom_out_;
  Button* zoom_in_;
  PicturePanel* panel_;
  Label* text_label_;
};

}  // namespace orrery::gui
