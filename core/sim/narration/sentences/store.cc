// The store: what an entry does to keys, leases, users and members; what its file and its snapshots hold.
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "sim/narration/finders.h"
#include "sim/narration/naming.h"

namespace orrery::narration {
namespace {

using server::LaneKind;
using ApplyPhase = server::ApplyLane::Phase;

bool applies(const StepScene& s) {
  return s.runs_on(LaneKind::Apply) && !s.was->apply.jobs.empty() && !s.was->apply.install;
}

// Null = none.
const raftpb::Entry* applied_entry(const StepScene& s) {
  return applies(s) ? entry_in_hand(s.was->apply) : nullptr;
}

// -- keys

bool holds_changes(const StepScene& s, Values& v) {
  if (!applies(s) || s.is->store.current_revision() <= s.was->store.current_revision())
    return false;
  v.set("count", s.was->apply.txn.txn.changes.size());
  v.set("rev", s.is->store.current_revision());
  return !s.was->apply.txn.txn.changes.empty();
}

bool holds_one_change(const StepScene& s, Values& v) {
  if (!holds_changes(s, v) || s.was->apply.txn.txn.changes.size() != 1) return false;
  v.set("key", shown(s.was->apply.txn.txn.changes.front().key));
  v.set("value", shown(s.was->apply.txn.txn.changes.front().value));
  return true;
}

bool holds_value(const StepScene& s, Values& v) {
  return holds_one_change(s, v) && !mvcc::is_tombstone(s.was->apply.txn.txn.changes.front());
}

bool skips_entry(const StepScene& s, Values& v) {
  const raftpb::Entry* entry = applied_entry(s);
  if (entry == nullptr || s.was->apply.phase != ApplyPhase::Applied || !s.was->apply.error) {
    return false;
  }
  v.set_span("e", entry->index, entry->index);
  v.set("reason", error_words(*s.was->apply.error));
  return true;
}

bool compacted(const StepScene& s, Values& v) {
  if (!applies(s) || s.is->store.compact_revision() <= s.was->store.compact_revision())
    return false;
  v.set("rev", s.is->store.compact_revision());
  return true;
}

// -- leases

bool lease_ends(const StepScene& s, Values& v) {
  if (applied_entry(s) == nullptr) return false;
  if (s.was->lessor.leases().size() <= s.is->lessor.leases().size()) return false;
  const auto* revoke = of_leases<rpc::LeaseRevokeRequest>(s.was->apply.request.request);
  if (revoke == nullptr) return false;
  v.set("lease", lease_words(revoke->id));
  return true;
}

std::string keys_of_lease(std::size_t count) {
  if (count == 0) return "no key hung on it";
  return count == 1 ? "its key goes too" : text("its {} keys go too", count);
}

bool lease_over(const StepScene& s, Values& v) {
  if (!lease_ends(s, v) || !is_first_to_apply(s)) return false;
  v.set("keys", keys_of_lease(s.was->apply.txn.txn.changes.size()));
  return true;
}

bool lease_begins(const StepScene& s, Values& v) {
  if (!applies(s) || s.is->lessor.leases().size() <= s.was->lessor.leases().size()) return false;
  const auto* grant =
      get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&s.is->apply.response));
  if (grant == nullptr || !is_first_to_apply(s)) return false;
  v.set("lease", lease_words(grant->id));
  v.set("ttl", grant->ttl);
  return true;
}

bool lease_renewed(const StepScene& s, Values& v) {
  if (!s.runs_on(LaneKind::Handler)) return false;
  const server::HandlerLane* handler = s.was->handlers.find(s.lane->no);
  if (handler == nullptr || handler->phase != server::HandlerLane::Phase::Refresh) return false;
  const auto* renewal = of_leases<rpc::LeaseKeepAliveRequest>(handler->request);
  if (renewal == nullptr) return false;
  const lease::Lease* was = s.was->lessor.find(renewal->id);
  const lease::Lease* is = s.is->lessor.find(renewal->id);
  if (was == nullptr || is == nullptr || is->expiry == was->expiry) return false;
  v.set("lease", lease_words(renewal->id));
  v.set("ttl", is->ttl);
  return true;
}

bool lease_run_out(const StepScene& s, Values& v) {
  if (!s.runs_on(LaneKind::Lease)) return false;
  const auto& found = s.is->lease_lane.expired;
  if (found.size() <= s.was->lease_lane.expired.size()) return false;
  const bool one = found.size() == 1;
  v.set("lease", one ? text("Lease {} has", lease_words(found.front()))
                     : text("{} leases have", found.size()));
  return true;
}

// -- alarms, users, members

// Whose alarm of this type has come, or gone: {m}, {whose}.
bool alarm_moves(const StepScene& s, Values& v, rpc::AlarmType type, bool raised) {
  if (!applies(s)) return false;
  const server::Alarms& with = raised ? s.is->alarms : s.was->alarms;
  const server::Alarms& without = raised ? s.was->alarms : s.is->alarms;
  if (!with.any(type) || without.any(type)) return false;
  const std::uint32_t member = number_of(s.after, with.list(type).front().member_id);
  v.set_member("m", member);
  v.set("whose", member == s.member ? "its own" : text("n{}'s", member));
  return true;
}

