// TrafficView shows the message sequence diagram for a window of narrated steps around the cursor, highlighting the
// causes and effects of the current step. Buttons zoom in and out.
#pragma once

#include <QWidget>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/qt/timeline/overview.h"
#include "gui/scene/timeline/message_sequence_picture.h"

namespace orrery::gui {

class TrafficView : public BackgroundWidget {
  Q_OBJECT

 public:
  TrafficView(Session* session, const Theme* theme, QWidget* parent);

  PicturePanel* panel() { return panel_; }
  Button* back() { return back_; }
  Button* nearer() { return nearer_; }
  Button* farther() { return farther_; }
  Overview* overview() { return overview_; }

 Q_SIGNALS:
  void left();

 protected:
  // Handles zooming. Zooming out past the widest level returns to the cluster diagram.
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  Picture draw(const Scene& scene);
  void zoom(std::size_t told);

  Session* session_;
  std::size_t told_ = 16;
  Button* back_;
  Label* span_;
  Button* farther_;
  Button* nearer_;
  Overview* overview_;
  PicturePanel* panel_;
};

}  // namespace orrery::gui
