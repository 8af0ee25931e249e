// Draws each client's calls as bars from invocation to response, and the progress of its watches.
#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "gui/scene/base/row_list.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/requests/request_rows.h"
#include "gui/scene/views/views.h"
#include "narration/evidence.h"
#include "narration/key_and_entry_format.h"
#include "narration/plain_names.h"
#include "sim/invariants/linearization.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"

namespace orrery::scene {
namespace {

using client::Call;
using client::Client;
using client::Watch;

constexpr std::size_t kLeastCalls = 3;  // of each client, before its earlier calls are folded
constexpr std::size_t kMostListedResults = 3;  // keys or events in one cell

// Maps each client and call to its linearization point, which is empty if there is none.
using Moments = std::map<std::pair<std::uint32_t, std::uint64_t>, std::optional<Nanos>>;

using AnsweredCalls = std::map<Moments::key_type, invariants::AnsweredCall>;

AnsweredCalls answered_calls_of(const sim::World& world) {
  AnsweredCalls out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      if (!call.returned || !call.answer || call.answer->error) continue;
      const auto effect =
          invariants::effect_of(call.request, call.answer->response, call.invoked, *call.returned);
      if (effect) out.emplace(std::pair(no, number), *effect);
    }
  }
  return out;
}

// Of two calls that contradict each other, the later one gets no point: a stale read, and not the write that it missed.
Moments moments_of(const sim::World& world) {
  const AnsweredCalls calls = answered_calls_of(world);
  std::map<Nanos, std::int64_t> newest;  // the highest revision that was returned by each time
  for (const auto& [id, call] : calls)
    newest[call.returned] = std::max(newest[call.returned], call.revision);
  std::int64_t highest = 0;
  for (auto& [time, revision] : newest) revision = highest = std::max(highest, revision);
  Moments out;
  std::vector<Moments::key_type> whose;
  std::vector<invariants::AnsweredCall> effects;
  for (const auto& [id, call] : calls) {
    out[id] = std::nullopt;
    // A script makes its next call at the instant at which the last one returns.
    const auto later = call.returned > call.invoked ? newest.upper_bound(call.invoked)
                                                    : newest.lower_bound(call.invoked);
    const std::int64_t known = later == newest.begin() ? 0 : std::prev(later)->second;
    if (call.revision < known + (call.writes ? 1 : 0)) continue;
    whose.push_back(id);
    effects.push_back(call);
  }
  const auto points = invariants::linearization_points(effects);
  for (std::size_t i = 0; i < whose.size(); ++i) out[whose[i]] = points[i];
  return out;
}

std::string short_bytes(const Blob& bytes) {
  return bytes_text(single_line(std::string(bytes)), 24);
}

std::string pair_text(const mvccpb::KeyValue& pair) {
  return text("{}={}", short_bytes(pair.key), short_bytes(pair.value));
}

std::string found_keys_text(const rpc::RangeResponse& found) {
  if (found.count == 0) return "no key";
  if (found.kvs.empty() || found.kvs.size() > kMostListedResults)
    return counted(static_cast<std::size_t>(found.count), "key");
  std::vector<std::string> pairs;
  pairs.reserve(found.kvs.size());
  for (const mvccpb::KeyValue& one : found.kvs) pairs.push_back(pair_text(one));
  return joined(pairs, " ");
}

// What a successful call returned. Empty if its response has nothing to tell but a revision.
std::string returned_text(const Call& call, const sim::World& world) {
  const rpc::Response& response = call.answer->response;
  if (const auto* found = get_if<rpc::RangeResponse>(&response))
    return text("{}, rev {}", found_keys_text(*found), found->header.revision);
  if (const auto* kv = get_if<rpc::HashKVResponse>(get_if<rpc::MaintenanceResponse>(&response)))
    return text("hash {}", kv->hash);
  return trace::result_detail(call.request, response, trace::LeaseNames(world));
}

std::string answer_of(const Call& call, const sim::World& world) {
  if (!call.answer) return "waits";
  if (call.answer->error) return call.answer->error->detail;
  if (std::string returned = returned_text(call, world); !returned.empty()) return returned;
  const rpc::ResponseHeader* header = rpc::header_of(call.answer->response);
  return header == nullptr || header->revision == 0 ? "ok" : text("ok, rev {}", header->revision);
}

