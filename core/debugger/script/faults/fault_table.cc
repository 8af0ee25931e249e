#include "script/faults/fault_table.h"

#include <algorithm>
#include <array>

#include "script/console/syntax/command_table.h"

namespace orrery::script {
namespace {

constexpr std::array kFaultTable{
    FaultRow{.form = "crash TARGET for PERIOD",
             .undone_by = "restart MEMBER",
             .name = "crash",
             .family = "crashes",
             .kind = FaultKind::Crash,
             .duration = seconds(2),
             .weight = 3,
             .title = "Crash",
             .verb = "crashes"},
    FaultRow{.form = "partition TARGET for PERIOD",
             .undone_by = "heal",
             .name = "isolate",
             .family = "partitions",
             .kind = FaultKind::Isolate,
             .duration = seconds(3),
             .weight = 2,
             .title = "Isolation that closes connections",
             .verb = "is isolated"},
    FaultRow{.form = "partition TARGET for PERIOD --silent",
             .undone_by = "heal",
             .name = "silent-isolate",
             .family = "partitions",
             .kind = FaultKind::Silence,
             .variant_of = FaultKind::Isolate,
             .duration = seconds(3),
             .weight = 2,
             .title = "Isolation that drops packets silently",
             .verb = "is silently isolated"},
    FaultRow{.form = "crash TARGET keep all for PERIOD",
             .undone_by = "restart MEMBER",
             .name = "kill",
             .family = "crashes",
             .kind = FaultKind::Kill,
             .variant_of = FaultKind::Crash,
             .duration = millis(1),
             .title = "Kill, and restart at once",
             .verb = "is killed"},
    FaultRow{.form = "hold TARGET for PERIOD",
             .undone_by = "release LINK TYPE MEMBER LANE",
             .name = "delay",
             .family = "delays",
             .kind = FaultKind::Delay,
             .aim = FaultAim::Link,
             .duration = seconds(2),
             .title = "Delayed link",
             .verb = "is delayed"},
    FaultRow{.form = "freeze TARGET for PERIOD",
             .undone_by = "thaw MEMBER",
             .name = "freeze",
             .family = "pauses",
             .kind = FaultKind::Freeze,
             .duration = seconds(6),
             .weight = 3,
             .title = "Paused member",
             .verb = "is paused"},
    FaultRow{.form = "disk TARGET slow PERIOD for PERIOD",
             .undone_by = "disk MEMBER ok speed",
             .only_with = "slow",
             .name = "disk",
             .family = "disks",
             .kind = FaultKind::Disk,
             .duration = seconds(3),
             .weight = 3,
             .title = "Slow disk",
             .verb = "has a slow disk"},
    FaultRow{.form = "hold TARGET for PERIOD",
             .undone_by = "release LINK TYPE MEMBER LANE",
             .name = "hold",
             .family = "pauses",
             .kind = FaultKind::Hold,
             .aim = FaultAim::Lane,
             .duration = seconds(7),
             .title = "Paused goroutine",
             .verb = "is paused"},
    FaultRow{.form = "pause TARGET for PERIOD",
             .undone_by = "resume WATCH",
             .name = "pause",
             .family = "pauses",
             .kind = FaultKind::Pause,
             .aim = FaultAim::Program,
             .duration = seconds(12),
             .weight = 2,
             .title = "Paused client",
             .verb = "is paused"},
    FaultRow{.form = "partition TARGET for PERIOD",
             .undone_by = "heal",
             .name = "cut-off",
             .family = "partitions, clients",
             .kind = FaultKind::CutOff,
             .aim = FaultAim::Client,
             .duration = seconds(3),
             .title = "Client cut off, with its connections closed",
             .verb = "is cut off"},
    FaultRow{.form = "partition TARGET for PERIOD --silent",
             .undone_by = "heal",
             .name = "silent-cut-off",
             .family = "partitions, clients",
             .kind = FaultKind::SilentCutOff,
             .variant_of = FaultKind::CutOff,
             .aim = FaultAim::Client,
             .duration = seconds(3),
             .title = "Client cut off, with its packets dropped silently",
             .verb = "is silently cut off"},
    // A client of its own, so that the scenario's clients keep their last answers.
    FaultRow{.form = "as c99: compact REVISION &",
             .undone_by = "",
             .name = "compact",
             .family = "compactions",
             .kind = FaultKind::Compact,
             .aim = FaultAim::History,
             .title = "Compaction",
             .verb = "is compacted"},
    FaultRow{.form = "run PERIOD",
             .undone_by = "",
             .name = "wait",
             .kind = FaultKind::Wait,
             .aim = FaultAim::History},

    FaultRow{"cut", "heal LINK"},
    FaultRow{"stop", "restart MEMBER"},
    FaultRow{"clock", "clock MEMBER 100"},
    FaultRow{"rule", "rule RULE on MEMBER", "off"},
    FaultRow{"failpoint", "failpoint MEMBER POINT off"},
    FaultRow{"disk", "disk MEMBER ok space", "full"},
    FaultRow{"disk", "disk MEMBER ok errors", "errors"},
    FaultRow{"link", "link all ok", "all"},
    FaultRow{"link", "link LINK PARTY ok"},
    FaultRow{"wallclock", "wallclock MEMBER ok"},
};

}  // namespace

std::span<const FaultRow> offered_faults() {
  return std::span(kFaultTable).first(static_cast<std::size_t>(FaultKind::Compact) + 1);
}

const FaultRow& row_of(FaultKind kind) {
  return kFaultTable.at(static_cast<std::size_t>(kind));
}

const FaultRow* find_fault_row(const PlainCommand& fault) {
  const auto found = std::ranges::find_if(kFaultTable, [&](const FaultRow& one) {
    return !one.undone_by.empty() && one.form.substr(0, one.form.find(' ')) == fault.row->name &&
           (one.only_with.empty() || fault.arguments.has(one.only_with));
  });
  return found == kFaultTable.end() ? nullptr : &*found;
}

}  // namespace orrery::script
