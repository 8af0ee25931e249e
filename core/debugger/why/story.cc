#include "why/story.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "replay/intervention.h"
#include "replay/result_check.h"
#include "sim/world_lookups.h"
#include "trace/backward_search.h"
#include "trace/request_text.h"
#include "why/question/world_facts.h"
#include "why/step_link.h"

namespace orrery::explain {
namespace {

using EventKind = StoryRecord::Kind;
using GotKind = result::ClientResult::Kind;
using StartedKind = result::StartedWork::Kind;

constexpr std::size_t kMaxStoryRows = 6;
constexpr std::size_t kMaxFaultRows = 3;

template <class Predicate>
const StoryRecord* first_of(const RunEvents& events, const Predicate& matches) {
  const auto found = std::ranges::find_if(events, matches);
  return found == events.end() ? nullptr : &*found;
}

template <class Predicate>
const StoryRecord* last_of(const RunEvents& events, const Predicate& matches) {
  const auto found = std::ranges::find_if(events.rbegin(), events.rend(), matches);
  return found == events.rend() ? nullptr : &*found;
}

auto of_kind(EventKind kind) {
  return [kind](const StoryRecord& one) { return one.is(kind); };
}

auto unshared(EventKind kind) {
  return [kind](const StoryRecord& one) { return one.is(kind) && !one.is_shared; };
}

// Null if the program still runs, or if its lease expired only after its end.
const StoryRecord* end_of_program(const RunEvents& events) {
  const StoryRecord* last = last_of(events, [](const StoryRecord& one) {
    return one.is_of_subject &&
           (one.is(EventKind::Expired) || (one.is(EventKind::Ended) && one.thing == 0));
  });
  return last != nullptr && last->is(EventKind::Ended) ? last : nullptr;
}

// The event with which the subject got its result, or null if the result is a state that lasts to the run's end.
const StoryRecord* event_of_result(const RunEvents& events, const result::ClientResult& got) {
  if (got.work.kind == StartedKind::Program)
    return got.kind == GotKind::TwoHolders ? nullptr : end_of_program(events);
  if (got.kind == GotKind::LeaseLost || got.kind == GotKind::Waiting ||
      got.kind == GotKind::MissedEvent)
    return nullptr;
  return last_of(events, [](const StoryRecord& one) {
    return one.is_of_subject && (one.is(EventKind::Ended) || one.is(EventKind::TookEffect) ||
                                 one.is(EventKind::Received));
  });
}

// Scenario only counts the events of a watch, but two runs may differ in which they are.
std::string detailed_clause(const ResultOutcome& outcome, const result::ClientResult& got,
                            const RunEvents& events, std::string clause) {
  constexpr std::size_t kMaxListed = 3;
  std::vector<std::string> received;
  for (const StoryRecord& one : events) {
    if (one.is(EventKind::Received)) received.push_back(one.clause);
  }
  if (got.kind != GotKind::Ok || received.empty() || received.size() > kMaxListed) return clause;
  return text("{} receives {}", outcome.name, narration::format_list(received));
}

// Whether the result tells of something that happened before the time of its row. `event` has that time, unless null.
bool sums_up(const result::ClientResult& got, const RunEvents& events, const StoryRecord* event) {
  if (got.work.kind != StartedKind::Watch || got.kind != GotKind::Ok)
    return event == nullptr && got.is_bad() && got.kind != GotKind::MissedEvent;
  return std::ranges::any_of(
      events, [&](const StoryRecord& one) { return one.is(EventKind::Received) && &one != event; });
}

// Null if the work is no watch.
const client::Watch* watch_of(const result::StartedWork& work, const sim::World& world) {
  const client::Client& owner = *sim::find_client(world, work.client);
  if (work.kind != StartedKind::Watch) return nullptr;
  return work.name.empty() ? owner.watches().find(work.call) : owner.find_watch(work.name);
}

class StoryTeller {
 public:
  StoryTeller(sim::Timeline& timeline, const StorySetting& setting, const EventRecorder& here,
              const EventRecorder& there)
      : timeline_(timeline),
        setting_(setting),
        got_(setting.outcome.result),
        here_(here.events()),
        there_(there.events()) {
    match_events(here_, there_);
    const auto ending = [&](const StoryRecord* event, const EventRecorder& run,
                            const std::string& clause) {
      return StoryEvent{EventKind::Result, event != nullptr ? event->told.step : run.step(),
                        event != nullptr ? event->told.time : run.now(), 0,
                        sentence_about_subject(clause)};
    };
    // An event that never came is missing up to the end.
    const bool lacks_event =
        got_.kind == GotKind::Ok &&
        (first_of(there_, unshared(EventKind::Received)) != nullptr ||
         (got_.work.kind == StartedKind::Watch && failure_avoided() != nullptr));
    const StoryRecord* last = lacks_event ? nullptr : event_of_result(here_, got_);
    const std::string clause =
        detailed_clause(setting.outcome, got_, here_, clause_of(setting.outcome, got_));
    result_.here = ending(last, here, clause);
    if (sums_up(got_, here_, last)) result_.here->sentence = text("The result so far: {}.", clause);
    // What happened before the two runs part cannot be what sets them apart.
    const StoryRecord* theirs = event_of_result(there_, setting.other.result);
    const bool is_old = theirs != nullptr && theirs->told.step <= there.fork();
    const std::string other =
        detailed_clause(setting.outcome, setting.other.result, there_, setting.other.clause);
    result_.there = ending(is_old ? nullptr : theirs, there, other);
    if (is_old) result_.there->sentence = text("The result so far: {}.", other);
    result_.here->is_bad =
        got_.is_bad() || (!setting.other.result.is_bad() && !is_worse(got_, setting.other.result));
    result_.there->is_bad = setting.other.result.is_bad() || !result_.here->is_bad;
    std::erase_if(here_,
                  [&](const StoryRecord& one) { return one.told.step > result_.here->step; });
  }

