#include "script/console/debugger/breakpoint_set.h"

#include <algorithm>
#include <utility>

#include "base/text.h"

namespace orrery::script {

std::uint64_t BreakpointSet::add(Trigger trigger, std::uint64_t stops_from,
                                 TriggerSample at_cursor) {
  all_.push_back({.number = ++last_number_,
                  .trigger = std::move(trigger),
                  .hits = 0,
                  .stops_from = stops_from,
                  .at_cursor = std::move(at_cursor)});
  return last_number_;
}

Result<void> BreakpointSet::remove(std::optional<std::uint64_t> number) {
  const auto deleted =
      std::erase_if(all_, [&](const Breakpoint& one) { return !number || one.number == *number; });
  if (deleted != 0 || !number) return {};
  return fail(Errc::NotFound, text("there is no breakpoint {}; `breakpoints` lists them", *number));
}

void BreakpointSet::replace_all(std::vector<Breakpoint> breakpoints) {
  all_ = std::move(breakpoints);
  for (const Breakpoint& one : all_) last_number_ = std::max(last_number_, one.number);
}

void BreakpointSet::before_step(const sim::World& world, const sim::Action& action,
                                ProgramTracer& tracer) {
  for (Breakpoint& one : all_) {
    one.at_cursor.is_matching_step = is_matching_step(one.trigger, world, action, tracer);
  }
}

TriggerSample BreakpointSet::resample(std::size_t index, TriggerSample at_cursor) {
  return std::exchange(all_[index].at_cursor, std::move(at_cursor));
}

bool BreakpointSet::count_hit(std::size_t index) {
  Breakpoint& one = all_[index];
  return ++one.hits >= one.stops_from;
}

void BreakpointSet::stop(std::vector<std::uint64_t> numbers) {
  stopped_by_ = std::move(numbers);
  has_stopped_ = true;
}

}  // namespace orrery::script
