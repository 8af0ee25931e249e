// PageLinks decides where the links and buttons of each page lead, so that no page knows another.
#pragma once

#include "gui/qt/window/opener.h"
#include "gui/qt/window/window_part.h"

namespace orrery::gui {

class Figure;

class PageLinks : public WindowPart {
 public:
  PageLinks(const WindowContext& context, Opener* opener);

 private:
  void link_search();
  void link_shell();
  void link_result();
  void link_start();
  void link_gallery();
  void link_book();

  // Shows the selection in the panel that the session asks for.
  void look_at(const QString& panel);
  void take_way(StartPage::Way way);
  // These open a page's own run in the debugger.
  void continue_start_figure();
  void continue_story();
  void continue_book_figure(const Figure& figure);
  void follow_book_link(const QString& path);
  // Opens a saved failure of the current lab's exercise.
  void watch_function(const QString& run);

  Opener* opener_;
  RunId run_of_book_ = 0;  // opened from a figure, so its Book link returns there
};

}  // namespace orrery::gui
