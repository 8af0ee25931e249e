// ProgramApi is the interface through which a Program uses its client: call, watch, sleep, print and exit. Like
// Effects, it is created for each event and is never part of a world. An unanswered request is retried after a delay
// unless the program forbids that.
//   in: programs.cc
#pragma once

#include <string>
#include <utility>

#include "sim/client/client.h"

namespace orrery::client {

class ProgramApi {
 public:
  ProgramApi(Client& client, server::Effects& effects, std::uint64_t program)
      : client_(client), effects_(effects), no_(program) {}

  Program& program() { return *client_.programs_.edit(no_); }

  template <class W>
  W& work() {
    return get<W>(program().work);
  }

  server::Effects& step() { return effects_; }

  Nanos now() const { return effects_.now(); }

  // Sends the program's main request and keeps it for a retry. Returns the call's number.
  std::uint64_t ask(rpc::Request request);
  // Sends a request alongside the main one, such as a lease renewal. It is not kept for a retry.
  std::uint64_t ask_beside(rpc::Request request);
  std::uint64_t watch(rpc::WatchCreateRequest request);
  void unwatch(std::uint64_t watch);
  // Wakes the program at `due`, unless something else wakes it earlier.
  void sleep_until(Nanos due) { program().retry_at = due; }
  void say(std::string line);
  // The same, for a line that etcdctl prints from this response.
  void say(std::string line, rpc::Response response);
  void complain(std::string line);
  // Ends the program with etcdctl's error output and exit status.
  void fail_with(const std::string& message);
  void end(int status);
  // Restarts the client's own timer for its lease, which has just been granted or renewed.
  void extend_session(std::int64_t ttl);
  const Call& call(std::uint64_t number) const { return *client_.calls_.find(number); }
  void restart_member(std::uint32_t no) { client_.errands_.restarts.push_back(no); }
  std::uint32_t members() const { return client_.endpoints_; }
  std::uint32_t client_id() const { return client_.no_; }

 private:
  std::uint32_t next_endpoint(bool needs_leader);

  Client& client_;
  server::Effects& effects_;
  std::uint64_t no_;
};

// The event handlers of each kind of program. Each returns at once, after starting calls, watches or sleeps.
void start(ProgramApi& api, LockHold& work);
void start(ProgramApi& api, Observe& work);
void start(ProgramApi& api, KeepAlive& work);
void start(ProgramApi& api, Transfer& work);
void start(ProgramApi& api, ListWatch& work);
void start(ProgramApi& api, Monkey& work);
// Handles the response to a request from ask() or ask_beside().
void answered(ProgramApi& api, LockHold& work, const PendingInput& notice);
void answered(ProgramApi& api, Observe& work, const PendingInput& notice);
void answered(ProgramApi& api, KeepAlive& work, const PendingInput& notice);
void answered(ProgramApi& api, Transfer& work, const PendingInput& notice);
void answered(ProgramApi& api, ListWatch& work, const PendingInput& notice);
void answered(ProgramApi& api, Monkey& work, const PendingInput& notice);
void on_notification(ProgramApi& api, LockHold& work, const PendingInput& notice);
void on_notification(ProgramApi& api, Observe& work, const PendingInput& notice);
void on_notification(ProgramApi& api, ListWatch& work, const PendingInput& notice);
// Reports whether the program forgets its revision when its connection breaks, and so starts a new watch.
bool forgets_its_place(const ListWatch& work, std::uint64_t watch);
void watch_lost(ProgramApi& api, ListWatch& work);
// Called when the time given to sleep_until() is reached.
void woken(ProgramApi& api, LockHold& work);
void woken(ProgramApi& api, KeepAlive& work);
void woken(ProgramApi& api, Monkey& work);
// Called when no renewal has been answered for a whole TTL.
void session_ended(ProgramApi& api, LockHold& work);
void session_ended(ProgramApi& api, KeepAlive& work);
// Called when the program is canceled, so that it cleans up and exits.
void stop(ProgramApi& api, LockHold& work);
void stop(ProgramApi& api, Observe& work);
void stop(ProgramApi& api, ListWatch& work);

}  // namespace orrery::client
