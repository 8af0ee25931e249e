#include "sim/invariants/external_node_invariants.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "base/invariant_catalog.h"
#include "base/text.h"
#include "raft/invariants/raft_invariants.h"
#include "sim/external_node/go_raft.h"
#include "sim/external_node/go_raft_reports.h"
#include "sim/invariants/member_names.h"
#include "sim/invariants/reported_state_checks.h"
#include "sim/invariants/world_checks.h"
#include "sim/linearizability/checker.h"

namespace orrery::invariants {
namespace {

using Kind = linearizability::Operation::Kind;

// Converts a request for the linearizability checker. Returns nothing if it does not concern keys.
std::optional<linearizability::Operation> operation_in(const rpc::Request& request) {
  const auto to_string = [](const Blob& bytes) { return std::string(bytes.view()); };
  if (const auto* put = get_if<rpc::PutRequest>(&request)) {
    return linearizability::Operation{
        .kind = Kind::Write, .key = to_string(put->key), .value = to_string(put->value)};
  }
  if (const auto* get = get_if<rpc::RangeRequest>(&request)) {
    return linearizability::Operation{.kind = Kind::Read, .key = to_string(get->key)};
  }
  if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&request)) {
    return linearizability::Operation{.kind = Kind::Write, .key = to_string(gone->key)};
  }
  const auto* txn = get_if<rpc::TxnRequest>(&request);
  if (txn == nullptr || txn->compare.size() != 1 || txn->success.size() != 1) return std::nullopt;
  const auto* put = get_if<rpc::PutRequest>(&txn->success.front().request);
  if (put == nullptr) return std::nullopt;
  linearizability::Operation out{
      .kind = Kind::Swap, .key = to_string(put->key), .value = to_string(put->value)};
  const rpc::Compare& compare = txn->compare.front();
  if (compare.target == rpc::CompareTarget::Value) out.expected = to_string(compare.value);
  return out;
}

// A request that a node refused definitely had no effect. After a timeout or lost connection, the outcome is unknown.
bool is_refused(const client::Call& call) {
  return call.answer && call.answer->error && call.answer->error->code == Errc::Unmapped;
}

void take_answer(linearizability::Operation& out, const rpc::Response& response) {
  if (const auto* found = get_if<rpc::RangeResponse>(&response)) {
    if (!found->kvs.empty()) out.value = std::string(found->kvs.front().value.view());
  }
  if (const auto* txn = get_if<rpc::TxnResponse>(&response)) out.swapped = txn->succeeded;
}

// Replaces times with their ranks. At equal times invocations precede responses, so the operations count as concurrent.
void number_moments(std::vector<linearizability::Operation>& operations,
                    const std::vector<const client::Call*>& calls) {
  struct Moment {
    Nanos time;
    bool is_return;
    std::size_t operation;
  };
  std::vector<Moment> all;
  for (std::size_t i = 0; i < calls.size(); ++i) {
    all.push_back({calls[i]->invoked, false, i});
    const bool is_known = calls[i]->answer && !calls[i]->answer->error;
    if (is_known) all.push_back({*calls[i]->returned, true, i});
  }
  std::ranges::stable_sort(all, {},
                           [](const Moment& one) { return std::pair(one.time, one.is_return); });
  for (std::size_t at = 0; at < all.size(); ++at) {
    linearizability::Operation& one = operations[all[at].operation];
    (all[at].is_return ? one.returned : one.invoked) = at + 1;
  }
}

// A program's author knows the members by name, such as "n1", not by ID.
void name_members(Violations& all, const sim::World& world) {
  for (Violation& one : all) one.sentence = with_member_names(std::move(one.sentence), world);
}

// Reports only the first violation in the verdict.
Violations first_order_violation(const linearizability::HistoryVerdict& verdict) {
  Violations out;
  if (verdict.order != linearizability::Order::None) return out;
  for (const linearizability::KeyVerdict& key : verdict.keys) {
    if (key.order_violations.empty()) continue;
    const linearizability::OrderViolation& first = key.order_violations.front();
    out.push_back(
        {"LinearizableReads",
         text("{}: c{} {}: {}", key.key, first.operation.process,
              linearizability::what_text(first.operation), linearizability::reason_text(first)),
         {.keys = {key.key}}});
    break;
  }
  return out;
}

}  // namespace

