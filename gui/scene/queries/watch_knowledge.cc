#include "gui/scene/queries/watch_knowledge.h"

#include <algorithm>
#include <set>

#include "base/text.h"
#include "gui/scene/queries/entry_effects.h"
#include "narration/list_format.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

// A frame must not take longer as the run grows.
constexpr std::size_t kRememberedCalls = 16;
constexpr std::int64_t kSearchedGap = 64;      // revisions
constexpr std::size_t kKeysOfAGapWrite = 128;  // etcd's default limit on a transaction
constexpr std::size_t kNamedMissedWrites = 3;

struct ClientMemory {
  std::int64_t read = 0;
  Interval range = {};                  // of that read
  std::set<std::int64_t> written = {};  // by the client itself
};

ClientMemory memory_of_calls(const client::Client& client, const Interval& watched) {
  ClientMemory out;
  const auto& calls = client.calls();
  for (auto at = calls.nth(calls.size() - std::min(calls.size(), kRememberedCalls));
       at != calls.end(); ++at) {
    const client::Call& call = at->second;
    if (!call.answer || call.answer->error) continue;
    const rpc::Response& response = call.answer->response;
    if (const auto* put = get_if<rpc::PutResponse>(&response))
      out.written.insert(put->header.revision);
    if (const auto* txn = get_if<rpc::TxnResponse>(&response))
      out.written.insert(txn->header.revision);
    if (const auto* del = get_if<rpc::DeleteRangeResponse>(&response))
      out.written.insert(del->header.revision);
    const auto* request = get_if<rpc::RangeRequest>(&call.request);
    const auto* found = get_if<rpc::RangeResponse>(&response);
    if (request == nullptr || found == nullptr) continue;
    const Interval range = interval_of(request->key, request->range_end);
    if (!before_end(range.begin, watched.end) || !before_end(watched.begin, range.end)) continue;
    out.read = request->revision > 0 ? request->revision : found->header.revision;
    out.range = range;
  }
  return out;
}

std::int64_t first_revision_of(const client::Watch& watch) {
  if (watch.responses.empty() || !watch.responses.front().created ||
      watch.responses.front().canceled)
    return 0;
  return watch.request.start_revision > 0 ? watch.request.start_revision
                                          : watch.responses.front().header.revision + 1;
}

// Another watch of the client may have had the write, or may still get it.
bool is_watched_otherwise(const client::Client& client, const mvccpb::KeyValue& write) {
  for (const auto& [number, watch] : client.watches()) {
    const std::int64_t first = first_revision_of(watch);
    if (first == 0 || first > write.mod_revision ||
        !interval_of(watch.request.key, watch.request.range_end).holds(write.key))
      continue;
    if (watch.state != client::Watch::State::Canceled || has_received(watch, write.mod_revision))
      return true;
  }
  return false;
}

}  // namespace

WatchKnowledge knowledge_of(const sim::World& world, std::uint32_t client,
                            const client::Watch& watch) {
  const client::Client& owner = *sim::find_client(world, client);
  const Interval watched = interval_of(watch.request.key, watch.request.range_end);
  const ClientMemory calls = memory_of_calls(owner, watched);
  WatchKnowledge out{.client = client, .read = calls.read, .began = first_revision_of(watch)};
  const server::VolatileState* member = sim::find_running(world, watch.via);
  if (out.read == 0 || member == nullptr) return out;
  const auto is_missed = [&](const mvccpb::KeyValue& write) {
    return watched.holds(write.key) && calls.range.holds(write.key) &&
           !is_watched_otherwise(owner, write);
  };
  for (std::int64_t at = out.read + 1; at < std::min(out.began, out.read + kSearchedGap); ++at) {
    if (!calls.written.contains(at) &&
        std::ranges::any_of(changes_of(member->backend, at, kKeysOfAGapWrite), is_missed))
      out.missed.push_back(at);
  }
  return out;
}

std::string describe_missed_writes(const WatchKnowledge& knowledge) {
  if (knowledge.missed.empty()) return {};
  std::vector<std::string> numbers;
  for (const std::int64_t revision : knowledge.missed) {
    if (numbers.size() < kNamedMissedWrites) numbers.push_back(std::to_string(revision));
  }
  if (knowledge.missed.size() > numbers.size()) numbers.emplace_back("more");
  return text("c{} never sees revision{} {}, which came after its get and before its watch.",
              knowledge.client, numbers.size() == 1 ? "" : "s", narration::format_list(numbers));
}

std::string advise_on_missed_writes(const WatchKnowledge& knowledge) {
  if (knowledge.missed.empty()) return {};
  return text("A watch from revision {} would miss nothing.", knowledge.read + 1);
}

WatchKnowledge new_missed_writes(const sim::World& before, const sim::World& after) {
  const client::Client none;
  WatchKnowledge out;
  for (const auto& [no, client] : after.clients()) {
    const client::Client* was = sim::find_client(before, no);
    if (client->calls().empty()) continue;
    difference((was == nullptr ? none : *was).watches(), client->watches(),
               [&](std::uint64_t, const client::Watch* old, const client::Watch* watch) {
                 const bool is_new = watch != nullptr && (old == nullptr || old->responses.empty());
                 if (is_new && out.missed.empty()) out = knowledge_of(after, no, *watch);
               });
  }
  return out;
}

// Responses without events lie between the others, so the search steps back to one that has some.
bool has_received(const client::Watch& watch, std::int64_t revision) {
  const auto revision_of = [](const mvccpb::Event& event) { return event.kv.mod_revision; };
  const Sequence<rpc::WatchResponse>& all = watch.responses;
  for (std::size_t low = 0, high = all.size(); low < high;) {
    const std::size_t middle = (low + high) / 2;
    std::size_t at = middle;
    while (at > low && all[at].events.empty()) --at;
    const auto& events = all[at].events;
    if (std::ranges::contains(events, revision, revision_of)) return true;
    if (!events.empty() && revision_of(events.back()) > revision) {
      high = at;
    } else {
      low = middle + 1;
    }
  }
  return false;
}

std::vector<std::int64_t> held_revisions(const server::VolatileState& memory,
                                         watch::WatcherKey who) {
  std::set<std::int64_t> out;
  const auto add = [&](const watch::VictimBatch& batch) {
    const watch::VictimEntry* held = batch.find(who);
    if (held == nullptr) return;
    for (const mvccpb::Event& event : *held->events) out.insert(event.kv.mod_revision);
  };
  const watch::VictimRound& round = memory.victims.round;
  for (const watch::VictimBatch& batch : memory.watches.victims()) add(batch);
  for (const watch::VictimBatch& batch : round.later) add(batch);
  add(round.to_try);
  add(round.failed);
  return {out.begin(), out.end()};
}

}  // namespace orrery::scene