  ToldStory tell() {
    add_faults();
    if (setting_.faulty_line != nullptr) add_faulty_line(*setting_.faulty_line);
    turn_ = turning_point();
    const RunEvents thread = thread_of_turn();
    const StoryRecord* hitch = hitch_in(thread);
    std::string mechanism = mechanism_of(thread, hitch);
    // From here on, the order is that of importance, and the first rows that fit are kept.
    add(turn_);
    add(hitch);
    add(deposal_before(hitch));
    add(last_of(thread, [](const StoryRecord& one) {
      return one.is(EventKind::Decision) && one.is_setback;
    }));
    add_moves(hitch);
    // A fault that holds nothing up has done its part by changing the leader, or the request's member.
    if (!are_all_causes_seen(thread)) {
      add(last_of(here_, unshared(EventKind::Elected)));
      if (moves_before(hitch).empty()) add(first_of(thread, of_kind(EventKind::Sent)));
    }
    add_thread(thread);
    add_background(thread);
    return {finished_rows(), std::move(mechanism)};
  }

 private:
  std::string sentence_about_subject(const std::string& clause) const {
    return got_.work.kind == StartedKind::Watch ? clause + "." : as_sentence(clause);
  }

  // -- the thread

  // A request that fails only in the other run.
  const StoryRecord* failure_avoided() const {
    return first_of(there_, [](const StoryRecord& one) {
      return !one.is_shared && one.is_setback && one.is(EventKind::Ended);
    });
  }

