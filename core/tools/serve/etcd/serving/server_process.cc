#include "serve/etcd/serving/server_process.h"

#include <arpa/inet.h>
#include <atomic>
#include <csignal>
#include <random>
#include <thread>

#include "platform/system_layer.h"

namespace orrery::etcd {

namespace {

bool stops_on_hangup = false;

sigset_t ending_signals() {
  sigset_t out;
  sigemptyset(&out);
  sigaddset(&out, SIGINT);
  sigaddset(&out, SIGTERM);
  if (stops_on_hangup) sigaddset(&out, SIGHUP);
  return out;
}

}  // namespace

bool is_loopback(const std::string& host) {
  // A name such as "127.0.0.1.example" may resolve to any address.
  in_addr address{};
  return host == "localhost" || host == "::1" ||
         (host.starts_with("127.") && ::inet_aton(host.c_str(), &address) != 0);
}

std::uint64_t fresh_seed(std::uint64_t seed) {
  if (seed != 0) return seed;
  std::random_device device;
  return (std::uint64_t{device()} << 31U) | device();
}

void stop_on_hangup() {
  struct sigaction now = {};
  ::sigaction(SIGHUP, nullptr, &now);
  stops_on_hangup = now.sa_handler != SIG_IGN;
}

void hold_back_signals() {
  const sigset_t signals = ending_signals();
  ::pthread_sigmask(SIG_BLOCK, &signals, nullptr);
}

Result<int> run_until_signal(net::LiveServer& api_server) {
  std::atomic<int> seen = 0;
  const std::jthread watch([&](const std::stop_token& over) {
    const sigset_t signals = ending_signals();
    while (!over.stop_requested()) {
      const int signal = platform::wait_for_signal(signals, /*timeout_ms=*/200);
      if (signal == 0) continue;
      seen = signal;
      return api_server.stop();
    }
  });
  if (const auto served = api_server.run(); !served) return fail(served.error());
  return seen.load();
}

}  // namespace orrery::etcd