bool learns_of_no_space(const StepScene& s, Values& v) {
  return alarm_moves(s, v, rpc::AlarmType::NoSpace, true);
}

bool out_of_space(const StepScene& s, Values& v) {
  return learns_of_no_space(s, v) && is_first_to_apply(s);
}

bool has_space_again(const StepScene& s, Values& v) {
  return alarm_moves(s, v, rpc::AlarmType::NoSpace, false);
}

bool found_corrupt(const StepScene& s, Values& v) {
  return alarm_moves(s, v, rpc::AlarmType::Corrupt, true);
}

bool users_on(const StepScene& s, Values& /*v*/) {
  return applies(s) && s.is->auth.enabled() && !s.was->auth.enabled();
}

bool users_off(const StepScene& s, Values& /*v*/) {
  return applies(s) && !s.is->auth.enabled() && s.was->auth.enabled();
}

// A change of the members that somebody asked for is done now: whom it is about.
std::optional<NodeId> changed_member(const StepScene& s, Values& v) {
  const raftpb::Entry* entry = applied_entry(s);
  const bool is_change = entry != nullptr && entry->type == raftpb::EntryType::ConfChange &&
                         s.was->apply.phase == ApplyPhase::Begin;
  if (!is_change || s.was->raft.cluster() == s.is->raft.cluster()) return std::nullopt;
  const auto change = raftpb::decode<raftpb::ConfChange>(entry->data);
  if (!change || change->id == 0) return std::nullopt;  // who founded the cluster is no news
  std::uint32_t no = number_of(s.after, change->node_id);
  if (no == 0) no = number_of(s.before, change->node_id);
  v.set_member("m", no);
  v.set("whom", no == s.member ? "itself" : text("n{}", no));
  tell_majority(s.is->raft, v);
  return change->node_id;
}

bool member_added(const StepScene& s, Values& v) {
  const auto id = changed_member(s, v);
  return id && !s.was->raft.cluster().is_voter(*id) && !s.was->raft.cluster().is_learner(*id) &&
         s.is->raft.cluster().is_voter(*id);
}

bool member_promoted(const StepScene& s, Values& v) {
  const auto id = changed_member(s, v);
  return id && s.was->raft.cluster().is_learner(*id) && s.is->raft.cluster().is_voter(*id);
}

bool learner_added(const StepScene& s, Values& v) {
  const auto id = changed_member(s, v);
  return id && !s.was->raft.cluster().is_learner(*id) && s.is->raft.cluster().is_learner(*id);
}

bool member_removed(const StepScene& s, Values& v) {
  const auto id = changed_member(s, v);
  return id && !s.is->raft.cluster().is_voter(*id) && !s.is->raft.cluster().is_learner(*id);
}

bool version_decided(const StepScene& s, Values& v) {
  if (!applies(s) || s.is->membership.version() == s.was->membership.version()) return false;
  v.set("version", s.is->membership.version());
  return true;
}

// -- files

bool file_holds(const StepScene& s, Values& v) {
  if (!s.runs() || s.was->apply.install) return false;
  if (s.is->consistent_on_disk <= s.was->consistent_on_disk) return false;
  v.set("last", s.is->consistent_on_disk);
  v.about().last_entry = s.is->consistent_on_disk;
  return true;
}

bool snapshot_sent(const StepScene& s, Values& v) {
  if (!s.runs()) return false;
  const auto& was = s.was->snap_send.transfers;
  const auto& is = s.is->snap_send.transfers;
  if (is.size() <= was.size()) return false;
  v.set_member("m", is.last()->second.to_no);
  return true;
}

bool snapshot_installed(const StepScene& s, Values& v) {
  if (!s.runs() || !s.was->apply.install || s.is->apply.install) return false;
  v.set("last", s.is->applied);
  return true;
}

bool snapshot_on_disk(const StepScene& s, Values& v) {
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
    // Its applied index only follows when its file is written.
    const bool is_further =
        other->applying == entry->index && other->apply.phase > s.was->apply.phase;
    if (is_further || other->applied >= entry->index) return false;
  }
  return true;
}

