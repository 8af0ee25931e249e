#include "gui/scene/actions/selected_item.h"

#include <algorithm>

#include "gui/scene/actions/client_connections.h"
#include "gui/scene/actions/delivery_preview.h"
#include "gui/scene/actions/message_label.h"
#include "gui/scene/actions/raft_log_durability.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/syntax/command.h"
#include "sim/external_node/dispatch.h"
#include "sim/invariants/member_invariants.h"

namespace orrery::scene {
namespace {

using server::Address;

void set_member(SelectedItem& out, std::uint32_t no) {
  if (no < 1 || no > out.world.member_count()) return;
  out.member = &out.world.member(no);
  out.names.emplace_back("{n}", to_text(server::member_address(no)));
  const sim::Clock* clock = out.world.clocks().find(no);
  if (clock != nullptr) out.pace = clock->pace();
}

void set_ends(SelectedItem& out, const Address& a, const Address& b) {
  out.a = a;
  out.b = b;
  out.names.emplace_back("{a}", to_text(a));
  out.names.emplace_back("{b}", to_text(b));
  out.names.emplace_back("{link}", to_text(a) + "<->" + to_text(b));
}

bool choose_member(SelectedItem& out, const Ref& ref) {
  set_member(out, ref.member);
  if (out.member == nullptr || invariants::was_removed(*out.member)) return false;
  out.title = to_text(server::member_address(ref.member));
  if (!out.member->up()) return true;
  const raft::State& state = out.member->running().raft.state();
  out.names.emplace_back("{ticks}", std::to_string(std::max(1, state.randomized_election_timeout -
                                                                   state.election_elapsed)));
  return true;
}

void name_consequences(SelectedItem& out) {
  if (can_arrive(out)) out.names.emplace_back("{arrival}", describe_arrival(out.world, out.id));
  out.names.emplace_back("{loss}", describe_loss(out.world, out.id));
  out.names.emplace_back("{again}", describe_duplication(out.message->payload));
}

bool choose_message(SelectedItem& out, const Ref& ref) {
  const auto action = sim::parse_action("deliver " + ref.text);
  const auto* deliver = action ? get_if<sim::Deliver>(&*action) : nullptr;
  if (deliver == nullptr) return false;
  out.id = deliver->message;
  out.message = out.world.network().find(out.id);
  if (out.message == nullptr) return false;
  const sim::ChannelId channel{out.id.from, out.id.to, out.id.channel};
  const std::uint64_t head = out.world.network().front(channel)->number;
  set_ends(out, out.id.from, out.id.to);
  if (out.id.to.kind == Address::Kind::Member) set_member(out, out.id.to.no);
  out.title = text("{} to {}: {}", to_text(out.id.from), to_text(out.id.to),
                   carried_by(out.world, out.message->payload).text);
  out.names.emplace_back("{message}", ref.text);
  out.names.emplace_back("{channel}", sim::to_text(channel));
  out.names.emplace_back(
      "{head}", sim::to_text(sim::MessageId{out.id.from, out.id.to, out.id.channel, head}));
  name_consequences(out);
  return true;
}

bool choose_link(SelectedItem& out, const Ref& ref) {
  const auto action = sim::parse_action("cut " + ref.text);
  const auto* cut = action ? get_if<sim::Cut>(&*action) : nullptr;
  if (cut == nullptr) return false;
  set_ends(out, cut->from, cut->to);
  out.title = text("{} and {}", to_text(cut->from), to_text(cut->to));
  return true;
}

bool choose_client(SelectedItem& out, std::uint32_t no) {
  const client::Client* client = sim::find_client(out.world, no);
  if (client == nullptr) return false;
  const Address address = server::client_address(no);
  out.title = to_text(address);
  out.a = address;
  out.names.emplace_back("{c}", to_text(address));
  const std::uint32_t via = talks_to(*client);
  if (via != 0) set_ends(out, address, server::member_address(via));
  for (const auto& [number, open] : client->open_calls()) {
    if (!client->calls().find(number)->has_deadline) continue;
    out.waits = true;
    out.names.emplace_back("{call}", std::to_string(number));
    break;
  }
  return true;
}

bool choose_watch(SelectedItem& out, const Ref& ref) {
  const script::FoundWatch found = find_watch(out.world, ref);
  if (found.watch == nullptr || found.watch->name.empty()) return false;
  out.watch = found.watch;
  set_member(out, ref.member);
  if (const auto watcher_key = parse_watcher_key(ref.text))
    out.watcher = out.member->running().watches.find(*watcher_key);
  out.names.emplace_back("{c}", to_text(server::client_address(found.client)));
  out.names.emplace_back("{w}", found.watch->name);
  out.title = text("{} of {}", found.watch->name, to_text(server::client_address(found.client)));
  return true;
}

bool choose_entry(SelectedItem& out, const Ref& ref) {
  set_member(out, ref.member);
  const raftpb::Entry* entry = entry_at(sim::find_running(out.world, ref.member), ref.number);
  if (entry == nullptr) return false;
  out.entry = ref.number;
  out.names.emplace_back("{e}", std::to_string(ref.number));
  out.title = text("Entry {} of {}: {}", ref.number, to_text(server::member_address(ref.member)),
                   describe_entry(out.world, *entry));
  return true;
}

bool choose_revision(SelectedItem& out, const Ref& ref) {
  set_member(out, ref.member);
  if (out.member == nullptr || !out.member->up() || ref.text.empty()) return false;
  out.names.emplace_back("{k}", script::argument_word(ref.text));
  out.names.emplace_back("{r}", std::to_string(ref.number));
  out.title = text("{} at revision {}", ref.text, ref.number);
  return true;
}

bool choose_lane(SelectedItem& out, const Ref& ref) {
  set_member(out, ref.member);
  if (out.member == nullptr || out.member->program() != nullptr) return false;
  for (const server::LaneId& lane : sim::member_lanes(*out.member)) {
    if (server::to_text(lane) != ref.text) continue;
    if (lane.kind == server::LaneKind::Read) out.select = server::Select::Read;
    if (lane.kind == server::LaneKind::Handler) out.select = server::Select::Proposal;
  }
  out.title = text("n{} {}", ref.member, ref.text);
  return out.select.has_value();
}

bool choose(SelectedItem& out, const Ref& ref) {
  switch (ref.kind) {
    case Ref::Kind::Member: return choose_member(out, ref);
    case Ref::Kind::Message: return choose_message(out, ref);
    case Ref::Kind::Link: return choose_link(out, ref);
    case Ref::Kind::Client: return choose_client(out, static_cast<std::uint32_t>(ref.number));
    case Ref::Kind::Watcher: return choose_watch(out, ref);
    case Ref::Kind::Entry: return choose_entry(out, ref);
    case Ref::Kind::Revision: return choose_revision(out, ref);
    case Ref::Kind::Lane: return choose_lane(out, ref);
    case Ref::Kind::Nothing:
    case Ref::Kind::Lease:
    case Ref::Kind::Request:
    case Ref::Kind::File:
    case Ref::Kind::Record:
    case Ref::Kind::Page:
    case Ref::Kind::Step:
    case Ref::Kind::Action: return false;
  }
  return false;
}

bool is_cut(const SelectedItem& chosen, const Address& from, const Address& to) {
  return chosen.world.network().is_cut(from, to);
}

// A member applies its committed entries before it campaigns, which may promote or remove it.
bool will_vote(const raft::State& state) {
  bool out = state.is_promotable();
  const Index first = std::max(state.log.applied() + 1, state.log.first_index());
  for (Index at = first; at <= state.log.committed(); ++at) {
    const raftpb::Entry& entry = state.log.at(at);
    if (entry.type != raftpb::EntryType::ConfChange) continue;
    const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
    if (!change || change->node_id != state.id()) continue;
    out = change->type == raftpb::ConfChangeType::AddNode;
  }
  return out;
}

bool has_ends(const SelectedItem& chosen) {
  return chosen.a.no != 0 && chosen.b.no != 0;
}

}  // namespace

// Substituted text is not scanned again, because user text may contain braces.
std::string SelectedItem::fill(std::string text) const {
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const auto name = std::ranges::find_if(names, [&](const auto& pair) {
      return text.compare(at, pair.first.size(), pair.first) == 0;
    });
    if (name == names.end()) {
      out += text[at++];
    } else {
      out += name->second;
      at += name->first.size();
    }
  }
  return out;
}

