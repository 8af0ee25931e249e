// Implements the commands for faults of disks, processes, wall clocks, failpoints and link quality.
#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "base/overloaded.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/commands/command_groups.h"
#include "script/console/commands/name_lookup.h"
#include "script/faults/bit_flip_targets.h"
#include "script/faults/fault_actions.h"
#include "script/language/text/duration.h"
#include "script/language/text/scanner.h"
#include "server/simulator/crash_points.h"

namespace orrery::script {
namespace {

using FaultKinds = Result<std::vector<sim::MemberFaultKind>>;

// Turns a function that chooses a member's faults into a command.
template <FaultKinds (*kChoose)(const server::Member&, const Arguments&)>
Result<Actions> on_member(const sim::World& world, const Arguments& arguments) {
  const std::string name = arguments.text("MEMBER");
  const auto no = member_of(world, name);
  if (!no) return fail(no.error());
  const FaultKinds kinds = kChoose(world.member(*no), arguments);
  if (!kinds) return fail(kinds.error());
  Actions out{.all = {}, .already = text("nothing changes: {} is already in that state", name)};
  for (const sim::MemberFaultKind& kind : *kinds) out.all.emplace_back(sim::MemberFault{*no, kind});
  return out;
}

FaultKinds only_fault(sim::MemberFaultKind kind) {
  return std::vector<sim::MemberFaultKind>{std::move(kind)};
}

FaultKinds disk_repairs(const server::Member& member, const Arguments& arguments) {
  const bool is_all =
      !arguments.has("space") && !arguments.has("errors") && !arguments.has("speed");
  const auto wants = [&](std::string_view word) { return is_all || arguments.has(word); };
  const disk::Faults& faults = member.disk().faults();
  std::vector<sim::MemberFaultKind> out;
  if (wants("space") && faults.capacity_bytes) out.emplace_back(sim::LimitDisk{});
  if (wants("errors") && !faults.failing_prefix.empty()) out.emplace_back(sim::FailDisk{});
  if (wants("speed") && member.faults().fsync_latency != Nanos(0))
    out.emplace_back(sim::SlowDisk{});
  return out;
}

FaultKinds disk_faults(const server::Member& member, const Arguments& arguments) {
  if (arguments.has("ok")) return disk_repairs(member, arguments);
  if (arguments.has("full")) return only_fault(sim::LimitDisk{arguments.count("BYTES", 0)});
  if (const auto fsync = arguments.duration("DURATION")) return only_fault(sim::SlowDisk{*fsync});
  if (arguments.has("wal")) return only_fault(sim::FailDisk{sim::DiskArea::Wal});
  return only_fault(sim::FailDisk{arguments.has("db") ? sim::DiskArea::Db : sim::DiskArea::All});
}

FaultKinds bit_flip(const server::Member& member, const Arguments& arguments) {
  const auto offset =
      arguments.has("OFFSET") ? std::optional(arguments.count("OFFSET", 0)) : std::nullopt;
  // The simulator rejects a bit above 7.
  const auto bit =
      static_cast<std::uint32_t>(std::min<std::uint64_t>(arguments.count("BIT", 0), 8));
  const auto flip = arguments.has("KEY")
                        ? flip_in_value(member, arguments.text("KEY"))
                        : flip_in_file(member, arguments.text("PATH"), offset, bit);
  if (!flip) return fail(flip.error());
  return only_fault(*flip);
}

FaultKinds file_truncation(const server::Member& member, const Arguments& arguments) {
  const auto cut = truncation_of(member, arguments.text("PATH"), arguments.count("BYTES", 0),
                                 arguments.has("by"));
  if (!cut) return fail(cut.error());
  return only_fault(*cut);
}

FaultKinds disk_wipe(const server::Member& /*member*/, const Arguments& /*arguments*/) {
  return only_fault(sim::WipeDisk{});
}

template <bool kPauses>
FaultKinds process_pause(const server::Member& member, const Arguments& /*arguments*/) {
  // Thawing a member that has crashed meanwhile is no error, so that `freeze n1 for 3s` can always end.
  if (member.faults().paused == kPauses) return std::vector<sim::MemberFaultKind>{};
  return only_fault(sim::PauseProcess{.paused = kPauses});
}

FaultKinds wall_clock_jump(const server::Member& /*member*/, const Arguments& arguments) {
  const std::int64_t offset = arguments.duration("DURATION").value_or(Nanos(0)).value();
  return only_fault(sim::SetWallClock{Nanos(arguments.has("behind") ? -offset : offset)});
}

Result<sim::SetFailpoint> failpoint_in(const Arguments& arguments) {
  const auto term = server::parse_failpoint_term(arguments.text("TERM"));
  if (!term) return fail_at(arguments.find("TERM")->place, term.error().detail);
  const auto valid = server::check_failpoint(arguments.text("POINT"), *term);
  if (!valid) return fail_at(arguments.find("POINT")->place, valid.error().detail);
  return sim::SetFailpoint{arguments.text("POINT"), *term};
}

Result<void> check_failpoint_line(const Arguments& arguments) {
  const auto failpoint = failpoint_in(arguments);
  return failpoint ? Result<void>() : fail(failpoint.error());
}

FaultKinds failpoint_setting(const server::Member& /*member*/, const Arguments& arguments) {
  const auto failpoint = failpoint_in(arguments);
  if (!failpoint) return fail(failpoint.error());
  return only_fault(*failpoint);
}

// -- links

// Both percentages have the same placeholder, so each is found by the word before it.
std::uint32_t percent_after(const Arguments& arguments, std::string_view word) {
  const Capture* keyword = arguments.find(word);
  if (keyword == nullptr) return 0;
  const std::string& value = std::next(keyword)->text;
  return whole_number<std::uint32_t>(value.substr(0, value.find('%'))).value_or(UINT32_MAX);
}

Result<void> check_link_line(const Arguments& arguments) {
  const bool degrades = arguments.has("DURATION") || arguments.has("PERCENT");
  if (degrades != arguments.has("ok")) return {};
  return fail_at(arguments.place(),
                 "expected either `ok`, which makes the link normal again, or at least one of "
                 "latency, loss and reorder");
}

// `all` means the links between members. A member means its links to other members, and a client its connections.
Result<std::vector<Ends>> links_named_by(const sim::World& world, const Arguments& arguments) {
  std::vector<Ends> out;
  if (arguments.has("LINK")) {
    const Link link = link_of(arguments.text("LINK"));
    const auto ends = ends_of(world, link);
    if (!ends) return fail(ends.error());
    out.push_back(*ends);
    if (link.both_ways) out.push_back({ends->to, ends->from});
    return out;
  }
  const bool is_all = arguments.has("all");
  const auto party = address_of(world, is_all ? "n1" : arguments.text("PARTY"));
  if (!party) return fail(party.error());
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Address member = server::member_address(no);
    if (!is_all && member != *party) out.insert(out.end(), {{*party, member}, {member, *party}});
    for (std::uint32_t other = 1; is_all && other <= world.member_count(); ++other) {
      if (other != no) out.push_back({member, server::member_address(other)});
    }
  }
  return out;
}

Result<Actions> set_link_quality(const sim::World& world, const Arguments& arguments) {
  const auto links = links_named_by(world, arguments);
  if (!links) return fail(links.error());
  const sim::LinkQuality quality{.latency = arguments.duration("DURATION").value_or(Nanos(0)),
                                 .loss = percent_after(arguments, "loss"),
                                 .reorder = percent_after(arguments, "reorder")};
  Actions out{.all = {}, .already = "nothing changes: these links are already in that state"};
  for (const Ends& ends : *links) {
    const sim::DegradedLink* now = world.network().degraded().find(std::pair(ends.from, ends.to));
    if ((now == nullptr ? sim::LinkQuality{} : now->quality) == quality) continue;
    out.all.emplace_back(sim::SetLink{ends.from, ends.to, quality});
  }
  return out;
}

constexpr std::array kLastingFaultCommands{
    CommandRow{
        .name = "link",
        .traits = {Trait::Sets},
        .usage = "(all | LINK | PARTY) [latency DURATION] [loss PERCENT] [reorder PERCENT] [ok] "
                 "[for PERIOD]",
        .help = "makes network links delay, lose or reorder messages. Each `link` command replaces "
                "the link's earlier settings, and `ok` restores normal delivery",
        .example = "link n1<->n2 latency 50ms loss 10",
        .actions = set_link_quality,
        .check = check_link_line},
    CommandRow{.name = "freeze",
               .traits = {Trait::Sets},
               .usage = "MEMBER [for PERIOD]",
               .help = "pauses a member's whole process (SIGSTOP) while its clock keeps running",
               .example = "freeze n1",
               .actions = on_member<process_pause<true>>},
    CommandRow{.name = "thaw",
               .traits = {Trait::Sets},
               .usage = "MEMBER",
               .help = "resumes a paused process (SIGCONT)",
               .example = "thaw n1",
               .actions = on_member<process_pause<false>>},
    CommandRow{.name = "disk",
               .traits = {Trait::Sets},
               .usage = "MEMBER (full [BYTES] | errors [wal | db] | slow DURATION | "
                        "ok [space | errors | speed]) [for PERIOD]",
               .help = "injects a disk fault on a member. `full` leaves only BYTES free, `errors` "
                       "makes writes fail, and `slow` delays each fsync. `ok` ends the fault",
               .example = "disk n2 slow 200ms",
               .actions = on_member<disk_faults>},
    CommandRow{.name = "flip",
               .usage = "MEMBER (key KEY | PATH [OFFSET [BIT]])",
               .help = "corrupts a member's disk by flipping one bit in a key's value or in a file "
                       "(wal, db, snap). The member reads the corrupted data when it next starts",
               .example = "flip n2 key hello",
               .actions = on_member<bit_flip>},
    CommandRow{
        .name = "truncate",
        .usage = "MEMBER PATH [by] BYTES",
        .help = "shortens a file (wal, db, snap) of a member that is down to BYTES. With `by`, it "
                "removes the last BYTES instead, counted in a WAL from the end of its last record",
        .example = "truncate n2 wal by 10",
        .actions = on_member<file_truncation>},
    CommandRow{.name = "wipe",
               .usage = "MEMBER",
               .help = "kills a member and erases its data directory",
               .example = "wipe n2",
               .actions = on_member<disk_wipe>},
    CommandRow{.name = "wallclock",
               .traits = {Trait::Sets},
               .usage = "MEMBER (ahead DURATION | behind DURATION | ok) [for PERIOD]",
               .help = "sets a member's wall clock ahead or behind. This affects JWT expiry; "
                       "timers and leases do not use the wall clock",
               .example = "wallclock n2 ahead 10m",
               .actions = on_member<wall_clock_jump>},
    CommandRow{.name = "failpoint",
               .traits = {Trait::Sets},
               .usage = "MEMBER POINT TERM [for PERIOD]",
               .help = "makes a member sleep, return early or panic at a gofail failpoint. For "
                       "example, `3*sleep(500)` sleeps for 500 ms on the next three "
                       "hits. `off` disables the failpoint",
               .example = "failpoint n1 raftBeforeSave panic",
               .actions = on_member<failpoint_setting>,
               .check = check_failpoint_line},
};

std::string link_command_of(const sim::SetLink& link) {
  const sim::LinkQuality& quality = link.quality;
  std::string out = text("link {}->{}", server::to_text(link.from), server::to_text(link.to));
  if (quality.latency != Nanos(0)) out += " latency " + duration_text(quality.latency);
  if (quality.loss != 0) out += text(" loss {}", quality.loss);
  if (quality.reorder != 0) out += text(" reorder {}", quality.reorder);
  return quality == sim::LinkQuality{} ? out + " ok" : out;
}

}  // namespace

