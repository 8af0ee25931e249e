// The subjects of questions about a watch: the event that it lacks or got, or its end. Most of the work is to find the
// change that the user means.
#include <algorithm>
#include <map>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "why/question/subjects.h"

namespace orrery::explain {
namespace {

using mvccpb::Event;

// The name of another watch that has received the event, or nothing.
std::string other_receiver_of(const sim::World& world, const client::Watch& own,
                              const mvccpb::Event& event) {
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, watch] : client->watches()) {
      if (&watch == &own || watch.name.empty()) continue;
      if (std::ranges::count(events_of(watch, event.kv.key), event.kv, &mvccpb::Event::kv) > 0)
        return watch.name;
    }
  }
  return {};
}

class WatchSubject {
 public:
  WatchSubject(Slice& slice, const WatchTopic& topic, const client::Watch& watch)
      : slice_(slice), one_(slice, topic, watch), watch_(watch), name_(one_.name) {}

  void ask_about_state() {
    slice_.expect_result(one_.topic, name_);
    if (is_canceled()) return ask_about_end();
    if (const auto missing = first_missing_event(slice_.world(), watch_))
      return ask_about_missing(*missing);
    // A program has read what is older than its watch.
    if (watch_.program == 0 && ask_about_unwritten({})) return;
    const std::vector<Event> events = events_of(watch_);
    if (events.empty() || !blockers_of_watch(slice_, one_).empty()) return ask_about_silence();
    if (!ask_about_late(slowest_of(events), result::kNotableDelay))
      ask_about_received(events.back());
  }

  void ask_about_missed(const Blob& key) {
    slice_.expect_result(one_.topic, name_);
    if (key.empty() || is_watched(key)) {
      if (const auto missing = first_missing_event(slice_.world(), watch_, key)) {
        // A change that will never arrive matters more than one that is about to.
        if (!is_coming(*missing) || !ask_about_unwanted(key)) ask_about_missing(*missing);
        return;
      }
      if (is_canceled() && first_wanted_revision(watch_) <= 0) return ask_about_end();
    }
    if (ask_about_unwritten(key) || ask_about_unwanted(key)) return;
    if (is_canceled()) return ask_about_end();
    // Until a member has created the watch, it is not known which changes it will get.
    if (first_wanted_revision(watch_) <= 0) return ask_about_silence();
    ask_about_nothing_missed(key);
  }

  void ask_about_nothing_missed(const Blob& key) {
    const std::vector<Event> events = events_of(watch_, key);
    if (events.empty() && !key.empty()) return ask_about_unchanged(key);
    if (events.empty() || !blockers_of_watch(slice_, one_).empty()) return ask_about_silence();
    if (ask_about_late(events.back(), millis(100))) return;
    // The user may be waiting for the key to expire.
    const Blob& last = events.back().kv.key;
    if (!ask_about_leased(last, text("Why has {} received no deletion of {}?", name_,
                                     narration::shown_key(last))))
      ask_about_received(events.back());
  }

