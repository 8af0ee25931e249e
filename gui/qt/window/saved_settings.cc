#include "gui/qt/window/saved_settings.h"

#include "gui/qt/window/main_window.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// Earlier releases saved `dark` whether or not the user had chosen, so only `true` tells of a choice.
std::optional<Theme::Mode> saved_mode(const QSettings& settings) {
  const bool was_dark = settings.value(u"dark"_s).toBool();
  const QString colors = settings.value(u"colors"_s, was_dark ? u"dark"_s : QString()).toString();
  if (colors == u"dark"_s) return Theme::Mode::Dark;
  if (colors == u"light"_s) return Theme::Mode::Light;
  return std::nullopt;
}

// Earlier releases offered two more sizes, which are nearest to the default.
StepGranularity saved_granularity(const QSettings& settings) {
  const int saved = settings.value(u"detail"_s, -1).toInt();
  using enum StepGranularity;
  for (const StepGranularity size : {Storage, Engineer, InLogs, InRevisions, InWatchers, InTree}) {
    if (saved == static_cast<int>(size)) return size;
  }
  return StepGranularity::Change;
}

}  // namespace

QSettings user_settings() {
  return QSettings(u"orrery"_s, u"orrery-gui"_s);
}

void load_settings(MainWindow& window) {
  const QSettings settings = user_settings();
  Appearance& look = window.appearance();
  look.set_text_percent(settings.value(u"scale"_s, look.text_percent()).toInt());
  look.choose_mode(saved_mode(settings));
  window.controls().set_granularity(WindowView::Debugger, saved_granularity(settings));
  window.restoreGeometry(settings.value(u"window"_s).toByteArray());
  // Earlier releases saved only the Debugger's layout.
  const QVariantMap old_layouts{{u"debugger"_s, settings.value(u"panels"_s)}};
  PageStack& pages = window.pages();
  pages.set_shell_settings(
      {.layouts = settings.value(u"layouts"_s, old_layouts).toMap(),
       .has_one_large_view = settings.value(u"large_view"_s, pages.has_one_large_view()).toBool()});
  window.recent().load(settings);
}

void save_settings(MainWindow& window, bool started_with_large_view) {
  QSettings settings = user_settings();
  settings.setValue(u"window"_s, window.saveGeometry());
  const ShellSettings shell = window.pages().shell_settings();
  settings.setValue(u"layouts"_s, shell.layouts);
  if (shell.has_one_large_view != started_with_large_view)
    settings.setValue(u"large_view"_s, shell.has_one_large_view);
  const auto mode = window.appearance().chosen_mode();
  const QString chosen = mode == Theme::Mode::Dark ? u"dark"_s : u"light"_s;
  settings.setValue(u"colors"_s, mode ? chosen : u"system"_s);
  settings.setValue(u"scale"_s, window.appearance().text_percent());
  settings.setValue(u"detail"_s,
                    static_cast<int>(window.controls().granularity(WindowView::Debugger)));
  window.recent().save(settings);
}

}  // namespace orrery::gui
