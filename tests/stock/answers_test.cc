// Tests that upstream etcd, Orrery's store and the model give the same response to each request, including errors.
#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <string>

#include <gtest/gtest.h>

#include "base/text.h"
#include "mvcc/request.h"
#include "sim/model/kv_model.h"
#include "tests/cluster/mvcc/kit.h"
#include "tests/sim/model/random_requests.h"
#include "tests/stock/gateway.h"
#include "tests/stock/stock.h"

namespace orrery::upstream {
namespace {

using Answer = Result<rpc::Response>;

struct Tally {
  std::map<std::string, std::uint64_t> answers;  // by kind
  std::map<std::string, std::uint64_t> errors;   // by text
  std::uint64_t panics = 0;                      // skipped, because upstream etcd would crash

  std::uint64_t requests() const {
    std::uint64_t out = 0;
    for (const auto& [kind, count] : answers) out += count;
    for (const auto& [message, count] : errors) out += count;
    return out;
  }
};

const char* kind_of(const rpc::Request& request) {
  constexpr std::array<const char*, 5> kKinds = {"range", "put", "delete", "txn", "compact"};
  return kKinds.at(request.index());
}

class Three {
 public:
  Three(std::uint64_t seed, std::uint16_t port)
      : requests_(seed, model::RandomRequests::Sorts::Known),
        model_(model::initial()),
        stock_(port) {}

  void grant_leases() {
    for (std::int64_t lease = 1; lease <= 3; ++lease) {
      const Result<void> granted = stock_.grant(LeaseId(lease), 100'000);
      ASSERT_TRUE(granted) << granted.error().detail;
      fixture_.leases.insert(LeaseId(lease));
      model_.leases.put(LeaseId(lease), 100'000);
    }
  }

  void step() { ask(requests_.next(model_.revision, model_.compact_revision)); }

  // All keys, and a few of them, at every revision that may be read.
  void ask_live_revisions() {
    for (std::int64_t at = std::max<std::int64_t>(model_.compact_revision, 1);
         at <= model_.revision; ++at) {
      ask(mvcc::range_of("a", mvcc::from_key(), at));
      ask(mvcc::range_of("c", "f", at));
      if (testing::Test::HasFatalFailure()) return;
    }
  }

  const Tally& tally() const { return tally_; }

 private:
  void ask(const rpc::Request& request) {
    SCOPED_TRACE(text("request {}, a {}", tally_.requests(), kind_of(request)));
    const model::ModelOutcome outcome = model::apply(model_, request);
    const mvcc::Fixture before = fixture_;
    const Answer ours = ours_to(request);
    if (panics(before, request, outcome)) {
      fixture_ = before;
      ++tally_.panics;
      return;
    }
    const Answer theirs = stock_.call(request);

    ASSERT_EQ(theirs.has_value(), outcome.answer.has_value()) << describe(theirs) << describe(ours);
    ASSERT_EQ(ours.has_value(), outcome.answer.has_value());
    if (theirs) {
      ASSERT_EQ(rpc::Response(*theirs), *outcome.answer);
      ASSERT_EQ(*ours, *outcome.answer);
      ++tally_.answers[kind_of(request)];
    } else {
      ASSERT_EQ(theirs.error().detail, outcome.answer.error().detail);
      ASSERT_EQ(ours.error().detail, outcome.answer.error().detail);
      ++tally_.errors[theirs.error().detail];
    }
    model_ = outcome.state;
  }

  Answer ours_to(const rpc::Request& request) {
    const Result<void> valid = mvcc::validate(request);
    if (!valid) return fail(valid.error());
    Result<mvcc::Store::Applied> applied = fixture_.try_apply(request);
    if (!applied) return fail(applied.error());
    return std::move(applied->response);
  }

  // Passes every check and then fails in the middle of its changes.
  static bool panics(const mvcc::Fixture& fixture, const rpc::Request& request,
                     const model::ModelOutcome& outcome) {
    if (outcome.answer || !mvcc::validate(request) ||
        holds_alternative<rpc::CompactionRequest>(request)) {
      return false;
    }
    const auto known = [&](LeaseId id) { return fixture.leases.contains(id); };
    return fixture.store.plan(fixture.backend, request, known).has_value();
  }

  static std::string describe(const Answer& answer) {
    return answer ? "an answer; " : answer.error().detail + "; ";
  }

  model::RandomRequests requests_;
  mvcc::Fixture fixture_;
  model::ModelState model_;
  Gateway stock_;
  Tally tally_;
};

class Answers : public BesideStock {};

// With ORRERY_LONG 20,000 requests.
TEST_F(Answers, UpstreamEtcdOurStoreAndTheModelGiveTheSameResponses) {
  const TempDirectory scratch("answers");
  const Upstream upstream(
      {.name = "n1", .data_dir = scratch / "theirs", .peer_url = "", .more = {}});
  ASSERT_TRUE(upstream.healthy()) << upstream.log();
  Three three(1, upstream.client_port());
  three.grant_leases();
  const std::uint64_t request_count = std::getenv("ORRERY_LONG") == nullptr ? 2'000 : 20'000;

  for (std::uint64_t i = 0; three.tally().requests() < request_count; ++i) {
    three.step();
    if (i % 250 == 249) three.ask_live_revisions();
    if (HasFatalFailure()) FAIL() << upstream.log();
  }

  const Tally& tally = three.tally();
  for (const auto& [kind, count] : tally.answers) std::printf("%8lu %s\n", count, kind.c_str());
  for (const auto& [error, count] : tally.errors) std::printf("%8lu %s\n", count, error.c_str());
  std::printf("%8lu not asked: etcd panics\n", tally.panics);
  for (const char* kind : {"range", "put", "delete", "txn", "compact"}) {
    EXPECT_GT(tally.answers.at(kind), request_count / 100) << kind;
  }
  for (const Errc code : {Errc::EmptyKey, Errc::KeyNotFound, Errc::DuplicateKey, Errc::Compacted,
                          Errc::FutureRev, Errc::LeaseNotFound}) {
    EXPECT_TRUE(tally.errors.contains(std::string(wire_text(code)))) << wire_text(code);
  }
}

}  // namespace
}  // namespace orrery::upstream
