#include "gui/scene/actions/context_actions.h"

#include <algorithm>
#include <array>
#include <utility>

#include "gui/scene/actions/delivery_preview.h"
#include "gui/scene/actions/fault_menus.h"
#include "gui/scene/actions/message_label.h"
#include "gui/scene/actions/selected_item.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/inspect.h"
#include "gui/scene/queries/labels_and_tooltips.h"

namespace orrery::scene {
namespace {

using On = Ref::Kind;

// Braces are filled from the chosen thing: selected_item.h lists their names.
struct Row {
  On kind;
  bool (*fits)(const SelectedItem&);
  Icon icon;
  const char* label;
  const char* then;
  const char* key;
  const char* command;
  bool is_draft = false;
  const char* look = "";
};

constexpr std::array kRows{
    // -- a member
    Row{On::Member, is_cut_off, Icon::Hand, "Reconnect {n} to the others", "", "K", "heal {n}"},
    Row{On::Member, can_be_cut_off, Icon::Scissors, "Partition {n} from the others",
        "It cannot reach any other member.", "K", "partition {n}"},
    Row{On::Member, is_running, Icon::Bolt, "Crash {n}: its memory is lost",
        "Its disk keeps what was fsynced.", "X", "crash {n}"},
    Row{On::Member, can_restart, Icon::Restart, "Restart {n} from its disk", "", "R",
        "restart {n}"},
    Row{On::Member, is_running, Icon::Client, "Send a request to {n}", "", "C",
        "put hello world1 --via {n} &", true},
    Row{On::Member, can_stand, Icon::Flag, "Fire {n}'s election timeout", "", "T", "campaign {n}"},
    Row{On::Member, stands, Icon::Flag, "Fire {n}'s election timeout again", "", "T",
        "repeat {ticks} fire {n} tick"},
    Row{On::Member, is_running, Icon::Eye, "Watch a key at {n}", "", "W", "watch hello --via {n} &",
        true},
    Row{On::Member, always, Icon::Panels, "Look inside {n}", "", "", "", false, "raft-logs"},
    // -- a message
    Row{On::Message, can_arrive, Icon::Hand, "Deliver it", "{arrival}", "Enter",
        "perform deliver {message}"},
    Row{On::Message, waits_behind, Icon::Hand, "Deliver the message ahead of it",
        "Messages of one connection keep their order.", "Enter", "perform deliver {head}"},
    Row{On::Message, is_behind_a_cut, Icon::Hand, "Heal the link",
        "The message waits until the link is healed.", "K", "heal {link}"},
    Row{On::Message, always, Icon::Cross, "Drop it", "{loss}", "D", "perform drop {message}"},
    Row{On::Message, always, Icon::Copy, "Duplicate it", "{again}", "U",
        "perform duplicate {message}"},
    Row{On::Message, is_free, Icon::Hold, "Hold it", "It waits until you release it.", "H",
        "perform hold {channel}"},
    Row{On::Message, is_held, Icon::Play, "Release it", "The message continues to its receiver.",
        "H", "perform release {channel}"},
    Row{On::Message, is_running, Icon::Bolt, "Crash {n} first", "The message then has no receiver.",
        "X", "crash {n}"},
    Row{On::Message, always, Icon::Clock, "Delay it by 200 ms", "", "",
        "perform delay {message} 200000000ns"},
    Row{On::Message, always, Icon::Search, "Inspect it", "", "", "", false, "inspector"},
    // -- a link
    Row{On::Link, carries_no_way, Icon::Hand, "Heal it", "", "K", "heal {link}"},
    Row{On::Link, carries_one_way, Icon::Hand, "Heal it in both directions", "", "K",
        "heal {link}"},
    Row{On::Link, carries_both_ways, Icon::Scissors, "Cut it both ways",
        "Its messages are lost until it is healed.", "K", "cut {link}"},
    Row{On::Link, carries_there, Icon::Scissors, "Cut it from {a} to {b} only", "", "",
        "cut {a}->{b}"},
    Row{On::Link, carries_back, Icon::Scissors, "Cut it from {b} to {a} only", "", "",
        "cut {b}->{a}"},
    // -- a client
    Row{On::Client, always, Icon::Client, "Send a request as {c}", "", "C",
        "put hello world2 --client {c} &", true},
    Row{On::Client, always, Icon::Eye, "Watch a key as {c}", "", "W", "watch hello --client {c} &",
        true},
    Row{On::Client, carries_both_ways, Icon::Scissors, "Disconnect {c} from {b}", "", "K",
        "cut {link}"},
    Row{On::Client, carries_no_way, Icon::Hand, "Reconnect {c} to {b}", "", "K", "heal {link}"},
    Row{On::Client, carries_one_way, Icon::Hand, "Reconnect {c} to {b}", "", "K", "heal {link}"},
    Row{On::Client, sends_freely, Icon::Hold, "Hold {c}'s requests to {b}",
        "They wait in the network until you release them.", "H", "hold {c}->{b}"},
    Row{On::Client, has_requests_held, Icon::Play, "Release {c}'s requests to {b}", "", "H",
        "release {c}->{b}"},
    Row{On::Client, waits_for_answer, Icon::Clock, "Time out {c}'s request",
        "The client stops waiting for the response.", "T", "perform timeout {c} call#{call}"},
    Row{On::Client, always, Icon::Panels, "Show {c}'s requests and responses", "", "", "", false,
        "clients"},
    // -- a watch
    Row{On::Watcher, can_stall, Icon::Hold, "Stall {c}'s process",
        "Nothing reads the stream, so the watcher's channel fills up.", "H", "pause {w}"},
    Row{On::Watcher, reads, Icon::Hold, "Pause {c}'s application",
        "The Go client keeps reading into its own buffer.", "", "pause {w} --app"},
    Row{On::Watcher, can_become_victim, Icon::Warn, "Make it a victim, with up to 1,000 puts",
        "Stops the client from reading, then writes revisions until the channel is full.", "",
        "stall {w}"},
    Row{On::Watcher, reads_not, Icon::Play, "{c} reads again", "", "H", "resume {w}"},
    Row{On::Watcher, is_watching, Icon::Question, "Request a progress notification", "", "",
        "progress {w}"},
    Row{On::Watcher, is_watching, Icon::Cross, "Cancel the watch", "", "D", "cancel {w}"},
    Row{On::Watcher, always, Icon::Panels, "All watchers of {n}", "", "", "", false, "watchers"},
    // -- an entry of a log
    Row{On::Entry, would_be_lost, Icon::Bolt, "Crash {n}: it loses entry {e}", "", "X",
        "crash {n}"},
    Row{On::Entry, is_uncommitted, Icon::Goal, "Run until {n}'s commitIndex reaches {e}", "", "G",
        "until {n}.commit >= {e} within 10s"},
    Row{On::Entry, is_unapplied, Icon::Goal, "Run until {n} applies it", "", "",
        "until {n}.applied >= {e} within 10s"},
    Row{On::Entry, always, Icon::Search, "Inspect it", "", "", "", false, "inspector"},
    Row{On::Entry, always, Icon::Logs, "Compare the logs", "", "", "", false, "raft-logs"},
    Row{On::Entry, always, Icon::Clock, "Go to the step that created it", "", "", "", false,
        "origin"},
    // -- a key at a revision
    Row{On::Revision, always, Icon::Logs, "The history of {k}", "", "", "", false, "revisions"},
    Row{On::Revision, always, Icon::Eye, "Watch {k} from revision {r} on", "", "W",
        "watch {k} --rev={r} --endpoints={n} &", true},
    Row{On::Revision, always, Icon::Clock, "Go to the step that created revision {r}", "", "", "",
        false, "origin"},
    Row{On::Revision, always, Icon::Search, "Inspect it", "", "", "", false, "inspector"},
};

struct Pace {
  std::uint32_t percent;
  const char* label;
};

constexpr std::array kPaces{Pace{50, "{n}'s clock at half speed"}, Pace{0, "{n}'s clock stops"},
                            Pace{200, "{n}'s clock at double speed"},
                            Pace{400, "{n}'s clock four times as fast"},
                            Pace{100, "{n}'s clock at normal speed"}};

Choice choice_of(const Row& row, const SelectedItem& chosen) {
  return {.icon = row.icon,
          .label = chosen.fill(row.label),
          .then = row.then[0] == '\0' ? std::string() : chosen.fill(row.then),
          .key = row.key,
          .command = chosen.fill(row.command),
          .is_draft = row.is_draft,
          .look = row.look};
}

Choice clock_choice(const SelectedItem& chosen) {
  Choice out{.icon = Icon::Clock, .label = chosen.fill("{n}'s clock speed")};
  for (const Pace& pace : kPaces) {
    if (pace.percent == chosen.pace) continue;
    out.more.push_back({.icon = Icon::Clock,
                        .label = chosen.fill(pace.label),
                        .command = chosen.fill("clock {n} " + std::to_string(pace.percent))});
  }
  return out;
}

// One row for each case of the lane's select, except the one that the member already prefers.
std::vector<Choice> select_choices(const SelectedItem& chosen) {
  const server::SelectRow& row = server::row_of(*chosen.select);
  std::vector<Choice> out;
  for (std::size_t i = 0; i < row.cases.size(); ++i) {
    if (i == chosen.member->select_choices().of(row.select)) continue;
    const std::string name(row.cases[i]);
    out.push_back(
        {.icon = Icon::Hand,
         .label = "Prefer the case " + name,
         .then =
             "The goroutine's select statement takes this case whenever several cases are ready.",
         .command = chosen.fill("select {n} " + std::string(row.name) + " " + name)});
  }
  return out;
}

// A member or a client as a whole changes in nearly every step.
bool has_changing_line(const sim::World& world, const Ref& ref) {
  constexpr std::array kKinds{On::Entry,   On::Revision, On::Watcher, On::Lease,
                              On::Message, On::File,     On::Record,  On::Page};
  return world.config().program.empty() && std::ranges::count(kKinds, ref.kind) > 0 &&
         ref.member <= world.member_count() && is_there(world, ref);
}

Choice last_change_choice() {
  return {
      .icon = Icon::Clock, .label = "Go to the line that last changed it", .look = "last-change"};
}

// For the kinds of item on which the user cannot act.
Choices choices_of_stored_item(const sim::World& world, const Ref& ref) {
  if (!has_changing_line(world, ref)) return {};
  return {.title = inspect(world, ref).name, .rows = {last_change_choice()}};
}

}  // namespace

Choices choices_for(const sim::World& world, const Ref& ref) {
  const std::optional<SelectedItem> chosen = find_chosen(world, ref);
  if (!chosen) return choices_of_stored_item(world, ref);
  Choices out{.title = chosen->title};
  for (const Row& row : kRows) {
    if (row.kind == ref.kind && row.fits(*chosen)) out.rows.push_back(choice_of(row, *chosen));
  }
  if (has_changing_line(world, ref)) out.rows.push_back(last_change_choice());
  if (chosen->select) out.rows = select_choices(*chosen);
  if (ref.kind == On::Member && is_running(*chosen)) {
    out.rows.insert(out.rows.end() - 1, clock_choice(*chosen));
  }
  Choice faults{.icon = Icon::Warn, .label = "Latency, loss and reordering"};
  if (ref.kind == On::Link) faults.more = link_fault_rows(world, chosen->a, chosen->b);
  if (ref.kind == On::Member) {
    faults.label = chosen->fill("More faults at {n}");
    faults.more = member_fault_rows(world, chosen->member->no());
  }
  if (!faults.more.empty()) {
    out.rows.insert(out.rows.end() - (ref.kind == On::Member ? 1 : 0), std::move(faults));
  }
  return out;
}

std::vector<Choice> menu_rows(std::vector<Choice> rows) {
  if (rows.size() <= kMenuRows) return rows;
  Choice more{.icon = Icon::Dots, .label = "More"};
  const auto first = rows.begin() + kMenuRows - 1;
  more.more.assign(std::make_move_iterator(first), std::make_move_iterator(rows.end()));
  rows.erase(first, rows.end());
  rows.push_back(std::move(more));
  return rows;
}

const Choice* find_choice(const std::vector<Choice>& rows, const std::string& key) {
  for (const Choice& row : rows) {
    if (!row.key.empty() && row.key == key) return &row;
    if (const Choice* found = find_choice(row.more, key)) return found;
  }
  return nullptr;
}

}  // namespace orrery::scene
