// A PicturePanel shows the picture of one toolkit-free view and lets the user point at its items.
// Signals from the session only mark it stale; it draws once per frame and only while visible. A click or the arrow
// keys select an item, Enter or a double click runs its command, and Ctrl+C copies the picture as text. The focus
// follows an item's Ref, not its index, so it stays in place when other items come and go.
#pragma once

#include <functional>
#include <optional>

#include <QAbstractScrollArea>
#include <QVariantAnimation>

#include "gui/qt/paint/picture_raster.h"
#include "gui/qt/session/session.h"
#include "gui/scene/actions/context_actions.h"
#include "gui/scene/views/view_registry.h"

class QLineEdit;

namespace orrery::gui {

using Draw = std::function<Picture(const Session& session, const Scene& scene)>;

// Returns the part of the session that a draw function sees.
Scene scene_of(const Session& session, const Theme& theme, QSizeF viewport_size,
               const QRectF& visible);

// How a panel animates between pictures, if its view names their parts (animation.h).
enum class Motion : std::uint8_t {
  None,   // for pictures that are saved, and tests
  Moves,  // a brief animation, which any key or click ends
  Rings,  // reduced motion: changes are circled for a second
};

class PicturePanel : public QAbstractScrollArea {
  Q_OBJECT

 public:
  PicturePanel(Session* session, const Theme* theme, Draw draw, QWidget* parent);

  // Scrolls to the bottom after each step, as a growing log needs.
  void follow_bottom() { follows_bottom_ = true; }
  // The explainer adds to the scene what the panel of this name needs.
  void set_name(std::string name) { name_ = std::move(name); }
  void hide_bars();
  // For a widget that lies over the panel's lower edge. units: pixels
  void leave_room_below(int height) {
    if (viewportMargins().bottom() != height) setViewportMargins(0, 0, 0, height);
  }
  // For a view whose picture is exactly as large as the panel and scrolls through its ViewState.
  void set_fits() {
    fits_ = true;
    hide_bars();
  }
  // Shows Session::member_for(topic) instead of Session::shown_member().
  void follow_topic(MemberTopic topic) { topic_ = topic; }
  std::uint32_t member() const {
    return topic_ ? session_->view_members().member_for(*topic_) : session_->shown_member();
  }
  // In the cluster view, a click opens the item's actions, only Up and Down move between items, and clicking the
  // background clears the selection.
  void set_cluster() { is_cluster_ = true; }
  bool is_cluster() const { return is_cluster_; }
  // A panel shows its tools while it has the pointer, or a focus that the user gave it. See Scene::is_at_rest.
  bool is_at_rest() const;
  // Opens the picture's first text box, with this text. Returns false if it has none.
  bool type_in_field(const QString& text);
  // Forces a redraw for a reason that the session does not signal.
  void stale();
  const Picture& picture();
  int focused_item() const { return focused_; }
  // Selects an item as a click would. -1 clears the selection.
  void choose(int item) { focus(item); }
  // Acts as Enter on the item does. False = the item has no command.
  bool act_on(int item);
  void set_motion(Motion motion) { motion_ = motion; }
  QRect area_on_screen(int item);

  const ViewState& view_state() const { return view_; }
  // Applies a filter, zoom, fold or scroll action of gui/scene/base/view_state.h.
  void change_view(std::string_view action);
  // Returns false if the picture has no action for this gesture.
  bool make_gesture(std::string_view gesture);
  // The editor over one of the picture's text fields; null or hidden while none is being edited.
  QLineEdit* field_editor() { return editor_; }

 Q_SIGNALS:
  // -1 means that the selection was cleared.
  void chosen(int item);
  void subtitle_changed(const QString& subtitle);
  // For views that keep state of their own, beyond the panel's ViewState.
  void view_action_given(const QString& action);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void hideEvent(QHideEvent* event) override;
  void focusInEvent(QFocusEvent* event) override;
  void scrollContentsBy(int dx, int dy) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void mouseDoubleClickEvent(QMouseEvent* event) override;
  void wheelEvent(QWheelEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;
  void contextMenuEvent(QContextMenuEvent* event) override;
  bool viewportEvent(QEvent* event) override;
  QSize sizeHint() const override { return {320, 200}; }

  QPointF on_picture(QPointF at) const;
  // -1 = none.
  int item_under(QPointF at);
  Session& session() { return *session_; }
  const Theme& theme() const { return *theme_; }

 private:
  void refresh();
  void update_bars();
  void find_focus();
  bool is_marked_as_chosen() const;
  void begin_motion();
  void end_motion();
  const Picture& moment();
  QPointF origin() const;
  void focus(int item);
  // Returns false if the key is not a selection key.
  bool choose_by_key(int key);
  void follow_session();
  void edit_field(const TextField& field);
  void offer_focus();
  // `how` is "over" or "to".
  void drag_to(QPointF at, std::string_view how);
  void show_menu(int item, QPoint place);
  bool has_actions(int item);
  void add_item_actions(QMenu& menu, const Item& item);

  Session* session_;
  const Theme* theme_;
  Draw draw_;
  std::string name_;
  Picture picture_;
  PictureRaster raster_;
  ViewState view_;
  bool fits_ = false;  // the view scrolls through view_, not through the scroll bars
  std::uint64_t run_ = 0;
  std::uint32_t member_ = 0;
  std::optional<MemberTopic> topic_;
  QLineEdit* editor_ = nullptr;
  TextField edited_;
  std::string focused_field_;  // the verb and text of the field that has asked for the focus
  std::string dragged_;        // Item::drag, while the button is down
  QPoint wheel_;               // rotation that has not added up to a notch yet
  bool fresh_ = false;
  bool follow_due_ = true;
  int focused_ = -1;
  Item focus_;                      // the item as it was when it got the focus
  int place_ = 0;                   // its index, where the arrow keys resume if it disappears
  bool came_by_key_ = true;         // the focus
  bool is_chosen_by_user_ = false;  // the focus, as opposed to one that a layout gave it
  bool was_at_rest_ = true;         // when the picture was made
  bool is_cluster_ = false;
  bool follows_bottom_ = false;
  Motion motion_ = Motion::None;
  bool cursor_moved_ = false;  // since the picture was made
  Picture before_;             // where the motion began
  Picture moment_;             // in the middle of it
  QVariantAnimation way_;
};

}  // namespace orrery::gui
