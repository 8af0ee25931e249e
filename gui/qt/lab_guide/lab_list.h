// LabList lists the available labs. Enter, a double click or the button opens the selected one.
#pragma once

#include <vector>

#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QWidget>

#include "course/lab_catalog.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class LabList : public QWidget {
 public:
  LabList(Session* session, QWidget* parent);

  QListWidget* list() { return list_; }
  QPushButton* open_button() { return open_; }

 private:
  void fill();
  void open_chosen();

  Session* session_;
  std::vector<course::Lab> labs_;  // as listed
  QLabel* words_;
  QListWidget* list_;
  QPushButton* open_;
};

}  // namespace orrery::gui
