#include "real_etcd/robustness/linearization.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "real_etcd/robustness/model_adapter.h"
#include "real_etcd/robustness/unknown_outcomes.h"

namespace orrery::robustness {
namespace {

// Whether the operation leaves the store unchanged in every state that explains its response.
bool only_observes(const RecordedOperation& operation) {
  using Kind = RecordedRequest::Kind;
  const Kind kind = operation.request.kind;
  return !operation.response.rejection.empty() ||
         ((kind == Kind::Range || kind == Kind::Txn) && !creates_revision(operation));
}

// Rules out most operations without executing them.
bool may_follow(const RecordedOperation& operation, std::int64_t revision) {
  if (!reports_revision(operation)) return true;
  const std::int64_t reported = operation.response.revision;
  if (creates_revision(operation)) return reported == revision + 1;
  const bool may_delete = operation.request.kind == RecordedRequest::Kind::LeaseRevoke;
  return reported == revision || (may_delete && reported == revision + 1);
}

// The operations with a response, in the order in which the responses arrived.
std::vector<std::size_t> by_response(const RecordedHistory& history) {
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < history.operations.size(); ++i) {
    const RecordedOperation& one = history.operations[i];
    if (one.error.empty() && one.request.kind != RecordedRequest::Kind::Defragment)
      out.push_back(i);
  }
  std::ranges::stable_sort(out, {}, [&](std::size_t i) { return history.operations[i].returned; });
  return out;
}

std::string mismatch_text(const RecordedOperation& operation, const ModelStep& step,
                          std::int64_t revision) {
  const RecordedResponse& recorded = operation.response;
  const RecordedResponse& expected = step.response;
  const auto [got, target] =
      std::ranges::mismatch(recorded.results, expected.results, is_same_result);
  if (recorded.took_failure_branch == expected.took_failure_branch &&
      got != recorded.results.end() && target != expected.results.end()) {
    return text("compared with the store at revision {}, {}", revision,
                difference_text(*got, *target));
  }
  return text("the store at revision {} would have responded differently: {}", revision,
              to_text(operation.request, expected));
}

struct SearchFailure {
  std::size_t operation = 0;
  std::string reason = {};
  bool is_out_of_budget = false;
  bool lacks_write = false;  // no recorded request created a revision that the response needs
};

class ResponseOrderSearch {
 public:
  ResponseOrderSearch(const RecordedHistory& history, const MergedLog& log,
                      const LinearizationLimits& limits)
      : operations_(history.operations),
        limits_(limits),
        uncertain_(uncertain_writes(history, log)) {}

  std::optional<SearchFailure> run(const std::vector<std::size_t>& responses) {
    std::vector<std::size_t> calls = responses;
    std::ranges::sort(calls);
    auto next_call = calls.begin();
    std::vector<State> states(1);
    for (const std::size_t due : responses) {
      now_ = operations_[due].returned;
      for (; next_call != calls.end() && operations_[*next_call].called <= now_; ++next_call) {
        pending_.insert(*next_call);
      }
      states = linearize(due, std::move(states));
      if (is_out_of_budget_) return SearchFailure{.operation = due, .is_out_of_budget = true};
      if (states.empty()) return failure_at(due);
      pending_.erase(due);
      mismatches_.erase(due);
    }
    return std::nullopt;
  }

 private:
  struct State {
    ModelAdapter model;
    std::set<std::size_t> early;  // pending operations that are already linearized
    std::set<std::size_t> used;   // indexes into uncertain_
  };

  struct Move {
    std::size_t operation = 0;
    std::optional<std::size_t> uncertain = {};
  };

  static std::uint64_t fingerprint(const State& state) {
    std::uint64_t out = combine(state.model.fingerprint(), state.early.size());
    for (const std::size_t i : state.early) out = combine(out, i);
    for (const std::size_t i : state.used) out = combine(out, i);
    return out;
  }

  // Returns the states that follow from `open` and in which `due` is linearized.
  std::vector<State> linearize(std::size_t due, std::vector<State> open) {
    std::vector<State> out;
    std::set<std::uint64_t> visited;
    reached_ = 0;
    while (!open.empty() && has_budget(open.back(), open.size() + out.size())) {
      State state = std::move(open.back());
      open.pop_back();
      linearize_observers(state);
      if (!visited.insert(fingerprint(state)).second) continue;
      reached_ = std::max(reached_, state.model.revision());
      if (state.early.erase(due) > 0) {
        out.push_back(std::move(state));
      } else {
        expand(std::move(state), due, open);
      }
    }
    return out;
  }

  bool has_budget(const State& sample, std::size_t states) {
    constexpr std::uint64_t kBytesOfRecord = 256;
    constexpr std::uint64_t kStepsPerReport = 1000;
    const std::uint64_t records = sample.model.size() + sample.used.size() + 1;
    is_out_of_budget_ =
        ++steps_ > limits_.steps || states * records * kBytesOfRecord > limits_.bytes;
    if (steps_ >= next_report_) {
      next_report_ = steps_ + kStepsPerReport;
      if (!limits_.progress.lasts(0, 0)) is_out_of_budget_ = true;
    }
    return !is_out_of_budget_;
  }

