#include "why/steps/causal_chain.h"

#include <algorithm>

#include "narration/entry_durability.h"

namespace orrery::narration {
namespace {

using server::VolatileState;

constexpr std::size_t kMaxScanned = 20'000;

std::uint32_t member_number(const server::Address& address) {
  return address.kind == server::Address::Kind::Member ? address.no : 0;
}

}  // namespace

void CausalChain::append(Steps& steps, const Steps& more) {
  steps.insert(steps.end(), more.begin(), more.end());
}

const VolatileState* CausalChain::memory(std::size_t position, std::uint32_t member) {
  return sim::find_running(at(position), member);
}

std::size_t CausalChain::logged(std::size_t position, std::uint32_t member, raft::EntryId entry) {
  return earlier(position, member,
                 [&](const VolatileState& memory) { return memory.raft.log().has(entry); });
}

std::size_t CausalChain::logged_of_batch(std::size_t position, std::uint32_t member,
                                         const raftpb::Entry& last) {
  const trace::StepSubject& subject = current_.subject;
  const std::size_t own = subject.has_entry() ? logged(position, member, subject.entry) : 0;
  return own != 0 ? own : logged(position, member, {last.term, last.index});
}

std::size_t CausalChain::committed(std::size_t position, std::uint32_t member, Index entry) {
  return earlier(position, member, [&](const VolatileState& memory) {
    return memory.raft.log().committed() >= entry;
  });
}

std::size_t CausalChain::compacted(std::size_t position, std::uint32_t member,
                                   std::int64_t revision) {
  return earlier(position, member, [&](const VolatileState& memory) {
    return memory.store.compact_revision() >= revision;
  });
}

std::size_t CausalChain::watched(std::size_t position, std::uint32_t member,
                                 watch::WatcherKey watcher_key) {
  return earlier(position, member, [&](const VolatileState& memory) {
    return memory.watches.find(watcher_key) != nullptr;
  });
}

std::size_t CausalChain::of_message(std::size_t position, const sim::MessageId& message) {
  const sim::ChannelId id{message.from, message.to, message.channel};
  return past_.since(position - 1, [&](const sim::World& world) {
    const sim::ChannelState* channel = world.network().channels().find(id);
    return channel != nullptr && channel->sent >= message.number;
  });
}

std::size_t CausalChain::last_message(std::size_t position, const server::Address& from,
                                      const server::Address& to) const {
  const std::size_t first = position - std::min(position, kMaxScanned);
  for (std::size_t i = position - 1; i > first; --i) {
    const sim::Action taken = action(i);
    const auto* deliver = get_if<sim::Deliver>(&taken);
    if (deliver != nullptr && deliver->message.from == from && deliver->message.to == to) return i;
  }
  return 0;
}

std::size_t CausalChain::of_act(std::size_t position) {
  const std::size_t before = position - 1;
  const sim::Action taken = action(position);
  const StepScene s(at(before), taken, at(position));
  if (s.act<sim::Crash>() != nullptr) {
    if (s.was == nullptr || end_on_disk(*s.was) == s.was->raft.log().last_index()) return 0;
    return logged(position, s.member, s.was->raft.log().last_entry());
  }
  const auto cut = [&](const server::Address& from, const server::Address& to) {
    return past_.since(before,
                       [&](const sim::World& world) { return world.network().is_cut(from, to); });
  };
  if (const auto* heal_link = s.act<sim::HealLink>()) return cut(heal_link->from, heal_link->to);
  if (s.act<sim::Submit>() != nullptr) {
    const auto* call = s.client_is == nullptr ? nullptr : s.client_is->calls().last();
    if (call == nullptr || call->second.via == 0) return 0;
    return cut(server::client_address(s.client), server::member_address(call->second.via));
  }
  if (s.act<sim::Join>() != nullptr) {
    const NodeId id = s.after.member(s.member).id();
    return past_.since(before, [&](const sim::World& world) {
      return std::ranges::any_of(sim::all_running(world), [&](const VolatileState* memory) {
        return memory->membership.find(id) != nullptr;
      });
    });
  }
  if (s.act<sim::Restart>() != nullptr) {
    return past_.since(before, [&](const sim::World& world) {
      return s.member <= world.member_count() && !world.member(s.member).up();
    });
  }
  // A message is dropped, duplicated or delayed.
  return s.payload == nullptr ? 0 : of_message(position, *s.message);
}

// If the message brings old news of the subject's commit, whatever made the leader send it is about another request.
// Returns the step of that commit, or 0.
std::size_t CausalChain::of_late_commit(std::size_t position, const sim::MessageId& message,
                                        std::size_t sent) {
  const std::uint32_t from = member_number(message.from);
  const std::uint32_t to = member_number(message.to);
  if (!current_.subject.has_entry() || from == 0 || to == 0 || sent == 0) return 0;
  const Index index = current_.subject.entry.index;
  const VolatileState* was = memory(position - 1, to);
  const VolatileState* is = memory(position, to);
  if (was == nullptr || is == nullptr || is->raft.is_leader() ||
      was->raft.log().committed() >= index || is->raft.log().committed() < index)
    return 0;
  const std::size_t commit = committed(sent, from, index);
  return commit < ready_before(sent, from) ? commit : 0;
}

CausalChain::Steps CausalChain::of_arrival(std::size_t position, const sim::MessageId& message) {
  const std::uint32_t no = member_number(message.to);
  const sim::InFlight* in_flight = at(position - 1).network().find(message);
  if (in_flight != nullptr && holds_alternative<server::RemovedNotice>(in_flight->payload)) {
    const NodeId removed = get<server::RemovedNotice>(in_flight->payload).member;
    return {earlier(position, message.from.no, [&](const VolatileState& memory) {
      return !memory.raft.cluster().is_voter(removed) && !memory.raft.cluster().is_learner(removed);
    })};
  }
  const auto* raft_message =
      in_flight == nullptr ? nullptr : get_if<raftpb::Message>(&in_flight->payload);
  if (raft_message != nullptr && raft_message->type == raftpb::MessageType::Prop &&
      !raft_message->entries.empty())
    current_.proposal = raft_message->entries.front().data;
  const std::size_t sent = of_message(position, message);
  if (no == 0 && in_flight != nullptr) {
    return {sent, of_client_notification(position, in_flight->payload, message.to.no)};
  }
  if (const std::size_t commit = of_late_commit(position, message, sent)) return {commit};
  // Whatever made the new leader send entries just then is no cause of the loss.
  if (Steps lost = of_lost_entries(position); !lost.empty()) return lost;
  Steps out{sent};
  if (no != 0 && memory(position - 1, no) == nullptr) {
    const trace::Obstacle down = trace::process_obstacle(at(position - 1), no);
    append(out, past_.steps_behind(down.blockers, position - 1));
  }
  return out;
}

CausalChain::Steps CausalChain::of_step(std::size_t position) {
  const sim::Action& act = action(position);
  if (const auto* deliver = get_if<sim::Deliver>(&act))
    return of_arrival(position, deliver->message);
  if (const auto* reply = get_if<sim::Reply>(&act)) return {of_reply(position, reply->member)};
  if (const auto* run = get_if<sim::RunLane>(&act)) {
    const bool is_program = !at(position).config().program.empty();
    return is_program ? Steps{of_program_lane(position, *run)} : of_lane(position, *run);
  }
  if (const auto* late = get_if<sim::ClientTimeout>(&act)) return of_client(position, *late);
  if (const auto* wake = get_if<sim::ClientWake>(&act)) {
    return {past_.since(position - 1, [&](const sim::World& world) {
      const client::Client* client = sim::find_client(world, wake->client);
      return client != nullptr && client->timers().contains(wake->timer);
    })};
  }
  return {of_act(position)};
}

std::vector<std::size_t> CausalChain::causes_of(std::size_t position) {
  if (position == 0) return {};
  current_ = carried_[position];
  const trace::StepSubject own = trace::subject_of(at(position - 1), action(position));
  if (own.has_entry() || own.client != 0) current_ = {own, {}};
  Steps out = of_step(position);
  std::erase(out, 0U);
  for (const std::size_t cause : out) carried_.try_emplace(cause, current_);
  return out;
}

}  // namespace orrery::narration
