#include "gui/qt/session/world_server.h"

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

constexpr int kEvery = 500;  // units: milliseconds; probes over HTTP end by themselves

}  // namespace

WorldServer::WorldServer(QObject* parent) : QObject(parent) {
  if (course::add_ons().new_server) server_ = course::add_ons().new_server();
  clock_.setInterval(kEvery);
  connect(&clock_, &QTimer::timeout, this, &WorldServer::activity);
}

WorldServer::~WorldServer() = default;

// The notifier must be destroyed before its descriptor is closed.
void WorldServer::listen() {
  notifier_.reset();
  if (!is_listening()) {
    clock_.stop();
    return;
  }
  notifier_ = std::make_unique<QSocketNotifier>(server_->descriptor(), QSocketNotifier::Read);
  connect(notifier_.get(), &QSocketNotifier::activated, this, &WorldServer::activity);
  clock_.start();
}

Result<std::string> WorldServer::run_listen_command(const script::Listen& command,
                                                    script::Interpreter& interpreter) {
  if (server_ == nullptr) return course::lacks_add_on("serve real clients");
  if (command.kind == script::Listen::Kind::Close) notifier_.reset();
  auto done = server_->listen(command, interpreter);
  listen();
  Q_EMIT changed();
  return done;
}

std::vector<std::string> WorldServer::poll(script::Interpreter& interpreter) {
  if (!is_listening()) return {};
  if (!interpreter.live().branch()) notifier_.reset();
  std::vector<std::string> lines = server_->poll(interpreter);
  if (!is_listening()) {
    listen();
    Q_EMIT changed();
  }
  return lines;
}

void WorldServer::close(script::Interpreter& interpreter) {
  if (!is_listening()) return;
  notifier_.reset();
  server_->close(interpreter);
  listen();
  Q_EMIT changed();
}

QStringList WorldServer::endpoints() const {
  QStringList out;
  if (!is_listening()) return out;
  for (const std::string& one : server_->endpoints()) out << q(one);
  return out;
}

}  // namespace orrery::gui
