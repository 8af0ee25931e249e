// ProgramApi is the interface through which a Program uses its client: call, watch, keep a lease alive, sleep, print
// and exit. Like ClientContext, it lasts for one step.
//
// A program stands for the code above clientv3. One that is typed as etcdctl does what etcdctl does: it sets no
// deadlines, and exits at the first error that clientv3 passes on. The others are more careful. They give each request
// a deadline, and repeat it after a transient error if they know that to be safe.
//
// The events come back through programs.h, to the functions in handlers.h.
#pragma once

#include <cstdint>
#include <string>

#include "sim/client/context.h"
#include "sim/client/streams/keep_alive.h"

namespace orrery::client {

class ProgramApi {
 public:
  ProgramApi(ClientContext& context, std::uint64_t program) : context_(context), no_(program) {}

  ClientContext& context() { return context_; }
  std::uint64_t number() const { return no_; }
  Program& program() { return context_.program(no_); }
  server::Effects& step() { return context_.effects; }
  Nanos now() const { return context_.now(); }
  bool has_correction(Correction correction) const { return context_.has_correction(correction); }
  bool release_does(Change change) const { return context_.release_does(change); }

  // -- What it asks of clientv3
  // Sends the program's next request, and keeps it for a retry. The response to any earlier one no longer counts.
  void ask(rpc::Request request);
  std::uint64_t watch(rpc::WatchCreateRequest request);
  void unwatch(std::uint64_t watch);
  // Renews the lease in the background. `grant` is the call that has just granted it, or null.
  void keep_alive(LeaseId lease, const Call* grant = nullptr);
  void stop_keep_alive();
  // What its keep-alive stream knows of it.
  LeaseHolder as_lease_holder();

  // -- What it asks of its machine
  // Wakes the program at `due`, unless something else wakes it earlier.
  void sleep_until(Nanos due) { program().retry_at = due; }
  void say(std::string line);
  // The same, for a line that etcdctl prints from this response.
  void say(std::string line, rpc::Response response);
  void complain(std::string line);
  // Ends the program with etcdctl's error output and exit status.
  void fail_with(const std::string& message);
  void end(int status);

  // -- What it can look up, and what only the chaos monkey does
  const Call& call(std::uint64_t number) const { return *context_.client.calls.find(number); }
  void restart_member(std::uint32_t no) { context_.client.pending_work.restarts.push_back(no); }
  std::uint32_t members() const { return context_.client.members; }
  std::uint32_t client_id() const { return context_.client.no; }

 private:
  ClientContext& context_;
  std::uint64_t no_;
};

// Whether the program does what etcdctl does about deadlines and errors.
bool follows_etcdctl(const Program& program);

}  // namespace orrery::client
