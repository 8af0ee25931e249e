// Implements a software transaction (STM): it records what it reads, and commits only if those keys are unchanged.
//
// The program moves an amount from one key to another. It reads both, and then writes both in one etcd transaction. If
// a comparison fails, it tries again. The isolation level decides what it reads and what it compares:
//
//   level                   the second read is             the commit requires that
//   ReadCommitted           of the newest revision         nothing, so an update can be lost
//   RepeatableReads         of the newest revision         each key is as it was read
//   Serializable            at the first read's revision   each key is as it was read
//   SerializableSnapshot    at the first read's revision   also, no key to write has changed since the first read
//
// The last two are called pinned: all reads of an attempt see the store at one revision.
//
// from: etcd client/v3/concurrency/stm.go (stm, stmSerializable; cmps, commit)

#include "base/strings/split.h"
#include "base/text.h"
#include "sim/client/concurrency/lock_requests.h"
#include "sim/client/programs/handlers.h"

namespace orrery::client {
namespace {

using Isolation = Transfer::Isolation;
using TransferPhase = Transfer::Phase;

Transfer::Read read_of(const rpc::RangeResponse& found) {
  if (found.kvs.empty()) return {};
  return {.number = leading_number<std::int64_t>(found.kvs.front().value.view()),
          .mod_revision = found.kvs.front().mod_revision};
}

bool is_pinned(Isolation isolation) {
  return isolation == Isolation::SerializableSnapshot || isolation == Isolation::Serializable;
}

rpc::Compare modified(const Blob& key, rpc::CompareResult result, std::int64_t revision) {
  rpc::Compare out;
  out.target = rpc::CompareTarget::Mod;
  out.result = result;
  out.key = key;
  out.number = revision;
  return out;
}

std::vector<rpc::Compare> compares_of(const Transfer& work) {
  std::vector<rpc::Compare> out;
  if (work.isolation == Isolation::ReadCommitted) return out;
  out.push_back(modified(work.from, rpc::CompareResult::Equal, work.from_read.mod_revision));
  out.push_back(modified(work.to, rpc::CompareResult::Equal, work.to_read.mod_revision));
  if (work.isolation != Isolation::SerializableSnapshot) return out;
  // The keys to write must also be unchanged since the first read.
  out.push_back(modified(work.from, rpc::CompareResult::Less, work.first_revision + 1));
  out.push_back(modified(work.to, rpc::CompareResult::Less, work.first_revision + 1));
  return out;
}

rpc::RequestOp put(const Blob& key, std::int64_t number) {
  rpc::PutRequest out;
  out.key = key;
  out.value = Blob(std::to_string(number));
  return {.request = out};
}

void read(ProgramApi& api, Transfer& work, TransferPhase phase) {
  work.phase = phase;
  rpc::RangeRequest range = range_of(phase == TransferPhase::ReadFrom ? work.from : work.to);
  if (is_pinned(work.isolation)) range.revision = work.first_revision;
  // A read at a given revision needs no quorum. A member that has not reached it refuses the read (etcd #12561).
  if (api.has_correction(Correction::PinnedReadsAreSerializable))
    range.serializable = range.revision != 0;
  api.ask(range);
}

void start_over(ProgramApi& api, Transfer& work) {
  ++work.attempts;
  work.first_revision = 0;
  read(api, work, TransferPhase::ReadFrom);
}

void commit(ProgramApi& api, Transfer& work) {
  work.phase = TransferPhase::Commit;
  rpc::TxnRequest txn;
  txn.compare = compares_of(work);
  txn.success = {put(work.from, work.from_read.number - work.amount),
                 put(work.to, work.to_read.number + work.amount)};
  if (is_pinned(work.isolation)) txn.failure = {{range_of(work.from)}, {range_of(work.to)}};
  api.ask(txn);
}

// The failure branch has already reread both keys, so the next attempt needs no further reads.
void committed(ProgramApi& api, Transfer& work, const rpc::TxnResponse& txn) {
  if (txn.succeeded) {
    api.say(text("{} of {} moved to {} at revision {}, attempt {}", work.amount, work.from.view(),
                 work.to.view(), txn.header.revision, work.attempts));
    return api.end(0);
  }
  if (!is_pinned(work.isolation)) return start_over(api, work);
  ++work.attempts;
  work.first_revision = txn.header.revision;
  work.from_read = read_of(get<rpc::RangeResponse>(txn.responses.at(0).response));
  work.to_read = read_of(get<rpc::RangeResponse>(txn.responses.at(1).response));
  commit(api, work);
}

}  // namespace

void start(ProgramApi& api, Transfer& work) {
  read(api, work, TransferPhase::ReadFrom);
}

void answered(ProgramApi& api, Transfer& work, const PendingInput& input) {
  const server::CallAnswer& answer = input.answer;
  if (answer.error) {
    // An unanswered commit may have succeeded, so it must not be repeated.
    const bool unknown =
        work.phase == TransferPhase::Commit && answer.error->code != Errc::PermissionDenied;
    return api.fail_with(unknown ? answer.error->detail + " (the transfer may have been made)"
                                 : answer.error->detail);
  }
  if (work.phase == TransferPhase::Commit) {
    return committed(api, work, get<rpc::TxnResponse>(answer.response));
  }
  const auto& found = get<rpc::RangeResponse>(answer.response);
  if (work.phase == TransferPhase::ReadTo) {
    work.to_read = read_of(found);
    return commit(api, work);
  }
  work.from_read = read_of(found);
  work.first_revision = found.header.revision;
  read(api, work, TransferPhase::ReadTo);
}

}  // namespace orrery::client
