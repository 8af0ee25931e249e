// A PanelStack is one card of the dock area: a header with the panels' titles as tabs, and the front panel below it.
// It only reports what the user asks for; the DockArea changes the layout and shows it again.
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

inline constexpr double kCardHeadHeight = 31;  // of a card. units: pixels at 100 %

// A link in a panel's header, such as the member chooser.
struct HeaderLink {
  QString text = {};
  QString short_text = {};  // used when `text` does not fit
  bool opens_menu = false;
  Color color = Color::Muted;
  bool completes_title = false;  // it stands after a lone title, and not at the right

  friend bool operator==(const HeaderLink&, const HeaderLink&) = default;
};

struct PanelFace {
  QString title = {};
  QPointer<QWidget> widget = {};
  QString subtitle = {};
  HeaderLink link = {};
  // The panel stays beside a maximized one. While it is open, there is no room for a sidebar.
  bool is_pinned = false;
  // Without a place in the layout, the panel opens in a sidebar, so that it covers none of the views.
  bool is_sidebar = false;
  // While this panel is shown, these need no tab, because it has a preview of each.
  QStringList previewed = {};
};

// A tab or an icon button in a header. Tabs can be dragged.
class CardSign : public Pressable {
  Q_OBJECT

 public:
  CardSign(const Theme* theme, Icon icon, QWidget* parent);

  // A tab that is alone is drawn as a title.
  void set_alone(bool is_alone) { is_alone_ = is_alone; }
  void set_icon(Icon icon);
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

  // The `previewed` panels get no tab unless they are in front.
  void show_stack(const Area& stack, const std::map<QString, PanelFace>& panels, bool is_maximized,
                  const QStringList& previewed = {});
  // Updates the subtitle and the link of the front panel.
  void show_header(const PanelFace& front);
  // The panel that the headline is about has a dark frame.
  void set_framed(bool is_framed);
  bool is_framed() const { return is_framed_; }
  // Whether the pointer or the keyboard is on the card, which then shows the buttons in its header.
  bool is_in_use() const;
  const QStringList& panels() const { return panels_; }
  const QString& front() const { return front_; }
  int head_height() const;
  // Returns the panel whose tab is at this point, or an empty string.
  QString tab_at(QPoint place) const;
  // Returns null if the tab is hidden for lack of space.
  CardSign* tab(const QString& panel) const;
  Button* link() { return link_; }
  CardSign* maximize_button() { return maximize_; }
  CardSign* menu_button() { return menu_; }

 Q_SIGNALS:
  void chosen(const QString& panel);
  void closed(const QString& panel);
  void maximize_toggled(const QString& panel);
  void link_clicked(const QString& panel, QPoint place);
  void menu_requested(const QString& panel, QPoint place);
  void dragged(const QString& panel, QPoint place);
  void dropped(const QString& panel, QPoint place);

 protected:
  void paintEvent(QPaintEvent* event) override;
  bool event(QEvent* event) override;
  void contextMenuEvent(QContextMenuEvent* event) override;
  void closeEvent(QCloseEvent* event) override;

 private:
  CardSign* make_tab();
  void lay_out();
  int place_link(int left, int right);
  int place_tabs(int from, int to);
  void show_hidden_tabs();

  const Theme* theme_;
  QStringList panels_;
  QStringList names_;  // of those with a tab
  QString front_;
  QPointer<QWidget> content_;
  QString subtitle_;
  QRect subtitle_at_;
  HeaderLink header_link_;
  bool is_sidebar_ = false;
  bool is_framed_ = false;
  std::vector<CardSign*> tabs_;  // at least as many as names_
  CardSign* more_;               // lists the tabs that do not fit
  Button* link_;
  CardSign* maximize_;
  CardSign* menu_;
  CardSign* close_;
};

}  // namespace orrery::gui
