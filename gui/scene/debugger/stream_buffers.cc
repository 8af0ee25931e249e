#include "gui/scene/debugger/stream_buffers.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "base/text.h"
#include "gui/scene/queries/entry_effects.h"
#include "narration/list_format.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kSlotGap = 3;
constexpr double kBufferArrow = 18;
constexpr double kBufferLabel = 14;
constexpr std::size_t kShownSlots = 8;  // of one buffer
constexpr std::size_t kNamedSharers = 3;
constexpr const char* kClientReads = "reads";

struct BufferedResponse {
  std::int64_t revision = 0;  // of its last event; 0 if it has none
  bool has_more = false;      // events of earlier revisions
  bool is_own = true;
};

struct StreamBuffer {
  std::string name;
  std::string amount = {};
  std::vector<BufferedResponse> responses = {};  // oldest first; of many, only those at both ends
  std::size_t count = 0;
  std::size_t free_slots = 0;
  bool is_full = false;
  bool is_held = false;   // it is no buffer, but what did not fit into the channel
  std::size_t slots = 1;  // that are drawn

  template <class Events>
  void add(const Events& events, bool is_own) {
    ++count;
    if (responses.size() == 2 * kShownSlots) responses.erase(responses.begin() + kShownSlots);
    const std::int64_t last = events.empty() ? 0 : events.back().kv.mod_revision;
    responses.push_back({last, last != 0 && events.front().kv.mod_revision != last, is_own});
  }
};

class StreamReader {
 public:
  StreamReader(const Scene& scene, const ShownWatcher& one)
      : scene_(scene),
        memory_(*scene.running(scene.member)),
        one_(one),
        who_(one.line.watcher_key),
        lane_(memory_.streams.find(who_.stream.value())),
        fill_(send_queue_of(memory_, who_.stream)) {}

  // In the order in which an event passes them.
  std::vector<StreamBuffer> buffers() const {
    const watch::WatchStream* stream = memory_.watches.streams().find(who_.stream);
    if (stream == nullptr || lane_ == nullptr) return {};
    std::vector<StreamBuffer> out;
    if (const std::vector<std::int64_t> held = held_revisions(memory_, who_); !held.empty()) {
      out.push_back({.name = "held",
                     .responses = {{held.back(), held.size() > 1}},
                     .count = 1,
                     .is_held = true});
    }
    const watch::EventChannel& events = stream->events;
    StreamBuffer& channel =
        out.emplace_back("channel", text("{} of {} slots", events.used(), events.slots()));
    for (const watch::WatchBatch& batch : events.queue())
      channel.add(*batch.events, batch.watch_id == who_.id);
    channel.free_slots =
        static_cast<std::size_t>(events.slots() - std::min(events.slots(), events.used()));
    channel.is_full = events.full();
    out.push_back(send_queue());
    out.push_back(window());
    if (const client::Watch* watch = one_.owner.watch; watch != nullptr && watch->app_paused) {
      StreamBuffer& buffer = out.emplace_back("client buffer", "no bound");
      for (const rpc::WatchResponse& response : watch->buffered) add(buffer, response);
    }
    return out;
  }

  // The other watches on the stream.
  std::vector<std::string> sharers() const {
    std::vector<std::string> out;
    for_each_watch([&](const client::Client& client, const client::Watch& watch) {
      if (&watch == one_.owner.watch || watch.state != client::Watch::State::Open ||
          out.size() > kNamedSharers)
        return;
      const std::string& name = narration::watch_name(client, watch);
      out.push_back(out.size() == kNamedSharers || name.empty() ? "others" : name);
    });
    out.erase(std::ranges::unique(out).begin(), out.end());
    return out;
  }

  // What the client does. A paused watch holds up the others on its stream.
  std::string client_state() const {
    if (one_.owner.paused) return "does not read";
    std::string out = kClientReads;
    for_each_watch([&](const client::Client& client, const client::Watch& watch) {
      if (!watch.paused || watch.state != client::Watch::State::Open) return;
      const std::string& name = narration::watch_name(client, watch);
      out = "has paused " + (name.empty() ? "another" : name);
    });
    return out;
  }