  // Null if the result is its own turning point.
  const StoryRecord* turning_point() const {
    const bool is_call = got_.work.kind == StartedKind::Call;
    const bool is_unanswered =
        got_.kind == GotKind::Waiting || (is_call && got_.kind == GotKind::Failed &&
                                          !got_.error.ends_with(wire_text(Errc::LeaseNotFound)));
    const result::ResultChange change = compare(setting_.other.result, got_);
    if (is_unanswered || got_.kind == GotKind::Stale || got_.kind == GotKind::Canceled ||
        change == result::ResultChange::Later || change == result::ResultChange::Sooner)
      return nullptr;
    const bool has_lost_lease = got_.kind == GotKind::LeaseLost;
    const StoryRecord* expiry = last_of(here_, [&](const StoryRecord& one) {
      return one.is(EventKind::Expired) && (has_lost_lease ? one.is_of_subject : !one.is_shared);
    });
    if (expiry != nullptr) return expiry;
    // A write that has failed but taken effect changes nothing for its readers.
    return last_of(here_, [&](const StoryRecord& one) {
      const auto is_its_effect = [&](const StoryRecord& other) {
        return other.is(EventKind::TookEffect) && other.thing == one.thing;
      };
      // A compaction adds no event, so its failure can only have kept a watch from being canceled.
      if (one.is_of_compaction && setting_.other.result.kind != GotKind::Canceled) return false;
      const StoryRecord* elsewhere =
          one.is(EventKind::Ended) && one.is_setback ? first_of(there_, is_its_effect) : nullptr;
      return elsewhere != nullptr && !elsewhere->is_shared && !one.is_of_subject;
    });
  }

  // For a lease, it begins after the last renewal that got through.
  RunEvents thread_of_turn() const {
    RunEvents out;
    bool has_given_up = false;  // a renewal that was on its way may still get through afterwards
    for (const StoryRecord& one : here_) {
      if (&one == turn_) break;
      if (turn_ != nullptr ? one.thing != turn_->thing : !one.is_of_subject) continue;
      has_given_up = has_given_up || (one.is(EventKind::Decision) && one.is_setback);
      if (one.is(EventKind::Renewed) && !has_given_up) out.clear();
      out.push_back(one);
    }
    return out;
  }

  // The blockers that a cause has put in the event's way.
  std::vector<trace::Blocker> blockers_of_causes(const StoryRecord& event,
                                                 const std::vector<ComparedFault>& causes) const {
    std::vector<trace::Blocker> out = event.blockers;
    std::erase_if(out, [&](const trace::Blocker& blocker) {
      const std::size_t step = trace::step_behind(blocker, timeline_, event.told.step);
      return std::ranges::none_of(
          causes, [&](const ComparedFault& one) { return one.what.has_step(step); });
    });
    return out;
  }

  // Each look at a blocker takes a search through the run.
  static RunEvents blocked_events(RunEvents thread) {
    constexpr std::size_t kMaxExamined = 8;
    std::erase_if(thread, [](const StoryRecord& one) { return one.blockers.empty(); });
    if (thread.size() > kMaxExamined) thread.resize(kMaxExamined);
    return thread;
  }

  // What held the thread up: the wait behind which most causes stand, or else the last one.
  const StoryRecord* hitch_in(const RunEvents& thread) const {
    std::size_t step = 0;
    std::ptrdiff_t most = 0;
    for (const StoryRecord& one : blocked_events(thread)) {
      const auto count = std::ranges::count_if(setting_.causes, [&](const ComparedFault& cause) {
        return !blockers_of_causes(one, {cause}).empty();
      });
      if (count > std::exchange(most, std::max(most, count))) step = one.told.step;
    }
    return last_of(thread, [&](const StoryRecord& one) {
      return (one.is(EventKind::Stuck) || one.is(EventKind::Served)) &&
             (step == 0 || one.told.step == step);
    });
  }

  // The client's moves that took the thread to the member at which it was held up, the last one first. They can be
  // older than the thread, as when a lease was still renewed at that member.
  std::vector<const StoryRecord*> moves_before(const StoryRecord* hitch) const {
    constexpr std::size_t kMaxMoves = 2;
    const StoryRecord* end = hitch != nullptr ? hitch : turn_;
    std::vector<const StoryRecord*> out;
    for (const StoryRecord& one : here_ | std::views::reverse) {
      const bool is_its = end == nullptr
                              ? one.is_of_subject && !one.is_shared
                              : one.thing == end->thing && one.told.step < end->told.step;
      if (one.is_move && is_its && out.size() < kMaxMoves) out.push_back(&one);
    }
    return out;
  }

