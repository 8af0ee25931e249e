// Follows a member's compacted history, its backend file and its quota back to the requests and settings behind them.
#include <algorithm>

#include "base/strings/plural.h"
#include "narration/key_and_entry_format.h"
#include "trace/request_text.h"
#include "why/question/follow.h"

namespace orrery::explain {
namespace {

constexpr std::uint64_t kBytesInKib = 1024;

const server::VolatileState& memory_then(Slice& slice, std::uint32_t member, std::size_t position) {
  return slice.world_at(position).member(member).running();
}

// "2 h", "100 revisions". Empty if auto-compaction is off.
std::string retention_of(const sim::World& world, std::uint32_t member) {
  const server::CompactionSettings& settings = world.settings_of(member).compaction;
  if (settings.every != Nanos(0)) return narration::time_text(settings.every);
  if (settings.keep_revisions == 0) return {};
  return count_text(static_cast<std::uint64_t>(settings.keep_revisions), "revision");
}

void add_auto_compaction(Slice& slice, std::size_t position) {
  const sim::World& world = slice.world_at(position);
  const std::uint32_t leader = sim::leader_number(world);
  if (const std::string retention = leader == 0 ? "" : retention_of(world, leader);
      !retention.empty()) {
    slice.add_state("auto-on", position, {leader}, {{"retention", retention}}).decides();
    const Nanos due(world.member(leader).running().compactor.next - world.clock_of(leader));
    if (world.settings_of(leader).compaction.every != Nanos(0)) {
      slice.add_state("auto-by-period", position, {leader}).decides();
    } else if (due > Nanos(0)) {
      slice.add_state("auto-by-revision", position, {leader}, {{"time", due}}).decides();
      add_clock_pace(slice, leader, position);
    }
    return;
  }
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (retention_of(world, no).empty()) continue;
    slice.add_state("auto-on-follower", position, {no}).decides();
    return;
  }
  slice.add_state("auto-off", position, {}).decides();
}

bool is_defragmentation(const rpc::Request& request) {
  return trace::message_in<rpc::DefragmentRequest, rpc::MaintenanceRequest>(request) != nullptr;
}

// A defragmentation is not replicated. Returns the position after the member's last one, or 0.
std::size_t follow_defragmentation(Slice& slice, std::uint32_t member) {
  const FoundCall own = last_call(slice.world(), [&](const client::Call& call) {
    return is_defragmentation(call.request) && call.answer && !call.answer->error &&
           (call.via == member ||
            std::ranges::contains(call.parts, member, &client::CallPart::via));
  });
  const FoundCall any = last_success(slice.world(), is_defragmentation);
  if (any && any.call != own.call) {
    slice
        .add("defragmented-other", slice.position_at(*any.call->returned), {any.call->via},
             {add_sending(slice, any)})
        .as(own ? SlicedFact::Part::Remark : SlicedFact::Part::Reason);
  }
  if (!own) return 0;
  const std::size_t done = slice.position_at(*own.call->returned);
  const server::VolatileState* before =
      sim::find_running(slice.world_at(slice.step_of_call(own.client, own.number, done)), member);
  const server::VolatileState* after = sim::find_running(slice.world_at(done), member);
  if (before == nullptr || after == nullptr) return 0;
  slice
      .add("defragmented", done, {member},
           {add_sending(slice, own),
            {"before", before->backend.size() / kBytesInKib},
            {"kib", after->backend.size() / kBytesInKib}})
      .as(after->backend.size() == memory_then(slice, member, slice.position()).backend.size()
              ? SlicedFact::Part::Reason
              : SlicedFact::Part::Row);
  return done;
}

// The request for which the alarm of this step was raised: the first that was refused since the last `alarm disarm`.
FoundCall call_that_raised(Slice& slice, std::size_t step) {
  const sim::World& then = slice.world_at(step);
  const FoundCall disarm = last_success(then, [](const rpc::Request& request) {
    const auto* alarm = trace::message_in<rpc::AlarmRequest, rpc::MaintenanceRequest>(request);
    return alarm != nullptr && alarm->action == rpc::AlarmAction::Deactivate;
  });
  FoundCall out;
  for (const auto& [no, client] : slice.world().clients()) {
    for (const auto& [number, call] : client->calls()) {
      const bool is_refused =
          call.answer && call.answer->error && call.answer->error->code == Errc::NoSpace;
      if (is_refused && call.invoked <= then.now() && (!out || call.invoked < out.call->invoked) &&
          (!disarm || call.invoked >= *disarm.call->returned))
        out = {no, number, &call};
    }
  }
  return out;
}

// A restart with a larger quota can come between the request for the alarm and its entry.
std::int64_t quota_behind(Slice& slice, std::uint32_t no, const LoggedWrite& alarm) {
  bool is_awaited = false;
  if (const server::VolatileState* memory = sim::find_running(slice.world_at(alarm.step - 1), no)) {
    for (const auto& [number, handler] : memory->handlers)
      is_awaited = is_awaited || (handler.is_own() && handler.request == alarm.request);
  }
  const std::size_t stop = trace::last_stop(slice.run(), alarm.step);
  return slice.world_at(stop != 0 && !is_awaited ? stop : alarm.step)
      .settings_of(no)
      .store.quota_bytes;
}

void follow_lack_of_room(Slice& slice, std::uint32_t member, std::size_t position) {
  const std::int64_t quota = slice.world_at(position).settings_of(member).store.quota_bytes;
  if (std::cmp_greater_equal(2 * memory_then(slice, member, position).backend.size(), quota))
    return follow_file_contents(slice, member, position);
  slice.add_state("quota-counts-request", position, {member}).decides();
}

}  // namespace

