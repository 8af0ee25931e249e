// Exports writes the run out in other forms than a saved run: a script, a picture, a web page or a checker's format.
//   also in: mark_exports.cc
#pragma once

#include <functional>
#include <span>

#include "exporter/formats.h"
#include "gui/qt/window/window_part.h"
#include "session/shared_run.h"

namespace orrery::gui {

// Each function that writes a file first asks where.
class Exports : public WindowPart {
 public:
  explicit Exports(const WindowContext& context) : WindowPart(context) {}

  void save_script();
  void save_picture(course::SharedData data = course::SharedData::Simulated);
  void save_web_page() { save_page(false, course::SharedData::Simulated); }
  // `form` is pdf, svg, png, page or report. Those with several files go into a new folder.
  void save_marks(const QString& form, course::SharedData data = course::SharedData::Simulated);
  void write_marks(const QString& form, const QString& path,
                   course::SharedData data = course::SharedData::Simulated);
  void save_in(const exporter::Format& format);
  // Puts the run on the clipboard.
  void copy_run(course::SharedData data = course::SharedData::Simulated);

 private:
  // Does the same export again with a real cluster's data.
  using WithRealData = std::function<void()>;

  void save_page(bool is_of_marks, course::SharedData data);
  void export_to(const QString& file, const exporter::Format& format);
  // Says what has been done, and what it replaces or leaves out.
  void announce_export(const QString& done, std::span<const course::SharedRun> branches,
                       const WithRealData& again);
  void offer_real_data(const QString& message, const WithRealData& again);
  void refuse_export(const Error& error, course::SharedData data, const WithRealData& again);
  bool do_elsewhere(const QString& description, const std::function<Result<void>()>& act);
  bool write_out(const QString& file, const std::string& bytes,
                 const platform::FileWriteOptions& how);
};

}  // namespace orrery::gui
