// Old watch: v2's ring of events with Front, Back and StartIndex, its pollers, and what both generations have cost.
#include <algorithm>
#include <array>

#include "gui/pictures/base/words.h"
#include "gui/pictures/base/wrap.h"
#include "gui/pictures/facts/describe.h"
#include "gui/pictures/views/views.h"

namespace orrery::pictures {
namespace {

using legacy::EventHistory;
using legacy::OldEvent;

constexpr std::uint64_t kColumns = 50;  // slots of the ring in a row of the drawing

class OldWatchPainter {
 public:
  OldWatchPainter(const Scene& scene, Picture& picture)
      : scene_(scene), picture_(picture), writer_(picture, scene.metrics) {
    left_ = scene.metrics.gap;
    y_ = scene.metrics.gap;
    width_ = std::max(scene.room.width() - 2 * left_, scene.metrics.ch * 44);
  }

  void draw() {
    const auto* run = scene_.running(scene_.member);
    if (run == nullptr) {
      line(text("n{} is down: its ring was memory, and is lost", scene_.member), Ink::Bad,
           Face::Bold);
    } else if (!run->old_watches.open()) {
      line("No ring yet: it begins to remember with the first poll. Try: poll hello", Ink::Muted,
           Face::Normal);
    } else {
      draw_ring(run->old_watches.history());
    }
    draw_pollers();
    draw_counters();
    picture_.size = Size(width_ + 2 * left_, y_ + scene_.metrics.gap);
  }

 private:
  void line(const std::string& words, Ink ink, Face face) {
    y_ += writer_.write({left_, y_}, width_, words, ink, face) + 2;
  }

  void draw_ring(const EventHistory& ring) {
    line(text("n{}: events {}/{}, Front {}, Back {}, StartIndex {}, LastIndex {}", scene_.member,
              ring.size(), legacy::kCapacity, ring.front(), ring.back(), ring.start_index(),
              ring.last_index()),
         Ink::Text, Face::Bold);
    const double pace = width_ / static_cast<double>(kColumns);
    const double high = std::max(6.0, scene_.metrics.small * 0.8);
    for (std::uint64_t slot = 0; slot < legacy::kCapacity; ++slot) {
      const Rect at(left_ + pace * static_cast<double>(slot % kColumns),
                    y_ + high * static_cast<double>(slot / kColumns), pace - 1, high - 1);
      if (at.intersects(scene_.visible)) draw_slot(ring, slot, at);
    }
    y_ += high * static_cast<double>(legacy::kCapacity / kColumns) + 4;
    line(
        "filled = an event, thick = Front, the oldest; dashed = Back, where the next event "
        "goes. When the ring is full they meet, and each new event takes the oldest.",
        Ink::Muted, Face::Small);
  }

  void draw_slot(const EventHistory& ring, std::uint64_t slot, const Rect& at) {
    const std::uint64_t offset = (slot + legacy::kCapacity - ring.front()) % legacy::kCapacity;
    const bool used = offset < ring.size();
    const bool front = slot == ring.front() && used;
    const bool back = slot == ring.back();
    picture_.add({.kind = Shape::Kind::Box,
                  .at = at,
                  .fill = used ? (front ? Ink::ChangedTint : Ink::AddedTint) : Ink::Faint,
                  .pen = front || back ? Ink::Bad : Ink::Frame,
                  .width = front ? 2.5 : 1,
                  .dashed = back && !front});
    if (!used) return;
    const OldEvent& event = ring.events()[offset];
    picture_.item({.area = at,
                   .name = text("slot {}: {} {}, index {}", slot, event.deleted ? "delete" : "set",
                                bytes_words(event.key), event.index)});
  }

  void draw_pollers() {
    for (const auto& [no, client] : scene_.now.clients()) {
      for (const auto& [number, poll] : client->polls()) {
        const std::string next =
            poll.next_index == 0 ? "what comes next" : "index " + std::to_string(poll.next_index);
        line(text("c{} {} {} /{}{} at n{}, wants {}", no, poll.name, client::to_text(poll.state),
                  bytes_words(poll.key), poll.recursive ? " and below" : std::string(), poll.via,
                  next) +
                 text("; {} events, {} lost, {} times read everything again", poll.events,
                      poll.lost, poll.rereads),
             poll.lost == 0 ? Ink::Text : Ink::Bad, Face::Normal);
      }
    }
  }

  void draw_counters() {
    client::WatchCost old;
    client::WatchCost now;
    for (const auto& [no, client] : scene_.now.clients()) {
      old += client->old_traffic();
      now += client->new_traffic();
    }
    y_ += scene_.metrics.gap;
    row(std::string(), "v2 polls", "v3 streams", Face::Bold);
    const std::array<std::pair<const char*, std::uint64_t client::WatchCost::*>, 7> kRows{
        {{"connections", &client::WatchCost::connections},
         {"opened", &client::WatchCost::opened},
         {"requests", &client::WatchCost::requests},
         {"bytes sent", &client::WatchCost::bytes_sent},
         {"bytes received", &client::WatchCost::bytes_received},
         {"events", &client::WatchCost::events},
         {"lost events", &client::WatchCost::lost}}};
    for (const auto& [name, figure] : kRows) {
      row(name, std::to_string(old.*figure), std::to_string(now.*figure), Face::Normal);
    }
  }

  void row(const std::string& name, const std::string& old, const std::string& now, Face face) {
    const Metrics& m = scene_.metrics;
    const double column = m.ch * 16;
    picture_.words(Rect(left_, y_, column, m.line), name, Ink::Text, face);
    picture_.words(Rect(left_ + column, y_, column, m.line), old, Ink::Text, face, Align::Right);
    picture_.words(Rect(left_ + 2 * column, y_, column, m.line), now, Ink::Text, face,
                   Align::Right);
    picture_.item({.area = Rect(left_, y_, 3 * column, m.line),
                   .name = text("{}: v2 {}, v3 {}", name, old, now)});
    y_ += m.line;
  }

  const Scene& scene_;
  Picture& picture_;
  Writer writer_;
  double left_ = 0;
  double y_ = 0;
  double width_ = 0;
};

}  // namespace

Picture draw_old_watch(const Scene& scene) {
  Picture picture;
  OldWatchPainter(scene, picture).draw();
  return picture;
}

}  // namespace orrery::pictures
