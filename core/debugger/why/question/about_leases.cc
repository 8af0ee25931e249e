// Answers Why? about a lease: why it expired, why it still exists, or why it has a longer TTL than was asked for.
#include <algorithm>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"
#include "trace/lease_names.h"
#include "trace/request_text.h"
#include "why/question/topics.h"
#include "why/question/write_origin.h"

namespace orrery::explain {
namespace {

using narration::time_text;

bool any_has_lease(const sim::World& world, LeaseId id) {
  return std::ranges::any_of(sim::all_running(world), [&](const server::VolatileState* memory) {
    return memory->lessor.find(id) != nullptr;
  });
}

bool renews(const client::Call& call, LeaseId id) {
  const auto* renewal =
      trace::message_in<rpc::LeaseKeepAliveRequest, rpc::LeaseRequest>(call.request);
  return renewal != nullptr && renewal->id == id;
}

bool keeps_alive(const client::Program& program, LeaseId id) {
  const auto* renewer = get_if<client::KeepAlive>(&program.work);
  const auto* holder = get_if<client::LockHold>(&program.work);
  return (renewer != nullptr && renewer->lease == id) || (holder != nullptr && holder->lease == id);
}

// The lease's time, which only a primary lessor keeps.
struct LeaseTimer {
  enum class Start : std::uint8_t { Grant, Renewal, Election };
  std::uint32_t member = 0;  // 0 = no member keeps it
  Nanos expiry;              // by that member's clock
  std::size_t started = 0;   // the step that last set it
  Start start = Start::Grant;
};

class LeaseInquiry {
 public:
  LeaseInquiry(Inquiry& inquiry, LeaseId id)
      : inquiry_(inquiry), id_(id), name_(trace::LeaseNames(inquiry.world()).name_of(id)) {
    const server::VolatileState* memory = sim::find_furthest(inquiry.world());
    inquiry.involve(id);
    exists_ = memory != nullptr && memory->lessor.find(id) != nullptr;
    if (!exists_ && memory != nullptr) end_ = origin_of_step(inquiry, find_end());
  }

  const std::string& name() const { return name_; }
  bool exists() const { return exists_; }
  const WriteOrigin& end() const { return end_; }
  // Whether it has outlived its TTL without a client's renewal. Set by explain().
  bool is_overdue() const { return is_overdue_; }

  // With a key, the first sentence is about that: "k is attached to lease L1, which ...".
  std::string explain(const Blob& key = {}) {
    if (!exists_ && end_.step == 0) return {};
    add_grant();
    const std::string subject =
        key.empty() ? "Lease " + name_
                    : text("{} {} lease {}, which", narration::shown_key(key),
                           exists_ ? "is attached to" : "was deleted with its", name_);
    return subject + " " + (exists_ ? explain_survival() : explain_end());
  }

 private:
  // This and the functions that it calls return the predicate of a sentence, which may be followed by a second one.
  std::string explain_end() {
    add_request_link(inquiry_, end_);
    inquiry_.add_narrated(LinkRole::Spread, end_.step);
    if (end_.is_internal && revoked_lease(end_) == id_) return explain_expiry();
    inquiry_.note_cause(FoundCause::IntendedEnd);
    if (revoked_lease(end_) == id_) return text("was revoked by {}.", origin_text(inquiry_, end_));
    return text("has been missing since step {}, which applied no revocation.", end_.step);
  }

  // A position at which some member has the lease, or 0.
  std::size_t find_life() {
    if (const FoundCall grant = grant_of(inquiry_.world(), id_)) {
      const std::size_t position = inquiry_.position_at(*grant.call->returned);
      if (any_has_lease(inquiry_.world_at(position), id_)) return position;
    }
    sim::World world = inquiry_.world_at(0);
    for (std::size_t position = 0; position < inquiry_.position();) {
      sim::walk_on(inquiry_.run(), position++, world);
      if (any_has_lease(world, id_)) return position;
    }
    return 0;
  }

