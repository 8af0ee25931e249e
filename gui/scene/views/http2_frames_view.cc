// Draws one member's HTTP/2 connections with their streams, flow-control windows, blocked data and frames in flight.
#include <algorithm>

#include "gui/scene/base/table_layout.h"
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

// How much of the window is left.
void draw_window(const Metrics& m, const Http2Connection& connection, const OutStream& stream,
                 TableLayout& sheet) {
  const double full = std::min(m.ch * 30, sheet.available_width() - 4 * m.gap);
  const auto whole = std::max<double>(1, connection.settings().window);
  const double left = std::clamp(static_cast<double>(stream.window) / whole, 0.0, 1.0);
  sheet.picture().box(Rect(4 * m.gap, sheet.y(), full, 5), Color::Faint);
  sheet.picture().box(Rect(4 * m.gap, sheet.y(), full * left, 5), Color::Accent);
}

void draw_stream(const Scene& scene, std::uint32_t client, const Http2Connection& connection,
                 std::uint64_t number, const OutStream& stream, TableLayout& sheet) {
  const Metrics& m = scene.metrics;
  const auto* found = sim::find_client(scene.now, client);
  const client::Watch* watch = found == nullptr ? nullptr : found->watch_on(number);
  const std::string watch_name = watch == nullptr ? std::string("?") : watch->name;
  const bool closed = stream.window <= 0;
  const std::string state = closed                              ? "window closed"
                            : watch != nullptr && watch->paused ? "reader paused"
                                                                : "window open";
  const std::string description =
      text("stream {} ({}): {}, {} bytes left; {} bytes queued (messages: {})", number, watch_name,
           state, stream.window, stream.queued, stream.queue.size());
  const double wide = sheet.available_width() - 4 * m.gap;
  const Rect at(4 * m.gap, sheet.y(), wide, sheet.writer().height(description, Face::Normal, wide));
  if (closed) sheet.picture().box(at, Color::RemovedTint);
  sheet.skip(
      sheet.writer().write(at.top_left(), wide, description, closed ? Color::Bad : Color::Text));
  sheet.picture().items.back().ref = {.kind = Ref::Kind::Client, .number = client};
  draw_window(m, connection, stream, sheet);
  sheet.skip(8);
}

void draw_frame(const sim::ChannelId& id, const InFlightFrame& frame, const Rect& at,
                TableLayout& sheet) {
  const bool even = frame.stream % 2 == 0;
  sheet.picture().add({.kind = Shape::Kind::Round,
                       .at = at,
                       .fill = even ? Color::ChangedTint : Color::AddedTint,
                       .pen = Color::Text,
                       .width = frame.last ? 2.5 : 1,
                       .dashed = even});
  sheet.picture().text(
      at,
      text("s{} \u00b7 {}{}", frame.stream, frame.bytes, frame.last ? " \u25a0" : std::string()),
      Color::Text, Face::MonoSmall, Align::Centre);
  const sim::MessageId message{id.from, id.to, id.channel, frame.number};
  sheet.picture().item(
      {.area = at,
       .name = text("frame of stream {} {}: {}, {} bytes", frame.stream,
                    frame.last ? "that ends a message" : "in the middle of a message",
                    frame.description, frame.bytes),
       .ref = {.kind = Ref::Kind::Message, .member = id.from.no, .text = sim::to_text(message)}});
}

// The frames between member and client, the next to arrive first; a row per stream shows the interleaving.
void draw_flight(const Scene& scene, std::uint32_t client, TableLayout& sheet) {
  const Metrics& m = scene.metrics;
  const sim::ChannelId id{server::member_address(scene.member), server::client_address(client),
                          server::Channel::Calls};
  const sim::ChannelState* channel = scene.now.network().channels().find(id);
  if (channel == nullptr || channel->queue.empty()) return;
  sheet.picture().text(Rect(3 * m.gap, sheet.y(), sheet.available_width(), m.line),
                       "in flight, the next to arrive first:", Color::Muted, Face::Small);
  sheet.skip(m.line);
  const double pace = m.ch * 11;
  double x = 4 * m.gap;
  for (const sim::InFlight& message : channel->queue) {
    const auto frame = in_flight_frame(message);
    if (!frame) continue;
    if (x + pace > m.gap + sheet.available_width()) {
      x = 4 * m.gap;
      sheet.skip(m.line + 8);
    }
    draw_frame(id, *frame, Rect(x, sheet.y(), pace - 4, m.line + 4), sheet);
    x += pace;
  }
  sheet.skip(m.line + 10);
}

void draw_connection(const Scene& scene, std::uint32_t client, const Http2Connection& connection,
                     TableLayout& sheet) {
  const Metrics& m = scene.metrics;
  const double top = sheet.y();
  const std::string description = text(
      "c{} \u2192 n{}: connection window {} of 65535, {} frames sent, {} bytes including headers",
      client, scene.member, connection.window(), connection.frames(), connection.bytes());
  sheet.skip(sheet.writer().write({2 * m.gap, sheet.y() + 2}, sheet.available_width() - 2 * m.gap,
                                  description, Color::Text, Face::Bold));
  sheet.picture().items.back().ref = {.kind = Ref::Kind::Client, .number = client};
  sheet.skip(6);
  for (const auto& [number, stream] : connection.streams()) {
    draw_stream(scene, client, connection, number, stream, sheet);
  }
  draw_flight(scene, client, sheet);
  sheet.picture().round(Rect(m.gap, top, sheet.available_width(), sheet.y() - top), Color::None,
                        Color::Frame);
  sheet.skip(m.gap);
}

}  // namespace

Picture draw_frames(const Scene& scene) {
  TableLayout sheet(scene, 34);
  const auto* memory = scene.running(scene.member);
  if (memory == nullptr) {
    sheet.line(text("n{} is down", scene.member), Color::Bad, Face::Bold);
    return sheet.finish(sheet.available_width());
  }
  std::uint64_t streams = 0;
  for (const auto& [client, connection] : memory->connections)
    streams += connection.streams().size();
  sheet.line(text("n{}: connections {}, streams {}, watchers {}", scene.member,
                  memory->connections.size(), streams, live_watcher_count(memory)),
             Color::Text, Face::Bold);
  if (memory->connections.empty()) {
    sheet.line("A connection is opened by a client's first watch. Try: watch a --window 100",
               Color::Muted);
  }
  for (const auto& [client, connection] : memory->connections) {
    draw_connection(scene, client, connection, sheet);
  }
  return sheet.finish(sheet.available_width());
}

}  // namespace orrery::scene
