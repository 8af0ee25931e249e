// Collects the facts about the selected item that the context action table needs, once for all rows, and fills in the
// placeholders of its labels and commands.
//
// The placeholders are {n} a member (for a message, its receiver), {a} and {b} the ends of a link, {link} both
// directions, {message}, {head} the first message of its channel, {channel}, {c} a client, {call}, {w} a watch, {e}
// an entry, {k} a key, {r} a revision and {ticks} the ticks until a timeout. {arrival}, {loss} and {again} are the
// effects of delivering, dropping and duplicating a message.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "gui/scene/base/picture.h"
#include "sim/world.h"

namespace orrery::scene {

struct SelectedItem {
  const sim::World& world;
  std::string title = {};
  // placeholders such as "{n}", and their values
  std::vector<std::pair<std::string, std::string>> names = {};

  const server::Member* member = nullptr;     // {n}
  std::uint32_t pace = 100;                   // the pace of its clock
  std::optional<server::Select> select = {};  // of a lane: its select whose case can be chosen
  server::Address a = {};                     // {a}: of a link, or the client
  server::Address b = {};                     // {b}: no = 0: there is none
  const sim::InFlight* message = nullptr;
  sim::MessageId id = {};
  const client::Watch* watch = nullptr;
  const watch::Watcher* watcher = nullptr;  // the member's side of that watch
  bool waits = false;                       // a client, for an answer
  std::uint64_t entry = 0;                  // {e}

  std::string fill(std::string text) const;
};

// Returns nothing if the item no longer exists or has no actions.
std::optional<SelectedItem> find_chosen(const sim::World& world, const Ref& ref);

// -- conditions under which an action is offered

bool always(const SelectedItem& chosen);
// A member.
bool is_running(const SelectedItem& chosen);
bool can_restart(const SelectedItem& chosen);
bool is_cut_off(const SelectedItem& chosen);  // from at least one other member
bool can_be_cut_off(const SelectedItem& chosen);
bool can_stand(
    const SelectedItem& chosen);          // can campaign, once it has applied its committed entries
bool stands(const SelectedItem& chosen);  // is a candidate, and may campaign again
// A message.
bool can_arrive(const SelectedItem& chosen);
bool waits_behind(const SelectedItem& chosen);
bool is_behind_a_cut(const SelectedItem& chosen);
bool is_held(const SelectedItem& chosen);
// Messages on a held channel wait until it is released.
bool is_channel_held(const sim::World& world, const sim::ChannelId& channel);
bool is_free(const SelectedItem& chosen);
// A link, or a client and the member that it talks to.
bool carries_both_ways(const SelectedItem& chosen);
bool carries_one_way(const SelectedItem& chosen);
bool carries_no_way(const SelectedItem& chosen);
bool carries_there(const SelectedItem& chosen);
bool carries_back(const SelectedItem& chosen);
// A client and a watch.
bool has_requests_held(const SelectedItem& chosen);
bool sends_freely(const SelectedItem& chosen);
bool waits_for_answer(const SelectedItem& chosen);
bool is_watching(const SelectedItem& chosen);
bool can_become_victim(const SelectedItem& chosen);
bool can_stall(const SelectedItem& chosen);  // also while only its application is paused
bool reads(const SelectedItem& chosen);
bool reads_not(const SelectedItem& chosen);
// An entry, on {n}.
bool would_be_lost(const SelectedItem& chosen);
bool is_uncommitted(const SelectedItem& chosen);
bool is_unapplied(const SelectedItem& chosen);

}  // namespace orrery::scene
