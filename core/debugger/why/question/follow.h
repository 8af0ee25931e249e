// Each follow_ function adds to a slice the facts that led to one kind of thing, and goes on with their own causes.
// It goes back along the requests and entries that made a state. At a timer, it goes forward along what the timer
// awaited, to where that was lost or still waits.
//   in: follow_*.cc
#pragma once

#include <optional>
#include <ranges>
#include <string>
#include <vector>

#include "sim/world_lookups.h"
#include "trace/request_trace.h"
#include "why/question/slice.h"
#include "why/question/world_facts.h"

namespace orrery::trace {
struct Decision;
}

namespace orrery::explain {

// -- follow_steps.cc

// What the step decided, the hand-overs that led to it, and the timer at which they begin.
void follow_step(Slice& slice, std::size_t step);
// Only the first of these, and only the last.
void follow_decision(Slice& slice, std::size_t step);
void follow_timer_behind(Slice& slice, std::size_t step);

// -- follow_faults.cc

// Null if the fact of the fault's own step says all.
SlicedFact* add_whole_fault(Slice& slice, const narration::Fact& own);

// -- follow_writes.cc

// The log entry and the request behind a change of the replicated state.
struct LoggedWrite {
  std::size_t step = 0;      // in which a member applied it; 0 = before the run began
  std::uint32_t member = 0;  // that member
  Index entry = {};          // 0 = the step applied no entry, as in a restart
  std::optional<rpc::Request> request = {};
  std::uint32_t client = 0;  // 0 = a member proposed it itself, or its client is not known
  std::uint64_t call = 0;
  bool is_internal = false;  // a member proposed it itself
  std::size_t sent = 0;      // the step in which the client sent it
};

// The write of an entry that the step appended or applied.
LoggedWrite write_of_entry(Slice& slice, std::size_t step, const raftpb::Entry& entry);
// What the step applied.
LoggedWrite write_of_step(Slice& slice, std::size_t step);
// The write of a revision that exists, or was acknowledged, at the slice's position.
LoggedWrite write_of_revision(Slice& slice, std::int64_t revision);

// The write that made a monotonic state of a member's memory, on the member that had it first.
template <class Predicate>
LoggedWrite write_of_state(Slice& slice, std::size_t until, const Predicate& holds) {
  const auto on_any = [&](const sim::World& world) {
    return std::ranges::any_of(sim::all_running(world),
                               [&](const server::VolatileState* memory) { return holds(*memory); });
  };
  LoggedWrite out = write_of_step(slice, slice.since(until, on_any));
  // A restart makes the state a second time, without an entry.
  for (std::size_t from = out.step == 0 ? until : out.step; out.entry == Index(0);) {
    from = trace::last_stop(slice.run(), from);
    if (from == 0) break;
    const std::size_t earlier = slice.since(--from, on_any);
    if (earlier != 0) out = write_of_step(slice, earlier);
  }
  return out;
}

// The lease that the write revoked, or 0.
LeaseId revoked_lease(const LoggedWrite& write);
SlicedFact& add_request(Slice& slice, std::size_t step, FactPlaces places,
                        const rpc::Request& request);
// These add the request, and return its name as the operand {write}: `c1's "put k v"`.
narration::Operand add_sending(Slice& slice, const LoggedWrite& write,
                               LinkRole role = LinkRole::Setup);
narration::Operand add_sending(Slice& slice, const FoundCall& call,
                               LinkRole role = LinkRole::Setup);
// The request and its application. Returns the fact of the latter.
SlicedFact& follow_write(Slice& slice, const LoggedWrite& write, LinkRole role = LinkRole::Setup);
SlicedFact& follow_revision(Slice& slice, std::int64_t revision, LinkRole role = LinkRole::Setup);
// The same on one member, if that applied the revision's entry itself by the position `until`.
SlicedFact& follow_revision_on(Slice& slice, std::uint32_t member, std::int64_t revision,
                               std::size_t until);

// -- follow_calls.cc

struct FollowedRequest {
  trace::TracedRequest request;
  trace::RequestTrace trace;
};

// Traces the call or watch that the topic names, as of `until`. Returns nothing if it has not begun by then.
std::optional<FollowedRequest> trace_topic(Slice& slice, const RequestTopic& topic,
                                           std::size_t until);
std::optional<FollowedRequest> trace_topic(Slice& slice, const WatchTopic& topic,
                                           std::size_t until);
// Traces the call if it waits or has failed, unless it has taken effect all the same. `call` may be empty.
std::optional<FollowedRequest> trace_failure(Slice& slice, const FoundCall& call);
bool is_timeout_error(Errc code);
// "the put"
std::string short_call_name(const rpc::Request& request);
// "c1's program a"
std::string program_name(std::uint32_t client, const client::Program& program);
// The operand {call}. The call that the question is about has its short name.
narration::Operand call_operand(Slice& slice, const trace::TracedRequest& request);
void add_sending(Slice& slice, const trace::TracedRequest& request);
// The longest wait, or the present one, and what became of the awaited messages.
void follow_waits(Slice& slice, const trace::TracedRequest& request);
// Why the call failed or still waits.
void follow_failure(Slice& slice, const FollowedRequest& followed);
// The same for a call that the question is not about, beginning with the fact that it has not succeeded.
void follow_other_failure(Slice& slice, const FollowedRequest& followed,
                          SlicedFact::Part part = SlicedFact::Part::Reason);
// What a client decided by itself about a call, a watch or a program, between two positions.
void follow_decisions(Slice& slice, std::uint32_t client,
                      const client::ClientDecision::Subject& about, Slice::Stretch stretch);
// Null for a loss that is no message's.
SlicedFact* add_loss(Slice& slice, std::size_t step, const flow::Loss& loss);
// The suspects behind blockers, and the goroutines that they keep waiting.
void follow_blockers(Slice& slice, const std::vector<trace::Blocker>& blockers,
                     std::size_t position);

// -- follow_refusals.cc

// The check behind a member's error, and the commands that made its operands. `request` may be null.
void follow_check(Slice& slice, const trace::Decision& decision,
                  const trace::TracedRequest* request = nullptr);
// The same for the error of a call or a watch. `step` is the one that decided it, or 0 if no member's check did.
void follow_refusal(Slice& slice, const trace::TracedRequest& request, std::size_t step);
// These add the fact of a check that did not refuse, in this step. They return null if it made no such check.
SlicedFact* add_permission_check(Slice& slice, std::size_t step);
SlicedFact* add_compare(Slice& slice, std::size_t step);
// The checks that could have stopped a request that succeeded.
void follow_allowance(Slice& slice, const FollowedRequest& followed);

// -- follow_leases.cc

std::string lease_name(Slice& slice, LeaseId id);
bool has_lease(const sim::World& world, LeaseId id);
// The write after which the lease is gone. Its step is 0 if the lease exists or never did.
LoggedWrite end_of_lease(Slice& slice, LeaseId id);
void follow_lease_end(Slice& slice, LeaseId id, const LoggedWrite& end);
// Returns false, and adds nothing, unless the member has found the lease expired by the position.
bool follow_expiry_on(Slice& slice, LeaseId id, std::uint32_t finder, std::size_t position);
// Returns whether the lease has outlived its TTL without a client's renewal.
bool follow_living_lease(Slice& slice, LeaseId id);
// Either of the two. Returns false, and adds nothing, if the lease never existed.
bool follow_lease(Slice& slice, LeaseId id);
// The time at which the member's clock will show `reading` if it keeps its pace. Empty if it stands still.
std::optional<Nanos> time_of_reading(const sim::World& world, std::uint32_t member, Nanos reading);
// Adds nothing unless the lease got a longer TTL than its client asked for.
void follow_raised_ttl(Slice& slice, LeaseId id);
// Asks about the whole result of the program that renews the lease, or of the one with this name.
void expect_result_of_renewer(Slice& slice, LeaseId id, std::string_view name = {});

// -- follow_keys.cc

// Why the key has its state on a running member.
void follow_key(Slice& slice, std::uint32_t member, const Blob& key,
                UserExpects expected = UserExpects::Unsaid);
// These two return false, and add nothing, unless the put of this revision detached the key from a lease, or the key
// exists although it was deleted.
bool follow_detachment(Slice& slice, const Blob& key, std::int64_t revision);
bool follow_return(Slice& slice, std::uint32_t member, const mvccpb::KeyValue& kv);
LoggedWrite write_of_absence(Slice& slice, std::uint32_t member, const Blob& key);
// What a get found. `missed` is the write that it should have seen, if any.
void follow_read(Slice& slice, const trace::TracedRequest& request, const FoundCall& missed);
// Adds nothing unless the cluster was rebuilt from older data.
void add_recovery(Slice& slice);

// -- follow_storage.cc. These require that the member runs at the position.

// Who made the member's last compaction, if it has one.
void follow_compaction(Slice& slice, std::uint32_t member, std::size_t position);
void follow_missing_compaction(Slice& slice, std::uint32_t member);
// What takes most of the backend's file.
void follow_file_contents(Slice& slice, std::uint32_t member, std::size_t position);
void follow_file_size(Slice& slice, std::uint32_t member);
void follow_no_space(Slice& slice, std::uint32_t member, std::size_t position);

// -- follow_watches.cc

// A simulated client's watch, at the slice's position.
struct FollowedWatch {
  FollowedWatch(Slice& slice, const WatchTopic& about, const client::Watch& found);