  ModelStep try_out(const State& state, std::size_t operation) {
    ++steps_;
    return ModelAdapter(state.model).execute(operations_[operation].request);
  }

  bool fits(const State& state, std::size_t index) {
    const RecordedOperation& operation = operations_[index];
    if (state.early.contains(index) || !may_follow(operation, state.model.revision())) return false;
    const ModelStep step = try_out(state, index);
    if (explains(step, operation)) return true;
    mismatches_[index] = mismatch_text(operation, step, state.model.revision());
    return false;
  }

  // Delaying an operation that changes nothing cannot help, so it is no choice.
  void linearize_observers(State& state) {
    for (const std::size_t i : pending_) {
      if (only_observes(operations_[i]) && fits(state, i)) state.early.insert(i);
    }
  }

  void expand(State state, std::size_t due, std::vector<State>& open) {
    const RecordedOperation& operation = operations_[due];
    const std::int64_t revision = state.model.revision();
    const bool has_revision = reports_revision(operation);
    if (has_revision && operation.response.revision < revision) return;
    std::vector<Move> moves;
    for (const std::size_t i : pending_) {
      if (!only_observes(operations_[i]) && fits(state, i)) moves.push_back({.operation = i});
    }
    // A failed write has no deadline, so it can wait until a response needs a revision that no other write claims.
    const bool is_claimed = std::ranges::any_of(
        moves, [&](const Move& move) { return creates_revision(operations_[move.operation]); });
    if (!is_claimed && (!has_revision || operation.response.revision > revision)) {
      add_failed_writes(state, moves);
    }
    if (!operation.response.rejection.empty()) add_failed_causes(state, operation, moves);
    if (moves.empty()) return;
    for (std::size_t i = 1; i < moves.size(); ++i) open.push_back(after(state, moves[i]));
    open.push_back(after(std::move(state), moves.front()));
  }

  bool is_available(const State& state, std::size_t index) const {
    const UncertainWrite& write = uncertain_[index];
    return operations_[write.operation].called <= now_ && !state.used.contains(index) &&
           (!write.twin || state.used.contains(*write.twin));
  }

  // A write that is known to have created the next revision excludes all others.
  void add_failed_writes(const State& state, std::vector<Move>& moves) {
    const std::size_t before = moves.size();
    for (const std::int64_t revision : {state.model.revision() + 1, std::int64_t{0}}) {
      for (std::size_t i = 0; i < uncertain_.size(); ++i) {
        const UncertainWrite& write = uncertain_[i];
        if (write.revision != revision || !is_available(state, i)) continue;
        if (try_out(state, write.operation).changes.empty()) continue;
        moves.push_back({.operation = write.operation, .uncertain = i});
      }
      if (moves.size() > before) return;
    }
  }

  // A failed compaction, or a failed revocation of a lease without keys, can only explain why a request was rejected.
  void add_failed_causes(const State& state, const RecordedOperation& rejected,
                         std::vector<Move>& moves) {
    const bool lacks_lease = rejected.response.rejection == kNoLeaseError;
    for (std::size_t i = 0; i < uncertain_.size(); ++i) {
      const std::size_t operation = uncertain_[i].operation;
      const RecordedRequest& request = operations_[operation].request;
      const bool may_explain = lacks_lease ? request.kind == RecordedRequest::Kind::LeaseRevoke
                                           : request.kind == RecordedRequest::Kind::Compact &&
                                                 request.revision >= rejected.request.revision;
      if (!may_explain || !is_available(state, i)) continue;
      const ModelStep step = try_out(state, operation);
      const bool has_effect = lacks_lease ? step.has_revoked_lease && step.changes.empty()
                                          : step.response.rejection.empty();
      if (has_effect) moves.push_back({.operation = operation, .uncertain = i});
    }
  }

  State after(State state, const Move& move) const {
    state.model.execute(operations_[move.operation].request);
    if (move.uncertain) {
      state.used.insert(*move.uncertain);
    } else {
      state.early.insert(move.operation);
    }
    return state;
  }

  SearchFailure failure_at(std::size_t due) const {
    if (const auto found = mismatches_.find(due); found != mismatches_.end()) {
      return {.operation = due, .reason = found->second};
    }
    if (operations_[due].response.revision <= reached_) {
      return {.operation = due,
              .reason = text("the response is stale: earlier responses show that the store had "
                             "already reached revision {}",
                             reached_)};
    }
    return {.operation = due,
            .reason = text("the response's revision is too high: the requests sent before it "
                           "arrived can bring the store only to revision {}",
                           reached_),
            .lacks_write = true};
  }

