// RequestLog follows every request and lease through the steps that it is shown. It compares the worlds before and
// after each step, so the simulated code needs no instrumentation. It knows only the requests that begin in those
// steps.
//   invariant: every record carries its step, so forget_after() leaves what a log shown fewer steps would hold.
//   in: request_log.cc, request_log_clients.cc, request_log_members.cc, request_log_watches.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "narration/step_context.h"
#include "trace/lease_names.h"
#include "trace/request.h"

namespace orrery::trace {

// The life of a lease. Its TTL, time left and keys are in the lessor.
struct LeaseHistory {
  struct Renewal {
    std::size_t step = 0;
    Nanos when;
    bool by_election = false;  // a new leader restarted the TTL, and no client asked for it
  };

  LeaseId id;
  std::int64_t ttl = 0;     // units: seconds
  RequestNumber grant = 0;  // it has the user and the client
  std::size_t granted_step = 0;
  std::vector<Renewal> renewals;
  std::size_t ended_step = 0;  // 0 = it still exists at the end of the branch
  RequestNumber revocation = 0;
  bool has_expired = false;  // as opposed to a revocation by a client
  std::size_t deleted_keys = 0;
  std::int64_t revision = 0;  // of those deletions

  // Returns null if there is none up to `position`.
  const Renewal* last_renewal(std::size_t position) const;
};

class RequestLog {
 public:
  RequestLog() = default;
  // `world` is the one before the first step that the log will be shown.
  explicit RequestLog(const sim::World& world) : lease_names_(world) {}

  // Returns the first request that the step concerned, or 0.
  RequestNumber observe(const narration::StepScene& scene, std::size_t step);
  // `world` is the one at that position.
  void forget_after(std::size_t position, const sim::World& world);

  // all()[i] has the number i + 1.
  const std::vector<TracedRequest>& all() const { return requests_; }
  // requires: 1 <= no <= all().size()
  const TracedRequest& at(RequestNumber no) const { return requests_.at(no - 1); }
  // How many requests have begun by `position`.
  std::size_t count(std::size_t position) const;
  // These return 0 if there is no such request.
  RequestNumber of_call(std::uint32_t client, std::uint64_t call) const;
  RequestNumber of_watch(std::uint32_t client, std::uint64_t watch) const;
  RequestNumber of_entry(Index index, Term term) const;
  RequestNumber of_revision(std::int64_t revision) const;

  // In the order of their grants.
  const std::vector<LeaseHistory>& leases() const { return leases_; }
  // The names as of the last step.
  const LeaseNames& lease_names() const { return lease_names_; }

 private:
  // An attempt of a request, and the step since which a key refers to it.
  struct Link {
    RequestNumber request = 0;
    std::size_t attempt = 0;
    std::size_t step = 0;
    std::uint64_t handler = 0;  // set only in handlers_
  };
  // A client and its number for a call, a watch or a stream.
  using ClientKey = std::pair<std::uint32_t, std::uint64_t>;
  // A member, how often it has started, and its number for a handler, or for a stream and a watcher.
  using MemberKey = std::tuple<std::uint32_t, std::uint64_t, std::uint64_t, std::int64_t>;
  using Scene = narration::StepScene;

  TracedRequest& edit(RequestNumber no) { return requests_.at(no - 1); }
  RpcAttempt& attempt_of(const Link& link) { return edit(link.request).attempts.at(link.attempt); }
  TracedRequest& begin_request(std::uint32_t client, std::uint64_t call,
                               const rpc::Request& request);
  Link begin_attempt(RequestNumber no, std::uint32_t member, std::string aside = {});
  void mark(const Link& link, TraceStage stage, std::uint32_t member, std::int64_t number = 0,
            std::uint64_t detail = 0);
  void end_request(RequestNumber no, const std::optional<Error>& error,
                   const rpc::Response& response);
  static MemberKey key_on(const sim::World& world, std::uint32_t member, std::uint64_t no,
                          std::int64_t watcher = 0);
  static std::int64_t code_of(const std::optional<Error>& error);

  // -- request_log_clients.cc
  void observe_client(const Scene& scene);
  void observe_response(const Scene& scene);
  void observe_call(std::uint32_t client, std::uint64_t number, const client::Call* was,
                    const client::Call& is);
  void observe_external_calls(const Scene& scene, const client::Client& was,
                              const client::Client& is);

  // -- request_log_members.cc
  void observe_member(const Scene& scene);
  void observe_crash(const Scene& scene);
  void observe_new_handler(const Scene& scene, std::uint64_t no, const server::HandlerLane& is);
  void observe_handler(const Scene& scene, const Link& link, const server::HandlerLane& was,
                       const server::HandlerLane& is);
  void observe_handler_end(const Scene& scene, const Link& link, const server::HandlerLane& was);
  void observe_read_lane(const Scene& scene);
  void observe_log(const Scene& scene);
  void observe_commit(const Scene& scene);
  void observe_apply(const Scene& scene);
  void observe_leases(const Scene& scene);
  void observe_lease(const Scene& scene, LeaseId id, const lease::Lease* was,
                     const lease::Lease* is);
  const Link* link_of(const raftpb::Entry& entry);

  // -- request_log_watches.cc
  void observe_watch(std::uint32_t client, std::uint64_t number, const client::Watch* was,
                     const client::Watch& is);
  void observe_external_watches(const Scene& scene, const client::Client& was,
                                const client::Client& is);
  void observe_external_response(std::uint32_t client, client::CallId call_id,
                                 const rpc::WatchResponse& response);
  void observe_watchers(const Scene& scene);
  const Link* take_creation(const Scene& scene);
  RequestNumber begin_watch(std::uint32_t client, std::uint64_t number,
                            const rpc::WatchCreateRequest& create);
  void end_watch(RequestNumber no, const rpc::WatchResponse& last);

  std::vector<TracedRequest> requests_;
  std::vector<LeaseHistory> leases_;
  LeaseNames lease_names_;
  std::map<ClientKey, Link> calls_;
  std::map<ClientKey, Link> watches_;
  std::multimap<ClientKey, Link> streams_;  // the creations that were sent on each
  std::map<MemberKey, Link> handlers_;
  std::map<MemberKey, Link> watchers_;
  std::map<std::uint64_t, Link> proposals_;  // by request ID
  std::map<std::pair<Index, Term>, Link> entries_;
  std::map<std::int64_t, Link> revisions_;
  std::map<LeaseId, std::size_t> lease_places_;  // the latest in leases_ with each ID

  // -- the step being observed
  std::size_t step_ = 0;
  Nanos now_;
  RequestNumber concerned_ = 0;
};

}  // namespace orrery::trace
