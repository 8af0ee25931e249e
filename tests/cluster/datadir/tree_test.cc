// Tests printing decoded messages as text and JSON, and that no input crashes the table-driven decoder.
#include <gtest/gtest.h>

#include "base/text.h"
#include "datadir/disk_archive.h"
#include "datadir/dumped_record_tree.h"
#include "datadir/member_identity.h"
#include "datadir/protobuf_dump.h"
#include "datadir/v2_store.h"

namespace orrery::datadir {
namespace {

TEST(Tree, PrintsAsNameValuePairsOrAsJson) {
  Tree row = object("key");
  row.add(text_node("revision", "4.1")).add(bytes("value", "a\n")).add(boolean("tombstone", true));
  row.add(integer("version", -1)).add(id("lease", 0xabc));
  Tree inner = list("voters");
  inner.add(id("", 1)).add(id("", 2));
  row.add(std::move(inner));

  EXPECT_EQ(to_text(row),
            "key revision=4.1 value=\"a\\n\" tombstone=true version=-1 lease=abc voters=[1 2]");
  EXPECT_EQ(to_json(row),
            "{\"kind\":\"key\",\"revision\":\"4.1\",\"value\":\"YQo=\",\"tombstone\":true,"
            "\"version\":-1,\"lease\":\"abc\",\"voters\":[\"1\",\"2\"]}");
}

TEST(Tree, EmbeddedJsonIsKeptOnlyIfItIsValid) {
  Tree row = object("members");
  row.add(json("value", "{\"id\":1}")).add(json("other", "{broken"));

  EXPECT_EQ(to_json(row), "{\"kind\":\"members\",\"value\":{\"id\":1},\"other\":\"e2Jyb2tlbg==\"}");
}

TEST(WireTree, NamesFieldsOfNestedMessages) {
  // InternalRaftRequest{header{ID 7}, lease_grant{TTL 5, ID 0x10}}
  const Bytes request("\xa2\x06\x02\x08\x07\x42\x04\x08\x05\x10\x10", 11);

  const auto tree = decode_wire("request", request, WireSchema::Internal);

  ASSERT_TRUE(tree) << tree.error().detail;
  EXPECT_EQ(to_text(*tree), "request header={ID=7} lease_grant={TTL=5 ID=10}");
}

TEST(WireTree, ShowsUnknownFieldsByNumber) {
  const auto tree = decode_wire("lease", BytesView("\x08\x01\x78\x05", 4), WireSchema::Lease);

  ASSERT_TRUE(tree);
  EXPECT_EQ(to_text(*tree), "lease ID=1 field 15=5");
}

TEST(WireTree, TruncatedOrBitFlippedInputDecodesOrFailsWithAByteOffset) {
  const Bytes request("\xa2\x06\x02\x08\x07\x32\x0a\x12\x08\x12\x06\x0a\x01\x61\x12\x01\x62", 17);
  for (std::size_t size = 0; size <= request.size(); ++size) {
    (void)decode_wire("request", BytesView(request).substr(0, size), WireSchema::Internal);
    for (unsigned bit = 0; size < request.size() && bit < 8; ++bit) {
      Bytes flipped = request;
      flipped[size] = static_cast<char>(flipped[size] ^ static_cast<char>(1U << bit));
      const auto tree = decode_wire("request", flipped, WireSchema::Internal);
      if (!tree) {
        EXPECT_NE(tree.error().detail.find("at byte"), std::string::npos);
      }
    }
  }
}

TEST(WireTree, NestingDepthIsLimited) {
  Bytes request;
  for (int depth = 0; depth < 200; ++depth) {
    Bytes outer = depth % 2 == 0 ? "\x22" : "\x12";
    Bytes size;
    std::size_t rest = request.size();
    for (; rest >= 0x80; rest >>= 7U) size.push_back(static_cast<char>(rest | 0x80U));
    size.push_back(static_cast<char>(rest));
    request.insert(0, outer + size);
  }

  EXPECT_FALSE(decode_wire("txn", request, WireSchema::Txn));
}

TEST(V2Store, MembersRoundTrip) {
  const std::vector<MemberInfo> members = {
      {.id = NodeId(0x10), .name = "a", .peer_urls = {"http://a:1"}, .client_urls = {"http://a:2"}},
      {.id = NodeId(0xff),
       .name = "",
       .peer_urls = {"http://b:1"},
       .client_urls = {},
       .is_learner = true}};

  const auto read = read_v2_members(encode_v2_store(members, "3.4.0"));

  ASSERT_TRUE(read) << read.error().detail;
  EXPECT_EQ(*read, members);
  EXPECT_TRUE(read_v2_members(encode_v2_store({}, ""))->empty());
  EXPECT_FALSE(read_v2_members("{}"));
  EXPECT_FALSE(read_v2_members("no json"));
}

TEST(V2Store, RemovedIdsRoundTrip) {
  const std::vector<NodeId> removed = {NodeId(0x10), NodeId(0xff)};
  std::string store = encode_v2_store({}, "3.4.0", removed);

  EXPECT_EQ(read_v2_removed_ids(store).value(), removed);
  EXPECT_TRUE(read_v2_members(store).value().empty());
  EXPECT_TRUE(read_v2_removed_ids(encode_v2_store({}, "")).value().empty());
  EXPECT_FALSE(read_v2_removed_ids("no json"));
  EXPECT_FALSE(read_v2_removed_ids(store.replace(store.find("\"ff\""), 4, "\"zz\"")));
}

TEST(V2Store, SerializesToTheSameJsonAsEtcd) {
  const MemberInfo member{.id = NodeId(0xa),
                          .name = "a\n",
                          .peer_urls = {"p"},
                          .client_urls = {"c"},
                          .is_learner = true};
  const auto head = [](std::string_view path, int index) {
    return text(R"({{"Path":"{0}","CreatedIndex":{1},"ModifiedIndex":{1},)"
                R"("ExpireTime":"0001-01-01T00:00:00Z","Value":)",
                path, index);
  };

  EXPECT_EQ(
      encode_v2_store({member}, "3.4.0"),
      joined({R"({"Root":)", head("/", 0), R"("","Children":{"0":)", head("/0", 0),
              R"("","Children":{"members":)", head("/0/members", 0), R"("","Children":{"a":)",
              head("/0/members/a", 1), R"("","Children":{"attributes":)",
              head("/0/members/a/attributes", 2),
              R"("{\"name\":\"a\\n\",\"clientURLs\":[\"c\"]}","Children":null},"raftAttributes":)",
              head("/0/members/a/raftAttributes", 3),
              R"("{\"peerURLs\":[\"p\"],\"isLearner\":true}","Children":null}}}}},"version":)",
              head("/0/version", 4), R"("3.4.0","Children":null}}},"1":)", head("/1", 0),
              R"("","Children":{}}}},"CurrentIndex":4,"CurrentVersion":2})"},
             ""));
}