  bool are_all_causes_seen(const RunEvents& thread) const {
    const RunEvents blocked = blocked_events(thread);
    return std::ranges::all_of(setting_.causes, [&](const ComparedFault& cause) {
      return std::ranges::any_of(blocked, [&](const StoryRecord& one) {
        return !blockers_of_causes(one, {cause}).empty();
      });
    });
  }

  // -- the sentence

  // "no quorum until 5 s". requires: there is none at `step`
  std::string no_quorum_since(std::size_t step) const {
    while (++step <= result_.here->step) {
      const sim::Action action = timeline_.action_before(step);
      if (!narration::is_act_of_people(action) || holds_alternative<sim::Submit>(action)) continue;
      const sim::World then = timeline_.world_at(step);
      if (has_connected_majority(then))
        return "no quorum until " + narration::time_text(then.now());
    }
    return "no quorum";
  }

  // "it waited at n1 for a leader while n2 and n3 were down, which left no quorum"
  std::string clause_of_hitch(const StoryRecord& hitch) const {
    const std::vector<trace::Blocker> blockers = blockers_of_causes(hitch, setting_.causes);
    if (blockers.empty()) return hitch.clause;
    const sim::World then = timeline_.world_at(hitch.told.step);
    // A quorum would be of no use to a member that is cut off.
    const bool lacks_quorum = !has_connected_majority(then) && blockers.size() >= 2 &&
                              !trace::is_isolated(then, server::member_address(hitch.told.member));
    return text("{} while {}{}", hitch.clause,
                trace::blockers_text(then, blockers, trace::Tense::Past),
                lacks_quorum ? ", which left " + no_quorum_since(hitch.told.step) : "");
  }

  bool is_compacted() const {
    return got_.kind == GotKind::Canceled && wire_text(Errc::Compacted).ends_with(got_.error);
  }

  // What took away the last leader, if the hitch's member had none.
  const StoryRecord* deposal_before(const StoryRecord* hitch) const {
    if (hitch == nullptr) return nullptr;
    const StoryRecord* last = last_of(here_, [&](const StoryRecord& one) {
      return one.told.step < hitch->told.step &&
             (one.is(EventKind::Deposed) || one.is(EventKind::Elected));
    });
    return last != nullptr && last->is(EventKind::Deposed) ? last : nullptr;
  }

  // The end of the opening about a canceled watch. `setback` is what held the watch up.
  std::string compaction_clause(const StoryRecord* setback) const {
    const sim::World last = timeline_.world_at(setting_.outcome.until);
    const client::Watch* watch = watch_of(got_.work, last);
    if (!is_compacted() || setback == nullptr || watch == nullptr) return {};
    const std::int64_t revision = watch->responses.back().compact_revision;
    const sim::World then = timeline_.world_at(setback->told.step);
    const server::VolatileState* memory = sim::find_furthest(then);
    if (memory == nullptr) return ", and revisions that it still needed were compacted";
    return memory->store.compact_revision() >= revision
               ? ", and an earlier compaction had removed revisions that it still needed"
               : ", and a compaction then removed revisions that it still needed";
  }

  bool is_late_watch() const {
    return got_.work.kind == StartedKind::Watch && got_.latency >= result::kNotableDelay &&
           got_.content == setting_.other.result.content;
  }

  std::string what_happened() const {
    const std::string& name = setting_.outcome.name;
    if (got_.kind == GotKind::Stale) return name + " returned an old value";
    if (got_.kind == GotKind::Waiting) return name + " has no response yet";
    if (got_.kind == GotKind::Failed) {
      return name + (got_.effect == trace::WriteEffect::Taken ? " took effect but reported an error"
                                                              : " failed");
    }
    if (got_.kind == GotKind::Canceled) return name + " was canceled";
    if (got_.work.kind == StartedKind::Call && got_.latency >= result::kNotableDelay)
      return text("{} took {}", name, narration::time_text(got_.latency));
    if (is_late_watch())
      return text("{} got an event {} late", name, narration::time_text(got_.latency));
    return got_.work.kind == StartedKind::Watch &&
                   first_of(there_, unshared(EventKind::Received)) != nullptr
               ? name + " lacks an event"
               : "";
  }

