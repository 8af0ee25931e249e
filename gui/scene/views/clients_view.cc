// Draws each client's calls as bars from invocation to response, and the progress of its watches.
#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/views/views.h"
#include "sim/invariants/linearization.h"
#include "sim/narration/key_and_entry_format.h"

namespace orrery::scene {
namespace {

using client::Call;
using client::Client;
using client::Watch;

constexpr std::size_t kCalls = 24;  // the newest calls shown per client

struct Shown {
  std::uint64_t number = 0;
  const Call* call = nullptr;
};

std::vector<Shown> newest_calls(const Client& client) {
  std::vector<Shown> out;
  const auto& calls = client.calls();
  std::size_t skip = calls.size() > kCalls ? calls.size() - kCalls : 0;
  for (auto at = calls.nth(skip); at != calls.end(); ++at) out.push_back({at->first, &at->second});
  return out;
}

// Maps each client and call to its linearization point, which is empty if there is none.
using Moments = std::map<std::pair<std::uint32_t, std::uint64_t>, std::optional<Nanos>>;

Moments moments_of(const sim::World& world) {
  std::vector<std::pair<std::uint32_t, std::uint64_t>> whose;
  std::vector<invariants::AnsweredCall> effects;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      if (!call.returned || !call.answer || call.answer->error) continue;
      const auto effect =
          invariants::effect_of(call.request, call.answer->response, call.invoked, *call.returned);
      if (!effect) continue;
      whose.emplace_back(no, number);
      effects.push_back(*effect);
    }
  }
  const auto points = invariants::linearization_points(effects);
  Moments out;
  for (std::size_t i = 0; i < whose.size(); ++i) out.emplace(whose[i], points[i]);
  return out;
}

std::string answer_of(const Call& call) {
  if (!call.answer) return "waits";
  if (call.answer->error) return call.answer->error->detail;
  const rpc::ResponseHeader* header = rpc::header_of(call.answer->response);
  return header == nullptr ? "ok" : "ok, rev " + std::to_string(header->revision);
}

class ClientsPainter {
 public:
  explicit ClientsPainter(const Scene& scene) : scene_(scene), writer_(picture_, scene.metrics) {
    const Metrics& m = scene.metrics;
    left_ = m.ch * 9;
    row_ = m.line + 4;
    y_ = m.gap;
    track_ = std::max(scene.viewport_size.width() - left_ - 2 * m.gap, m.ch * 60);
    find_times();
    moments_ = moments_of(scene.now);
  }

  Picture draw() {
    const Metrics& m = scene_.metrics;
    if (scene_.now.clients().empty()) {
      write_line("No requests yet. Try: put hello world1", Color::Muted, Face::Small);
    } else {
      draw_axis();
    }
    for (const auto& [no, client] : scene_.now.clients()) draw_client(no, *client);
    picture_.size = Size(left_ + track_ + 2 * m.gap, y_ + m.gap);
    return std::move(picture_);
  }

 private:
  void write_line(const std::string& line, Color color, Face face) {
    y_ += writer_.write({scene_.metrics.gap, y_}, left_ + track_, line, color, face) + 4;
  }

  // Right of its client's name.
  void beside(std::uint32_t no, const std::string& line, Color color) {
    const double high = writer_.write({left_, y_ + 2}, track_, line, color, Face::Small);
    picture_.items.back().name = text("c{} {}", no, line);
    y_ += std::max(row_, high + 6);
  }

  void find_times() {
    last_ = scene_.now.now();
    first_ = last_;
    for (const auto& [no, client] : scene_.now.clients()) {
      for (const Shown& one : newest_calls(*client)) first_ = std::min(first_, one.call->invoked);
      for (const auto& [call_id, call] : client->external_clients().calls()) {
        first_ = std::min(first_, call.asked);
      }
    }
  }

  double x_of(Nanos time) const {
    const auto span = static_cast<double>((last_ - first_.value()).value());
    if (span <= 0) return left_;
    return left_ + track_ * static_cast<double>((time - first_.value()).value()) / span;
  }

  void draw_axis() {
    const Metrics& m = scene_.metrics;
    picture_.text(Rect(left_, y_, track_ / 2, m.small), time_text(first_), Color::Muted,
                  Face::Small);
    picture_.text(Rect(left_ + track_ / 2, y_, track_ / 2, m.small), time_text(last_), Color::Muted,
                  Face::Small, Align::Right);
    y_ += m.small + 4;
    picture_.line(Point(left_, y_), Point(left_ + track_, y_), Color::Frame);
    y_ += 4;
  }

  void draw_client(std::uint32_t no, const Client& client) {
    const Metrics& m = scene_.metrics;
    const Rect name(m.gap, y_, left_ - m.gap, m.line);
    picture_.text(name, text("c{}", no), Color::Text, Face::Bold);
    picture_.item({.area = name,
                   .name = text("c{}: {} calls, {} watches", no, client.calls().size(),
                                client.watches().size()),
                   .ref = {.kind = Ref::Kind::Client, .number = no}});
    for (const Shown& one : newest_calls(client)) draw_call(no, one);
    for (const auto& [stream, watch] : client.watches()) draw_watch(no, watch);
    for (const auto& [call_id, call] : client.external_clients().calls())
      draw_external_client(no, call_id, call);
    for (const auto& [call_id, stream] : client.external_clients().streams())
      draw_stream(no, call_id, stream);
    y_ += m.gap;
  }

