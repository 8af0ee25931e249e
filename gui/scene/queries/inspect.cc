#include "gui/scene/queries/inspect.h"

#include <algorithm>
#include <array>

#include "base/strings/plural.h"
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/inspect_disk.h"
#include "gui/scene/queries/member_status.h"
#include "narration/fault_summary.h"
#include "sim/external_node/dispatch.h"
#include "sim/fault_repairs.h"
#include "sim/invariants/member_status.h"
#include "trace/lease_names.h"

namespace orrery::scene {
namespace {

std::string describe_member(const sim::World& world, NodeId id) {
  if (id == NodeId()) return "nobody";
  const std::uint32_t no = world.number_of(id);
  return no == 0 ? text("{:x}", id.value()) : "n" + std::to_string(no);
}

struct FieldTerm {
  std::string_view group;
  std::string_view field;  // empty for the group's own value
  const char* term;
};

// The member's fields that the command language can name, and so break on or pin.
constexpr std::array kFieldTerms{FieldTerm{"raft", "", "role"},
                                 FieldTerm{"raft", "term", "term"},
                                 FieldTerm{"raft", "vote", "vote"},
                                 FieldTerm{"raft", "leader", "lead"},
                                 FieldTerm{"raft", "first index", "first"},
                                 FieldTerm{"raft", "last index", "last"},
                                 FieldTerm{"raft", "committed", "commit"},
                                 FieldTerm{"store", "revision", "rev"},
                                 FieldTerm{"store", "compacted", "compacted"},
                                 FieldTerm{"store", "watchers", "watchers"},
                                 FieldTerm{"indexes", "applied", "applied"},
                                 FieldTerm{"indexes", "consistent in memory", "consistent_index"},
                                 FieldTerm{"indexes", "consistent on disk", "consistent_on_disk"}};

void add_expressions(InspectorNode& member) {
  for (const FieldTerm& row : kFieldTerms) {
    InspectorNode& group = *std::ranges::find(member.children, row.group, &InspectorNode::name);
    InspectorNode& node = row.field.empty()
                              ? group
                              : *std::ranges::find(group.children, row.field, &InspectorNode::name);
    node.expression = member.name + "." + row.term;
  }
}

// Lists a module's own fields. A container gives only its size, since a view or another selection shows its items.
struct FieldLister {
  reflect_detail::NodeFiller filler;

