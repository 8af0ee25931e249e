// Implements the commands that act on messages in flight, and those that hold and release.
#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "script/console/commands/command_groups.h"
#include "script/console/commands/name_lookup.h"
#include "script/console/commands/run_to_point.h"
#include "script/console/interpreter.h"
#include "script/console/show/world_terms.h"
#include "script/faults/fault_actions.h"
#include "sim/external_node/dispatch.h"
#include "sim/external_node/go_raft.h"
#include "sim/invariants/quiescence_check.h"

namespace orrery::script {

namespace {

using server::Address;
using server::Channel;

// Checks that the link has only one direction, and that #K counts from 1.
Result<void> is_one_message(const Arguments& arguments) {
  if (!arguments.has("LINK")) return {};
  if (link_of(arguments.text("LINK")).both_ways) {
    return fail_at(arguments.find("LINK")->place,
                   "expected a link in one direction, such as n1->n2");
  }
  if (arguments.count("#K", 1) > 0) return {};
  return fail_at(arguments.find("#K")->place, "expected #1, #2, ...");
}

// Finds the K-th message on the link, in order of due time across its channels. With TYPE, only that type counts.
Result<sim::MessageId> find_message(const sim::World& world, const Arguments& arguments) {
  const Link link = link_of(arguments.text("LINK"));
  const std::string type = arguments.text("TYPE");
  const auto ends = ends_of(world, link);
  if (!ends) return fail(ends.error());
  std::vector<std::pair<Nanos, sim::MessageId>> found;
  for (const auto& [id, channel] : world.network().channels()) {
    if (id.from != ends->from || id.to != ends->to) continue;
    for (const sim::InFlight& message : channel.queue) {
      if (!has_type(message.payload, type)) continue;
      found.emplace_back(message.due, sim::MessageId{id.from, id.to, id.channel, message.number});
    }
  }
  std::ranges::sort(found);
  const std::uint64_t ordinal = arguments.count("#K", 1);
  if (ordinal <= found.size()) return found[ordinal - 1].second;
  return fail(
      Errc::NotFound,
      text("cannot find message #{}: the number of {}messages in flight from {} to {} is {}",
           ordinal, type.empty() ? "" : type + " ", link.from, link.to, found.size()));
}

// The channels that a link's messages of this type use.
std::vector<Channel> channels_of(const sim::World& world, const Ends& ends, std::string_view type) {
  if (ends.from.kind == Address::Kind::Client || ends.to.kind == Address::Kind::Client) {
    return {Channel::Calls};
  }
  if (external_node::is_go_raft(world.config().program) && external_node::is_rpc_reply(type)) {
    return {Channel::Append};
  }
  if (type == "MsgApp") return {Channel::Append};
  if (type == "MsgSnap") return {Channel::Snapshot};
  if (!type.empty()) return {Channel::General};
  return {Channel::Append, Channel::General, Channel::Snapshot};
}

Result<invariants::HeldParts> channels_held(const sim::World& world, const Arguments& arguments) {
  const auto ends = ends_of(world, link_of(arguments.text("LINK")));
  if (!ends) return fail(ends.error());
  invariants::HeldParts out;
  for (const Channel channel : channels_of(world, *ends, arguments.text("TYPE"))) {
    out.emplace_back(sim::ChannelId{ends->from, ends->to, channel});
  }
  return out;
}

// Finds the lanes that LANE names: "apply", "handler" (all handlers), "stream-send#1" (all three of its select cases)
// or "stream-send#1.event".
Result<invariants::HeldParts> lanes_held(const sim::World& world, const Arguments& arguments) {
  const std::string name = arguments.text("MEMBER");
  const std::string lane_name = arguments.text("LANE");
  const auto member = member_of(world, name);
  if (!member) return fail(member.error());
  if (!world.member(*member).up()) return fail(Errc::InvalidState, name + " is not up");
  invariants::HeldParts out;
  std::string known;
  for (const server::LaneId& lane : sim::member_lanes(world.member(*member))) {
    const std::string one = server::to_text(lane);
    known += (known.empty() ? "" : ", ") + one;
    const bool whole =
        one == lane_name || one.starts_with(lane_name + "#") || one.starts_with(lane_name + ".");
    if (whole) out.emplace_back(sim::RunLane{*member, lane});
  }
  if (!out.empty()) return out;
  return fail(Errc::NotFound,
              text("{} has no lane (simulated goroutine) named {}; its lanes are {}", name,
                   lane_name, known));
}

// Returns what the arguments name, or everything that is held if there are none.
Result<invariants::HeldParts> named_or_all(const sim::World& world, const Arguments& arguments) {
  if (arguments.has("LANE")) return lanes_held(world, arguments);
  if (arguments.has("LINK")) return channels_held(world, arguments);
  return invariants::all_held(world);
}

template <class Action>
Result<Actions> on_message(const sim::World& world, const Arguments& arguments) {
  const auto id = find_message(world, arguments);
  if (!id) return fail(id.error());
  return Actions{{Action{*id}}};
}

Result<Actions> delay(const sim::World& world, const Arguments& arguments) {
  const auto id = find_message(world, arguments);
  if (!id) return fail(id.error());
  return Actions{{sim::Delay{*id, arguments.duration("DURATION").value_or(Nanos(0))}}};
}

// Builds the Hold or ReleaseHold actions, skipping the lanes and channels that are already in that state.
template <class Action>
Result<Actions> on_parts(const sim::World& world, const Arguments& arguments) {
  constexpr bool kHolds = std::is_same_v<Action, sim::Hold>;
  const auto selected = named_or_all(world, arguments);
  if (!selected) return fail(selected.error());
  const invariants::HeldParts held = invariants::all_held(world);
  Actions out{.all = {},
              .already = kHolds ? "those links or goroutines (lanes) are already held"
                                : "none of those links or goroutines (lanes) is held"};
  for (const auto& what : *selected) {
    const bool is_held = std::ranges::count(held, what) > 0;
    if (is_held != kHolds) out.all.emplace_back(Action{what});
  }
  return out;
}

Result<Actions> hold_now(const sim::World& world, const Arguments& arguments) {
  if (!arguments.has("POINT")) return on_parts<sim::Hold>(world, arguments);
  return fail(Errc::Unsupported,
              text("cannot wait for the crash point (failpoint) {}: `hold ... at` "
                   "must advance the simulation step by step, which is impossible "
                   "while the cluster follows the wall clock, as in `orrery serve`",
                   arguments.text("POINT")));
}

Result<void> hold_at(Interpreter& on, const Arguments& arguments) {
  const auto is_there = run_to_point(on, arguments);
  if (!is_there) return fail(is_there.error());
  return *is_there ? on.perform_aloud(on_parts<sim::Hold>(on.world(), arguments)) : Result<void>();
}

constexpr std::array kMessageCommands{
    CommandRow{.name = "deliver",
               .usage = "LINK [TYPE] [#K]",
               .help = "immediately delivers a message that is in flight",
               .example = "deliver n1->n2 MsgApp #2",
               .default_arguments = "#1",
               .actions = on_message<sim::Deliver>,
               .check = is_one_message},
    CommandRow{.name = "drop",
               .usage = "LINK [TYPE] [#K]",
               .help = "drops a message that is in flight",
               .example = "drop n1->n2 MsgHeartbeat",
               .default_arguments = "#1",
               .actions = on_message<sim::Drop>,
               .check = is_one_message},
    CommandRow{.name = "duplicate",
               .alias = "dup",
               .usage = "LINK [TYPE] [#K]",
               .help = "duplicates a message, queuing the copy after the original",
               .example = "duplicate n1->n2 MsgApp",
               .default_arguments = "#1",
               .actions = on_message<sim::Duplicate>,
               .check = is_one_message},
    CommandRow{.name = "delay",
               .usage = "LINK [TYPE] [#K] DURATION",
               .help = "delays a message that is in flight",
               .example = "delay n1->n2 MsgApp 50ms",
               .default_arguments = "#1",
               .actions = delay,
               .check = is_one_message},
    CommandRow{.name = "hold",
               .traits = {Trait::Blocks},
               .usage = "(LINK [TYPE] | MEMBER LANE [at POINT]) [for PERIOD]",
               .help = "delays a link's messages until `release`. It can also pause one of a "
                       "member's goroutines (lanes), as in `hold n2 apply`. With `at POINT`, the "
                       "simulation first runs until the member reaches that failpoint",
               .example = "hold n2 apply",
               .act = hold_at,
               .actions = hold_now,
               .check = is_one_message},
    CommandRow{.name = "release",
               .usage = "[LINK [TYPE] | MEMBER LANE]",
               .help = "undoes `hold` for a link or a goroutine (lane); without arguments, undoes "
                       "every `hold`",
               .example = "release n2 apply",
               .actions = on_parts<sim::ReleaseHold>,
               .check = is_one_message},
};

}  // namespace

std::span<const CommandRow> message_commands() {
  return kMessageCommands;
}

}  // namespace orrery::script
