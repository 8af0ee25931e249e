// KeyRouter decides whether a key is a menu's shortcut or belongs to the focused widget, and handles the keys whose
// meaning depends on the page. No letter is a shortcut: outside a text field and Why?, typing goes to the prompt.
//   in: key_router.cc, input_during_work.cc (keys and clicks that arrive during long work)
#pragma once

#include <QKeyEvent>

#include "gui/qt/pages/ui_tour.h"
#include "gui/qt/window/menus.h"
#include "gui/qt/window/run_controls.h"
#include "gui/qt/window/window_part.h"

namespace orrery::gui {

// Whether the focus is in a text field.
bool is_typing();

class KeyRouter : public WindowPart {
 public:
  KeyRouter(const WindowContext& context, Menus* menus, RunControls* controls, UiTour* tour);

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  bool is_of_window(const QWidget& widget) const;
  bool may_be_shortcut(const QKeyEvent& key);
  bool may_be_shortcut_while_typing(int key, bool is_text);
  // These return whether they have handled the key.
  bool on_key(const QKeyEvent& key);
  bool start_command(const QKeyEvent& key);
  bool on_plain_key(int key);
  bool on_escape();
  bool on_enter();
  bool on_digit(int number);
  bool on_slide_key(int key);
  bool on_lecture_key(int key);

  void hold_key(const QWidget* receiver, QKeyEvent& key);
  // Returns false if the widget may have the click now.
  bool hold_click(QWidget* widget);

  Menus* menus_;
  RunControls* controls_;
  UiTour* tour_;
  QWidget* blank_;  // covers the window during a lecture
};

}  // namespace orrery::gui
