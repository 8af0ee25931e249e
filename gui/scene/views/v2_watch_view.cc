// Draws etcd v2's watch: the event ring with Front, Back and StartIndex, its long polls, and the cost of v2 compared
// with v3.
#include <algorithm>
#include <array>

#include "gui/scene/base/row_list.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

using v2watch::EventHistory;
using v2watch::OldEvent;

// The ring is drawn unrolled, from slot 0 at the left. Front is labeled above it and Back below.
void draw_ring(Canvas& canvas, const EventHistory& ring, const Rect& area) {
  const Rect bar(area.left(), area.top() + canvas.px(20), area.width(), canvas.px(14));
  const auto x_of = [&](std::uint64_t slot) {
    return bar.left() + bar.width() * static_cast<double>(slot) / v2watch::kCapacity;
  };
  canvas.picture().box(bar, Color::Faint, Color::Frame);
  // Front leaves slot 0 only once the ring is full.
  canvas.picture().box(Rect(bar.top_left(), Point(x_of(ring.size()), bar.bottom())), Color::Accent);
  const auto point_at = [&](std::uint64_t slot, const char* name, double top) {
    const std::string label = text("{}: slot {}", name, slot);
    const double x = x_of(slot);
    const double width = canvas.text_width(label, Face::Small) + 2;
    const Rect at(std::max(bar.left(), std::min(x - width / 2, bar.right() - width)), top, width,
                  canvas.px(15));
    canvas.picture().line({x, bar.centre().y()}, {x, top < bar.top() ? at.bottom() : top},
                          Color::Text, 2);
    canvas.picture().say(at, label, Color::Text, Face::Small);
  };
  point_at(ring.front(), "oldest event (Front)", area.top());
  point_at(ring.back(), "next write (Back)", bar.bottom() + canvas.px(5));
}

void add_pollers(const Scene& scene, RowList& list) {
  list.heading("Long polls");
  list.columns({"poll", "key", "state", "next index", "events", "lost", "rereads"});
  for (const auto& [no, client] : scene.now.clients()) {
    for (const auto& [number, poll] : client->polls()) {
      list.row({{text("c{} {}", no, poll.name), Color::Text, Face::DenseStrong},
                {text("/{}{}", bytes_text(poll.key), poll.recursive ? " and below" : "")},
                {text("{} at n{}", client::to_text(poll.state), poll.via)},
                {poll.next_index == 0 ? "any" : std::to_string(poll.next_index)},
                {with_commas(poll.events)},
                {with_commas(poll.lost), poll.lost == 0 ? Color::Text : Color::Bad},
                {with_commas(poll.rereads)}},
               {.ref = {.kind = Ref::Kind::Client, .number = no}});
    }
  }
}

void add_watch_costs(const Scene& scene, RowList& list) {
  client::WatchCost polls;
  client::WatchCost streams;
  for (const auto& [no, client] : scene.now.clients()) {
    polls += client->old_traffic();
    streams += client->new_traffic();
  }
  list.heading("Cost", "of all clients so far");
  list.columns({"", "v2 polls", "v3 streams"});
  const std::array<std::pair<const char*, std::uint64_t client::WatchCost::*>, 7> cost_rows{
      {{"connections", &client::WatchCost::connections},
       {"connections opened", &client::WatchCost::opened},
       {"requests", &client::WatchCost::requests},
       {"bytes sent", &client::WatchCost::bytes_sent},
       {"bytes received", &client::WatchCost::bytes_received},
       {"events", &client::WatchCost::events},
       {"lost events", &client::WatchCost::lost}}};
  for (const auto& [name, cost] : cost_rows) {
    list.row({{name}, {with_commas(polls.*cost)}, {with_commas(streams.*cost)}},
             {.name = text("{}: v2 {}, v3 {}", name, polls.*cost, streams.*cost)});
  }
}

void add_ring_events(const EventHistory& ring, RowList& list) {
  list.heading("Events in the ring", "newest first");
  list.columns({"index", "slot", "event"});
  for (std::size_t offset = ring.events().size(); offset-- > 0;) {
    const OldEvent& event = ring.events()[offset];
    list.row({{std::to_string(event.index)},
              {std::to_string((ring.front() + offset) % v2watch::kCapacity)},
              {text("{} {}", event.deleted ? "delete" : "set", bytes_text(event.key))}});
  }
}

}  // namespace

Picture draw_old_watch(const Scene& scene) {
  const auto* memory = scene.running(scene.member);
  const EventHistory* ring =
      memory != nullptr && memory->v2_watches.open() ? &memory->v2_watches.history() : nullptr;
  const bool has_polls = std::ranges::any_of(
      scene.now.clients(), [](const auto& client) { return !client.second->polls().empty(); });
  if (ring == nullptr && !has_polls) {
    return draw_empty_view(scene, "No event history yet.",
                           "It starts with the first v2 poll. Try: poll hello");
  }
  RowList list(scene);
  Canvas& canvas = list.canvas();
  if (ring == nullptr) {
    list.heading("Ring buffer", memory == nullptr
                                    ? text("lost, because n{} is down", scene.member)
                                    : text("starts with the first poll at n{}", scene.member));
  } else {
    list.heading("Ring buffer", text("events {}/{}, StartIndex {}, LastIndex {}", ring->size(),
                                     v2watch::kCapacity, ring->start_index(), ring->last_index()));
    list.drawing(56, [&](const Rect& area) { draw_ring(canvas, *ring, area); });
  }
  add_pollers(scene, list);
  add_watch_costs(scene, list);
  if (ring != nullptr && !ring->events().empty()) add_ring_events(*ring, list);
  Rect footer = list.draw();
  canvas.legend_item(footer, "slots with an event",
                     [&](const Rect& at) { canvas.picture().box(at, Color::Accent); });
  canvas.legend_item(footer, "free slots",
                     [&](const Rect& at) { canvas.picture().box(at, Color::Faint, Color::Frame); });
  return canvas.finish("long polls on a ring buffer");
}

}  // namespace orrery::scene