  void ask_about_previous_value(const Blob& key) {
    slice_.expect_result(one_.topic, name_);
    const auto coming = first_missing_event(slice_.world(), watch_, key);
    if (coming && !watch_.request.prev_kv && is_coming(*coming)) {
      ask(text("Why will {} receive {} without its previous value?", name_, change_text(*coming)));
      slice_.conclude(
          slice_.add_state("event-coming", slice_.position(), one_.client()).as(LinkRole::Outcome));
      slice_.add_state("prev-unasked", 0, {}, {one_.operand()}).remarks();
      follow_revision(slice_, coming->kv.mod_revision);
      return;
    }
    const std::vector<Event> events = events_of(watch_, key);
    if (events.empty()) return ask_about_missed(key);
    // Of the events without one, the user hardly means the one that created its key.
    const Event& event =
        *std::ranges::max_element(events | std::views::reverse, {}, [](const Event& one) {
          return one.prev_kv ? 0
                             : 1 + static_cast<int>(one.kv.create_revision != one.kv.mod_revision);
        });
    if (event.prev_kv) return ask_about_received(event);
    ask(text("Why did {} receive {} without its previous value?", name_, change_text(event)));
    const std::size_t step = conclude_receipt("watch-received-bare", event);
    const std::int64_t revision = event.kv.mod_revision;
    if (event.type == mvccpb::EventType::Put && event.kv.create_revision == revision) {
      slice_.add_state("prev-created", 0, {}, {{"key", narration::shown_key(event.kv.key)}})
          .decides();
    } else if (!watch_.request.prev_kv) {
      slice_.expect(NoOutcome{});
      slice_.add_state("prev-unasked", 0, {}, {one_.operand()}).decides();
    } else {
      const std::uint32_t no =
          find_watch(slice_.world_at(step), one_.topic.client, one_.topic.watch)->via;
      slice_.add_state("prev-unread", step, {no}, {{"revision", revision - 1}}).decides();
      const server::VolatileState* memory = sim::find_running(slice_.world_at(step), no);
      if (memory != nullptr && memory->store.compact_revision() >= revision)
        follow_compaction(slice_, no, step);
    }
    follow_revision(slice_, revision);
  }

  void ask_about_surprise(const Blob& key, EventSurprise surprise) {
    const std::vector<Event> events = events_of(watch_, key);
    if (events.empty()) return ask_about_missed(key);
    if (surprise == EventSurprise::Late) return ask_about_delay_of(slowest_of(events));
    slice_.expect_result(one_.topic, name_);
    if (surprise == EventSurprise::Repeated) return ask_about_repetition(events);
    const bool is_old = watch_.login.name.empty() && is_from_history(slice_, one_, events.front());
    const Event& event = is_old ? events.front() : events.back();
    if (event.kv.key != watch_.request.key) {
      // The prefix /a also covers /ab, which the prefix /a/ does not.
      const std::string_view prefix = watch_.request.key.view();
      const bool is_in_folder =
          prefix.ends_with('/') || event.kv.key.view().starts_with(text("{}/", prefix));
      slice_
          .add_state(
              is_in_folder ? KindName("event-inside") : KindName("event-inside-name"), 0, {},
              {{"key", narration::shown_key(event.kv.key)},
               {"keys", narration::describe_range(watch_.request.key, watch_.request.range_end)}})
          .remarks();
    }
    ask_about_received(event);
  }

  // An observer can report a leader whose key is gone.
  bool ask_about_past_leader() {
    const std::vector<Event> events = events_of(watch_);
    const auto put = std::ranges::find(events, mvccpb::EventType::Put, &Event::type);
    if (put == events.end()) return false;
    const server::VolatileState* then =
        sim::find_furthest(slice_.world_at(step_of_receipt(slice_, one_, *put)));
    if (then == nullptr || key_on(*then, put->kv.key, then->store.current_revision())) return false;
    slice_.add_state("event-outdated", 0, {}, {{"key", narration::shown_key(put->kv.key)}})
        .remarks();
    ask_about_received(*put);
    return true;
  }

 private:
  bool is_canceled() const { return watch_.state == client::Watch::State::Canceled; }
  bool is_watched(const Blob& key) const {
    return range_covers(watch_.request.key, watch_.request.range_end, key);
  }
  bool is_coming(const Event& event, Nanos within = millis(50)) {
    return is_on_its_way(slice_.world(), one_.topic.client, one_.topic.watch, event, within);
  }

  void ask(std::string question) {
    slice_.ask(std::move(question), watch_.name.empty() ? name_ : "watch " + watch_.name);
    add_watch_history(slice_, one_);
  }

  FactPlaces places() const { return {one_.client().at, server::member_address(watch_.via)}; }

  void conclude_silence(std::string question) {
    ask(std::move(question));
    slice_.conclude(
        slice_.add_state("watch-silent", slice_.position(), places(), {one_.operand()}));
  }