TEST(V2Store, DeeplyNestedJsonIsRejected) {
  const std::string deep =
      R"({"a":)" + Bytes(500'000, '[') + Bytes(500'000, ']') + R"(,"name":"n1"})";

  EXPECT_FALSE(read_v2_members(deep));
  EXPECT_FALSE(decode_attributes(deep));
}

TEST(V2Store, ANameThatIsNotUtf8IsStillWritten) {
  EXPECT_EQ(encode_attributes({.name = "n\xff", .client_urls = {}}),
            "{\"name\":\"n\xef\xbf\xbd\"}");
}

TEST(Identity, MemberAndClusterIdsMatchThoseOfRealEtcd) {
  // As a running etcd 3.4.23 chose them.
  const NodeId member = member_id({"http://127.0.0.1:41380"}, "etcd-cluster");
  EXPECT_EQ(member, NodeId(17010963214147749224U));
  EXPECT_EQ(cluster_id({member}), 16128400632968936350U);
}

TEST(Archive, ADiskRoundTrips) {
  disk::Disk disk;
  disk.install("member/snap/db", Bytes(5000, 'x'));
  ASSERT_TRUE(disk.create("member/wal/a.wal"));
  ASSERT_TRUE(disk.preallocate("member/wal/a.wal", 64'000'000));
  ASSERT_TRUE(disk.write("member/wal/a.wal", 9000, "in the middle"));

  const Bytes archive = pack(disk);
  const auto again = unpack(archive);

  EXPECT_LT(archive.size(), 7000U);
  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(again->paths(), disk.paths());
  for (const std::string& path : disk.paths()) {
    EXPECT_EQ(again->size(path), disk.size(path));
    EXPECT_EQ(again->stored_size(path), disk.stored_size(path));
    EXPECT_EQ(again->read(path, 0, 20000), disk.read(path, 0, 20000));
  }
  EXPECT_EQ(unbase64(base64(archive)), archive);
}

TEST(Archive, ADiskInAnActionRoundTripsThroughItsText) {
  disk::Disk disk;
  disk.install("member/snap/db", Bytes(5000, 'x') + Bytes(9000, '\0') + "end");
  ASSERT_TRUE(disk.create("member/wal/a.wal"));
  ASSERT_TRUE(disk.preallocate("member/wal/a.wal", 64'000'000));
  ASSERT_TRUE(disk.fsync("member/wal/a.wal"));
  ASSERT_TRUE(disk.write("member/wal/a.wal", 9000, "not synced yet"));
  ASSERT_TRUE(disk.create("member/empty"));

  const Archive archive(disk);
  const auto read = Archive::of(archive.packed());

  ASSERT_TRUE(read) << read.error().detail;
  EXPECT_EQ(archive.packed(), pack(disk));
  EXPECT_EQ(archive.size(), pack(disk).size());
  EXPECT_EQ(read->disk(), archive.disk());
  EXPECT_EQ(digest_of(read->disk()), digest_of(archive.disk()));
  EXPECT_TRUE(archive.disk().unsynced().empty());
}

TEST(Archive, ATruncatedArchiveIsRefusedOrHoldsOnlyTheFirstFile) {
  disk::Disk disk;
  disk.install("a", "some bytes");
  disk.install("b", "more");
  const Bytes archive = pack(disk);

  for (std::size_t size = 1; size < archive.size(); ++size) {
    const auto cut = unpack(BytesView(archive).substr(0, size));
    if (cut) {
      EXPECT_EQ(cut->paths(), std::vector<std::string>{"a"});
    }
  }
}

TEST(Archive, Base64WithASpaceIsRefused) {
  EXPECT_FALSE(unbase64("a b"));
}

}  // namespace
}  // namespace orrery::datadir
