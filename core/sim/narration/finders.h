// Finders: what the tables of sentences share. Most finders stand beside their one row.
//   used by: see/*.cc, narration.cc, why/direct_cause.cc    in: see/*.cc, as named below    uses: sentence_rule.h
//   ideas:   the names that a finder has filled in count only if it says true. So a special one asks the general one
//            first, and adds its condition.
#pragma once

#include "sim/look_up.h"
#include "sim/narration/sentence_rule.h"

namespace orrery::narration {

constexpr Rank kMark = Rank::Landmark;
constexpr Rank kStory = Rank::Story;
constexpr Rank kStorage = Rank::Storage;
constexpr Rank kDetail = Rank::Detail;
constexpr Rank kQuiet = Rank::Quiet;
constexpr Tone kNeutral = Tone::Neutral;
constexpr Tone kSafe = Tone::Safe;
constexpr Tone kLost = Tone::Lost;
constexpr Finder kAlways = nullptr;

template <class Act>
bool is_act(const StepScene& s, Values& /*v*/) {
  return s.act<Act>() != nullptr;
}

// Such a message has arrived from {m}.
template <class Message>
bool comes(const StepScene& s, Values& v) {
  if (s.arrived<Message>() == nullptr) return false;
  v.set_party("m", s.message->from);
  return true;
}

// Such a message of Raft's has arrived, and {m} is whoever has its sender's id now.
template <raftpb::MessageType kType>
bool peer_says(const StepScene& s, Values& v) {
  if (s.arrived(kType) == nullptr) return false;
  v.set_member("m", s.after.number_of(s.raft_message->from));
  return true;
}

template <class Request>
const Request* of_leases(const rpc::Request& request) {
  return get_if<Request>(get_if<rpc::LeaseRequest>(&request));
}

// What the raft lane had at hand.
inline const raft::Ready& ready_of(const StepScene& s) {
  return *s.was->raft_lane.ready;
}

// Null = none.
inline const raftpb::Entry* entry_in_hand(const server::ApplyLane& lane) {
  if (lane.jobs.empty() || lane.next_entry >= lane.jobs.front()->entries.size()) return nullptr;
  return &lane.jobs.front()->entries[lane.next_entry];
}

// -- sentences/elections.cc
// It has begun to stand for a new term.
bool stands(const StepScene& s, Values& v);
bool stops_leading(const StepScene& s, Values& v);
// What the member has just resolved to answer, once its disk is done; null = nothing.
const raftpb::Message* new_answer(const StepScene& s);
// {needed} of {voters}
void tell_majority(const raft::Raft& raft, Values& v);

// -- sentences/log.cc: by {e}
bool log_grows(const StepScene& s, Values& v);
bool commit_grows(const StepScene& s, Values& v);

// -- sentences/store.cc
// Has no other member applied the entry that this one has in hand?
bool is_first_to_apply(const StepScene& s);

// -- sentences/background_work.cc
bool is_itself_leader(const StepScene& s, Values& v);
bool is_own_call(const StepScene& s, Values& v);
void tell_client(const server::Address& client, Values& v);
// What every sentence about work may name: {e}, {c}, {what}, {leader}.
void tell_work(const StepScene& s, Values& v);

// -- sentences/external_nodes.cc
// A program's own words go below the sentence: its {note}, or what it wrote on standard error. False = it has none.
bool tell_note(const StepScene& s, Values& v);

}  // namespace orrery::narration
