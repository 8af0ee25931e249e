// SteppedServer: serves a world that somebody cranks: callers wait until their messages were delivered.
//   used by: cli (serve --paused, console), gui    uses: dispatcher.h, call_table.h, console (the live line)
//   ideas:   the world is the interpreter's. What comes in is an action at the tip of its live line, as if it had been
//            typed; what steps of that line tell callers goes out. Looking at the past disturbs nobody, and what is
//            done there makes a branch on which past callers are ghosts. Time is the world's: no host clock moves it.
//   limits:  a caller's own deadline runs by its own clock: it goes, and that is an action, too.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "net/server/call_table.h"
#include "net/server/dispatcher.h"
#include "net/server/endpoints.h"
#include "platform/wake_pipe.h"
#include "script/console/interpreter.h"

namespace orrery::net {

class SteppedServer {
 public:
  // Listens at the addresses of each member; nobody is let in before open(). With a key callers show and get its JWTs,
  // whose times are the host's. Errors: Unavailable (an address).
  static Result<std::unique_ptr<SteppedServer>> listen(
      const sim::WorldConfig& config, const std::vector<MemberAddresses>& addresses,
      std::shared_ptr<const TokenKey> token_key = nullptr);
  // The line at the cursor is the live one.
  Result<void> open(lang::Interpreter& interpreter);
  // The interpreter's live line ends with the server only if end() is called.
  ~SteppedServer() = default;
  SteppedServer(const SteppedServer&) = delete;
  SteppedServer& operator=(const SteppedServer&) = delete;

  // Can be read when somebody has come.
  int descriptor() const { return wake_pipe_.descriptor(); }
  // Takes what has come and sends responses. To be called when the descriptor says so, after each command, and now
  // and then. What happened, a line each. requires: the interpreter has its live line
  std::vector<std::string> poll(lang::Interpreter& interpreter);
  // Calls that wait fail; from here on the line at the cursor is the live one.
  Result<void> move_here(lang::Interpreter& interpreter);
  // Calls that wait fail.
  void end(lang::Interpreter& interpreter);

  // "127.0.0.1:2379", n1 first.
  std::vector<std::string> endpoints() const { return endpoints_.client_addresses(); }

 private:
  SteppedServer() = default;

  Dispatcher new_dispatcher();
  void drop_callers();
  void submit(lang::Interpreter& interpreter, const RpcEvent& event,
              std::vector<std::string>& lines);
  void send_responses(lang::Interpreter& interpreter, std::vector<std::string>& lines);
  Nanos now() const;

  platform::WakePipe wake_pipe_;  // before the endpoints, whose threads write to it
  Endpoints endpoints_;
  std::shared_ptr<const TokenKey> token_key_;  // null = callers show the world's own tokens
  Dispatcher dispatcher_{endpoints_};
  CallTable calls_;
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
};

// Carries out `door ...`: words for the reader. Errors: WrongUse (there is a door, or none), Unavailable (an address).
Result<std::string> run_listen_command(const lang::Listen& command,
                                       std::unique_ptr<SteppedServer>& api_server,
                                       lang::Interpreter& interpreter);
// poll(), if there is a server. With a new world it closes.
std::vector<std::string> poll(std::unique_ptr<SteppedServer>& api_server,
                              lang::Interpreter& interpreter);
// For a shell: "export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=127.0.0.1:2379"
std::string environment_of(const std::vector<std::string>& endpoints);

}  // namespace orrery::net
