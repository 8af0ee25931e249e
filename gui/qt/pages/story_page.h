// StoryPage is the Story workspace, with the cluster diagram, the narration, the timeline of main events and the
// "Look inside" bar. The central area can instead show a member's details, its storage, the message sequence diagram
// or two branches side by side. The surrounding parts stay, and shrink in a short window.
#pragma once

#include <functional>
#include <vector>

#include <QStackedWidget>

#include "gui/qt/member_detail/detail_view.h"
#include "gui/qt/member_detail/storage_view.h"
#include "gui/qt/pages/detail_panel_bar.h"
#include "gui/qt/pages/key_events_panel.h"
#include "gui/qt/pages/narration_line.h"
#include "gui/qt/pages/violation_banner.h"
#include "gui/qt/pages/why_panel.h"
#include "gui/qt/timeline/fork_view.h"
#include "gui/qt/timeline/message_sequence_view.h"

namespace orrery::gui {

// Creates the cluster diagram panel for the Story or lecture view. `marks` locates the causes listed next to it.
PicturePanel* make_stage(Session* session, const Theme* theme, bool is_lecture, QWidget* parent,
                         std::function<std::vector<StageMark>()> marks = {});

class StoryPage : public QWidget {
  Q_OBJECT

 public:
  StoryPage(Session* session, const Theme* theme, QWidget* parent);

  PicturePanel* stage() { return stage_; }
  StoryLine* line() { return line_; }
  LandmarksPanel* landmarks() { return landmarks_; }
  InsideBar* inside_bar() { return bar_; }
  ViolationBanner* banner() { return banner_; }
  // Null until a detail panel is first opened.
  InsideView* inside() { return inside_; }
  // Made when first asked for.
  TrafficView& traffic();
  ForkView& fork();

  void show_cluster();
  void show_inside(const QString& panel);
  void show_storage();
  void show_traffic();
  // Applies to the cluster diagram and to the panels that replace it.
  void set_motion(Motion motion);
  // Shows the current branch next to `other`.
  void show_fork(const QString& other);
  // Toggles the "Why?" panel next to the cluster diagram.
  void show_why();
  WhyPanel* why() { return why_; }
  bool shows_cluster() const { return place_->currentWidget() == stage_; }
  // The widget that has the keyboard focus by default.
  QWidget* main_part();

 Q_SIGNALS:
  void all_panels_wanted();
  // Out of the storage view.
  void cluster_wanted();

 protected:
  void resizeEvent(QResizeEvent* event) override;

 private:
  void on_inside_asked(const QString& panel);
  void show_conditions();

  Session* session_;
  const Theme* theme_;
  QStackedWidget* place_;
  WhyPanel* why_;
  PicturePanel* stage_;
  InsideView* inside_ = nullptr;
  StorageView* storage_ = nullptr;
  Motion motion_ = Motion::None;
  TrafficView* traffic_ = nullptr;
  ForkView* fork_ = nullptr;
  ViolationBanner* banner_;
  StoryLine* line_;
  LandmarksPanel* landmarks_;
  InsideBar* bar_;
};

}  // namespace orrery::gui
