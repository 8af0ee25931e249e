// Sentences for the effects of applying an entry (keys, leases, alarms, auth, membership), and for backend durability
// and snapshots.
#include "narration/key_and_entry_format.h"
#include "narration/sentence_conditions.h"
#include "proto/codec.h"
#include "proto/raftpb.h"

namespace orrery::narration {
namespace {

using server::LaneKind;
using ApplyPhase = server::ApplyLane::Phase;

bool applies(const StepScene& s) {
  return s.runs_on(LaneKind::Apply) && !s.was->apply.jobs.empty() && !s.was->apply.install;
}

// Returns the entry that the step is applying, or null.
const raftpb::Entry* applied_entry(const StepScene& s) {
  return applies(s) ? current_entry(s.was->apply) : nullptr;
}

// -- keys

bool holds_changes(const StepScene& s, SentenceValues& v) {
  if (!applies(s) || s.is->store.current_revision() <= s.was->store.current_revision())
    return false;
  v.set("count", s.was->apply.cursor.txn.changes.size());
  v.set("rev", s.is->store.current_revision());
  return !s.was->apply.cursor.txn.changes.empty();
}

bool holds_one_change(const StepScene& s, SentenceValues& v) {
  if (!holds_changes(s, v) || s.was->apply.cursor.txn.changes.size() != 1) return false;
  v.set("key", shown_key(s.was->apply.cursor.txn.changes.front().key));
  v.set("value", shown(s.was->apply.cursor.txn.changes.front().value));
  return true;
}

bool holds_value(const StepScene& s, SentenceValues& v) {
  return holds_one_change(s, v) && !mvcc::is_tombstone(s.was->apply.cursor.txn.changes.front());
}

bool skips_entry(const StepScene& s, SentenceValues& v) {
  const raftpb::Entry* entry = applied_entry(s);
  if (entry == nullptr || s.was->apply.phase != ApplyPhase::Applied || !s.was->apply.error) {
    return false;
  }
  v.set_span("e", entry->index, entry->index);
  v.set("reason", describe_error(*s.was->apply.error));
  return true;
}

bool compacted(const StepScene& s, SentenceValues& v) {
  if (!applies(s) || s.is->store.compact_revision() <= s.was->store.compact_revision())
    return false;
  v.set("rev", s.is->store.compact_revision());
  return true;
}

// -- leases

bool lease_ends(const StepScene& s, SentenceValues& v) {
  if (applied_entry(s) == nullptr) return false;
  if (s.was->lessor.leases().size() <= s.is->lessor.leases().size()) return false;
  const auto* work = get_if<server::RevocationWork>(&s.was->apply.work);
  if (work == nullptr) return false;
  v.set("lease", describe_lease(of_leases<rpc::LeaseRevokeRequest>(work->entry.request)->id));
  return true;
}

std::string keys_of_lease(std::size_t count) {
  if (count == 0) return "no keys were attached";
  return count == 1 ? "its key is deleted" : text("its {} keys are deleted", count);
}

bool lease_over(const StepScene& s, SentenceValues& v) {
  if (!lease_ends(s, v) || !is_first_to_apply(s)) return false;
  v.set("keys", keys_of_lease(s.was->apply.cursor.txn.changes.size()));
  return true;
}

bool lease_begins(const StepScene& s, SentenceValues& v) {
  if (!applies(s) || s.is->lessor.leases().size() <= s.was->lessor.leases().size()) return false;
  const auto* grant =
      get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&s.is->apply.response));
  if (grant == nullptr || !is_first_to_apply(s)) return false;
  v.set("lease", describe_lease(grant->id));
  v.set("ttl", grant->ttl);
  return true;
}

bool lease_renewed(const StepScene& s, SentenceValues& v) {
  if (!s.runs_on(LaneKind::Handler)) return false;
  const server::HandlerLane* handler = s.was->handlers.find(s.lane->no);
  if (handler == nullptr || phase_of(*handler) != server::CallPhase::Refresh) return false;
  const auto* renewal = of_leases<rpc::LeaseKeepAliveRequest>(handler->request);
  if (renewal == nullptr) return false;
  const lease::Lease* was = s.was->lessor.find(renewal->id);
  const lease::Lease* is = s.is->lessor.find(renewal->id);
  if (was == nullptr || is == nullptr || !is->expiry || is->expiry == was->expiry) return false;
  v.set("lease", describe_lease(renewal->id));
  // A checkpoint that an earlier leader has left gives less than the TTL.
  v.set("ttl", (is->expiry->value() - s.after.clock_of(s.member).value()) / seconds(1).value());
  return true;
}

