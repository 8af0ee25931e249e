// Exports writes the run out in other forms than a saved run: a script, a picture, a web page or a checker's format.
//   also in: mark_exports.cc
#pragma once

#include <functional>

#include "exporter/formats.h"
#include "gui/qt/window/window_part.h"

namespace orrery::gui {

// Each function that writes a file first asks where.
class Exports : public WindowPart {
 public:
  explicit Exports(const WindowContext& context) : WindowPart(context) {}

  void save_script();
  void save_picture();
  void save_web_page() { save_page(false); }
  // `form` is pdf, svg, png, page or report. Those with several files go into a new folder.
  void save_marks(const QString& form);
  void write_marks(const QString& form, const QString& path);
  void save_in(const exporter::Format& format);
  // Puts the run on the clipboard.
  void copy_run();

 private:
  void save_page(bool is_of_marks);
  void export_to(const QString& file, const exporter::Format& format);
  bool do_elsewhere(const QString& description, const std::function<Result<void>()>& act);
  bool write_out(const QString& file, const std::string& bytes);
};

}  // namespace orrery::gui
