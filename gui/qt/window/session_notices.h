// SessionNotices reports the session's state in the notice bar: errors, offers to undo, clients that wait, and the
// progress of long work, during which it keeps the window responsive.
#pragma once

#include <QElapsedTimer>

#include "gui/qt/window/window_part.h"

namespace orrery::gui {

class SessionNotices : public WindowPart {
 public:
  explicit SessionNotices(const WindowContext& context);
  ~SessionNotices() override;

 private:
  void follow_console();
  void follow_callers();
  void look_up();
  void rest();

  QElapsedTimer busy_since_;
};

}  // namespace orrery::gui
