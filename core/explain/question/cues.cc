#include "explain/question/cues.h"

#include <array>

namespace orrery::explain {
namespace {

constexpr auto kCueWords = std::to_array<CueWords>({
    {Cue::Request, "request call rpc operation command", "",
     "client etcdctl grpc response key api"},
    {Cue::Write, "write set update insert save", "", "value data apply propose proposal commit"},
    {Cue::Read, "read get range list query fetch", "",
     "value data return result linearizable serializable"},
    {Cue::Delete, "delete del", "", "remove prefix"},
    {Cue::Txn, "txn stm cas", "", "write compare swap atomic"},
    {Cue::Auth, "auth token permission user role password login credential", "",
     "root jwt access grant"},
    {Cue::Membership, "membership learner add promote reconfiguration", "",
     "member remove replace new scale"},
    {Cue::Lock, "lock unlock session concurrency", "", "acquire release hold holder owner elect"},
    {Cue::Failed, "", "fail error err deny unable invalid exception !work !succeed !allow",
     "return code"},
    {Cue::TimedOut, "",
     "timeout deadline exceed exceeded unavailable stuck unresponsive !respond !return !answer "
     "!complete",
     "context slow long unhealthy connection connect lose down quorum partition"},
    {Cue::Waiting, "",
     "stuck wait pending forever indefinitely unresponsive !respond !return !answer !complete "
     "!finish !acquire !release",
     "slow long timeout unavailable down quorum partition"},
    {Cue::Slow, "",
     "slow slower slowness slowdown latency long longer took take delay performance spike sluggish "
     "degrade degradation throughput",
     "high time second ms disk fsync wal network expensive overloaded apply stuck"},
    {Cue::Stale, "",
     "stale old older previous differ wrong incorrect decrease !latest !see !visible !update "
     "!consistent !reflect",
     "behind follower member revision lose consistency"},
    {Cue::CompareFailed, "", "compare comparison condition conflict false else fail !succeed",
     "version revision mod create value"},
    {Cue::FoundNothing, "", "empty nothing null nil lose !find !found !exist !return !get", "zero"},
    {Cue::Full, "", "space nospace quota alarm full",
     "database size exceed exceeded disarm limit defrag"},
    {Cue::Compacted, "", "compact", "revision history old required"},

    {Cue::Watch, "watch event notify subscribe subscription informer", "",
     "stream channel client key prefix change update write delete revision"},
    {Cue::Canceled, "",
     "cancel cancellation close stop end terminate abort exit break broken crash fail error !work",
     "resume reconnect unexpected"},
    {Cue::Missed, "",
     "lose gap late delay ignore !event !receive !get !got !arrive !deliver !see !trigger !fire "
     "!notify !send !sent !report !work !watch",
     "nothing stop stuck slow silent reconnect resume restart partition start expire lease"},
    {Cue::Silent, "",
     "stop stuck silent idle nothing quiet unresponsive dead progress !respond !cancel !close "
     "!error !return !detect",
     "receive duplicate forever partition connection leader slow unsynced"},
    {Cue::NoPreviousValue, "", "prev previous prevkv kv prior",
     "old value nil null empty lose compact"},

    {Cue::Key, "key kv value data", "", "write change version revision"},
    {Cue::Lease, "lease ttl renew", "", "grant session key time leader"},
    {Cue::Gone, "", "lose delete remove absent empty !exist !find !found !persist !there",
     "unexpected restart"},
    {Cue::Remains, "",
     "still exist remain stay persist survive linger leak back reappear !delete !remove !lose",
     "forever"},
    {Cue::Leased, "", "lease ttl attach detach", "expire revoke renew"},
    {Cue::Expired, "", "expire revoke early earlier premature soon lose !renew !found !alive",
     "delete remove end unexpected fail"},
    {Cue::Unexpired, "",
     "still remain alive longer reset restart extend increase negative forever !expire !revoke "
     "!decrease",
     "expire exist late change"},

    {Cue::Leader, "leader elect term vote", "", "raft cluster heartbeat"},
    {Cue::LeaderChanged, "",
     "change new switch lose flap frequent often unstable step depose disrupt disruption failover "
     "transfer increase higher",
     "stop keep constant repeated trigger add restart partition timeout prevote become"},
    {Cue::NoLeader, "", "!leader !elect leaderless quorum unavailable unhealthy",
     "lose fail stuck down candidate split recover forever"},
    {Cue::LeaderStayed, "",
     "still stay remain !change !step !switch !failover !transfer !new !trigger !replace",
     "keep slow disk stuck stall same old"},
    {Cue::NotLeader, "", "!leader !become !win !elect candidate", "follower lose"},

    {Cue::Member, "member follower learner replica pod", "", "cluster raft"},
    {Cue::Down, "", "down crash stop dead exit offline shutdown !start !restart !run !add !up",
     "fail unhealthy unreachable remove"},
    {Cue::Panicked, "panic", "", "error loop corrupt"},
    {Cue::Behind, "", "behind lag differ !catch !sync !apply !replicate !update",
     "slow stale sync index revision apply data catch stuck"},
    {Cue::CutOff, "",
     "term partition unreachable unhealthy unavailable !reach !connect !add !serve",
     "network health stuck elect increase keep"},
    {Cue::Entry, "entry commit proposal log index", "", "raft replicate apply append"},
    {Cue::Uncommitted, "", "uncommitted pending stuck !commit", "quorum lose fail"},
    {Cue::Snapshot, "snapshot snap", "",
     "send sent receive follower member catch behind leader frequent count wal database"},
    {Cue::Compaction, "compact retention history", "", "auto automatic periodic revision old"},
    {Cue::Uncompacted, "", "!compact !work !run !happen !trigger !finish !effect", "stuck"},
    {Cue::Size, "database size space quota defrag storage file",
     "nospace alarm !work big grow growth grew increase bloat usage fragmentation shrink !shrink "
     "!shrunk !reduce "
     "!decrease !free !release !reclaim !smaller",
     "disk compact delete key mb gb memory same keep high differ"},
    {Cue::Violation, "violation violate invariant", "corrupt differ linearizable safety brain",
     "data member"},
});

constexpr bool is_in_cue_order() {
  for (std::size_t i = 0; i < kCueWords.size(); ++i) {
    if (static_cast<std::size_t>(kCueWords[i].cue) != i) return false;
  }
  return kCueWords.back().cue == Cue::Violation;
}
static_assert(is_in_cue_order());

}  // namespace

std::span<const CueWords> cue_table() {
  return kCueWords;
}

}  // namespace orrery::explain
