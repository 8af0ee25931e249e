// Defines the File menu.
#include <algorithm>

#include "gui/qt/start_page/bug_gallery.h"
#include "gui/qt/window/main_window.h"
#include "gui/qt/window/window_commands.h"
#include "gui/session/mark_keeper.h"
#include "platform/user_directories.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

void add_recent_files(MainWindow& window, QMenu* menu) {
  QObject::connect(menu, &QMenu::aboutToShow, &window, [&window, menu] {
    menu->clear();
    for (const QString& file : window.recent().files()) {
      const QString title = museum_title(file);
      const QString label =
          without_mnemonics(title.isEmpty() ? file : title).replace(u"\n"_s, u", "_s);
      menu->addAction(label, &window, [&window, file] { window.open(file.split(u'\n')); });
    }
    if (menu->isEmpty()) menu->addAction(phrase("Nothing has been opened yet"))->setEnabled(false);
  });
}

}  // namespace

void add_file_commands(MainWindow& window, const MenuPart& file) {
  file.add("Start page", {u"Ctrl+Home"_s}, [&window] { window.show_view(WindowView::Start); });
  file.add("Explore a cluster", {}, [&window] { window.opener().explore(); });
  file.add("New empty cluster", {u"Ctrl+N"_s}, [&window] { window.opener().new_cluster(); });
  file.add("New cluster with options\u2026", {u"Ctrl+Shift+N"_s},
           [&window] { window.controls().show_form(u"cluster"_s); });
  file.add("Open a run, a script, a snapshot, a history\u2026", {u"Ctrl+O"_s},
           [&window] { window.opener().ask_what_to_open(); });
  file.add("Open a lab or members' data directories\u2026", {u"Ctrl+Shift+O"_s}, [&window] {
    window.opener().ask_what_to_open(q(platform::share_folder()) + u"/labs"_s);
  });
  add_recent_files(window, file.add_submenu("Recent").menu);
  file.add_line();
  file.enable_while(
      file.add("Next open run", {u"Ctrl+Tab"_s}, [&window] { window.runs().show_next_run(); }),
      [&window] { return window.session().switcher().open_runs().size() > 1; });
  QAction* close =
      file.add("Close this run", {u"Ctrl+W"_s}, [&window] { window.runs().close_run(); });
  file.add_line();
  QAction* save = file.add("Save", {u"Ctrl+S"_s}, [&window] { window.runs().save_run(); });
  window.runs().set_list_actions({save, close});
  file.add("Save as\u2026", {u"Ctrl+Shift+S"_s}, [&window] { window.runs().save_run_as(); });
  file.add("Save as script\u2026", {}, [&window] { window.exports().save_script(); });
  file.add("Save picture\u2026", {}, [&window] { window.exports().save_picture(); });
  const MenuPart exports = file.add_submenu("Export");
  for (const exporter::Format& format : exporter::formats()) {
    exports.add(std::string(format.description).c_str(), {},
                [&window, &format] { window.exports().save_in(format); });
  }
  const MenuPart marks = file.add_submenu("Export the marks");
  for (const scene::Choice& form : MarkKeeper::export_choices()) {
    marks.enable_while(
        marks.add(form.label.c_str(), {}, [&window, form] { window.marks().apply(q(form.look)); }),
        [&window] { return !window.session().interpreter().marks().empty(); });
  }
  file.add("Share as a web page\u2026", {}, [&window] { window.exports().save_web_page(); });
  file.add("Share: copy the run", {}, [&window] { window.exports().copy_run(); });
  file.add_line();
  const MenuPart api_menu = file.add_submenu("External clients");
  api_menu.add("Start the API server", {}, [&window] { window.session().execute(u"listen"_s); });
  api_menu.add("Serve clients from this step", {},
               [&window] { window.session().execute(u"listen here"_s); });
  api_menu.add("Stop the API server", {},
               [&window] { window.session().execute(u"listen close"_s); });
  file.add_line();
  file.add("Quit", {u"Ctrl+Q"_s}, [&window] { window.close(); });
}

}  // namespace orrery::gui
