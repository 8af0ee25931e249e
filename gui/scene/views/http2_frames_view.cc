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
struct FlyingFrame {
  std::uint64_t number = 0;
  std::uint64_t stream = 0;
  std::uint64_t bytes = 0;
  std::string words = {};
  bool last = false;  // of its message
};

std::optional<FlyingFrame> flying(const sim::InFlight& message) {
  const std::string words = server::describe(message.payload);
  if (const auto* data = get_if<server::DataFrame>(&message.payload)) {
    return FlyingFrame{message.number, data->stream, data->bytes, words, false};
  }
  if (const auto* answer = get_if<server::WatchAnswer>(&message.payload)) {
    return FlyingFrame{message.number, answer->stream, answer->bytes, words, true};
  }
  return std::nullopt;
}

// How much of the window is left.
void draw_window(const Metrics& m, const Http2Connection& connection, const OutStream& stream,
                 TableLayout& sheet) {
  const double full = std::min(m.ch * 30, sheet.room() - 4 * m.gap);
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
  const std::string who = watch == nullptr ? std::string("?") : watch->name;
  const bool closed = stream.window <= 0;
  const std::string state = closed                              ? "window closed"
                            : watch != nullptr && watch->paused ? "reader paused"
                                                                : "window open";
  const std::string words =
      text("stream {} ({}): {}, {} bytes left; {} bytes queued (messages: {})", number, who, state,
           stream.window, stream.queued, stream.queue.size());
  const double wide = sheet.room() - 4 * m.gap;
  const Rect at(4 * m.gap, sheet.y(), wide, sheet.writer().height(words, Face::Normal, wide));
  if (closed) sheet.picture().box(at, Color::RemovedTint);
  sheet.skip(sheet.writer().write(at.top_left(), wide, words, closed ? Color::Bad : Color::Text));
  sheet.picture().items.back().ref = {.kind = Ref::Kind::Client, .number = client};
  draw_window(m, connection, stream, sheet);
  sheet.skip(8);
}

void draw_frame(const sim::ChannelId& id, const FlyingFrame& frame, const Rect& at,
                TableLayout& sheet) {
  const bool even = frame.stream % 2 == 0;
  sheet.picture().add({.kind = Shape::Kind::Round,
                       .at = at,
                       .fill = even ? Color::ChangedTint : Color::AddedTint,
                       .pen = Color::Text,
                       .width = frame.last ? 2.5 : 1,
                       .dashed = even});
  sheet.picture().words(
      at,
      text("s{} \u00b7 {}{}", frame.stream, frame.bytes, frame.last ? " \u25a0" : std::string()),
      Color::Text, Face::MonoSmall, Align::Centre);
  const sim::MessageId message{id.from, id.to, id.channel, frame.number};
  sheet.picture().item(
      {.area = at,
       .name = text("frame of stream {} {}: {}, {} bytes", frame.stream,
                    frame.last ? "that ends a message" : "in the middle of a message", frame.words,
                    frame.bytes),
       .ref = {.kind = Ref::Kind::Message, .member = id.from.no, .text = sim::to_text(message)}});
}

// The frames between member and client, the next to arrive first; a row per stream shows the interleaving.
void draw_flight(const Scene& scene, std::uint32_t client, TableLayout& sheet) {
  const Metrics& m = scene.metrics;
  const sim::ChannelId id{server::member_address(scene.member), server::client_address(client),
                          server::Channel::Calls};
  const sim::ChannelState* channel = scene.now.network().channels().find(id);
  if (channel == nullptr || channel->queue.empty()) return;
  sheet.picture().words(Rect(3 * m.gap, sheet.y(), sheet.room(), m.line),
                        "in flight, the next to arrive first:", Color::Muted, Face::Small);
  sheet.skip(m.line);
  const double pace = m.ch * 11;
  double x = 4 * m.gap;
  for (const sim::InFlight& message : channel->queue) {
    const auto frame = flying(message);
    if (!frame) continue;
    if (x + pace > m.gap + sheet.room()) {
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
  const std::string words = text(
      "c{} \u2192 n{}: connection window {} of 65535, {} frames sent, {} bytes including headers",
      client, scene.member, connection.window(), connection.frames(), connection.bytes());
  sheet.skip(sheet.writer().write({2 * m.gap, sheet.y() + 2}, sheet.room() - 2 * m.gap, words,
                                  Color::Text, Face::Bold));
  sheet.picture().items.back().ref = {.kind = Ref::Kind::Client, .number = client};
  sheet.skip(6);
  for (const auto& [number, stream] : connection.streams()) {
    draw_stream(scene, client, connection, number, stream, sheet);
  }
  draw_flight(scene, client, sheet);
  sheet.picture().round(Rect(m.gap, top, sheet.room(), sheet.y() - top), Color::None, Color::Frame);
  sheet.skip(m.gap);
}

}  // namespace

Picture draw_frames(const Scene& scene) {
  TableLayout sheet(scene, 34);
  const auto* run = scene.running(scene.member);
  if (run == nullptr) {
    sheet.line(text("n{} is down", scene.member), Color::Bad, Face::Bold);
    return sheet.finish(sheet.room());
  }
  std::uint64_t streams = 0;
  for (const auto& [client, connection] : run->connections) streams += connection.streams().size();
  sheet.line(text("n{}: connections {}, streams {}, watchers {}", scene.member,
                  run->connections.size(), streams, live_watcher_count(run)),
             Color::Text, Face::Bold);
  if (run->connections.empty()) {
    sheet.line("A connection is opened by a client's first watch. Try: watch a --window 100",
               Color::Muted);
  }
  for (const auto& [client, connection] : run->connections) {
    draw_connection(scene, client, connection, sheet);
  }
  return sheet.finish(sheet.room());
}

}  // namespace orrery::scene