  // The first step after which a member that has applied the grant lacks the lease.
  std::size_t find_end() {
    const std::size_t alive = find_life();
    if (alive == 0) return 0;
    Index granted;
    for (const server::VolatileState* memory : sim::all_running(inquiry_.world_at(alive))) {
      if (memory->lessor.find(id_) != nullptr)
        granted = std::max(memory->applied, memory->applying);
    }
    return inquiry_.first_time(inquiry_.position(), [&](const sim::World& world) {
      return std::ranges::any_of(sim::all_running(world), [&](const server::VolatileState* memory) {
        return std::max(memory->applied, memory->applying) > granted &&
               memory->lessor.find(id_) == nullptr;
      });
    });
  }

  void add_grant() {
    const FoundCall grant = grant_of(inquiry_.world(), id_);
    if (!grant) return;
    const auto* request =
        trace::message_in<rpc::LeaseGrantRequest, rpc::LeaseRequest>(grant.call->request);
    inquiry_.add(
        LinkRole::Setup, inquiry_.step_of_call(grant.client, grant.number, inquiry_.position()),
        text("c{} asks for lease {}, with a TTL of {} s.", grant.client, name_, request->ttl),
        {"leases"});
  }

  const lease::Lease* lease_on(const sim::World& world, std::uint32_t member) const {
    const server::VolatileState* memory = sim::find_running(world, member);
    return memory == nullptr ? nullptr : memory->lessor.find(id_);
  }

  LeaseTimer timer_at(std::size_t position, std::uint32_t member) {
    const sim::World& world = inquiry_.world_at(position);
    const lease::Lease* timed = lease_on(world, member);
    if (timed == nullptr || !timed->expiry) return {};
    LeaseTimer out{.member = member, .expiry = *timed->expiry};
    out.started = inquiry_.since(position, [&](const sim::World& then) {
      const lease::Lease* lease = lease_on(then, out.member);
      return lease != nullptr && lease->expiry == out.expiry;
    });
    if (out.started == 0 || lease_on(inquiry_.world_at(out.started - 1), out.member) == nullptr)
      return out;
    const sim::Action action = inquiry_.run().action_before(out.started);
    const auto* run = get_if<sim::RunLane>(&action);
    const bool is_renewal = run != nullptr && run->lane.kind == server::LaneKind::Handler;
    out.start = is_renewal ? LeaseTimer::Start::Renewal : LeaseTimer::Start::Election;
    return out;
  }

  void add_start(const LeaseTimer& timer) {
    if (timer.start == LeaseTimer::Start::Grant) return;
    inquiry_.add(
        LinkRole::Spread, timer.started,
        timer.start == LeaseTimer::Start::Renewal
            ? text("n{} receives the last keep-alive for {}.", timer.member, name_)
            : text("n{} becomes the leader, and restarts the TTL of {}.", timer.member, name_),
        {"leases", timer.member});
  }

  // A sentence after a space, if the timer got what etcd gives it at an election. Many leases are spread out further.
  std::string extension_of(const LeaseTimer& timer) {
    const sim::World& then = inquiry_.world_at(timer.started);
    const lease::Lease& lease = *lease_on(then, timer.member);
    const Nanos timeout = then.settings_of(timer.member).raft.election_timeout();
    const Nanos length(timer.expiry - then.clock_of(timer.member));
    if (length != seconds(lease.ttl) + timeout.value()) return {};
    return text(
        " At {}, n{} gave the lease another {}: its TTL of {} s plus the election timeout of {}.",
        time_text(then.now()), timer.member, time_text(length), lease.ttl, time_text(timeout));
  }

