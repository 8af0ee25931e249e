// Answers Why? about a lock or an election: who holds it, who waits for which key, and how two programs came to believe
// that they hold it. A lock is a prefix. The store decides whose key is the oldest, and a program only has a belief.
#include <algorithm>
#include <ranges>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/lease_names.h"
#include "trace/watch_obstacles.h"
#include "why/question/lock_wait.h"
#include "why/question/topics.h"
#include "why/question/write_origin.h"

namespace orrery::explain {
namespace {

class LockInquiry {
 public:
  LockInquiry(Inquiry& inquiry, const Blob& lock)
      : inquiry_(inquiry), lock_(lock), name_(narration::shown_key(lock)) {
    inquiry.involve(lock);
  }

  // About the lock as a whole.
  void answer() {
    const Contenders all = contenders_for(inquiry_.world(), lock_);
    const auto newest_first = all | std::views::reverse;
    const auto waiter = std::ranges::find_if(newest_first, &Contender::waits);
    const bool has_waiter = waiter != newest_first.end();
    const auto oldest = oldest_key();
    const auto owner = oldest ? owner_of(inquiry_.world(), oldest->key) : std::nullopt;
    if (!owner || owner->hold->name != lock_ || owner->waits())
      return answer_about(has_waiter ? *waiter : all.back());
    std::string sentence = explain_oldest(*oldest);
    if (has_waiter) {
      sentence += " " + explain_wait(*waiter);
      inquiry_.expect_result(waiter->client, *waiter->program);
    }
    for (const Contender& one : all) {
      if (one.believes() && one.program != owner->program)
        sentence += text(" {} also believes that it holds {}.", one.name(), name_);
    }
    conclude(text("Why is {} still held?", name_), sentence, text("{} is still held.", name_));
  }

  void answer_about(const Contender& one) {
    add_start(one);
    inquiry_.expect_result(one.client, *one.program);
    if (one.waits()) return answer_waiting(one);
    if (one.believes()) {
      return conclude(text("Why does {} believe that it holds {}?", one.name(), name_),
                      has_key(one) ? explain_oldest(*oldest_key()) : explain_stale_belief(one),
                      text("{} believes that it holds {}.", one.name(), name_));
    }
    conclude(text("Why does {} not hold {}?", one.name(), name_), explain_exit(one),
             text("{} does not hold {}.", one.name(), name_));
  }

  // requires: it has got the lock after a wait
  void answer_past_wait(const Contender& one) {
    const LockWait wait = *one.wait();
    const Blob key = one.last_watch()->request.key;
    move_to_acquisition(one);
    const Nanos waited = wait.length(inquiry_.world().now());
    const auto owner = owner_of(inquiry_.world(), key);
    inquiry_.expect(LockWaitOutcome{one.client, one.program->name, waited,
                                    owner ? owner->hold->lease : LeaseId()});
    if (owner && owner->program->stopping) inquiry_.note_cause(FoundCause::LiveHolder);
    conclude(
        text("Why did {} wait {} for {}?", one.name(), narration::time_text(waited), name_),
        text("{} waited for the deletion of {}. {}", one.name(), key_text(key), explain_loss(key)),
        text("{} holds {}.", one.name(), name_));
  }

  void answer_holders() {
    Contenders past = contenders_for(inquiry_.world(), lock_);
    std::erase_if(past, [](const Contender& one) { return !one.has_acquired(); });
    for (const Contender& second : past | std::views::reverse) {
      for (const Contender& first :
           contenders_for(inquiry_.world_at(acquisition_of(second)), lock_)) {
        if (first.believes() && first.name() != second.name()) return answer_overlap(first, second);
      }
    }
    inquiry_.correct_user(text("No two programs have believed at once that they hold {}.", name_));
    if (past.size() < 2) return answer();
    const Contender& first = past[past.size() - 2];
    move_to_acquisition(past.back());
    conclude(text("Why did {} pass from {} to {}?", name_, first.name(), past.back().name()),
             explain_loss(first.hold->key), text("{} holds {}.", past.back().name(), name_));
  }

 private:
  const server::VolatileState* store() { return sim::find_furthest(inquiry_.world()); }

  std::optional<mvccpb::KeyValue> find_key(const Blob& key) {
    return store() == nullptr ? std::nullopt
                              : key_on(*store(), key, store()->store.current_revision());
  }

  // A key that was deleted and put again has lost its place in the queue.
  bool has_key(const Contender& one) {
    const auto kv = find_key(one.hold->key);
    return kv && kv->create_revision == one.hold->revision;
  }

  std::optional<mvccpb::KeyValue> oldest_key() {
    const std::string prefix = text("{}/", lock_.view());
    std::optional<mvccpb::KeyValue> out;
    for (const auto& [key, index] : store()->store.index().keys()) {
      const auto kv = key.view().starts_with(prefix) ? find_key(Blob(key.view())) : std::nullopt;
      if (kv && (!out || kv->create_revision < out->create_revision)) out = kv;
    }
    return out;
  }