std::span<const CommandRow> lasting_fault_commands() {
  return kLastingFaultCommands;
}

std::string fault_command_of(const sim::Action& action) {
  if (const auto* link = get_if<sim::SetLink>(&action)) return link_command_of(*link);
  const auto* fault = get_if<sim::MemberFault>(&action);
  if (fault == nullptr) return {};
  const std::uint32_t no = fault->member;
  return visit(
      Overloaded{
          [&](const sim::LimitDisk& a) {
            return a.free_bytes ? text("disk n{} full {}", no, *a.free_bytes)
                                : text("disk n{} ok space", no);
          },
          [&](const sim::FailDisk& a) {
            if (a.area == sim::DiskArea::None) return text("disk n{} ok errors", no);
            return a.area == sim::DiskArea::All ? text("disk n{} errors", no)
                                                : sim::to_text(*fault);
          },
          [&](const sim::SlowDisk& a) {
            return a.fsync == Nanos(0) ? text("disk n{} ok speed", no)
                                       : text("disk n{} slow {}", no, duration_text(a.fsync));
          },
          [&](const sim::SetWallClock& a) {
            if (a.offset == Nanos(0)) return text("wallclock n{} ok", no);
            return text("wallclock n{} {} {}", no, a.offset > Nanos(0) ? "ahead" : "behind",
                        duration_text(std::max(a.offset, Nanos(-a.offset.value()))));
          },
          [&](const sim::SetFailpoint& a) {
            return text("failpoint n{} {} {}", no, a.name, word_text(server::to_text(a.term)));
          },
          [&](const auto&) { return sim::to_text(*fault); }},
      fault->what);
}

}  // namespace orrery::script
