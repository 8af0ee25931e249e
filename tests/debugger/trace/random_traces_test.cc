// Checks the trace of every request in random runs with faults against the steps and the clients' own records.
#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>

#include "sim/world_lookups.h"
#include "tests/debugger/narration/wild.h"
#include "tests/debugger/trace/traced_run.h"
#include "why/question/question.h"

namespace orrery::trace::testing {
namespace {

// What the test itself saw of each step.
struct SeenStep {
  Nanos when;
  sim::Action action;
  std::string phase;  // of the lane that ran
};

class RandomTraces {
 public:
  RandomTraces(std::uint64_t seed, std::size_t steps) {
    narration::testing::Wild wild(seed);
    run_ = sim::Timeline(wild.world().config());
    seen_.emplace_back();
    while (run_.position() < steps) {
      if (const auto action = wild.step()) perform(*action);
    }
    // Random steps take little time, so this lets the requests that are stuck time out.
    const Nanos end = run_.world().now() + seconds(8).value();
    while (run_.world().next() && *run_.world().next_due() < end && run_.position() < 3 * steps) {
      perform(*run_.world().next());
    }
    index_.follow(run_);
  }

  void check_all(std::map<std::string, int>& counts) {
    for (const auto& [no, client] : run_.world().clients()) {
      for (const auto& [number, call] : client->calls()) {
        const RequestNumber request = index_.requests().of_call(no, number);
        ASSERT_NE(request, 0U) << call.line;
        check_call(index_.requests().at(request), call, counts);
      }
      for (const auto& [number, watch] : client->watches()) {
        const RequestNumber request = index_.requests().of_watch(no, number);
        ASSERT_NE(request, 0U) << watch.line;
        const TracedRequest& traced = index_.requests().at(request);
        EXPECT_EQ(traced.last_step != 0, watch.state == client::Watch::State::Canceled)
            << watch.line;
        check_spans(trace_request(traced, run_, run_.position()), run_.position());
        ++counts["watches"];
      }
    }
  }

 private:
  void perform(const sim::Action& action) {
    const auto* lane = get_if<sim::RunLane>(&action);
    std::string phase =
        lane == nullptr ? "" : server::position_of(run_.world().member(lane->member), lane->lane);
    ASSERT_TRUE(run_.perform(action));
    seen_.push_back({run_.world().now(), action, std::move(phase)});
  }

  void check_call(const TracedRequest& request, const client::Call& call,
                  std::map<std::string, int>& counts) {
    SCOPED_TRACE(text("{} {}", request_name(request.no), call.line.substr(0, 80)));
    const RequestTrace trace = trace_request(request, run_, run_.position());
    check_spans(trace, run_.position());
    EXPECT_EQ(seen_.at(request.first_step).when, call.invoked);
    ASSERT_EQ(trace.outcome == RequestOutcome::Waiting, !call.answer);
    const std::size_t last = call.answer ? request.last_step : run_.position();
    const std::size_t midway = (request.first_step + last) / 2;
    const RequestTrace earlier = trace_request(request, run_, midway);
    check_spans(earlier, midway);
    check_effect(earlier, trace);
    ++counts[call.answer ? "answered" : "waiting"];
    if (!call.answer) return;
    check_end(request, call, trace);
    if (trace.outcome == RequestOutcome::Ok) return;
    ++counts[trace.outcome == RequestOutcome::TimedOut ? "timed out" : "failed"];
    const RequestTrace at_end = trace_request(request, run_, last);
    check_effect(at_end, trace);
    counts["took effect after a timeout"] +=
        trace.outcome == RequestOutcome::TimedOut && trace.effect == WriteEffect::Taken ? 1 : 0;
    // A connection reset or a late timer can end several calls, and Why? explains the first.
    const bool is_first = std::ranges::none_of(index_.requests().all(), [&](const auto& other) {
      return other.no < request.no && other.last_step == last && !other.is_watch;
    });
    if (!is_first) return;
    const explain::WhyQuestion asked =
        explain::question_about(run_, explain::StepTopic{last}).value();
    EXPECT_TRUE(asked.topic ==
                explain::WhyTopic(explain::RequestTopic{request.client, request.call}))
        << asked.text;
    EXPECT_THAT(asked.found.sentence, HasSubstr(", because "));
  }

  static void check_effect(const RequestTrace& earlier, const RequestTrace& later) {
    if (earlier.effect == WriteEffect::Never) {
      EXPECT_NE(later.effect, WriteEffect::Taken) << earlier.cause;
    }
    if (earlier.effect == WriteEffect::Taken) {
      EXPECT_EQ(later.effect, WriteEffect::Taken);
    }
  }

