// The log: when entries are taken, written, committed, thrown away.
#include <algorithm>

#include "story/disks.h"
#include "story/finders.h"
#include "story/words.h"

namespace orrery::story {
namespace {

using raftpb::MessageType;
using server::LaneKind;

bool leader_commits(const StepScene& s) {
  return s.runs() && s.is->raft.is_leader() && s.was->raft.is_leader() &&
         s.is->raft.log().committed() > s.was->raft.log().committed();
}

// The newest entries just committed that clients wanted: an unbroken row of them.
std::optional<Span> committed_for_clients(const StepScene& s) {
  const raft::Log& log = s.is->raft.log();
  const Index known = std::max(s.was->raft.log().committed(), log.first_index() - 1);
  std::optional<Span> out;
  for (Index at = log.committed(); at > known; --at) {
    if (is_wanted(log.at(at))) {
      if (!out) out = Span{at, at};
      out->first = at;
    } else if (out) {
      break;
    }
  }
  return out;
}

// A leader's log has grown by what somebody proposed.
bool leader_takes_entries(const StepScene& s) {
  return s.runs() && s.is->raft.is_leader() && s.was->raft.is_leader() &&
         s.is->raft.log().last_index() > s.was->raft.log().last_index();
}

const raftpb::Message* refused_append(const StepScene& s) {
  const raftpb::Message* append = s.arrived(MessageType::App);
  const raftpb::Message* answer = append == nullptr ? nullptr : new_answer(s);
  const bool refused = answer != nullptr && answer->type == MessageType::AppResp && answer->reject;
  return refused ? append : nullptr;
}

const raft::Ready& ready_of(const StepScene& s) {
  return *s.was->raft_lane.ready;
}

}  // namespace

bool committed(const StepScene& s, Values& v) {
  if (!leader_commits(s)) return false;
  const auto span = committed_for_clients(s);
  if (!span) return false;
  const Term term = s.is->raft.log().at(span->last).term;
  v.set_span("e", span->first, span->last);
  v.set("is", span->first == span->last ? "is" : "are");
  v.set("last", span->last);
  v.set("disks", disks_with(s.after, *s.is, {term, span->last}));
  v.set("voters", s.is->raft.cluster().voters.ids().size());
  return true;
}

bool committed_own(const StepScene& s, Values& v) {
  if (!leader_commits(s)) return false;
  const Index last = s.is->raft.log().committed();
  v.set_span("e", last, last);
  v.set("what", entry_words(s.after, s.is->raft.log().at(last)));
  return true;
}

bool vanishes(const StepScene& s, Values& v) {
  const auto span = gone_for_good(s);
  if (!span || !promises_are_known(s.after)) return false;
  v.set_span("e", span->first, span->last);
  v.set("it", span->first == span->last ? "it" : "them");
  return true;
}

bool vanishes_somehow(const StepScene& s, Values& v) {
  const auto span = gone_for_good(s);
  if (!span) return false;
  v.set_span("e", span->first, span->last);
  return true;
}

bool leader_takes(const StepScene& s, Values& v) {
  if (!leader_takes_entries(s)) return false;
  const raft::Log& log = s.is->raft.log();
  const Index first = s.was->raft.log().last_index() + 1;
  if (first != log.last_index()) return false;
  v.set_span("e", first, first);
  v.set("what", entry_words(s.after, log.at(first)));
  return true;
}

bool leader_takes_many(const StepScene& s, Values& v) {
  if (!leader_takes_entries(s)) return false;
  v.set_span("e", s.was->raft.log().last_index() + 1, s.is->raft.log().last_index());
  return true;
}

bool throws_away(const StepScene& s, Values& v) {
  const raftpb::Message* append = s.arrived(MessageType::App);
  const auto span = append == nullptr ? std::nullopt : taken_from(s, *append).thrown_away;
  if (!span) return false;
  v.set_span("e", span->first, span->last);
  return true;
}

bool follower_takes(const StepScene& s, Values& v) {
  const raftpb::Message* append = s.arrived(MessageType::App);
  const auto span = append == nullptr ? std::nullopt : taken_from(s, *append).added;
  if (!span) return false;
  v.set_span("e", span->first, span->last);
  return true;
}

bool lacks_entry(const StepScene& s, Values& v) {
  const raftpb::Message* append = refused_append(s);
  if (append == nullptr || append->index <= s.is->raft.log().last_index()) return false;
  v.set("before", append->index);
  v.set_member("m", s.after.number_of(append->from));
  return true;
}

bool has_other_entry(const StepScene& s, Values& v) {
  const raftpb::Message* append = refused_append(s);
  if (append == nullptr) return false;
  v.set("before", append->index);
  v.set_member("m", s.after.number_of(append->from));
  return true;
}

bool entries_on_disk(const StepScene& s, Values& v) {
  if (!has_synced(s) || ready_of(s).entries.empty()) return false;
  v.set_span("e", ready_of(s).entries.front().index, ready_of(s).entries.back().index);
  return true;
}

bool vote_on_disk(const StepScene& s, Values& v) {
  if (!has_synced(s) || !ready_of(s).hard_state) return false;
  const raftpb::HardState& now = *ready_of(s).hard_state;
  const raftpb::HardState& known = s.was->raft.storage().hard_state();
  if (now.vote == NodeId(0) || (now.vote == known.vote && now.term == known.term)) return false;
  v.set("voted", now.vote == s.is->raft.id() ? "itself" : s.name(now.vote));
  v.set("term", now.term);
  return true;
}

bool term_on_disk(const StepScene& s, Values& v) {
  if (!has_synced(s) || !ready_of(s).hard_state) return false;
  const raftpb::HardState& now = *ready_of(s).hard_state;
  if (now.term == s.was->raft.storage().hard_state().term) return false;
  v.set("term", now.term);
  return true;
}

bool learns_commit(const StepScene& s, Values& v) {
  if (!s.runs() || s.is->raft.is_leader()) return false;
  const Index known = s.was->raft.log().committed();
  const Index now = s.is->raft.log().committed();
  if (now <= known) return false;
  v.set_span("e", known + 1, now);
  v.set("is", known + 1 == now ? "is" : "are");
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
  const bool records = s.runs() && s.on_lane(LaneKind::Snapshot) &&
                       s.was->snapshot.phase == server::SnapshotLane::Phase::SyncRecord;
  if (!records) return false;
  v.set("last", s.was->snapshot.jobs.front()->snapshot.index);
  return true;
}

// -- arrivals without an outcome

bool ignores_old_leader(const StepScene& s, Values& v) {
  const raftpb::Message* append = s.arrived(MessageType::App);
  if (append == nullptr || append->term >= s.is->raft.term()) return false;
  v.set_member("m", s.after.number_of(append->from));
  v.set("term", append->term);
  return true;
}

// What a snapshot has taken the place of it had, too.
bool has_entries_already(const StepScene& s, Values& v) {
  const raftpb::Message* append = s.arrived(MessageType::App);
  if (append == nullptr || append->entries.empty()) return false;
  const raft::Log& log = s.is->raft.log();
  const raftpb::Entry& last = append->entries.back();
  if (last.index >= log.first_index() && !log.has({last.term, last.index})) return false;
  v.set_span("e", append->entries.front().index, append->entries.back().index);
  return true;
}

// Where what it was sent begins before what it knows as committed, it takes none of it.
bool tells_how_far(const StepScene& s, Values& v) {
  const raftpb::Message* append = s.arrived(MessageType::App);
  const raftpb::Message* answer = append == nullptr ? nullptr : new_answer(s);
  if (answer == nullptr || append->entries.empty() || answer->reject) return false;
  v.set_member("m", s.after.number_of(append->from));
  v.set("last", answer->index);
  return true;
}

bool hears_nothing_new(const StepScene& s, Values& v) {
  const raftpb::Message* append = s.arrived(MessageType::App);
  if (append == nullptr) return false;
  v.set_member("m", s.after.number_of(append->from));
  return true;
}

bool knows_of_entries(const StepScene& s, Values& v) {
  const raftpb::Message* answer = s.arrived(MessageType::AppResp);
  if (answer == nullptr || !s.is->raft.is_leader() || !s.was->raft.is_leader()) return false;
  const raft::Progress* was = s.was->raft.progress()->find(answer->from);
  const raft::Progress* is = s.is->raft.progress()->find(answer->from);
  if (was == nullptr || is == nullptr || is->match <= was->match) return false;
  v.set_member("m", s.after.number_of(answer->from));
  v.set("last", is->match);
  return true;
}

bool goes_back(const StepScene& s, Values& v) {
  const raftpb::Message* answer = s.arrived(MessageType::AppResp);
  if (answer == nullptr || !answer->reject || !s.is->raft.is_leader()) return false;
  const raft::ProgressMap* known = s.was->raft.progress();
  const raft::Progress* was = known == nullptr ? nullptr : known->find(answer->from);
  const raft::Progress* is = s.is->raft.progress()->find(answer->from);
  if (was == nullptr || is == nullptr || is->next >= was->next) return false;
  v.set_member("m", s.after.number_of(answer->from));
  v.set("next", is->next);
  return true;
}

bool hears_again(const StepScene& s, Values& v) {
  const raftpb::Message* answer = s.arrived(MessageType::AppResp);
  if (answer == nullptr) return false;
  v.set_member("m", s.after.number_of(answer->from));
  return true;
}

}  // namespace orrery::story