bool lease_run_out(const StepScene& s, SentenceValues& v) {
  if (!s.runs_on(LaneKind::Lease)) return false;
  const auto& found = s.is->lease_lane.expired;
  if (found.size() <= s.was->lease_lane.expired.size()) return false;
  const bool one = found.size() == 1;
  v.set("lease", one ? text("Lease {} has", describe_lease(found.front()))
                     : text("{} leases have", found.size()));
  return true;
}

// -- alarms, users, members

// Matches an alarm that the step raised or cleared, and sets {m} and {whose} to the member that it concerns.
bool alarm_moves(const StepScene& s, SentenceValues& v, rpc::AlarmType type, bool raised) {
  if (!applies(s)) return false;
  const server::Alarms& with = raised ? s.is->alarms : s.was->alarms;
  const server::Alarms& without = raised ? s.was->alarms : s.is->alarms;
  if (!with.any(type) || without.any(type)) return false;
  const std::uint32_t member = number_of(s.after, with.list(type).front().member_id);
  v.set_member("m", member);
  v.set("whose", member == s.member ? "its own" : member_label(member) + "'s");
  return true;
}

bool learns_of_no_space(const StepScene& s, SentenceValues& v) {
  return alarm_moves(s, v, rpc::AlarmType::NoSpace, true);
}

bool out_of_space(const StepScene& s, SentenceValues& v) {
  return learns_of_no_space(s, v) && is_first_to_apply(s);
}

bool has_space_again(const StepScene& s, SentenceValues& v) {
  return alarm_moves(s, v, rpc::AlarmType::NoSpace, false);
}

bool found_corrupt(const StepScene& s, SentenceValues& v) {
  return alarm_moves(s, v, rpc::AlarmType::Corrupt, true);
}

bool users_on(const StepScene& s, SentenceValues& /*v*/) {
  return applies(s) && s.is->auth.enabled() && !s.was->auth.enabled();
}

bool users_off(const StepScene& s, SentenceValues& /*v*/) {
  return applies(s) && !s.is->auth.enabled() && s.was->auth.enabled();
}

// Returns the member that the step added, promoted or removed at a client's request.
std::optional<NodeId> changed_member(const StepScene& s, SentenceValues& v) {
  const raftpb::Entry* entry = applied_entry(s);
  const bool is_change = entry != nullptr && entry->type == raftpb::EntryType::ConfChange &&
                         s.was->apply.phase == ApplyPhase::Begin;
  if (!is_change || s.was->raft.cluster() == s.is->raft.cluster()) return std::nullopt;
  const auto change = raftpb::decode<raftpb::ConfChange>(entry->data);
  if (!change || change->id == 0) return std::nullopt;  // bootstrap entries are not narrated
  std::uint32_t no = number_of(s.after, change->node_id);
  if (no == 0) no = number_of(s.before, change->node_id);
  v.set_member("m", no);
  v.set("whom", no == s.member ? "itself" : member_label(no));
  set_majority_values(s.is->raft, v);
  return change->node_id;
}

bool member_added(const StepScene& s, SentenceValues& v) {
  const auto id = changed_member(s, v);
  return id && !s.was->raft.cluster().is_voter(*id) && !s.was->raft.cluster().is_learner(*id) &&
         s.is->raft.cluster().is_voter(*id);
}

bool member_promoted(const StepScene& s, SentenceValues& v) {
  const auto id = changed_member(s, v);
  return id && s.was->raft.cluster().is_learner(*id) && s.is->raft.cluster().is_voter(*id);
}

bool learner_added(const StepScene& s, SentenceValues& v) {
  const auto id = changed_member(s, v);
  return id && !s.was->raft.cluster().is_learner(*id) && s.is->raft.cluster().is_learner(*id);
}

bool member_removed(const StepScene& s, SentenceValues& v) {
  const auto id = changed_member(s, v);
  return id && !s.is->raft.cluster().is_voter(*id) && !s.is->raft.cluster().is_learner(*id);
}

bool version_decided(const StepScene& s, SentenceValues& v) {
  if (!applies(s) || s.is->membership.version() == s.was->membership.version()) return false;
  v.set("version", s.is->membership.version());
  return true;
}

// -- backend and snapshots

