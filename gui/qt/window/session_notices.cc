#include "gui/qt/window/session_notices.h"

#include <algorithm>

#include <QCoreApplication>

#include "gui/qt/pages/program_prompt.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/session/presenter.h"

namespace orrery::gui {

namespace {

constexpr int kSoon = 300;  // milliseconds before progress is shown

bool external_client_waits(const sim::World& world) {
  return std::ranges::any_of(world.clients(), [](const auto& client) {
    return !client.second->external_clients().calls().empty();
  });
}

}  // namespace

SessionNotices::SessionNotices(const WindowContext& context) : WindowPart(context) {
  session_->set_look_up([this] { look_up(); });
  session_->set_program_prompt(
      [this](const QString& program) { return ask_to_start_program(window_, program); });
  connect(session_, &Session::rested, this, &SessionNotices::rest);
  connect(session_, &Session::console_changed, this, &SessionNotices::follow_console);
  for (const auto signal :
       {&Session::cursor_moved, &Session::api_changed, &Session::console_changed})
    connect(session_, signal, this, &SessionNotices::follow_callers);
  connect(player_, &Player::changed, this, &SessionNotices::follow_callers);
}

SessionNotices::~SessionNotices() {
  session_->set_look_up({});
  session_->set_program_prompt({});
}

void SessionNotices::follow_console() {
  rest();
  notices_->dismiss(Notice::Topic::Error);
  notices_->dismiss(Notice::Topic::Hint);
  const sim::WorldConfig& config = session_->world().config();
  if (config.function == nullptr) notices_->dismiss(Notice::Topic::Watched);
  // In the shell, the console shows the error, but only one line of it. A compiler's has several.
  const bool is_long = session_->error_message().contains(u'\n') &&
                       (!config.program.empty() || config.function != nullptr);
  if (!session_->error_message().isEmpty() &&
      (is_long || !pages_->shows_shell() || !pages_->shell().console()->shows_errors())) {
    notices_->show_notice({.topic = Notice::Topic::Error, .message = session_->error_message()});
  } else if (session_->has_just_branched() && !session_->presenter().is_presenting()) {
    // A lecture has its own way back, and there a notice would cover the prompt.
    notices_->show_notice({.topic = Notice::Topic::Hint,
                           .message = session_->console().back().text,
                           .act = phrase("Undo"),
                           .on_act = [this] { session_->stepper().undo(); }});
  }
}

void SessionNotices::follow_callers() {
  const bool waits = !player_->is_playing() && !session_->api_endpoints().isEmpty() &&
                     external_client_waits(session_->world());
  if (!waits) return notices_->dismiss(Notice::Topic::Waiting);
  notices_->show_notice(
      {.topic = Notice::Topic::Waiting,
       .message =
           phrase("etcdctl is waiting for a response. Press Play, or step through the request."),
       .act = phrase("Play"),
       .on_act = [this] { player_->toggle(); }});
}

void SessionNotices::look_up() {
  if (!busy_since_.isValid()) busy_since_.start();
  if (busy_since_.elapsed() > kSoon) {
    const QString work = session_->work_description();
    notices_->show_notice({.topic = Notice::Topic::Busy,
                           .message = work.isEmpty()
                                          ? phrase("Still running: the virtual time is %1.")
                                                .arg(q(time_text(session_->world().now())))
                                          : work,
                           .act = phrase("Stop (Escape)"),
                           .on_act = [this] { session_->input().stop_work(); }});
  }
  QCoreApplication::processEvents();
}

void SessionNotices::rest() {
  busy_since_.invalidate();
  notices_->dismiss(Notice::Topic::Busy);
}

}  // namespace orrery::gui
