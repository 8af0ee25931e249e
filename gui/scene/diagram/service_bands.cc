// Reads the bands about what clients see: their calls, watches, leases and locks.
#include <algorithm>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/diagram/bands.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "narration/key_and_entry_format.h"
#include "narration/watcher_owners.h"
#include "sim/world_lookups.h"
#include "trace/lease_names.h"
#include "trace/request_text.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kMostEventCells = 6;

std::string outcome_label(const client::Call& call, const trace::LeaseNames& leases) {
  if (!call.answer) return "waiting\u2026";
  if (call.answer->error) {
    const std::string_view detail = call.answer->error->detail;
    const std::size_t colon = detail.rfind(": ");
    return narration::cut(colon == std::string_view::npos ? detail : detail.substr(colon + 2), 52);
  }
  if (const auto* found = get_if<rpc::RangeResponse>(&call.answer->response)) {
    if (found->kvs.size() == 1) return pair_label(found->kvs.front());
    return found->count == 0 ? "no such key" : text("{} keys", found->count);
  }
  const std::string detail = trace::result_detail(call.request, call.answer->response, leases);
  if (!detail.empty()) return narration::cut(detail, 44);
  const std::int64_t revision = trace::written_revision(call.answer->response);
  return revision == 0 ? "OK" : text("OK, revision {}", revision);
}

const client::Watch* named_watch(const BandSource& source, std::uint32_t& client_no) {
  for (const auto& [no, client] : source.world().clients()) {
    client_no = no;
    if (const client::Watch* found = client->find_watch(trimmed(source.arguments))) return found;
  }
  return nullptr;
}

void add_response_cells(const rpc::WatchResponse& response, std::vector<DiagramCell>& cells) {
  for (const mvccpb::Event& event : response.events) {
    const bool is_delete = event.type == mvccpb::EventType::Delete;
    cells.push_back({.text = is_delete ? text("{} deleted", bytes_text(event.kv.key, 16))
                                       : pair_label(event.kv),
                     .above = text("rev {}", event.kv.mod_revision)});
  }
  if (response.compact_revision != 0) {
    cells.push_back({.text = text("error: compacted at {}", response.compact_revision)});
  } else if (response.canceled) {
    cells.push_back({.text = "canceled"});
  } else if (response.events.empty() && !response.created) {
    cells.push_back(
        {.text = text("you have all up to {}", response.header.revision), .above = "progress"});
  }
}

DiagramBand meter_band(std::string label, std::string detail, std::uint64_t used,
                       std::uint64_t capacity, std::string_view unit) {
  const std::string amount = text("{} of {} {}", std::min(used, capacity), capacity, unit);
  return {.label = std::move(label),
          .detail = std::move(detail),
          .cells = {{.text = used >= capacity ? "full: " + amount : amount,
                     .is_strong = used >= capacity,
                     .share = static_cast<double>(used) / static_cast<double>(capacity)}}};
}

}  // namespace

Diagram call_bands(const BandSource& source) {
  const trace::LeaseNames leases(source.world());
  std::vector<std::pair<Nanos, DiagramCell>> calls;
  for (const auto& [no, client] : source.world().clients()) {
    for (const auto& [number, call] : client->calls()) {
      if (call.program != 0 || call.login_for_watch != 0) continue;
      const std::string request = trace::request_text(call.request, leases, source.world());
      calls.emplace_back(
          call.invoked,
          DiagramCell{.text = outcome_label(call, leases),
                      .above = text("{} at n{}", narration::cut(request, 30), call.via),
                      .is_tentative = !call.answer});
    }
  }
  if (calls.empty()) return {};
  std::ranges::stable_sort(calls, {}, &std::pair<Nanos, DiagramCell>::first);
  DiagramBand band{.label = "Clients see"};
  for (auto& [time, cell] :
       std::span(calls).last(std::min<std::size_t>(source.number(2), calls.size())))
    band.cells.push_back(std::move(cell));
  return {band};
}

Diagram watcher_bands(const BandSource& source) {
  const server::Member& member = source.world().member(source.member());
  if (!member.up()) return {band_of_stopped("Watchers", member)};
  DiagramBand band{.label = "Watchers", .detail = text("on n{}", member.no()), .grid = "groups"};
  for (const char* group : {"synced", "unsynced", "victims"}) {
    band.cells.push_back(
        {.above = group, .tone = DiagramCell::Tone::Absent, .column = band.cells.size()});
  }
  narration::WatcherOwners owners(source.world(), member.no());
  for (const auto& [key, watcher] : member.running().watches.watchers()) {
    if (watcher.place == watch::Place::Compacted) continue;
    DiagramCell& cell =
        band.cells[std::min<std::size_t>(static_cast<std::size_t>(watcher.place), 2)];
    cell.tone = DiagramCell::Tone::Plain;
    cell.text += (cell.text.empty() ? "" : ", ") + owners.find(key).name;
    cell.detail += text("{}{}", cell.detail.empty() ? "needs rev " : ", ", watcher.min_revision);
  }
  return {band};
}

Diagram event_bands(const BandSource& source) {
  std::uint32_t client = 0;
  const client::Watch* watch = named_watch(source, client);
  if (watch == nullptr) return {};
  DiagramBand band{.label = text("{} received", watch->name)};
  for (const rpc::WatchResponse& response : watch->responses)
    add_response_cells(response, band.cells);
  if (band.cells.size() > kMostEventCells) {
    const std::size_t earlier = band.cells.size() - 2;
    band.cells.erase(band.cells.begin() + 1, band.cells.end() - 2);
    band.cells.front() = {.text = text("{} earlier events", earlier)};
  }
  if (band.cells.empty())
    band.cells.push_back({.text = "nothing", .tone = DiagramCell::Tone::Absent});
  return {band};
}