  // The hitch, together with what the client decided before and after it.
  std::string cause_in(const RunEvents& thread, const StoryRecord* hitch) const {
    std::string cause = hitch == nullptr ? "" : clause_of_hitch(*hitch);
    // A move that both runs share can be the work of another cause.
    const std::vector<const StoryRecord*> moves = moves_before(hitch);
    if (hitch != nullptr && !moves.empty() && moves.front()->told.member == hitch->told.member &&
        (setting_.causes.size() > 1 || !moves.front()->is_shared))
      cause = text("{}, and {}", moves.front()->clause, cause);
    const StoryRecord* decision = last_of(thread, [](const StoryRecord& one) {
      return one.is(EventKind::Decision) && !one.clause.empty();
    });
    // A late event has waited for its client to give up on that member.
    const bool ends_wait = decision != nullptr && hitch != nullptr && is_late_watch() &&
                           decision->is_move && decision->told.step > hitch->told.step;
    if (const StoryRecord* deposal = deposal_before(hitch)) cause += ", after " + deposal->clause;
    if (decision != nullptr && (cause.empty() || decision->is_setback || ends_wait))
      cause += (cause.empty() ? "" : ", and ") + decision->clause;
    return cause;
  }

  std::string mechanism_of_turn(const std::string& cause) const {
    if (turn_->is(EventKind::Expired))
      return as_sentence(turn_->clause + (cause.empty() ? "" : ": " + cause));
    return as_sentence(
        text("{} and had no effect{}", turn_->clause, cause.empty() ? "" : ", because " + cause));
  }

  std::string mechanism_of(const RunEvents& thread, const StoryRecord* hitch) const {
    std::string cause = cause_in(thread, hitch);
    if (turn_ != nullptr) return mechanism_of_turn(cause);
    const StoryRecord* lost = last_of(thread, unshared(EventKind::Disconnected));
    const StoryRecord* resumed = last_of(thread, unshared(EventKind::Resumed));
    const auto is_old = [](const StoryRecord& one) {
      return one.is(EventKind::Received) && one.is_setback && !one.is_shared;
    };
    if (lost != nullptr && resumed != nullptr && got_.kind == GotKind::Ok &&
        first_of(thread, is_old) != nullptr) {
      return sentence_about_subject(
          text("{} received a change from before it began, because {} and {}",
               setting_.outcome.name, lost->clause, resumed->clause));
    }
    // A program survives a broken connection, so only the direct answer can say what ended it.
    if (hitch == nullptr && got_.work.kind == StartedKind::Program) return {};
    // A watch that has resumed lacks nothing merely because it was disconnected.
    if (hitch == nullptr && lost != nullptr) {
      const bool is_back = resumed != nullptr && resumed->told.step > lost->told.step;
      cause = is_back && !is_compacted() ? "" : lost->clause;
    }
    const std::string happened = what_happened();
    if (cause.empty() || happened.empty()) return {};
    return sentence_about_subject(text("{}, because {}{}", happened, cause,
                                       compaction_clause(hitch != nullptr ? hitch : lost)));
  }

  // -- the rows

  bool has_room() const { return rows_.size() + 1 < kMaxStoryRows; }

  // What the other run has instead: the success of the same request, a renewal of the same lease, or another leader.
  std::optional<StoryEvent> counterpart_of(const StoryRecord& event) {
    if (event.is_shared || (event.is_of_subject && got_.work.kind == StartedKind::Call)) return {};
    const auto found = std::ranges::find_if(there_, [&](const StoryRecord& one) {
      if (one.is_shared || one.thing != event.thing) return false;
      if (!one.is(EventKind::Renewed))
        return one.told.kind == event.told.kind && !one.is(EventKind::Fault);
      return !event.is(EventKind::Expired) &&
             one.told.time + seconds(1).value() >= event.told.time &&
             std::ranges::none_of(rows_, [](const StoryRow& row) {
               return row.there && row.there->kind == EventKind::Renewed;
             });
    });
    if (found == there_.end()) return {};
    found->is_shared = true;  // so that it is told only once
    return found->told;
  }