std::optional<SelectedItem> find_chosen(const sim::World& world, const Ref& ref) {
  SelectedItem out{.world = world};
  if (!choose(out, ref)) return std::nullopt;
  return out;
}

bool always(const SelectedItem& /*chosen*/) {
  return true;
}

bool is_running(const SelectedItem& chosen) {
  return chosen.member != nullptr && chosen.member->up();
}

bool can_restart(const SelectedItem& chosen) {
  return !is_running(chosen);
}

bool is_cut_off(const SelectedItem& chosen) {
  const Address self = server::member_address(chosen.member->no());
  return std::ranges::any_of(chosen.world.network().cuts(), [&](const auto& row) {
    const auto& [from, to] = row.first;
    const bool between_members = from.kind == to.kind;
    return between_members && (from == self || to == self);
  });
}

bool can_be_cut_off(const SelectedItem& chosen) {
  return chosen.world.member_count() > 1 && is_running(chosen) && !is_cut_off(chosen);
}

bool can_stand(const SelectedItem& chosen) {
  if (!is_running(chosen) || chosen.pace == 0 || chosen.member->faults().paused) return false;
  const raft::State& state = chosen.member->running().raft.state();
  return chosen.member->running().raft.role() == raft::RoleName::Follower && will_vote(state);
}

