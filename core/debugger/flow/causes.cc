#include "debugger/flow/causes.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "sim/world_lookups.h"
#include "trace/backward_search.h"

namespace orrery::flow {
namespace {

using Origin = CauseChain::Origin;

int affinity(const WorkItem& item, const Cargoes& wanted) {
  int best = item.queue == Queue::RaftChanges ? -1 : 0;
  for (const Cargo& one : item.cargo) {
    if (std::ranges::any_of(wanted, [&](const Cargo& other) { return other.overlaps(one); }))
      best = std::max(best, one.kind == Cargo::Kind::Message ? 2 : 1);
  }
  return best;
}

// Several steps may have put the entries that one step takes.
WorkItem wanted_part(WorkItem item, const Cargoes& wanted) {
  if (item.first == item.last) return item;
  for (const Cargo& one : wanted) {
    if (!one.overlaps(item.cargo.front())) continue;
    item.first = item.cargo.front().first = std::max(item.first, one.first);
    item.last = item.cargo.front().last = std::min(item.last, one.last);
  }
  return item;
}

bool is_own(const Goroutine& goroutine, const WorkItem& item) {
  return goroutine.kind == Goroutine::Kind::Lane && is_held_by(item, goroutine.lane);
}

// Of the items that the step took, the one that it ran for.
std::optional<HandOver> main_input(RunFlow& run, std::size_t step, const Cargoes& wanted) {
  const StepFlow flow = run.at(step);
  const auto rank = [&](const WorkItem& item) {
    return std::tuple(!is_own(flow.goroutine, item) && !item.only_waits(),
                      item.queue == Queue::Network, affinity(item, wanted));
  };
  if (flow.taken.empty()) return std::nullopt;
  const auto best = rank(*std::ranges::max_element(flow.taken, {}, rank));
  std::vector<WorkItem> candidates;
  for (const WorkItem& item : flow.taken) {
    if (rank(item) == best || is_own(flow.goroutine, item))
      candidates.push_back(wanted_part(item, wanted));
  }
  for (std::size_t at = step - 1; at > 0; --at) {
    for (WorkItem& item : candidates) {
      if (run.at(at).puts(item)) return HandOver{std::move(item), at};
    }
  }
  return HandOver{candidates.front(), 0};
}

const TrailStep* step_on(const Trail* trail, std::size_t step) {
  return trail != nullptr && trail->steps().contains(step) ? &trail->steps().at(step) : nullptr;
}

std::optional<HandOver> input_of(RunFlow& run, std::size_t step, const Cargoes& wanted,
                                 const Trail* trail) {
  const TrailStep* known = step_on(trail, step);
  return known != nullptr && known->cause ? known->cause : main_input(run, step, wanted);
}

// If the step sends the trail's subject again, the step that had it last. Otherwise 0.
std::size_t kept_since(const Trail* trail, std::size_t step) {
  const TrailStep* known = step_on(trail, step);
  return known != nullptr && known->resends ? known->previous : 0;
}

// The call of a real client is in no list of the simulator, so its first step is not known.
std::optional<Followed> subject_at(RunFlow& run, std::size_t step) {
  const trace::StepSubject subject = run.at(step).subject;
  if (subject.has_entry())
    return followed_entry(run, step - 1, subject.member, subject.entry.index);
  if (subject.client == 0) return std::nullopt;
  const std::size_t first = trace::first_step_since(run, step - 1, [&](const sim::World& world) {
    const client::Client* caller = sim::find_client(world, subject.client);
    return caller != nullptr && caller->calls().contains(subject.call);
  });
  if (first == 0) return std::nullopt;
  return Followed{Followed::Kind::Call, subject.client, subject.call, first};
}

// The first step of a chain that has a subject sets it. Returns whether this step began that subject.
bool passes_start_of(std::optional<Followed>& subject, RunFlow& run, std::size_t step) {
  if (!subject && step != 0) subject = subject_at(run, step);
  return subject && subject->first_step == step;
}

// Whether `step` only goes on with what its goroutine did at `from`, or had from the start.
bool stays_in_goroutine(RunFlow& run, std::size_t from, std::size_t step,
                        const std::optional<HandOver>& input) {
  if (from == 0) return true;
  const Goroutine goroutine = run.at(step).goroutine;
  return run.at(from).goroutine == goroutine && (!input || is_own(goroutine, input->item));
}

std::optional<Origin> origin_at(RunFlow& run, std::size_t step, bool is_first) {
  if (step == 0) return Origin::Start;
  const sim::Action action = run.action(step);
  const Goroutine::Kind kind = goroutine_of(action).kind;
  if (kind == Goroutine::Kind::Start) return Origin::Start;
  if (holds_alternative<sim::Submit>(action) || holds_alternative<sim::Arrive>(action))
    return Origin::Call;
  if (kind == Goroutine::Kind::None) return Origin::Fault;
  // A program makes its next call in the step that brings the last one's response.
  if (!is_first && begun_at(run, step)) return Origin::Call;
  return holds_alternative<sim::ClientWake>(action) ? std::optional(Origin::Timer) : std::nullopt;
}

server::Readiness readiness_in(const sim::World& world, const sim::RunLane& lane) {
  if (!is_alive(world, lane_goroutine(lane.member, lane.lane))) return server::kBlocked;
  return server::readiness(world.member(lane.member), lane.lane);
}

bool is_due_by_timer(RunFlow& run, std::size_t step) {
  const sim::Action action = run.action(step);
  const auto* lane = get_if<sim::RunLane>(&action);
  return lane == nullptr || readiness_in(run.world_at(step - 1), *lane).due != Nanos(0);
}

// Returns the step that gave this one its input.
std::size_t add_hop(RunFlow& run, std::size_t step, const std::optional<HandOver>& input,
                    std::vector<Hop>& hops, Cargoes& wanted) {
  const std::size_t from = input ? input->put_step : waking_step(run, step, 0);
  if (stays_in_goroutine(run, from, step, input)) return from;
  Hop& hop = hops.emplace_back(Hop{{}, from, step});
  if (input) hop.item = input->item, wanted = input->item.cargo;
  return from;
}

}  // namespace

std::size_t waking_step(RunFlow& run, std::size_t step, std::size_t since) {
  const sim::Action action = run.action(step);
  const auto* lane = get_if<sim::RunLane>(&action);
  if (lane == nullptr) return 0;
  const sim::Subject subject{
      .kind = sim::Subject::Kind::Lane, .owner = lane->member, .lane = lane->lane};
  const std::uint64_t floor = run.world_at(since).steps();
  const std::size_t found = trace::first_step_since(run, step - 1, [&](const sim::World& world) {
    const server::Readiness ready = readiness_in(world, *lane);
    return world.steps() >= floor && ready.enabled && ready.due == Nanos(0) &&
           !world.held().contains(subject);
  });
  return found > since ? found : 0;
}

std::size_t previous_step(RunFlow& run, const Goroutine& goroutine, std::size_t step) {
  while (step-- > 1) {
    const Goroutine other = goroutine_of(run.action(step));
    if (other == goroutine) return step;
    if (other.kind == Goroutine::Kind::Start && other.at == goroutine.at) break;
  }
  return 0;
}

CauseChain causes_of(RunFlow& run, std::size_t step, Cargoes wanted, const Trail* trail,
                     std::size_t max_hops) {
  std::vector<Hop> hops;
  std::optional<Followed> subject;
  bool has_kept_subject = false;
  const auto ending = [&](Origin origin) {
    if (has_kept_subject || origin == Origin::Start) subject.reset();
    return CauseChain{std::move(hops), origin, step, subject};
  };
  for (;;) {
    has_kept_subject |= passes_start_of(subject, run, step);
    const std::optional<Origin> origin = origin_at(run, step, hops.empty());
    const std::size_t kept = origin == Origin::Start ? 0 : kept_since(trail, step);
    if (origin && kept == 0) return ending(*origin);
    if (hops.size() == max_hops) return ending(Origin::TooFar);
    if (kept != 0) {
      hops.push_back({{}, kept, std::exchange(step, kept), true});
      continue;
    }
    const std::optional<HandOver> input = input_of(run, step, wanted, trail);
    if (!input && is_due_by_timer(run, step)) return ending(Origin::Timer);
    step = add_hop(run, step, input, hops, wanted);
  }
}

std::string watch_served_at(RunFlow& run, std::size_t step) {
  const trace::StepSubject subject = run.at(step).subject;
  if (!subject.watcher) return {};
  const sim::World world = run.world_at(step - 1);
  const server::StreamLane* stream =
      world.member(subject.member).running().streams.find(subject.watcher->stream.value());
  const client::Client* owner =
      stream == nullptr ? nullptr : sim::find_client(world, stream->client.no);
  if (owner == nullptr) return {};
  for (const auto& [number, watch] : owner->watches()) {
    if (watch.stream == stream->client_stream && watch.watch_id == subject.watcher->id)
      return watch.name;
  }
  return {};
}

std::optional<Followed> begun_at(RunFlow& run, std::size_t step) {
  if (step == 0 || goroutine_of(run.action(step)).kind != Goroutine::Kind::Client)
    return std::nullopt;
  const std::vector<WorkItem>& put = run.at(step).put;
  for (const Queue queue : {Queue::OpenWatches, Queue::OpenCalls}) {
    const auto found = std::ranges::find(put, queue, &WorkItem::queue);
    if (found != put.end()) {
      return Followed{queue == Queue::OpenCalls ? Followed::Kind::Call : Followed::Kind::Watch,
                      found->at.no, found->first, step};
    }
  }
  // A real client's call shows only in its packet.
  const Cargo* call = put.empty() ? nullptr : find_cargo(put.front().cargo, Cargo::Kind::Call);
  if (call == nullptr || !holds_alternative<sim::Submit>(run.action(step))) return std::nullopt;
  return Followed{Followed::Kind::Call, put.front().at.no, call->first, step};
}

std::optional<Followed> followed_entry(RunFlow& run, std::size_t position, std::uint32_t member,
                                       Index index) {
  const auto term_in = [&](const sim::World& world, std::uint32_t only) {
    Term latest;
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      const server::VolatileState* memory = memory_at(world, server::member_address(no));
      if (memory != nullptr && (only == 0 || only == no))
        latest = std::max(latest, memory->raft.log().term_or_zero(index));
    }
    return latest;
  };
  const Term term = term_in(run.world_at(position), member);
  if (term == Term(0)) return std::nullopt;
  const std::size_t first = trace::first_step_since(
      run, position, [&](const sim::World& world) { return term_in(world, 0) >= term; });
  return Followed{Followed::Kind::Entry, term.value(), index.value(), first};
}

}  // namespace orrery::flow
