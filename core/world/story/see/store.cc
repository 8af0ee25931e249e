// The store: what an entry does to keys, leases, users and members; what reads may see; what its file holds.
#include <algorithm>

#include "proto/codec.h"
#include "proto/raftpb.h"
#include "story/finders.h"
#include "story/words.h"

namespace orrery::story {
namespace {

using server::LaneKind;
using ApplyPhase = server::ApplyLane::Phase;

bool applies(const StepScene& s) {
  return s.runs() && s.on_lane(LaneKind::Apply) && !s.was->apply.jobs.empty() &&
         !s.was->apply.install;
}

// The entry that the apply lane has in hand; null = none.
const raftpb::Entry* applied_entry(const StepScene& s) {
  if (!applies(s)) return nullptr;
  const server::ApplyLane& lane = s.was->apply;
  const auto& entries = lane.jobs.front()->entries;
  return lane.next_entry < entries.size() ? &entries[lane.next_entry] : nullptr;
}

// Its applied index only follows when its file is written.
bool has_done(const server::Running& other, const StepScene& s, const raftpb::Entry& entry) {
  const bool is_further = other.applying == entry.index && other.apply.phase > s.was->apply.phase;
  return is_further || other.applied >= entry.index;
}

// Has no other member done this entry yet?
bool is_first(const StepScene& s, const raftpb::Entry& entry) {
  for (std::uint32_t no = 1; no <= s.after.member_count(); ++no) {
    const server::Member& other = s.after.member(no);
    if (no != s.member && other.up() && has_done(other.running(), s, entry)) return false;
  }
  return true;
}

bool store_moves_on(const StepScene& s) {
  return applies(s) && s.is->store.current_revision() > s.was->store.current_revision() &&
         !s.was->apply.txn.txn.changes.empty();
}

std::optional<LeaseId> lease_ended(const StepScene& s) {
  const raftpb::Entry* entry = applied_entry(s);
  if (entry == nullptr || s.was->lessor.leases().size() <= s.is->lessor.leases().size()) {
    return std::nullopt;
  }
  const auto* lease = get_if<rpc::LeaseRequest>(&s.was->apply.request.request);
  const auto* revoke = lease == nullptr ? nullptr : get_if<rpc::LeaseRevokeRequest>(lease);
  return revoke == nullptr ? std::nullopt : std::optional(revoke->id);
}

std::string keys_of_lease(std::size_t count) {
  if (count == 0) return "no key hung on it";
  return count == 1 ? "its key goes too" : text("its {} keys go too", count);
}

// The one whose alarm of this type has come, or gone.
std::optional<std::uint32_t> alarm_moved(const StepScene& s, rpc::AlarmType type, bool raised) {
  if (!applies(s)) return std::nullopt;
  const server::Alarms& with = raised ? s.is->alarms : s.was->alarms;
  const server::Alarms& without = raised ? s.was->alarms : s.is->alarms;
  if (!with.any(type) || without.any(type)) return std::nullopt;
  return number_of(s.after, with.list(type).front().member_id);
}

bool tell_alarm(const StepScene& s, Values& v, rpc::AlarmType type, bool raised) {
  const auto member = alarm_moved(s, type, raised);
  if (!member) return false;
  v.set_member("m", *member);
  v.set("whose", *member == s.member ? "its own" : text("n{}'s", *member));
  return true;
}

// A change of the members that somebody asked for, done now.
struct MemberChange {
  std::uint32_t no = 0;
  bool was_voter = false;
  bool is_voter = false;
  bool was_learner = false;
  bool is_learner = false;
};

std::optional<MemberChange> member_change(const StepScene& s) {
  const raftpb::Entry* entry = applied_entry(s);
  const bool is_change = entry != nullptr && entry->type == raftpb::EntryType::ConfChange &&
                         s.was->apply.phase == ApplyPhase::Begin;
  if (!is_change || s.was->raft.cluster() == s.is->raft.cluster()) return std::nullopt;
  const auto change = raftpb::decode<raftpb::ConfChange>(entry->data);
  if (!change || change->id == 0) return std::nullopt;  // who founded the cluster is no news
  const NodeId id = change->node_id;
  const std::uint32_t no = number_of(s.after, id);
  return MemberChange{.no = no != 0 ? no : number_of(s.before, id),
                      .was_voter = s.was->raft.cluster().is_voter(id),
                      .is_voter = s.is->raft.cluster().is_voter(id),
                      .was_learner = s.was->raft.cluster().is_learner(id),
                      .is_learner = s.is->raft.cluster().is_learner(id)};
}

void tell_change(const StepScene& s, const MemberChange& change, Values& v) {
  const std::size_t voters = s.is->raft.cluster().voters.ids().size();
  v.set_member("m", change.no);
  v.set("whom", change.no == s.member ? "itself" : text("n{}", change.no));
  v.set("needed", raft::majority_of(voters));
  v.set("voters", voters);
}

std::string readers(const StepScene& s) {
  const auto& round = s.was->read.round;
  if (round.size() != 1) return count_words(round.size(), "reader");
  const server::HandlerLane* handler = s.was->handlers.find(round.front());
  const bool own = handler == nullptr || handler->client.no == 0;
  return own ? "itself" : server::to_text(handler->client);
}

}  // namespace

bool is_first_to_apply(const StepScene& s) {
  const raftpb::Entry* entry = applied_entry(s);
  return entry != nullptr && is_first(s, *entry);
}

bool holds_value(const StepScene& s, Values& v) {
  if (!store_moves_on(s) || s.was->apply.txn.txn.changes.size() != 1) return false;
  const mvccpb::KeyValue& change = s.was->apply.txn.txn.changes.front();
  if (mvcc::is_tombstone(change)) return false;
  v.set("key", shown(change.key));
  v.set("value", shown(change.value));
  v.set("rev", change.mod_revision);
  return true;
}

bool holds_key_no_more(const StepScene& s, Values& v) {
  if (!store_moves_on(s) || s.was->apply.txn.txn.changes.size() != 1) return false;
  v.set("key", shown(s.was->apply.txn.txn.changes.front().key));
  v.set("rev", s.is->store.current_revision());
  return true;
}

bool holds_changes(const StepScene& s, Values& v) {
  if (!store_moves_on(s)) return false;
  v.set("count", s.was->apply.txn.txn.changes.size());
  v.set("rev", s.is->store.current_revision());
  return true;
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

bool lease_over(const StepScene& s, Values& v) {
  const auto lease = lease_ended(s);
  if (!lease || !is_first_to_apply(s)) return false;
  v.set("lease", lease_words(*lease));
  v.set("keys", keys_of_lease(s.was->apply.txn.txn.changes.size()));
  return true;
}

bool lease_over_too(const StepScene& s, Values& v) {
  const auto lease = lease_ended(s);
  if (!lease) return false;
  v.set("lease", lease_words(*lease));
  return true;
}

bool lease_begins(const StepScene& s, Values& v) {
  if (!applies(s) || s.is->lessor.leases().size() <= s.was->lessor.leases().size()) return false;
  const auto* response = get_if<rpc::LeaseResponse>(&s.is->apply.response);
  const auto* grant = response == nullptr ? nullptr : get_if<rpc::LeaseGrantResponse>(response);
  if (grant == nullptr || !is_first_to_apply(s)) return false;
  v.set("lease", lease_words(grant->id));
  v.set("ttl", grant->ttl);
  return true;
}

bool lease_renewed(const StepScene& s, Values& v) {
  if (!s.runs() || !s.on_lane(LaneKind::Handler)) return false;
  const server::HandlerLane* handler = s.was->handlers.find(s.lane->no);
  if (handler == nullptr || handler->phase != server::HandlerLane::Phase::Refresh) return false;
  const auto* lease = get_if<rpc::LeaseRequest>(&handler->request);
  const auto* renewal = lease == nullptr ? nullptr : get_if<rpc::LeaseKeepAliveRequest>(lease);
  if (renewal == nullptr) return false;
  const lease::Lease* was = s.was->lessor.find(renewal->id);
  const lease::Lease* is = s.is->lessor.find(renewal->id);
  if (was == nullptr || is == nullptr || is->expiry == was->expiry) return false;
  v.set("lease", lease_words(renewal->id));
  v.set("ttl", is->ttl);
  return true;
}

bool lease_run_out(const StepScene& s, Values& v) {
  if (!s.runs() || !s.on_lane(LaneKind::Lease)) return false;
  const auto& found = s.is->lease_lane.expired;
  if (found.size() <= s.was->lease_lane.expired.size()) return false;
  const bool one = found.size() == 1;
  v.set("lease", one ? text("Lease {} has", lease_words(found.front()))
                     : text("{} leases have", found.size()));
  return true;
}

bool compacted(const StepScene& s, Values& v) {
  if (!applies(s) || s.is->store.compact_revision() <= s.was->store.compact_revision())
    return false;
  v.set("rev", s.is->store.compact_revision());
  return true;
}

bool compacted_first(const StepScene& s, Values& v) {
  return compacted(s, v) && is_first_to_apply(s);
}

bool out_of_space(const StepScene& s, Values& v) {
  return tell_alarm(s, v, rpc::AlarmType::NoSpace, true) && is_first_to_apply(s);
}

bool out_of_space_too(const StepScene& s, Values& v) {
  return tell_alarm(s, v, rpc::AlarmType::NoSpace, true);
}

bool has_space_again(const StepScene& s, Values& v) {
  return tell_alarm(s, v, rpc::AlarmType::NoSpace, false);
}

bool found_corrupt(const StepScene& s, Values& v) {
  return tell_alarm(s, v, rpc::AlarmType::Corrupt, true);
}

bool users_on(const StepScene& s, Values& /*v*/) {
  return applies(s) && s.is->auth.enabled() && !s.was->auth.enabled();
}

bool users_off(const StepScene& s, Values& /*v*/) {
  return applies(s) && !s.is->auth.enabled() && s.was->auth.enabled();
}

bool member_added(const StepScene& s, Values& v) {
  const auto change = member_change(s);
  if (!change || change->was_voter || !change->is_voter || change->was_learner) return false;
  tell_change(s, *change, v);
  return true;
}

bool member_promoted(const StepScene& s, Values& v) {
  const auto change = member_change(s);
  if (!change || !change->was_learner || !change->is_voter) return false;
  tell_change(s, *change, v);
  return true;
}

bool learner_added(const StepScene& s, Values& v) {
  const auto change = member_change(s);
  if (!change || change->was_learner || !change->is_learner) return false;
  tell_change(s, *change, v);
  return true;
}

bool member_removed(const StepScene& s, Values& v) {
  const auto change = member_change(s);
  if (!change || change->is_voter || change->is_learner) return false;
  tell_change(s, *change, v);
  return true;
}

bool version_decided(const StepScene& s, Values& v) {
  if (!applies(s) || s.is->membership.version() == s.was->membership.version()) return false;
  v.set("version", s.is->membership.version());
  return true;
}

bool file_holds(const StepScene& s, Values& v) {
  if (!s.runs() || s.was->apply.install) return false;
  if (s.is->consistent_on_disk <= s.was->consistent_on_disk) return false;
  v.set("last", s.is->consistent_on_disk);
  v.about().last_entry = s.is->consistent_on_disk;
  return true;
}

bool releases_readers(const StepScene& s, Values& v) {
  if (!s.runs() || !s.on_lane(LaneKind::Read)) return false;
  const server::ReadLane& lane = s.was->read;
  if (lane.phase != server::ReadLane::Phase::Release || lane.error) return false;
  v.set("who", readers(s));
  v.set("last", lane.index);
  return true;
}

bool refuses_readers(const StepScene& s, Values& v) {
  if (!s.runs() || !s.on_lane(LaneKind::Read)) return false;
  const server::ReadLane& lane = s.was->read;
  if (lane.phase != server::ReadLane::Phase::Release || !lane.error) return false;
  v.set("who", readers(s));
  v.set("reason", error_words(*lane.error));
  return true;
}

}  // namespace orrery::story