 private:
  void add(StreamBuffer& buffer, const rpc::WatchResponse& response) const {
    buffer.add(response.events, response.watch_id == who_.id);
  }

  template <class Visit>
  void for_each_watch(const Visit& visit) const {
    const client::Client* client =
        lane_ == nullptr ? nullptr : sim::find_client(scene_.now, lane_->client.no);
    if (client == nullptr) return;
    for (const auto& [number, watch] : client->watches()) {
      if (watch.stream == lane_->client_stream && watch.via == scene_.member) visit(*client, watch);
    }
  }

  // The send loop has a response in hand while it waits for room in the queue.
  StreamBuffer send_queue() const {
    StreamBuffer out{.name = "send queue",
                     .is_full = fill_.quota > 0 && fill_.bytes >= fill_.quota};
    const server::Http2Connection* connection = memory_.connections.find(lane_->client.no);
    if (const auto* stream =
            connection == nullptr ? nullptr : connection->streams().find(lane_->client_stream)) {
      for (const server::OutMessage& message : stream->queue) add(out, message.response);
    }
    for (const rpc::WatchResponse& response : lane_->stream.outbox) add(out, response);
    return out;
  }

  // What has been sent, and has not been read.
  StreamBuffer window() const {
    StreamBuffer out{.name = "window",
                     .is_full = fill_.window > 0 && fill_.unacknowledged >= fill_.window};
    for_each_watch([&](const client::Client&, const client::Watch& watch) {
      for (const rpc::WatchResponse& response : watch.unread) add(out, response);
    });
    std::ranges::stable_sort(out.responses, {}, &BufferedResponse::revision);
    const sim::ChannelState* way = scene_.now.network().channels().find(sim::ChannelId{
        server::member_address(scene_.member), lane_->client, server::Channel::Calls});
    if (way == nullptr) return out;
    for (const sim::InFlight& message : way->queue) {
      const auto* answer = get_if<server::WatchAnswer>(&message.payload);
      if (answer != nullptr && answer->stream == lane_->client_stream) add(out, answer->response);
    }
    return out;
  }

  const Scene& scene_;
  const server::VolatileState& memory_;
  const ShownWatcher& one_;
  watch::WatcherKey who_;
  const server::StreamLane* lane_;
  SendQueueFill fill_;
};

std::string slot_label(const BufferedResponse& response) {
  if (response.revision == 0) return "\u00b7";
  return text("{}{}", response.has_more ? "\u2264 " : "", response.revision);
}

class BufferPainter {
 public:
  BufferPainter(Canvas& canvas, const Scene& scene, const Rect& area, const ShownWatcher& one)
      : canvas_(canvas),
        area_(area),
        one_(one),
        reader_(scene, one),
        buffers_(reader_.buffers()),
        client_state_(reader_.client_state()),
        is_tall_(area.height() >= px(kTallBuffers) - 1e-6),
        box_(area.left(), area.top() + px(is_tall_ ? 20 : 3), 0, px(is_tall_ ? 32 : 26)) {}

  void draw() {
    if (buffers_.empty()) return;
    canvas_.picture().begin({.name = "buffers", .quiet = true});
    if (is_tall_) write_title();
    const double client = std::max(canvas_.text_width("does not read", Face::Small),
                                   canvas_.text_width(client_state_, Face::Small)) +
                          px(kBufferArrow + 2);
    const bool has_client = share_slots(area_.width() - client);
    while (!has_client && !share_slots(area_.width()) && buffers_.size() > 1) buffers_.pop_back();
    double x =
        area_.left() + std::max(0.0, area_.width() - total_width() - (has_client ? client : 0)) / 2;
    for (const StreamBuffer& buffer : buffers_) {
      canvas_.picture().begin(
          {.name = text("buffers {} of {}", buffer.name, watch::to_text(one_.line.watcher_key)),
           .quiet = true});
      draw_buffer(buffer, x);
      x += width_of(buffer);
      if (&buffer != &buffers_.back() || has_client) draw_passage(x, buffer);
      x += px(kBufferArrow);
    }
    if (has_client) write_client(x);
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }

  double slot_width(const StreamBuffer& buffer) const {
    double out = box_.height() - px(2 * kSlotGap);
    for (const BufferedResponse& one : buffer.responses)
      out = std::max(out, canvas_.text_width(slot_label(one), Face::DenseStrong) + px(8));
    return out;
  }
  double box_width(const StreamBuffer& buffer) const {
    return (slot_width(buffer) + px(kSlotGap)) * static_cast<double>(buffer.slots) + px(kSlotGap);
  }
  std::vector<std::string> labels_of(const StreamBuffer& buffer) const {
    const std::string name = buffer.is_held ? "waits" : buffer.name;
    if (is_tall_ && name == "window")
      return {"sent, unread", buffer.is_full ? "window full" : name};
    if (is_tall_) return {name, buffer.amount.empty() && buffer.is_full ? "full" : buffer.amount};
    return {buffer.is_full ? name + ", full" : name};
  }
  double width_of(const StreamBuffer& buffer) const {
    double out = box_width(buffer);
    for (const std::string& label : labels_of(buffer))
      out = std::max(out, canvas_.text_width(label, Face::SmallStrong) + 2);
    return out;
  }
  double total_width() const {
    double out = -px(kBufferArrow);
    for (const StreamBuffer& buffer : buffers_) out += width_of(buffer) + px(kBufferArrow);
    return out;
  }

  // The longest buffer gives up a slot until all fit. Returns whether they do.
  bool share_slots(double width) {
    for (StreamBuffer& one : buffers_) {
      one.slots = std::clamp<std::size_t>(one.count + std::min<std::size_t>(one.free_slots, 4), 1,
                                          kShownSlots);
    }
    while (total_width() > width) {
      StreamBuffer& longest = *std::ranges::max_element(buffers_, {}, &StreamBuffer::slots);
      if (longest.slots <= 2) return false;
      --longest.slots;
    }
    return true;
  }

  void write_title() {
    const std::vector<std::string> others = reader_.sharers();
    const std::string own = text("{}'s stream", one_.name);
    const std::string shared =
        others.empty() ? "" : ", shared with " + narration::format_list(others);
    const std::string title = own + shared + (others.empty() ? "" : " (pale)");
    const Rect line(area_.left(), area_.top() + px(2), area_.width(), px(kBufferLabel + 1));
    canvas_.write(line,
                  canvas_.fitting(
                      {title + "; the oldest leaves first, at the right", title, own + shared, own},
                      line.width(), Face::Small),
                  Color::Muted, Face::Small);
    canvas_.picture().item({.area = line, .name = own + shared});
  }

  // From the right, where the oldest response leaves. Nothing stands for a slot that is folded.
  static std::vector<std::optional<BufferedResponse>> slots_of(const StreamBuffer& buffer) {
    std::vector<std::optional<BufferedResponse>> out(buffer.responses.begin(),
                                                     buffer.responses.end());
    // A channel with room shows some of it.
    const std::size_t room = buffer.slots - (buffer.free_slots > 0 && buffer.slots > 3 ? 1 : 0);
    if (buffer.count <= room) return out;
    out.resize(std::max<std::size_t>(room, 3) - 2);
    out.emplace_back();
    if (room > 2) out.emplace_back(buffer.responses.back());
    return out;
  }

