// Tests reads that are held between opening their transaction and reading, while the member goes on.
#include <string>

#include <gtest/gtest.h>

#include "base/safety_rules.h"
#include "server/simulator/failpoints.h"
#include "tests/cluster/server/services.h"

namespace orrery::server {
namespace {

using namespace testing;

class HeldReads : public ::testing::Test {
 protected:
  static constexpr std::uint32_t kReader = 2;

  void write(std::string_view key, std::string_view value) {
    ASSERT_TRUE(world_.perform(put(key, value)));
    ASSERT_TRUE(run_until(world_, [](const World& w) { return answered(w); }));
  }

  void write_and_commit(std::string_view key, std::string_view value) {
    write(key, value);
    ASSERT_TRUE(
        run_until(world_, [](const World& w) { return memory(w, 1).backend.pending() == 0; }));
  }

  // a is in a page of the file, and b only in the read buffer.
  void hold_a_read() {
    write_and_commit("a", old_value_);
    write("b", "buffered");
    const FailpointTerm sleep{.kind = FailpointTerm::Kind::Sleep, .sleep = seconds(2), .count = 1};
    ASSERT_TRUE(
        world_.perform(sim::MemberFault{1, sim::SetFailpoint{std::string(kHeldReadPoint), sleep}}));
    rpc::RangeRequest all;
    all.key = Blob("a");
    all.range_end = Blob("z");
    ASSERT_TRUE(
        world_.perform(sim::Submit{kReader, client::BeginCall{.line = "get a z", .request = all}}));
    ASSERT_TRUE(
        run_until(world_, [](const World& w) { return !w.member(1).faults().sleeping.empty(); }));
  }

  void run_for(Nanos time) {
    const Nanos end = world_.now() + time.value();
    ASSERT_TRUE(run_until(world_, [&](const World& w) { return w.now() >= end; }));
  }

  void expect_the_old_state() {
    ASSERT_TRUE(run_until(world_, [](const World& w) { return answered(w, kReader); }));
    ASSERT_EQ(last_word(world_, kReader), "ok");
    const auto& call = (*world_.clients().find(kReader))->calls().last()->second;
    const auto& found = get<rpc::RangeResponse>(call.answer->response);
    EXPECT_EQ(found.header.revision, 3);
    ASSERT_EQ(found.kvs.size(), 2U);
    EXPECT_EQ(found.kvs[0].value, Blob(old_value_));
    EXPECT_EQ(found.kvs[1].value, Blob("buffered"));
    EXPECT_FALSE(memory(world_, 1).backend.has_open_reads());
  }

  World world_ = alone();
  const std::string old_value_ = std::string(1'500, 'x');
};

TEST_F(HeldReads, SeeTheirRevisionWhileWritesAndCommitsGoOn) {
  hold_a_read();
  for (const char* key : {"a", "b", "c", "a"}) write_and_commit(key, "new");

  EXPECT_FALSE(answered(world_, kReader));
  EXPECT_GT(memory(world_, 1).backend.free_list().pending_count(), 0U);
  expect_the_old_state();
  write_and_commit("d", "new");
  EXPECT_EQ(memory(world_, 1).backend.free_list().pending_count(), 0U);
}

TEST_F(HeldReads, MakeACompactionWaitAndNewReadsBehindIt) {
  hold_a_read();
  write("a", "new");
  ASSERT_TRUE(world_.perform(sim::testing::compact(4)));
  run_for(millis(200));
  ASSERT_TRUE(world_.perform(get("a", 3, 0, true)));
  run_for(millis(200));

  EXPECT_EQ(memory(world_, 1).store.compact_revision(), -1);
  EXPECT_FALSE(answered(world_, 3));
  expect_the_old_state();
  ASSERT_TRUE(run_until(world_, [](const World& w) { return answered(w, 1) && answered(w, 3); }));
  EXPECT_EQ(last_word(world_, 3), "ok");
  EXPECT_EQ(memory(world_, 1).store.compact_revision(), 4);
}

TEST_F(HeldReads, MakeADefragmentationWaitBeforeItReplacesTheFile) {
  hold_a_read();
  const rpc::Request defragment = rpc::MaintenanceRequest(rpc::DefragmentRequest{});
  ASSERT_TRUE(
      world_.perform(sim::Submit{1, client::BeginCall{.line = "defrag", .request = defragment}}));
  run_for(millis(500));

  EXPECT_EQ(
      position_of(world_.member(1), {LaneKind::Handler, memory(world_, 1).handlers.last()->first}),
      "defrag: rename");
  expect_the_old_state();
  ASSERT_TRUE(run_until(world_, [](const World& w) { return answered(w); }));
  EXPECT_EQ(last_word(world_), "ok");
}

}  // namespace
}  // namespace orrery::server