  void ask_about_unchanged(const Blob& key) {
    conclude_silence(text("Why has {} received no event of {}?", name_, narration::shown_key(key)));
    if (!is_watched(key)) slice_.expect(NoOutcome{});
    slice_.add_state("no-change", slice_.position(), {}, {{"key", narration::shown_key(key)}})
        .decides();
  }

  SlicedFact& add_lack(const Event& event) {
    slice_.involve(event.kv.key);
    return slice_.add_state(
        "watch-lacks", slice_.position(), places(),
        {one_.operand(), {"change", change_text(event)}, {"revision", event.kv.mod_revision}});
  }

  std::size_t conclude_receipt(KindName kind, const Event& event,
                               narration::Operands operands = {}) {
    const std::size_t step = step_of_receipt(slice_, one_, event);
    operands.insert(
        operands.end(),
        {one_.operand(), {"change", change_text(event)}, {"revision", event.kv.mod_revision}});
    slice_.involve(event.kv.key);
    slice_.conclude(slice_.add(kind, step, places(), std::move(operands)));
    if (!holds_alternative<WatchTopic>(slice_.topic())) ignore_faults_after(step);
    return step;
  }

  // Replays compare the watch's whole result, which a later fault changes without being a cause of this event.
  void ignore_faults_after(std::size_t step) {
    const std::size_t asked_at = slice_.position();
    while (step < asked_at && !is_fault_or_repair(slice_.run().action_before(step + 1))) ++step;
    if (step == asked_at) return;
    slice_.move_to(step);
    slice_.expect_result(one_.topic, name_);
    slice_.move_to(asked_at);
  }

  void ask_about_end() {
    const auto followed = trace_topic(slice_, one_.topic, slice_.position());
    if (!followed) return ask_about_silence();
    ask(text("Why was {} canceled?", name_));
    const trace::TracedRequest& request = followed->request;
    slice_.conclude(slice_
                        .add("watch-ended", request.last_step, places(),
                             {one_.operand(), {"result", request.result}})
                        .as(request.error ? LinkRole::Harm : LinkRole::Outcome));
    follow_watch_end(slice_, *followed, name_);
  }

  void ask_about_silence() {
    const watch::Watcher* watcher = watcher_of(slice_.world(), one_);
    const bool is_idle = watcher != nullptr && watcher->place == watch::Place::Synced &&
                         blockers_of_watch(slice_, one_).empty();
    if (is_idle && ask_about_unwanted({})) return;
    conclude_silence(
        text("Why has {} received {}?", name_, watch_.events == 0 ? "no event" : "nothing more"));
    if (!is_idle) return follow_watcher(slice_, one_, 0);
    slice_.add_state("watcher-idle", slice_.position(), {watch_.via}, {one_.operand()}).decides();
    if (!watch_.request.progress_notify) return;
    const Nanos interval = slice_.world().settings_of(watch_.via).watches.progress_interval;
    slice_
        .add_state(interval == Nanos(0) ? KindName("no-progress") : KindName("progress-interval"),
                   slice_.position(), {}, {{"time", interval}})
        .remarks();
  }

  // Whether the event can no longer arrive, because a later one has or because the member has lost it.
  bool is_passed_over(const Event& event) {
    const std::int64_t revision = event.kv.mod_revision;
    const std::vector<Event> events = events_of(watch_);
    if (is_canceled() || (!events.empty() && events.back().kv.mod_revision > revision)) return true;
    const server::VolatileState* memory = sim::find_running(slice_.world(), watch_.via);
    if (memory == nullptr || memory->store.current_revision() < revision) return false;
    const auto stored = memory->store.events_in(memory->backend, revision, revision + 1);
    return stored && stored->empty();
  }