  std::string key_text(const Blob& key) {
    const auto owner = owner_of(inquiry_.world(), key);
    return owner ? "the key of " + owner->name() : narration::shown_key(key);
  }

  // The step since which the program has got at least this far.
  std::size_t step_of_phase(const Contender& one, client::LockHold::Phase phase) {
    return inquiry_.since(inquiry_.position(), [&](const sim::World& world) {
      const client::Client* owner = sim::find_client(world, one.client);
      const client::Program* then = owner == nullptr ? nullptr : owner->programs().find(one.number);
      return then != nullptr && get<client::LockHold>(then->work).phase >= phase;
    });
  }

  std::size_t acquisition_of(const Contender& one) {
    return step_of_phase(one, client::LockHold::Phase::Held);
  }

  void move_to_acquisition(const Contender& one) { inquiry_.move_to(acquisition_of(one)); }

  void add_start(const Contender& one) {
    inquiry_.add(LinkRole::Setup, step_of_phase(one, client::LockHold::Phase::Grant),
                 text("{} asks for {}.", one.name(), narration::shown_key(one.hold->name)),
                 {"clients"});
  }

  void conclude(std::string question, std::string sentence, std::string ending,
                LinkRole role = LinkRole::Outcome) {
    inquiry_.ask(std::move(question), "lock " + name_);
    inquiry_.conclude(std::move(sentence), role, inquiry_.position(), std::move(ending),
                      {"leases", furthest_member(inquiry_.world())});
  }

  std::string explain_loss(const Blob& key) {
    if (store() == nullptr) return "No member is running.";
    return explain_key(inquiry_, furthest_member(inquiry_.world()), key, UserExpects::Present);
  }

  std::string explain_oldest(const mvccpb::KeyValue& kv) {
    constexpr std::string_view kRule = "A contender waits for every older key under that prefix.";
    const auto owner = owner_of(inquiry_.world(), kv.key);
    const std::string stay =
        owner && kv.lease != LeaseId(0)
            ? explain_lease(inquiry_, kv.lease)
            : explain_key(inquiry_, furthest_member(inquiry_.world()), kv.key, UserExpects::Absent);
    if (!owner) {
      return text(
          "The oldest key under {}/ is {}, which no `lock` or `elect` of this run wrote. {} {}",
          name_, narration::shown_key(kv.key), kRule, stay);
    }
    if (owner->hold->name != lock_) {
      add_start(*owner);
      return text("The oldest key under {}/ is that of {}, for the other lock {}. {} {}", name_,
                  owner->name(), narration::shown_key(owner->hold->name), kRule, stay);
    }
    if (owner->program->over) {
      return text("{} has ended, but left the oldest key under {}. {}", owner->name(), name_, stay);
    }
    if (!owner->believes())
      return text("The oldest key under {}/ is that of {}.", name_, owner->name());
    // A shorter TTL would only take the lock from a holder that is alive.
    const FoundCall renewal = last_call(inquiry_.world(), [&](const client::Call& call) {
      return lease_named_by(call.request) == kv.lease;
    });
    if (!owner->program->paused && renewal && !is_unanswered(*renewal.call))
      inquiry_.note_cause(FoundCause::LiveHolder);
    return text(
        "{}{} has the oldest key under {}, and holds it until it unlocks or its lease ends. {}",
        owner->name(), owner->program->paused ? ", which is paused," : "", name_, stay);
  }

  // The call that the program waits for, or that made it fail. Empty if there is none.
  std::string explain_last_call(const Contender& one) {
    FoundCall last;
    for (const auto& [number, call] : one.owner->calls()) {
      const bool is_renewal =
          get_if<rpc::LeaseKeepAliveRequest>(get_if<rpc::LeaseRequest>(&call.request)) != nullptr;
      if (call.program == one.number && (!is_renewal || one.program->over))
        last = {one.client, number, &call};
    }
    const auto failed = follow_failure(inquiry_, last);
    return failed ? " " + explain_failure(inquiry_, *failed, false) : "";
  }

  std::string explain_wait(const Contender& one) {
    if (one.program->paused) return text("{} is paused.", one.name());
    const client::Watch* watch = one.last_watch();
    if (one.hold->phase != client::LockHold::Phase::WatchOwner || watch == nullptr)
      return text("{} waits for a response.{}", one.name(), explain_last_call(one));
    const std::string key = key_text(watch->request.key);
    if (find_key(watch->request.key))
      return text("{} waits for the deletion of {}.", one.name(), key);
    const sim::World& world = inquiry_.world();
    trace::Obstacle obstacle;
    if (watch->via != 0 && watch->via <= world.member_count()) {
      obstacle = trace::delivery_obstacle(world, watch->via, one.client);
      if (obstacle.empty()) obstacle = trace::starvation_obstacle(world, watch->via);
    }
    inquiry_.add_faults(obstacle.blockers, inquiry_.position());
    return trace::with_obstacle(text("{} has not learned that {} is gone", one.name(), key),
                                obstacle)
        .text;
  }

