// Action is the closed set of events that can change a World, such as delivering a message, running a lane or
// crashing a member. An action names its subject instead of a position in a list, so it means the same thing wherever
// it is replayed. Its text form is stable, because saved runs store it.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/containers/copy_on_write.h"
#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "base/safety_rule_set.h"
#include "compat/bug_switches.h"
#include "compat/version.h"
#include "datadir/disk_archive.h"
#include "disk/disk.h"
#include "server/simulator/lane.h"
#include "server/simulator/packet.h"
#include "server/simulator/select_choice.h"
#include "server/startup/server_flags.h"
#include "sim/client/client.h"
#include "sim/fault_kinds.h"

namespace orrery::sim {

// Identifies a message by its link, its channel, and its sequence number on that channel (from 1).
struct MessageId {
  server::Address from;
  server::Address to;
  server::Channel channel = server::Channel::General;
  std::uint64_t number = 0;

  ORRERY_FIELDS(from, to, channel, number);
  friend auto operator<=>(const MessageId&, const MessageId&) = default;
};

// One ordered stream of messages.
struct ChannelId {
  server::Address from;
  server::Address to;
  server::Channel channel = server::Channel::General;

  ORRERY_FIELDS(from, to, channel);
  friend auto operator<=>(const ChannelId&, const ChannelId&) = default;
};

// Removes the message from the network and delivers it to its recipient.
struct Deliver {
  MessageId message;

  ORRERY_FIELDS(message);
  friend bool operator==(const Deliver&, const Deliver&) = default;
};

// Loses the message. Dropping one from the middle of a channel is unrealistic, because TCP loses only a suffix.
struct Drop {
  MessageId message;

  ORRERY_FIELDS(message);
  friend bool operator==(const Drop&, const Drop&) = default;
};

// Appends a copy of the message to its channel.
struct Duplicate {
  MessageId message;

  ORRERY_FIELDS(message);
  friend bool operator==(const Duplicate&, const Duplicate&) = default;
};

// Runs the next phase of one of a member's lanes (a goroutine written as a state machine).
struct RunLane {
  std::uint32_t member = 0;
  server::LaneId lane;

  ORRERY_FIELDS(member, lane);
  friend bool operator==(const RunLane&, const RunLane&) = default;
};

// A client starts a call, a watch or a program, or acts on one that it started earlier.
struct Submit {
  std::uint32_t client = 0;
  client::ClientCommand command;

  ORRERY_FIELDS(client, command);
  friend bool operator==(const Submit&, const Submit&) = default;
};

// The deadline of a client's call expires.
struct ClientTimeout {
  std::uint32_t client = 0;
  std::uint64_t call = 0;

  ORRERY_FIELDS(client, call);
  friend bool operator==(const ClientTimeout&, const ClientTimeout&) = default;
};

// A client's timer fires, to continue a program, retry a call or resume a watch.
struct ClientWake {
  std::uint32_t client = 0;
  client::TimerId timer;

  ORRERY_FIELDS(client, timer);
  friend bool operator==(const ClientWake&, const ClientWake&) = default;
};

// Kills the member's process. Its memory is lost, and `survivors` says which unsynced writes of each file persist.
struct Crash {
  std::uint32_t member = 0;
  disk::CrashOutcome survivors;

  ORRERY_FIELDS(member, survivors);
  friend bool operator==(const Crash&, const Crash&) = default;
};

struct Restart {
  std::uint32_t member = 0;
  std::optional<server::Version> as = {};   // if set, it restarts with this etcd version
  std::optional<server::BugSet> bugs = {};  // if set, replaces the member's bug switches
  std::optional<int> patch = {};            // the patch number for `as`
  server::ServerFlags flags = {};           // they stay in effect for the member's later restarts
  bool force_new_cluster = false;

  template <class F>
  void fields(F&& f) const {
    f("member", member), f("as", as);
    if (bugs) f("quirks", *bugs);
    if (patch) f("patch", *patch);
    if (!flags.empty()) f("flags", flags);
    if (force_new_cluster) f("force_new_cluster", force_new_cluster);
  }
  friend bool operator==(const Restart&, const Restart&) = default;
};

// A member that was added to the cluster starts for the first time, with an empty disk. It has n1's release and bugs,
// unless the other fields, which are Restart's, say otherwise.
struct Join {
  std::uint32_t member = 0;
  std::optional<server::Version> as = {};
  std::optional<server::BugSet> bugs = {};
  std::optional<int> patch = {};
  server::ServerFlags flags = {};

  template <class F>
  void fields(F&& f) const {
    f("member", member);
    if (as) f("as", *as);
    if (bugs) f("quirks", *bugs);
    if (patch) f("patch", *patch);
    if (!flags.empty()) f("flags", flags);
  }
  friend bool operator==(const Join&, const Join&) = default;
};

// Replaces the member's disk with the contents of the archive. A running process is killed, and the member stays down.
struct Install {
  std::uint32_t member = 0;
  datadir::Archive archive;
  // The disk comes from `snapshot restore`, so it belongs to a new cluster, whose IDs the member takes.
  bool is_restored = false;

  template <class F>
  void fields(F&& f) const {
    f("member", member), f("archive", archive);
    if (is_restored) f("is_restored", is_restored);
  }
  friend bool operator==(const Install&, const Install&) = default;
};

// Cuts one direction of a link. The messages in flight and those sent meanwhile are lost, except on a
// client's stream, where TCP retransmits them.
// A silent cut drops packets without a word to either end. The sender notices nothing, and TCP retransmits everything
// when the link heals, unless the connection has timed out by then.
//   differs: TCP doubles its pause after each retransmission, so real messages can arrive seconds after a silent link
//            has healed. Orrery's arrive at once. Its connections also have no limit on what they buffer, and never
//            give up as the kernel's do after some minutes.
struct Cut {
  server::Address from;
  server::Address to;
  bool is_silent = false;