  void ask_about_missing(const Event& event) {
    // At the prompt, a write returns before its event arrives. That is no harm.
    const bool is_near = is_coming(event);
    ask(!is_near && is_passed_over(event)
            ? text("Why did {} miss {}?", name_, change_text(event))
            : text("Why has {} not received {}?", name_, change_text(event)));
    slice_.conclude(add_lack(event).as(is_near || is_coming(event, seconds(5)) ? LinkRole::Outcome
                                                                               : LinkRole::Harm));
    const auto ended =
        is_canceled() ? trace_topic(slice_, one_.topic, slice_.position()) : std::nullopt;
    if (is_near) {
      slice_.add_state("event-coming", slice_.position(), one_.client()).decides();
    } else if (ended) {
      slice_
          .add("watch-over", ended->request.last_step, places(),
               {one_.operand(), {"result", ended->request.result}})
          .decides();
      follow_watch_end(slice_, *ended, name_);
    } else {
      follow_watcher(slice_, one_, event.kv.mod_revision);
    }
    follow_revision(slice_, event.kv.mod_revision);
  }

  bool ask_about_unwritten(const Blob& key) {
    const FoundCall write = last_call(slice_.world(), [&](const client::Call& call) {
      return key.empty() ? writes_into(call.request, watch_.request.key, watch_.request.range_end)
                         : is_watched(key) && writes_into(call.request, key, {});
    });
    const auto failed = trace_failure(slice_, write);
    if (!write || (!failed && !has_changed_nothing(*write.call))) return false;
    conclude_silence(text("Why has {} received no event for \"{}\"?", name_,
                          narration::describe_request(write.call->request)));
    if (failed) {
      follow_other_failure(slice_, *failed);
    } else {
      slice_.add_state("changed-nothing", 0, {}, {add_sending(slice_, write)}).decides();
    }
    return true;
  }

  bool ask_about_leased(const Blob& key, std::string question) {
    const server::VolatileState* memory = sim::find_furthest(slice_.world());
    if (memory == nullptr || memory->lessor.lease_of(key) == LeaseId(0)) return false;
    conclude_silence(std::move(question));
    follow_key(slice_, furthest_member(slice_.world()), key, UserExpects::Absent);
    return true;
  }

  // The watch did what it was asked to, so this looks for the change that the user most likely had in mind.
  bool ask_about_unwanted(const Blob& key) {
    const std::int64_t start = first_wanted_revision(watch_);
    if (start <= 0) return false;
    std::vector<Event> changes = changes_not_received(slice_.world(), watch_);
    const auto coming = first_missing_event(slice_.world(), watch_, key);
    std::erase_if(changes, [&](const Event& one) {
      return (!key.empty() && one.kv.key != key) ||
             (coming &&
              (one.kv.mod_revision >= coming->kv.mod_revision || !is_watched(one.kv.key)));
    });
    const auto likelihood = [&](const Event& one) {
      const bool lacks_prefix = watch_.request.range_end.empty() &&
                                one.kv.key.view().starts_with(watch_.request.key.view());
      return std::pair(is_watched(one.kv.key) || lacks_prefix, one.kv.mod_revision);
    };
    const auto meant = std::ranges::max_element(changes, {}, likelihood);
    if (meant == changes.end()) return false;
    // A change of another key is worth naming only if nothing has arrived since.
    const std::vector<Event> events = events_of(watch_);
    const std::int64_t seen = events.empty() ? start - 1 : events.back().kv.mod_revision;
    if (key.empty() && !likelihood(*meant).first && meant->kv.mod_revision <= seen) return false;
    const bool is_older =
        watch_.request.start_revision == 0 && meant->kv.mod_revision < start && watch_.resumed == 0;
    if (is_older && events.empty() && is_watched(meant->kv.key) &&
        ask_about_leased(meant->kv.key, text("Why has {} received no event?", name_)))
      return true;
    ask(text("Why did {} not receive {}?", name_, change_text(*meant)));
    slice_.conclude(add_lack(*meant));
    follow_unwanted_event(slice_, one_, *meant);
    // The watch's own request rules this event out, so whatever else a fault does to the watch is another question.
    if (!is_watched(meant->kv.key) || meant->kv.mod_revision >= start ||
        watch_.request.start_revision > 0) {
      slice_.expect(NoOutcome{});
    } else if (watch_.resumed == 0) {
      ignore_faults_after(slice_.since(slice_.position(), [&](const sim::World& world) {
        const client::Watch* then = find_watch(world, one_.topic.client, one_.topic.watch);
        return then != nullptr && first_wanted_revision(*then) > 0;
      }));
    }
    return true;
  }

