// ScenarioDriver connects the toolkit-free ScenarioPanels to Qt's event loop. It runs their work between repaints, and
// carries out the view actions of their two pictures.
#pragma once

#include <functional>

#include <QObject>
#include <QTimer>

#include "gui/qt/panels/picture_panel.h"

namespace orrery::gui {

class ScenarioDriver : public QObject {
 public:
  using ShowSource = std::function<void(const QString& place)>;

  ScenarioDriver(Session* session, const QList<PicturePanel*>& panels, ShowSource show_source,
                 QObject* parent);

 private:
  void apply(const std::string& action);
  void schedule();

  Session* session_;
  ShowSource show_source_;
  QTimer slice_;
};

}  // namespace orrery::gui
