#include "gui/qt/start_page/opening_replay.h"

#include <QApplication>

#include "gui/qt/session/player.h"
#include "gui/session/example_cluster.h"

namespace orrery::gui {
namespace {

// Lives as long as the replay plays, which it does event by event.
class OpeningReplay : public QObject {
 public:
  OpeningReplay(Session* session, Player* player, const QObject* pause)
      : QObject(player),
        session_(session),
        player_(player),
        pause_(pause),
        run_(session->runs()),
        detail_(session->detail()) {
    session->narrator().set_detail(scene::StepGranularity::Student);
    session->scrub(before_last_put(session->branch()));
    player->play_until(session->branch().length());
    qApp->installEventFilter(this);
    connect(player, &Player::changed, this, &OpeningReplay::finish);
  }

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override {
    const bool is_click =
        event->type() == QEvent::MouseButtonPress && watched->isWidgetType() && watched != pause_;
    const bool is_key =
        event->type() == QEvent::KeyPress || event->type() == QEvent::ShortcutOverride;
    if (is_click || is_key) player_->stop();
    return false;
  }

 private:
  // One command for the whole put makes the headline report its main event, and the views highlight all its changes.
  void finish() {
    qApp->removeEventFilter(this);
    player_->disconnect(this);
    deleteLater();
    session_->narrator().set_detail(detail_);
    if (session_->runs() != run_) return;
    session_->scrub(before_last_put(session_->branch()));
    const std::size_t steps = session_->branch().length() - session_->position();
    session_->execute(QStringLiteral("continue within 0s steps %1").arg(steps));
  }

  Session* session_;
  Player* player_;
  const QObject* pause_;
  std::uint64_t run_;
  scene::StepGranularity detail_;  // the user's
};

}  // namespace

void play_opening_replay(Session* session, Player* player, const QObject* pause) {
  new OpeningReplay(session, player, pause);
}

}  // namespace orrery::gui
