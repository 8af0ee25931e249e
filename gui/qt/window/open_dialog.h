// OpenDialog selects either files or folders, because a run is a file and a member's data is a directory. Enter
// navigates into a folder as usual, and a separate button, labeled with the folder's name, opens it.
#pragma once

#include <QFileDialog>
#include <QPushButton>
#include <QStringList>

namespace orrery::gui {

class OpenDialog : public QFileDialog {
  Q_OBJECT

 public:
  explicit OpenDialog(QWidget* parent);

  QPushButton* folder_button() { return folder_button_; }
  // The folders that the button opens: the selected ones, or else the current one.
  QStringList folders() const;

 Q_SIGNALS:
  void chosen(const QStringList& paths);

 protected:
  // A folder whose full path was typed is opened instead of entered.
  void accept() override;

 private:
  void name_folders();

  QPushButton* folder_button_ = nullptr;
};

}  // namespace orrery::gui
