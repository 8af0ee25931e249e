// Offers the questions about the clients' watches: what they received, what they did not, and why they ended.
#include <algorithm>
#include <optional>
#include <ranges>
#include <utility>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "why/question/offered_question.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

// Finding a missing event takes a pass over the history, so only the latest watches are examined, and as many that
// have failed.
constexpr std::size_t kWatchesExamined = 32;
constexpr std::size_t kKeysPerWatch = 32;

constexpr std::string_view kMissedClaims =
    "lose | not receive | not get | not event | not fire | not send | not show";
constexpr std::string_view kSilentClaims =
    "stop | stop receive | stop get | stop work | wait | silent | not work | not progress | not "
    "fail | not stop";

// The error with which a member ended the watch, as etcd's client words it.
std::string cancel_error(const client::Watch& watch) {
  if (watch.state != client::Watch::State::Canceled || watch.responses.empty()) return {};
  const rpc::WatchResponse& last = watch.responses.back();
  return last.compact_revision != 0 ? "mvcc: required revision has been compacted"
                                    : last.cancel_reason;
}

bool lacks_previous_value(const mvccpb::Event& event) {
  return !event.prev_kv && (event.type != mvccpb::EventType::Put || event.kv.version != 1);
}

// "the put of k (revision 7)"
std::string change_words(const mvccpb::Event& event) {
  return text("the {} of {} (revision {})",
              event.type == mvccpb::EventType::Put ? "put" : "deletion",
              narration::shown_key(event.kv.key), event.kv.mod_revision);
}

// The last event of each of the keys that changed last, the newest first.
std::vector<mvccpb::Event> last_of_each_key(std::vector<mvccpb::Event> events) {
  std::ranges::stable_sort(events, std::ranges::greater(),
                           [](const mvccpb::Event& one) { return one.kv.mod_revision; });
  std::vector<mvccpb::Event> out;
  for (mvccpb::Event& event : events) {
    const auto has_key = [&](const mvccpb::Event& one) { return one.kv.key == event.kv.key; };
    if (out.size() < kKeysPerWatch && std::ranges::none_of(out, has_key))
      out.push_back(std::move(event));
  }
  return out;
}

// The questions about one watch, which share its names.
class WatchQuestions {
 public:
  WatchQuestions(OfferedQuestions& out, const sim::World& world, const WatchTopic& topic)
      : out_(out),
        world_(world),
        topic_(topic),
        watch_(*find_watch(world, topic.client, topic.watch)),
        common_(question_of_watch(world, topic)),
        name_(common_.names.front()) {}

  void add_all() {
    const bool has_ended = watch_.state == client::Watch::State::Canceled;
    auto missing = has_ended ? std::nullopt : first_missing_event(world_, watch_);
    std::optional<mvccpb::Event> coming;
    if (missing && is_on_its_way(world_, topic_.client, topic_.watch, *missing))
      std::swap(missing, coming);
    if (has_ended) {
      add_end();
    } else {
      add_state(missing);
    }
    add_missed(missing.has_value(), coming);
    std::vector<mvccpb::Event> events = events_of(watch_);
    if (!events.empty()) add_received(events);
    if (coming && !watch_.request.prev_kv) events.push_back(*coming);
    const auto bare = std::ranges::find_if(events.rbegin(), events.rend(), lacks_previous_value);
    if (bare != events.rend()) add_previous_value(*bare);
  }

 private:
  OfferedQuestion& add(WhyTopic topic, std::string words, Notability notability,
                       std::string_view claims) {
    OfferedQuestion& added = out_.emplace_back(common_);
    added.topic = std::move(topic);
    added.text = std::move(words);
    added.notability = notability;
    added.claims = claims;
    return added;
  }

  void put_in_series(OfferedQuestion& question, std::string_view series) const {
    question.series = text("c{}:{} {}", topic_.client, topic_.watch, series);
  }

  static void add_names_of(OfferedQuestion& question, const mvccpb::Event& event) {
    question.near.emplace_back(event.kv.key.view());
    question.near.push_back(narration::shown(event.kv.value));
    question.related += " update change value key";
  }

  void add_end() {
    const std::string error = cancel_error(watch_);
    OfferedQuestion& added =
        add(topic_, text("Why was {} canceled?", name_),
            error.empty() ? Notability::Ordinary : Notability::Harmful,
            "stop | stop receive | stop work | fail | deny | down | not work | not resume");
    added.error = error;
    added.related += " lose break";
  }

