// Instantiates the codecs for Raft messages, WAL records, backend records and .snap files.
#include "proto/codecs/wire_adapters.h"

namespace orrery::wire {

#define ORRERY_CODEC(message, name)                 \
  template <>                                       \
  constexpr std::string_view kName<message> = name; \
  template struct Codec<message>

ORRERY_CODEC(raftpb::Entry, "raftpb.Entry");
ORRERY_CODEC(raftpb::HardState, "raftpb.HardState");
ORRERY_CODEC(raftpb::ConfState, "raftpb.ConfState");
ORRERY_CODEC(raftpb::Snapshot, "raftpb.Snapshot");
ORRERY_CODEC(raftpb::ConfChange, "raftpb.ConfChange");
ORRERY_CODEC(raftpb::ConfChangeV2, "raftpb.ConfChangeV2");
ORRERY_CODEC(raftpb::Message, "raftpb.Message");
ORRERY_CODEC(walpb::Record, "walpb.Record");
ORRERY_CODEC(walpb::Snapshot, "walpb.Snapshot");
ORRERY_CODEC(walpb::Metadata, "etcdserverpb.Metadata");
ORRERY_CODEC(snappb::Snapshot, "snappb.Snapshot");
ORRERY_CODEC(mvccpb::KeyValue, "mvccpb.KeyValue");
ORRERY_CODEC(mvccpb::KeyValueView, "mvccpb.KeyValue");
ORRERY_CODEC(mvccpb::Event, "mvccpb.Event");

#undef ORRERY_CODEC

}  // namespace orrery::wire