constexpr auto kStoreOutcomeRows = std::to_array<Row>({
    {"out-of-space", kMark, kLost, out_of_space,
     "{m}'s store is full: the cluster takes no more puts.",
     "{m}'s store has grown as large as it was allowed to.", "Reads and deletes still work.",
     "no space"},
    otherwise({"out-of-space-too", kStory, kLost, learns_of_no_space,
               "{n} learns that {whose} store is full.",
               "{m}'s alarm is an entry of the log, and {n} has just come to it."}),
    {"has-space-again", kStory, kSafe, has_space_again, "{n} takes puts again.",
     "The alarm was taken back: that is an entry of the log, too."},
    later_as(
        "found-corrupt-too",
        {"found-corrupt", kMark, kLost, found_corrupt,
         "{m}'s data are wrong: {n} takes no more writes.",
         "{m}'s store was compared with the others' and differs. The alarm came through the log.",
         "", "{m} is corrupt"}),
    {"lease-over", kMark, kNeutral, lease_over, "Lease {lease} is over: {keys}.",
     "Somebody gave it back. That is an entry of the log, so that all members end it alike.", "",
     "lease over"},
    otherwise({"lease-over-too", kStory, kNeutral, lease_ends, "{n} ends lease {lease} too.",
               "Its end is an entry of the log, and {n} has just come to it."}),
    {"lease-begins", kStory, kNeutral, lease_begins, "Lease {lease} lasts {ttl} s.",
     "Somebody asked for it. It is an entry of the log, so all members know it."},
    {"lease-renewed", kStory, kNeutral, lease_renewed, "Lease {lease} has its {ttl} s again.",
     "Somebody asked to keep it before it had run out."},
    {"lease-run-out", kStory, kNeutral, lease_run_out, "{lease} run out.",
     "For all that time nobody asked to keep it.", "Only the leader counts their time."},
    later_as("compacted",
             {"compacted-first", kMark, kNeutral, compacted,
              "{n} can't read revisions before {rev} any more.",
              "Compacting is an entry of the log: the history before revision {rev} isn't kept.",
              "", "compacted {rev}"}),
    later_as("users-on-too",
             {"users-on", kMark, kNeutral, users_on, "Users are on: {n} asks who reads and writes.",
              "Somebody switched them on. That is an entry of the log, and {n} has come to it.", "",
              "users on"}),
    later_as("users-off-too",
             {"users-off", kMark, kNeutral, users_off,
              "Users are off: {n} lets everybody read and write.",
              "Somebody switched them off. That is an entry of the log, and {n} has come to it.",
              "", "users off"}),
    later_as("member-added-too",
             {"member-added", kMark, kNeutral, member_added,
              "{n} counts {whom} in. A majority is now {needed} of {voters}.",
              "Somebody added {m}. That is an entry of the log, and {n} has come to it.", "",
              "{m} added"}),
    later_as("member-promoted-too",
             {"member-promoted", kMark, kNeutral, member_promoted,
              "{n} counts {whom} as a voter. A majority is now {needed} of {voters}.",
              "Somebody promoted {m}, who had learnt all. That is an entry of the log, and {n} has "
              "come to it.",
              "", "{m} may vote"}),
    later_as("learner-added-too",
             {"learner-added", kMark, kNeutral, learner_added,
              "{n} counts {whom} in as a learner: it has no vote.",
              "Somebody added {m}. That is an entry of the log, and {n} has come to it.", "",
              "{m} learns"}),
    later_as("member-removed-too",
             {"member-removed", kMark, kNeutral, member_removed,
              "{n} counts {whom} out. A majority is now {needed} of {voters}.",
              "Somebody removed {m}. That is an entry of the log, and {n} has come to it.", "",
              "{m} removed"}),
    {"version-decided", kStory, kNeutral, version_decided,
     "{n} speaks version {version} from here on.",
     "The leader asked all members which version they speak, and put the answer into the log."},
    {"skips-entry", kStory, kLost, skips_entry, "{n} skips {e}: {reason}.",
     "{E} is committed, but what it asks for can't be done. Each member finds that out by itself.",
     "Members decide by the log alone, so that all decide alike."},
    {"holds-value", kStory, kNeutral, holds_value,
     "{n}'s store holds {key} = {value}, revision {rev}.",
     "That entry of the log is committed, and {n} has just come to it.",
     "Every member does this for itself, in the log's order."},
    otherwise({"holds-key-no-more", kStory, kNeutral, holds_one_change,
               "{n}'s store has no {key} any more, revision {rev}.",
               "That entry of the log is committed, and {n} has just come to it."}),
    otherwise({"holds-changes", kStory, kNeutral, holds_changes,
               "{n}'s store takes {count} changes at once, revision {rev}.",
               "That entry of the log is committed, and {n} has just come to it."}),
    alone({"file-holds", kStorage, kSafe, file_holds,
           "{n}'s store file holds all up to entry {last}.",
           "{n} wrote its store's pages to the file, and its disk says that they are safe.",
           "After a crash it starts from there."}),
    // snapshots
    {"snapshot-sent", kStory, kNeutral, snapshot_sent, "{n} sends {m} its whole store.",
     "{m} lacks entries that {n}'s log has no more, so {n} can't send them one by one.",
     "{m} asked for entries that {n}'s log has no more."},
    {"snapshot-installed", kStory, kSafe, snapshot_installed,
     "{n} has the whole store now, up to entry {last}.",
     "Its log was too far behind, so the leader sent its whole store."},
    {"snapshot-on-disk", kStory, kSafe, snapshot_on_disk,
     "{n} has a snapshot up to entry {last} on disk.",
     "Its log has grown long. What the snapshot holds needn't stay in the log."},
});
constexpr RowTable kStoreOutcomes = kStoreOutcomeRows;

}  // namespace orrery::narration
