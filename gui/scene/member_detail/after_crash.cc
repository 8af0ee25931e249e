#include "gui/scene/member_detail/after_crash.h"

#include <algorithm>
#include <optional>

#include "base/assert.h"
#include "base/strings/plural.h"
#include "gui/scene/base/utf8_text.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"

namespace orrery::scene {
namespace {

// Nothing: it runs again.
std::string restart(sim::World& world, std::uint32_t no) {
  try {
    if (world.member(no).up()) {
      const auto crashed = world.perform(sim::Crash{.member = no, .survivors = {}});
      if (!crashed) return (crashed.error().detail);
    }
    const auto started = world.perform(sim::Restart{.member = no});
    if (!started) return (started.error().detail);
  } catch (const ContractViolation& violation) {
    return violation.what();
  }
  const server::Member& member = world.member(no);
  return member.up() ? std::string() : member.panic_text();
}

std::string span_of_entries(std::uint64_t first, std::uint64_t last) {
  return narration::span_text(Index(first), Index(last));
}

// The first entry that the crash would lose, or 0.
std::uint64_t first_lost(const raft::Log& log, const LogEnd& after) {
  for (Index at = log.first_index(); at <= log.last_index(); ++at) {
    if (at.value() > after.last) return at.value();
    const auto cell = std::ranges::find(after.cells, at.value(), &LogCell::index);
    if (cell != after.cells.end() && cell->term != log.term_or_zero(at).value()) return at.value();
  }
  return 0;
}

// By Log Matching, a member that has the last lost entry has all of them.
std::string describe_other_members(const sim::World& world, std::uint32_t no, raft::EntryId last,
                                   bool one) {
  std::vector<std::string> others;
  for (std::uint32_t other = 1; other <= world.member_count(); ++other) {
    const server::Member& member = world.member(other);
    if (other == no || !member.up() || !member.running().raft.log().has(last)) continue;
    others.push_back(text("n{}", other));
  }
  if (others.empty()) {
    return one ? "No other member has it yet." : "No other member has all of them yet.";
  }
  return text("{} {} {}.", narration::format_list(others), plural(others.size(), "has", "have"),
              one ? "it" : "them");
}

}  // namespace

AfterCrash ask_after_crash(const sim::World& world, std::uint32_t no, std::size_t max_count) {
  sim::World copy = world;
  AfterCrash out{.refusal = restart(copy, no)};
  if (!out.refusal.empty()) return out;
  const server::VolatileState& memory = copy.member(no).running();
  out.log = end_of_log(copy.member(no), max_count);
  out.store_has = memory.consistent_on_disk.value();
  out.saved = saved_changes(memory, memory.store.current_revision(), max_count);
  return out;
}

Outlook log_outlook(const sim::World& world, std::uint32_t no, const AfterCrash& after) {
  const raft::Log& log = world.member(no).running().raft.log();
  const std::uint64_t first = first_lost(log, after.log);
  if (first == 0) return {text("n{} would lose no log entries.", no), {}};
  const raft::EntryId last = log.last_entry();
  const std::string lost = span_of_entries(first, last.index.value());
  return {text("n{} would lose {}.", no, lost),
          describe_other_members(world, no, last, first == last.index.value())};
}

Outlook store_outlook(std::uint32_t no, const AfterCrash& after) {
  if (!after.refusal.empty()) {
    return {text("n{} would be unable to restart.", no), after.refusal};
  }
  const std::uint64_t next = after.store_has + 1;
  const std::uint64_t known = after.log.committed;
  const std::uint64_t unsure = std::max(next, known + 1);
  const std::uint64_t last = after.log.last;
  const char* once = unsure == last ? " once the entry is known to be committed"
                                    : " once they are known to be committed";
  std::string rest = text("After a restart, n{} first loads its backend file.", no);
  if (next <= known) {
    rest += text(" Then it replays {} from its log", span_of_entries(next, known));
    if (unsure <= last) rest += text(", and {}", span_of_entries(unsure, last)) + once;
    rest += '.';
  } else if (unsure <= last) {
    rest += text(" Then it replays {} from its log,", span_of_entries(unsure, last)) + once + '.';
  }
  return {{}, rest};
}

}  // namespace orrery::scene
