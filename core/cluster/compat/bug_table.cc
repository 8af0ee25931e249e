// Turns the rows of base/switches/bug_table.inc into BugRows.
#include <array>
#include <span>

#include "base/switches/bugs.h"
#include "compat/bug_switches.h"

namespace orrery::server {
namespace {

// The rows name these enumerators without their types.
namespace bug_rows {

using enum Bug;
using enum Precondition;
using enum Severity;
using enum Symptom;
using enum Version;

constexpr auto kAll = std::to_array<BugRow>({
#define ORRERY_BUG(enumerator, ...) BugRow{.bug = Bug::enumerator, __VA_ARGS__},
#include "base/switches/bug_table.inc"
#undef ORRERY_BUG
});
static_assert(kAll.size() <= switches::kMaxSwitches, "raise kMaxSwitches");

}  // namespace bug_rows
}  // namespace

std::span<const BugRow> bug_table() {
  return bug_rows::kAll;
}

const BugRow& row_of(Bug bug) {
  return bug_rows::kAll.at(static_cast<std::size_t>(bug));
}

}  // namespace orrery::server
