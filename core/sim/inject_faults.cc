// Performs the actions that inject lasting faults into a member or a link.
#include <algorithm>
#include <optional>

#include "base/overloaded.h"
#include "base/switches/corrections.h"
#include "base/text.h"
#include "server/simulator/crash_points.h"
#include "sim/external_node/dispatch.h"
#include "sim/waiting_proposals.h"
#include "sim/world.h"

namespace orrery::sim {
namespace {

Result<void> check_fault_duration(Nanos duration, Nanos least = {}) {
  if (duration >= least && duration <= server::kLongestFault) return {};
  return fail(Errc::InvalidArgument,
              "the fault's delay or clock offset is out of range; the longest is 8760h (one year)");
}

Result<void> check_flip(const server::Member& member, const FlipBit& flip) {
  if (flip.bit > 7) {
    return fail(Errc::InvalidArgument,
                "cannot flip that bit: the bits of a byte are numbered 0 to 7");
  }
  const disk::File* file = member.disk().find_file(flip.path);
  if (file == nullptr) {
    return fail(Errc::NotFound,
                text("n{} has no file {} in its data directory", member.no(), quoted(flip.path)));
  }
  if (flip.offset < file->durable().size()) return {};
  return fail(Errc::InvalidArgument,
              text("{} has only {} bytes on disk, so offset {} is beyond its end", flip.path,
                   file->durable().size(), flip.offset));
}

Result<void> check_truncation(const server::Member& member, const TruncateFile& cut) {
  if (member.up()) {
    return fail(
        Errc::InvalidState,
        text("cannot truncate a file of n{} while it runs; stop or crash it first", member.no()));
  }
  const disk::File* file = member.disk().find_file(cut.path);
  if (file == nullptr) {
    return fail(Errc::NotFound,
                text("n{} has no file {} in its data directory", member.no(), quoted(cut.path)));
  }
  if (cut.size < file->size()) return {};
  return fail(Errc::InvalidArgument, text("{} has {} bytes, so it cannot be truncated to {}",
                                          cut.path, file->size(), cut.size));
}

Result<void> check_stop(const server::Member& member) {
  if (!member.up()) return fail(Errc::InvalidState, text("n{} is already down", member.no()));
  if (member.faults().paused) {
    return fail(
        Errc::InvalidState,
        text("n{} is paused and cannot handle SIGTERM until `thaw` resumes it", member.no()));
  }
  if (!member.faults().stops_by) return {};
  return fail(Errc::InvalidState, text("n{} is already shutting down", member.no()));
}

Result<void> check_pause(const server::Member& member, bool pauses) {
  if (!member.up()) {
    return fail(Errc::InvalidState,
                text("n{} is down, so it has no process to pause or resume; restart it first",
                     member.no()));
  }
  if (member.faults().paused != pauses) return {};
  return fail(Errc::InvalidState,
              text("n{} is {} paused", member.no(), pauses ? "already" : "not"));
}

Result<void> check_member_fault(const server::Member& member, const MemberFaultKind& what) {
  if (!member.plan().program.empty()) {
    return fail(Errc::Unsupported,
                text("n{} is an external node, which supports crashes and network "
                     "faults but not disk, process or wall-clock faults",
                     member.no()));
  }
  return visit(
      Overloaded{[](const SlowDisk& a) { return check_fault_duration(a.fsync); },
                 [](const SetWallClock& a) {
                   return check_fault_duration(a.offset, Nanos(-server::kLongestFault.value()));
                 },
                 [&](const FlipBit& a) { return check_flip(member, a); },
                 [&](const TruncateFile& a) { return check_truncation(member, a); },
                 [&](const StopProcess&) { return check_stop(member); },
                 [&](const PauseProcess& a) { return check_pause(member, a.paused); },
                 [](const SetFailpoint& a) { return server::check_failpoint(a.name, a.term); },
                 [](const auto&) { return Result<void>(); }},
      what);
}

void limit_disk(disk::Disk& disk, std::optional<std::uint64_t> free_bytes) {
  const std::uint64_t used = disk.used_bytes();
  const bool is_limited = free_bytes && *free_bytes <= UINT64_MAX - used;
  disk.set_capacity(is_limited ? std::optional(used + *free_bytes) : std::nullopt);
}

// The damage is durable at once, also on a disk whose writes fail.
void truncate_file(disk::Disk& disk, const TruncateFile& cut) {
  const std::string failing = disk.faults().failing_prefix;
  disk.fail_writes("");
  (void)disk.truncate(cut.path, cut.size);
  (void)disk.fsync(cut.path);
  disk.fail_writes(failing);
}

void set_failpoint(server::InjectedFaults& faults, const SetFailpoint& failpoint) {
  faults.failpoints.erase(failpoint.name);
  if (failpoint.term.kind == server::FailpointTerm::Kind::Off) return;
  faults.failpoints.put(failpoint.name, failpoint.term);
}

}  // namespace

Result<void> World::act(ActionContext& effects, const MemberFault& action) {
  const std::uint32_t no = action.member;
  if (no < 1 || no > members_.size()) {
    return fail(Errc::NotFound, text("there is no member n{}", no));
  }
  if (auto allowed = check_member_fault(member(no), action.what); !allowed) return allowed;
  server::Member& target = edit_member(no);
  server::InjectedFaults& faults = target.edit_faults();
  visit(Overloaded{[&](const LimitDisk& a) { limit_disk(target.edit_disk(), a.free_bytes); },
                   [&](const FailDisk& a) { target.edit_disk().fail_writes(prefix_of(a.area)); },
                   [&](const SlowDisk& a) { faults.fsync_latency = a.fsync; },
                   [&](const FlipBit& a) {
                     (void)target.edit_disk().flip_bit(a.path, a.offset, a.bit);
                     faults.is_damaged = has_damaged_data_ = true;
                   },
                   [&](const TruncateFile& a) {
                     truncate_file(target.edit_disk(), a);
                     faults.is_damaged = has_damaged_data_ = true;
                   },
                   [&](const StopProcess&) {
                     server::Effects member_effects = effects.step(*this, no);
                     server::begin_shutdown(member_effects, target);
                     flush(member_effects);
                     refresh_member(no);
                   },
                   [&](const WipeDisk&) {
                     if (target.up()) take_down(effects, no);
                     server::install(target, disk::Disk(), target.plan());
                     faults.is_damaged = has_damaged_data_ = true;
                   },
                   [&](const PauseProcess& a) {
                     set_paused(no, a.paused);
                     track_peer_streams();
                     announce_endpoints(effects);
                   },
                   [&](const SetWallClock& a) { faults.wall_offset = a.offset; },
                   [&](const SetFailpoint& a) { set_failpoint(faults, a); }},
        action.what);
  return {};
}

bool World::is_paused(const server::Address& address) const {
  return address.kind == server::Address::Kind::Member && is_up(address) &&
         member(address.no).faults().paused;
}

void put_proposals_last(const server::Member& reader, const ChannelId& id, Nanos now,
                        Network& network) {
  if (!reader.behavior().has_correction(switches::Correction::ProposalsComeLastAfterPause)) return;
  for (const InFlight& waiting : network.channels().find(id)->queue) {
    const auto* message = get_if<raftpb::Message>(&waiting.payload);
    if (message == nullptr || message->type != raftpb::MessageType::Prop) continue;
    const Nanos waited = now - std::min(waiting.due, now).value();
    return network.delay({id.from, id.to, id.channel, waiting.number}, waited);
  }
}

void World::set_paused(std::uint32_t no, bool paused) {
  server::Member& target = edit_member(no);
  target.edit_faults().paused = paused;
  const auto channels = network_.channels();  // a copy, because the loop changes them
  for (const auto& [id, channel] : channels) {
    if (id.to != server::member_address(no)) continue;
    unschedule_head(id);
    if (!paused) put_proposals_last(target, id, now_, network_);
    schedule_head(id);
  }
  for (const server::LaneId& lane : member_lanes(target)) refresh_lane(no, target, lane);
}

Result<void> World::act(ActionContext& /*effects*/, const SetLink& action) {
  const LinkQuality& quality = action.quality;
  const int members = (action.from.kind == server::Address::Kind::Member ? 1 : 0) +
                      (action.to.kind == server::Address::Kind::Member ? 1 : 0);
  if (members == 0 || action.from == action.to) {
    return fail(Errc::NotFound,
                "there is no such network link: a link connects a member with another member or a "
                "client, as in n1->n2 or c1->n1");
  }
  if (quality.loss > 100 || quality.reorder > 100) {
    return fail(
        Errc::InvalidArgument,
        "a link's loss and reorder are percentages from 0 to 100, as in `link n1->n2 loss 10`");
  }
  if (members == 1 && (quality.loss != 0 || quality.reorder != 0)) {
    return fail(Errc::Unsupported,
                "a client's TCP connection does not lose or reorder messages; use latency or cut");
  }
  if (auto allowed = check_fault_duration(quality.latency); !allowed) return allowed;
  network_.degrade(action.from, action.to, quality);
  return {};
}

}  // namespace orrery::sim
