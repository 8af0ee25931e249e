#include "gui/scene/queries/acknowledged_writes.h"

#include <algorithm>
#include <optional>

#include "gui/scene/queries/entry_message_lookup.h"
#include "sim/invariants/acknowledged_writes.h"

namespace orrery::scene {
namespace {

using server::VolatileState;

constexpr std::int64_t kSearched = 2'000;   // revisions
constexpr std::size_t kCheckedCalls = 16;   // of each client, the newest
constexpr std::size_t kCheckedWrites = 16;  // of all those, the newest

// Unlike newest_writes(), this does not read the whole history of every client.
std::vector<AcknowledgedWriteStatus> recent_acknowledged_writes(const sim::World& world) {
  std::vector<AcknowledgedWriteStatus> out;
  for (const auto& [no, client] : world.clients()) {
    const auto& calls = client->calls();
    auto at = calls.nth(calls.size() - std::min(calls.size(), kCheckedCalls));
    for (; at != calls.end(); ++at) {
      const client::Call& call = at->second;
      if (!call.answer || call.answer->error) continue;
      for (auto& event : invariants::events_implied_by(call.request, call.answer->response)) {
        out.push_back({std::move(event), call.via, no});
      }
    }
  }
  std::ranges::stable_sort(out, std::ranges::greater(), [](const AcknowledgedWriteStatus& one) {
    return one.event.kv.mod_revision;
  });
  out.resize(std::min(out.size(), kCheckedWrites));
  return out;
}

bool is_same(const mvccpb::Event& one, const mvccpb::Event& other) {
  return one.type == other.type && one.kv.key == other.kv.key && one.kv.value == other.kv.value;
}

std::vector<mvccpb::Event> events_between(const VolatileState& memory, std::int64_t from,
                                          std::int64_t end) {
  const auto events = memory.store.events_in(memory.backend, from, end);
  return events ? *events : std::vector<mvccpb::Event>{};
}

// This member has applied at least as far as the one that acknowledged the write, so it is not merely lagging.
bool is_refused(const sim::World& world, const VolatileState& memory, std::uint32_t via) {
  const VolatileState* answered = sim::find_running(world, via);
  return answered != nullptr && memory.applied >= answered->applied;
}

std::optional<std::int64_t> elsewhere(const VolatileState& memory, const mvccpb::Event& event) {
  const std::int64_t last = memory.store.current_revision();
  const std::int64_t first = std::max<std::int64_t>(memory.store.compact_revision(), 1);
  if (last - first > kSearched) return std::nullopt;
  for (const mvccpb::Event& one : events_between(memory, first, last + 1)) {
    if (is_same(one, event)) return one.kv.mod_revision;
  }
  return std::nullopt;
}

// Whether the write is still the key's current value, so that compaction cannot have removed it.
bool is_live(const VolatileState& memory, const AcknowledgedWriteStatus& write) {
  const mvccpb::KeyValue& kv = write.event.kv;
  const auto found = memory.store.find(memory.backend, backend::View::Read, kv.key.view(),
                                       memory.store.compact_revision());
  return found && found->has_value() && (*found)->mod_revision == kv.mod_revision;
}

KeptAt absent(const sim::World& world, const VolatileState& memory,
              const AcknowledgedWriteStatus& write) {
  if (const auto at = elsewhere(memory, write.event)) return {WriteState::OtherRevision, *at};
  const bool behind = write.event.kv.mod_revision > memory.store.current_revision();
  if (behind && !is_refused(world, memory, write.via)) return {WriteState::NotYet};
  return {WriteState::Missing};
}

}  // namespace

std::vector<AcknowledgedWriteStatus> newest_writes(const sim::World& world,
                                                   std::size_t max_writes) {
  std::vector<AcknowledgedWriteStatus> out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      if (!call.answer || call.answer->error) continue;
      for (auto& event : invariants::events_implied_by(call.request, call.answer->response)) {
        out.push_back({std::move(event), call.via, no});
      }
    }
  }
  std::ranges::stable_sort(
      out, {}, [](const AcknowledgedWriteStatus& one) { return one.event.kv.mod_revision; });
  if (out.size() > max_writes)
    out.erase(out.begin(), out.end() - static_cast<std::ptrdiff_t>(max_writes));
  return out;
}

KeptAt find_write(const sim::World& world, std::uint32_t member,
                  const AcknowledgedWriteStatus& write) {
  if (!world.member(member).up()) return {WriteState::Down};
  const VolatileState& memory = world.member(member).running();
  const std::int64_t at = write.event.kv.mod_revision;
  if (at > memory.store.current_revision()) return absent(world, memory, write);
  if (at < memory.store.compact_revision())
    return {is_live(memory, write) ? WriteState::There : WriteState::Compacted};
  for (const mvccpb::Event& one : events_between(memory, at, at + 1)) {
    if (is_same(one, write.event)) return {WriteState::There};
  }
  return absent(world, memory, write);
}

std::vector<AcknowledgedWriteStatus> lost_writes(const sim::World& world, std::uint32_t member) {
  const VolatileState& memory = world.member(member).running();
  std::vector<AcknowledgedWriteStatus> out = recent_acknowledged_writes(world);
  std::erase_if(out, [&](const AcknowledgedWriteStatus& write) {
    const bool is_ahead = write.event.kv.mod_revision > memory.store.current_revision();
    return (is_ahead && !is_refused(world, memory, write.via)) ||
           find_write(world, member, write).kept != WriteState::Missing;
  });
  return out;
}

bool every_write_is_kept(const sim::World& world) {
  const std::vector<AcknowledgedWriteStatus> writes =
      newest_writes(world, static_cast<std::size_t>(kSearched));
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const bool lost = std::ranges::any_of(writes, [&](const AcknowledgedWriteStatus& write) {
      const WriteState kept = find_write(world, no, write).kept;
      return kept == WriteState::Missing || kept == WriteState::NotYet;
    });
    if (lost) return false;
  }
  return true;
}

}  // namespace orrery::scene
