#include "narration/fault_summary.h"

#include <cstdlib>
#include <vector>

#include "base/overloaded.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/armed_crash.h"

namespace orrery::narration {
namespace {

std::string describe_degraded_link(const sim::SetLink& link) {
  const sim::LinkQuality& quality = link.quality;
  std::vector<std::string> parts;
  if (quality.latency != Nanos(0)) parts.push_back(time_text(quality.latency) + " of latency");
  if (quality.loss != 0) parts.push_back(text("{}% loss", quality.loss));
  if (quality.reorder != 0) parts.push_back(text("{}% reordering", quality.reorder));
  return text("{}->{} has {}", server::to_text(link.from), server::to_text(link.to),
              joined(parts, ", "));
}

std::string_view describe_area(sim::DiskArea area) {
  if (area == sim::DiskArea::All) return "disk";
  return area == sim::DiskArea::Wal ? "WAL" : "backend file";
}

}  // namespace

std::string describe_fault(const sim::Action& fault) {
  if (const auto* link = get_if<sim::SetLink>(&fault)) return describe_degraded_link(*link);
  if (const auto armed = sim::crash_armed_by(fault))
    return text("n{} will crash when it reaches {}", armed->crash.member, armed->point);
  const auto& of_member = get<sim::MemberFault>(fault);
  const std::string n = text("n{}", of_member.member);
  return visit(
      Overloaded{[&](const sim::LimitDisk& a) {
                   const std::uint64_t bytes = a.free_bytes.value_or(0);
                   return bytes == 0 ? n + "'s disk is full"
                                     : text("{}'s disk has {} free", n, count_text(bytes, "byte"));
                 },
                 [&](const sim::FailDisk& a) {
                   return text("{}'s {} returns I/O errors", n, describe_area(a.area));
                 },
                 [&](const sim::SlowDisk& a) {
                   return text("{}'s fsyncs take {}", n, time_text(a.fsync));
                 },
                 [&](const sim::PauseProcess&) { return n + " is paused"; },
                 [&](const sim::SetWallClock& a) {
                   return text("{}'s wall clock is {} {}", n,
                               time_text(Nanos(std::abs(a.offset.value()))),
                               a.offset > Nanos(0) ? "ahead" : "behind");
                 },
                 [&](const sim::SetFailpoint& a) {
                   return text("{} has the failpoint {}={}", n, a.name, server::to_text(a.term));
                 },
                 [&](const auto&) { return sim::to_text(of_member); }},
      of_member.what);
}

}  // namespace orrery::narration
