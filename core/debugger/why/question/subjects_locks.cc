// The subjects of questions about a lock or an election: who holds it, who waits for which key, and how two programs
// came to believe that they hold it. The store decides whose key is the oldest, and a program only has a belief.
#include <algorithm>
#include <ranges>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "trace/watch_obstacles.h"
#include "why/question/lock_wait.h"
#include "why/question/subjects.h"

namespace orrery::explain {
namespace {

class LockSubject {
 public:
  LockSubject(Slice& slice, const Blob& lock)
      : slice_(slice), lock_(lock), name_(narration::shown_key(lock)) {
    slice.involve(lock);
  }

  void ask_about_lock() {
    const Contenders all = contenders_for(slice_.world(), lock_);
    const auto waiter = std::ranges::find_if(all | std::views::reverse, &Contender::waits);
    const auto oldest = oldest_key();
    const auto owner = oldest ? owner_of(slice_.world(), oldest->key) : std::nullopt;
    if (!owner || owner->hold->name != lock_ || owner->waits())
      return ask_about_contender(waiter != all.rend() ? *waiter : all.back());
    conclude(text("Why is {} still held?", name_), state("lock-held", *owner));
    follow_oldest(*oldest);
    if (waiter != all.rend()) {
      follow_wait(*waiter, SlicedFact::Part::Remark);
      slice_.expect_result(waiter->client, *waiter->program);
    }
    for (const Contender& one : all) {
      if (one.believes() && one.program != owner->program)
        state("lock-also-believed", one).remarks();
    }
  }

  void ask_about_contender(const Contender& one) {
    add_start(one);
    slice_.expect_result(one.client, *one.program);
    if (one.believes()) {
      conclude(text("Why does {} believe that it holds {}?", one.name(), name_),
               state("lock-believed", one));
      if (has_key(one)) return follow_oldest(*oldest_key());
      slice_.add_state("lock-unwatched", 0, {}).decides();
      return follow_lost_key(one);
    }
    conclude(one.waits() ? text("Why is {} waiting for {}?", one.name(), name_)
                         : text("Why does {} not hold {}?", one.name(), name_),
             state("lock-lacked", one));
    const client::Program& program = *one.program;
    const bool has_lost_key = one.hold->revision != 0 &&
                              store().store.current_revision() >= one.hold->revision &&
                              !has_key(one);
    if (one.waits()) {
      follow_wait(one, SlicedFact::Part::Reason);
    } else if (!program.wait_error.empty()) {
      state("lock-gave-up", one, {{"error", program.wait_error}}).decides();
      if (program.stopping) return;
    } else {
      state(program.over ? KindName("program-ended") : KindName("lock-unlocking"), one)
          .as(has_lost_key && !program.stopping ? SlicedFact::Part::Row : SlicedFact::Part::Reason);
    }
    if (has_lost_key) return follow_lost_key(one);
    if (!one.waits()) return follow_last_call(one);
    if (const auto oldest = oldest_key(); oldest && oldest->create_revision < one.hold->revision)
      follow_oldest(*oldest);
  }

  // requires: it has got the lock after a wait
  void ask_about_past_wait(const Contender& one) {
    const Blob key = one.last_watch()->request.key;
    slice_.move_to(acquisition_of(one));
    const Nanos waited = one.wait()->length(slice_.world().now());
    const auto owner = owner_of(slice_.world(), key);
    slice_.expect(LockWaitOutcome{one.client, one.program->name, waited,
                                  owner ? owner->hold->lease : LeaseId()});
    if (owner && owner->program->stopping) slice_.note_cause(FoundCause::LiveHolder);
    conclude(text("Why did {} wait {} for {}?", one.name(), narration::time_text(waited), name_),
             acquisition("lock-acquired", one));
    add_start(one);
    slice_.add_state("lock-waits", 0, {}, {{"program", one.name()}, owner_operand(key)}).decides();
    follow_loss(key);
  }

  void ask_about_holders() {
    Contenders past = contenders_for(slice_.world(), lock_);
    std::erase_if(past, [](const Contender& one) { return !one.has_acquired(); });
    for (const Contender& second : past | std::views::reverse) {
      for (const Contender& first :
           contenders_for(slice_.world_at(acquisition_of(second)), lock_)) {
        if (first.believes() && first.name() != second.name())
          return ask_about_overlap(first, second);
      }
    }
    slice_.add_state("lock-single", 0, {}, {{"lock", name_}}).remarks();
    if (past.size() < 2) return ask_about_lock();
    const Contender& first = past[past.size() - 2];
    slice_.move_to(acquisition_of(past.back()));
    conclude(text("Why did {} pass from {} to {}?", name_, first.name(), past.back().name()),
             acquisition("lock-acquired", past.back()));
    follow_loss(first.hold->key);
  }

