#include "gui/qt/window/open_dialog.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QFileInfo>
#include <QFileSystemModel>
#include <QFontMetrics>
#include <QLineEdit>
#include <QListView>

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

// A native dialog accepts either files or folders and allows no extra button.
OpenDialog::OpenDialog(QWidget* parent) : QFileDialog(parent, phrase("Open")) {
  setOption(QFileDialog::DontUseNativeDialog);
  setFileMode(QFileDialog::ExistingFiles);
  setNameFilters({phrase("Runs, scripts, snapshots and histories "
                         "(*.orrery *.html *.crank *.db *.log *.txt *.edn)"),
                  phrase("Everything (*)")});
  connect(this, &QFileDialog::filesSelected, this, &OpenDialog::chosen);
  auto* buttons = findChild<QDialogButtonBox*>(u"buttonBox"_s);
  const auto* list = findChild<QListView*>(u"listView"_s);
  if (buttons == nullptr || list == nullptr) return;
  folder_button_ = buttons->addButton(QString(), QDialogButtonBox::ActionRole);
  folder_button_->setAutoDefault(false);
  connect(folder_button_, &QAbstractButton::clicked, this, [this] {
    const QStringList paths = folders();
    done(QDialog::Accepted);
    Q_EMIT chosen(paths);
  });
  connect(this, &QFileDialog::directoryEntered, this, &OpenDialog::name_folders);
  connect(list->selectionModel(), &QItemSelectionModel::selectionChanged, this,
          &OpenDialog::name_folders);
  name_folders();
}

QStringList OpenDialog::folders() const {
  QStringList out;
  const auto* list = findChild<QListView*>(u"listView"_s);
  for (const QModelIndex& row : list->selectionModel()->selectedRows()) {
    const QString path = row.data(QFileSystemModel::FilePathRole).toString();
    if (QFileInfo(path).isDir()) out << path;
  }
  return out.isEmpty() ? QStringList(directory().absolutePath()) : out;
}

void OpenDialog::accept() {
  const auto* typed = findChild<QLineEdit*>(u"fileNameEdit"_s);
  const QString path = typed == nullptr ? QString() : typed->text();
  if (!QDir::isAbsolutePath(path) || !QFileInfo(path).isDir()) return QFileDialog::accept();
  done(QDialog::Accepted);
  Q_EMIT chosen({path});
}

void OpenDialog::name_folders() {
  constexpr int kWidest = 220;  // units: pixels
  const QStringList paths = folders();
  const QString name =
      QFontMetrics(font()).elidedText(QDir(paths.front()).dirName(), Qt::ElideMiddle, kWidest);
  folder_button_->setText(
      paths.size() == 1 ? phrase("Open &folder %1").arg(QString(name).replace(u"&"_s, u"&&"_s))
                        : phrase("Open %1 &folders").arg(paths.size()));
}

}  // namespace orrery::gui
