// Tests WALs with several segments, and the member identity that is read from a WAL.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "backend/backend.h"
#include "base/text.h"
#include "datadir/dump.h"
#include "datadir/entry_payload.h"
#include "datadir/force_new_cluster.h"
#include "datadir/joining_member.h"
#include "datadir/member_identity.h"
#include "datadir/paths.h"
#include "datadir/v2_store.h"
#include "datadir/wal_dump.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "proto/walpb.h"
#include "tests/cluster/datadir/re_encode.h"
#include "tests/cluster/wal/decode_wal.h"
#include "wal/record.h"
#include "wal/snap.h"
#include "wal/wal.h"

namespace orrery::datadir {
namespace {

// A log in segments of 4096 bytes.
class ShortLog {
 public:
  ShortLog() {
    const Bytes metadata = walpb::encode(walpb::Metadata{NodeId(7), 9});
    wal_ = wal::Wal::create(disk_, kWalDir, metadata, {.segment_bytes = 4096}).value();
  }

  void save(raftpb::EntryType type, const Blob& data) {
    ++last_;
    std::vector<raftpb::Entry> entries(1);
    entries[0] = {.type = type, .term = Term(1), .index = Index(last_), .data = data};
    const raftpb::HardState state{.term = Term(1), .vote = NodeId(7), .commit = Index(last_ - 1)};
    const auto next = wal_.write(disk_, entries, state);
    ASSERT_TRUE(next);
    if (*next == wal::Next::Sync) {
      ASSERT_TRUE(wal_.sync(disk_));
    }
    auto phase = *next == wal::Next::Cut ? wal::CutPhase::CloseTail : wal::CutPhase::Done;
    while (phase != wal::CutPhase::Done) phase = wal_.cut(disk_, phase).value();
  }

  void change(raftpb::ConfChangeType type, const MemberInfo& member) {
    const bool is_gone = type == raftpb::ConfChangeType::RemoveNode;
    change(type, member.id, is_gone ? std::string() : to_json(member));
  }

  void change(raftpb::ConfChangeType type, NodeId member, const std::string& context) {
    raftpb::ConfChange change;
    change.type = type;
    change.node_id = member;
    change.context = Blob(context);
    save(raftpb::EntryType::ConfChange, Blob(raftpb::encode(change)));
  }

  const disk::Disk& disk() const { return disk_; }

