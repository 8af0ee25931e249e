#include "why/question/cues.h"

#include <array>

namespace orrery::explain {
namespace {

constexpr auto kCueWords = std::to_array<CueWords>({
    {Cue::Request, "request call rpc operation command", "",
     "client etcdctl grpc response key api app application cluster member"},
    {Cue::Write, "write set update insert save", "",
     "value data apply propose proposal commit store create accept"},
    {Cue::Read,
     "read range list query fetch lookup the-get my-get a-get this-get etcdctl-get get-request", "",
     "get value data return result show give see linearizable serializable"},
    {Cue::Delete, "delete del", "", "remove prefix"},
    {Cue::Txn, "txn stm cas compare-and-swap", "", "write compare swap atomic update"},
    {Cue::Auth, "auth token permission wildcard user role password login log-in credential", "",
     "root jwt access grant prefix expire invalid"},
    {Cue::Membership,
     "membership learner promote reconfiguration member-add add-member add-a-member add-a-new "
     "add-another member-remove remove-member",
     "!add !promote !remove !replace", "add member remove replace new scale second fourth dead"},
    {Cue::LeaseCall, "", "", "lease ttl renew grant"},
    {Cue::Lock, "lock unlock session concurrency", "",
     "acquire release hold held holder owner elect waiter lease ttl client"},
    {Cue::Failed, "",
     "fail error err deny unable invalid exception forbidden !work !succeed !allow !accept !write "
     "!read !go !let !access",
     "return code stop start"},
    {Cue::TimedOut, "",
     "timeout deadline exceed exceeded unavailable stuck unresponsive read-only readonly outage "
     "!respond !return !answer !complete !commit !connect",
     "context slow long wait unhealthy connection connect lose down quorum partition"},
    {Cue::Waiting, "",
     "stuck wait pending forever indefinitely unresponsive !respond !return !answer !complete "
     "!finish !acquire !release !get !connect",
     "slow long timeout unavailable down quorum partition minute"},
    {Cue::Slow, "",
     "slow slower slowness slowdown latency long longer took take delay performance spike sluggish "
     "degrade degradation throughput laggy stall ages",
     "high time second minute ms disk fsync wal network expensive overloaded apply stuck wait "
     "pause"},
    {Cue::Stale, "",
     "stale old old-value older previous differ wrong incorrect decrease out-of-date !latest !see "
     "!visible !update !consistent !reflect !show !new !same",
     "behind follower member revision lose consistency still write"},
    {Cue::CompareFailed, "",
     "compare comparison condition conflict false else fail !succeed !apply !match !write !go",
     "version revision mod create value branch deny"},
    {Cue::FoundNothing, "", "empty nothing null nil !find !found !exist !return !get !result !key",
     "zero lose"},
    {Cue::Full, "", "space nospace quota alarm full read-only readonly",
     "database size exceed exceeded disarm limit defrag still"},
    {Cue::TooLarge, "", "big bigger larger limit", "size max maximum bytes value mb op"},
    {Cue::Compacted, "",
     "compacted-revision revision-compacted been-compacted was-compacted is-compacted old-revision "
     "older-revision earlier-revision past-revision",
     "compact revision history historical old required"},

    {Cue::Allowed, "",
     "permit bypass still-work still-valid still-read still-write still-access !fail !deny "
     "!enforce",
     "still without anyone down partition quorum leader alarm compare"},
    {Cue::Watch, "watch event notify subscribe subscription subscriber informer listener", "",
     "stream channel client key prefix change update write delete revision list member"},
    {Cue::Canceled, "",
     "cancel cancellation close stop end terminate abort exit break broken broke crash died fail "
     "error deny kick !resume !start",
     "resume reconnect unexpected work"},
    {Cue::Missed, "",
     "lose gap ignore !event !receive !get !got !arrive !deliver !see !saw !trigger "
     "!fire !notify !send !sent !report !watch !show !pick !hear !told !tell",
     "late delay work nothing stop stuck slow long took silent reconnect resume restart partition "
     "start "
     "expire lease"},
    {Cue::Silent, "",
     "stop stuck silent idle nothing quiet unresponsive dead progress !progress !respond !cancel "
     "!close !error !return !detect !notice",
     "receive forever partition connection leader slow unsynced"},
    {Cue::NoPreviousValue, "",
     "prev previous prevkv kv prior old-value return-value empty-value value-empty is-empty !value",
     "old value nil null empty lose compact"},

    {Cue::Unexpected, "", "extra spurious unrelated unwanted",
     "still keep old other wrong same value child lease"},
    {Cue::Repeated, "", "duplicate same-event two-events two-times multiple-times", "same value"},
    {Cue::Late, "", "late delay lag", "expire lease ttl get got receive arrive see notice"},
    {Cue::Key, "key kv value data", "", "write wrote change version revision registration config"},
    {Cue::Lease, "lease ttl renew", "", "grant session key time leader"},
    {Cue::Gone, "",
     "lose delete remove absent empty wipe erase went-away !exist !find !found !persist !there",
     "unexpected restart expire"},
    {Cue::Remains, "",
     "still exist remain stay persist survive linger leak reappear came-back come-back !delete "
     "!remove !lose !go",
     "forever"},
    {Cue::Returned, "", "resurrect recreate is-back", "again delete restore snapshot"},
    {Cue::Leased, "", "lease ttl attach detach outlive", "expire revoke renew late longer"},
    {Cue::Expired, "",
     "expire revoke early earlier premature soon ran-out run-out died !renew !found !alive",
     "lose delete remove end unexpected fail late longer long took outlive timeout"},
    {Cue::LostLock, "", "lose", "another other"},
    {Cue::TwoHolders, "",
     "two-clients two-holders two-owners two-processes two-leaders two-sessions multiple both "
     "same-time simultaneously concurrently mutual exclusion steal stolen stole duplicate",
     "fence another other second get got still already lose"},
    {Cue::Unexpired, "",
     "still remain alive longer reset restart extend increase negative forever outlive jump "
     "went-up back-up !expire !revoke !decrease",
     "expire exist late change"},

    {Cue::Leader, "leader elect term vote", "",
     "raft cluster heartbeat member win won become became"},
    {Cue::LeaderChanged, "",
     "change new switch lose flap frequent often unstable step depose disrupt disruption "
     "disruptive failover transfer increase higher replace move win won took-over take-over "
     "another again jump two-leaders",
     "stop keep constant repeated trigger add restart partition timeout prevote differ up down"},
    {Cue::NoLeader, "",
     "!leader !elect leaderless quorum unavailable unhealthy read-only readonly outage "
     "cluster-down cluster-is-down cluster-stop",
     "lose fail stuck down candidate split recover forever"},
    {Cue::LeaderStayed, "",
     "still stay remain !change !step !switch !failover !transfer !new !trigger !replace",
     "keep slow disk stuck stall same old"},
    {Cue::NotLeader, "", "!leader !become !win !elect win won candidate instead rather",
     "follower lose"},

    {Cue::Member, "member follower learner replica pod", "", "cluster raft"},
    {Cue::Down, "",
     "down crash died stop dead exit offline shutdown !start !restart !run !add !up !come",
     "fail unhealthy unreachable unresponsive remove"},
    {Cue::Panicked, "panic", "", "error loop corrupt"},
    {Cue::Behind, "", "behind lag differ out-of-sync !catch !sync !apply !replicate !update",
     "slow stale old lower sync index revision apply data catch stuck"},
    {Cue::CutOff, "",
     "term partition unreachable unhealthy unavailable cut-off !reach !connect !add !serve",
     "network health stuck elect increase keep"},
    {Cue::Entry, "entry commit proposal log index", "", "raft replicate apply append"},
    {Cue::Uncommitted, "", "uncommitted pending stuck overwritten !commit", "quorum lose fail"},
    {Cue::Snapshot, "snapshot snap", "",
     "send sent receive need full whole entire instead follower member catch behind leader "
     "frequent count wal database log transfer"},
    {Cue::Compaction, "compact retention history", "", "auto automatic periodic revision old"},
    {Cue::Uncompacted, "", "!compact !work !run !happen !trigger !finish !effect", "stuck"},
    {Cue::Size, "database size space quota defrag storage file disk-usage",
     "nospace alarm !work big bigger larger grow growth grew increase bloat usage filled "
     "fragmentation shrink !shrink !shrunk !reduce !decrease !free !release !reclaim !smaller "
     "!down !lose",
     "disk compact delete key data mb gb same still keep high differ member"},
    {Cue::Violation, "violation violate invariant",
     "corrupt differ linearizable safety brain duplicate", "data member"},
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