 private:
  // requires: a member runs
  const server::VolatileState& store() { return *sim::find_furthest(slice_.world()); }

  std::optional<mvccpb::KeyValue> find_key(const Blob& key) {
    return furthest_member(slice_.world()) == 0
               ? std::nullopt
               : key_on(store(), key, store().store.current_revision());
  }

  // A key that was deleted and put again has lost its place in the queue.
  bool has_key(const Contender& one) {
    const auto kv = find_key(one.hold->key);
    return kv && kv->create_revision == one.hold->revision;
  }

  std::optional<mvccpb::KeyValue> oldest_key() {
    const std::string prefix = text("{}/", lock_.view());
    std::optional<mvccpb::KeyValue> out;
    for (const auto& [key, index] : store().store.index().keys()) {
      const auto kv = key.view().starts_with(prefix) ? find_key(Blob(key.view())) : std::nullopt;
      if (kv && (!out || kv->create_revision < out->create_revision)) out = kv;
    }
    return out;
  }

  narration::Operand owner_operand(const Blob& key) {
    const auto owner = owner_of(slice_.world(), key);
    if (!owner) return {"owner", narration::shown_key(key)};
    const bool is_other = owner->hold->name != lock_;
    return {"owner",
            text("the key of {}{}", owner->name(),
                 is_other ? " for the lock " + narration::shown_key(owner->hold->name) : "")};
  }

  // The step since which the program has got at least this far.
  std::size_t step_of_phase(const Contender& one, client::LockHold::Phase phase) {
    return slice_.since(slice_.position(), [&](const sim::World& world) {
      const client::Client* owner = sim::find_client(world, one.client);
      const client::Program* then = owner == nullptr ? nullptr : owner->programs().find(one.number);
      return then != nullptr && get<client::LockHold>(then->work).phase >= phase;
    });
  }

  std::size_t acquisition_of(const Contender& one) {
    return step_of_phase(one, client::LockHold::Phase::Held);
  }

  SlicedFact& state(KindName kind, const Contender& one, narration::Operands operands = {}) {
    operands.insert(operands.end(), {{"program", one.name()}, {"lock", name_}});
    return slice_.add_state(kind, slice_.position(), {server::client_address(one.client)},
                            std::move(operands));
  }

  SlicedFact& acquisition(KindName kind, const Contender& one, narration::Operands operands = {}) {
    operands.emplace_back("time", one.wait() ? one.wait()->length(slice_.world().now()) : Nanos(0));
    SlicedFact& out = state(kind, one, std::move(operands));
    out.link.is_of_state = false;
    return out;
  }

  void add_start(const Contender& one) {
    slice_.add("lock-asked", step_of_phase(one, client::LockHold::Phase::Grant),
               {server::client_address(one.client)},
               {{"program", one.name()}, {"lock", narration::shown_key(one.hold->name)}});
  }

  void conclude(std::string question, SlicedFact& outcome) {
    slice_.ask(std::move(question), "lock " + name_);
    if (const std::uint32_t member = furthest_member(slice_.world()))
      outcome.link.about.members = {member};
    slice_.conclude(outcome);
  }

  void follow_loss(const Blob& key) {
    if (const std::uint32_t member = furthest_member(slice_.world()))
      follow_key(slice_, member, key, UserExpects::Present);
  }

  void follow_lost_key(const Contender& one) {
    state("lock-key-gone", one).decides();
    follow_loss(one.hold->key);
  }

  void follow_oldest(const mvccpb::KeyValue& kv) {
    const auto owner = owner_of(slice_.world(), kv.key);
    slice_
        .add_state("lock-oldest", slice_.position(), {furthest_member(slice_.world())},
                   {{"lock", name_}, owner_operand(kv.key)})
        .decides();
    if (!owner || kv.lease == LeaseId(0))
      return follow_key(slice_, furthest_member(slice_.world()), kv.key, UserExpects::Absent);
    add_start(*owner);
    const client::Program& program = *owner->program;
    if (program.over || program.paused) {
      state(program.over ? KindName("program-ended") : KindName("program-paused"), *owner)
          .decides();
    }
    // A shorter TTL would only take the lock from a holder that is alive.
    const FoundCall renewal = last_call(slice_.world(), [&](const client::Call& call) {
      return lease_named_by(call.request) == kv.lease;
    });
    if (owner->hold->name == lock_ && owner->believes() && !program.paused && renewal &&
        !is_unanswered(*renewal.call))
      slice_.note_cause(FoundCause::LiveHolder);
    follow_lease(slice_, kv.lease);
  }

