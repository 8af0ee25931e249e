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

}  // namespace orrery::gui