// The next column names the member.
std::string request_cell(std::string line, const Call& call, const sim::World& world) {
  const std::string flag = text(" --endpoints=n{} ", call.via);
  if (const std::size_t at = (line + " ").rfind(flag); at != std::string::npos)
    line.erase(at, flag.size() - 1);
  return narration::with_plain_names(std::move(line), world);
}

// ": k1=v, del k2", for a watch that has received only a few events.
std::string few_events_text(const Watch& watch) {
  if (watch.events > kMostListedResults) return {};
  std::vector<std::string> events;
  for (const rpc::WatchResponse& response : watch.responses) {
    for (const mvccpb::Event& one : response.events) {
      events.push_back(one.type == mvccpb::EventType::Delete ? "del " + short_bytes(one.kv.key)
                                                             : pair_text(one.kv));
    }
  }
  return events.empty() ? "" : ": " + joined(events, ", ");
}

class ClientsPainter {
 public:
  explicit ClientsPainter(const Scene& scene)
      : scene_(scene),
        list_(scene),
        canvas_(list_.canvas()),
        first_(scene.now.now()),
        moments_(moments_of(scene.now)) {}

  Picture draw() {
    list_.columns({"request", "via", "result", "time"});
    const std::size_t shown = calls_per_client();
    for (const auto& [no, client] : scene_.now.clients()) add_client(no, *client, shown);
    Rect footer = list_.draw();
    canvas_.legend_item(footer, "took effect", [&](const Rect& at) { draw_effect(at.centre()); });
    canvas_.legend_item(footer, "call to response", [&](const Rect& at) {
      canvas_.outline(at, Color::Faint, Color::Muted, 1, false);
    });
    canvas_.legend_item(footer, "pending", [&](const Rect& at) {
      canvas_.outline(at, Color::None, Color::Muted, 1, true);
    });
    const std::string clients = counted(scene_.now.clients().size(), "client");
    return canvas_.finish(first_ == scene_.now.now() ? clients
                                                     : text("{}; the last {}", clients,
                                                            due_text(first_, scene_.now.now())));
  }

 private:
  // As many as fill the panel.
  std::size_t calls_per_client() const {
    const auto page =
        static_cast<std::size_t>(std::max(0.0, canvas_.height() / canvas_.px(20) - 3));
    std::size_t shown = page;
    for (; shown > kLeastCalls; --shown) {
      // A heading is a third higher than a row.
      std::size_t rows = scene_.now.clients().size() / 3 + 1;
      for (const auto& [no, client] : scene_.now.clients())
        rows += 1 + client->watches().size() + std::min(client->calls().size(), shown + 1);
      if (rows <= page) break;
    }
    return std::max(shown, kLeastCalls);
  }

  void add_client(std::uint32_t no, const Client& client, std::size_t shown) {
    const auto& calls = client.calls();
    const std::size_t watches = client.watches().size();
    list_.heading(
        text("c{}", no),
        text("{}, {}", counted(calls.size(), "call"), count_text(watches, "watch", "watches")),
        {.kind = Ref::Kind::Client, .number = no});
    const std::size_t skipped = list_.fold_earlier(text("c{}", no), calls.size(), shown, "call");
    for (auto at = calls.nth(skipped); at != calls.end(); ++at) add_call(no, at->first, at->second);
    for (const auto& [stream, watch] : client.watches()) add_watch(no, watch);
    // An external client's completed calls are not kept.
    for (const auto& [id, call] : client.external_clients().calls()) {
      const std::string request = narration::describe_request(call.request);
      list_.row(
          {{request},
           {text("n{}", call.via)},
           {"waits", Color::Muted},
           bar(call.asked, {}, {}, Color::Muted)},
          {.name = text("c{} external client {} at n{}: {}, pending", no, id, call.via, request)});
    }
    for (const auto& [id, stream] : client.external_clients().streams()) {
      const std::string state =
          text("{} responses, {} bytes unread", stream.responses, stream.unread);
      list_.row(
          {{"watch"}, {text("n{}", stream.via)}, {state}},
          {.name = text("c{} watch of external client {} at n{}: {}", no, id, stream.via, state)});
    }
  }

  static Color call_color(const Call& call, bool is_violation) {
    if (!call.answer) return Color::Muted;
    if (call.answer->error || is_violation) return Color::Bad;
    return Color::Muted;
  }

