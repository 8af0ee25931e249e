// Plays the example cluster's last put when it opens. The user's first click or key skips to the end, because a command
// in the middle of the replay would start a branch that the user did not ask for.
#pragma once

class QObject;

namespace orrery::gui {

class Player;
class Session;

// The `pause` button stops the replay itself. If it were stopped before the click, the button would play.
void play_opening_replay(Session* session, Player* player, const QObject* pause);

}  // namespace orrery::gui
