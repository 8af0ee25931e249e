// Exports a run's marks as slides, pictures, a page or a report.
#include <QFileInfo>

#include "gui/qt/controls/save_dialog.h"
#include "gui/qt/paint/slide_files.h"
#include "gui/qt/window/exports.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

using ExportedFiles = std::vector<ExportedFile>;

// A PDF is one file without a name.
Result<ExportedFiles> files_of_marks(std::span<const course::SharedRun> branches,
                                     const QString& form, const ProgressCallback& progress) {
  if (form == u"svg"_s) return export_svg(branches, progress);
  if (form == u"report"_s) return export_report(branches.front(), progress);
  const Theme theme;
  const auto slides = export_slides(branches, theme.metrics(), progress);
  if (!slides) return fail(slides.error());
  if (form != u"pdf"_s) return slides_as_png(*slides, theme);
  ExportedFiles out(1);
  out.front().text = slides_as_pdf(*slides, theme, q(branches.front().texts().title));
  return out;
}

// The dialog has not asked about the files in a folder, so that must be new.
Result<void> write_mark_files(const ExportedFiles& files, const QString& form, const QString& path,
                              const platform::FileWriteOptions& how) {
  if (form == u"pdf"_s) return write_chosen(path, files.front().text, how);
  platform::NamedFiles named;
  for (const ExportedFile& one : files) named.emplace_back(one.name, one.text);
  return platform::OutputFolder::empty(path.toStdString()).and_then([&](const auto& folder) {
    return folder.write(named, how);
  });
}

}  // namespace

void Exports::save_marks(const QString& form, course::SharedData data) {
  if (form == u"page"_s) return save_page(true, data);
  const SaveRequest request =
      form == u"pdf"_s
          ? SaveRequest{phrase("Export the marks"), u"slides.pdf"_s, phrase("Slides (*.pdf)")}
          : SaveRequest{phrase("Export the marks into a new folder"),
                        form == u"report"_s ? u"report"_s : u"pictures"_s, phrase("Folders (*)")};
  ask_where_to_save(window_, request,
                    [this, form, data](const QString& path) { write_marks(form, path, data); });
}

void Exports::write_marks(const QString& form, const QString& path, course::SharedData data) {
  if (session_->is_busy()) return;
  const WithRealData again = [this, form] { save_marks(form, course::SharedData::All); };
  const auto branches = session_->files().share_marks(form.toStdString(), data);
  if (!branches) return refuse_export(branches.error(), data, again);
  Result<ExportedFiles> files;
  session_->work(phrase("Drawing the marks."), [&](const ProgressCallback& progress) {
    files = files_of_marks(*branches, form, progress);
  });
  if (!files) return notices_->complain(files.error());
  const platform::FileWriteOptions how{.is_private = data == course::SharedData::All};
  if (do_elsewhere(phrase("Writing the marks."),
                   [&] { return write_mark_files(*files, form, path, how); })) {
    announce_export(phrase("The marks are in %1.").arg(QFileInfo(path).fileName()), *branches,
                    again);
  }
}

}  // namespace orrery::gui
