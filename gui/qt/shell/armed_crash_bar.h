// ArmedCrashBar says which crashes wait for their failpoint (sim/armed_crash.h), and offers to bring the member there
// or to cancel. It is hidden while none waits.
#pragma once

#include <vector>

#include <QWidget>

#include "gui/qt/session/session.h"
#include "gui/session/armed_crash_offers.h"

namespace orrery::gui {

class ArmedCrashBar : public QWidget {
 public:
  ArmedCrashBar(Session* session, const Theme* theme, QWidget* parent);

 private:
  void refresh();
  QWidget* make_row(const ArmedCrashOffer& offer);

  Session* session_;
  const Theme* theme_;
  std::vector<ArmedCrashOffer> shown_;
  std::vector<QWidget*> rows_;
};

}  // namespace orrery::gui
