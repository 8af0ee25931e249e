// WhyDriver connects the toolkit-free Explainer to Qt's event loop. It runs the tests of causes between repaints, plays
// the links, and carries out the "why" actions of the pictures that it is given.
#pragma once

#include <QObject>
#include <QTimer>

#include "gui/qt/panels/picture_panel.h"

namespace orrery::gui {

class WhyDriver : public QObject {
 public:
  // `panel` is the Why? panel, which shows the progress.
  WhyDriver(Session* session, PicturePanel* panel, QObject* parent);

  void take_actions_of(PicturePanel* panel);

 private:
  void apply(const std::string& action);
  void schedule();

  Session* session_;
  QTimer slice_;
  QTimer playback_;
};

}  // namespace orrery::gui