  // Why a program that should renew the lease does not. Empty if it still tries to.
  std::string explain_idle_program(std::uint32_t no, std::uint64_t number, std::size_t position) {
    const client::Client& owner = *sim::find_client(inquiry_.world_at(position), no);
    const client::Program& program = *owner.programs().find(number);
    const std::string name = text("c{}'s program {}", no, program.name);
    if (program.paused) return text("{}, which renews it, was paused.", name);
    for (const client::ClientDecision& one : owner.decisions()) {
      if (one.about.program == number && one.kind == client::ClientDecision::Kind::GaveUpLease)
        return text("{} had given up renewing it.", name);
    }
    if (!program.over) return {};
    const std::size_t step =
        trace::last_action(inquiry_.run(), position, [&](const sim::Action& action) {
          const auto* cancel = sim::submitted<client::CancelWatch>(action);
          return cancel != nullptr && cancel->name == program.name;
        });
    if (step == 0) return {};
    const sim::Action action = inquiry_.run().action_before(step);
    const char* end = sim::submitted<client::CancelWatch>(action)->kills ? "killed" : "canceled";
    inquiry_.add(LinkRole::Trigger, step, text("{} is {}.", name, end), {"clients"});
    return text("{}, which renews it, was {}.", name, end);
  }

  std::string explain_missing_renewal(const LeaseTimer& timer, std::size_t expired) {
    for (const auto& [no, client] : inquiry_.world_at(expired).clients()) {
      for (const auto& [number, program] : client->programs()) {
        std::string idle =
            keeps_alive(program, id_) ? explain_idle_program(no, number, expired) : "";
        if (!idle.empty()) return idle;
      }
    }
    const Nanos started = inquiry_.world_at(timer.started).now();
    const FoundCall lost = last_call(inquiry_.world_at(expired), [&](const client::Call& call) {
      return renews(call, id_) && (!call.returned || *call.returned > started);
    });
    if (lost && !is_unanswered(*lost.call) && !lost.call->answer->error) {
      if (lost.call->invoked <= started) return "No client sent another keep-alive.";
      return text("c{}'s keep-alive was answered, but n{} did not see it.", lost.client,
                  timer.member);
    }
    return lost ? text("c{}'s keep-alive did not get through.", lost.client)
                : "No client sent a keep-alive in that time.";
  }

  // A student's function may have set the expiry, so the time is also counted from the timer's start.
  bool is_early(const LeaseTimer& timer, const lease::Lease& lease, std::size_t position) {
    const Nanos due = seconds(lease.remaining > 0 ? lease.remaining : lease.ttl);
    const Nanos now = inquiry_.world_at(position).clock_of(timer.member);
    return now < timer.expiry ||
           now - inquiry_.world_at(timer.started).clock_of(timer.member) < due.value();
  }

  static bool has_found_expiry(const lease::Lease* lease) {
    return lease != nullptr && lease->expiry && lease->queued != lease->expiry;
  }

  // The member whose revocation ended the lease. A replaced leader may still keep the time too, but its proposal counts
  // only if the leader has made none.
  std::uint32_t revoker() {
    const sim::World& world = inquiry_.world_at(end_.step - 1);
    const std::uint32_t leader = sim::leader_number(world);
    if (has_found_expiry(lease_on(world, leader))) return leader;
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      if (has_found_expiry(lease_on(world, no))) return no;
    }
    return leader;
  }

  std::string explain_expiry() {
    const std::uint32_t finder = revoker();
    const std::size_t proposed = inquiry_.since(end_.step - 1, [&](const sim::World& world) {
      return has_found_expiry(lease_on(world, finder));
    });
    const std::size_t expired = (proposed != 0 ? proposed : end_.step) - 1;
    const LeaseTimer timer = timer_at(expired, finder);
    if (timer.member == 0) return "expired under an earlier leader.";
    const lease::Lease& lease = *lease_on(inquiry_.world_at(expired), timer.member);
    const std::int64_t ttl = lease.ttl;
    add_start(timer);
    const bool is_mistaken = is_early(timer, lease, expired + 1);
    inquiry_.add_rule(
        proposed,
        is_mistaken
            ? text("n{} treats {} as expired, and proposes to revoke it.", finder, name_)
            : text("n{} finds that {} has expired, and proposes to revoke it.", finder, name_),
        {"leases", finder}, inquiry_.condition_at(proposed, {"take_expired", "is_still_expired"}));
    if (is_mistaken)
      return text("was revoked by n{} before its TTL of {} s had run out.", finder, ttl);
    const auto is_renewal = [&](const client::Call& call) { return renews(call, id_); };
    if (timer.start == LeaseTimer::Start::Election && !last_call(inquiry_.world(), is_renewal))
      inquiry_.note_cause(FoundCause::IntendedEnd);
    return text("expired: the leader n{} saw no keep-alive within its TTL of {} s. {}{}",
                timer.member, ttl, explain_missing_renewal(timer, expired),
                timer.start == LeaseTimer::Start::Election
                    ? text(" It expired late, because the new leader n{} restarted the TTL.{}",
                           timer.member, extension_of(timer))
                    : "");
  }