Violations reported_state_violations(raft::ClusterRecord& record, const PreviousState& before,
                                     const sim::World& after) {
  Violations out;
  const auto collect = [&](const Violations& more) {
    out.insert(out.end(), more.begin(), more.end());
  };
  for (const PreviousMemberState& then : before.members()) {
    const server::Member& now = after.member(then.no);
    if (!now.up()) continue;
    const raft::PreviousRaftState was =
        then.is_same_life(now) ? then.raft : raft::PreviousRaftState{};
    if (then.is_same_life(now)) collect(raft::step_violations(was, now.running().raft));
    collect(record.observe(was, now.running().raft));
  }
  name_members(out, after);
  return out;
}

bool is_guessed(const Violation& violation, const sim::World& world) {
  return external_node::is_go_raft(world.config().program) &&
         violation.invariant != "Election Safety"_invariant;
}

bool are_logs_known(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    if (member.up() && !external_node::is_log_known(*member.program())) return false;
  }
  return true;
}

bool deserves_warning(const Violation& violation, const sim::World& world) {
  const std::string& name = violation.invariant;
  // The displayed applied index follows the commit index. The real one is checked on applyCh.
  if (!is_guessed(violation, world) || name == "the applied index never falls"_invariant)
    return false;
  return name == "the term never falls"_invariant || name == "one vote in a term"_invariant ||
         are_logs_known(world);
}

// Checks the reported state and behavior of external programs, which have no etcd store.
Violations WorldChecks::observe_programs(const PreviousState& before, const sim::World& after) {
  Violations out = reported_state_violations(record_, before, after);
  std::erase_if(out, [&](const Violation& one) { return is_guessed(one, after); });
  for (const PreviousMemberState& then : before.members()) {
    if (!after.member(then.no).up()) continue;
    for (Violation& one : programs_.observe(after.member(then.no))) out.push_back(std::move(one));
  }
  return out;
}

Violations ExternalNodeInvariants::observe(const server::Member& now) {
  Violations out;
  const server::ProgramState* program = now.program();
  if (program == nullptr || program->applied.empty()) return out;
  auto& [start, count] = seen_.at_or_new(now.no());
  if (start != now.restarts()) start = now.restarts(), count = 0;
  for (; count < program->applied.size(); ++count) {
    const server::ProgramApplied& entry = program->applied[count];
    const auto* known = entries_.find(entry.index);
    if (known == nullptr) {
      entries_.put(entry.index, std::pair(now.no(), entry.value));
    } else if (known->second != entry.value) {
      out.push_back({"State Machine Safety",
                     text("n{} applies {} as entry {}, but n{} applied {}", now.no(), entry.value,
                          entry.index, known->first, known->second),
                     {.members = {now.no(), known->first}}});
    }
  }
  return out;
}

Violations order_of_answers(const sim::World& world) {
  linearizability::History history;
  std::vector<const client::Call*> calls;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      auto operation = is_refused(call) ? std::nullopt : operation_in(call.request);
      const bool is_known = call.answer && !call.answer->error;
      // A read without a response constrains nothing.
      if (!operation || (!is_known && operation->kind == Kind::Read)) continue;
      operation->process = no;
      operation->moments = linearizability::Moments::Events;
      if (is_known) take_answer(*operation, call.answer->response);
      history.operations.push_back(std::move(*operation));
      calls.push_back(&call);
    }
  }
  number_moments(history.operations, calls);
  std::ranges::sort(history.operations, {}, &linearizability::Operation::invoked);
  return first_order_violation(linearizability::check_history(
      history, {.bytes = std::size_t{1} << 26U, .tries = 2'000'000}));
}

}  // namespace orrery::invariants