void follow_compaction(Slice& slice, std::uint32_t member, std::size_t position) {
  const std::int64_t revision = memory_then(slice, member, position).store.compact_revision();
  if (revision <= 0) return;
  const auto has_it = [&](const server::VolatileState& memory) {
    return memory.store.compact_revision() >= revision;
  };
  const LoggedWrite write = write_of_state(slice, position, has_it);
  if (!write.request) {
    follow_write(slice, write).decides();
    return;
  }
  const sim::World& then = slice.world_at(write.step);
  const std::uint32_t leader = sim::leader_number(then);
  const std::string retention = retention_of(then, leader != 0 ? leader : member);
  if (write.client == 0 && !retention.empty()) {
    slice
        .add("auto-compacted", write.step, {write.member},
             {{"revision", revision}, {"retention", retention}})
        .decides();
    return;
  }
  slice.note_cause(FoundCause::ClientCompaction);
  // Another member may have applied it first.
  const LoggedWrite own = write_of_step(slice, slice.since_on(member, position, has_it));
  const LoggedWrite& shown = own.request == write.request ? own : write;
  slice
      .add("compacted", shown.step, {shown.member},
           {add_sending(slice, write, LinkRole::Trigger), {"revision", revision}})
      .decides();
}

void follow_missing_compaction(Slice& slice, std::uint32_t member) {
  const FoundCall asked = last_call(slice.world(), [](const client::Call& call) {
    return holds_alternative<rpc::CompactionRequest>(call.request);
  });
  if (const auto failed = trace_failure(slice, asked)) return follow_other_failure(slice, *failed);
  if (sim::find_furthest(slice.world())->store.compact_revision() > 0)
    return follow_lag(slice, member, slice.position());
  slice.add_state("no-compaction", slice.position(), {}).decides();
  add_auto_compaction(slice, slice.position());
}

void follow_file_contents(Slice& slice, std::uint32_t member, std::size_t position) {
  const server::VolatileState& memory = memory_then(slice, member, position);
  const std::uint64_t size = memory.backend.size();
  const backend::FreeList& pages = memory.backend.free_list();
  const std::uint64_t free = (pages.free_count() + pages.pending_count()) * backend::kPageSize;
  std::uint64_t live = 0;
  std::uint64_t obsolete = 0;  // old versions and tombstones
  for (const auto& [key, index] : memory.store.index().keys()) {
    // The index is ahead of the store's revision during a write.
    live += index.find(memory.store.current_revision()) ? 1U : 0U;
    obsolete += index.revision_count() - (index.is_alive() ? 1U : 0U);
  }
  const bool is_compacted = memory.store.compact_revision() > 0;
  const bool has_history = obsolete > live / 4;
  if (free * 2 >= size ? is_compacted || !has_history
                       : is_compacted && !has_history && free * 4 >= size) {
    // `endpoint status` counts only the pages that were free at the last commit.
    const bool is_reported = free == size - memory.backend.size_in_use();
    slice
        .add_state(is_reported ? KindName("file-free") : KindName("file-freed"), position, {member},
                   {{"free", free / kBytesInKib}, {"kib", size / kBytesInKib}})
        .decides();
    return;
  }
  slice
      .add_state(has_history ? KindName("file-history") : KindName("file-live"), position, {member},
                 {{"count", has_history ? obsolete : live}})
      .decides();
  if (has_history) add_auto_compaction(slice, position);
  const FoundCall last = last_call(slice.world_at(position), [](const client::Call& call) {
    return acknowledged_revision(call) != 0;
  });
  if (last) add_sending(slice, last);
}

