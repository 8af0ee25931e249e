#include "gui/qt/pages/story_page.h"

#include <utility>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/inspector_panel.h"
#include "gui/scene/stage/stage.h"

namespace orrery::gui {
namespace {

// units: pixels at 100 %
constexpr double kLowPage = 480;
constexpr double kLowestPage = 250;

// The subject of the sentence, for the lecture view's spotlight.
Ref spoken_of(const Session& session) {
  const auto& members = session.told().telling.said.about.members;
  return members.empty() ? Ref{} : Ref{.kind = Ref::Kind::Member, .member = members.front()};
}

}  // namespace

PicturePanel* make_stage(Session* session, const Theme* theme, bool is_lecture, QWidget* parent,
                         std::function<std::vector<StageMark>()> marks) {
  const auto draw = [is_lecture, marks = std::move(marks)](const Session& told,
                                                           const Scene& scene) {
    return draw_stage(scene, {.is_lecture = is_lecture,
                              .spotlight = is_lecture ? spoken_of(told) : Ref{},
                              .marks = marks ? marks() : std::vector<StageMark>{}});
  };
  auto* stage = new PicturePanel(session, theme, draw, PicturePanel::Follow::Nothing, parent);
  stage->setAccessibleName(phrase("stage"));
  stage->set_stage(true);
  return stage;
}

StoryPage::StoryPage(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      place_(new QStackedWidget(this)),
      why_(new WhyPanel(session, theme, this)),
      stage_(make_stage(session, theme, false, this, [this] { return why_->marks(); })),
      banner_(new ViolationBanner(session, theme, this)),
      line_(new StoryLine(session, theme, StoryLine::Form::Full, this)),
      landmarks_(new LandmarksPanel(session, theme, this)),
      bar_(new InsideBar(theme, this)) {
  auto* column = new_column(this);
  place_->addWidget(stage_);
  column->addWidget(banner_);
  auto* row = new_row(nullptr);
  row->addWidget(place_, 1);
  row->addWidget(why_);
  column->addLayout(row, 1);
  add_all(column, {line_, landmarks_, bar_});
  connect(bar_, &InsideBar::asked, this, &StoryPage::on_inside_asked);
  const auto offer = [this] { bar_->show_for(!session_->world().config().program.empty()); };
  connect(session, &Session::cursor_moved, this, offer);
  offer();  // a run may have been opened before
  connect(line_, &StoryLine::why_wanted, this, &StoryPage::show_why);
  connect(why_, &WhyPanel::shown, stage_, &PicturePanel::stale);
  connect(why_, &WhyPanel::conditions_wanted, this, &StoryPage::show_conditions);
  connect(landmarks_, &LandmarksPanel::drawn_up, this, &StoryPage::show_traffic);
  connect(landmarks_, &LandmarksPanel::branch_chosen, this, &StoryPage::show_fork);
}

// Pressing the current panel's button goes back.
void StoryPage::on_inside_asked(const QString& panel) {
  if (panel.isEmpty()) return Q_EMIT all_panels_wanted();
  if (panel == QLatin1String(kTrafficPanel)) {
    const bool is_shown = place_->currentWidget() == traffic_;
    return is_shown ? Q_EMIT cluster_wanted() : show_traffic();
  }
  const bool is_shown = place_->currentWidget() == inside_ && inside_->shown() == panel;
  if (is_shown) return Q_EMIT cluster_wanted();
  show_inside(panel);
}

// The cluster diagram is the last to give up space.
void StoryPage::resizeEvent(QResizeEvent* event) {
  const bool is_low = height() < scaled(*theme_, kLowPage);
  bar_->setVisible(!is_low);
  landmarks_->set_slim(is_low);
  landmarks_->setVisible(height() >= scaled(*theme_, kLowestPage));
  line_->set_low(is_low);
  QWidget::resizeEvent(event);
}

void StoryPage::show_cluster() {
  place_->setCurrentWidget(stage_);
  bar_->show_chosen({});
}

void StoryPage::show_inside(const QString& panel) {
  if (inside_ == nullptr) {
    inside_ = new InsideView(session_, theme_, this);
    place_->addWidget(inside_);
    connect(inside_->head(), &MemberHead::left, this, &StoryPage::cluster_wanted);
  }
  inside_->show_panel(panel);
  place_->setCurrentWidget(inside_);
  bar_->show_chosen(panel);
  main_part()->setFocus();
}

void StoryPage::show_storage() {
  if (storage_ == nullptr) {
    storage_ = new StorageView(session_, theme_, this);
    connect(storage_->head(), &MemberHead::left, this, &StoryPage::cluster_wanted);
    storage_->panel()->set_motion(motion_);
    place_->addWidget(storage_);
  }
  place_->setCurrentWidget(storage_);
  bar_->show_chosen({});
}

void StoryPage::set_motion(Motion motion) {
  motion_ = motion;
  stage_->set_motion(motion);
  if (storage_ != nullptr) storage_->panel()->set_motion(motion);
}

TrafficView& StoryPage::traffic() {
  if (traffic_ != nullptr) return *traffic_;
  traffic_ = new TrafficView(session_, theme_, this);
  place_->addWidget(traffic_);
  connect(traffic_, &TrafficView::left, this, &StoryPage::cluster_wanted);
  return *traffic_;
}

ForkView& StoryPage::fork() {
  if (fork_ != nullptr) return *fork_;
  fork_ = new ForkView(session_, theme_, this);
  place_->addWidget(fork_);
  connect(fork_, &ForkView::left, this, &StoryPage::cluster_wanted);
  return *fork_;
}

void StoryPage::show_traffic() {
  place_->setCurrentWidget(&traffic());
  bar_->show_chosen(QLatin1String(kTrafficPanel));
  main_part()->setFocus();
}

void StoryPage::show_fork(const QString& other) {
  fork().show_branch(other);
  place_->setCurrentWidget(&fork());
  bar_->show_chosen({});
  main_part()->setFocus();
}

void StoryPage::show_why() {
  if (why_->isVisible()) return why_->hide();
  why_->ask();
}

void StoryPage::show_conditions() {
  show_inside(QStringLiteral("inspector"));
  if (auto* inspector = qobject_cast<InspectorPanel*>(inside_->panel())) inspector->show_why();
}

QWidget* StoryPage::main_part() {
  if (place_->currentWidget() == traffic_) return traffic_->panel();
  if (place_->currentWidget() == inside_) return inside_->panel();
  if (place_->currentWidget() == storage_) return storage_->focusProxy();
  if (place_->currentWidget() == fork_) return fork_;
  return stage_;
}

}  // namespace orrery::gui