bool file_holds(const StepScene& s, SentenceValues& v) {
  if (!s.runs() || s.was->apply.install) return false;
  if (s.is->consistent_on_disk <= s.was->consistent_on_disk) return false;
  // Nothing in the file is durable while a crash can undo the rename that put it there.
  if (s.after.member(s.member).disk().names().replaced_file()) return false;
  v.set("last", s.is->consistent_on_disk);
  v.about().last_entry = s.is->consistent_on_disk;
  return true;
}

bool snapshot_sent(const StepScene& s, SentenceValues& v) {
  if (!s.runs()) return false;
  const auto& was = s.was->snap_send.transfers;
  const auto& is = s.is->snap_send.transfers;
  if (is.size() <= was.size()) return false;
  v.set_member("m", is.last()->second.to_no);
  return true;
}

bool snapshot_installed(const StepScene& s, SentenceValues& v) {
  if (!s.runs() || !s.was->apply.install || s.is->apply.install) return false;
  v.set("last", s.is->applied);
  return true;
}

bool snapshot_on_disk(const StepScene& s, SentenceValues& v) {
  const bool records = s.runs_on(LaneKind::Snapshot) &&
                       s.was->snapshot.phase == server::SnapshotLane::Phase::SyncRecord;
  if (!records) return false;
  v.set("last", s.was->snapshot.jobs.front()->snapshot.index);
  return true;
}

}  // namespace

bool is_first_to_apply(const StepScene& s) {
  const raftpb::Entry* entry = applied_entry(s);
  if (entry == nullptr) return false;
  for (const server::VolatileState* other : sim::all_running(s.after)) {
    if (other == s.is) continue;
    // The applied index lags behind the entry's effects, so the phase must be compared too.
    const bool is_further =
        other->applying == entry->index && other->apply.phase > s.was->apply.phase;
    if (is_further || other->applied >= entry->index) return false;
  }
  return true;
}