  void answer_waiting(const Contender& one) {
    std::string sentence = explain_wait(one);
    const auto oldest = oldest_key();
    const bool is_behind = oldest && oldest->create_revision < one.hold->revision;
    if (is_behind) sentence += " " + explain_oldest(*oldest);
    if (has_lost_key(one)) {
      sentence = text("{} Its own key is gone, which it finds out only when its turn comes. {}",
                      sentence, explain_loss(one.hold->key));
    }
    conclude(text("Why is {} waiting for {}?", one.name(), name_), sentence,
             text("{} does not hold {}.", one.name(), name_));
  }

  bool has_lost_key(const Contender& one) {
    return one.hold->revision != 0 && store()->store.current_revision() >= one.hold->revision &&
           !has_key(one);
  }

  std::string explain_exit(const Contender& one) {
    const client::Program& program = *one.program;
    const std::string out =
        program.wait_error.empty()
            ? text("{} {}.", one.name(), program.over ? "has ended" : "is unlocking")
            : text("{} gave up waiting: {}.", one.name(), program.wait_error);
    if (program.stopping && !program.wait_error.empty()) return out;
    return out + (has_lost_key(one) ? " " + explain_loss(one.hold->key) : explain_last_call(one));
  }

  bool had_key_at_acquisition(const Contender& one) {
    const server::VolatileState* then = sim::find_furthest(inquiry_.world_at(acquisition_of(one)));
    return then == nullptr || key_on(*then, one.hold->key, then->store.current_revision());
  }

  std::string explain_stale_belief(const Contender& one) {
    if (!had_key_at_acquisition(one)) {
      return text("{} lost its key before it took the lock, and did not look at the key again. {}",
                  one.name(), explain_loss(one.hold->key));
    }
    return text(
        "{} lost its key and did not notice, because a holder does not watch its own key. {}",
        one.name(), explain_loss(one.hold->key));
  }

  std::string explain_overlap(const Contender& first, const Contender& second) {
    if (first.hold->key == second.hold->key) {
      return text(
          "Both use lease {}. A contender's key is named after its lease, so each takes the same "
          "key for its own.",
          trace::LeaseNames(inquiry_.world()).name_of(first.hold->lease));
    }
    // A program that was paused can act on an old response, and is then the one without a key.
    const Contender& stale = has_key(first) ? second : first;
    if (has_key(stale)) return explain_oldest(*oldest_key());
    const Contender& other = has_key(first) ? first : second;
    // After a long outage, the next in line can have lost its lease too.
    const std::string also = has_key(other) ? "" : " " + explain_stale_belief(other);
    return explain_stale_belief(stale) + also +
           " Only fencing makes that safe: write in a transaction that compares the create "
           "revision of the holder's key.";
  }

  void answer_overlap(const Contender& first, const Contender& second) {
    move_to_acquisition(second);
    add_start(second);
    inquiry_.expect_result(second.client, *second.program);
    conclude(text("Why did {} and {} both believe that they hold {}?", first.name(), second.name(),
                  name_),
             explain_overlap(first, second),
             text("{} also believes that it holds {}.", second.name(), name_), LinkRole::Harm);
  }

  Inquiry& inquiry_;  // not state
  Blob lock_;
  std::string name_;
};

}  // namespace

bool ask_about_lock_wait(Inquiry& inquiry, const RequestTopic& topic) {
  for (const Contender& one : contenders_for(inquiry.world())) {
    if (one.client != topic.client || !one.has_waited() || one.wait()->call != topic.call) continue;
    LockInquiry(inquiry, one.hold->name).answer_past_wait(one);
    return true;
  }
  return false;
}

Result<void> ask_about(Inquiry& inquiry, const LockTopic& topic) {
  if (const auto member = member_to_ask(inquiry.world(), 0); !member) return fail(member.error());
  const std::optional<Contender> named = contender_named(inquiry.world(), topic.name);
  if (!named) {
    return fail(Errc::NotFound,
                text("there is no lock or contender{} up to this step; start one, as in `lock job`",
                     topic.name.empty() ? "" : " named " + excerpt(topic.name)));
  }
  if (are_stores_behind(inquiry.world(), contenders_for(inquiry.world(), named->hold->name))) {
    return fail(Errc::NotFound,
                text("no running member has applied this lock's keys yet; `why n{}` says why",
                     furthest_member(inquiry.world())));
  }
  LockInquiry lock(inquiry, named->hold->name);
  if (topic.is_about_holders) {
    lock.answer_holders();
  } else if (topic.name.empty() || named->hold->name.view() == topic.name) {
    lock.answer();
  } else {
    lock.answer_about(*named);
  }
  return {};
}

}  // namespace orrery::explain