  void draw_slot(const Rect& at, const BufferedResponse& response, bool is_held) {
    // As on the tracks, what is in a buffer is blue.
    const Color pen = is_held ? Color::Bad : Color::Accent;
    const Color fill = response.is_own ? Color::Accent : kTouchedTint;
    canvas_.outline(at, is_held ? Color::Card : fill, pen, px(1.2), is_held);
    canvas_.write(at, slot_label(response), response.is_own && !is_held ? Color::OnAccent : pen,
                  Face::DenseStrong, Align::Centre);
  }

  void draw_buffer(const StreamBuffer& buffer, double x) {
    const double wide = width_of(buffer);
    const Rect box(x + (wide - box_width(buffer)) / 2, box_.top(), box_width(buffer),
                   box_.height());
    canvas_.outline(box, Color::None, buffer.is_held ? Color::None : Color::Wire, px(1.2), false);
    const auto slots = slots_of(buffer);
    Rect at(box.right() - px(kSlotGap) - slot_width(buffer), box.top() + px(kSlotGap),
            slot_width(buffer), box.height() - px(2 * kSlotGap));
    for (std::size_t i = 0; i < buffer.slots; ++i, at.translate(-at.width() - px(kSlotGap), 0)) {
      if (i >= slots.size()) {
        canvas_.outline(at, Color::Page, Color::None, 1, false);
      } else if (slots[i]) {
        draw_slot(at, *slots[i], buffer.is_held);
      } else {
        canvas_.picture().icon(Icon::Dots, at.centre(), px(11), Color::Muted, 1.2);
      }
    }
    const bool is_bad = buffer.is_held || buffer.is_full;
    Rect line(x, box.bottom() + px(1), wide, px(kBufferLabel));
    for (const std::string& label : labels_of(buffer)) {
      const bool is_name = is_tall_ && line.top() < box.bottom() + px(2) && !buffer.is_held;
      const Color calm = is_name ? Color::Text : Color::Muted;
      canvas_.write(line, label, is_bad && !is_name ? Color::Bad : calm,
                    is_bad && !is_name ? Face::SmallStrong : Face::Small, Align::Centre);
      line.translate(0, line.height());
    }
    canvas_.picture().item(
        {.area = box,
         .name = text("{}: {}{}", buffer.is_held ? "Kept for a retry" : "The " + buffer.name,
                      counted(buffer.count, "response"), buffer.is_full ? ", full" : "")});
  }

  // A cross where nothing passes.
  void draw_passage(double x, const StreamBuffer& from) {
    const bool is_last = &from == &buffers_.back();
    const bool is_stalled = one_.owner.paused || (from.is_full && client_state_ != kClientReads);
    const bool is_blocked = is_last ? is_stalled : from.is_held && (&from + 1)->is_full;
    const Point centre(x + px(kBufferArrow / 2), box_.centre().y());
    canvas_.picture().icon(is_blocked ? Icon::Cross : Icon::Forward, centre, px(10),
                           is_blocked ? Color::Bad : Color::Muted, px(1.4));
  }

  void write_client(double x) {
    const Rect upper(x, box_.centre().y() - px(kBufferLabel - 1), area_.right() - x,
                     px(kBufferLabel - 1));
    canvas_.picture().begin({.name = "buffers' client", .quiet = true});
    canvas_.write(upper, one_.owner.client == 0 ? "client" : text("c{}", one_.owner.client),
                  Color::Text, Face::SmallStrong);
    canvas_.write(upper.translated(0, upper.height()), client_state_,
                  client_state_ == kClientReads ? Color::Muted : Color::Bad, Face::Small);
  }

  Canvas& canvas_;
  Rect area_;
  const ShownWatcher& one_;
  StreamReader reader_;
  std::vector<StreamBuffer> buffers_;
  std::string client_state_;
  bool is_tall_;
  Rect box_;  // the top and the height of the buffers' boxes
};

}  // namespace

void draw_stream_buffers(Canvas& canvas, const Scene& scene, const Rect& area,
                         const ShownWatcher& one) {
  BufferPainter(canvas, scene, area, one).draw();
}

}  // namespace orrery::scene
