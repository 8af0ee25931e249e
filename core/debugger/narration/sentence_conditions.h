// Declares the finders and helpers that several sentence tables share. A finder is the condition of a sentence: it
// inspects a step and fills in the placeholders.
// The placeholders are used only if the finder returns true, so a specific finder can call a general one and then add
// its own condition.
//   in: sentences/*.cc
#pragma once

#include "narration/sentence_template.h"
#include "sim/world_lookups.h"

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
bool is_act(const StepScene& s, SentenceValues& /*v*/) {
  return s.act<Act>() != nullptr;
}

// Matches the arrival of a message of this type, and sets {m} to its sender.
template <class Message>
bool comes(const StepScene& s, SentenceValues& v) {
  if (s.arrived<Message>() == nullptr) return false;
  v.set_party("m", s.message->from);
  return true;
}

// Matches the arrival of a Raft message of this type, and sets {m} to the member that now has the sender's ID.
template <raftpb::MessageType kType>
bool peer_says(const StepScene& s, SentenceValues& v) {
  if (s.arrived(kType) == nullptr) return false;
  v.set_member("m", s.after.number_of(s.raft_message->from));
  return true;
}

template <class Request>
const Request* of_leases(const rpc::Request& request) {
  return get_if<Request>(get_if<rpc::LeaseRequest>(&request));
}

// The Ready that the Raft lane was processing before the step.
inline const raft::Ready& ready_of(const StepScene& s) {
  return *s.was->raft_lane.ready;
}

// Returns the entry that the apply lane is working on, or null.
inline const raftpb::Entry* current_entry(const server::ApplyLane& lane) {
  if (lane.jobs.empty() || lane.next_entry >= lane.jobs.front()->entries.size()) return nullptr;
  return &lane.jobs.front()->entries[lane.next_entry];
}

// -- sentences/elections.cc
// Whether the member became a candidate in a new term.
bool stands(const StepScene& s, SentenceValues& v);
bool stops_leading(const StepScene& s, SentenceValues& v);
// Returns the reply that the step queued for sending after the next WAL write, or null.
const raftpb::Message* new_answer(const StepScene& s);
// Sets {needed} to the quorum size and {voters} to the number of voters.
void set_majority_values(const raft::Raft& raft, SentenceValues& v);

// -- sentences/log_replication.cc (both set {e} to the new entries)
bool log_grows(const StepScene& s, SentenceValues& v);
bool commit_grows(const StepScene& s, SentenceValues& v);

// -- sentences/mvcc_store.cc
// Whether this member is the first to apply its current entry.
bool is_first_to_apply(const StepScene& s);

// -- sentences/background_work.cc
bool is_itself_leader(const StepScene& s, SentenceValues& v);
bool is_own_call(const StepScene& s, SentenceValues& v);
void set_client_values(const server::Address& client, SentenceValues& v);
// Sets the placeholders that any sentence about a lane may use: {e}, {c}, {what} and {leader}.
void set_lane_values(const StepScene& s, SentenceValues& v);

// -- sentences/external_nodes.cc
// Sets {note} to the node program's note or its first line of standard error. Returns false if there is neither.
bool set_note_value(const StepScene& s, SentenceValues& v);

}  // namespace orrery::narration
