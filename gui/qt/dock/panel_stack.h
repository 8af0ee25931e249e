// PanelStack: a stack of panels: their names as flat words, the one that is seen below them, a pin and a cross.
//   used by: Desk    uses: theme.h, icons.h
//   ideas:   it only tells what a hand wants; the desk changes the plan and shows it anew. One that stands alone and is
//            read at a glance (the landmarks) has no head: its signs stand at its right.
#pragma once

#include <map>

#include <QPointer>
#include <QStringList>
#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/dock/dock_layout.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/theme.h"

namespace orrery::gui {

struct PanelFace {
  QString title;
  QPointer<QWidget> widget;
  QString note = {};         // at the head's right: whose, how many
  bool has_no_head = false;  // where it stands alone
};

// A panel's name, or one of the signs. It can be dragged.
class CardSign : public Pressable {
  Q_OBJECT

 public:
  CardSign(const Theme* theme, Icon icon, QWidget* parent);

  // Alone: a title, not one of several tabs.
  void set_alone(bool is_alone) { is_alone_ = is_alone; }
  QSize sizeHint() const override;

 Q_SIGNALS:
  void dragged(QPoint place);
  void dropped(QPoint place);
  void pressed_twice();

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void mouseDoubleClickEvent(QMouseEvent* event) override;

 private:
  Icon icon_;
  bool is_alone_ = false;
  bool is_dragged_ = false;
  QPoint pressed_at_;
};

class PanelStack : public QWidget {
  Q_OBJECT

 public:
  PanelStack(const Theme* theme, QWidget* parent);

  void show_stack(const Area& stack, const std::map<QString, PanelFace>& panels);
  const QStringList& panels() const { return names_; }
  const QString& front() const { return front_; }
  int head_height() const;
  // The tab under a place of this widget; empty = none.
  QString tab_at(QPoint place) const;
  // The panel's name, where there is room for it, else null.
  CardSign* tab(const QString& panel) const;
  CardSign* pin() { return pin_; }
  CardSign* cross() { return cross_; }

 Q_SIGNALS:
  void chosen(const QString& panel);
  void closed(const QString& panel);
  void pinned(const QString& panel);
  void menu_wanted(const QString& panel, QPoint place);
  void dragged(const QString& panel, QPoint place);
  void dropped(const QString& panel, QPoint place);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void contextMenuEvent(QContextMenuEvent* event) override;
  void closeEvent(QCloseEvent* event) override;

 private:
  CardSign* make_tab();
  void lay_out();
  void lay_out_side();
  void place_tabs(int from, int to);
  void show_hidden_tabs();

  const Theme* theme_;
  QStringList names_;
  QString front_;
  QPointer<QWidget> content_;
  QString note_;
  QRect note_at_;
  bool has_no_head_ = false;
  std::vector<CardSign*> tabs_;  // as many as names_, or more
  CardSign* more_;               // those for which there is no room
  CardSign* pin_;
  CardSign* cross_;
};

}  // namespace orrery::gui
