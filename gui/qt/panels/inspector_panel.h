// InspectorPanel shows the selected item as a tree with a hex dump below it, and explains the last step's outcome.
// The tree opens the fields that the last step changed, and keeps the folds that the user has opened or closed.
#pragma once

#include <map>

#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QTabWidget>

#include "gui/qt/controls/label.h"
#include "gui/qt/panels/inspector_model.h"
#include "gui/qt/panels/row_style.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class RefreshCoalescer;

class InspectorPanel : public QTabWidget {
  Q_OBJECT

 public:
  InspectorPanel(Session* session, const Theme* theme, QWidget* parent);

  InspectorModel* model() { return model_; }
  QTreeView* tree() { return tree_; }
  QLineEdit* filter() { return filter_; }
  QListWidget* guards() { return guards_; }
  QLabel* why_label() { return why_; }
  QPlainTextEdit* bytes() { return bytes_; }

 Q_SIGNALS:
  // The item and how much of it changed: "n1: 3 fields changed".
  void shows(const QString& thing);

 protected:
  void resizeEvent(QResizeEvent* event) override;

 private:
  QWidget* make_thing_page();
  QWidget* make_why_page();
  void restyle();
  Ref inspected() const;
  void show_value_menu(QPoint place);
  void refresh();
  void refresh_thing();
  void refresh_why();
  void open_folds(const QModelIndex& parent, int depth, QModelIndex& first_change);
  void show_bytes();

  Session* session_;
  const Theme* theme_;
  InspectorModel* model_;
  RowTree* tree_;
  QLineEdit* filter_;
  QLabel* why_;
  QListWidget* guards_;
  Label* bytes_title_;
  QPlainTextEdit* bytes_;
  RefreshCoalescer* refresher_;
  Bytes shown_bytes_;
  Ref shown_;
  std::map<QString, bool> folds_;  // by path: whether the user has left it open
  bool is_refreshing_ = false;
};

}  // namespace orrery::gui