  std::string explain_without_timer() {
    const std::uint32_t member = furthest_member(inquiry_.world());
    const trace::Obstacle obstacle = trace::leader_obstacle(inquiry_.world(), member);
    inquiry_.add_faults(obstacle.blockers, inquiry_.position());
    is_overdue_ = true;
    return trace::with_obstacle("cannot expire while no leader counts it down", obstacle).text;
  }

  std::string explain_unrevoked(const LeaseTimer& timer) {
    const sim::World& world = inquiry_.world();
    const std::uint32_t no = timer.member;
    trace::Obstacle obstacle = trace::leader_obstacle(world, no);
    if (obstacle.empty())
      obstacle = trace::lane_obstacle(world, no, {.kind = server::LaneKind::Lease});
    if (obstacle.empty())
      obstacle = trace::lane_obstacle(world, no, {.kind = server::LaneKind::Apply});
    inquiry_.add_faults(obstacle.blockers, inquiry_.position());
    const Nanos late(world.clock_of(no) - timer.expiry);
    // Without a fault in the way, a replay may still find a bug.
    is_overdue_ = !obstacle.empty() || late > seconds(1);
    const lease::Lease& lease = *lease_on(world, no);
    if (is_early(timer, lease, inquiry_.position()))
      return text("counts as expired on n{}, before its TTL of {} s has run out.", no, lease.ttl);
    if (obstacle.empty() && lease.queued == lease.expiry && late <= millis(500))
      obstacle.text = text("n{} looks for expired leases only every 500 ms", no);
    if (obstacle.empty() && world.member(no).running().auth.provider_is_off()) {
      obstacle.text =
          text("n{} rejects its own revocation, because its auth token provider is off", no);
    }
    return trace::with_obstacle(
               text("expired {} ago, but exists until its revocation is committed and applied",
                    time_text(late)),
               obstacle)
        .text;
  }

  std::string explain_survival() {
    const LeaseTimer timer = timer_at(inquiry_.position(), sim::leader_number(inquiry_.world()));
    if (timer.member == 0) return explain_without_timer();
    add_start(timer);
    const Nanos left(timer.expiry - inquiry_.world().clock_of(timer.member));
    if (left <= Nanos(0)) return explain_unrevoked(timer);
    const lease::Lease& lease = *lease_on(inquiry_.world(), timer.member);
    std::string out = text("has {} left, with a TTL of {} s", time_text(left), lease.ttl);
    if (left < seconds(1)) out += "; etcd rounds that down to 0";
    if (timer.start == LeaseTimer::Start::Grant) return out + ".";
    if (timer.start == LeaseTimer::Start::Renewal) {
      const FoundCall renewal =
          last_call(inquiry_.world(), [&](const client::Call& call) { return renews(call, id_); });
      return text("{}. {} last keep-alive restarted the TTL.", out,
                  renewal ? text("c{}'s", renewal.client) : "Its");
    }
    is_overdue_ = true;
    if (lease.remaining > 0) {
      return text("{}. The new leader n{} restarted it from its last checkpoint of {} s.", out,
                  timer.member, lease.remaining);
    }
    return text(
        "{}. The new leader n{} restarted the TTL, because it cannot know how much was left.{}",
        out, timer.member, extension_of(timer));
  }