  void check_end(const TracedRequest& request, const client::Call& call,
                 const RequestTrace& trace) const {
    EXPECT_EQ(seen_.at(request.last_step).when, *call.returned);
    EXPECT_EQ(sim::client_reached_by(seen_.at(request.last_step).action), request.client);
    EXPECT_EQ(request.error, call.answer->error);
    const auto end = std::ranges::find_if(trace.spans, [&](const Span& one) {
      return one.kind == Span::Kind::Respond && one.last_step == request.last_step &&
             one.label == request.result;
    });
    ASSERT_NE(end, trace.spans.end());
    EXPECT_EQ(end->state == Span::State::Failed, call.answer->error.has_value());
    if (call.answer->error) return;
    if (const auto* put = get_if<rpc::PutResponse>(&call.answer->response)) {
      EXPECT_EQ(trace.revision, put->header.revision);
      EXPECT_EQ(trace.effect, WriteEffect::Taken);
      const auto write = std::ranges::find(trace.spans, Span::Kind::Write, &Span::kind);
      ASSERT_NE(write, trace.spans.end());
      EXPECT_LT(write->last_step, end->first_step);
    }
    if (const auto* txn = get_if<rpc::TxnResponse>(&call.answer->response)) {
      EXPECT_EQ(trace.txn->branch,
                txn->succeeded ? TxnExplanation::Branch::Then : TxnExplanation::Branch::Else);
    }
  }

  void check_spans(const RequestTrace& trace, std::size_t position) const {
    EXPECT_THAT(trace.cause, ::testing::EndsWith("."));
    std::vector<const Span*> parents;
    for (const Span& span : trace.spans) {
      if (span.state == Span::State::NotReached) continue;
      SCOPED_TRACE(span.place + ": " + span.label);
      ASSERT_TRUE(span.first_step >= 1 && span.first_step <= span.last_step &&
                  span.last_step <= position);
      EXPECT_EQ(span.began, seen_.at(span.first_step).when);
      EXPECT_EQ(span.ended, seen_.at(span.last_step).when);
      while (!parents.empty() && parents.back()->depth >= span.depth) parents.pop_back();
      if (!parents.empty()) {
        EXPECT_LE(parents.back()->first_step, span.first_step);
      }
      // Only a committed entry is applied.
      if (span.kind == Span::Kind::Apply) {
        EXPECT_LE(parents.back()->last_step, span.first_step);
      }
      parents.push_back(&span);
      if (span.state == Span::State::Done) check_last_step(span);
    }
  }

  // The step that ends a span does what the span says, on the span's member.
  void check_last_step(const Span& span) const {
    const SeenStep& step = seen_.at(span.last_step);
    const std::map<Span::Kind, std::set<std::string_view>> phases{
        {Span::Kind::Propose, {"propose"}},      {Span::Kind::Fsync, {"wal-sync", "wal-cut"}},
        {Span::Kind::Apply, {"applied"}},        {Span::Kind::Check, {"begin"}},
        {Span::Kind::ReadIndex, {"wait-index"}}, {Span::Kind::WaitApplied, {"wait-applied"}},
        {Span::Kind::Serve, {"serve"}},          {Span::Kind::Write, {"begin", "notify", "end"}},
    };
    if (span.member != 0 && span.kind != Span::Kind::Respond && span.kind != Span::Kind::Watcher) {
      EXPECT_EQ(place_of_action(step.action), server::member_address(span.member));
    }
    if (const auto allowed = phases.find(span.kind); allowed != phases.end()) {
      EXPECT_THAT(allowed->second, Contains(step.phase));
    }
  }

  sim::Timeline run_;
  std::vector<SeenStep> seen_;  // by step
  EventIndex index_;
};

TEST(RandomTraces, EveryRequestTraceIsInCausalOrderAndMatchesTheOutcomeItsClientSaw) {
  const std::uint64_t seeds = std::getenv("ORRERY_LONG") == nullptr ? 10 : 100;
  std::map<std::string, int> counts;
  for (std::uint64_t seed = 1; seed <= seeds && !HasFailure(); ++seed) {
    SCOPED_TRACE(text("seed {}", seed));
    RandomTraces(seed, 3'000).check_all(counts);
  }
  for (const char* what :
       {"answered", "failed", "timed out", "took effect after a timeout", "watches"}) {
    EXPECT_GT(counts[what], 0) << what;
    RecordProperty(what, counts[what]);
  }
}

}  // namespace
}  // namespace orrery::trace::testing