void follow_file_size(Slice& slice, std::uint32_t member) {
  const std::size_t now = slice.position();
  const std::size_t defragmented = follow_defragmentation(slice, member);
  const std::int64_t revision = memory_then(slice, member, now).store.compact_revision();
  const std::uint64_t size = memory_then(slice, member, now).backend.size();
  const auto has_begun = [&](const server::VolatileState& memory) {
    return memory.store.compact_revision() >= revision;
  };
  const std::size_t began = revision <= 0 ? 0 : slice.since_on(member, now, has_begun);
  const server::VolatileState* before =
      began == 0 ? nullptr : sim::find_running(slice.world_at(began - 1), member);
  if (before != nullptr && began > defragmented && before->backend.size() < size) {
    const std::size_t finished =
        slice.since_on(member, now, [&](const server::VolatileState& memory) {
          return has_begun(memory) && memory.compact.jobs.empty() &&
                 memory.store.is_compaction_finished(memory.backend);
        });
    if (finished == 0 || memory_then(slice, member, finished).backend.size() == size) {
      const std::size_t grew = slice.since_after(
          began - 1, now, trace::of_member(member, [&](const server::VolatileState& then) {
            return then.backend.size() == size;
          }));
      slice
          .add("file-grew", grew, {member},
               {{"before", before->backend.size() / kBytesInKib}, {"kib", size / kBytesInKib}})
          .decides();
    }
  }
  follow_file_contents(slice, member, now);
  follow_compaction(slice, member, now);
  if (const std::int64_t quota = slice.world().settings_of(member).store.quota_bytes;
      quota > 0 && std::cmp_greater(size, quota))
    slice.add_state("over-quota", now, {member}, {{"quota", quota}}).remarks();
}

void follow_no_space(Slice& slice, std::uint32_t member, std::size_t position) {
  const sim::World& world = slice.world_at(position);
  const std::vector<rpc::AlarmMember> alarms =
      world.member(member).running().alarms.list(rpc::AlarmType::NoSpace);
  if (alarms.empty()) return follow_lack_of_room(slice, member, position);
  const std::uint32_t no = world.number_of(alarms.front().member_id);
  const LoggedWrite raised =
      write_of_state(slice, position, [](const server::VolatileState& memory) {
        return memory.alarms.any(rpc::AlarmType::NoSpace);
      });
  const server::VolatileState* memory = sim::find_running(world, no);
  if (memory == nullptr || !raised.request) return;
  const std::int64_t quota = quota_behind(slice, no, raised);
  const server::VolatileState* then = sim::find_running(slice.world_at(raised.step), no);
  if (then != nullptr && std::cmp_greater_equal(then->backend.size(), quota)) {
    slice.add("quota-reached", raised.step, {no}, {{"quota", quota}}).remarks();
  } else {
    const FoundCall call = call_that_raised(slice, raised.step);
    slice
        .add("quota-at-risk", raised.step, {no},
             {call ? add_sending(slice, call) : narration::Operand("write", "a request"),
              {"quota", quota}})
        .remarks();
  }
  const std::int64_t allowed = world.settings_of(no).store.quota_bytes;
  const bool has_changed =
      allowed != quota || (then != nullptr && memory->backend.size() < then->backend.size());
  if (!has_changed || (allowed >= 0 && std::cmp_greater_equal(memory->backend.size(), allowed)))
    return follow_lack_of_room(slice, no, position);
  slice.add_state("quota-fits", position, {no}).remarks();
}

}  // namespace orrery::explain
