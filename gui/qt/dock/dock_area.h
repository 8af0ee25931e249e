// The DockArea shows panels as cards that the user can move, stack, maximize, float and close.
// Every action changes the DockLayout first and the cards then follow it, so a saved layout restores exactly what was
// on screen. Panels that are not visible are hidden widgets and draw nothing.
#pragma once

#include <set>

#include <QMenu>

#include "gui/qt/dock/dock_geometry.h"
#include "gui/qt/dock/dock_layout.h"
#include "gui/qt/dock/panel_stack.h"
#include "gui/session/panel_placement.h"

namespace orrery::gui {

class DockArea : public QWidget {
  Q_OBJECT

 public:
  DockArea(const Theme* theme, QWidget* parent);

  void add(const QString& name, const PanelFace& face);
  void set_subtitle(const QString& name, const QString& subtitle);
  void set_link(const QString& name, const HeaderLink& link);

  // Leaves out the absent panels, shrinks the strips, frames one panel, and shows the guest in its room. The layout
  // keeps their places and sizes.
  void set_placement(const PanelPlacement& placement);
  const PanelPlacement& placement() const { return placement_; }
  bool is_absent(const QString& name) const;
  // The panels that the user has raised or moved. They stay even if they are empty.
  const std::set<QString>& opened() const { return opened_; }
  void keep_open(const QString& name);
  void forget_opened() { opened_.clear(); }
  // The layout as it is on screen.
  Area shown_root() const;

  const std::map<QString, PanelFace>& faces() const { return faces_; }

  void set_plan(DockLayout plan);
  // Includes the current positions of the floating windows.
  DockLayout plan() const;
  // A panel without a place in the layout opens in this panel's stack, or in a sidebar next to it.
  void set_host(const QString& panel) { host_ = panel; }

  void raise_panel(const QString& name);
  void close_panel(const QString& name);
  // A maximized panel covers all others except the pinned ones.
  void toggle_maximized(const QString& name);
  void restore_maximized();
  // Empty if no panel is maximized.
  const QString& maximized() const { return maximized_; }
  void toggle_floating(const QString& name);
  void move_panel(const QString& name, const Spot& spot);
  // Returns where a panel dropped at this point would go; nothing means that it would float.
  std::optional<Spot> spot_at(QPoint place) const;
  // Returns the card or window that holds the panel, or null if it is closed.
  PanelStack* card_of(const QString& name) const;

 Q_SIGNALS:
  void link_clicked(const QString& panel, QPoint place);
  // The user has moved, resized, floated or closed a panel.
  void rearranged();
  // The panels have been placed again, for any reason.
  void plan_changed();
  // The receiver fills the menu with the panels that can join the stack of `host`.
  void panel_menu_needed(QMenu* menu, const QString& host);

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
  bool is_hidden(const Area& area) const;
  bool is_strip(const Area& area) const;
  void shrink_strips(Area& column) const;
  void apply_placement(Area& area) const;
  std::vector<Area*> shown_parts(Area& area) const;
  void keep_guest();
  const Area* pinned_stack() const;
  void find_sidebar_place(const QString& name);
  void show_header(const QString& name);
  void show_cards();
  void show_frame();
  void show_windows();
  void put_away();
  PanelStack* make_card(QWidget* parent);
  void show_menu(const QString& panel, QPoint place);
  void drag_over(const QString& panel, QPoint place);
  void drop(const QString& panel, QPoint place);
  QRect mark_of(const Spot& spot) const;
  const Splitter* seam_at(QPoint place) const;
  QRect content_bounds() const;
  int gap() const;
  Least least() const;

  const Theme* theme_;
  std::map<QString, PanelFace> faces_;
  DockLayout plan_;
  QString host_;
  QString maximized_;
  PanelPlacement placement_;
  std::set<QString> opened_;

  std::vector<PanelStack*> cards_;  // one for each stack, then spare ones
  std::size_t used_ = 0;            // cards
  std::vector<Splitter> seams_;
  std::map<QString, PanelStack*> windows_;  // of panels that have floated
  QWidget* mark_;                           // where a dragged panel would go
  std::optional<Splitter> dragged_;
  Area before_drag_;
  QPoint dragged_from_;
};

}  // namespace orrery::gui
