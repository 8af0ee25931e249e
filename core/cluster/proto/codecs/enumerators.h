// Defines the valid range of each protobuf enum and the error for a value outside it.
//   from: etcd's .proto files; api/v3rpc/key.go (checkRangeRequest: an unknown sort option has its own error)
#pragma once

#include <string_view>
#include <tuple>

#include "base/result.h"
#include "proto/mvccpb.h"
#include "proto/raftpb.h"
#include "proto/rpc/rpc.h"

namespace orrery::wire {

template <class E>
struct Enumerators {
  E last;  // the highest value; the lowest is 0
  std::string_view name;
  Errc beyond = Errc::Corrupt;
};

inline constexpr std::tuple kAllEnumerators{
    Enumerators{raftpb::EntryType::ConfChangeV2, "entry type"},
    Enumerators{raftpb::ConfChangeType::AddLearnerNode, "conf change type"},
    Enumerators{raftpb::ConfChangeTransition::JointExplicit, "transition"},
    Enumerators{raftpb::MessageType::ForgetLeader, "message type"},
    Enumerators{mvccpb::EventType::Delete, "event type"},
    Enumerators{rpc::SortOrder::Descend, "sort order", Errc::InvalidSortOption},
    Enumerators{rpc::SortTarget::Value, "sort target", Errc::InvalidSortOption},
    Enumerators{rpc::CompareResult::NotEqual, "compare result"},
    Enumerators{rpc::CompareTarget::Lease, "compare target"},
    Enumerators{rpc::WatchFilter::NoDelete, "watch filter"},
    Enumerators{rpc::PermissionType::ReadWrite, "permission type"},
    Enumerators{rpc::AlarmType::Corrupt, "alarm type"},
    Enumerators{rpc::AlarmAction::Deactivate, "alarm action"},
    Enumerators{rpc::DowngradeAction::Cancel, "downgrade action"}};

template <class E>
inline constexpr Enumerators<E> kEnumerators = std::get<Enumerators<E>>(kAllEnumerators);

}  // namespace orrery::wire