constexpr auto kStoreOutcomeRows = std::to_array<SentenceTemplate>({
    {"out-of-space", kMark, kLost, out_of_space,
     "{m} exceeds its backend quota: the NOSPACE alarm blocks all puts.",
     "{m}'s backend file has reached its size quota.",
     "Reads and deletes still work. Compact, defragment and disarm the alarm to recover.",
     "NOSPACE alarm"},
    otherwise({"out-of-space-too", kStory, kLost, learns_of_no_space,
               "{n} applies the NOSPACE alarm: {whose} backend is full.",
               "{m}'s alarm is replicated as a log entry, and {n} has just applied it."}),
    {"has-space-again", kStory, kSafe, has_space_again,
     "{n} clears the NOSPACE alarm and accepts puts again.",
     "A client disarmed the alarm, and {n} has applied that log entry."},
    later_as("found-corrupt-too",
             {"found-corrupt", kMark, kLost, found_corrupt,
              "{n} applies a CORRUPT alarm for {m} and rejects all writes.",
              "The hash of {m}'s store differs from the other members' hashes. The alarm is "
              "replicated through the log.",
              "Members that applied the same log must have identical stores.", "{m} is corrupt"}),
    {"lease-over", kMark, kNeutral, lease_over, "Lease {lease} is revoked: {keys}.",
     "The lease was revoked. The revocation is a log entry, so every member deletes the same "
     "keys.",
     "When a lease expires or is revoked, the keys attached to it are deleted.", "lease revoked"},
    otherwise({"lease-over-too", kStory, kNeutral, lease_ends,
               "{n} applies the revocation of lease {lease}.",
               "The revocation is a log entry, and {n} has just applied it."}),
    {"lease-begins", kStory, kNeutral, lease_begins,
     "Lease {lease} is granted with a TTL of {ttl} s.",
     "A client requested the lease. The grant is a log entry, so every member stores the lease.",
     "A lease expires unless a keep-alive renews it within its time to live (TTL)."},
    {"lease-renewed", kStory, kNeutral, lease_renewed, "Lease {lease} is renewed for {ttl} s.",
     "A keep-alive arrived before the lease expired.",
     "The leader handles keep-alives in memory, without writing them to the Raft log."},
    {"lease-run-out", kStory, kNeutral, lease_run_out, "{lease} expired.",
     "No keep-alive arrived in time.",
     "Only the leader tracks lease expiry. It proposes a revocation when a lease expires."},
    later_as("compacted",
             {"compacted-first", kMark, kNeutral, compacted,
              "{n} compacts its store: revisions before {rev} are no longer readable.",
              "A compaction at revision {rev} was committed, and {n} has applied it.",
              "Compaction discards the history before a revision. Current values stay.",
              "compact {rev}"}),
    later_as("users-on-too",
             {"users-on", kMark, kNeutral, users_on, "{n} enables authentication.",
              "A client ran auth enable, and {n} has applied that log entry.",
              "From here on, a request needs a user whose role permits it.", "auth enabled"}),
    later_as("users-off-too",
             {"users-off", kMark, kNeutral, users_off, "{n} disables authentication.",
              "A client ran auth disable, and {n} has applied that log entry.",
              "From here on, any client may read and write.", "auth disabled"}),
    later_as("member-added-too",
             {"member-added", kMark, kNeutral, member_added,
              "{n} adds {whom} as a voter. The quorum is now {needed} of {voters}.",
              "A client added {m}, and {n} has applied that configuration change.",
              "A membership change is a log entry. It takes effect when a member applies it.",
              "{m} added"}),
    later_as("member-promoted-too",
             {"member-promoted", kMark, kNeutral, member_promoted,
              "{n} promotes {whom} to voter. The quorum is now {needed} of {voters}.",
              "A client promoted the learner {m} after it caught up, and {n} has applied that "
              "configuration change.",
              "", "{m} promoted"}),
    later_as("learner-added-too",
             {"learner-added", kMark, kNeutral, learner_added, "{n} adds {whom} as a learner.",
              "A client added {m}, and {n} has applied that configuration change.",
              "A learner receives the log, but does not vote or count toward the quorum.",
              "{m} is a learner"}),
    later_as("member-removed-too",
             {"member-removed", kMark, kNeutral, member_removed,
              "{n} removes {whom} from the cluster. The quorum is now {needed} of {voters}.",
              "A client removed {m}, and {n} has applied that configuration change.",
              "A membership change is a log entry. It takes effect when a member applies it.",
              "{m} removed"}),
    {"version-decided", kStory, kNeutral, version_decided,
     "{n} sets the cluster version to {version}.",
     "The leader collected the members' versions and proposed the result as a log entry.",
     "The cluster version is the lowest minor version that any member runs."},
    {"skips-entry", kStory, kLost, skips_entry, "{n} fails to apply {e}: {reason}.",
     "{E} is committed, but {n} rejects its request when it applies it.",
     "A committed entry can still fail when it is applied."},
    {"holds-value", kStory, kNeutral, holds_value, "{n} applies {key} = {value} at revision {rev}.",
     "The entry is committed, and {n} has reached it in log order.",
     "Each member applies committed entries in order. Every write gets the next revision."},
    otherwise({"holds-key-no-more", kStory, kNeutral, holds_one_change,
               "{n} applies the deletion of {key} at revision {rev}.",
               "The entry is committed, and {n} has reached it in log order.",
               "A delete writes a tombstone. Older revisions stay readable until compaction."}),
    otherwise({"holds-changes", kStory, kNeutral, holds_changes,
               "{n} applies {count} changes atomically at revision {rev}.",
               "The entry is committed, and {n} has reached it in log order.",
               "All changes of one transaction share one revision."}),
    alone({"file-holds", kStorage, kSafe, file_holds,
           "{n}'s backend is durable up to entry {last}.",
           "{n} committed its backend transaction, and the fsync has completed.",
           "The backend is the store's bbolt file. After a restart, only later entries are applied "
           "again."}),
    // snapshots
    {"snapshot-sent", kStory, kNeutral, snapshot_sent, "{n} sends InstallSnapshot to {m}.",
     "{m} needs entries that {n} has already compacted from its log, so AppendEntries cannot bring "
     "it up to date.",
     "InstallSnapshot sends the whole store to a follower that is too far behind."},
    {"snapshot-installed", kStory, kSafe, snapshot_installed,
     "{n} has installed the snapshot, up to entry {last}.",
     "The member's log was too far behind, so the leader sent a snapshot of the store."},
    {"snapshot-on-disk", kStory, kSafe, snapshot_on_disk,
     "{n} saves a snapshot up to entry {last}.",
     "The member's log has grown long, and a snapshot lets it discard old entries.",
     "Log compaction: the entries that a snapshot covers can be discarded."},
});
constexpr RowTable kStoreOutcomes = kStoreOutcomeRows;

}  // namespace orrery::narration
