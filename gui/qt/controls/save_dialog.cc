#include "gui/qt/controls/save_dialog.h"

#include <QFileDialog>
#include <QFileInfo>

namespace orrery::gui {

void ask_where_to_save(QWidget* parent, const SaveRequest& request,
                       const std::function<void(const QString&)>& save) {
  auto* dialog = new QFileDialog(parent, request.title);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  dialog->setAcceptMode(QFileDialog::AcceptSave);
  dialog->setNameFilter(request.kind);
  dialog->setDefaultSuffix(QFileInfo(request.name).suffix());
  dialog->selectFile(request.name);
  QObject::connect(dialog, &QFileDialog::fileSelected, parent, save, Qt::QueuedConnection);
  dialog->open();
}

Result<platform::OutputFile> chosen_output(const QString& file) {
  return platform::OutputFile::named(file.toStdString(), "", {.is_given = true});
}

Result<void> write_chosen(const QString& file, std::string_view bytes,
                          const platform::FileWriteOptions& how) {
  return chosen_output(file).and_then([&](const auto& output) { return output.write(bytes, how); });
}

}  // namespace orrery::gui