  void ask_about_received(const Event& event) {
    ask(text("Why did {} receive {}?", name_, change_text(event)));
    conclude_receipt("watch-received", event);
    follow_event(slice_, one_, event);
  }

  void ask_about_repetition(const std::vector<Event>& events) {
    if (const auto pair = repetition_in(events)) {
      const std::int64_t first = pair->first.kv.mod_revision;
      ask(text("Why did {} receive {} twice?", name_, change_text(pair->second)));
      const std::size_t step = conclude_receipt("watch-received-again", pair->second);
      if (first == pair->second.kv.mod_revision) {
        slice_.add("event-twice", step, places(), {one_.operand(), {"revision", first}}).decides();
      } else {
        follow_event(slice_, one_, pair->second);
      }
      follow_revision(slice_, first).decides();
      return;
    }
    // An application that watches again sees the overlap of its two watches as a repetition.
    for (const Event* event : {&events.front(), &events.back()}) {
      const std::string other = other_receiver_of(slice_.world(), watch_, *event);
      if (other.empty()) continue;
      slice_.add_state("event-shared", 0, {}, {{"other", other}}).remarks();
      return ask_about_received(*event);
    }
    slice_.add_state("event-once", 0, {}, {one_.operand()}).remarks();
    ask_about_received(events.back());
  }

  // From the write's request to the event's arrival. An expiry counts as the shortest TTL.
  std::int64_t delay_of(const Event& event) {
    // No client waited for a change that is older than the start that it asked for.
    if (watch_.request.start_revision == 0 && is_from_history(slice_, one_, event)) return 0;
    const LoggedWrite write = write_of_revision(slice_, event.kv.mod_revision);
    const std::size_t from = std::max(one_.created, write.sent != 0 ? write.sent : write.step);
    return slice_.time_between(from, step_of_receipt(slice_, one_, event)).value() +
           (write.is_internal ? seconds(2).value() : 0);
  }

  const Event& slowest_of(const std::vector<Event>& events) {
    // Each one takes a search through the run.
    constexpr std::size_t kEventsExamined = 12;
    std::map<std::int64_t, const Event*> by_delay{{delay_of(events.front()), &events.front()}};
    for (const Event& one : std::span(events).last(std::min(events.size(), kEventsExamined)))
      by_delay[delay_of(one)] = &one;
    return *by_delay.rbegin()->second;
  }

  // From the first store that had it.
  Nanos delivery_time(const Event& event) {
    return slice_.time_between(write_of_revision(slice_, event.kv.mod_revision).step,
                               step_of_receipt(slice_, one_, event));
  }

  bool ask_about_late(const Event& event, Nanos least) {
    const Nanos took = delivery_time(event);
    if (took < least || is_from_history(slice_, one_, event)) return false;
    ask(text("Why did {} reach {} only after {}?", change_text(event), name_,
             narration::time_text(took)));
    slice_.expect_result(one_.topic, name_);
    conclude_receipt("watch-received-late", event, {{"time", took}});
    follow_delivery(slice_, one_, event);
    return true;
  }

