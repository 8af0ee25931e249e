// Draws etcd v2's watch: the event ring with Front, Back and StartIndex, its long polls, and the cost of v2 compared
// with v3.
#include <algorithm>
#include <array>

#include "gui/scene/base/table_layout.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

using v2watch::EventHistory;
using v2watch::OldEvent;

constexpr std::uint64_t kColumns = 50;  // slots of the ring in a row of the drawing

void draw_slot(const EventHistory& ring, std::uint64_t slot, const Rect& at, Picture& picture) {
  const std::uint64_t offset = (slot + v2watch::kCapacity - ring.front()) % v2watch::kCapacity;
  const bool used = offset < ring.size();
  const bool front = slot == ring.front() && used;
  const bool back = slot == ring.back();
  picture.add({.kind = Shape::Kind::Box,
               .at = at,
               .fill = used ? (front ? Color::ChangedTint : Color::AddedTint) : Color::Faint,
               .pen = front || back ? Color::Bad : Color::Frame,
               .width = front ? 2.5 : 1,
               .dashed = back && !front});
  if (!used) return;
  const OldEvent& event = ring.events()[offset];
  picture.item({.area = at,
                .name = text("slot {}: {} {}, index {}", slot, event.deleted ? "delete" : "set",
                             bytes_text(event.key), event.index)});
}

void draw_ring(const Scene& scene, const EventHistory& ring, TableLayout& sheet) {
  const Metrics& m = scene.metrics;
  sheet.line(text("n{}: events {}/{}, Front {}, Back {}, StartIndex {}, LastIndex {}", scene.member,
                  ring.size(), v2watch::kCapacity, ring.front(), ring.back(), ring.start_index(),
                  ring.last_index()),
             Color::Text, Face::Bold);
  const double pace = sheet.available_width() / static_cast<double>(kColumns);
  const double high = std::max(6.0, m.small * 0.8);
  for (std::uint64_t slot = 0; slot < v2watch::kCapacity; ++slot) {
    const std::uint64_t row = slot / kColumns;
    const Rect at(m.gap + pace * static_cast<double>(slot % kColumns),
                  sheet.y() + high * static_cast<double>(row), pace - 1, high - 1);
    if (at.intersects(scene.visible)) draw_slot(ring, slot, at, sheet.picture());
  }
  const std::uint64_t row_count = v2watch::kCapacity / kColumns;
  sheet.skip(high * static_cast<double>(row_count) + 4);
  sheet.hint(
      "Filled: an event. Thick: Front, the oldest event. Dashed: Back, the next free slot. When "
      "the ring is full, each new event overwrites the oldest.");
}

void draw_pollers(const Scene& scene, TableLayout& sheet) {
  for (const auto& [no, client] : scene.now.clients()) {
    for (const auto& [number, poll] : client->polls()) {
      const std::string next =
          poll.next_index == 0 ? "the next event" : "index " + std::to_string(poll.next_index);
      sheet.line(
          text("c{} {} {} /{}{} at n{}, waiting for {}", no, poll.name, client::to_text(poll.state),
               bytes_text(poll.key), poll.recursive ? " and below" : std::string(), poll.via,
               next) +
              text("; {} events, {} lost, {} full rereads", poll.events, poll.lost, poll.rereads),
          poll.lost == 0 ? Color::Text : Color::Bad);
    }
  }
}

void draw_counter(const Metrics& m, const std::string& name, const std::string& old,
                  const std::string& now, Face face, TableLayout& sheet) {
  const double column = m.ch * 16;
  sheet.picture().text(Rect(m.gap, sheet.y(), column, m.line), name, Color::Text, face);
  sheet.picture().text(Rect(m.gap + column, sheet.y(), column, m.line), old, Color::Text, face,
                       Align::Right);
  sheet.picture().text(Rect(m.gap + 2 * column, sheet.y(), column, m.line), now, Color::Text, face,
                       Align::Right);
  sheet.picture().item({.area = Rect(m.gap, sheet.y(), 3 * column, m.line),
                        .name = text("{}: v2 {}, v3 {}", name, old, now)});
  sheet.skip(m.line);
}

void draw_counters(const Scene& scene, TableLayout& sheet) {
  client::WatchCost old;
  client::WatchCost now;
  for (const auto& [no, client] : scene.now.clients()) {
    old += client->old_traffic();
    now += client->new_traffic();
  }
  sheet.skip(scene.metrics.gap);
  draw_counter(scene.metrics, {}, "v2 polls", "v3 streams", Face::Bold, sheet);
  const std::array<std::pair<const char*, std::uint64_t client::WatchCost::*>, 7> cost_rows{
      {{"connections", &client::WatchCost::connections},
       {"opened", &client::WatchCost::opened},
       {"requests", &client::WatchCost::requests},
       {"bytes sent", &client::WatchCost::bytes_sent},
       {"bytes received", &client::WatchCost::bytes_received},
       {"events", &client::WatchCost::events},
       {"lost events", &client::WatchCost::lost}}};
  for (const auto& [name, figure] : cost_rows) {
    draw_counter(scene.metrics, name, std::to_string(old.*figure), std::to_string(now.*figure),
                 Face::Normal, sheet);
  }
}

}  // namespace

Picture draw_old_watch(const Scene& scene) {
  TableLayout sheet(scene, 44);
  const auto* memory = scene.running(scene.member);
  if (memory == nullptr) {
    sheet.line(text("n{} is down: its in-memory ring is lost", scene.member), Color::Bad,
               Face::Bold);
  } else if (!memory->v2_watches.open()) {
    sheet.line("No event history yet: it starts with the first poll. Try: poll hello",
               Color::Muted);
  } else {
    draw_ring(scene, memory->v2_watches.history(), sheet);
  }
  draw_pollers(scene, sheet);
  draw_counters(scene, sheet);
  return sheet.finish(sheet.available_width());
}

}  // namespace orrery::scene
