// ArmedCrashBar says which crashes wait for their failpoint (sim/armed_crash.h), and offers to bring the member there
// or to cancel. It is hidden while none waits.
#pragma once

#include <vector>

#include <QWidget>

#include "gui/qt/session/session.h"
#include "sim/armed_crash.h"

namespace orrery::gui {

class ArmedCrashBar : public QWidget {
 public:
  ArmedCrashBar(Session* session, const Theme* theme, QWidget* parent);

 private:
  void refresh();
  QWidget* make_row(const sim::ArmedCrash& armed);
  void send_put(std::uint32_t member);

  Session* session_;
  const Theme* theme_;
  std::vector<sim::Action> shown_;  // the actions that armed them
  std::vector<QWidget*> rows_;
};

}  // namespace orrery::gui
