// Defines etcd's raftpb messages (entries, snapshots, hard state and Raft messages) as plain structs, with etcd's
// field names and numbers. The proto2 optional fields are plain fields here, and codec.h writes them even when zero,
// as etcd does.
//   from: etcd raft raftpb/raft.proto
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/blob.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery::raftpb {

enum class EntryType : std::uint8_t { Normal = 0, ConfChange = 1, ConfChangeV2 = 2 };

struct Entry {
  EntryType type = EntryType::Normal;
  Term term;
  Index index;
  // InternalRaftRequest, ConfChange or ConfChangeV2 bytes; empty = a leader's first entry
  Blob data;

  ORRERY_FIELDS(type, term, index, data);
  friend bool operator==(const Entry&, const Entry&) = default;
};

// Must be on disk before a message that depends on it is sent (Raft paper, Figure 2: persistent state).
struct HardState {
  Term term;
  NodeId vote;   // 0 = has not voted in this term
  Index commit;  // may lag on disk

  bool empty() const { return *this == HardState{}; }

  ORRERY_FIELDS(term, vote, commit);
  friend bool operator==(const HardState&, const HardState&) = default;
};

struct ConfState {
  std::vector<NodeId> voters;
  std::vector<NodeId> learners;
  std::vector<NodeId> voters_outgoing;  // non-empty = joint configuration
  std::vector<NodeId> learners_next;
  bool auto_leave = false;

  ORRERY_FIELDS(voters, learners, voters_outgoing, learners_next, auto_leave);
  friend bool operator==(const ConfState&, const ConfState&) = default;
};

struct Snapshot {
  Blob data;
  ConfState conf_state;  // metadata.conf_state
  Index index;           // metadata.index: the last entry the snapshot replaces; 0 = no snapshot
  Term term;             // metadata.term

  bool empty() const { return index == Index(0); }

  ORRERY_FIELDS(data, conf_state, index, term);
  friend bool operator==(const Snapshot&, const Snapshot&) = default;
};

enum class ConfChangeType : std::uint8_t {
  AddNode = 0,
  RemoveNode = 1,
  UpdateNode = 2,
  AddLearnerNode = 3
};

struct ConfChange {
  std::uint64_t id = 0;
  ConfChangeType type = ConfChangeType::AddNode;
  NodeId node_id;
  Blob context;  // JSON of the member

  ORRERY_FIELDS(id, type, node_id, context);
  friend bool operator==(const ConfChange&, const ConfChange&) = default;
};

struct ConfChangeSingle {
  ConfChangeType type = ConfChangeType::AddNode;
  NodeId node_id;

  ORRERY_FIELDS(type, node_id);
  friend bool operator==(const ConfChangeSingle&, const ConfChangeSingle&) = default;
};

enum class ConfChangeTransition : std::uint8_t { Auto = 0, JointImplicit = 1, JointExplicit = 2 };

struct ConfChangeV2 {
  ConfChangeTransition transition = ConfChangeTransition::Auto;
  std::vector<ConfChangeSingle> changes;
  Blob context;

  ORRERY_FIELDS(transition, changes, context);
  friend bool operator==(const ConfChangeV2&, const ConfChangeV2&) = default;
};

// The values are those on the wire.
enum class MessageType : std::uint8_t {
  Hup = 0,
  Beat = 1,
  Prop = 2,
  App = 3,
  AppResp = 4,
  Vote = 5,
  VoteResp = 6,
  Snap = 7,
  Heartbeat = 8,
  HeartbeatResp = 9,
  Unreachable = 10,
  SnapStatus = 11,
  CheckQuorum = 12,
  TransferLeader = 13,
  TimeoutNow = 14,
  ReadIndex = 15,
  ReadIndexResp = 16,
  PreVote = 17,
  PreVoteResp = 18,
  StorageAppend = 19,
  StorageAppendResp = 20,
  StorageApply = 21,
  StorageApplyResp = 22,
  ForgetLeader = 23,
};

// etcd's name, e.g. "MsgApp".
std::string_view to_text(MessageType type);

struct Message {
  MessageType type = MessageType::Hup;
  NodeId to;
  NodeId from;
  Term term;      // 0 in MsgProp and MsgReadIndex
  Term log_term;  // of the entry at `index` (paper: prevLogTerm, lastLogTerm)
  Index index;    // prevLogIndex; in a reply, the accepted or rejected index
  std::vector<Entry> entries;
  Index commit;  // paper: leaderCommit
  NodeId vote;
  Snapshot snapshot;  // MsgSnap only
  bool reject = false;
  Index reject_hint;
  Blob context;                    // ReadIndex id, or "CampaignTransfer"
  std::vector<Message> responses;  // MsgStorageAppend and MsgStorageApply only

  // Their numbers in raftpb.proto, in the order of the fields; `vote` was added last.
  static constexpr std::array<std::uint8_t, 14> kNumbers{1, 2,  3, 4,  5,  6,  7,
                                                         8, 13, 9, 10, 11, 12, 14};
  ORRERY_FIELDS(type, to, from, term, log_term, index, entries, commit, vote, snapshot, reject,
                reject_hint, context, responses);
  friend bool operator==(const Message&, const Message&) = default;
};

}  // namespace orrery::raftpb
