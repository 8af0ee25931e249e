// A page that an add-on shows about the files that it has opened (session/add_ons.h).
#pragma once

#include <functional>
#include <optional>

#include <QString>
#include <QWidget>

namespace orrery::gui {

class Session;
class Theme;

struct FindingsPage {
  QWidget* widget = nullptr;
  QWidget* picture = nullptr;  // gets the focus, and can be exported
  QString picture_name;
  // The notice that leads back to the page, and its button.
  QString notice;
  QString button;
  std::function<void()> on_enter = {};  // may be empty
};

// What a page needs from the window.
struct FindingsHost {
  Session* session;
  const Theme* theme;
  QWidget* parent;
  std::function<void()> show_cluster;
};

// Registers a kind of page. `make` returns nothing if it has nothing to say about the session's run.
// requires: main() has not begun
struct FindingsPageAddOn {
  using Make = std::optional<FindingsPage> (*)(const FindingsHost& host);
  explicit FindingsPageAddOn(Make make);
};

// The page of the first add-on that has one for the session's run.
std::optional<FindingsPage> make_findings_page(const FindingsHost& host);

}  // namespace orrery::gui
