#include "gui/qt/start_page/opening_replay.h"

#include <QApplication>

#include "gui/qt/session/player.h"
#include "gui/session/example_cluster.h"

namespace orrery::gui {
namespace {

// Lives as long as the replay plays.
class ReplaySkipper : public QObject {
 public:
  ReplaySkipper(Session* session, Player* player)
      : QObject(player), session_(session), player_(player) {
    qApp->installEventFilter(this);
    connect(player, &Player::changed, this, [this] {
      qApp->removeEventFilter(this);
      deleteLater();
    });
  }

 protected:
  bool eventFilter(QObject* /*watched*/, QEvent* event) override {
    if (event->type() == QEvent::KeyPress || event->type() == QEvent::MouseButtonPress) {
      player_->stop();
      session_->scrub(session_->branch().length());
    }
    return false;
  }

 private:
  Session* session_;
  Player* player_;
};

}  // namespace

void play_opening_replay(Session* session, Player* player) {
  session->scrub(before_last_put(session->branch()));
  player->play_until(session->branch().length());
  if (player->is_playing()) new ReplaySkipper(session, player);
}

}  // namespace orrery::gui