  narration::Operand operand() const { return {"watch", name}; }
  FactPlaces client() const { return {server::client_address(topic.client)}; }

  WatchTopic topic;
  const client::Watch& watch;  // not state
  std::string name;            // for a sentence
  std::size_t created = 0;     // a step
};

// "the deletion of k1"
std::string change_text(const mvccpb::Event& event);
// Null unless the watch is open and its member has a watcher for it.
const watch::Watcher* watcher_of(const sim::World& world, const FollowedWatch& one);
std::size_t step_of_receipt(Slice& slice, const FollowedWatch& one, const mvccpb::Event& event);
// Whether the change is older than the watch.
bool is_from_history(Slice& slice, const FollowedWatch& one, const mvccpb::Event& event);
// What keeps the watch from getting events now.
std::vector<trace::Blocker> blockers_of_watch(Slice& slice, const FollowedWatch& one);
// Its start, and how its client has moved it since.
void add_watch_history(Slice& slice, const FollowedWatch& one);
void follow_watch_end(Slice& slice, const FollowedRequest& followed, const std::string& name);
// Where the watch waits. `revision` is that of the event that it lacks, or 0.
void follow_watcher(Slice& slice, const FollowedWatch& one, std::int64_t revision);
// The same for a real client's watch, of which only its trace knows.
void follow_external_watcher(Slice& slice, const trace::TracedRequest& request);
// Why the watch does not want the event.
void follow_unwanted_event(Slice& slice, const FollowedWatch& one, const mvccpb::Event& event);
// The event's write, and why the watch wanted it.
void follow_event(Slice& slice, const FollowedWatch& one, const mvccpb::Event& event);
// Where the event spent its time between the first store that had it and the watch.
void follow_delivery(Slice& slice, const FollowedWatch& one, const mvccpb::Event& event);

// -- follow_elections.cc

struct TermLeader {
  std::uint32_t member = 0;  // 0 = none
  Term term = {};
  std::size_t elected = 0;  // a step
};

// Its term is another one if that term has had no leader.
TermLeader leader_of_term(Slice& slice, Term term);
// The last leader up to the position.
TermLeader last_leader(Slice& slice, std::size_t position);

// A PreVote round and the election that follows it are one campaign.
struct Candidacy {
  std::uint32_t member = 0;
  std::size_t step = 0;
  Term term = {};                          // the one that it wants to lead
  std::uint32_t told_by = 0;               // the leader that handed over to it
  std::vector<std::size_t> refusals = {};  // the steps in which a voter refused it
  std::size_t last_step = 0;               // up to which it was going on
};

// The campaigns for terms after `past` that began after the position `from`, up to `until`, oldest first.
std::vector<Candidacy> campaigns_between(Slice& slice, std::size_t from, std::size_t until,
                                         Term past);
SlicedFact& add_campaign(Slice& slice, const Candidacy& campaign);
// Returns false, and adds nothing, unless a member refused its vote in this step.
bool follow_vote_refusal(Slice& slice, std::size_t step);
// Why the campaign has not won.
void follow_defeat(Slice& slice, const Candidacy& campaign);
// Why the leader's term ended, or why `member` stopped hearing it before `until`. Returns whether a higher term
// deposed a leader that had a quorum.
bool follow_leader_loss(Slice& slice, const TermLeader& old, std::uint32_t member,
                        std::size_t until);
// Why no member is the leader at the slice's position.
void follow_missing_leader(Slice& slice);
// The leaders that stepped down or were elected between two positions.
void add_leader_changes(Slice& slice, std::size_t from, std::size_t until);
// What keeps every member from a quorum. Empty if one can reach it.
std::vector<trace::Blocker> blockers_of_any_quorum(const sim::World& world);
// What takes the running member's quorum away. A slow disk or link only delays it.
trace::Obstacle lasting_quorum_obstacle(const sim::World& world, std::uint32_t leader);
bool only_delays(const trace::Blocker& blocker);
bool is_fault_or_repair(const sim::Action& action);
// Adds nothing unless the member's clock runs fast or slow, which changes the meaning of the time that it has counted.
void add_clock_pace(Slice& slice, std::uint32_t member, std::size_t position);
// One lost message stands for the others only if they all were lost in the same way. Unless that is so, and if the
// running member lacks a quorum at the stretch's position, this names the voters that it misses, and returns true.
bool follow_unheard_voters(Slice& slice, std::uint32_t member, Slice::Stretch stretch);
// The member's election timer. requires: it runs etcd
SlicedFact& add_election_timer(Slice& slice, KindName kind, std::uint32_t member,
                               std::size_t position);

// -- follow_log.cc

// Why a running member has not applied the log as far as another. `part` is that of the fact that it has not.
void follow_lag(Slice& slice, std::uint32_t member, std::size_t position,
                SlicedFact::Part part = SlicedFact::Part::Reason);
// The messages from `from` that did not reach `to`, or any member if that is 0. Returns the fact of the first.
SlicedFact* add_first_loss(Slice& slice, std::uint32_t from, std::uint32_t to,
                           Slice::Stretch stretch);
// Returns false, and adds nothing, unless the member has not regained the commit index of before its last crash,
// and that was at least `least`.
bool follow_forgotten_commit(Slice& slice, std::uint32_t member, Index least = {});
// Adds nothing unless the member applies an entry of before its last crash up to `until` again, and with an effect.
void follow_second_application(Slice& slice, std::uint32_t member, std::size_t until);
// The request of the entry, and its first append. Returns the step of that.
std::size_t follow_append(Slice& slice, const raftpb::Entry& entry, std::size_t until);
// Adds nothing unless a learner of the running leader has the entry.
void add_uncounted_learner(Slice& slice, std::uint32_t leader, Index entry, std::size_t position);
// How many disks have the entry, by which the running leader commits it or not.
void follow_replication(Slice& slice, std::uint32_t leader, raft::EntryId entry,
                        std::size_t position);
// The leaders after the entry's own, up to that of the term `last`.
void follow_later_leaders(Slice& slice, raft::EntryId entry, Term last, std::size_t until);

}  // namespace orrery::explain
