// WorldServer: serves the window's world to clients from outside, from Qt's event loop.
//   used by: Session    uses: door (SteppedServer)
#pragma once

#include <memory>

#include <QObject>
#include <QSocketNotifier>
#include <QString>
#include <QStringList>
#include <QTimer>

#include "base/result.h"
#include "script/console/interpreter.h"

namespace orrery::net {
class SteppedServer;
}

namespace orrery::gui {

class WorldServer : public QObject {
  Q_OBJECT

 public:
  explicit WorldServer(QObject* parent);
  ~WorldServer() override;

  // Carries out `door ...`: what to say. Errors: as door::run_listen_command.
  Result<QString> run_listen_command(const lang::Listen& command, lang::Interpreter& interpreter);
  // Takes what has come and sends responses: a line for each.
  QStringList poll(lang::Interpreter& interpreter);
  // Calls that wait fail.
  void close(lang::Interpreter& interpreter);
  // "127.0.0.1:2379", n1 first; empty = it is closed.
  QStringList endpoints() const;

 Q_SIGNALS:
  // Somebody has come, or some time has passed: poll().
  void activity();
  void changed();

 private:
  void listen();

  std::unique_ptr<net::SteppedServer> server_;
  std::unique_ptr<QSocketNotifier> notifier_;
  QTimer clock_;
};

}  // namespace orrery::gui