  // A bar from call to response. An open end means that there is no response yet.
  void draw_call(std::uint32_t no, const Shown& one) {
    const Metrics& m = scene_.metrics;
    if (y_ > scene_.visible.bottom() || y_ + row_ < scene_.visible.top()) {
      y_ += row_;
      return;
    }
    const Call& call = *one.call;
    const double from = x_of(call.invoked);
    const double to = std::max(x_of(call.returned.value_or(last_)), from + 3);
    const bool failed = call.answer && call.answer->error.has_value();
    const Rect bar(from, y_ + 2, to - from, m.line - 2);
    picture_.add({.kind = Shape::Kind::Round,
                  .at = bar,
                  .fill = failed ? Color::RemovedTint : Color::AddedTint,
                  .pen = failed ? Color::Bad : Color::Frame,
                  .dashed = !call.returned});
    const std::string label = text("{}  \u2192 {}", command_text(call.line), answer_of(call));
    const double wide = 0.9 * m.ch * static_cast<double>(letters(label)) + m.gap;
    const bool fits_right = to + wide < left_ + track_;
    const double x =
        fits_right ? to + m.gap : std::max(left_ + 2, std::min(from + 4, left_ + track_ - wide));
    picture_.text(Rect(x, y_, left_ + track_ - x, m.line), label, failed ? Color::Bad : Color::Text,
                  Face::Small);
    const std::string effect = draw_moment({no, one.number});
    picture_.item({.area = Rect(left_, y_, track_, row_),
                   .name = text("c{} #{} n{}: {}; called at {}, returned at {}", no, one.number,
                                call.via, label, time_text(call.invoked),
                                call.returned ? time_text(*call.returned) : "not yet") +
                           effect,
                   .ref = {.kind = Ref::Kind::Client, .number = no}});
    y_ += row_;
  }

  // Marks the linearization point on the call's bar and returns its description. A call that has none is crossed out.
  std::string draw_moment(const std::pair<std::uint32_t, std::uint64_t>& whose) {
    const auto found = moments_.find(whose);
    if (found == moments_.end()) return {};
    const Metrics& m = scene_.metrics;
    if (!found->second) {
      picture_.line(Point(left_, y_ + row_ / 2), Point(left_ + track_, y_ + row_ / 2), Color::Bad,
                    2);
      return "; no instant between call and return is consistent with the revisions: not "
             "linearizable";
    }
    picture_.circle({x_of(*found->second), y_ + 1 + m.line / 2}, m.line / 6, Color::Accent,
                    Color::Card);
    return "; took effect at " + time_text(*found->second);
  }

  // An external client's bar is always open, because its completed calls are not kept.
  void draw_external_client(std::uint32_t no, client::CallId call_id,
                            const client::ExternalClients::Call& call) {
    const Metrics& m = scene_.metrics;
    const double from = x_of(call.asked);
    const Rect bar(from, y_ + 2, std::max(x_of(last_) - from, 3.0), m.line - 2);
    picture_.add({.kind = Shape::Kind::Round,
                  .at = bar,
                  .fill = Color::AddedTint,
                  .pen = Color::Frame,
                  .dashed = true});
    const std::string label = text("external client {} at n{}: {}, pending", call_id, call.via,
                                   narration::describe_request(call.request));
    picture_.text(Rect(left_ + m.gap, y_, track_, m.line), label, Color::Text, Face::Small);
    picture_.item({.area = Rect(left_, y_, track_, row_),
                   .name = text("c{} {}", no, label),
                   .ref = {.kind = Ref::Kind::Client, .number = no}});
    y_ += row_;
  }

  void draw_stream(std::uint32_t no, client::CallId call_id,
                   const client::ExternalClients::Stream& stream) {
    const std::string line =
        text("watch of external client {} at n{}: {} responses, {} bytes unread", call_id,
             stream.via, stream.responses, stream.unread);
    beside(no, line, Color::Text);
  }

  void draw_watch(std::uint32_t no, const Watch& watch) {
    std::int64_t next = watch.request.start_revision;
    for (const rpc::WatchResponse& response : watch.responses) {
      if (!response.events.empty()) next = response.events.back().kv.mod_revision + 1;
    }
    const std::string awaited = next == 0 ? "the next event" : "revision " + std::to_string(next);
    const std::string line = text("{} at n{}: {}, {} events, waiting for {}", watch.name, watch.via,
                                  client::to_text(watch.state), watch.events, awaited);
    const std::string paused = watch.is_read() ? "" : ", does not read";
    beside(no, line + paused, watch.state == Watch::State::Open ? Color::Text : Color::Warn);
  }

  const Scene& scene_;
  Picture picture_;
  WordWrapper writer_;
  double left_ = 0;
  double row_ = 0;
  double y_ = 0;
  double track_ = 1;
  Nanos first_;
  Nanos last_;
  Moments moments_;
};

}  // namespace

Picture draw_clients(const Scene& scene) {
  return ClientsPainter(scene).draw();
}

}  // namespace orrery::scene
