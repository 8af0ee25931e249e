// InspectorPanel shows the selected item as a tree with a hex dump below it, and explains the last step's outcome.
#pragma once

#include <QLabel>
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
  QListWidget* guards() { return guards_; }
  QLabel* why_label() { return why_; }
  QPlainTextEdit* bytes() { return bytes_; }
  void show_why() { setCurrentIndex(1); }

 Q_SIGNALS:
  // The name of the chosen thing: "entry 6".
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
  void show_bytes();

  Session* session_;
  const Theme* theme_;
  InspectorModel* model_;
  RowTree* tree_;
  QLabel* why_;
  QListWidget* guards_;
  Label* bytes_title_;
  QPlainTextEdit* bytes_;
  RefreshCoalescer* refresher_;
  Bytes shown_bytes_;
};

}  // namespace orrery::gui
