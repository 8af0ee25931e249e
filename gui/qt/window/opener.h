// Opener opens files, labs, bugs and the book, and turns to the page that shows them. Errors appear in the notice bar.
#pragma once

#include "gui/qt/window/recent_work.h"
#include "gui/qt/window/window_part.h"

namespace orrery::gui {

class Opener : public WindowPart {
 public:
  Opener(const WindowContext& context, RecentWork* recent) : WindowPart(context), recent_(recent) {}

  // Opens any supported file or folder. Several paths are the data directories of one cluster's members.
  bool open(const QStringList& paths);
  // An empty folder means the one that was used last.
  void ask_what_to_open(const QString& folder = {});
  // Plays the lab up to the part, and replays the student's unfinished attempt at it.
  void open_lab(const QString& folder, std::size_t part);
  // Shows the bug's story. An entry without one plays in the debugger.
  void open_bug(const bug_catalog::CatalogEntry& entry);
  // `place` is a file of docs/book, and may end in an anchor. An empty one is where the reader left off.
  void open_book(const QString& place);
  // Opens the example cluster.
  void explore();
  void new_cluster();
  // Reports how the imported members differ, or where a student's code failed.
  void report_findings();

 private:
  bool open_history(const QString& file);

  RecentWork* recent_;
};

}  // namespace orrery::gui