  // Of several events with one identity, the first ones match.
  std::optional<StoryEvent> twin_of(const StoryRecord& event) const {
    const auto is_alike = [&](const StoryRecord& one) {
      return one.told.kind == event.told.kind && one.thing == event.thing &&
             one.detail == event.detail;
    };
    auto earlier = std::ranges::count_if(here_, [&](const StoryRecord& one) {
      return is_alike(one) && one.told.step < event.told.step;
    });
    return first_of(there_, [&](const StoryRecord& one) { return is_alike(one) && earlier-- == 0; })
        ->told;
  }

  // Takes the faults that the replays have cleared out of a wait's reasons. Returns false if the wait is not worth a
  // row, because no cause is behind it, or because a like one has a row.
  bool keep_only_causes(const StoryRecord& wait, std::string& sentence) {
    const std::vector<trace::Blocker> kept = blockers_of_causes(wait, setting_.causes);
    if ((kept.empty() && !told_waits_.empty()) || !told_waits_.insert(wait.clause).second)
      return false;
    const sim::World then = timeline_.world_at(wait.told.step);
    const std::string all =
        "because " + trace::blockers_text(then, wait.blockers, trace::Tense::Present);
    if (const std::size_t at = sentence.find(all); at != std::string::npos && !kept.empty()) {
      sentence.replace(at, all.size(),
                       "because " + trace::blockers_text(then, kept, trace::Tense::Present));
    }
    return true;
  }

  void add(const StoryRecord* event) {
    if (event == nullptr || !has_room()) return;
    const auto is_it = [&](const StoryRow& row) {
      return row.here && row.here->sentence == event->told.sentence;
    };
    const bool is_result = event->told.step == result_.here->step && event->is_of_subject &&
                           !event->is(EventKind::Stuck) && !event->is(EventKind::Decision);
    if (is_result || std::ranges::any_of(rows_, is_it)) return;
    StoryEvent told = event->told;
    if (!event->blockers.empty() && !keep_only_causes(*event, told.sentence)) return;
    const auto there = event->is_shared ? twin_of(*event) : counterpart_of(*event);
    // The same wait can have other reasons in the other run.
    const bool is_shared = event->is_shared && there->sentence == event->told.sentence;
    rows_.push_back({.here = std::move(told), .there = there, .is_shared = is_shared});
  }

  // A move for which there is no room goes into the row of the wait that it led to.
  void add_moves(const StoryRecord* hitch) {
    std::vector<std::string> folded;
    for (const StoryRecord* move : moves_before(hitch)) {
      if (!has_room()) folded.insert(folded.begin(), move->clause);
      add(move);
    }
    for (StoryRow& row : rows_) {
      if (hitch != nullptr && !folded.empty() && row.here->kind == hitch->told.kind)
        row.here->sentence += text(" Before that, {}.", joined(folded, ", and "));
    }
  }

  // A sentence after a space, if the fault has ended by the time of the result.
  std::string recovery_from(const Intervention& fault, Nanos period) const {
    constexpr Nanos kSameMoment = millis(100);
    for (std::size_t step = result_.here->step; step > fault.step(); --step) {
      const sim::Action action = timeline_.action_before(step);
      if (!narration::is_act_of_people(action) || !fault.has_step(fault_ended_by(timeline_, step)))
        continue;
      const Nanos length(timeline_.world_at(step).now() - timeline_.world_at(fault.step()).now());
      if (period != Nanos(0) && length > period + kSameMoment.value()) {
        return text(" A later fault overlaps it, so it is over only at {}, and not after {}.",
                    narration::time_text(timeline_.world_at(step).now()),
                    narration::time_text(period));
      }
      const std::string when =
          length < millis(1) ? "at once" : narration::time_text(length) + " later";
      if (const auto* restart = get_if<sim::Restart>(&action))
        return text(" n{} restarts {}.", restart->member, when);
      return text(" The {} ends {}.",
                  holds_alternative<sim::HealLink>(action) ? "partition" : "fault", when);
    }
    return {};
  }

