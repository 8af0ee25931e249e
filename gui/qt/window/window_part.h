// WindowPart is the base of the classes that each do one job for the main window. It holds what all of them need.
#pragma once

#include <QMainWindow>

#include "gui/qt/controls/notice_bar.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/session/player.h"
#include "gui/qt/session/session.h"
#include "gui/qt/window/appearance.h"
#include "gui/qt/window/page_stack.h"

namespace orrery::gui {

struct WindowContext {
  QMainWindow* window;
  Session* session;
  Appearance* appearance;
  Player* player;
  NoticeBar* notices;
  PageStack* pages;
};

class WindowPart : public QObject {
 protected:
  explicit WindowPart(const WindowContext& context)
      : window_(context.window),
        session_(context.session),
        appearance_(context.appearance),
        player_(context.player),
        notices_(context.notices),
        pages_(context.pages) {}

  QMainWindow* window_;
  Session* session_;
  Appearance* appearance_;
  Player* player_;
  NoticeBar* notices_;
  PageStack* pages_;
};

}  // namespace orrery::gui
