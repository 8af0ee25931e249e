#include "gui/scene/actions/fault_menus.h"

#include <string>
#include <utility>

#include "base/text.h"
#include "narration/fault_summary.h"
#include "script/faults/fault_actions.h"
#include "sim/fault_repairs.h"

namespace orrery::scene {
namespace {

Choice fault_row(Icon icon, std::string label, std::string command, bool is_draft = false) {
  return {
      .icon = icon, .label = std::move(label), .command = std::move(command), .is_draft = is_draft};
}

// A number or a name in a draft is a proposal that the user edits before it runs.
std::vector<Choice> disk_fault_rows(const server::Member& member) {
  const std::string n = text("n{}", member.no());
  std::vector<Choice> out{
      fault_row(Icon::Disk, "Fill the disk", text("disk {} full", n)),
      fault_row(Icon::Disk, "I/O errors on the WAL", text("disk {} errors wal", n)),
      fault_row(Icon::Disk, "I/O errors on the backend file", text("disk {} errors db", n)),
      fault_row(Icon::Clock, "Slow fsyncs\u2026", text("disk {} slow 200ms", n), true)};
  if (sim::is_wiped(member)) return out;
  out.push_back(fault_row(Icon::Warn, "Flip a bit\u2026", text("flip {} wal", n), true));
  out.push_back(fault_row(Icon::Cross, "Erase the data directory", "wipe " + n));
  return out;
}

}  // namespace

std::vector<Choice> member_fault_rows(const sim::World& world, std::uint32_t no) {
  const server::Member& member = world.member(no);
  if (!world.config().program.empty() || !world.config().worlds.empty()) return {};
  const std::string n = text("n{}", no);
  std::vector<Choice> out;
  for (const sim::Action& fault : sim::lasting_faults(world)) {
    const auto* own = get_if<sim::MemberFault>(&fault);
    if (own == nullptr || own->member != no) continue;
    out.push_back(fault_row(Icon::Hand, "End: " + narration::describe_fault(fault),
                            script::fault_command_of(sim::repair_of(fault))));
  }
  if (member.up() && !member.faults().paused) {
    out.push_back(fault_row(Icon::Hold, "Pause the process (SIGSTOP)", "freeze " + n));
  }
  out.push_back({.icon = Icon::Disk, .label = "Disk", .more = disk_fault_rows(member)});
  out.push_back(fault_row(Icon::Bolt, "Set a failpoint\u2026",
                          text("failpoint {} raftBeforeSave sleep(500)", n), true));
  out.push_back(fault_row(Icon::Clock, "Make the wall clock jump\u2026",
                          text("wallclock {} ahead 10m", n), true));
  if (world.member_count() > 1) {
    out.push_back(fault_row(Icon::Scissors, "Degrade its links\u2026",
                            text("link {} latency 50ms loss 10", n), true));
  }
  return out;
}

std::vector<Choice> link_fault_rows(const sim::World& world, const server::Address& a,
                                    const server::Address& b) {
  if (!world.config().worlds.empty()) return {};
  const std::string link = text("link {}<->{}", server::to_text(a), server::to_text(b));
  const sim::DegradedLinks& degraded = world.network().degraded();
  std::vector<Choice> out;
  if (degraded.contains(std::pair(a, b)) || degraded.contains(std::pair(b, a))) {
    out.push_back(fault_row(Icon::Hand, "Make it healthy again", link + " ok"));
  }
  out.push_back(fault_row(Icon::Clock, "Add latency\u2026", link + " latency 50ms", true));
  if (a.kind != b.kind) return out;
  out.push_back(fault_row(Icon::Cross, "Lose messages\u2026", link + " loss 10", true));
  out.push_back(fault_row(Icon::Branch, "Reorder messages\u2026", link + " reorder 20", true));
  return out;
}

}  // namespace orrery::scene