  // An event that this run lacks.
  void add_missing(const StoryRecord* event) {
    if (event != nullptr && has_room() && event->told.step != result_.there->step)
      rows_.push_back({.there = event->told});
  }

  void add_fault(const Intervention& fault, Nanos period) {
    RunEvents parts = here_;
    std::erase_if(parts, [&](const StoryRecord& one) {
      return !one.is(EventKind::Fault) || !fault.has_step(one.told.step);
    });
    if (parts.empty()) return;
    const bool is_omitted = std::ranges::binary_search(setting_.omitted, fault.step());
    StoryRow row{.here = parts.back().told,
                 .is_shared = !is_omitted && std::ranges::all_of(parts, &StoryRecord::is_shared)};
    if (row.is_shared) row.there = twin_of(parts.back());
    // Who leads, and whether a quorum is left, may differ in the other run.
    if (row.is_shared && row.there->sentence != row.here->sentence) row.is_shared = false;
    for (const StoryRecord& one : parts | std::views::reverse | std::views::drop(1)) {
      if (holds_alternative<sim::Crash>(timeline_.action_before(one.told.step)))
        row.here->sentence = text("{} {}", one.told.sentence, row.here->sentence);
    }
    if (std::string links = degraded_links_sentence(timeline_, fault); !links.empty()) {
      if (row.is_shared) row.there->sentence = links;
      row.here->sentence = std::move(links);
    }
    const bool ends_quorum = has_connected_majority(timeline_.world_at(fault.steps.front() - 1)) &&
                             !has_connected_majority(timeline_.world_at(fault.step()));
    if (ends_quorum && !row.is_shared && timeline_.world().member_count() > 1)
      row.here->sentence += text(" That leaves {}.", no_quorum_since(fault.step()));
    row.here->sentence += recovery_from(fault, period);
    rows_.push_back(std::move(row));
  }

  void add_faults() {
    std::vector<ComparedFault> causes = setting_.causes;
    std::ranges::reverse(causes);
    std::ranges::stable_partition(causes, [&](const ComparedFault& one) {
      return std::ranges::binary_search(setting_.omitted, one.what.step());
    });
    for (const ComparedFault& one : causes | std::views::take(kMaxFaultRows))
      add_fault(one.what, one.period);
  }

  void add_faulty_line(const WhyLink& link) {
    const std::uint32_t member = link.about.members.empty() ? 0 : link.about.members.front();
    rows_.push_back({.here = StoryEvent{EventKind::FaultyLine, link.step,
                                        timeline_.world_at(link.step).now(), member, link.sentence},
                     .link = link});
  }

  void add_thread(const RunEvents& thread) {
    const auto is_waiting = [](const StoryRecord& one) {
      return one.is(EventKind::Stuck) && !one.blockers.empty();
    };
    // The renewals of a lease fail only because their client gives up.
    if (turn_ == nullptr || !turn_->is(EventKind::Expired))
      add(last_of(thread, unshared(EventKind::Ended)));
    add(last_of(thread, unshared(EventKind::Resumed)));
    // A decision names the broken connection itself.
    if (first_of(thread, unshared(EventKind::Decision)) == nullptr)
      add(last_of(thread, unshared(EventKind::Disconnected)));
    add(first_of(thread, unshared(EventKind::Decision)));
    if (got_.kind == GotKind::Failed) add(last_of(thread, of_kind(EventKind::TookEffect)));
    add(last_of(thread, is_waiting));
    add(last_of(thread, unshared(EventKind::Decision)));
    add(first_of(thread, [](const StoryRecord& one) {
      return one.is(EventKind::Received) && one.is_setback;
    }));
  }