Diagram stream_bands(const BandSource& source) {
  constexpr std::uint64_t kKibibyte = 1024;
  std::uint32_t client = 0;
  const client::Watch* watch = named_watch(source, client);
  const auto watcher =
      watch == nullptr ? std::nullopt : narration::watcher_of(source.world(), client, *watch);
  if (!watcher) return {};
  const server::VolatileState& memory = source.world().member(watch->via).running();
  const watch::EventChannel& channel = memory.watches.streams().find(watcher->stream)->events;
  Diagram out{meter_band("Channel", "in the member", channel.used(), channel.slots(), "responses")};
  const server::Http2Connection* connection = memory.connections.find(client);
  const server::OutStream* stream =
      connection == nullptr ? nullptr : connection->streams().find(watch->stream);
  if (stream == nullptr) return out;
  const bool is_in_bytes = stream->is_small;
  const auto amount = [&](std::uint64_t bytes) {
    return is_in_bytes ? bytes : (bytes + kKibibyte - 1) / kKibibyte;
  };
  const char* unit = is_in_bytes ? "bytes" : "KiB";
  out.push_back(meter_band("Send queue", "in gRPC", amount(stream->queued),
                           amount(connection->write_quota(*stream)), unit));
  out.push_back(meter_band("HTTP/2 window", "sent, but not read", amount(watch->held_bytes),
                           amount(connection->initial_window(*stream)), unit));
  out.push_back({.label = "Client library",
                 .detail = "has no limit",
                 .cells = {{.text = count_text(watch->buffered_events, "event")}}});
  return out;
}

Diagram range_tree_bands(const BandSource& source) {
  const server::Member& member = source.world().member(source.member());
  if (!member.up()) return {band_of_stopped("Ranges", member)};
  const server::VolatileState& memory = member.running();
  const auto& tree = memory.watches.synced().ranges();
  const auto written = changes_of(memory.backend, memory.store.current_revision(), 1);
  const bool looks_up = source.has("lookup") && !written.empty();
  const auto looks = tree.looks_of_stab(looks_up ? written.front().key.view() : BytesView());
  Diagram out;
  tree.draw([&](const auto& entry, const auto& place) {
    out.resize(std::max(out.size(), place.depth + 1), {.grid = "tree"});
    DiagramCell cell{.text = range_label(entry.range),
                     .detail = "max " + range_end_label(place.largest_end, {}),
                     .column = place.order,
                     .id = text("range {}", place.order)};
    if (place.parent) cell.parents = {text("range {}", *place.parent)};
    const auto look =
        std::ranges::find_if(looks, [&](const auto& one) { return one.order == place.order; });
    if (looks_up && look == looks.end()) {
      cell.tone = DiagramCell::Tone::Absent;
      cell.is_tentative = true;
    } else if (looks_up) {
      cell.tone = look->hit ? DiagramCell::Tone::Safe : DiagramCell::Tone::Plain;
      cell.is_strong = true;
    }
    out[place.depth].cells.push_back(std::move(cell));
  });
  if (out.empty()) return out;
  out.front().label =
      looks_up ? text("Who watches {}?", bytes_text(written.front().key)) : "Watched ranges";
  if (looks_up) out.front().detail = text("{} of {} nodes visited", looks.size(), tree.size());
  return out;
}

Diagram lease_bands(const BandSource& source) {
  const trace::LeaseNames names(source.world());
  Diagram out;
  for (const std::uint32_t no : source.members()) {
    const server::Member& member = source.world().member(no);
    DiagramBand band = band_of_stopped(text("n{}'s leases", no), member);
    if (member.up()) {
      band.detail = role_label(member);
      band.cells.front().text = "no lease";
      if (!member.running().lessor.leases().empty()) band.cells.clear();
      for (const auto& [id, lease] : member.running().lessor.leases()) {
        DiagramCell& cell =
            band.cells.emplace_back(DiagramCell{.text = names.name_of(id) + ": no timer"});
        if (!lease.expiry) continue;
        const std::int64_t left =
            std::max<std::int64_t>(*lease.expiry - source.world().clock_of(no), 0);
        const std::int64_t seconds = (left + lease::kSecond / 2) / lease::kSecond;
        cell.text = text("{}: {} s left", names.name_of(id), seconds);
        cell.share = static_cast<double>(seconds) / static_cast<double>(lease.ttl);
      }
    }
    out.push_back(std::move(band));
  }
  return out;
}

Diagram lock_bands(const BandSource& source) {
  Diagram out;
  const server::VolatileState* memory = sim::find_furthest(source.world());
  for (const auto& [no, client] : source.world().clients()) {
    for (const auto& [number, program] : client->programs()) {
      const auto* hold = get_if<client::LockHold>(&program.work);
      if (hold == nullptr || memory == nullptr) continue;
      const bool has_key =
          memory->store.index().find(hold->key, memory->store.current_revision()).has_value();
      const bool holds = hold->phase == client::LockHold::Phase::Held && !program.over;
      out.push_back(
          {.label = text("Client c{}", no),
           .detail = program.paused ? "paused" : "",
           .cells = {{.text = holds ? "I hold the lock" : "I wait",
                      .detail = "it believes",
                      .is_strong = holds},
                     {.text = text("token {}", hold->revision), .detail = "its key's revision"},
                     {.text = has_key ? "its key exists" : "its key is gone",
                      .detail = "in etcd",
                      .tone = has_key ? DiagramCell::Tone::Plain : DiagramCell::Tone::Absent}}});
    }
  }
  return out;
}

}  // namespace orrery::scene
