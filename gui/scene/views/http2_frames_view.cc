// Draws one member's HTTP/2 connections with their streams, flow-control windows, blocked data and frames in flight.
#include <algorithm>

#include "gui/scene/base/row_list.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/member_status.h"
#include "gui/scene/views/views.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

using server::Http2Connection;
using server::OutStream;

// A frame in flight on a connection.
struct InFlightFrame {
  std::uint64_t number = 0;
  std::uint64_t stream = 0;
  std::uint64_t bytes = 0;
  std::string description = {};
  bool last = false;  // of its message
};

std::optional<InFlightFrame> in_flight_frame(const sim::InFlight& message) {
  const std::string description = server::describe(message.payload);
  if (const auto* data = get_if<server::DataFrame>(&message.payload)) {
    return InFlightFrame{message.number, data->stream, data->bytes, description, false};
  }
  if (const auto* answer = get_if<server::WatchAnswer>(&message.payload)) {
    return InFlightFrame{message.number, answer->stream, answer->bytes, description, true};
  }
  return std::nullopt;
}

ListCell window_gauge(Canvas& canvas, double share) {
  return {.paint = [&canvas, share](const Rect& cell) {
    const Rect gauge = cell.adjusted(0, canvas.px(4), 0, -canvas.px(4));
    canvas.picture().round(gauge, Color::Line);
    if (share > 0) {
      canvas.picture().round(
          Rect(gauge.top_left(), Size(gauge.width() * std::min(share, 1.0), gauge.height())),
          Color::Accent);
    }
  }};
}

const char* stream_window_state(const client::Watch* watch, bool is_closed) {
  if (is_closed) return "window closed";
  if (watch != nullptr && watch->paused) return "reader paused";
  return "window open";
}

void add_streams(const Scene& scene, std::uint32_t client, const Http2Connection& connection,
                 RowList& list) {
  const client::Client* owner = sim::find_client(scene.now, client);
  const server::VolatileState* before = scene.running_before(scene.member);
  const Http2Connection* earlier = before == nullptr ? nullptr : before->connections.find(client);
  for (const auto& [number, stream] : connection.streams()) {
    const client::Watch* watch = owner == nullptr ? nullptr : owner->watch_on(number);
    const std::string name =
        watch == nullptr ? text("{}", number) : text("{} ({})", number, watch->name);
    const bool is_closed = stream.window <= 0;
    const char* state = stream_window_state(watch, is_closed);
    const OutStream* old = earlier == nullptr ? nullptr : earlier->streams().find(number);
    const double share =
        static_cast<double>(stream.window) / std::max<double>(1, connection.initial_window(stream));
    list.row({{name, Color::Text, Face::DenseStrong},
              window_gauge(list.canvas(), share),
              {text("{} B", stream.window)},
              {text("{} B", stream.queued), stream.queued > 0 ? Color::Warn : Color::Muted},
              {state, is_closed ? Color::Bad : Color::Muted}},
             {.name = text("stream {}: {}, {} bytes left; {} bytes queued (messages: {})", name,
                           state, stream.window, stream.queued, stream.queue.size()),
              .ref = {.kind = Ref::Kind::Client, .number = client}},
             old == nullptr || old->window != stream.window || old->queued != stream.queued);
  }
}

void draw_frame(Canvas& canvas, const sim::ChannelId& id, const InFlightFrame& frame,
                const Rect& at) {
  canvas.outline(at, frame.stream % 2 == 0 ? Color::Faint : Color::Card, Color::Text,
                 frame.last ? 2.2 : 1, false);
  canvas.write(at, text("stream {}: {} B", frame.stream, frame.bytes), Color::Text, Face::Small,
               Align::Centre);
  const sim::MessageId message{id.from, id.to, id.channel, frame.number};
  canvas.picture().item(
      {.area = at,
       .name = text("frame of stream {} {}: {}, {} bytes", frame.stream,
                    frame.last ? "that ends a message" : "in the middle of a message",
                    frame.description, frame.bytes),
       .ref = {.kind = Ref::Kind::Message, .member = id.from.no, .text = sim::to_text(message)}});
}

// The frames are in the order of their arrival, which shows how the streams interleave.
void add_frames_in_flight(const Scene& scene, std::uint32_t client, RowList& list) {
  const sim::ChannelId id{server::member_address(scene.member), server::client_address(client),
                          server::Channel::Calls};
  const sim::ChannelState* channel = scene.now.network().channels().find(id);
  if (channel == nullptr) return;
  Canvas& canvas = list.canvas();
  const double pitch = canvas.px(116);
  const auto across =
      static_cast<std::size_t>(std::max(1.0, (canvas.width() - canvas.px(20)) / pitch));
  std::vector<std::vector<InFlightFrame>> lines;
  for (const sim::InFlight& message : channel->queue) {
    const auto frame = in_flight_frame(message);
    if (!frame) continue;
    if (lines.empty() || lines.back().size() == across) lines.emplace_back();
    lines.back().push_back(*frame);
  }
  if (!lines.empty()) list.note("Frames in flight, the next to arrive first:");
  for (std::vector<InFlightFrame>& line : lines) {
    list.drawing(24, [&canvas, id, pitch, frames = std::move(line)](const Rect& area) {
      Rect at(area.left(), area.top() + 1, pitch - canvas.px(5), canvas.px(19));
      for (const InFlightFrame& frame : frames) {
        draw_frame(canvas, id, frame, at);
        at.translate(pitch, 0);
      }
    });
  }
}

}  // namespace

Picture draw_frames(const Scene& scene) {
  const auto* memory = scene.running(scene.member);
  if (memory == nullptr || memory->connections.empty()) {
    return draw_empty_view(
        scene,
        text("n{} {}.", scene.member, memory == nullptr ? "is down" : "has no watch connection"),
        "A client's first watch opens a connection. Try: watch a --window 100", "no connections");
  }
  RowList list(scene);
  list.columns({"stream", "window", "left", "queued", "state"});
  std::uint64_t streams = 0;
  for (const auto& [client, connection] : memory->connections) {
    streams += connection.streams().size();
    list.heading(text("n{} \u2192 c{}", scene.member, client),
                 text("connection window {} B; {} sent, {} B", connection.window(),
                      counted(connection.frames(), "frame"), connection.bytes()),
                 {.kind = Ref::Kind::Client, .number = client});
    add_streams(scene, client, connection, list);
    add_frames_in_flight(scene, client, list);
  }
  Rect footer = list.draw();
  Canvas& canvas = list.canvas();
  canvas.legend_item(footer, "flow-control window left", window_gauge(canvas, 1).paint);
  canvas.legend_item(footer, "last frame of a message", [&](const Rect& at) {
    canvas.outline(at, Color::Card, Color::Text, 2.2, false);
  });
  return canvas.finish(text("{}, {}, {}", counted(memory->connections.size(), "HTTP/2 connection"),
                            counted(streams, "stream"),
                            counted(live_watcher_count(memory), "watcher")));
}

}  // namespace orrery::scene
