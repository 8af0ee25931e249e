// Exports a run's marks as slides, pictures, a page or a report.
#include <QDir>
#include <QFileInfo>

#include "base/text.h"
#include "gui/qt/controls/save_dialog.h"
#include "gui/qt/paint/slide_files.h"
#include "gui/qt/window/exports.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

using ExportedFiles = std::vector<ExportedFile>;

// A PDF is one file without a name.
Result<ExportedFiles> files_of_marks(const Session& session, const QString& form,
                                     const ProgressCallback& progress) {
  const std::string title = session.switcher().current_run().name;
  if (form == u"svg"_s) return export_svg(session.session(), progress);
  if (form == u"report"_s) return export_report(session.session(), title, progress);
  const Theme theme;
  const auto slides = export_slides(session.session(), theme.metrics(), progress);
  if (!slides) return fail(slides.error());
  if (form != u"pdf"_s) return slides_as_png(*slides, theme);
  ExportedFiles out(1);
  out.front().text = slides_as_pdf(*slides, theme, q(title));
  return out;
}

}  // namespace

void Exports::save_marks(const QString& form) {
  if (form == u"page"_s) return save_page(true);
  const SaveRequest request =
      form == u"pdf"_s
          ? SaveRequest{phrase("Export the marks"), u"slides.pdf"_s, phrase("Slides (*.pdf)")}
          : SaveRequest{phrase("Export the marks into a new folder"),
                        form == u"report"_s ? u"report"_s : u"pictures"_s, phrase("Folders (*)")};
  ask_where_to_save(window_, request,
                    [this, form](const QString& path) { write_marks(form, path); });
}

void Exports::write_marks(const QString& form, const QString& path) {
  if (session_->is_busy()) return;
  const bool is_folder = form != u"pdf"_s;
  // The dialog has not asked about the files in a folder.
  if (is_folder && QFileInfo::exists(path) && !(QFileInfo(path).isDir() && QDir(path).isEmpty())) {
    return notices_->complain(
        {Errc::InvalidArgument,
         text("{} exists already. Choose a name for a new folder.", path.toStdString())});
  }
  Result<ExportedFiles> files;
  session_->work(phrase("Drawing the marks."), [&](const ProgressCallback& progress) {
    files = files_of_marks(*session_, form, progress);
  });
  if (!files) return notices_->complain(files.error());
  if (is_folder) QDir().mkpath(path);
  for (const ExportedFile& file : *files) {
    if (!write_out(is_folder ? QDir(path).filePath(q(file.name)) : path, file.text)) return;
  }
  notices_->show_notice(
      {.message = phrase("The marks are in %1.").arg(QFileInfo(path).fileName())});
}

}  // namespace orrery::gui
