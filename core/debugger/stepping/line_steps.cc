#include "debugger/stepping/line_steps.h"

#include <algorithm>

#include "base/text.h"
#include "debugger/flow/flow_text.h"
#include "debugger/stepping/stack.h"

namespace orrery::debugger {
namespace {

using flow::Goroutine;
using flow::Queue;

// Code takes no simulated time.
std::string how_much_later(flow::RunFlow& run, std::size_t from, std::size_t to) {
  const Nanos began = run.at(from).when;
  return began == run.at(to).when ? " at once"
                                  : text(", {} later", flow::span_text(began, run.at(to).when));
}

std::string nothing_in_limit(std::string_view what) {
  return text("{} within {} s of the run's end.", what,
              flow::kContinueTime.value() / seconds(1).value());
}

// gRPC reads a call in the goroutine that then handles it.
Goroutine thread_of(const flow::StepFlow& step) {
  const auto handler = std::ranges::find(step.put, Queue::Handlers, &flow::WorkItem::queue);
  const bool starts_handler =
      step.goroutine.kind == Goroutine::Kind::Receiver && handler != step.put.end() &&
      std::ranges::count(step.taken, Queue::Waiters, &flow::WorkItem::queue) == 0;
  return starts_handler
             ? flow::lane_goroutine(handler->at.no, {server::LaneKind::Handler, handler->first})
             : step.goroutine;
}

// A failpoint can take a lane's turn, so that a step has none of its lines.
bool runs_in(RunLines& run, std::size_t step, const Goroutine& thread) {
  if (flow::goroutine_of(run.flow().action(step)) != thread) return false;
  return run.at(step)->has_code() && thread_of(run.at(step)->flow()) == thread;
}

bool is_handed_on(const flow::StepFlow& step, const flow::WorkItem& item) {
  if (item.only_waits() || item.queue == Queue::RaftChanges) return false;
  return step.goroutine.kind != Goroutine::Kind::Lane || !is_held_by(item, step.goroutine.lane);
}

LineMove next_code(RunLines& run, std::size_t step, const std::string& reason) {
  while (run.flow().reaches(++step)) {
    const RunLines::Step lines = run.at(step);
    if (lines->has_code()) {
      return {LinePoint{step, lines->first()},
              text("{}{} runs next.", reason, to_text(lines->flow().goroutine))};
    }
  }
  return {{}, reason + nothing_in_limit("No more code runs")};
}

LineMove previous_code(RunLines& run, std::size_t step, const std::string& reason) {
  while (step-- > 1) {
    const RunLines::Step lines = run.at(step);
    if (lines->has_code()) {
      return {LinePoint{step, lines->last()},
              text("{}{} ran before.", reason, to_text(lines->flow().goroutine))};
    }
  }
  return {{}, "No earlier line of this run is recorded."};
}

// Empty if it was ready all along.
std::string waker_text(flow::RunFlow& run, std::size_t since, std::size_t step) {
  const Goroutine goroutine = run.at(step).goroutine;
  const flow::CauseChain chain = causes_of(run, step, {}, nullptr, 1);
  if (!chain.hops.empty() && chain.hops.front().take_step == step && chain.hops.front().item) {
    const flow::Hop& hop = chain.hops.front();
    const std::string who = to_text(run.at(hop.put_step).goroutine);
    if (hop.put_step <= since && hop.item->queue != Queue::Network) return {};
    return hop.item->queue == Queue::Handlers ? text("until {} woke it", who)
                                              : text("for {} from {}", to_text(*hop.item), who);
  }
  if (holds_alternative<sim::Submit>(run.action(step))) return "for its next command";
  if (const std::size_t waker = waking_step(run, step, since); waker != 0) {
    const Goroutine other = run.at(waker).goroutine;
    return other.kind == Goroutine::Kind::None ? text("until `{}`", sim::to_text(run.action(waker)))
                                               : text("until {} let it go on", to_text(other));
  }
  if (goroutine.kind != Goroutine::Kind::Lane) return "for its timer";
  const flow::GoroutineState state = state_of(run.world_at(step - 1), goroutine);
  if (!state.is_timed) return {};
  return state.awaits_disk ? "for the disk" : "for its timer";
}

std::string wake_sentence(flow::RunFlow& run, std::size_t since, std::size_t step) {
  const std::string waker = waker_text(run, since, step);
  const Nanos began = run.world_at(since).now();
  const flow::StepFlow& next = run.at(step);
  if (waker.empty() && began == next.when)
    return to_text(next.goroutine) + " goes on without a wait.";
  return text("{} waited {} {}.", to_text(next.goroutine), flow::span_text(began, next.when),
              waker.empty() ? "for its turn" : waker);
}

LineMove after_end(RunLines& run, std::size_t step, const Goroutine& thread) {
  const flow::StepFlow last = run.flow().at(step);
  const std::string reason =
      thread.kind == Goroutine::Kind::Lane ? to_text(thread) + " has ended. " : "";
  const auto handed = std::ranges::find_if(
      last.put, [&](const flow::WorkItem& one) { return is_handed_on(last, one); });
  if (handed == last.put.end()) return next_code(run, step, reason);
  const LineMove move = go_to_taker(run, step, *handed);
  return move.to ? LineMove{move.to, reason + move.sentence}
                 : next_code(run, step, reason + move.sentence + " ");
}

LineMove next_phase(RunLines& run, std::size_t step) {
  if (step == 0) return next_code(run, 0, "");
  const Goroutine thread = thread_of(run.flow().at(step));
  if (!is_alive(run.flow().world_at(step), thread)) return after_end(run, step, thread);
  return next_line_of(run, thread, step);
}

LineMove previous_phase(RunLines& run, std::size_t step) {
  const Goroutine thread = step == 0 ? Goroutine() : thread_of(run.flow().at(step));
  if (thread.kind == Goroutine::Kind::None || thread.kind == Goroutine::Kind::Start)
    return previous_code(run, step, "");
  LineMove own = last_line_of(run, thread, step - 1);
  if (own.to) return own;
  const LineMove cause = step_out(run, {step, run.at(step)->first()}, nullptr);
  if (!cause.to) return previous_code(run, step, own.sentence + " ");
  if (thread_of(run.flow().at(cause.to->step)) != thread)
    return {cause.to, own.sentence + " " + cause.sentence};
  return {LinePoint{cause.to->step, run.at(cause.to->step)->last()}};
}

bool is_at_line(RunLines& run, LinePoint point) {
  return point.step != 0 && point.stop < run.at(point.step)->trace().stops().size();
}

// In the simulator's code, which the user has opened, a step stays in that one function.
bool may_step_to(const StepLines& lines, StopIndex from, std::optional<StopIndex> to) {
  return to &&
         (lines.is_own(*to) || lines.trace().stops()[*to].call == lines.trace().stops()[from].call);
}

LineMove one_over(RunLines& run, LinePoint from) {
  if (!is_at_line(run, from)) return next_phase(run, from.step);
  const RunLines::Step lines = run.at(from.step);
  if (const auto to = lines->trace().over(from.stop); may_step_to(*lines, from.stop, to))
    return {LinePoint{from.step, *to}};
  if (from.stop < lines->first()) return {LinePoint{from.step, lines->first()}};
  return next_phase(run, from.step);
}

LineMove one_back(RunLines& run, LinePoint from) {
  if (!is_at_line(run, from)) return previous_phase(run, from.step);
  const RunLines::Step lines = run.at(from.step);
  const std::optional<StopIndex> to = lines->trace().back(from.stop);
  if (from.stop != lines->first() && may_step_to(*lines, from.stop, to))
    return {LinePoint{from.step, *to}};
  return previous_phase(run, from.step);
}

LineMove one_into(RunLines& run, LinePoint from) {
  if (!is_at_line(run, from)) return one_over(run, from);
  const RunLines::Step lines = run.at(from.step);
  std::vector<flow::WorkItem> own = handed_on(run, from);
  std::erase_if(own, [&](const flow::WorkItem& one) { return lines->put_stop(one) != from.stop; });
  const auto to = lines->is_own(from.stop) ? lines->next_line(from.stop) : std::nullopt;
  // A send is nothing but its hand-over. An append or a commit is a function of the log, which a reader wants to see.
  const bool enters_log = !own.empty() && own.front().queue <= Queue::CommittedEntries && to &&
                          lines->trace().out(*to) == from.stop;
  if (!own.empty() && !enters_log) {
    const auto has_other_taker = [&](const flow::WorkItem& one) {
      return taker_text(one) != taker_text(own.front());
    };
    if (std::ranges::any_of(own, has_other_taker))
      return {{}, "This line hands work to several goroutines. Choose one."};
    return go_to_taker(run, from.step, own.front());
  }
  return to ? LineMove{LinePoint{from.step, *to}} : one_over(run, from);
}

LineMove past_folded(RunLines& run, LineMove move, LineMove (*go_on)(RunLines&, LinePoint)) {
  while (move.to && run.is_folded(*move.to)) {
    const LineMove next = go_on(run, *move.to);
    move = {next.to, next.sentence.empty() ? move.sentence : next.sentence};
  }
  return move;
}

}  // namespace

LineMove next_line_of(RunLines& run, const Goroutine& thread, std::size_t position) {
  std::size_t next = position + 1;
  for (; run.flow().reaches(next); ++next) {
    const Goroutine other = flow::goroutine_of(run.flow().action(next));
    if (other.kind == Goroutine::Kind::Start && other.at == thread.at) break;
    if (!runs_in(run, next, thread)) continue;
    return {LinePoint{next, run.at(next)->first()}, wake_sentence(run.flow(), position, next)};
  }
  if (!is_alive(run.flow().world_at(next - 1), thread))
    return next_code(run, position, to_text(thread) + " ends without running again. ");
  return {{},
          wait_sentence(run.flow().world_at(position), thread) + " " +
              nothing_in_limit("Nothing wakes it")};
}

LineMove last_line_of(RunLines& run, const Goroutine& thread, std::size_t position) {
  std::size_t earlier = previous_step(run.flow(), thread, position + 1);
  while (earlier != 0 && !runs_in(run, earlier, thread))
    earlier = previous_step(run.flow(), thread, earlier);
  if (earlier == 0) return {{}, text("{} has no earlier line.", to_text(thread))};
  return {LinePoint{earlier, run.at(earlier)->last()},
          text("{} ran to here at step {}.", to_text(thread), earlier)};
}

LineMove step_over(RunLines& run, LinePoint from) {
  return past_folded(run, one_over(run, from), one_over);
}

LineMove step_back(RunLines& run, LinePoint from) {
  return past_folded(run, one_back(run, from), one_back);
}

LineMove step_into(RunLines& run, LinePoint from) {
  return past_folded(run, one_into(run, from), one_over);
}

LineMove step_out(RunLines& run, LinePoint from, const flow::Trail* trail) {
  if (is_at_line(run, from)) {
    const std::vector<StopIndex> frames = run.at(from.step)->frames(from.stop);
    if (frames.size() > 1) return {LinePoint{from.step, frames[1]}};
  }
  const flow::CauseChain chain = stack_at(run, from, trail);
  if (chain.hops.empty() || !run.at(chain.hops.front().put_step)->has_code()) {
    return {{},
            text("This is the outermost frame. It began with {}.", origin_text(run.flow(), chain))};
  }
  const flow::Hop& hop = chain.hops.front();
  const RunLines::Step cause = run.at(hop.put_step);
  if (hop.is_resend) {
    return {point_of(run, hop),
            text("{} had it last, and it waited to be sent.", to_text(cause->flow().goroutine))};
  }
  return {point_of(run, hop),
          text("{} {}.", to_text(cause->flow().goroutine),
               hop.item ? put_text(cause->flow(), *hop.item) : "ends its wait")};
}

std::vector<flow::WorkItem> handed_on(RunLines& run, LinePoint at) {
  if (!is_at_line(run, at)) return {};
  const RunLines::Step lines = run.at(at.step);
  const auto is_here = [&](StopIndex stop) {
    return lines->trace().place_of(stop) == lines->trace().place_of(at.stop);
  };
  std::vector<flow::WorkItem> out;
  for (const flow::WorkItem& item : lines->flow().put) {
    if (is_handed_on(lines->flow(), item) &&
        std::ranges::any_of(lines->frames(lines->put_stop(item)), is_here))
      out.push_back(item);
  }
  return out;
}

std::string offer_text(const flow::WorkItem& item) {
  const bool is_queued = item.to.no != 0 && item.queue != Queue::Network;
  return text("{} \u2192 {}",
              is_queued ? text("{} for {}", item.name, server::to_text(item.to)) : to_text(item),
              taker_text(item));
}

LineMove go_to_taker(RunLines& run, std::size_t put_step, const flow::WorkItem& item) {
  const flow::ItemFate fate = run.flow().fate_of(item, put_step);
  if (fate.step == 0) {
    return {{},
            wait_sentence(run.flow().world_at(put_step), item) + " " +
                nothing_in_limit("It is not taken")};
  }
  if (fate.loss) {
    const std::string when = fate.step == put_step ? "" : text("At step {}: ", fate.step);
    return {{}, when + flow::loss_sentence({item, *fate.loss})};
  }
  const RunLines::Step taker = run.at(fate.step);
  if (!taker->has_code())
    return {{}, text("No code handles {}, which step {} takes.", to_text(item), fate.step)};
  return {LinePoint{fate.step, taker->take_stop(item)},
          text("{} {} {}{}.", to_text(taker->flow().goroutine),
               item.queue == Queue::Network ? "receives" : "takes", to_text(item),
               how_much_later(run.flow(), put_step, fate.step))};
}

}  // namespace orrery::debugger
