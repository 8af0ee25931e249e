// Tests decoding bytes that upstream etcd wrote.
#include <gtest/gtest.h>

#include "base/text.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"
#include "proto/raftpb.h"
#include "proto/rpc/rpc.h"
#include "proto/v2_request.h"
#include "proto/walpb.h"

namespace orrery {
namespace {

template <class T>
std::string hex_of(const T& value) {
  return hex(encode(value));
}

TEST(GoldenBytes, KeyValueLeavesOutZeroFields) {
  const mvccpb::KeyValue kv{.key = Blob("a"),
                            .create_revision = 2,
                            .mod_revision = 2,
                            .version = 1,
                            .value = Blob("1"),
                            .lease = {}};

  EXPECT_EQ(hex_of(kv),
            "0a0161"
            "1002"
            "1802"
            "2001"
            "2a0131");
  EXPECT_EQ(hex_of(mvccpb::KeyValue{}), "");
}

TEST(GoldenBytes, ATombstoneEncodesOnlyItsKey) {
  mvccpb::KeyValue tombstone;
  tombstone.key = Blob("a");

  EXPECT_EQ(hex_of(tombstone), "0a0161");
}

TEST(GoldenBytes, AnEntryAlwaysHasTypeTermAndIndex) {
  EXPECT_EQ(hex_of(raftpb::Entry{}), "080010001800");
  EXPECT_EQ(hex_of(raftpb::Entry{.type = raftpb::EntryType::ConfChange,
                                 .term = Term(1),
                                 .index = Index(300),
                                 .data = Blob("xy")}),
            "0801"
            "1001"
            "18ac02"
            "22027879");
}

TEST(GoldenBytes, AHardStateAlwaysHasTermVoteAndCommit) {
  EXPECT_EQ(hex_of(raftpb::HardState{}), "080010001800");
  EXPECT_EQ(hex_of(raftpb::HardState{Term(2), NodeId(3), Index(4)}), "080210031804");
}

TEST(GoldenBytes, AConfStateRepeatsItsTagPerVoterAndAlwaysEncodesAutoLeave) {
  raftpb::ConfState state;
  state.voters = {NodeId(1), NodeId(2)};

  EXPECT_EQ(hex_of(state),
            "0801"
            "0802"
            "2800");
}

TEST(GoldenBytes, ASnapshotAlwaysHasItsMetadata) {
  EXPECT_EQ(hex_of(raftpb::Snapshot{}),
            "1208"
            "0a022800"
            "1000"
            "1800");
}

TEST(GoldenBytes, AConfChangeAlwaysHasIdTypeAndNode) {
  EXPECT_EQ(hex_of(raftpb::ConfChange{}), "080010001800");
  raftpb::ConfChangeV2 change;
  change.changes = {{raftpb::ConfChangeType::RemoveNode, NodeId(5)}};
  EXPECT_EQ(hex_of(change),
            "0800"
            "120408011005");
}

TEST(GoldenBytes, AHeartbeatEncodesEveryScalarFieldAndNoSnapshot) {
  raftpb::Message beat;
  beat.type = raftpb::MessageType::Heartbeat;
  beat.to = NodeId(2), beat.from = NodeId(1), beat.term = Term(3), beat.commit = Index(9);

  EXPECT_EQ(hex_of(beat),
            "0808"
            "1002"
            "1801"
            "2003"
            "2800"
            "3000"
            "4009"
            "5000"
            "5800"
            "6800");
}

TEST(GoldenBytes, ARecordAlwaysHasTypeAndCrc) {
  EXPECT_EQ(hex_of(walpb::Record{.type = walpb::RecordType::Crc, .crc = 0, .data = {}}),
            "08041000");
  EXPECT_EQ(hex_of(walpb::Snapshot{}), "08001000");
  EXPECT_EQ(hex_of(walpb::Metadata{}), "08001000");
  EXPECT_EQ(hex_of(snappb::Snapshot{}), "0800");
}

TEST(GoldenBytes, AnInternalRaftRequestCarriesItsHeaderInField100) {
  rpc::InternalRequest put;
  put.id = 7;
  rpc::PutRequest ask;
  ask.key = Blob("k"), ask.value = Blob("v");
  put.request = ask;

  EXPECT_EQ(hex_of(put),
            "2206"
            "0a016b"
            "120176"
            "a20602"
            "0807");
}

TEST(GoldenBytes, ACompareEncodesItsTargetsOneofFieldEvenWhenZero) {
  rpc::TxnRequest txn;
  txn.compare.push_back(rpc::Compare{.result = rpc::CompareResult::Equal,
                                     .target = rpc::CompareTarget::Create,
                                     .key = Blob("k"),
                                     .number = 0,
                                     .value = {},
                                     .range_end = {}});

  EXPECT_EQ(hex_of(txn),
            "0a07"
            "1001"
            "1a016b"
            "2800");
}

TEST(GoldenBytes, AResponseAlwaysHasItsHeader) {
  EXPECT_EQ(hex_of(rpc::PutResponse{}), "0a00");
  EXPECT_EQ(hex_of(rpc::ResponseHeader{1, 2, 3, 4}),
            "0801"
            "1002"
            "1803"
            "2004");
}

struct Malformed {
  const char* name;
  Bytes bytes;
  Errc code;
  const char* detail;
};

TEST(GoldenBytes, AV2RequestEncodesEveryFieldExceptPrevExist) {
  EXPECT_EQ(hex_of(rpc::V2Request{.id = 7, .method = "PUT", .path = "/0/version", .val = "3.5.0"}),
            "0807"
            "1203505554"
            "1a0a2f302f76657273696f6e"
            "2205332e352e30"
            "2800"
            "3200"
            "3800"
            "4800"
            "5000"
            "5800"
            "6000"
            "6800"
            "7000"
            "7800"
            "800100");
}

TEST(GoldenBytes, AnUnknownFieldDoesNotHideLaterFields) {
  const auto state = raftpb::decode<raftpb::HardState>(Bytes("\x08\x02\x10\x03\x48\x01\x18\x04"));
  ASSERT_TRUE(state);
  EXPECT_EQ(*state, (raftpb::HardState{Term(2), NodeId(3), Index(4)}));

  const auto record = walpb::decode<walpb::Record>(Bytes("\x08\x02\x10\x05\x48\x01\x1a\x01x"));
  ASSERT_TRUE(record);
  EXPECT_EQ(record->data, Blob("x"));
}

TEST(MalformedBytes, ATruncatedRangeRequestOrAnUnknownSortOptionGivesASpecificError) {
  for (const Malformed& row : {
           Malformed{"cut", Bytes("\x0a\x05zz", 4), Errc::Corrupt,
                     "the data (4 bytes) cannot be decoded as a protobuf RangeRequest"},
           Malformed{"order", Bytes("\x28\x09", 2), Errc::InvalidSortOption,
                     "RangeRequest: sort order 9 is unknown"},
           Malformed{"target", Bytes("\x30\x05", 2), Errc::InvalidSortOption,
                     "RangeRequest: sort target 5 is unknown"},
       }) {
    SCOPED_TRACE(row.name);
    const auto read = rpc::decode<rpc::RangeRequest>(row.bytes);
    ASSERT_FALSE(read.has_value());
    EXPECT_EQ(read.error(), (Error{row.code, row.detail}));
  }
}

TEST(MalformedBytes, UnknownEnumNumbersAreCorrupt) {
  EXPECT_EQ(raftpb::decode<raftpb::Entry>(Bytes("\x08\x03", 2)).error(),
            (Error{Errc::Corrupt, "raftpb.Entry: entry type 3 is unknown"}));
  EXPECT_EQ(raftpb::decode<raftpb::Message>(Bytes("\x08\x18", 2)).error().code, Errc::Corrupt);
  for (const Bytes& record : {Bytes("\x08\x06", 2), Bytes("\x08\x06\x10\x00", 4)}) {
    ASSERT_FALSE(walpb::decode<walpb::Record>(record));
    EXPECT_EQ(walpb::decode<walpb::Record>(record).error(),
              (Error{Errc::Corrupt, "walpb.Record: record type 6 is unknown"}));
  }
  EXPECT_EQ(mvccpb::decode<mvccpb::Event>(Bytes("\x08\x02", 2)).error().code, Errc::Corrupt);
}

TEST(MalformedBytes, AV2OrEmptyInternalRaftRequestIsRejected) {
  EXPECT_EQ(
      rpc::decode<rpc::InternalRequest>(Bytes("\x12\x00", 2)).error(),
      (Error{Errc::InvalidArgument,
             "InternalRaftRequest: the entry holds a v2 request, which Orrery cannot apply"}));
  EXPECT_EQ(rpc::decode<rpc::InternalRequest>("").error().code, Errc::Corrupt);
}

TEST(MalformedBytes, ATruncatedMessageIsCorruptUnlessCutAtAFieldBoundary) {
  const raftpb::Entry entry{
      .type = {}, .term = Term(300), .index = Index(7), .data = Blob("hello")};
  const Bytes bytes = encode(entry);
  int refused = 0;

  for (std::size_t size = 0; size < bytes.size(); ++size) {
    const auto read = raftpb::decode<raftpb::Entry>(BytesView(bytes).substr(0, size));
    if (read) {
      EXPECT_NE(*read, entry);
      continue;
    }
    EXPECT_EQ(read.error().code, Errc::Corrupt);
    EXPECT_NE(read.error().detail.find("raftpb.Entry"), std::string::npos);
    ++refused;
  }
  EXPECT_EQ(refused, 10);  // all but the five borders between fields, the empty message among them
}

TEST(MalformedBytes, UnknownFieldsAreSkipped) {
  const auto read =
      mvccpb::decode<mvccpb::KeyValue>(Bytes("\x0a\x01"
                                             "a"
                                             "\x78\x05",
                                             5));
  ASSERT_TRUE(read.has_value());
  EXPECT_EQ(read->key, Blob("a"));
}

}  // namespace
}  // namespace orrery
