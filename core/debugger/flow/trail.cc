#include "debugger/flow/trail.h"

#include <algorithm>
#include <ranges>

namespace orrery::flow {
namespace {

bool stays_in(const TrailStep& step, const WorkItem& item) {
  return step.goroutine.kind == Goroutine::Kind::Lane && is_held_by(item, step.goroutine.lane);
}

// `next` is the item by which the way goes on. An append or a commit says more than the message that reports it.
std::optional<WorkItem> item_to_show(const TrailStep& step, const WorkItem* next) {
  if (next == nullptr && step.loss) return step.loss->item;
  if (step.put.empty() || step.work != PhaseWork::None) return std::nullopt;
  const WorkItem& best = *std::ranges::min_element(step.put, {}, &WorkItem::queue);
  const WorkItem& shown = next == nullptr || best.queue <= Queue::CommittedEntries ? best : *next;
  return stays_in(step, shown) ? std::nullopt : std::optional(shown);
}

// An entry with many changes takes a step for each.
bool begins_work(const std::map<std::size_t, TrailStep>& steps, const TrailStep& step) {
  return step.work != PhaseWork::None && (!step.cause || steps.at(step.previous).work != step.work);
}

// What a watch gets without a cause is a new event.
bool is_resend(const TrailStep& step, bool has_taken, const Followed& subject) {
  return !has_taken && !step.put.empty() && step.previous != 0 &&
         subject.kind != Followed::Kind::Watch;
}

}  // namespace

Trail::Trail(const Followed& subject)
    : subject_(subject), read_(std::max<std::size_t>(subject.first_step, 1) - 1) {
  const server::Address client = server::client_address(static_cast<std::uint32_t>(subject.owner));
  switch (subject.kind) {
    case Followed::Kind::Call: cargo_ = {call_cargo(client, subject.number)}; break;
    case Followed::Kind::Watch:
      cargo_ = {{Cargo::Kind::Watch, subject.owner, subject.number}};
      break;
    case Followed::Kind::Entry:
      cargo_ = {{Cargo::Kind::Entries, subject.owner, subject.number}};
      break;
  }
}

void Trail::read_to(RunFlow& run, std::size_t step) {
  while (read_ < step && last_step_ == 0 && run.reaches(read_ + 1)) {
    const StepFlow& flow = run.at(read_ + 1);
    ++read_;
    read(flow);
  }
}

// Every later acknowledgment and commit index covers the entry too. They count only while they are news, and only
// from a member that has the entry: another one means a later leader's entry at that index.
bool Trail::carries(const WorkItem& item) const {
  const Cargo* entry = find_cargo(cargo_, Cargo::Kind::Entries);
  return std::ranges::any_of(item.cargo, [&](const Cargo& one) {
    if (one.kind != Cargo::Kind::Ack && one.kind != Cargo::Kind::Commit)
      return std::ranges::any_of(cargo_, [&](const Cargo& own) { return own.overlaps(one); });
    if (entry == nullptr || one.last < entry->first || committed_on_.contains(one.scope) ||
        !holders_.contains(item.at.no))
      return false;
    return one.kind == Cargo::Kind::Ack || subject_.kind == Followed::Kind::Entry ||
           handled_on_.contains(one.scope);
  });
}

WorkItem Trail::own_part(WorkItem item) const {
  if (item.first == item.last) return item;
  item.cargo = {*find_cargo(cargo_, Cargo::Kind::Entries)};
  item.first = item.last = item.cargo.front().first;
  return item;
}

void Trail::learn(const WorkItem& item, Cargo::Kind kind) {
  for (const Cargo& one : item.cargo) {
    if (one.kind == kind && std::ranges::count(cargo_, one) == 0) cargo_.push_back(one);
  }
}

void Trail::learn(const WorkItem& item, const TrailStep& step) {
  using enum Cargo::Kind;
  const auto forget = [&](Cargo::Kind kind) {
    std::erase_if(cargo_, [&](const Cargo& one) { return one.kind == kind; });
  };
  if (carries(item)) {
    if (item.queue == Queue::Handlers) handled_on_.insert(item.at.no);
    if (item.queue == Queue::Handlers) learn(item, Call);
    if (item.queue == Queue::OpenWatches) learn(item, Creation);
    if (is_held_by(item, {.kind = server::LaneKind::Read})) learn(item, Read);
  }
  if (!step.cause) return;
  const WorkItem& taken = step.cause->item;
  if (taken.queue == Queue::WatchRequests && item.queue == Queue::ControlChannel) {
    forget(Creation);
    learn(item, Watcher);
  }
  const bool proposes =
      taken.queue == Queue::Handlers ||
      (taken.queue == Queue::Network && find_cargo(taken.cargo, Proposal) != nullptr);
  if (!proposes) return;
  learn(item, Proposal);
  if (item.queue != Queue::NewEntries) return;
  forget(Entries);  // of the login before the call, or of an earlier attempt
  committed_on_.clear();
  holders_.clear();
  learn(item, Entries);
}

// In a batch, the acknowledgment of a later entry covers the subject too, but it came by another request's way.
bool Trail::is_better_cause(const HandOver& one, const HandOver& other) const {
  const std::size_t gaps = steps_.at(one.put_step).gaps;
  const std::size_t other_gaps = steps_.at(other.put_step).gaps;
  return gaps != other_gaps ? gaps < other_gaps : one.put_step > other.put_step;
}

// Returns whether the step ended the wait of any of the subject's items.
bool Trail::take(const StepFlow& flow, TrailStep& step) {
  return 0 < std::erase_if(open_, [&](std::size_t place) {
           Wait& wait = waits_[place];
           const WorkItem& item = wait.hand_over.item;
           const std::optional<LossReason> loss = flow.loses(item);
           if (!loss && !flow.takes(item)) return false;
           wait.until = read_;
           if (item.queue == Queue::OpenCalls) last_step_ = read_;
           if (loss && !step.loss) step.loss = Loss{item, *loss};
           if (!item.only_waits() && (!step.cause || is_better_cause(wait.hand_over, *step.cause)))
             step.cause = wait.hand_over;
           return true;
         });
}

// Without a cause, the step either ends a wait, as a timeout does, or sends again what its member had kept.
std::size_t Trail::previous_of(const TrailStep& step, bool has_taken) const {
  if (step.cause) return step.cause->put_step;
  for (const auto& [number, earlier] : steps_ | std::views::reverse) {
    if (has_taken || step.goroutine.kind == Goroutine::Kind::Client ||
        earlier.goroutine.at == step.goroutine.at)
      return number;
  }
  return steps_.empty() ? 0 : steps_.rbegin()->first;
}

// New entries at or before the entry's index replace it, unless it is among them.
void Trail::follow_logs(const StepFlow& flow, TrailStep& step) {
  const Cargo* entry = find_cargo(cargo_, Cargo::Kind::Entries);
  if (entry == nullptr) return;
  for (const WorkItem& item : flow.put) {
    const bool has_it =
        std::ranges::any_of(item.cargo, [&](const Cargo& one) { return one.overlaps(*entry); });
    if (has_it) {
      holders_.insert(item.at.no);
    } else if (item.queue == Queue::NewEntries && item.first <= entry->first &&
               holders_.erase(item.at.no) > 0 && item.group > entry->scope) {
      step.loss = {{Queue::NewEntries, item.at, entry->scope, entry->first, entry->first, {*entry}},
                   LossReason::Overwritten};
    }
    if (item.queue == Queue::EventChannel && !first_event_ &&
        flow.subject.entry == raft::EntryId{Term(entry->scope), Index(entry->first)})
      first_event_ = {read_, item};
  }
}

void Trail::read(const StepFlow& flow) {
  TrailStep step{flow.goroutine};
  const bool has_taken = take(flow, step);
  if (has_taken) step.work = flow.work;
  for (const WorkItem& item : flow.put) learn(item, step);
  follow_logs(flow, step);
  const Cargo* entry = find_cargo(cargo_, Cargo::Kind::Entries);
  for (const WorkItem& item : flow.put) {
    if (item.queue == Queue::CommittedEntries && entry != nullptr && item.last >= entry->first)
      committed_on_.insert(item.at.no);
    if (!carries(item)) continue;
    step.put.push_back(own_part(item));
    if (const auto loss = flow.loses(item)) {
      if (!step.loss) step.loss = Loss{item, *loss};
      continue;
    }
    open_.push_back(waits_.size());
    waits_.push_back({{step.put.back(), read_}});
  }
  if (!has_taken && step.put.empty() && !step.loss) return;
  // A real client's call is in no list of the simulator.
  if (subject_.kind == Followed::Kind::Call && step.cause &&
      step.goroutine.kind == Goroutine::Kind::Client &&
      std::ranges::count(steps_.begin()->second.put, Queue::OpenCalls, &WorkItem::queue) == 0) {
    last_step_ = read_;
  }
  step.previous = previous_of(step, has_taken);
  step.resends = is_resend(step, has_taken, subject_);
  if (step.previous != 0) step.gaps = steps_.at(step.previous).gaps + (step.cause ? 0U : 1U);
  steps_.emplace(read_, std::move(step));
}

std::vector<HandOver> Trail::waiting_at(std::size_t position) const {
  std::vector<HandOver> out;
  for (const Wait& wait : waits_) {
    if (wait.hand_over.put_step <= position && position < wait.until) out.push_back(wait.hand_over);
  }
  return out;
}

// Returns whether hand-overs join the whole way.
bool Trail::add_way_to(std::size_t end, std::map<std::size_t, Waypoint>& way) const {
  bool is_whole = true;
  const WorkItem* next = nullptr;
  for (std::size_t at = end; at != 0;) {
    const TrailStep& step = steps_.at(at);
    const Waypoint point{at, item_to_show(step, next), next == nullptr && at != last_step_};
    if (point.item || next == nullptr || begins_work(steps_, step)) way.try_emplace(at, point);
    is_whole = is_whole && !point.is_stuck && step.work != PhaseWork::Refuse;
    next = step.cause ? &step.cause->item : nullptr;
    at = step.previous;
  }
  return is_whole;
}

std::vector<Waypoint> Trail::route(RunFlow& run, std::size_t step) {
  std::vector<Waypoint> out;
  if (subject_.kind == Followed::Kind::Call) {
    read_to(run, SIZE_MAX);
    if (steps_.empty()) return out;
    std::map<std::size_t, Waypoint> way;
    // If the call was held up, the first loss is usually the reason.
    const auto lost =
        std::ranges::find_if(steps_, [](const auto& one) { return one.second.loss.has_value(); });
    if (!add_way_to(steps_.rbegin()->first, way) && lost != steps_.end())
      add_way_to(lost->first, way);
    if (first_event_ && steps_.contains(first_event_->step))
      way.insert_or_assign(first_event_->step, *first_event_);
    for (auto& [number, point] : way) out.push_back(std::move(point));
    return out;
  }
  const auto add = [&](std::size_t number, const TrailStep& one) {
    Waypoint point{number, item_to_show(one, nullptr)};
    if (point.item || begins_work(steps_, one) || subject_.kind == Followed::Kind::Watch)
      out.push_back(std::move(point));
  };
  for (const auto& [number, one] : steps_) add(number, one);
  while ((out.empty() || out.back().step <= step) && run.reaches(read_ + 1)) {
    read_to(run, read_ + 1);
    if (const auto found = steps_.find(read_); found != steps_.end()) add(read_, found->second);
  }
  return out;
}

}  // namespace orrery::flow
