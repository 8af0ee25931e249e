#include "gui/qt/panels/why_driver.h"

#include <QApplication>
#include <QClipboard>

#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/session/thread_pool.h"
#include "gui/session/explainer.h"

namespace orrery::gui {

WhyDriver::WhyDriver(Session* session, PicturePanel* panel, QObject* parent)
    : QObject(parent), session_(session) {
  slice_.setSingleShot(true);
  playback_.setSingleShot(true);
  connect(&slice_, &QTimer::timeout, this, [this, panel] {
    session_->explainer().advance(start_thread_per_core);
    panel->stale();
    schedule();
  });
  connect(&playback_, &QTimer::timeout, this, [this] { apply("why tick"); });
  connect(session_, &Session::explanation_changed, this, &WhyDriver::schedule);
  take_actions_of(panel);
}

void WhyDriver::take_actions_of(PicturePanel* panel) {
  connect(panel, &PicturePanel::view_action_given, this,
          [this](const QString& action) { apply(action.toStdString()); });
}

void WhyDriver::apply(const std::string& action) {
  Explainer& explainer = session_->explainer();
  if (action == scene::kCopyWhyAction)
    return QApplication::clipboard()->setText(q(explainer.report()));
  const std::string command = explainer.apply(action);
  if (!command.empty()) session_->execute(q(command));
}

void WhyDriver::schedule() {
  // A long command processes events too, and the tests wait for its end.
  constexpr int kBusyMillis = 100;
  constexpr int kPollMillis = 30;
  const Explainer& explainer = session_->explainer();
  const int pause = explainer.waits_for_thread() ? kPollMillis : 0;
  if (explainer.has_work()) slice_.start(session_->is_busy() ? kBusyMillis : pause);
  if (!explainer.model().is_playing) return playback_.stop();
  if (!playback_.isActive()) playback_.start(explainer.link_millis());
}

}  // namespace orrery::gui
