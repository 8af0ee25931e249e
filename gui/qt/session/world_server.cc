#include "gui/qt/session/world_server.h"

#include "gui/qt/paint/qt_strings.h"
#include "serve/server/debugger_api_server.h"

namespace orrery::gui {
namespace {

constexpr int kEvery = 500;  // units: milliseconds; probes over HTTP end by themselves

}  // namespace

WorldServer::WorldServer(QObject* parent) : QObject(parent) {
  clock_.setInterval(kEvery);
  connect(&clock_, &QTimer::timeout, this, &WorldServer::activity);
}

WorldServer::~WorldServer() = default;

// The notifier must be destroyed before its descriptor is closed.
void WorldServer::listen() {
  notifier_.reset();
  if (server_ == nullptr) {
    clock_.stop();
    return;
  }
  notifier_ = std::make_unique<QSocketNotifier>(server_->descriptor(), QSocketNotifier::Read);
  connect(notifier_.get(), &QSocketNotifier::activated, this, &WorldServer::activity);
  clock_.start();
}

Result<std::string> WorldServer::run_listen_command(const script::Listen& command,
                                                    script::Interpreter& interpreter) {
  if (command.kind == script::Listen::Kind::Close) notifier_.reset();
  auto done = net::run_listen_command(command, server_, interpreter);
  listen();
  Q_EMIT changed();
  return done;
}

std::vector<std::string> WorldServer::poll(script::Interpreter& interpreter) {
  if (server_ == nullptr) return {};
  if (!interpreter.live().branch()) notifier_.reset();
  std::vector<std::string> lines = net::poll(server_, interpreter);
  if (server_ == nullptr) {
    listen();
    Q_EMIT changed();
  }
  return lines;
}

void WorldServer::close(script::Interpreter& interpreter) {
  if (server_ == nullptr) return;
  notifier_.reset();
  server_->end(interpreter);
  server_.reset();
  listen();
  Q_EMIT changed();
}

QStringList WorldServer::endpoints() const {
  QStringList out;
  if (server_ == nullptr) return out;
  for (const std::string& one : server_->endpoints()) out << q(one);
  return out;
}

}  // namespace orrery::gui
