#include "datadir/wal_dump.h"

#include <utility>
#include <vector>

#include "base/text.h"
#include "datadir/entry_payload.h"
#include "datadir/protobuf_dump.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "proto/walpb.h"

namespace orrery::datadir {
namespace {

using walpb::Record;
using walpb::RecordType;

Tree ids(std::string name, const std::vector<NodeId>& members) {
  Tree out = list(std::move(name));
  for (const NodeId member : members) out.add(id("", member.value()));
  return out;
}

std::string_view change_name(raftpb::ConfChangeType type) {
  switch (type) {
    case raftpb::ConfChangeType::AddNode: return "AddNode";
    case raftpb::ConfChangeType::RemoveNode: return "RemoveNode";
    case raftpb::ConfChangeType::UpdateNode: return "UpdateNode";
    case raftpb::ConfChangeType::AddLearnerNode: return "AddLearnerNode";
  }
  return "";
}

std::string_view entry_name(raftpb::EntryType type) {
  switch (type) {
    case raftpb::EntryType::Normal: return "Normal";
    case raftpb::EntryType::ConfChange: return "ConfChange";
    case raftpb::EntryType::ConfChangeV2: return "ConfChangeV2";
  }
  return "";
}

Tree describe_change(const raftpb::ConfChange& change) {
  Tree out =
      object("conf_change", {number("ID", change.id), text_node("type", change_name(change.type)),
                             id("node", change.node_id.value())});
  if (!change.context.empty()) out.add(json("context", change.context));
  return out;
}

Tree describe_changes(const raftpb::ConfChangeV2& change) {
  Tree changes = list("changes");
  for (const raftpb::ConfChangeSingle& one : change.changes) {
    changes.add(
        object("", {text_node("type", change_name(one.type)), id("node", one.node_id.value())}));
  }
  Tree out = object("conf_change_v2", {changes});
  if (!change.context.empty()) out.add(json("context", change.context));
  return out;
}

Tree describe_entry(const raftpb::Entry& entry) {
  Tree out =
      object("entry", {number("term", entry.term.value()), number("index", entry.index.value()),
                       text_node("type", entry_name(entry.type))});
  out.add_all(describe_payload(entry));
  return out;
}

Tree describe_state(const raftpb::HardState& state) {
  return object("state", {number("term", state.term.value()), id("vote", state.vote.value()),
                          number("commit", state.commit.value())});
}

Tree describe_position(const walpb::Snapshot& snapshot) {
  Tree out = object(
      "snapshot", {number("index", snapshot.index.value()), number("term", snapshot.term.value())});
  if (snapshot.conf_state) out.add(describe(*snapshot.conf_state));
  return out;
}

Tree describe_metadata(const walpb::Metadata& metadata) {
  return object("metadata",
                {id("node", metadata.node_id.value()), id("cluster", metadata.cluster_id)});
}

// Returns the message as a tree, or the reason why it cannot be decoded.
template <class M>
Tree tree_or_error(std::string name, BytesView data, Tree (*describe_it)(const M&)) {
  const Result<M> message = wire::decode<M>(data);
  if (message) return describe_it(*message);
  return object(std::move(name), {text_node("error", message.error().detail)});
}

}  // namespace

Tree describe(const raftpb::ConfState& state) {
  Tree out = object("conf_state");
  out.add(ids("voters", state.voters));
  if (!state.learners.empty()) out.add(ids("learners", state.learners));
  if (!state.voters_outgoing.empty()) out.add(ids("voters_outgoing", state.voters_outgoing));
  if (!state.learners_next.empty()) out.add(ids("learners_next", state.learners_next));
  if (state.auto_leave) out.add(boolean("auto_leave", true));
  return out;
}

Tree describe(const raftpb::Snapshot& snapshot) {
  return object("snapshot",
                {number("index", snapshot.index.value()), number("term", snapshot.term.value()),
                 describe(snapshot.conf_state), number("data_bytes", snapshot.data.size())});
}

Tree describe_payload(const raftpb::Entry& entry) {
  Tree out = object("payload");
  if (entry.data.empty()) return out;
  if (entry.type == raftpb::EntryType::ConfChange) {
    out.add(tree_or_error("conf_change", entry.data, describe_change));
  } else if (entry.type == raftpb::EntryType::ConfChangeV2) {
    out.add(tree_or_error("conf_change_v2", entry.data, describe_changes));
  } else if (is_v2_request(entry.data)) {
    out.add(*decode_wire("v2_request", entry.data, WireSchema::V2Request));
  } else if (auto request = decode_wire("request", entry.data, WireSchema::Internal)) {
    out.add(std::move(*request));
  } else {
    out.add(text_node("error", request.error().detail)).add(bytes("data", entry.data));
  }
  return out;
}

Tree describe(const Record& record) {
  switch (record.type) {
    case RecordType::Metadata: return tree_or_error("metadata", record.data, describe_metadata);
    case RecordType::Entry: return tree_or_error("entry", record.data, describe_entry);
    case RecordType::State: return tree_or_error("state", record.data, describe_state);
    case RecordType::Crc: return object("crc", {id("chain", record.crc)});
    case RecordType::Snapshot: return tree_or_error("snapshot", record.data, describe_position);
  }
  return object("");
}

}  // namespace orrery::datadir
