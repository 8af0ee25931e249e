#include "gui/qt/panels/scenario_driver.h"

#include <utility>

#include <QApplication>
#include <QClipboard>

#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/session/thread_pool.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {

ScenarioDriver::ScenarioDriver(Session* session, const QList<PicturePanel*>& panels,
                               ShowSource show_source, QObject* parent)
    : QObject(parent), session_(session), show_source_(std::move(show_source)) {
  slice_.setSingleShot(true);
  connect(&slice_, &QTimer::timeout, this, [this, panels] {
    session_->scenario_panels().advance(start_thread_per_core);
    for (PicturePanel* panel : panels) panel->stale();
    schedule();
  });
  for (const auto signal : {&Session::explanation_changed, &Session::cursor_moved,
                            &Session::history_changed, &Session::console_changed}) {
    connect(session_, signal, this, &ScenarioDriver::schedule);
  }
  for (PicturePanel* panel : panels) {
    connect(panel, &PicturePanel::view_action_given, this,
            [this](const QString& action) { apply(action.toStdString()); });
  }
  schedule();
}

void ScenarioDriver::apply(const std::string& action) {
  if (action == kCopyScenarioAction)
    return QApplication::clipboard()->setText(q(session_->scenario_panels().script()));
  if (action.starts_with(kShowSourceAction))
    return show_source_(q(action.substr(kShowSourceAction.size())));
  if (action.starts_with(kFollowLineAction)) show_source_({});
  session_->scenario_panels().apply(action);
}

void ScenarioDriver::schedule() {
  // A long command processes events too, and the work waits for its end.
  constexpr int kWhileBusyMillis = 100;
  // Each look at the threads' results repaints the map, which takes a core from them.
  constexpr int kPollMillis = 70;
  const ScenarioPanels& panels = session_->scenario_panels();
  if (!panels.has_work()) return;
  if (!panels.waits_for_threads()) return slice_.start(session_->is_busy() ? kWhileBusyMillis : 0);
  // During a drag, a timer that started over with each event would never fire.
  if (!slice_.isActive()) slice_.start(kPollMillis);
}

}  // namespace orrery::gui
