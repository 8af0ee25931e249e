// RecentWork remembers the files that were opened and how far each lab has come, and shows them on the start page.
#pragma once

#include <QSettings>

#include "gui/qt/window/window_part.h"

namespace orrery::gui {

class RecentWork : public WindowPart {
 public:
  explicit RecentWork(const WindowContext& context);

  // The newest first. An entry has the paths that were opened together, one to a line.
  const QStringList& files() const { return files_; }
  void note_opened(const QStringList& paths);
  void forget(const QStringList& paths);

  // After this, the place in a lab is saved whenever it changes.
  void load(const QSettings& settings);
  void save(QSettings& settings) const;

 private:
  void note_lab();
  void save_lab(QSettings& settings) const;
  void show_on_start_page();

  QStringList files_;
  QVariantMap played_;  // completed parts, by lab
  QString last_lab_;
  std::size_t last_part_ = 0;  // where it was left
  bool is_loaded_ = false;
};

}  // namespace orrery::gui