  const std::vector<RecordedOperation>& operations_;
  const LinearizationLimits& limits_;
  std::vector<UncertainWrite> uncertain_;
  std::set<std::size_t> pending_;                  // called, and not yet past their response
  std::map<std::size_t, std::string> mismatches_;  // why a pending operation last did not fit
  std::int64_t now_ = 0;
  std::int64_t reached_ = 0;  // the highest revision of a state for the current response
  std::uint64_t steps_ = 0;
  std::uint64_t next_report_ = 0;
  bool is_out_of_budget_ = false;
};

// Finds the first response whose revision contradicts one other response. Such a pair is a violation whatever else is
// missing from the history, and is the clearest explanation when the search fails there.
std::optional<SearchFailure> first_contradiction(const RecordedHistory& history,
                                                 const std::vector<std::size_t>& responses) {
  std::map<std::int64_t, const RecordedOperation*> writers;  // by revision
  std::vector<const RecordedOperation*> peaks;  // each has a higher revision than all before it
  for (const std::size_t i : responses) {
    const RecordedOperation& one = history.operations[i];
    if (!reports_revision(one)) continue;
    const std::int64_t revision = one.response.revision;
    const bool is_write = creates_revision(one);
    if (is_write && !writers.try_emplace(revision, &one).second) {
      return SearchFailure{.operation = i,
                           .reason = text("another write had already created revision {}: {}",
                                          revision, to_text(history, *writers[revision]))};
    }
    const auto later =
        std::ranges::lower_bound(peaks, one.called, {}, &RecordedOperation::returned);
    const RecordedOperation* const before = later == peaks.begin() ? nullptr : *(later - 1);
    if (before != nullptr && (before->response.revision > revision ||
                              (is_write && before->response.revision == revision))) {
      return SearchFailure{.operation = i,
                           .reason = text("the store had reached revision {} before this request "
                                          "was sent, as this earlier operation shows: {}",
                                          before->response.revision, to_text(history, *before))};
    }
    if (peaks.empty() || revision > peaks.back()->response.revision) peaks.push_back(&one);
  }
  return std::nullopt;
}

// Says why the history may lack the request that would explain the failure. Empty if it does not.
std::string why_in_doubt(const RecordedHistory& history, const MergedLog& log,
                         const SearchFailure& failure) {
  if (!history.unread_operations.empty())
    return "some operations in the client files could not be read";
  std::set<std::string> puts = log.puts;
  std::set<std::string> others = log.others;
  // A client does not learn the ID of a lease whose grant fails.
  std::erase_if(others, [](const std::string& one) { return one.starts_with("grant"); });
  for (const RecordedOperation& one : history.operations) {
    for (const std::string& put : puts_of(one.request)) puts.erase(put);
    others.erase(other_identity(one.request));
  }
  if (!puts.empty()) {
    return text("the log has {} that no client recorded, so client files are missing",
                count_text(puts.size(), "put"));
  }
  if (!others.empty() && !history.operations[failure.operation].response.rejection.empty()) {
    return text("the log has a request that no client recorded ({})", *others.begin());
  }
  if (log.is_whole() || !failure.lacks_write) return {};
  return "a client's file may be missing, or the store was not empty at the start";
}

}  // namespace

ReportCheck check_linearizability(const RecordedHistory& history, const MergedLog& log,
                                  const LinearizationLimits& limits) {
  const std::vector<std::size_t> responses = by_response(history);
  ReportCheck out{.name = "linearizable",
                  .failure = "the client history is not linearizable",
                  .outcome = CheckOutcome::Incomplete};
  if (responses.empty()) {
    out.detail = "no client operation completed";
    return out;
  }
  const auto failed = std::ranges::count_if(
      history.operations, [](const RecordedOperation& one) { return !one.error.empty(); });
  out.detail =
      text("{}, of which {} failed", count_text(history.operations.size(), "operation"), failed);
  auto failure = ResponseOrderSearch(history, log, limits).run(responses);
  if (!failure) {
    if (history.unread_operations.empty()) out.outcome = CheckOutcome::Passed;
    if (!history.unread_operations.empty()) out.detail += "; further operations could not be read";
    return out;
  }
  const std::string doubt = failure->is_out_of_budget
                                ? "the search for a valid order was canceled or reached its limit"
                                : why_in_doubt(history, log, *failure);
  const auto contradiction = first_contradiction(history, responses);
  if (contradiction && (!doubt.empty() || contradiction->operation == failure->operation)) {
    failure = contradiction;
  } else if (!doubt.empty()) {
    out.detail = text("{}. The check stopped at {}{}", doubt,
                      to_text(history, history.operations[failure->operation]),
                      failure->reason.empty() ? "" : ": " + failure->reason);
    return out;
  }
  const RecordedOperation& culprit = history.operations[failure->operation];
  out.outcome = CheckOutcome::Violated;
  if (!doubt.empty()) out.detail += text("; there may be an earlier violation, because {}", doubt);
  out.violations.push_back({.time = culprit.returned,
                            .client = culprit.client,
                            .operation = failure->operation,
                            .subject = to_text(history, culprit),
                            .reason = failure->reason});
  return out;
}

}  // namespace orrery::robustness