  Inquiry& inquiry_;
  LeaseId id_;
  std::string name_;
  bool exists_ = false;
  bool is_overdue_ = false;
  WriteOrigin end_;
};

}  // namespace

void expect_result_of_renewer(Inquiry& inquiry, LeaseId id, std::string_view name) {
  for (const auto& [no, client] : inquiry.world().clients()) {
    for (const auto& [number, program] : client->programs()) {
      if (keeps_alive(program, id) && (name.empty() || name == program.name))
        return inquiry.expect_result(no, program);
    }
  }
}

std::string explain_raised_ttl(Inquiry& inquiry, LeaseId id) {
  const FoundCall grant = grant_of(inquiry.world(), id);
  if (!grant) return {};
  const std::int64_t requested =
      trace::message_in<rpc::LeaseGrantRequest, rpc::LeaseRequest>(grant.call->request)->ttl;
  const std::int64_t granted =
      get<rpc::LeaseGrantResponse>(get<rpc::LeaseResponse>(grant.call->answer->response)).ttl;
  if (granted <= requested) return {};
  const std::size_t step =
      inquiry.since(inquiry.position_at(*grant.call->returned),
                    [&](const sim::World& world) { return any_has_lease(world, id); });
  inquiry.add_rule(
      step, text("The lessor raises the TTL from {} s to its minimum of {} s.", requested, granted),
      {"leases", origin_of_step(inquiry, step).member});
  return text(
      "etcd raised the TTL from {} s to its minimum of {} s (1.5 election timeouts, rounded up), "
      "so that no lease expires during one election.",
      requested, granted);
}

std::string explain_overdue_lease(Inquiry& inquiry, LeaseId id, const Blob& key) {
  if (id == LeaseId(0)) return {};
  Inquiry scratch = inquiry;
  LeaseInquiry lease(scratch, id);
  if (lease.exists()) lease.explain(key);
  return lease.is_overdue() ? explain_lease(inquiry, id, key) : "";
}

std::string explain_lease(Inquiry& inquiry, LeaseId id, const Blob& key) {
  return LeaseInquiry(inquiry, id).explain(key);
}

Result<void> ask_about(Inquiry& inquiry, const LeaseTopic& topic) {
  if (const auto member = member_to_ask(inquiry.world(), 0); !member) return fail(member.error());
  const LeaseId id = topic.id;
  LeaseInquiry lease(inquiry, id);
  std::string sentence = lease.explain();
  if (sentence.empty()) {
    return fail(
        Errc::NotFound,
        text("there is no lease {:x} up to this step; `lease list` prints the IDs", id.value()));
  }
  const std::string about = "lease " + lease.name();
  const std::string name = grant_of(inquiry.world(), id) ? lease.name() : "";
  if (topic.expected == (lease.exists() ? UserExpects::Present : UserExpects::Absent))
    inquiry.correct_user(lease.exists() ? "The lease exists." : "The lease is gone.");
  if (!lease.exists()) {
    const bool has_expired = lease.end().is_internal;
    inquiry.ask(text("Why did {} {}?", about, has_expired ? "expire" : "end"), about);
    inquiry.expect(LeaseGoneOutcome{id, name}, has_expired ? Nanos(0) : millis(100));
    if (has_expired) expect_result_of_renewer(inquiry, id, topic.renewer);
    inquiry.conclude(sentence, has_expired ? LinkRole::Harm : LinkRole::Outcome, lease.end().step,
                     "", {"leases", lease.end().member});
    return {};
  }
  inquiry.ask(text("Why does {} still exist?", about), about);
  if (const std::string raised = explain_raised_ttl(inquiry, id); !raised.empty())
    sentence += " " + raised;
  if (lease.is_overdue()) inquiry.expect(LeaseAliveOutcome{id, name}, millis(600));
  if (!topic.renewer.empty()) expect_result_of_renewer(inquiry, id, topic.renewer);
  inquiry.conclude(sentence, LinkRole::Outcome, inquiry.position(),
                   text("Lease {} still exists.", lease.name()), {"leases"});
  return {};
}

}  // namespace orrery::explain