  template <class F>
  void fields(F&& f) const {
    f("from", from), f("to", to);
    if (is_silent) f("is_silent", is_silent);
  }
  friend bool operator==(const Cut&, const Cut&) = default;
};

struct HealLink {
  server::Address from;
  server::Address to;

  ORRERY_FIELDS(from, to);
  friend bool operator==(const HealLink&, const HealLink&) = default;
};

// Makes the default schedule skip this channel or lane until it is released. Its actions can still be performed
// explicitly.
struct Hold {
  OneOf<ChannelId, RunLane> what;

  ORRERY_FIELDS(what);
  friend bool operator==(const Hold&, const Hold&) = default;
};

struct ReleaseHold {
  OneOf<ChannelId, RunLane> what;

  ORRERY_FIELDS(what);
  friend bool operator==(const ReleaseHold&, const ReleaseHold&) = default;
};

// Delays the message by this much. Later messages on its channel wait for it.
struct Delay {
  MessageId message;
  Nanos by;

  ORRERY_FIELDS(message, by);
  friend bool operator==(const Delay&, const Delay&) = default;
};

// Changes the rate of the member's clock (clock.h), so that it runs fast, runs slow or stops.
struct SetClock {
  std::uint32_t member = 0;
  std::uint32_t pace = 100;  // units: percent of the world's rate

  ORRERY_FIELDS(member, pace);
  friend bool operator==(const SetClock&, const SetClock&) = default;
};

// A message from a member in another process enters this world's network, where it is in flight until delivered.
struct Arrive {
  NodeId sender;             // 0 = the sender does not identify itself
  std::uint32_t member = 1;  // the recipient
  server::Channel channel = server::Channel::General;
  CopyOnWrite<server::Payload> payload;

  ORRERY_FIELDS(sender, member, channel, payload);
  friend bool operator==(const Arrive&, const Arrive&) = default;
};

// An external node's reply to its pending event.
struct Reply {
  std::uint32_t member = 0;
  std::string said = {};     // the line that it wrote to standard output
  std::string trouble = {};  // why it did not reply; empty if it did
  std::string beside = {};   // what it wrote to standard error meanwhile

  ORRERY_FIELDS(member, said, trouble, beside);
  friend bool operator==(const Reply&, const Reply&) = default;
};

// Advances the clock to this time without running anything. It fails if an event is due earlier.
struct Wait {
  Nanos until;
  std::uint32_t member = 0;  // in a merged cluster, the member whose clock it is; 0 = all

  template <class F>
  void fields(F&& f) const {
    f("until", until);
    if (member != 0) f("member", member);
  }
  friend bool operator==(const Wait&, const Wait&) = default;
};

// Switches a safety rule off or on, in members that are up or down.
struct SetRule {
  std::uint32_t member = 0;  // 0 = all
  SafetyRule rule = {};
  bool on = false;

  bool applies_to(std::uint32_t no) const { return member == 0 || member == no; }

  ORRERY_FIELDS(member, rule, on);
  friend bool operator==(const SetRule&, const SetRule&) = default;
};

// From here on, the member takes this case of a Go select whenever it is ready together with others.
struct SetSelect {
  std::uint32_t member = 0;
  server::Select select = {};
  std::uint8_t choice = 0;  // an index into the select's cases; 0 is the default

  ORRERY_FIELDS(member, select, choice);
  friend bool operator==(const SetSelect&, const SetSelect&) = default;
};

// Switches a bug off in every member that has it. The damage that it has done remains.
struct FixBug {
  switches::Bug bug = {};

  ORRERY_FIELDS(bug);
  friend bool operator==(const FixBug&, const FixBug&) = default;
};

// From here on, every member behaves as if it had been started with these flags. etcd needs a restart for that, which
// would change who leads, so a replay could not show what the setting alone does. See server::adopt_settings().
struct SetFlags {
  server::ServerFlags flags = {};

  ORRERY_FIELDS(flags);
  friend bool operator==(const SetFlags&, const SetFlags&) = default;
};

using ActionKinds =
    Kinds<Deliver, Drop, Duplicate, RunLane, Submit, ClientTimeout, Crash, Restart, Cut, HealLink,
          Hold, ReleaseHold, Delay, Join, Install, ClientWake, SetClock, Wait, Arrive, Reply,
          SetRule, SetSelect, MemberFault, SetLink, FixBug, SetFlags>;
using Action = Choice<ActionKinds>;

// One line, e.g. "deliver n1->n2 append#17", "run n1 apply", "crash n2 keep none", "c1 put hello world1".
std::string to_text(const Action& action);
std::string to_text(const MessageId& message);
std::string to_text(const ChannelId& channel);
// Formats and parses "arrive n1 8211f1d0f64f3269 append message CAMQ..." (remote_message_format.cc).
std::string to_text(const Arrive& arrival);
Result<Action> parse_arrival(std::string_view line);

// Formats and parses "reply n1 [...]" (external_node_reply.cc).
std::string to_text(const Reply& reply);
Result<Action> parse_reply(std::string_view line);

// Formats and parses "disk n2 errors wal" (fault_text.cc). The caller parses the member's name.
std::string to_text(const MemberFault& fault);
std::optional<MemberFaultKind> parse_member_fault(std::string_view line);

// The inverse of to_text() for every action except Submit, whose line is a client command that the console parses.
Result<Action> parse_action(std::string_view line);

}  // namespace orrery::sim

extern template class orrery::Choice<orrery::sim::ActionKinds>;