  void add_background(const RunEvents& thread) {
    add(last_of(here_, unshared(EventKind::Acquired)));
    if (turn_ == nullptr) {
      // The fault may also have kept something from happening.
      add_missing(first_of(there_, unshared(EventKind::Expired)));
      add_missing(failure_avoided());
      if (first_of(thread, unshared(EventKind::Disconnected)) == nullptr) {
        add_missing(first_of(there_, [&](const StoryRecord& one) {
          return !one.is_shared && !one.blockers.empty() && (one.is_of_subject || !got_.is_bad());
        }));
      }
      const bool needs_history =
          got_.kind == GotKind::Stale || got_.kind == GotKind::MissedEvent || is_compacted();
      add(last_of(here_, [&](const StoryRecord& one) {
        return one.is(EventKind::TookEffect) && !one.is_of_subject &&
               (needs_history || !one.is_shared);
      }));
    }
    add(last_of(here_, unshared(EventKind::Extended)));
    add(last_of(thread, of_kind(EventKind::Renewed)));
    add(last_of(here_, unshared(EventKind::Elected)));
    add(last_of(thread, of_kind(EventKind::Stuck)));
    constexpr std::size_t kEnoughRows = 3;
    if (rows_.size() < kEnoughRows) add(first_of(thread, of_kind(EventKind::Sent)));
    for (const StoryRecord& one : here_ | std::views::reverse) {
      if (rows_.size() + 1 < kEnoughRows && !one.is(EventKind::Fault)) add(&one);
    }
  }

  // The step of this run at which a row is shown.
  std::size_t step_of(const StoryRow& row) const {
    if (row.here) return row.here->step;
    const std::size_t end = result_.here->step;
    const std::size_t later = trace::first_step_since(
        timeline_, end, [&](const sim::World& then) { return then.now() > row.there->time; });
    return later > 1 ? later - 1 : end;
  }

  void link_row(StoryRow& row) {
    const StoryEvent& event = row.here ? *row.here : *row.there;
    if (event.kind == EventKind::FaultyLine) return;
    row.link = {.step = step_of(row),
                .sentence = row.here ? event.sentence : "Only in the other run: " + event.sentence};
    if (event.kind == EventKind::Fault) row.link.role = LinkRole::Trigger;
    if (event.kind == EventKind::Result)
      row.link.role = got_.is_bad() ? LinkRole::Harm : LinkRole::Outcome;
    row.link.is_of_state =
        !row.here || event.kind == EventKind::Stuck || event.kind == EventKind::Result;
    if (row.link.is_of_state && event.member != 0) row.link.about.members = {event.member};
    if (event.kind == EventKind::Stuck) row.link.label = "stuck";
    if (event.kind == EventKind::Result) row.link.label = "result";
    complete_link(timeline_, row.link);
  }

  std::vector<StoryRow> finished_rows() {
    rows_.push_back(result_);
    for (StoryRow& row : rows_) link_row(row);
    std::ranges::stable_sort(rows_.begin(), rows_.end() - 1, {},
                             [](const StoryRow& row) { return row.link.step; });
    return std::move(rows_);
  }

  sim::Timeline& timeline_;          // not state
  const StorySetting& setting_;      // not state
  const result::ClientResult& got_;  // not state
  RunEvents here_;
  RunEvents there_;
  const StoryRecord* turn_ = nullptr;  // not state: points into here_
  std::set<std::string> told_waits_;   // their clauses
  StoryRow result_;
  std::vector<StoryRow> rows_;
};

}  // namespace

std::vector<trace::KeyRange> keys_read_by(const result::StartedWork& work,
                                          const sim::World& world) {
  const client::Client& owner = *sim::find_client(world, work.client);
  if (const client::Call* call =
          work.kind == StartedKind::Call ? owner.calls().find(work.call) : nullptr) {
    return holds_alternative<rpc::PutRequest>(call->request) ? std::vector<trace::KeyRange>()
                                                             : trace::keys_in(call->request);
  }
  const client::Watch* watch = watch_of(work, world);
  if (watch == nullptr) return {};
  return {{watch->request.key, watch->request.range_end}};
}

ToldStory tell_story(sim::Timeline& timeline, const StorySetting& setting,
                     const EventRecorder& here, const EventRecorder& there) {
  return StoryTeller(timeline, setting, here, there).tell();
}

}  // namespace orrery::explain