bool stands(const SelectedItem& chosen) {
  if (!is_running(chosen) || chosen.pace == 0 || chosen.member->faults().paused) return false;
  const raft::RoleName role = chosen.member->running().raft.role();
  return role == raft::RoleName::Candidate || role == raft::RoleName::PreCandidate;
}

bool is_behind_a_cut(const SelectedItem& chosen) {
  return is_cut(chosen, chosen.id.from, chosen.id.to);
}

bool can_arrive(const SelectedItem& chosen) {
  return !waits_behind(chosen) && !is_behind_a_cut(chosen) && !chosen.world.is_paused(chosen.id.to);
}

bool waits_behind(const SelectedItem& chosen) {
  const sim::MessageId& id = chosen.id;
  return chosen.world.network().front({id.from, id.to, id.channel})->number != id.number &&
         !is_behind_a_cut(chosen) && !chosen.world.is_paused(id.to);
}

bool is_channel_held(const sim::World& world, const sim::ChannelId& channel) {
  return std::ranges::any_of(world.held(), [&](const auto& row) {
    return row.first.kind == sim::Subject::Kind::Message && row.first.channel == channel;
  });
}

bool is_held(const SelectedItem& chosen) {
  return is_channel_held(chosen.world, {chosen.id.from, chosen.id.to, chosen.id.channel});
}

bool is_free(const SelectedItem& chosen) {
  return !is_held(chosen);
}

bool carries_there(const SelectedItem& chosen) {
  return has_ends(chosen) && !is_cut(chosen, chosen.a, chosen.b);
}

bool carries_back(const SelectedItem& chosen) {
  return has_ends(chosen) && !is_cut(chosen, chosen.b, chosen.a);
}

bool carries_both_ways(const SelectedItem& chosen) {
  return carries_there(chosen) && carries_back(chosen);
}

bool carries_one_way(const SelectedItem& chosen) {
  return carries_there(chosen) != carries_back(chosen);
}

bool carries_no_way(const SelectedItem& chosen) {
  return has_ends(chosen) && !carries_there(chosen) && !carries_back(chosen);
}

bool has_requests_held(const SelectedItem& chosen) {
  return has_ends(chosen) &&
         is_channel_held(chosen.world, {chosen.a, chosen.b, server::Channel::Calls});
}

bool sends_freely(const SelectedItem& chosen) {
  return has_ends(chosen) && !has_requests_held(chosen);
}

bool waits_for_answer(const SelectedItem& chosen) {
  return chosen.waits;
}

bool is_watching(const SelectedItem& chosen) {
  return chosen.watch->state == client::Watch::State::Open;
}

bool can_become_victim(const SelectedItem& chosen) {
  if (!is_watching(chosen) || chosen.watcher == nullptr) return false;
  const watch::Watcher& watcher = *chosen.watcher;
  if (watcher.place == watch::Place::Synced) return true;
  return watcher.place != watch::Place::Victim &&
         watcher.min_revision >= chosen.member->running().store.compact_revision();
}

bool can_stall(const SelectedItem& chosen) {
  return is_watching(chosen) && !chosen.watch->paused;
}

bool reads(const SelectedItem& chosen) {
  return is_watching(chosen) && chosen.watch->is_read();
}

bool reads_not(const SelectedItem& chosen) {
  return !chosen.watch->is_read();
}

bool would_be_lost(const SelectedItem& chosen) {
  return !is_on_disk(chosen.member->running(), Index(chosen.entry));
}

bool is_uncommitted(const SelectedItem& chosen) {
  return chosen.member->running().raft.log().committed() < Index(chosen.entry);
}

bool is_unapplied(const SelectedItem& chosen) {
  return chosen.member->running().applied < Index(chosen.entry);
}

}  // namespace orrery::scene
