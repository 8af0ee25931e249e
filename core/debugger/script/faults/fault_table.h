// Lists the fault commands that end by themselves. `for PERIOD` finds here what undoes each. The map and the search
// find here which of them they can try, and how to word them.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "base/strong_types.h"
#include "script/console/syntax/command.h"

namespace orrery::script {

enum class FaultKind : std::uint8_t {
  Crash,
  Isolate,
  Silence,
  Kill,
  Delay,
  Freeze,
  Disk,
  Hold,
  Pause,
  CutOff,
  SilentCutOff,
  Compact,
  Wait,  // no fault, and not offered: the time between two commands that a transcript does not show
};

// What a kind of fault is aimed at. A program is a watch, or a client command that keeps running, such as `lock`.
enum class FaultAim : std::uint8_t { Member, Link, Lane, Program, Client, History };

struct FaultRow {
  // The command. In a row that is offered, TARGET, PERIOD and REVISION stand for what a trial chooses.
  std::string_view form;
  std::string_view undone_by;       // a word in capitals is the fault's argument of that name
  std::string_view only_with = {};  // a keyword of the fault

  // -- of the faults that the map and the search offer
  std::string_view name = {};    // in `outcomes --faults`
  std::string_view family = {};  // in `fuzz --only`
  FaultKind kind = FaultKind::Crash;
  FaultKind variant_of = kind;  // two variants of one kind are the same explanation to a user
  FaultAim aim = FaultAim::Member;
  Nanos duration = {};
  // How likely it is as the cause of a report, beside the others. It is our estimate, and only ranks finds.
  std::uint32_t weight = 1;
  std::string_view title = {};  // in a menu
  std::string_view verb = {};   // after its target
};

// In the order of FaultKind.
std::span<const FaultRow> offered_faults();
const FaultRow& row_of(FaultKind kind);
// Null if no command undoes this one.
const FaultRow* find_fault_row(const PlainCommand& fault);

}  // namespace orrery::script
