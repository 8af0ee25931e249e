// ProgramApi is the interface through which a Program uses its client: call, watch, keep a lease alive, sleep, print
// and exit. Like ClientContext, it lasts for one step.
//
// A program stands for the code above clientv3. One that is typed as etcdctl does what etcdctl does: it sets no
// deadlines, and exits at the first error that clientv3 passes on. The others are more careful. They give each request
// a deadline, and repeat it after a transient error if they know that to be safe.
//   in: program_api.cc, programs.cc
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "sim/client/context.h"

namespace orrery::client {

class ProgramApi {
 public:
  ProgramApi(ClientContext& context, std::uint64_t program) : context_(context), no_(program) {}

  ClientContext& context() { return context_; }
  std::uint64_t number() const { return no_; }
  Program& program() { return context_.program(no_); }
  server::Effects& step() { return context_.effects; }
  Nanos now() const { return context_.now(); }

  // Sends the program's next request, and keeps it for a retry. The response to any earlier one no longer counts.
  void ask(rpc::Request request);
  std::uint64_t watch(rpc::WatchCreateRequest request);
  void unwatch(std::uint64_t watch);
  // Renews the lease in the background. `grant` is the call that has just granted it, or null.
  void keep_alive(LeaseId lease, const Call* grant = nullptr);
  void stop_keep_alive();
  // Wakes the program at `due`, unless something else wakes it earlier.
  void sleep_until(Nanos due) { program().retry_at = due; }
  void say(std::string line);
  // The same, for a line that etcdctl prints from this response.
  void say(std::string line, rpc::Response response);
  void complain(std::string line);
  // Ends the program with etcdctl's error output and exit status.
  void fail_with(const std::string& message);
  void end(int status);
  const Call& call(std::uint64_t number) const { return *context_.client.calls.find(number); }
  void restart_member(std::uint32_t no) { context_.client.pending_work.restarts.push_back(no); }
  std::uint32_t members() const { return context_.client.members; }
  std::uint32_t client_id() const { return context_.client.no; }

 private:
  ClientContext& context_;
  std::uint64_t no_;
};

// ---- What the client tells its programs

// Passes on a call's response or a watch's. A notice without either means that the program's timer has fired.
void notify_program(ClientContext& context, std::uint64_t number, const PendingInput& notice);
// Sets the program's timer to the earliest time that it or its keep-alive stream waits for. 0 is no program.
void schedule_program(ClientContext& context, std::uint64_t number);
// A watch has lost its stream. Returns true if its program does not let it resume, and has started a new one.
bool starts_over(ClientContext& context, std::uint64_t watch);
void stop_program(ClientContext& context, std::string_view name);
void kill_program(ClientContext& context, std::string_view name);
void pause_program(ClientContext& context, std::string_view name, bool paused);

// These pass an event to the handler below for the program's kind of work.
void dispatch_response(ProgramApi& api, const PendingInput& notice);
void dispatch_watch_response(ProgramApi& api, const PendingInput& notice);
void dispatch_session_end(ProgramApi& api);
// Whether the program does what etcdctl does about deadlines and errors.
bool follows_etcdctl(const Program& program);
// Whether a later attempt may succeed where this one has failed.
bool is_transient(const Error& error);
// Whether a careful program repeats its request after a transient error.
bool asks_again(const Work& work);

// ---- clientv3's part of Library (library.h)

std::uint64_t start_program_process(ClientContext& context, std::uint64_t number);
std::uint32_t next_endpoint(ClientContext& context, const Program& program);
std::uint64_t open_program_call(ProgramApi& api, rpc::Request request);
void keep_program_lease(ProgramApi& api, LeaseId lease, const Call* grant);
void release_program_lease(ProgramApi& api);
void on_input(ProgramApi& api, const PendingInput& notice);
void set_program_timer(ClientContext& context, std::uint64_t number);

// ---- The handlers of each kind of program. Each returns at once, after starting calls, watches or sleeps.

void start(ProgramApi& api, LockHold& work);
void start(ProgramApi& api, Observe& work);
void start(ProgramApi& api, KeepAlive& work);
void start(ProgramApi& api, Transfer& work);
void start(ProgramApi& api, ListWatch& work);
void start(ProgramApi& api, Monkey& work);
// Handles the response to a request from ask().
void answered(ProgramApi& api, LockHold& work, const PendingInput& notice);
void answered(ProgramApi& api, Observe& work, const PendingInput& notice);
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
void woken(ProgramApi& api, Monkey& work);
// Called for each renewal that succeeds.
void renewed(ProgramApi& api, KeepAlive& work, const rpc::Response& response);
// Called when the client has given up the lease.
void session_ended(ProgramApi& api, LockHold& work);
void session_ended(ProgramApi& api, KeepAlive& work);
// Called when the program is canceled, so that it cleans up and exits.
void stop(ProgramApi& api, LockHold& work);
void stop(ProgramApi& api, Observe& work);
void stop(ProgramApi& api, ListWatch& work);

}  // namespace orrery::client
