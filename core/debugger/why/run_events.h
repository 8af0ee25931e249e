// EventRecorder walks a run and lists the events that can bear on one client's result: the faults, the elections, and
// what became of the requests, keys and leases that the result depends on.
//
// An event has an identity, so that the events of two runs can be matched although their steps, revisions and IDs
// differ. The third renewal of the first lease by n5 is the same event in both, whenever it comes.
//   in: run_events.cc (faults, leaders and leases), request_events.cc (calls, watches and programs)
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/timeline.h"
#include "trace/blocker.h"
#include "trace/request_log.h"
#include "trace/result/run_witness.h"
#include "why/answer.h"

namespace orrery::explain {

struct StoryRecord {
  using Kind = StoryEvent::Kind;

  StoryEvent told = {};
  // -- the identity, together with the kind
  Digest thing = 0;   // a request, a watch or a lease. The renewals of a lease count as the lease.
  Digest detail = 0;  // the member, the error, or what it waits for
  // -- for the opening sentence
  std::string clause = {};  // in the past tense: "it waited at n1 for a leader"
  std::vector<trace::Blocker> blockers = {};
  bool is_of_subject = false;
  bool is_setback = false;  // a call has failed, or a client has given up
  bool is_move = false;     // a client goes to another member
  bool is_of_compaction = false;

  bool is_shared = false;  // the other run has it too
  bool is(Kind kind) const { return told.kind == kind; }
};
using RunEvents = std::vector<StoryRecord>;

// Sets `is_shared` in both lists.
void match_events(RunEvents& here, RunEvents& there);
// Whether a majority of the voters is running and connected.
bool has_connected_majority(const sim::World& world);

class EventRecorder {
 public:
  // The run has the steps of `recorded` up to `fork`, and then `actions`. `subject` is the work in that run.
  EventRecorder(sim::Timeline recorded, std::size_t fork, std::vector<sim::Action> actions,
                result::StartedWork subject, std::string name, std::vector<trace::KeyRange> keys);

  bool is_done() const { return step_ == fork_ + actions_.size(); }
  // Walks at most this many steps, and returns how many.
  std::size_t advance(std::size_t steps);
  const RunEvents& events() const { return events_; }
  std::size_t fork() const { return fork_; }
  std::size_t step() const { return step_; }
  Nanos now() const { return world_.now(); }

 private:
  using Scene = narration::StepScene;
  using Kind = StoryRecord::Kind;

  // A request that bears on the result.
  struct Followed {
    trace::RequestNumber no = 0;
    Digest thing = 0;
    std::string name;  // "the put", "`put a 2`", "c1's renewal of L1"
    bool is_subject = false;
    bool is_renewal = false;
    Digest last_wait = 0;
  };

  // -- run_events.cc
  StoryRecord& add(Kind kind, Digest thing, Digest detail, std::uint32_t member,
                   std::string sentence);
  void observe_fault(const Scene& scene);
  void observe_leader();
  void observe_deposal(const Scene& scene);
  void observe_lease(const trace::LeaseHistory& lease, Digest thing, const sim::World& before);
  Digest thing_of(LeaseId lease) const;
  std::string lease_name(LeaseId lease) const;

  // -- request_events.cc
  const client::Program* subject_program() const;
  bool is_subject(const trace::TracedRequest& request) const;
  bool bears_on_result(const trace::TracedRequest& request) const;
  void follow(const trace::TracedRequest& request);
  StoryRecord& add(const Followed& one, Kind kind, Digest detail, std::uint32_t member,
                   const std::string& sentence);
  void observe_call(const Followed& one, const trace::TracedRequest& request);
  void observe_milestone(const Followed& one, const trace::Milestone& milestone);
  void observe_end(const Followed& one, const trace::TracedRequest& request);
  void observe_watch(const Followed& one, const client::Watch& was, const client::Watch& is);
  void observe_wait(Followed& one, const trace::TracedRequest& request);
  void observe_decision(std::uint32_t client, const client::ClientDecision& decision);
  void observe_programs(const Scene& scene);
  void observe_requests(const Scene& scene);

  sim::Timeline recorded_;
  std::size_t fork_;
  std::vector<sim::Action> actions_;
  result::StartedWork subject_;
  std::string name_;
  std::vector<trace::KeyRange> keys_;  // that the subject reads

  sim::World world_;
  std::size_t step_ = 0;
  trace::RequestLog log_;
  std::size_t known_requests_ = 0;
  std::vector<Followed> followed_;  // those to which something may still happen
  std::map<Digest, std::size_t> like_requests_;
  std::map<std::uint32_t, std::size_t> known_decisions_;  // by client
  std::set<LeaseId> leases_;
  LeaseId own_lease_;  // of the subject
  std::uint32_t acting_member_ = 0;
  std::uint32_t leader_ = 0;
  Term term_;  // of the newest leader
  Nanos next_look_;
  RunEvents events_;
};

}  // namespace orrery::explain
