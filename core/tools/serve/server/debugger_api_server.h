// SteppedServer serves real clients from a world that the user steps manually, so a client waits until its messages
// are delivered. Each request becomes an action at the tip of the interpreter's live branch, and only steps on that
// branch send responses. Viewing or branching from the past does not affect clients. Time is simulated and does not
// follow the host's clock.
// limits: a client's own deadline runs in real time; its disconnect is recorded as an action too.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "platform/wake_pipe.h"
#include "script/console/interpreter.h"
#include "serve/server/dispatcher.h"
#include "serve/server/endpoints.h"
#include "serve/server/open_client_calls.h"

namespace orrery::net {

class SteppedServer {
 public:
  // Binds each member's addresses but accepts nothing until open(). With a key, clients use JWTs signed by that key,
  // with times from the host's clock. Fails with Unavailable for an address.
  static Result<std::unique_ptr<SteppedServer>> listen(
      const sim::WorldConfig& config, const std::vector<MemberAddresses>& addresses,
      std::shared_ptr<const TokenKey> token_key = nullptr);
  // Starts accepting clients, and makes the branch at the interpreter's cursor the live one.
  Result<void> open(script::Interpreter& interpreter);
  // The interpreter keeps its live branch unless end() was called.
  ~SteppedServer() = default;
  SteppedServer(const SteppedServer&) = delete;
  SteppedServer& operator=(const SteppedServer&) = delete;

  // Becomes readable when a request has arrived.
  int descriptor() const { return wake_pipe_.descriptor(); }
  // Submits the requests that have arrived and sends the responses, and returns one line for each. Call it when the
  // descriptor is readable, after each command, and periodically. requires: the interpreter has a live branch
  std::vector<std::string> poll(script::Interpreter& interpreter);
  // Fails all pending calls, and makes the branch at the cursor the live one.
  Result<void> move_here(script::Interpreter& interpreter);
  // Fails all pending calls, and ends the interpreter's live branch.
  void end(script::Interpreter& interpreter);

  // "127.0.0.1:2379", n1 first.
  std::vector<std::string> endpoints() const { return endpoints_.client_addresses(); }

 private:
  SteppedServer() = default;

  Dispatcher new_dispatcher();
  void drop_callers();
  void submit(script::Interpreter& interpreter, const RpcEvent& event,
              std::vector<std::string>& lines);
  void send_responses(script::Interpreter& interpreter, std::vector<std::string>& lines);
  Nanos now() const;

  platform::WakePipe wake_pipe_;  // before the endpoints, whose threads write to it
  Endpoints endpoints_;
  std::shared_ptr<const TokenKey> token_key_;  // null = clients use the simulator's own tokens
  Dispatcher dispatcher_{endpoints_};
  CallTable calls_;
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
};

// Executes the `listen` command and returns its output. Fails with InvalidState if the server is already open or
// closed, or Unavailable for an address.
Result<std::string> run_listen_command(const script::Listen& command,
                                       std::unique_ptr<SteppedServer>& api_server,
                                       script::Interpreter& interpreter);
// Polls the server, if there is one. Closes it if the simulated cluster was replaced.
std::vector<std::string> poll(std::unique_ptr<SteppedServer>& api_server,
                              script::Interpreter& interpreter);
// For a shell: "export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=127.0.0.1:2379"
std::string environment_of(const std::vector<std::string>& endpoints);

}  // namespace orrery::net