  template <class T>
  void operator()(const char* name, const T& value) const {
    if constexpr (reflect_detail::kScalar<T>) {
      filler(name, value);
    } else if constexpr (requires { value.size(); }) {
      filler.field(name).node->value = count_text(value.size(), "item");
    }
  }
};

InspectorNode inspect_modules(const server::VolatileState& memory) {
  InspectorNode out{.name = "modules"};
  const auto add = [&](const char* name, const auto& module) {
    module.fields(FieldLister{{&out.children.emplace_back(InspectorNode{.name = name}), 1}});
  };
  add("MVCC store", memory.store);
  add("watch store", memory.watches);
  add("lessor", memory.lessor);
  add("auth store", memory.auth);
  add("backend", memory.backend);
  return out;
}

InspectorNode inspect_member(const sim::World& world, const Ref& ref) {
  InspectorNode out{.name = "n" + std::to_string(ref.member)};
  if (ref.member < 1 || ref.member > world.member_count()) return out;
  const server::Member& member = world.member(ref.member);
  out.value = std::string(server::to_text(invariants::visible_status(member)));
  out.expression = out.name + ".status";
  out.children.push_back({"id", text("{:x}", member.id().value())});
  // The counter includes the first start, and is part of the digest.
  const std::uint64_t restarts = member.restarts() == 0 ? 0 : member.restarts() - 1;
  out.children.push_back({"restarts", std::to_string(restarts)});
  if (!member.panic_text().empty()) {
    out.children.push_back(
        {invariants::has_exited(member) ? "stopped" : "panic", std::string(member.panic_text())});
  }
  for (const sim::Action& fault : sim::lasting_faults(world)) {
    const auto* own = get_if<sim::MemberFault>(&fault);
    if (own != nullptr && own->member == ref.member) {
      out.children.push_back({"fault", narration::describe_fault(fault)});
    }
  }
  const server::VolatileState* memory = sim::find_running(world, ref.member);
  if (memory == nullptr) return out;
  const raft::Raft& raft = memory->raft;
  InspectorNode one{.name = "raft", .value = std::string(raft::to_text(raft.role()))};
  one.children = {{"term", std::to_string(raft.term().value())},
                  {"vote", describe_member(world, raft.vote())},
                  {"leader", describe_member(world, raft.leader())},
                  {"first index", std::to_string(raft.log().first_index().value())},
                  {"last index", std::to_string(raft.log().last_index().value())},
                  {"committed", std::to_string(raft.log().committed().value())},
                  {"applied", std::to_string(raft.log().applied().value())},
                  {"election ticks", std::to_string(raft.state().election_elapsed)},
                  {"election timeout", std::to_string(raft.state().randomized_election_timeout)},
                  reflect("role", raft.state().role)};
  out.children.push_back(std::move(one));
  InspectorNode store{.name = "store"};
  store.children = {{"revision", std::to_string(memory->store.current_revision())},
                    {"compacted", std::to_string(memory->store.compact_revision())},
                    {"keys", std::to_string(memory->store.index().size())},
                    {"watchers", std::to_string(live_watcher_count(memory))}};
  out.children.push_back(std::move(store));
  InspectorNode index{.name = "indexes"};
  index.children = {{"applied", std::to_string(memory->applied.value())},
                    {"applying", std::to_string(memory->applying.value())},
                    {"consistent in memory", std::to_string(memory->consistent.value())},
                    {"consistent on disk", std::to_string(memory->consistent_on_disk.value())}};
  out.children.push_back(std::move(index));
  out.children.push_back(reflect("batch tx lock", memory->batch_tx));
  out.children.push_back(reflect("watch store lock", memory->watch_mutex));
  out.children.push_back(inspect_modules(*memory));
  add_expressions(out);
  return out;
}

InspectorNode inspect_lane(const sim::World& world, const Ref& ref) {
  const server::VolatileState* memory = sim::find_running(world, ref.member);
  InspectorNode out{.name = ref.text};
  if (memory == nullptr) return out;
  for (const server::LaneId& lane : sim::member_lanes(world.member(ref.member))) {
    if (server::to_text(lane) != ref.text) continue;
    const std::string at = server::position_of(world.member(ref.member), lane);
    using Kind = server::LaneKind;
    switch (lane.kind) {
      case Kind::Node: out = reflect(ref.text, memory->node); break;
      case Kind::Raft: out = reflect(ref.text, memory->raft_lane); break;
      case Kind::Apply: out = reflect(ref.text, memory->apply); break;
      case Kind::Commit: out = reflect(ref.text, memory->commit); break;
      case Kind::Compact: out = reflect(ref.text, memory->compact); break;
      case Kind::SyncWatchers: out = reflect(ref.text, memory->sync); break;
      case Kind::SyncVictims: out = reflect(ref.text, memory->victims); break;
      case Kind::Read: out = reflect(ref.text, memory->read); break;
      case Kind::Lease: out = reflect(ref.text, memory->lease_lane); break;
      case Kind::Tokens: out = reflect(ref.text, memory->token_lane); break;
      case Kind::Compactor: out = reflect(ref.text, memory->compactor); break;
      case Kind::Snapshot: out = reflect(ref.text, memory->snapshot); break;
      case Kind::SnapSend: out = reflect(ref.text, memory->snap_send); break;
      case Kind::SnapReceive: out = reflect(ref.text, memory->snap_receive); break;
      case Kind::Purge: out = reflect(ref.text, memory->purge); break;
      case Kind::Versions: out = reflect(ref.text, memory->versions); break;
      case Kind::Corruption: out = reflect(ref.text, memory->corruption); break;
      case Kind::Handler:
        if (const auto* handler = memory->handlers.find(lane.no)) out = reflect(ref.text, *handler);
        break;
      case Kind::StreamRecv:
      case Kind::StreamSend:
        if (const auto* stream = memory->streams.find(lane.no)) out = reflect(ref.text, *stream);
        break;
      case Kind::Transport:
        if (const auto* one = memory->connections.find(static_cast<std::uint32_t>(lane.no))) {
          out = reflect(ref.text, *one);
        }
        break;
      case Kind::Disk:
      case Kind::Timer: break;  // an external node's timer has no further detail
    }
    out.value = at;
  }
  return out;
}

const sim::InFlight* find_in_flight(const sim::World& world, const std::string& id) {
  for (const MessageInFlight& one : all_in_flight(world)) {
    if (sim::to_text(one.id) == id) return one.message;
  }
  return nullptr;
}

const raftpb::Entry* entry_of(const sim::World& world, const Ref& ref) {
  return entry_at(sim::find_running(world, ref.member), ref.number);
}

InspectorNode inspect_entry(const sim::World& world, const Ref& ref) {
  InspectorNode out{.name = text("n{} entry {}", ref.member, ref.number)};
  const raftpb::Entry* entry = entry_of(world, ref);
  if (entry == nullptr) return out;
  out.value = describe_entry(world, *entry);
  out.children = reflect(out.name, *entry).children;
  if (const auto request = datadir::decode_payload(entry->data)) {
    out.children.push_back(reflect("decoded", *request));
  }
  return out;
}

InspectorNode inspect_revision(const sim::World& world, const Ref& ref) {
  InspectorNode out{.name = ref.text};
  const server::VolatileState* memory = sim::find_running(world, ref.member);
  if (memory == nullptr) return out;
  const std::string key = ref.text;
  if (const auto* index = memory->store.index().find_key(key)) {
    out.value = mvcc::to_text(*index);
  }
  const auto found = memory->store.find(memory->backend, backend::View::Read, key,
                                        static_cast<std::int64_t>(ref.number));
  const std::string name = "at revision " + std::to_string(ref.number);
  if (found && *found) {
    out.children.push_back(reflect(name, **found));
  } else {
    out.children.push_back({.name = name, .value = "not there"});
  }
  return out;
}

InspectorNode inspect_watcher(const sim::World& world, const Ref& ref) {
  const server::VolatileState* memory = sim::find_running(world, ref.member);
  InspectorNode out{.name = ref.text};
  if (memory == nullptr) return out;
  for (const auto& [watcher_key, watcher] : memory->watches.watchers()) {
    if (watch::to_text(watcher_key) == ref.text) out = reflect(ref.text, watcher);
  }
  return out;
}

InspectorNode inspect_lease(const sim::World& world, const Ref& ref) {
  const LeaseId id(static_cast<std::int64_t>(ref.number));
  InspectorNode out{.name = "lease " + trace::LeaseNames(world).name_of(id)};
  const server::VolatileState* memory = sim::find_running(world, ref.member);
  if (memory == nullptr) return out;
  const auto* lease = memory->lessor.find(id);
  return lease == nullptr ? out : reflect(out.name, *lease);
}

void add_hex_line(std::string& out, BytesView bytes, std::size_t from, std::size_t a_line) {
  std::string digits;
  std::string signs;
  for (std::size_t i = from; i < std::min(from + a_line, bytes.size()); ++i) {
    const auto byte = static_cast<unsigned char>(bytes[i]);
    digits += text("{:02x} ", byte);
    signs += byte >= 0x20 && byte < 0x7f ? bytes[i] : '.';
  }
  digits.resize(3 * a_line, ' ');
  out += text("{:04x}  {} {}\n", from, digits, signs);
}

bool has_action(const sim::World& world, const std::string& text) {
  return std::ranges::any_of(world.enabled(), [&](const sim::EnabledAction& enabled) {
    return sim::to_text(enabled.action) == text;
  });
}

bool is_party(const sim::World& world, const server::Address& address) {
  return address.kind == server::Address::Kind::Client
             ? world.clients().contains(address.no)
             : address.no >= 1 && address.no <= world.member_count();
}

// "c1->n1": there may be a member and no such client yet.
bool has_ends(const sim::World& world, const std::string& link) {
  const auto action = sim::parse_action("cut " + link);
  const auto* cut = action ? get_if<sim::Cut>(&*action) : nullptr;
  return cut == nullptr || (is_party(world, cut->from) && is_party(world, cut->to));
}

}  // namespace

bool is_there(const sim::World& world, const Ref& ref) {
  switch (ref.kind) {
    case Ref::Kind::Nothing:
    case Ref::Kind::Request: return true;
    case Ref::Kind::Link: return has_ends(world, ref.text);
    case Ref::Kind::Member: return ref.member >= 1 && ref.member <= world.member_count();
    case Ref::Kind::Message: return find_in_flight(world, ref.text) != nullptr;
    case Ref::Kind::Entry: return entry_of(world, ref) != nullptr;
    case Ref::Kind::Client: return world.clients().contains(static_cast<std::uint32_t>(ref.number));
    case Ref::Kind::Step: return ref.number == world.steps();
    case Ref::Kind::Action: return has_action(world, ref.text);
    case Ref::Kind::Lane:
    case Ref::Kind::Revision:
    case Ref::Kind::Watcher:
    case Ref::Kind::Lease:
    case Ref::Kind::File:
    case Ref::Kind::Record:
    case Ref::Kind::Page: return !inspect(world, ref).children.empty();
  }
  return true;
}

InspectorNode inspect(const sim::World& world, const Ref& ref) {
  switch (ref.kind) {
    case Ref::Kind::Member: return inspect_member(world, ref);
    case Ref::Kind::Lane: return inspect_lane(world, ref);
    case Ref::Kind::Message:
      if (const auto* message = find_in_flight(world, ref.text)) return reflect(ref.text, *message);
      return {.name = ref.text, .value = "no longer in flight"};
    case Ref::Kind::Entry: return inspect_entry(world, ref);
    case Ref::Kind::Revision: return inspect_revision(world, ref);
    case Ref::Kind::Watcher: return inspect_watcher(world, ref);
    case Ref::Kind::Lease: return inspect_lease(world, ref);
    case Ref::Kind::Client:
      if (const auto* client = sim::find_client(world, static_cast<std::uint32_t>(ref.number))) {
        return reflect("c" + std::to_string(ref.number), *client);
      }
      return {.name = "c" + std::to_string(ref.number), .value = "not there"};
    case Ref::Kind::File:
    case Ref::Kind::Record:
    case Ref::Kind::Page: return inspect_disk(world, ref);
    case Ref::Kind::Nothing: return {.name = "nothing is selected"};
    case Ref::Kind::Request:
    case Ref::Kind::Link:
    case Ref::Kind::Step:
    case Ref::Kind::Action:
      return {.name = ref.text.empty() ? "step " + std::to_string(ref.number) : ref.text};
  }
  return {};
}

void mark_changes(InspectorNode& now, const InspectorNode& before) {
  if (now.value != before.value) now.change = ItemChange::Changed;
  for (InspectorNode& child : now.children) {
    const auto old = std::ranges::find(before.children, child.name, &InspectorNode::name);
    if (old == before.children.end()) {
      child.change = ItemChange::Added;
      continue;
    }
    mark_changes(child, *old);
    if (child.change != ItemChange::Same && now.change == ItemChange::Same)
      now.change = ItemChange::Changed;
  }
  for (const InspectorNode& old : before.children) {
    const auto same_name = [&](const InspectorNode& child) { return child.name == old.name; };
    if (std::ranges::any_of(now.children, same_name)) continue;
    InspectorNode gone = old;
    gone.change = ItemChange::Removed;
    now.children.push_back(std::move(gone));
    if (now.change == ItemChange::Same) now.change = ItemChange::Changed;
  }
}

std::string hex_dump(BytesView bytes, std::size_t a_line) {
  std::string out;
  for (std::size_t from = 0; from < bytes.size(); from += a_line) {
    add_hex_line(out, bytes, from, a_line);
  }
  return out;
}

Bytes bytes_of(const sim::World& world, const Ref& ref) {
  if (ref.kind == Ref::Kind::Entry) {
    const raftpb::Entry* entry = entry_of(world, ref);
    return entry == nullptr ? Bytes() : Bytes(entry->data.view());
  }
  if (ref.kind == Ref::Kind::Message) {
    const sim::InFlight* message = find_in_flight(world, ref.text);
    const auto* raft = message == nullptr ? nullptr : get_if<raftpb::Message>(&message->payload);
    Bytes out;
    if (raft == nullptr) return out;
    for (const raftpb::Entry& entry : raft->entries) out += Bytes(entry.data.view());
    return out;
  }
  const bool on_disk =
      ref.kind == Ref::Kind::File || ref.kind == Ref::Kind::Record || ref.kind == Ref::Kind::Page;
  return on_disk ? disk_bytes(world, ref) : Bytes();
}

}  // namespace orrery::scene
