// Computes the next cluster configuration from the current one and a list of changes, as pure functions. A simple
// change adds or removes at most one voter, so the old and new majorities always overlap (thesis 4.1). A larger
// change uses joint consensus: entering copies the voters to the outgoing half and edits the incoming half, and
// leaving drops the outgoing half (section 6 of the paper).
//   differs: etcd edits Raft's progress map during a configuration change. In Orrery the change only reports which
//            members it removed, and the leader, which alone has that map, updates it.
//   also in: conf_change_text.cc
//   from: raft paper section 6, thesis 4.1 to 4.3; etcd raft confchange/confchange.go, confchange/restore.go
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "proto/raftpb.h"
#include "raft/quorum/cluster_config.h"

namespace orrery::raft {

using Changes = std::vector<raftpb::ConfChangeSingle>;

struct Reconfiguration {
  ClusterConfig config;
  IdSet forgotten;  // removed during the change; if added back, they get fresh progress

  friend bool operator==(const Reconfiguration&, const Reconfiguration&) = default;
};

Result<Reconfiguration> simple_change(const ClusterConfig& config, const Changes& changes);
Result<Reconfiguration> enter_joint(const ClusterConfig& config, bool auto_leave,
                                    const Changes& changes);
Result<Reconfiguration> leave_joint(const ClusterConfig& config);

// Dispatches to one of the three functions above, according to the change.
Result<Reconfiguration> reconfigure(const ClusterConfig& config,
                                    const raftpb::ConfChangeV2& change);

// The configuration that a snapshot or a restart describes.
ClusterConfig config_of(const raftpb::ConfState& state);

raftpb::ConfChangeV2 as_v2(const raftpb::ConfChange& change);

// Reports whether the change is empty, which is a request to leave a joint configuration.
bool asks_to_leave(const raftpb::ConfChangeV2& change);
// Returns nothing for a simple change, and otherwise whether the joint configuration is left automatically.
std::optional<bool> asks_to_enter(const raftpb::ConfChangeV2& change);

// The change in an entry of a configuration type. An entry without data is an empty V2 change.
Result<raftpb::ConfChangeV2> change_of(const raftpb::Entry& entry);

constexpr bool is_conf_change(raftpb::EntryType type) {
  return type != raftpb::EntryType::Normal;
}

// These two format and parse changes as "v1 l2 r3 u4": add a voter, add a learner, remove, update.
std::string to_text(const Changes& changes);
Result<Changes> parse_changes(std::string_view text);

// Formats the change as etcd does: "transition:ConfChangeTransitionAuto changes:{type:ConfChangeAddNode node_id:3}"
std::string describe_change(const raftpb::Entry& entry);

}  // namespace orrery::raft