  // The call that the program waits for, or that made it fail.
  void follow_last_call(const Contender& one) {
    for (const auto& [number, watch] : one.owner->watches()) {
      if (&watch != one.last_watch() || watch.state != client::Watch::State::Canceled) continue;
      const auto ended = trace_topic(slice_, WatchTopic{one.client, number}, slice_.position());
      if (ended && ended->request.error) return follow_watch_end(slice_, *ended, "its watch");
    }
    FoundCall last;
    for (const auto& [number, call] : one.owner->calls()) {
      const bool is_renewal =
          get_if<rpc::LeaseKeepAliveRequest>(get_if<rpc::LeaseRequest>(&call.request)) != nullptr;
      if (call.program == one.number && (!is_renewal || one.program->over))
        last = {one.client, number, &call};
    }
    if (const auto failed = trace_failure(slice_, last)) follow_other_failure(slice_, *failed);
  }

  void follow_wait(const Contender& one, SlicedFact::Part part) {
    const client::Watch* watch = one.last_watch();
    if (one.program->paused) {
      state("program-paused", one).as(part);
      return;
    }
    if (one.hold->phase != client::LockHold::Phase::WatchOwner || watch == nullptr)
      return follow_last_call(one);
    const bool is_there = find_key(watch->request.key).has_value();
    state(is_there ? KindName("lock-waits") : KindName("lock-unaware"), one,
          {owner_operand(watch->request.key)})
        .as(part);
    const sim::World& world = slice_.world();
    if (is_there || watch->via == 0 || watch->via > world.member_count()) return;
    slice_.suspect(trace::delivery_obstacle(world, watch->via, one.client).blockers,
                   slice_.position());
    if (world.member(watch->via).up()) follow_lag(slice_, watch->via, slice_.position());
  }

  void ask_about_overlap(const Contender& first, const Contender& second) {
    slice_.move_to(acquisition_of(second));
    add_start(second);
    slice_.expect_result(second.client, *second.program);
    conclude(text("Why did {} and {} both believe that they hold {}?", first.name(), second.name(),
                  name_),
             acquisition("lock-doubled", second, {{"other", first.name()}}));
    if (first.hold->key == second.hold->key) {
      slice_.add_state("lock-one-lease", 0, {}, {{"lease", lease_name(slice_, first.hold->lease)}})
          .decides();
      return;
    }
    // A program that was paused can act on an old response. After a long outage, both can have lost their leases.
    for (const Contender* one : {&first, &second}) {
      if (!has_key(*one)) follow_lost_key(*one);
    }
    if (has_key(first) && has_key(second)) return follow_oldest(*oldest_key());
    slice_.add_state("lock-unwatched", 0, {}).remarks();
  }

  Slice& slice_;  // not state
  Blob lock_;
  std::string name_;
};

}  // namespace

bool ask_about_lock_wait(Slice& slice, const RequestTopic& topic) {
  for (const Contender& one : contenders_for(slice.world())) {
    if (one.client != topic.client || !one.has_waited() || one.wait()->call != topic.call) continue;
    LockSubject(slice, one.hold->name).ask_about_past_wait(one);
    return true;
  }
  return false;
}

Result<void> ask_about(Slice& slice, const LockTopic& topic) {
  if (const auto member = member_to_ask(slice.world(), 0); !member) return fail(member.error());
  const std::optional<Contender> named = contender_named(slice.world(), topic.name);
  if (!named) {
    return fail(Errc::NotFound,
                text("there is no lock or contender{} up to this step; start one, as in `lock job`",
                     topic.name.empty() ? "" : " named " + excerpt(topic.name)));
  }
  if (are_stores_behind(slice.world(), contenders_for(slice.world(), named->hold->name))) {
    return fail(Errc::NotFound,
                text("no running member has applied this lock's keys yet; `why n{}` says why",
                     furthest_member(slice.world())));
  }
  LockSubject lock(slice, named->hold->name);
  if (topic.is_about_holders) {
    lock.ask_about_holders();
  } else if (topic.name.empty() || named->hold->name.view() == topic.name) {
    lock.ask_about_lock();
  } else {
    lock.ask_about_contender(*named);
  }
  return {};
}

}  // namespace orrery::explain
