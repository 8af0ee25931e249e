// Answers Why? about the events of a watch: why one did not arrive, why one did, or why it lacks its previous value.
#include <algorithm>
#include <ranges>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "trace/lease_names.h"
#include "why/question/watch_inquiry.h"

namespace orrery::explain {
namespace {

bool lacks_record(const server::VolatileState& memory, std::int64_t revision) {
  const auto stored = memory.store.events_in(memory.backend, revision, revision + 1);
  return memory.store.current_revision() >= revision && stored && stored->empty();
}

bool is_watched(const client::Watch& watch, const Blob& key) {
  return range_covers(watch.request.key, watch.request.range_end, key);
}

// The key may be the one that the user meant, had the watch been a prefix.
bool lacks_prefix(const client::Watch& watch, const Blob& key) {
  return watch.request.range_end.empty() && key != watch.request.key &&
         key.view().starts_with(watch.request.key.view());
}

std::string reused_revision_sentence(const client::Watch& watch, std::int64_t revision) {
  return text(
      "The cluster was rebuilt from older data, so this change made revision {} again. The watch "
      "resumed on n{} at a later revision.",
      revision, watch.via);
}

std::string no_prev_kv_sentence(const std::string& watch) {
  return text("{} was created without --prev-kv, and etcd sends previous values only on request.",
              watch);
}

// Why the user may not have expected this event, as a sentence after a space.
std::string surprise_in(const sim::World& world, const client::Watch& watch,
                        const mvccpb::Event& event) {
  const std::int64_t revision = event.kv.mod_revision;
  const server::VolatileState* memory = sim::find_furthest(world);
  const std::int64_t start = watch.request.start_revision;
  if (memory != nullptr && start > 0 && start == memory->store.compact_revision()) {
    return text(" The compaction at revision {} keeps that revision, so a watch may start there.",
                start);
  }
  if (start == revision) return " A watch includes the revision that it starts at.";
  const bool is_put = event.type == mvccpb::EventType::Put;
  if (memory == nullptr || !is_put || revision <= 2) return {};
  const auto before = key_on(*memory, event.kv.key, revision - 1);
  return before && before->value == event.kv.value
             ? " Every put is an event, even if the value stays the same."
             : "";
}

}  // namespace

// Nothing is in the way now. Either the member has lost the change, or the event is still on its way.
std::string WatchInquiry::explain_unblocked(const mvccpb::Event& event,
                                            const std::string& state_text) {
  const watch::Watcher* one = watcher();
  if (one == nullptr || one->place != watch::Place::Synced) return state_text;
  const server::VolatileState& memory = inquiry_.world().member(watch_.via).running();
  const std::int64_t revision = event.kv.mod_revision;
  if (one->start_revision > revision) {
    return inquiry_.world().recovery() ? reused_revision_sentence(watch_, revision) : state_text;
  }
  if (memory.store.current_revision() < revision) {
    const std::string lag = explain_lag(inquiry_, watch_.via, inquiry_.position());
    return text("n{} has yet to apply revision {}{}.", watch_.via, revision,
                lag.empty() ? "" : ": " + lag);
  }
  if (lacks_record(memory, revision)) {
    return text("n{}'s store has no record of revision {}, so its watcher had nothing to send.",
                watch_.via, revision);
  }
  return text(
      "n{} has revision {} and counts its watcher as synced, but the event has not reached c{}.",
      watch_.via, revision, topic_.client);
}

// Whether the event can no longer arrive, because a later one has or because the member has lost it.
bool WatchInquiry::is_passed_over(const mvccpb::Event& event) {
  const mvccpb::Event* last = last_event();
  const server::VolatileState* memory = sim::find_running(inquiry_.world(), watch_.via);
  return watch_.state == client::Watch::State::Canceled ||
         (last != nullptr && last->kv.mod_revision > event.kv.mod_revision) ||
         (memory != nullptr && lacks_record(*memory, event.kv.mod_revision));
}

bool WatchInquiry::is_coming(const mvccpb::Event& event) {
  return is_on_its_way(inquiry_.world(), topic_.client, topic_.watch, event);
}

// At the prompt, a write returns before its event arrives. That is no harm, and has no cause that a replay could find.
void WatchInquiry::answer_coming(const mvccpb::Event& event) {
  inquiry_.ask(text("Why has {} not received {}?", name_, change_text(event)), about_);
  add_creation();
  add_write(event);
  inquiry_.conclude("The event is on its way, and `settle` delivers it.", LinkRole::Outcome,
                    inquiry_.position(), text("{} has not received {}.", name_, change_text(event)),
                    view());
}

std::string WatchInquiry::delivery_text(const mvccpb::Event& event, Nanos took) const {
  return text("Revision {} took {} to get from the first member that had it to {}.",
              event.kv.mod_revision, narration::time_text(took), name_);
}

bool WatchInquiry::answer_late(const mvccpb::Event& event) {
  const std::size_t applied = origin_of_revision(inquiry_, event.kv.mod_revision).step;
  const std::size_t received = step_of_receipt(event);
  if (applied == 0 || received <= applied + 1 || is_from_history(event)) return false;
  const Nanos began = inquiry_.world_at(applied).now();
  const Nanos took(inquiry_.world_at(received).now() - began);
  if (took < millis(100)) return false;
  const std::string time = narration::time_text(took);
  inquiry_.ask(text("Why did {} reach {} only after {}?", change_text(event), name_, time), about_);
  add_creation();
  add_write(event);
  inquiry_.expect_result(topic_, name_);
  inquiry_.conclude(delivery_text(event, took), LinkRole::Outcome, received - 1,
                    text("{} gets the event in the next step.", name_), view());
  return true;
}

void WatchInquiry::answer_missing(const mvccpb::Event& event) {
  if (is_coming(event)) return answer_coming(event);
  inquiry_.ask(is_passed_over(event)
                   ? text("Why did {} miss {}?", name_, change_text(event))
                   : text("Why has {} not received {}?", name_, change_text(event)),
               about_);
  add_creation();
  const auto ended = watch_.state == client::Watch::State::Canceled
                         ? follow_request(inquiry_, topic_, inquiry_.position())
                         : std::nullopt;
  std::string sentence;
  if (ended) {
    add_request_link(inquiry_, origin_of_revision(inquiry_, event.kv.mod_revision));
    sentence = explain_end(*ended);
    inquiry_.add(LinkRole::Spread, ended->request.last_step,
                 text("{} ends: {}.", name_, ended->request.result), view());
  } else if (sentence = explain_failed_login(); sentence.empty()) {
    add_write(event);
    const trace::Obstacle found = state();
    inquiry_.add_faults(found.blockers, inquiry_.position());
    sentence = found.blockers.empty() ? explain_unblocked(event, found.text) : found.text;
    if (!found.blockers.empty() || watcher() == nullptr)
      inquiry_.add_wait(inquiry_.position(), sentence, view());
  }
  const bool is_only_late =
      is_on_its_way(inquiry_.world(), topic_.client, topic_.watch, event, seconds(5));
  inquiry_.conclude(sentence, is_only_late ? LinkRole::Outcome : LinkRole::Harm,
                    inquiry_.position(), text("{} has not received {}.", name_, change_text(event)),
                    view());
}

bool WatchInquiry::answer_unwritten(const Blob& key) {
  const FoundCall write = last_call(inquiry_.world(), [&](const client::Call& call) {
    return key.empty() ? writes_into(call.request, watch_.request.key, watch_.request.range_end)
                       : is_watched(watch_, key) && writes_into(call.request, key, {});
  });
  if (!write) return false;
  const rpc::Request& request = write.call->request;
  std::string sentence;
  if (const auto failed = follow_failure(inquiry_, write)) {
    sentence = "The write has not taken effect. " + explain_failure(inquiry_, *failed, false);
  } else if (has_changed_nothing(*write.call)) {
    sentence = text("{} changed no key, so it made no revision and no event.",
                    add_call_link(inquiry_, write, LinkRole::Setup));
  } else {
    return false;
  }
  inquiry_.ask(
      text("Why has {} received no event for \"{}\"?", name_, narration::describe_request(request)),
      about_);
  add_creation();
  inquiry_.conclude(sentence, LinkRole::Outcome, inquiry_.position(),
                    text("{} has no event to deliver.", name_), view());
  return true;
}

std::string WatchInquiry::explain_unwanted(const mvccpb::Event& event) {
  const rpc::WatchCreateRequest& request = watch_.request;
  if (!is_watched(watch_, event.kv.key)) {
    return text("{} is outside the watched keys ({}).{}", narration::shown_key(event.kv.key),
                narration::describe_range(request.key, request.range_end),
                lacks_prefix(watch_, event.kv.key)
                    ? " Without --prefix, a watch covers a single key."
                    : "");
  }
  const std::int64_t start = first_wanted_revision(watch_);
  if (event.kv.mod_revision >= start) {
    return text("{} was created with a filter that drops {}.", name_,
                event.type == mvccpb::EventType::Put ? "puts" : "deletions");
  }
  if (request.start_revision > 0) {
    return text(
        "That change made revision {}, and {} asked to start at revision {}. A watch gets nothing "
        "older than its start.",
        event.kv.mod_revision, name_, start);
  }
  return text(
      "That change made revision {}, before n{} created the watch. Without --rev, a watch gets "
      "only later changes.",
      event.kv.mod_revision, watch_.via);
}

// The watch did what it was asked to, so this looks for the change that the user most likely had in mind.
bool WatchInquiry::answer_unwanted(const Blob& key) {
  const std::int64_t start = first_wanted_revision(watch_);
  if (start <= 0) return false;
  std::vector<mvccpb::Event> changes = changes_not_received(inquiry_.world(), watch_);
  const auto coming = first_missing_event(inquiry_.world(), watch_, key);
  std::erase_if(changes, [&](const mvccpb::Event& one) {
    return (!key.empty() && one.kv.key != key) ||
           (coming &&
            (one.kv.mod_revision >= coming->kv.mod_revision || !is_watched(watch_, one.kv.key)));
  });
  const auto likelihood = [&](const mvccpb::Event& one) {
    const bool is_near = is_watched(watch_, one.kv.key) || lacks_prefix(watch_, one.kv.key);
    return std::pair(is_near, one.kv.mod_revision);
  };
  const auto meant = std::ranges::max_element(changes, {}, likelihood);
  if (meant == changes.end()) return false;
  // A change of another key is worth naming only if nothing has arrived since.
  const mvccpb::Event* last = last_event();
  const std::int64_t seen = last == nullptr ? start - 1 : last->kv.mod_revision;
  if (key.empty() && !likelihood(*meant).first && meant->kv.mod_revision <= seen) return false;
  inquiry_.ask(text("Why did {} not receive {}?", name_, change_text(*meant)), about_);
  add_creation();
  const WriteOrigin origin = add_write(*meant);
  const bool is_reused = watch_.resumed > 0 && is_watched(watch_, meant->kv.key) &&
                         meant->kv.mod_revision < start && watch_.request.start_revision == 0 &&
                         inquiry_.world_at(origin.step).recovery();
  std::string sentence = is_reused ? reused_revision_sentence(watch_, meant->kv.mod_revision)
                                   : explain_unwanted(*meant);
  // The user may as well be waiting for that key to expire.
  const server::VolatileState* memory = sim::find_furthest(inquiry_.world());
  const LeaseId lease = memory == nullptr ? LeaseId() : memory->lessor.lease_of(meant->kv.key);
  const bool is_older =
      !is_reused && watch_.request.start_revision == 0 && meant->kv.mod_revision < start;
  if (lease != LeaseId(0) && is_older && last == nullptr && is_watched(watch_, meant->kv.key)) {
    inquiry_.ask(text("Why has {} received {}?", name_, "no event"), about_);
    sentence = explain_lease(inquiry_, lease, meant->kv.key) +
               " Without --rev, a watch gets only later changes.";
  }
  inquiry_.conclude(std::move(sentence), LinkRole::Outcome, inquiry_.position(),
                    text("{} has not received {}.", name_, change_text(*meant)), view());
  return true;
}

void WatchInquiry::answer_received(const mvccpb::Event& event, const std::string& more) {
  inquiry_.ask(text("Why did {} receive {}?", name_, change_text(event)), about_);
  add_creation();
  const WriteOrigin origin = add_write(event);
  std::string sentence;
  if (const LeaseId lease = revoked_lease(origin); lease != LeaseId(0))
    sentence = explain_lease(inquiry_, lease, event.kv.key);
  if (sentence.empty()) {
    sentence = text("Revision {} comes from {}.{}", event.kv.mod_revision,
                    origin_text(inquiry_, origin), surprise_in(inquiry_.world(), watch_, event));
  }
  inquiry_.conclude(sentence + more, LinkRole::Outcome, step_of_receipt(event),
                    text("{} receives {}.", name_, change_text(event)), view());
}

void WatchInquiry::answer_missed(const Blob& key) {
  inquiry_.expect_result(topic_, name_);
  const bool is_canceled = watch_.state == client::Watch::State::Canceled;
  if (key.empty() || is_watched(watch_, key)) {
    if (const auto missing = first_missing_event(inquiry_.world(), watch_, key)) {
      // A change that will never arrive matters more than one that is about to.
      if (!is_coming(*missing) || !answer_unwanted(key)) answer_missing(*missing);
      return;
    }
    if (is_canceled && first_wanted_revision(watch_) <= 0) return answer_canceled();
  }
  if (answer_unwritten(key) || answer_unwanted(key)) return;
  if (is_canceled) return answer_canceled();
  // Until a member has created the watch, it is not known which changes it will get.
  if (first_wanted_revision(watch_) <= 0) return answer_silent();
  const mvccpb::Event* last = last_event(key);
  if (last == nullptr && !key.empty()) {
    inquiry_.ask(text("Why has {} received no event of {}?", name_, narration::shown_key(key)),
                 about_);
    add_creation();
    return inquiry_.conclude(text("No member has a change of {}.", narration::shown_key(key)),
                             LinkRole::Outcome, inquiry_.position(),
                             text("{} has no event to deliver.", name_), view());
  }
  if (last == nullptr || !state().blockers.empty()) return answer_silent();
  if (answer_late(*last)) return;
  answer_nothing_missed(key, last);
}

void WatchInquiry::answer_nothing_missed(const Blob& key, const mvccpb::Event* last) {
  // The user may be waiting for the key to expire.
  const server::VolatileState* memory = sim::find_furthest(inquiry_.world());
  const LeaseId lease = memory == nullptr ? LeaseId() : memory->lessor.lease_of(last->kv.key);
  if (lease == LeaseId(0)) {
    inquiry_.correct_user(text("{} has missed no change{}.", name_,
                               key.empty() ? "" : " of " + narration::shown_key(key)));
    return answer_received(*last);
  }
  inquiry_.ask(
      text("Why has {} received no deletion of {}?", name_, narration::shown_key(last->kv.key)),
      about_);
  add_creation();
  inquiry_.conclude(explain_lease(inquiry_, lease, last->kv.key), LinkRole::Outcome,
                    inquiry_.position(), text("{} has no event to deliver.", name_), view());
}

std::string WatchInquiry::explain_no_previous_value(const mvccpb::Event& event,
                                                    std::size_t received) {
  const std::int64_t revision = event.kv.mod_revision;
  if (event.type == mvccpb::EventType::Put && event.kv.create_revision == revision) {
    return text("That put created {}, so the key had no previous value.",
                narration::shown_key(event.kv.key));
  }
  if (!watch_.request.prev_kv) return no_prev_kv_sentence(name_);
  const client::Watch* then = find_watch(inquiry_.world_at(received), topic_.client, topic_.watch);
  const std::uint32_t no = then == nullptr ? watch_.via : then->via;
  const server::VolatileState* memory = sim::find_running(inquiry_.world_at(received), no);
  const std::string rule =
      text("n{} reads the previous value at revision {} when it sends the event", no, revision - 1);
  if (memory == nullptr || memory->store.compact_revision() < revision)
    return rule + ", and found none.";
  return text("{}, and it had compacted at revision {}. {}", rule, memory->store.compact_revision(),
              explain_compaction(inquiry_, no, received));
}

void WatchInquiry::answer_previous_value(const Blob& key) {
  inquiry_.expect_result(topic_, name_);
  const mvccpb::Event* event = last_event(key);
  const auto coming = first_missing_event(inquiry_.world(), watch_, key);
  if (coming && !watch_.request.prev_kv && is_coming(*coming)) {
    inquiry_.ask(
        text("Why will {} receive {} without its previous value?", name_, change_text(*coming)),
        about_);
    add_creation();
    add_write(*coming);
    return inquiry_.conclude(no_prev_kv_sentence(name_), LinkRole::Outcome, inquiry_.position(),
                             "The event is on its way, and `settle` delivers it.", view());
  }
  if (event == nullptr) return answer_missed(key);
  // Of the events without one, the user hardly means the one that created its key.
  const auto rank = [](const mvccpb::Event& one) {
    return one.prev_kv ? 0 : 1 + static_cast<int>(one.kv.create_revision != one.kv.mod_revision);
  };
  for (const rpc::WatchResponse& response : watch_.responses) {
    for (const mvccpb::Event& one : response.events) {
      if ((key.empty() || one.kv.key == key) && rank(one) >= rank(*event)) event = &one;
    }
  }
  if (event->prev_kv) {
    inquiry_.correct_user(
        text("The event has its previous value, {}.", narration::shown(event->prev_kv->value)));
    return answer_received(*event);
  }
  inquiry_.ask(
      text("Why did {} receive {} without its previous value?", name_, change_text(*event)),
      about_);
  add_creation();
  add_request_link(inquiry_, origin_of_revision(inquiry_, event->kv.mod_revision));
  const std::size_t step = step_of_receipt(*event);
  inquiry_.conclude(explain_no_previous_value(*event, step), LinkRole::Outcome, step,
                    text("{} receives {}, without a previous value.", name_, change_text(*event)),
                    view());
}

}  // namespace orrery::explain
