// LiveConsole executes commands from standard input against a live server. A background thread reads and parses them,
// and the world's thread runs them and records them like any other action. Only faults, `show`, `print`, `help` and
// `quit` are available; there is no stepping or time travel.
//   note: a background job reads nothing from its terminal, because that input belongs to the shell.
#pragma once

#include <atomic>
#include <string>
#include <thread>

#include "serve/server/live_server.h"

namespace orrery::etcd {

class LiveConsole {
 public:
  // Runs until it is destroyed, the input ends, or `quit` stops the API server.
  // requires: the server outlives the console
  explicit LiveConsole(net::LiveServer& api_server);
  ~LiveConsole();
  LiveConsole(const LiveConsole&) = delete;
  LiveConsole& operator=(const LiveConsole&) = delete;

 private:
  void read();
  void take(const std::string& line);

  net::LiveServer* api_server_;
  std::atomic<bool> over_ = false;
  std::thread thread_;
};

}  // namespace orrery::etcd
