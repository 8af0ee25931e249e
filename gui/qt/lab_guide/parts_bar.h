// PartsBar shows a lab's parts in a row as done, current or upcoming. Clicking a part starts it again.
#pragma once

#include <vector>

#include <QAbstractButton>
#include <QHBoxLayout>
#include <QWidget>

#include "gui/qt/paint/theme.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class PartsBar : public QWidget {
 public:
  PartsBar(Session* session, const Theme* theme, QWidget* parent);

  void refresh();
  const std::vector<QAbstractButton*>& parts() const { return parts_; }

 private:
  Session* session_;
  const Theme* theme_;
  QHBoxLayout* row_;
  std::vector<QAbstractButton*> parts_;
};

}  // namespace orrery::gui