  void ask_about_delay_of(const Event& event) {
    if (ask_about_late(event, millis(100))) return;
    const LoggedWrite write = write_of_revision(slice_, event.kv.mod_revision);
    const RequestTopic call{write.client, write.call};
    const auto followed =
        write.sent > one_.created ? trace_topic(slice_, call, slice_.position()) : std::nullopt;
    // etcd's own threshold for the warning "took too long".
    if (followed && followed->request.last_step != 0 &&
        followed->request.ended - followed->request.began >= millis(100).value()) {
      slice_.topic() = SlowRequestTopic{call};
      add_sending(slice_, write);
      return ask_about_delay(slice_, followed->request);
    }
    ask(text("Why did {} not reach {} sooner?", change_text(event), name_));
    conclude_receipt("watch-received-late", event, {{"time", delivery_time(event)}});
    const LeaseId lease = write.is_internal ? revoked_lease(write) : LeaseId();
    if (lease != LeaseId(0)) {
      // The deletion came when the lease ended, so the delay is the lease's.
      slice_.expect(LeaseGoneOutcome{
          lease, grant_of(slice_.world(), lease) ? lease_name(slice_, lease) : ""});
      slice_.note_cause(FoundCause::IntendedEnd);
      follow_raised_ttl(slice_, lease);
    }
    slice_.add_state("event-prompt", 0, {})
        .as(lease != LeaseId(0) || is_from_history(slice_, one_, event) ? SlicedFact::Part::Detail
                                                                        : SlicedFact::Part::Reason);
    follow_event(slice_, one_, event);
  }

  Slice& slice_;  // not state
  FollowedWatch one_;
  const client::Watch& watch_;  // not state
  std::string name_;
};

// The world keeps no history of a real client's watch, so only its trace can be told.
Result<void> ask_about_external_watch(Slice& slice, const WatchTopic& topic) {
  const auto followed = trace_topic(slice, topic, slice.position());
  if (!followed) {
    return fail(
        Errc::NotFound,
        text("c{} has no such watch at this step; `events request` lists the requests and watches",
             topic.client));
  }
  const trace::TracedRequest& request = followed->request;
  const bool has_ended = request.has_ended(slice.position());
  slice.ask(text("Why {} \"{}\" {}?", has_ended ? "did" : "has", request.text,
                 has_ended ? "end" : "received nothing more"),
            request.text);
  add_sending(slice, request);
  slice.conclude(
      slice.add_state("watch-state", has_ended ? request.last_step : slice.position(),
                      {server::client_address(topic.client)},
                      {{"watch", "the watch"}, {"result", request.result_at(slice.position())}}));
  if (has_ended) {
    follow_watch_end(slice, *followed, "the watch");
  } else {
    follow_external_watcher(slice, request);
    slice.suspect(followed->trace.blockers, followed->trace.blocked_at);
  }
  return {};
}

template <class Ask>
Result<void> ask_about_watch(Slice& slice, const WatchTopic& topic, const Ask& ask) {
  const client::Watch* watch = find_watch(slice.world(), topic.client, topic.watch);
  if (watch == nullptr) return ask_about_external_watch(slice, topic);
  ask(WatchSubject(slice, topic, *watch));
  return {};
}

}  // namespace

Result<void> ask_about(Slice& slice, const WatchTopic& topic) {
  // An observer starts a new watch for each leader.
  if (const client::Watch* watch = find_watch(slice.world(), topic.client, topic.watch)) {
    const client::Client& owner = *sim::find_client(slice.world(), topic.client);
    const client::Program* program = owner.programs().find(watch->program);
    const bool observes = program != nullptr && holds_alternative<client::Observe>(program->work);
    for (const auto& [number, one] : owner.watches()) {
      if (observes && one.program == watch->program &&
          WatchSubject(slice, {topic.client, number}, one).ask_about_past_leader())
        return {};
    }
  }
  return ask_about_watch(slice, topic, [](WatchSubject subject) { subject.ask_about_state(); });
}

Result<void> ask_about(Slice& slice, const MissedEventTopic& topic) {
  return ask_about_watch(slice, topic.watch,
                         [&](WatchSubject subject) { subject.ask_about_missed(Blob(topic.key)); });
}

Result<void> ask_about(Slice& slice, const PreviousValueTopic& topic) {
  return ask_about_watch(slice, topic.watch, [&](WatchSubject subject) {
    subject.ask_about_previous_value(Blob(topic.key));
  });
}

Result<void> ask_about(Slice& slice, const ReceivedEventTopic& topic) {
  return ask_about_watch(slice, topic.watch, [&](WatchSubject subject) {
    subject.ask_about_surprise(Blob(topic.key), topic.surprise);
  });
}

}  // namespace orrery::explain