  void add_call(std::uint32_t no, std::uint64_t number, const Call& call) {
    const auto moment = moments_.find({no, number});
    const std::optional<Nanos> effect = moment == moments_.end() ? std::nullopt : moment->second;
    const bool is_violation = moment != moments_.end() && !effect;
    const Color color = call_color(call, is_violation);
    const std::string request = bytes_text(single_line(call.line), 160);
    const std::string result =
        answer_of(call, scene_.now) + (is_violation ? "; not linearizable" : "");
    const Client* before = sim::find_client(scene_.before, no);
    const Call* old = before == nullptr ? nullptr : before->calls().find(number);
    list_.row({{request_cell(request, call, scene_.now)},
               {text("n{}", call.via)},
               {result, color},
               bar(call.invoked, call.returned, effect, color)},
              {.name = text("c{} #{} n{}: {}  \u2192 {}; called at {}, returned at {}{}", no,
                            number, call.via, request, result, time_text(call.invoked),
                            call.returned ? time_text(*call.returned) : "not yet",
                            effect ? "; took effect at " + time_text(*effect) : ""),
               .ref = {.kind = Ref::Kind::Client, .number = no}},
              old == nullptr || old->returned != call.returned);
  }

  void add_watch(std::uint32_t no, const Watch& watch) {
    std::int64_t next = watch.request.start_revision;
    for (const rpc::WatchResponse& response : watch.responses) {
      if (!response.events.empty()) next = response.events.back().kv.mod_revision + 1;
    }
    const bool is_open = watch.state == Watch::State::Open;
    const std::string awaited = next == 0 ? "the next event" : text("revision {}", next);
    std::string progress;
    if (!watch.is_read()) {
      progress = "does not read";
    } else if (is_open) {
      progress = "waiting for " + awaited;
    }
    const std::string state(client::to_text(watch.state));
    Ref ref{.kind = Ref::Kind::Client, .number = no};
    const auto watcher = narration::watcher_item(scene_.now, no, watch);
    if (watcher)
      ref = {.kind = Ref::Kind::Watcher, .member = watcher->member, .text = watcher->text};
    list_.row({{"watch " + watch.name},
               {text("n{}", watch.via)},
               {text("{}, {}{}", state, counted(watch.events, "event"), few_events_text(watch)),
                is_open ? Color::Text : Color::Warn},
               {progress, Color::Muted}},
              {.name = text("c{} {} at n{}: {}, {} events{}", no, watch.name, watch.via, state,
                            watch.events, progress.empty() ? "" : ", " + progress),
               .ref = std::move(ref)},
              std::ranges::count(scene_.evidence.items, watcher) > 0);
  }

  void draw_effect(Point at) { canvas_.picture().circle(at, canvas_.px(3), Color::Accent); }

  // All bars share one time axis, from the first listed call until now. The dot is the linearization point.
  ListCell bar(Nanos from, std::optional<Nanos> to, std::optional<Nanos> effect, Color color) {
    first_ = std::min(first_, from);
    return {.paint = [=, this](const Rect& track) {
      const Nanos now = scene_.now.now();
      const double margin = canvas_.px(5);
      const auto x_of = [&](Nanos time) {
        const double share =
            static_cast<double>(time - first_) / std::max(1.0, static_cast<double>(now - first_));
        return track.left() + margin + share * (track.width() - 2 * margin);
      };
      const double y = track.centre().y();
      canvas_.picture().line({track.left(), y}, {track.right(), y}, Color::Line);
      const Color tint = color == Color::Bad ? Color::RemovedTint : Color::Faint;
      const Color fill = to ? tint : Color::Card;
      canvas_.outline(Rect(Point(x_of(from) - margin, y - margin),
                           Point(x_of(to.value_or(now)) + margin, y + margin)),
                      fill, color, 1, !to);
      if (effect) draw_effect({x_of(*effect), y});
    }};
  }

  const Scene& scene_;
  RowList list_;
  Canvas& canvas_;
  Nanos first_;
  Moments moments_;
};

}  // namespace

Picture draw_clients(const Scene& scene) {
  if (scene.now.clients().empty())
    return draw_empty_view(scene, "No requests yet.", "To send one, type: put hello world1");
  return ClientsPainter(scene).draw();
}

}  // namespace orrery::scene
