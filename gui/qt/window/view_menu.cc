// Defines the View menu.
#include "gui/qt/window/main_window.h"
#include "gui/qt/window/window_commands.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// Compares the current branch with the newest other one.
void show_branches(MainWindow& window) {
  const sim::Timeline& timeline = window.session().timeline();
  const std::size_t count = timeline.branches().size();
  if (count < 2) {
    window.notices().show_notice(
        {.message = phrase("There is only one branch. Step back and do something "
                           "different to start a second one.")});
    return;
  }
  const std::size_t other = timeline.branch() + 1 == count ? count - 2 : count - 1;
  window.pages().show_shell();
  window.shell().compare_with(q(timeline.branches()[other].name));
}

void add_layout_commands(MainWindow& window, const MenuPart& view) {
  int number = 0;
  for (const LayoutSpec& layout : layouts()) {
    QStringList keys{u"Ctrl+"_s + q(++number)};
    if (layout.name == "debugger") keys << u"F7"_s;
    if (layout.name == "source") keys << u"Shift+F7"_s;
    const auto is_shown = [&window, &layout] { return window.view() == view_of(layout); };
    view.add_choice(std::string(layout.title).c_str(), keys, is_shown, [&window, &layout] {
      const bool leaves = window.view() == WindowView::Lecture && view_of(layout) == window.view();
      leaves ? window.pages().go_back() : window.show_view(view_of(layout));
    });
  }
  QAction* large = view.add_choice(
      "One large view in Debugger", {}, [&window] { return window.pages().has_one_large_view(); },
      [&window] {
        window.show_view(WindowView::Debugger);
        window.shell().set_one_large_view(!window.shell().has_one_large_view());
      });
  view.show_while(large, [&window] {
    return !window.session().lab().has_guide() && window.session().world().config().program.empty();
  });
  view.add("Reset this layout", {u"Ctrl+0"_s}, [&window] {
    window.pages().show_shell();
    window.shell().reset_layout();
  });
  view.add_line();
}

void add_navigation_commands(MainWindow& window, const MenuPart& view) {
  view.add("Search\u2026", {u"Ctrl+F"_s, u"/"_s}, [&window] {
    if (!window.tools().isVisibleTo(&window)) window.pages().show_shell();
    window.tools().search()->begin();
  });
  const auto look_again = [&window](int by) {
    if (!window.session().look_again(by)) {
      window.notices().show_notice(
          {.message = phrase("There is no other selection to return to.")});
    }
  };
  view.add("Previous selection", {u"Alt+Left"_s}, [&window, look_again] {
    if (!window.shell().return_in_source()) look_again(-1);
  });
  view.add("Next selection", {u"Alt+Right"_s}, [look_again] { look_again(1); });
  view.add("Why?", {u"F4"_s}, [&window] {
    window.pages().return_to_shell();
    window.shell().toggle_why();
    if (window.shell().why()->isVisible()) window.shell().frame_focus();
  });
  view.add("What could go wrong?", {u"Shift+F4"_s}, [&window] {
    window.pages().return_to_shell();
    window.shell().toggle_outcomes();
  });
  view.add("Compare two branches", {}, [&window] { show_branches(window); });
  view.add("Focus the next panel", {u"F6"_s, u"Ctrl+F6"_s}, [&window] {
    if (window.pages().shows_shell()) window.shell().focus_next_panel();
  });
  view.add_key("Focus the previous panel", u"Shift+F6"_s, [&window] {
    if (window.pages().shows_shell()) window.shell().focus_next_panel(true);
  });
  view.add_line();
}

void add_appearance_commands(Appearance& look, const MenuPart& view) {
  using Choice = std::pair<const char*, std::optional<Theme::Mode>>;
  for (const Choice& colors :
       {Choice("Light", Theme::Mode::Light), Choice("Dark", Theme::Mode::Dark),
        Choice("Match the system's colors", std::nullopt)}) {
    const auto mode = colors.second;
    view.add_choice(
        colors.first, {}, [&look, mode] { return look.chosen_mode() == mode; },
        [&look, mode] { look.choose_mode(mode); });
  }
  view.add("Larger text", {u"Ctrl++"_s, u"Ctrl+="_s},
           [&look] { look.set_text_percent(look.text_percent() + 10); });
  view.add("Smaller text", {u"Ctrl+-"_s},
           [&look] { look.set_text_percent(look.text_percent() - 10); });
  for (const auto& [label, motion] :
       {std::pair("Reduce motion", Motion::Rings), std::pair("Animate messages", Motion::Moves)}) {
    view.add_choice(
        label, {}, [&look, motion] { return look.motion() == motion; },
        [&look, motion] { look.set_motion(motion); });
  }
  view.add_line();
}

// The shell is created only when it is needed, so its panels are listed when the menu opens.
void add_panel_list(MainWindow& window, QMenu* panels) {
  QObject::connect(panels, &QMenu::aboutToShow, &window, [&window, panels] {
    window.shell().fill_panel_menu(*panels, [&window](const QString& panel) {
      window.pages().show_shell();
      window.shell().add_to_layout(panel);
    });
  });
}

}  // namespace

void add_view_commands(MainWindow& window, const MenuPart& view) {
  add_layout_commands(window, view);
  add_navigation_commands(window, view);
  add_appearance_commands(window.appearance(), view);
  add_panel_list(window, view.add_submenu("Panels").menu);
}

}  // namespace orrery::gui
