// Collects the statements about clients: their calls and the progress of their watches.
#include <algorithm>
#include <array>

#include "gui/scene/views/views.h"
#include "script/console/show/describe.h"
#include "tests/gui/scene/glance.h"

namespace orrery::scene {
namespace {

struct Place {
  const char* in_engine;  // in the name of the watchers' panel
  const char* in_story;   // the title of its group
};

constexpr std::array kPlaces{Place{", synced", "synced"}, Place{", unsynced", "unsynced"},
                             Place{", canceled", "canceled"}, Place{", victim", "victims"},
                             Place{", moving", "victims"}};

// "c1 #3 n1: put k1 5  -> waits; called at 1.2 s, returned at not yet", "c5 w1 at n2: open, 3 events, wants revision 6"
void hear_panel(const std::string& name, Statements& said) {
  const std::string who = name.substr(0, name.find(' '));
  if (name.find(" #") == who.size()) {
    const std::string call = text("{} call {}", who, part(name, "#", " "));
    said.say("clients", call + " waits", name.find(", returned at not yet") != std::string::npos);
    said.say("clients", call + " via", part(part(name, "#", ":"), " ", ""));
    return;
  }
  const std::string watch = part(name, " ", " at n");
  if (watch.empty() || watch.find(' ') != std::string::npos) return;
  said.say("clients", text("{} {} via", who, watch), "n" + part(name, " at n", ":"));
  said.say("clients", text("{} {} events", who, watch), part(name, ", ", " events"));
}

// "c1 call   3 put k1 5": "waits by n1"; "c5 watch w1": "open at n2, 3 event(s): watch k1"
void hear_state_of_client(const std::string& name, const std::string& value, Statements& said) {
  const std::string who = name.substr(0, name.find(' '));
  if (name.find(" call ") == who.size()) {
    const std::string rest = part(name, " call ", "");
    const std::string number = part(rest.substr(rest.find_first_not_of(' ')), "", " ");
    said.say("state", text("{} call {} waits", who, number), value.starts_with("waits by "));
    said.say("state", text("{} call {} via", who, number), value.substr(value.rfind(' ') + 1));
  }
  if (name.find(" watch ") == who.size()) {
    const std::string watch = who + " " + part(name, " watch ", "");
    said.say("state", watch + " via", part(value, " at ", ","));
    said.say("state", watch + " events", part(value, ", ", " event"));
  }
}

// Of a client without a watch, its card has its last call.
void hear_client_card(const sim::World& world, const Item& item, Statements& said) {
  const std::string who = text("c{}", item.ref.number);
  if (!item.name.starts_with(who + ", ")) return;
  const auto& client = **world.clients().find(static_cast<std::uint32_t>(item.ref.number));
  const bool watches = std::ranges::any_of(client.watches(), [](const auto& row) {
    return row.second.state != client::Watch::State::Canceled && row.second.program == 0;
  });
  const auto* last = client.calls().last();
  if (watches || last == nullptr || last->second.program != 0) return;
  said.say("stage", text("{} call {} waits", who, last->first),
           item.name.ends_with(", waiting for an answer"));
  said.say("stage", text("{} call {} via", who, last->first), part(item.name, ", client of ", ","));
}

void hear_watchers(const Picture& watchers, Statements& said) {
  for (const Item& item : watchers.items) {
    if (item.ref.kind != Ref::Kind::Watcher) continue;
    const std::string who = text("n{} {}", item.ref.member, item.ref.text);
    for (const Place& place : kPlaces) {
      if (item.name.find(place.in_engine) == std::string::npos) continue;
      said.say("watchers", who + " place", std::string(place.in_story));
    }
  }
}

// Each stands below its group's title.
void look_at_groups(const Picture& watchers, std::uint32_t no, Statements& said) {
  std::string group;
  for (const Item& item : watchers.items) {
    const std::string title = item.name.substr(0, item.name.find(':'));
    if (title == "synced" || title == "unsynced" || title == "victims" || title == "canceled")
      group = title;
    if (item.ref.kind != Ref::Kind::Watcher) continue;
    said.say("groups", text("n{} {} place", no, item.ref.text), group);
    if (group == "synced" && item.name.find("next ") != std::string::npos) {
      said.object(group + ": " + item.name);
    }
  }
}

}  // namespace

void hear_clients(const sim::World& world, Statements& said) {
  for (const Item& item : draw_clients(whole_scene(world)).items) hear_panel(item.name, said);
  for (const auto& [name, value] : script::state_lines(world)) {
    if (name.starts_with('c') && name != "clock") hear_state_of_client(name, value, said);
  }
  for (const Item& item : draw_cluster(whole_scene(world)).items) {
    if (item.ref.kind == Ref::Kind::Client) hear_client_card(world, item, said);
  }
  Scene scene = whole_scene(world);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up()) continue;
    scene.member = no;
    const Picture watchers = draw_watchers(scene);
    hear_watchers(watchers, said);
    look_at_groups(watchers, no, said);
  }
}

}  // namespace orrery::scene