  void add_state(const std::optional<mvccpb::Event>& missing) {
    if (!missing) {
      add(topic_,
          text("Why has {} received {}?", name_, watch_.events == 0 ? "nothing" : "no more"),
          Notability::Possible, kSilentClaims);
      return;
    }
    OfferedQuestion& added =
        add(topic_, text("Why has {} not received {}?", name_, change_words(*missing)),
            Notability::Harmful, text("{} | {} | behind", kMissedClaims, kSilentClaims));
    add_names_of(added, *missing);
    put_in_series(added, "missed");
  }

  // The user may also expect a change that is outside the watch's keys, or older than the watch.
  void add_missed(bool has_missing, const std::optional<mvccpb::Event>& coming) {
    if (!has_missing) {
      put_in_series(add(MissedEventTopic{topic_}, text("Why did {} miss a change?", name_),
                        cancel_error(watch_).empty() ? Notability::Possible : Notability::Unusual,
                        kMissedClaims),
                    "missed");
    }
    for (const mvccpb::Event& event : last_of_each_key(changes_not_received(world_, watch_))) {
      if (coming && event.kv.key == coming->kv.key) continue;
      OfferedQuestion& added =
          add(MissedEventTopic{topic_, std::string(event.kv.key.view())},
              text("Why did {} not receive {}?", name_, change_words(event)),
              range_covers(watch_.request.key, watch_.request.range_end, event.kv.key)
                  ? Notability::Unusual
                  : Notability::Ordinary,
              kMissedClaims);
      add_names_of(added, event);
      put_in_series(added, "missed");
    }
  }

  void add_received(const std::vector<mvccpb::Event>& events) {
    add(ReceivedEventTopic{topic_, "", EventSurprise::Repeated},
        text("Why did {} receive a change twice?", name_),
        repetition_in(events) ? Notability::Unwanted : Notability::Ordinary,
        "duplicate | receive duplicate | get duplicate | receive same | get same | receive again | "
        "get same duplicate | receive same duplicate");
    add(ReceivedEventTopic{topic_, "", EventSurprise::Late},
        text("Why did an event not reach {} sooner?", name_), Notability::Possible,
        "slow | take slow | receive slow | get slow")
        .related += " wait second";
    for (const mvccpb::Event& event : last_of_each_key(events)) {
      OfferedQuestion& added =
          add(ReceivedEventTopic{topic_, std::string(event.kv.key.view())},
              text("Why did {} receive {}?", name_, change_words(event)), Notability::Ordinary,
              "receive | get | fire | extra | unexpected | still receive | still get");
      add_names_of(added, event);
      put_in_series(added, "received");
    }
  }

  void add_previous_value(const mvccpb::Event& event) {
    OfferedQuestion& added =
        add(PreviousValueTopic{topic_, std::string(event.kv.key.view())},
            text("Why does {} get {} without the previous value?", name_, change_words(event)),
            watch_.request.prev_kv ? Notability::Unwanted : Notability::Ordinary,
            "not previous | without previous | lose previous | previous empty | empty value | not "
            "value | not stale value");
    added.subjects += " previous kv";
    add_names_of(added, event);
  }

  OfferedQuestions& out_;    // not state
  const sim::World& world_;  // not state
  WatchTopic topic_;
  const client::Watch& watch_;  // not state
  OfferedQuestion common_;
  std::string name_;
};

// A lock's watch is a detail of the question about the lock.
bool is_watch_of_lock(const client::Client& client, const client::Watch& watch) {
  const client::Program* program = client.programs().find(watch.program);
  return program != nullptr && holds_alternative<client::LockHold>(program->work);
}

}  // namespace

OfferedQuestion question_of_watch(const sim::World& world, const WatchTopic& watch) {
  const client::Watch& own = *find_watch(world, watch.client, watch.watch);
  const client::Program* program =
      sim::find_client(world, watch.client)->programs().find(own.program);
  return {.topic = watch,
          .subjects = "watch event client",
          .related = "stream",
          .names = {program != nullptr ? program->name : own.name, text("c{}", watch.client)},
          .near = {std::string(own.request.key.view()), text("n{}", own.via)},
          .when = Nanos(static_cast<std::int64_t>(watch.watch))};
}

void offer_watches(OfferedQuestions& out, const sim::World& world, const WatchTopic* only) {
  std::vector<std::pair<WatchTopic, bool>> all;  // and whether it has failed
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, watch] : client->watches()) {
      const WatchTopic topic{.client = no, .watch = number};
      if (only == nullptr ? !is_watch_of_lock(*client, watch) : *only == topic)
        all.emplace_back(topic, !cancel_error(watch).empty());
    }
  }
  std::size_t latest = 0;
  std::size_t failed = 0;
  for (const auto& [topic, has_failed] : all | std::views::reverse) {
    if (latest++ < kWatchesExamined || (has_failed && failed++ < kWatchesExamined))
      WatchQuestions(out, world, topic).add_all();
  }
}

}  // namespace orrery::explain
