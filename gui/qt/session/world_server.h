// Serves the simulated cluster to external etcd clients from Qt's event loop.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <QObject>
#include <QSocketNotifier>
#include <QString>
#include <QStringList>
#include <QTimer>

#include "base/result.h"
#include "script/console/interpreter.h"
#include "session/add_ons.h"

namespace orrery::gui {

class WorldServer : public QObject {
  Q_OBJECT

 public:
  explicit WorldServer(QObject* parent);
  ~WorldServer() override;

  // Carries out `listen` and returns what to print.
  Result<std::string> run_listen_command(const script::Listen& command,
                                         script::Interpreter& interpreter);
  // Accepts waiting requests and sends responses. Returns a console line for each.
  std::vector<std::string> poll(script::Interpreter& interpreter);
  // Pending calls fail.
  void close(script::Interpreter& interpreter);
  // "127.0.0.1:2379", n1 first; empty if it is not listening.
  QStringList endpoints() const;

 Q_SIGNALS:
  // A request has arrived or the timer has fired, so poll() is due.
  void activity();
  void changed();

 private:
  void listen();
  bool is_listening() const { return server_ != nullptr && server_->is_listening(); }

  std::unique_ptr<course::ClientServer> server_;  // null without that add-on
  std::unique_ptr<QSocketNotifier> notifier_;
  QTimer clock_;
};

}  // namespace orrery::gui
