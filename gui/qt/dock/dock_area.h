// DockArea: panels as cards that are moved, stacked, floated, closed and brought back, by mouse and by menu.
//   used by: DebuggerView    uses: dock_layout.h, dock_geometry.h, panel_stack.h
//   ideas:   what is seen is the plan, and nothing else: each act changes the plan, then the cards follow it. Panels
//            that are not seen are hidden widgets, which draw nothing.
#pragma once

#include "gui/qt/dock/dock_geometry.h"
#include "gui/qt/dock/dock_layout.h"
#include "gui/qt/dock/panel_stack.h"

namespace orrery::gui {

class DockArea : public QWidget {
 public:
  DockArea(const Theme* theme, QWidget* parent);

  void add(const QString& name, const PanelFace& face);
  // "n1", "23 hold": at the right of the panel's head.
  void set_note(const QString& name, const QString& note);
  const std::map<QString, PanelFace>& faces() const { return faces_; }

  void set_plan(DockLayout plan);
  // With the windows where they are now.
  DockLayout plan() const;
  // Beside which a panel opens that has no place of its own.
  void set_host(const QString& panel) { host_ = panel; }

  void raise_panel(const QString& name);
  void close_panel(const QString& name);
  // Into a window of its own, and back.
  void turn_pin(const QString& name);
  void move_panel(const QString& name, const Spot& spot);
  // Where it would go if it were let go there; nothing = into a window of its own.
  std::optional<Spot> spot_at(QPoint place) const;
  // The card or window that holds the panel; null = it is closed.
  PanelStack* card_of(const QString& name) const;

 protected:
  void paintEvent(QPaintEvent* event) override;
  void showEvent(QShowEvent* event) override;
  void hideEvent(QHideEvent* event) override;
  void changeEvent(QEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;

 private:
  void follow_plan();
  void show_cards();
  void show_windows();
  void put_away();
  PanelStack* make_card(QWidget* parent);
  void show_menu(const QString& panel, QPoint place);
  void drag_over(const QString& panel, QPoint place);
  void drop(const QString& panel, QPoint place);
  QRect mark_of(const Spot& spot) const;
  const Seam* seam_at(QPoint place) const;
  QRect room() const;
  int gap() const;
  Least least() const;

  const Theme* theme_;
  std::map<QString, PanelFace> faces_;
  DockLayout plan_;
  QString host_;
  std::vector<PanelStack*> cards_;  // as the plan's stacks, and spare ones
  std::size_t used_ = 0;            // of them
  std::vector<Seam> seams_;
  std::map<QString, PanelStack*> windows_;  // of those that ever had one
  QWidget* mark_;                           // where a dragged panel would go
  std::optional<Seam> dragged_;
  Area before_drag_;
  QPoint dragged_from_;
};

}  // namespace orrery::gui