 private:
  disk::Disk disk_;
  wal::Wal wal_;
  std::uint64_t last_ = 0;
};

MemberInfo member_of(std::uint64_t number) {
  return {.id = NodeId(number),
          .name = text("m{}", number),
          .peer_urls = {text("http://m{}:1", number)},
          .client_urls = {}};
}

std::vector<std::string> segments_of(const disk::Disk& disk) {
  std::vector<std::string> out;
  for (const std::string& name : disk.list(kWalDir)) {
    if (wal::parse_segment_name(name)) out.push_back(text("{}/{}", kWalDir, name));
  }
  return out;
}

TEST(DumpLogs, AValidWalWithSeveralSegmentsIsReportedAsIntact) {
  ShortLog log;
  for (int i = 0; i < 12; ++i) log.save(raftpb::EntryType::Normal, Blob(Bytes(900, 'x')));
  std::size_t ends = 0;

  const auto sound = dump_logs(log.disk(), [&](const Tree& tree) { ends += tree.name == "end"; });

  ASSERT_TRUE(sound) << sound.error().detail;
  EXPECT_TRUE(*sound);
  EXPECT_GE(ends, 3U);
}

TEST(DumpLogs, ASegmentFromAnotherWalIsReportedAsAnError) {
  ShortLog log;
  ShortLog other;
  for (int i = 0; i < 12; ++i) {
    log.save(raftpb::EntryType::Normal, Blob(Bytes(900, 'x')));
    other.save(raftpb::EntryType::Normal, Blob(Bytes(900, 'y')));
  }
  disk::Disk mixed = log.disk();
  const std::vector<std::string> segments = segments_of(mixed);
  ASSERT_GE(segments.size(), 3U);
  mixed.install(segments[1], *other.disk().read_all(segments[1]));
  std::vector<std::string> errors;

  const auto sound = dump_logs(mixed, [&](const Tree& tree) {
    const std::string line = to_text(tree);
    if (line.find(" error=") != line.npos) errors.push_back(line);
  });

  ASSERT_TRUE(sound) << sound.error().detail;
  EXPECT_FALSE(*sound);
  ASSERT_FALSE(errors.empty());
  EXPECT_THAT(errors.front(), testing::HasSubstr(segments[1]));
}

TEST(Identity, TheMemberListReflectsTheConfChangesInAllWalSegments) {
  ShortLog log;
  log.change(raftpb::ConfChangeType::AddNode, member_of(1));
  log.change(raftpb::ConfChangeType::AddNode, member_of(2));
  for (int i = 0; i < 6; ++i) log.save(raftpb::EntryType::Normal, Blob(Bytes(900, 'x')));
  log.change(raftpb::ConfChangeType::RemoveNode, member_of(1));
  log.change(raftpb::ConfChangeType::AddNode, member_of(3));
  ASSERT_GT(log.disk().list(kWalDir, ".wal").size(), 1U);

  const auto identity = read_identity(log.disk());

  ASSERT_TRUE(identity) << identity.error().detail;
  EXPECT_EQ(identity->node, NodeId(7));
  EXPECT_EQ(identity->cluster, 9U);
  EXPECT_EQ(identity->members, (std::vector{member_of(2), member_of(3)}));
}

// Upstream etcd writes both changes this way: unchanged fields are null or absent.
TEST(Identity, APromotionOrUpdateKeepsTheMembersOtherFields) {
  ShortLog log;
  MemberInfo learner = member_of(1);
  learner.client_urls = {"http://c1:1"};
  learner.is_learner = true;
  log.change(raftpb::ConfChangeType::AddLearnerNode, learner);

  log.change(raftpb::ConfChangeType::UpdateNode, NodeId(1),
             R"({"id":1,"peerURLs":["http://new:1"]})");
  const auto updated = read_identity(log.disk());
  log.change(raftpb::ConfChangeType::AddNode, NodeId(1),
             R"({"id":1,"peerURLs":null,"isPromote":true})");
  const auto promoted = read_identity(log.disk());

  ASSERT_TRUE(updated) << updated.error().detail;
  learner.peer_urls = {"http://new:1"};
  EXPECT_EQ(updated->members, std::vector{learner});
  ASSERT_TRUE(promoted) << promoted.error().detail;
  learner.is_learner = false;
  EXPECT_EQ(promoted->members, std::vector{learner});
}

TEST(Identity, AMembersNameComesFromItsPublishedAttributes) {
  for (const StorageVersion release : {StorageVersion::V3_5, StorageVersion::V3_6}) {
    ShortLog log;
    MemberInfo unnamed = member_of(1);
    unnamed.name.clear();
    unnamed.client_urls.clear();
    log.change(raftpb::ConfChangeType::AddNode, unnamed);
    const rpc::InternalRequest published{
        .id = 5,
        .username = {},
        .auth_revision = 0,
        .request = rpc::ClusterRequest(
            rpc::ClusterMemberAttrSetRequest{NodeId(1), {"later", {"http://127.0.0.1:42379"}}})};
    log.save(raftpb::EntryType::Normal, Blob(encode_payload(release, published)));

    const auto identity = read_identity(log.disk());

    ASSERT_TRUE(identity) << identity.error().detail;
    ASSERT_EQ(identity->members.size(), 1U);
    EXPECT_EQ(identity->members[0].name, "later");
    EXPECT_EQ(identity->members[0].client_urls, std::vector<std::string>{"http://127.0.0.1:42379"});
  }
}

TEST(Identity, AMembersIdIsIndependentOfTheOrderOfItsUrls) {
  EXPECT_EQ(member_id({"http://b:1", "http://a:1"}, "t"),
            member_id({"http://a:1", "http://b:1"}, "t"));
  EXPECT_NE(member_id({"http://a:1"}, "t"), member_id({"http://a:1", "http://b:1"}, "t"));
}

TEST(Identity, TheIdInAConfChangeOverridesTheIdInItsContext) {
  ShortLog log;
  log.change(raftpb::ConfChangeType::AddNode, NodeId(5), R"({"id":4,"peerURLs":["http://m5:1"]})");

  EXPECT_EQ(read_identity(log.disk())->members[0].id, NodeId(5));
}

TEST(Identity, ASegmentOfAnotherLogIsIgnored) {
  ShortLog log;
  ShortLog other;
  for (int i = 0; i < 12; ++i) {
    log.save(raftpb::EntryType::Normal, Blob(Bytes(900, 'x')));
    if (i == 6) {
      other.change(raftpb::ConfChangeType::AddNode, member_of(3));
    } else {
      other.save(raftpb::EntryType::Normal, Blob(Bytes(900, 'y')));
    }
  }
  disk::Disk mixed = log.disk();
  const std::vector<std::string> segments = segments_of(mixed);
  for (std::size_t i = 1; i < segments.size(); ++i) {
    if (const auto bytes = other.disk().read_all(segments[i])) mixed.install(segments[i], *bytes);
  }

  EXPECT_EQ(read_identity(other.disk())->members.size(), 1U);
  EXPECT_TRUE(read_identity(mixed)->members.empty());
}

TEST(Identity, MembersAlsoComeFromTheNewestSnapshot) {
  auto disk = joining_member_disk(NodeId(7), 9);
  ASSERT_TRUE(disk) << disk.error().detail;
  EXPECT_TRUE(read_identity(*disk)->members.empty());
  raftpb::Snapshot snapshot;
  snapshot.index = Index(3);
  snapshot.term = Term(1);
  snapshot.data = Blob(encode_v2_store({member_of(1), member_of(2)}, ""));
  ASSERT_TRUE(wal::write_snap(*disk, kSnapDir, snapshot));

  const auto identity = read_identity(*disk);

  ASSERT_TRUE(identity) << identity.error().detail;
  EXPECT_EQ(identity->members, (std::vector{member_of(1), member_of(2)}));
}

TEST(Identity, ConfStateJsonOmitsEmptyLists) {
  raftpb::ConfState state;
  state.voters = {NodeId(1)};
  EXPECT_EQ(to_json(state), R"({"voters":[1],"auto_leave":false})");
  state.learners = {NodeId(2)};
  state.voters_outgoing = {NodeId(3)};
  state.learners_next = {NodeId(4)};
  state.auto_leave = true;
  EXPECT_EQ(to_json(state),
            R"({"voters":[1],"learners":[2],"voters_outgoing":[3],"learners_next":[4],)"
            R"("auto_leave":true})");
}

TEST(JoiningMember, HasAnEmptyStoreAndAWalWithItsIdentity) {
  const auto disk = joining_member_disk(NodeId(5), 9);

  ASSERT_TRUE(disk) << disk.error().detail;
  EXPECT_EQ(read_identity(*disk)->node, NodeId(5));
  EXPECT_EQ(read_identity(*disk)->cluster, 9U);
  const auto db = disk->read_all(kDbPath);
  ASSERT_TRUE(db) << db.error().detail;
  EXPECT_TRUE(backend::Backend::open(blocks_of(*db)));
}

TEST(SingleMember, ForceNewClusterRemovesAllOtherMembers) {
  ShortLog log;
  for (const std::uint64_t id : {1U, 2U, 7U}) {
    log.change(raftpb::ConfChangeType::AddNode, member_of(id));
  }
  disk::Disk disk = log.disk();

  ASSERT_TRUE(force_new_cluster(disk, Index(3)));

  EXPECT_EQ(read_identity(disk)->members, std::vector{member_of(7)});
  const disk::Disk before = disk;
  ASSERT_TRUE(force_new_cluster(disk, Index(3)));
  EXPECT_EQ(*read_identity(disk), *read_identity(before)) << "there is nothing left to do";
}

TEST(SingleMember, ForceNewClusterRefusesABackendThatIsAheadOfTheWal) {
  ShortLog log;
  for (const std::uint64_t id : {1U, 2U, 7U}) {
    log.change(raftpb::ConfChangeType::AddNode, member_of(id));
  }
  disk::Disk disk = log.disk();

  const auto forced = force_new_cluster(disk, Index(9));

  ASSERT_FALSE(forced);
  EXPECT_EQ(forced.error().detail, "adjusted commit index 9 exceeds the last WAL entry index 3");
  EXPECT_EQ(read_identity(disk)->members.size(), 3U);
}

TEST(SingleMember, ForceNewClusterAddsTheMemberIfItWasNotOne) {
  ShortLog log;
  log.change(raftpb::ConfChangeType::AddNode, member_of(1));
  disk::Disk disk = log.disk();

  ASSERT_TRUE(force_new_cluster(disk, Index(1)));

  const auto members = read_identity(disk)->members;
  ASSERT_EQ(members.size(), 1U);
  EXPECT_EQ(members[0].id, NodeId(7));
  EXPECT_EQ(members[0].peer_urls, std::vector<std::string>{"http://localhost:2380"});
}

TEST(DumpLogs, AV2StoreRequestIsDumpedAsV2AndReencodesUnchanged) {
  rpc::InternalRequest publish;
  publish.id = 1;
  publish.request = rpc::ClusterRequest(rpc::ClusterMemberAttrSetRequest{NodeId(7), {"n1", {"u"}}});
  ShortLog log;
  log.save(raftpb::EntryType::Normal, Blob(encode_payload(StorageVersion::V3_4, publish)));
  log.save(raftpb::EntryType::Normal, Blob());
  std::string all;
  ASSERT_TRUE(dump_logs(log.disk(), [&](const Tree& tree) { all += to_text(tree) + "\n"; }));
  EXPECT_THAT(all, testing::HasSubstr("v2_request={"));

  const auto bytes = log.disk().read_all(segments_of(log.disk())[0]);
  std::size_t entries = 0;
  for (const wal::Located& one : wal::decode_wal(*bytes).records) {
    entries += one.record.type == walpb::RecordType::Entry ? 1 : 0;
    EXPECT_EQ(re_encode(one.record), Bytes(one.record.data.view()));
  }
  EXPECT_EQ(entries, 2U);
}

}  // namespace
}  // namespace orrery::datadir
