// Tests the translation of etcdctl's flags into etcd requests.
#include <string>

#include <gtest/gtest.h>

#include "script/console/syntax/parser.h"

namespace orrery::script {
namespace {

client::ClientCommand command_of(std::string_view line) {
  const auto command = parse_command_text("t", line);
  EXPECT_TRUE(command) << command.error().detail;
  const auto& typed = get<PlainCommand>(command->body);
  return *typed.row->begin(typed.arguments);
}

template <class T>
T request(std::string_view line) {
  return get<T>(get<client::BeginCall>(command_of(line)).request);
}

const std::string kZero(1, '\0');

TEST(Requests, APrefixRangeEndsAfterItsLastKey) {
  EXPECT_EQ(rpc::prefix_end("a"), "b");
  EXPECT_EQ(rpc::prefix_end("a\xff"), "b");
  EXPECT_EQ(rpc::prefix_end("\xff\xff"), kZero);
  EXPECT_EQ(request<rpc::RangeRequest>("get /task/ --prefix").range_end.view(), "/task0");
}

TEST(Requests, AnEmptyKeyWithPrefixOrFromKeySelectsAllKeys) {
  for (const char* line : {"get \"\" --prefix", "get \"\" --from-key"}) {
    EXPECT_EQ(request<rpc::RangeRequest>(line).key.view(), kZero);
    EXPECT_EQ(request<rpc::RangeRequest>(line).range_end.view(), kZero);
  }
  EXPECT_EQ(request<rpc::DeleteRangeRequest>("del k --from-key").range_end.view(), kZero);
}

TEST(Requests, AscendingKeyOrderSendsNoSortOption) {
  EXPECT_EQ(request<rpc::RangeRequest>("get k --order ASCEND").sort_order, rpc::SortOrder::None);
  EXPECT_EQ(request<rpc::RangeRequest>("get k --sort-by VALUE --order ASCEND").sort_order,
            rpc::SortOrder::Ascend);
  EXPECT_EQ(request<rpc::RangeRequest>("get k --sort-by VALUE").sort_order, rpc::SortOrder::None);
  EXPECT_EQ(request<rpc::RangeRequest>("get k --sort-by VALUE").sort_target,
            rpc::SortTarget::Value);
}

TEST(Requests, FlagsOfGetPutWatchAndCompactSetTheirRequestFields) {
  const auto range =
      request<rpc::RangeRequest>("get a b --rev 3 --limit 2 --consistency s --keys-only");
  const auto put = request<rpc::PutRequest>("put k v --lease 2a --prev-kv --ignore-lease");
  const auto watch =
      get<client::BeginWatch>(command_of("watch a b --rev 5 --prev-kv --progress-notify")).request;

  EXPECT_EQ(range.range_end.view(), "b");
  EXPECT_EQ(range.revision, 3);
  EXPECT_EQ(range.limit, 2);
  EXPECT_TRUE(range.serializable && range.keys_only && !range.count_only);
  EXPECT_TRUE(request<rpc::RangeRequest>("get a --count-only -w json").count_only);
  EXPECT_EQ(put.lease, LeaseId(42));
  EXPECT_TRUE(put.prev_kv && put.ignore_lease && !put.ignore_value);
  EXPECT_EQ(watch.key.view(), "a");
  EXPECT_EQ(watch.range_end.view(), "b");
  EXPECT_EQ(watch.start_revision, 5);
  EXPECT_TRUE(watch.prev_kv && watch.progress_notify);
  EXPECT_EQ(request<rpc::CompactionRequest>("compact 9 --physical"),
            (rpc::CompactionRequest{.revision = 9, .physical = true}));
}

TEST(Requests, ATransactionKeepsItsComparesAndOperationsInOrder) {
  const auto txn =
      request<rpc::TxnRequest>("txn if val(k) != v and c(k) < 7 then put a 1; get a else del a");

  ASSERT_EQ(txn.compare.size(), 2U);
  EXPECT_EQ(txn.compare[0].target, rpc::CompareTarget::Value);
  EXPECT_EQ(txn.compare[0].result, rpc::CompareResult::NotEqual);
  EXPECT_EQ(txn.compare[0].value.view(), "v");
  EXPECT_EQ(txn.compare[1].target, rpc::CompareTarget::Create);
  EXPECT_EQ(txn.compare[1].number, 7);
  ASSERT_EQ(txn.success.size(), 2U);
  EXPECT_TRUE(holds_alternative<rpc::PutRequest>(txn.success[0].request));
  EXPECT_TRUE(holds_alternative<rpc::RangeRequest>(txn.success[1].request));
  ASSERT_EQ(txn.failure.size(), 1U);
}

}  // namespace
}  // namespace orrery::script
