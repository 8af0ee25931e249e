// MarkControls is the window's part in marks: it tells the session what is on the screen, brings a mark's view back,
// asks for titles and notes, and carries out the actions of mark_keeper.h and presenter.h.
#pragma once

#include <QTimer>

#include "gui/qt/window/exports.h"
#include "gui/qt/window/window_part.h"
#include "gui/session/mark_screen.h"

namespace orrery::gui {

class MarkControls : public WindowPart {
 public:
  MarkControls(const WindowContext& context, Exports* exports);
  ~MarkControls() override;

  void apply(const QString& action);

 private:
  void watch_panels();
  ShownView shown_view() const;
  void follow_layout();
  void follow_session();
  void bring_back(const ShownView& view);
  void add_mark();
  void edit_mark(const QString& name);
  void offer_exports();

  Exports* exports_;
  QTimer tick_;
  QString touched_;  // the panel that the user has pointed at since the last command
  std::uint64_t showings_ = 0;
  bool is_in_lecture_ = false;
  bool is_trying_ = false;
};

}  // namespace orrery::gui
