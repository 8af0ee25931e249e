// Performs an action in its member's own world and reflects the result in the merged world.
#include "sim/merged_cluster.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/assert.h"
#include "base/overloaded.h"
#include "base/text.h"

namespace orrery::sim {

using server::Address;

namespace {

// Lower numbers are the console's clients. External clients start here (serve/server/open_client_calls.h).
constexpr std::uint32_t kFirstCaller = 101;

// Clients are assigned to the members in round-robin order.
std::uint32_t member_of_client(std::uint32_t client, std::size_t members) {
  const std::uint32_t at = client < kFirstCaller ? client - 1 : client - kFirstCaller;
  return at % static_cast<std::uint32_t>(members) + 1;
}

// A transport may omit the fields that its connection implies, so those are not compared.
bool is_same(const raftpb::Message& a, const raftpb::Message& b) {
  return a.type == b.type && a.term == b.term && a.index == b.index && a.commit == b.commit &&
         a.entries.size() == b.entries.size() && a.reject == b.reject && a.context == b.context;
}

// Replaces a sentence's subject, "n1 ..." or "n1@3 ...", with the member's name in the merged cluster.
std::string renamed(std::string sentence, std::uint32_t member) {
  const bool is_own = sentence.starts_with("n1") &&
                      (sentence.size() == 2 || sentence[2] < '0' || sentence[2] > '9');
  return is_own ? text("n{}{}", member, sentence.substr(2)) : sentence;
}

// Translates the command for the member's own world, in which it is the only member.
Result<client::ClientCommand> own_command(client::ClientCommand command, std::uint32_t client,
                                          std::uint32_t member) {
  bool is_possible = true;
  const auto turn = [&](std::uint32_t& via) {
    is_possible = is_possible && (via == 0 || via == member);
    if (via != 0) via = 1;
  };
  visit(Overloaded{[&](client::BeginCall& one) {
                     turn(one.via);
                     for (std::uint32_t& via : one.endpoints) turn(via);
                   },
                   [&](client::BeginWatch& one) {
                     turn(one.via);
                     one.endpoints.clear();
                   },
                   [&](client::BeginPoll& one) { turn(one.via); },
                   [&](client::BeginProgram& one) {
                     turn(one.via);
                     one.endpoints.clear();
                   },
                   [&](client::ExternalClientCommand& one) {
                     if (auto* ask = get_if<client::ExternalClientRequest>(&one)) turn(ask->via);
                     if (auto* watch = get_if<client::ExternalClientWatch>(&one)) turn(watch->via);
                   },
                   [](auto&) {}},
        command);
  if (!is_possible) {
    return fail(Errc::Unsupported,
                text("in a run merged from member recordings, the client c{} can connect only to "
                     "n{}, the member in whose recording it appears",
                     client, member));
  }
  return command;
}

}  // namespace

// -- performing actions

Result<void> MergedCluster::perform_in(World& common, std::uint32_t no, const Action& own,
                                       std::vector<std::string>* notes) {
  if (no < 1 || no > current.size())
    return fail(Errc::NotFound, text("there is no member n{}", no));
  World& world = worlds[current[no - 1]].edit();
  const Before before(world);
  std::vector<std::string> sentences;
  const auto done = world.perform_guarded(own, ConditionTrace::records(),
                                          notes == nullptr ? nullptr : &sentences);
  if (!done) return fail(done.error().code, renamed(done.error().detail, no));
  for (std::string& sentence : sentences) {
    // send() narrates the messages that are sent.
    const bool is_sent = sentence.starts_with("n1 -> n") || sentence.starts_with("n1 x n");
    if (!is_sent) notes->push_back(renamed(std::move(sentence), no));
  }
  show(common, no, before);
  send(common, no, notes);
  return {};
}

Result<void> MergedCluster::arrive(World& common, const Arrive& action,
                                   std::vector<std::string>* notes) {
  Arrive own = action;
  own.member = 1;
  const auto done = perform_in(common, action.member, Action(std::move(own)), notes);
  const raftpb::Message* message = message_in(*action.payload);
  if (!done || message == nullptr || action.sender == NodeId(0)) return done;
  const ChannelId id{server::member_address(number_of(action.sender)),
                     server::member_address(action.member), action.channel};
  const auto* coming = on_way.find(id);
  if (coming == nullptr) return done;
  Sequence<InFlight> rest;
  bool is_found = false;
  for (const InFlight& one : *coming) {
    const bool is_it = !is_found && is_same(*message_in(one.payload), *message);
    is_found = is_found || is_it;
    if (!is_it) rest.push_back(one);
  }
  on_way.put(id, std::move(rest));
  show_channel(common, id);
  return done;
}

Result<void> MergedCluster::deliver(World& common, const Deliver& action,
                                    std::vector<std::string>* notes) {
  const MessageId& id = action.message;
  const ChannelId channel{id.from, id.to, id.channel};
  const std::uint32_t holder = holder_of(channel);
  const InFlight* shown = common.network_.front(channel);
  if (holder == 0 || shown == nullptr || shown->number != id.number) {
    return fail(Errc::InvalidState, text("{}: this message is not the next one on its channel; "
                                         "messages on a channel are delivered in order",
                                         to_text(Action(action))));
  }
  if (world_of(holder).network().front(own_channel(holder, channel)) == nullptr) {
    if (common.network_.is_cut(id.from, id.to)) {
      return fail(Errc::InvalidState, text("{}: the link is cut", to_text(Action(action))));
    }
    common.now_ = std::max(common.now_, shown->due);
    const Arrive arrival{.sender = id_of(id.from.no),
                         .member = holder,
                         .channel = id.channel,
                         .payload = CopyOnWrite<server::Payload>(shown->payload)};
    wake_up(common, holder);
    if (const auto done = arrive(common, arrival, notes); !done) return done;
  }
  const ChannelId own = own_channel(holder, channel);
  return perform_in(common, holder, Deliver{{own.from, own.to, own.channel, id.number}}, notes);
}

Result<void> MergedCluster::drop(World& common, const Drop& action) {
  const MessageId& id = action.message;
  const ChannelId channel{id.from, id.to, id.channel};
  const std::uint32_t holder = holder_of(channel);
  if (holder == 0 || common.network_.find(id) == nullptr) {
    return fail(Errc::NotFound, text("{}: no such message in flight", to_text(Action(action))));
  }
  const ChannelId own = own_channel(holder, channel);
  const ChannelState* arrived = world_of(holder).network().channels().find(own);
  const std::uint64_t before = arrived == nullptr ? 0 : arrived->sent;
  if (id.number <= before) {
    return perform_in(common, holder, Drop{{own.from, own.to, own.channel, id.number}}, nullptr);
  }
  Sequence<InFlight> rest;
  std::uint64_t number = before;
  for (const InFlight& message : *on_way.find(channel)) {
    if (++number != id.number) rest.push_back(message);
  }
  on_way.put(channel, std::move(rest));
  show_channel(common, channel);
  return {};
}

// Advances the member's clock to the common time, unless one of its own events is due earlier.
void MergedCluster::wake_up(World& common, std::uint32_t member) {
  const World& world = world_of(member);
  const Nanos now = clock_of(world, common.now_);
  const auto due = world.next_due();
  if (world.now() >= now || (due && *due < now)) return;
  const auto done = perform_in(common, member, Wait{.until = now}, nullptr);
  check(done.has_value(), "time can advance when no event is due");
}

Result<void> MergedCluster::wait(World& common, const Wait& action) {
  if (action.member != 0) {
    return perform_in(common, action.member, Wait{.until = action.until}, nullptr);
  }
  const EventQueueKey* row = common.first_row();
  if (row != nullptr && row->due < action.until) {
    return fail(Errc::InvalidState,
                text("{}: cannot advance the clock that far, because {} is due earlier",
                     to_text(Action(action)), to_text(action_of(common, row->subject))));
  }
  common.now_ = std::max(common.now_, action.until);
  for (std::uint32_t no = 1; no <= current.size(); ++no) wake_up(common, no);
  return {};
}

// Switches to the world of the member's next process, after a restart.
Result<void> MergedCluster::go_on(World& common, std::uint32_t member) {
  const auto& configs = common.config_.worlds;
  std::size_t next =
      member >= 1 && member <= current.size() ? current[member - 1] + 1 : worlds.size();
  while (next < worlds.size() && configs[next].joins_as != member) ++next;
  if (next >= worlds.size()) {
    return fail(Errc::InvalidState,
                text("n{} cannot restart: this run was built by `orrery join` from the members' "
                     "recordings, and they contain no later restart of this member",
                     member));
  }
  const World& old = world_of(member);
  std::vector<ChannelId> changed;
  for (const auto& [id, channel] : old.network().channels()) {
    changed.push_back(common_channel(member, id));
  }
  for (const auto& [key, present] : old.event_queue()) show_row(common, member, key, false);
  for (const auto& [client, state] : old.clients()) common.clients_.erase(client);
  current[member - 1] = next;
  for (const auto& [key, present] : world_of(member).event_queue())
    show_row(common, member, key, true);
  show_plan(common, member);
  show_member(common, member);
  for (const ChannelId& id : changed) show_channel(common, id);
  return {};
}

// Messages in flight to the crashed member are lost.
Result<void> MergedCluster::crash(World& common, const Crash& action,
                                  std::vector<std::string>* notes) {
  const auto done =
      perform_in(common, action.member, Crash{.member = 1, .survivors = action.survivors}, notes);
  if (!done) return done;
  std::vector<ChannelId> lost;
  for (const auto& [id, coming] : on_way) {
    if (id.to == server::member_address(action.member)) lost.push_back(id);
  }
  for (const ChannelId& id : lost) {
    on_way.erase(id);
    show_channel(common, id);
  }
  return done;
}

Action MergedCluster::common_action(const World& common, std::uint32_t member, Action own) {
  const MergedCluster& joined = *common.elsewhere_.joined.front();
  const auto members = static_cast<std::uint32_t>(joined.current.size());
  // Each recording numbers its external clients independently, so interleave the numbers to keep them unique.
  const auto caller = [&](std::uint32_t client) {
    return client < kFirstCaller ? client
                                 : kFirstCaller + (client - kFirstCaller) * members + member - 1;
  };
  const auto message = [&](MessageId& id) {
    for (Address* end : {&id.from, &id.to}) {
      const bool is_member = end->kind == Address::Kind::Member;
      end->no = is_member ? joined.common_number(member, end->no) : caller(end->no);
    }
  };
  visit(Overloaded{[&](Deliver& a) { message(a.message); }, [&](Drop& a) { message(a.message); },
                   [&](RunLane& a) {
                     a.member = member;
                     const bool is_callers = a.lane.kind == server::LaneKind::Transport;
                     if (is_callers) a.lane.no = caller(static_cast<std::uint32_t>(a.lane.no));
                   },
                   [&](Submit& a) {
                     a.client = caller(a.client);
                     auto* external_client = get_if<client::ExternalClientCommand>(&a.command);
                     if (external_client == nullptr) return;
                     if (auto* ask = get_if<client::ExternalClientRequest>(external_client))
                       ask->via = member;
                     if (auto* watch = get_if<client::ExternalClientWatch>(external_client))
                       watch->via = member;
                   },
                   [&](ClientTimeout& a) { a.client = caller(a.client); },
                   [&](ClientWake& a) { a.client = caller(a.client); },
                   [&](Crash& a) { a.member = member; }, [&](Restart& a) { a.member = member; },
                   [&](Install& a) { a.member = member; }, [&](SetClock& a) { a.member = member; },
                   [&](Wait& a) { a.member = member; }, [&](Arrive& a) { a.member = member; },
                   [](auto&) {}},
        own);
  return own;
}

bool MergedCluster::is_of_links(const Action& action) {
  return holds_alternative<Cut>(action) || holds_alternative<HealLink>(action) ||
         holds_alternative<Hold>(action) || holds_alternative<ReleaseHold>(action);
}

// An external client's request keeps its recorded time. A user's request is made now, so the member's clock catches up.
Result<void> MergedCluster::submit(World& common, const Submit& action,
                                   std::vector<std::string>* notes) {
  if (action.client == 0) return fail(Errc::InvalidArgument, "clients are named c1, c2, ...");
  const std::uint32_t member = member_of_client(action.client, current.size());
  auto command = own_command(action.command, action.client, member);
  if (!command) return fail(command.error());
  if (!holds_alternative<client::ExternalClientCommand>(*command)) wake_up(common, member);
  return perform_in(common, member, Submit{.client = action.client, .command = std::move(*command)},
                    notes);
}

Result<void> MergedCluster::perform(World& common, const Action& action,
                                    std::vector<std::string>* notes) {
  MergedCluster& joined = common.elsewhere_.joined.front().edit();
  const auto in = [&](std::uint32_t member, const Action& own) {
    return joined.perform_in(common, member, own, notes);
  };
  const auto of_client = [&](std::uint32_t client, const Action& own) {
    if (client == 0)
      return Result<void>(fail(Errc::InvalidArgument, "clients are named c1, c2, ..."));
    return in(member_of_client(client, joined.current.size()), own);
  };
  const auto refused = [&] {
    return Result<void>(fail(
        Errc::Unsupported,
        to_text(action) + ": this action is not possible in a run merged from member recordings"));
  };
  return visit(
      Overloaded{
          [&](const Deliver& a) { return joined.deliver(common, a, notes); },
          [&](const Drop& a) { return joined.drop(common, a); },
          [&](const Duplicate&) { return refused(); },
          [&](const RunLane& a) { return in(a.member, RunLane{.member = 1, .lane = a.lane}); },
          [&](const Submit& a) { return joined.submit(common, a, notes); },
          [&](const ClientTimeout& a) { return of_client(a.client, a); },
          [&](const ClientWake& a) { return of_client(a.client, a); },
          [&](const Crash& a) { return joined.crash(common, a, notes); },
          [&](const Restart& a) {
            Restart own = a;
            own.member = 1;
            return in(a.member, own);
          },
          [&](const Join& a) {
            return a == Join{.member = a.member} ? joined.go_on(common, a.member) : refused();
          },
          [&](const Install& a) {
            if (a.is_restored) return refused();
            return in(a.member, Install{.member = 1, .archive = a.archive});
          },
          [&](const Cut&) { return refused(); },
          [&](const HealLink&) { return refused(); },
          [&](const Hold&) { return refused(); },
          [&](const ReleaseHold&) { return refused(); },
          [&](const SetSelect&) { return refused(); },
          [&](const Delay&) { return refused(); },
          [&](const MemberFault&) { return refused(); },
          [&](const SetLink&) { return refused(); },
          [&](const SetRule&) { return refused(); },
          [&](const FixBug&) { return refused(); },
          [&](const SetFlags&) { return refused(); },
          [&](const SetClock& a) { return in(a.member, SetClock{.member = 1, .pace = a.pace}); },
          [&](const Wait& a) { return joined.wait(common, a); },
          [&](const Arrive& a) { return joined.arrive(common, a, notes); },
          [&](const Reply&) { return refused(); }},
      action);
}

}  // namespace orrery::sim
