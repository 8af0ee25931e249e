#include "trace/fact_record.h"

#include <algorithm>
#include <array>
#include <ranges>

#include "base/strings/split.h"
#include "narration/evidence.h"
#include "narration/fact.h"
#include "narration/watcher_owners.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"

namespace orrery::trace {
namespace {

// A fact about a longer batch is known only by this many of its entries or events.
constexpr std::size_t kMaxRequestsOfAFact = 256;

// These happen to the whole cluster, on whichever member leads or applies first.
constexpr auto kClusterWideKinds = std::to_array<std::string_view>(
    {"committed", "lease-begins", "lease-over", "lease-renewed", "lease-run-out"});

std::string places_of_fact(const narration::Fact& fact, bool has_request) {
  const bool is_of_client = fact.at.kind == server::Address::Kind::Client;
  if ((is_of_client && has_request) || std::ranges::contains(kClusterWideKinds, fact.id.kind))
    return {};
  const narration::Operand* other = fact.find("m");
  const bool has_peer = other != nullptr && other->text.starts_with('n') && !is_of_client;
  return has_peer ? fact.id.subject + " " + other->text : fact.id.subject;
}

std::optional<narration::NamedItem> watcher_of_fact(const narration::StepScene& scene,
                                                    const narration::Fact& fact) {
  if (const narration::Operand* key = fact.find("watcher"))
    return narration::NamedItem{.member = scene.member, .text = key->text};
  if (!scene.on_lane(server::LaneKind::StreamSend) &&
      scene.arrived<server::WatchAnswer>() == nullptr)
    return std::nullopt;
  const narration::Evidence all =
      narration::evidence_of_step(scene.before, scene.action, scene.after);
  const narration::NamedItem* item = all.find(narration::NamedItem::Kind::Watcher);
  return item == nullptr ? std::nullopt : std::optional(*item);
}

// The batch that the step has put into the channel of a watch stream, or has taken from it.
const watch::WatchBatch* moved_watch_batch(const narration::StepScene& scene) {
  if (!scene.runs()) return nullptr;
  for (const auto& [id, is] : scene.is->watches.streams()) {
    const watch::WatchStream* was = scene.was->watches.streams().find(id);
    if (was == nullptr || was->events.used() == is.events.used()) continue;
    return is.events.used() > was->events.used() ? &is.events.queue().back()
                                                 : &was->events.queue().front();
  }
  return nullptr;
}

// The entries that the step has appended, committed or heard of, as the index before the first, and the last one.
std::pair<Index, Index> entries_moved_in(const narration::StepScene& scene) {
  const raft::Log& was = scene.was->raft.log();
  const raft::Log& is = scene.is->raft.log();
  if (is.last_index() > was.last_index()) return {was.last_index(), is.last_index()};
  if (is.committed() > was.committed()) return {was.committed(), is.committed()};
  const raftpb::Message* reply = scene.arrived(raftpb::MessageType::AppResp);
  if (reply == nullptr || reply->index == Index(0)) return {};
  return {Index(reply->index.value() - 1), reply->index};
}

// The log learns whose request this is only when the stream's goroutine takes it.
RequestNumber watch_asked_for(const narration::StepScene& scene, const RequestLog& log) {
  const auto* call = scene.arrived<server::WatchCall>();
  const auto* create = call == nullptr ? nullptr : get_if<rpc::WatchCreateRequest>(&call->request);
  if (create == nullptr) return 0;
  const KeyRange keys{create->key, create->range_end};
  for (const TracedRequest& one : log.all() | std::views::reverse) {
    if (one.is_watch && one.client == scene.message->from.no &&
        std::ranges::contains(one.keys, keys))
      return one.no;
  }
  return 0;
}

void add_new_request(RequestNumber no, std::vector<RequestNumber>& out) {
  if (no != 0 && !std::ranges::contains(out, no)) out.push_back(no);
}

}  // namespace

void FactRecord::keep_if_of(sim::Timeline& timeline) {
  const bool fits = world_ && facts_.size() <= timeline.branches()[timeline.branch()].length() &&
                    timeline.world_at(facts_.size()).digest() == world_->digest();
  if (fits) return;
  *this = {};
  world_ = timeline.world_at(0);
  requests_ = RequestLog(*world_);
}

void FactRecord::reach(const sim::Timeline& timeline, std::size_t position) {
  while (facts_.size() < position) {
    const sim::World before = *world_;
    const sim::Action action = timeline.action_before(facts_.size() + 1);
    sim::walk_on(timeline, facts_.size(), *world_);
    facts_.push_back(fact_in(narration::StepScene(before, action, *world_)));
  }
}

RequestNumber FactRecord::writer_of(std::int64_t revision) const {
  const auto early = early_writers_.find(revision);
  return early != early_writers_.end() ? early->second : requests_.of_revision(revision);
}

RequestNumber FactRecord::watch_of(const sim::World& world, std::uint32_t member,
                                   std::string_view watcher) const {
  const std::size_t slash = watcher.find('/');
  if (sim::find_running(world, member) == nullptr || slash == std::string_view::npos) return 0;
  const narration::WatcherOwner owner =
      narration::WatcherOwners(world, member)
          .find({watch::StreamId(leading_number(watcher.substr(1))),
                 leading_number<watch::WatchId>(watcher.substr(slash + 1))});
  if (owner.watch == nullptr) return 0;
  for (const auto& [number, watch] : sim::find_client(world, owner.client)->watches()) {
    if (&watch == owner.watch) return requests_.of_watch(owner.client, number);
  }
  return 0;
}

// The oldest comes first, because a catch-up ends with whatever is newest.
std::vector<RequestNumber> FactRecord::writers_of_events(const narration::StepScene& scene) const {
  std::vector<RequestNumber> out;
  const auto add = [&](const auto& events) {
    for (std::size_t i = 0; i < std::min(events.size(), kMaxRequestsOfAFact); ++i)
      add_new_request(writer_of(events[i].kv.mod_revision), out);
  };
  if (const auto* answer = scene.arrived<server::WatchAnswer>()) add(answer->response.events);
  if (const watch::WatchBatch* batch = moved_watch_batch(scene)) add(*batch->events);
  return out;
}

// The newest comes first, because it is the one that has set the batch off.
std::vector<RequestNumber> FactRecord::owners_of_entries(const narration::StepScene& scene) const {
  std::vector<RequestNumber> out;
  if (!scene.runs()) return out;
  const auto add = [&](const auto& entries) {
    for (std::size_t i = entries.size(); i > 0 && out.size() < kMaxRequestsOfAFact; --i)
      add_new_request(requests_.of_entry(entries[i - 1].index, entries[i - 1].term), out);
  };
  if (scene.on_lane(server::LaneKind::Raft)) {
    const bool takes_one = scene.was->raft_lane.phase == server::RaftLane::Phase::TakeReady;
    const raft::Ready& ready = *(takes_one ? scene.is : scene.was)->raft_lane.ready;
    add(ready.entries);
    add(ready.committed_entries);
    return out;
  }
  const auto [before, last] = entries_moved_in(scene);
  for (std::uint64_t at = last.value();
       at > before.value() && last.value() - at < kMaxRequestsOfAFact; --at) {
    add_new_request(requests_.of_entry(Index(at), scene.is->raft.log().term_or_zero(Index(at))),
                    out);
  }
  if (const raftpb::Message* append = scene.arrived(raftpb::MessageType::App)) add(append->entries);
  return out;
}

RecordedFact FactRecord::fact_in(const narration::StepScene& scene) {
  const std::size_t step = facts_.size() + 1;
  const RequestNumber concerned = requests_.observe(scene, step);
  const bool applies = scene.runs_on(server::LaneKind::Apply);
  if (applies && concerned != 0 && !scene.is->apply.cursor.txn.changes.empty())
    early_writers_.try_emplace(scene.is->apply.cursor.txn.revision(), concerned);
  const narration::Fact fact = narration::fact_of_step(scene, step);
  RecordedFact out{.kind = fact.id.kind.empty() ? "step" : fact.id.kind};
  out.watch = watch_asked_for(scene, requests_);
  if (const auto watcher = watcher_of_fact(scene, fact))
    out.watch = watch_of(scene.after, watcher->member, watcher->text);
  if (out.watch != 0) {
    out.requests = writers_of_events(scene);
  } else {
    if (!applies) out.requests = owners_of_entries(scene);
    add_new_request(concerned, out.requests);
  }
  out.places = places_of_fact(fact, out.watch != 0 || !out.requests.empty());
  return out;
}

}  // namespace orrery::trace
