// Saves and restores the window's settings.
#pragma once

#include <QSettings>

namespace orrery::gui {

class MainWindow;

QSettings user_settings();
void load_settings(MainWindow& window);
// Until the user chooses between one large view and four, each screen gets what suits it. So that setting is saved
// only if it differs from `started_with_large_view`.
void save_settings(MainWindow& window, bool started_with_large_view);

}  // namespace orrery::gui
