#include "script/language/expression/expression_terms.h"

#include <algorithm>

#include "script/language/text/placeholders.h"

namespace orrery::script {

namespace {

constexpr Type kText{Kind::Text};
constexpr Type kDuration{Kind::Duration};
constexpr Type kMember{Kind::Member};
constexpr Type kTexts{Kind::List, Kind::Text};
constexpr Type kMembers{Kind::List, Kind::Member};

constexpr std::array<Kind, 3> kNothing{};
constexpr std::array kOfMember{Kind::Member, Kind::None, Kind::None};
constexpr std::array kOfClient{Kind::Client, Kind::None, Kind::None};
constexpr std::array kOfWatch{Kind::Watch, Kind::None, Kind::None};
constexpr std::array kOfKey{Kind::Member, Kind::Text, Kind::Integer};
constexpr std::array kOfUserKey{Kind::Member, Kind::Text, Kind::Text};
constexpr std::array kOfClientKey{Kind::Client, Kind::Text, Kind::None};
constexpr std::array kOfVariable{Kind::Member, Kind::Text, Kind::None};
constexpr std::array kAtIndex{Kind::Member, Kind::Integer, Kind::None};
constexpr std::array kToMember{Kind::Member, Kind::Member, Kind::None};
constexpr std::array kOfList{Kind::List, Kind::None, Kind::None};

constexpr std::array kTerms{
    // -- the cluster
    TermRow{"member",
            {Kind::Boolean, Kind::None, Kind::None},
            1,
            kMember,
            "the one member that satisfies a condition on `m`",
            "member(m == leader) == n1"},
    TermRow{"leader", kNothing, 0, kMember, "the leader with the highest term, or none",
            "leader == n1"},
    TermRow{
        "members", kNothing, 0, {Kind::List, Kind::Member}, "all members", "count(members) == 3"},
    TermRow{"clients",
            kNothing,
            0,
            {Kind::List, Kind::Client},
            "all clients",
            "any c in clients: c.calls > 0"},
    TermRow{"watches",
            kNothing,
            0,
            {Kind::List, Kind::Watch},
            "all watches",
            "all w in watches: not w.canceled"},
    TermRow{"now", kNothing, 0, kDuration, "virtual time since the start of the run", "now < 3s"},
    TermRow{"steps", kNothing, 0, kInteger, "number of actions performed so far", "steps < 1000"},
    TermRow{"settled", kNothing, 0, kBoolean,
            "whether the cluster is idle, which is the state that `settle` waits for", "settled"},
    TermRow{"violations",
            {Kind::Text, Kind::None, Kind::None},
            0,
            kInteger,
            "number of invariant violations so far (built-in and `always`), optionally of one "
            "invariant",
            "violations(\"CiCoupled\") == 0"},
    TermRow{"messages",
            {Kind::Link, Kind::MessageType, Kind::None},
            0,
            kInteger,
            "the number of messages in flight, optionally filtered by link, or by link and type",
            "messages(n1->n2, MsgApp) == 0"},
    TermRow{"victims", kNothing, 0, kInteger,
            "the number of watchers whose channel is full, on all members", "victims > 0"},
    TermRow{"holders", kNothing, 0, kInteger,
            "the largest number of clients that believe that they hold the same lock",
            "holders <= 1"},
    // -- Raft at a member
    TermRow{"role",
            kOfMember,
            1,
            {Kind::Role},
            "a member's Raft role: follower, precandidate, candidate or leader",
            "n1.role == leader"},
    TermRow{"status",
            kOfMember,
            1,
            {Kind::Status},
            "a member's status: up, down or panicked",
            "n2.status == down"},
    TermRow{"bugs",
            kOfMember,
            1,
            {Kind::List, Kind::Text},
            "the etcd bugs that are switched on in a member",
            "\"auth_ops_skip_ci_save\" in n2.bugs"},
    TermRow{"term", kOfMember, 1, kInteger, "a member's current Raft term", "n2.term == 2"},
    TermRow{"vote", kOfMember, 1, kMember,
            "the candidate that a member voted for in its current term (votedFor)",
            "n2.vote == n1"},
    TermRow{"lead", kOfMember, 1, kMember, "the current leader, according to a member",
            "n2.lead == n1"},
    TermRow{"first", kOfMember, 1, kInteger, "the first index of a member's log", "n1.first == 1"},
    TermRow{"last", kOfMember, 1, kInteger, "the last index of a member's log",
            "n1.last >= n1.commit"},
    TermRow{"durable", kOfMember, 1, kInteger,
            "the last log index that is durable in a member's WAL", "n2.durable >= n2.commit"},
    TermRow{"commit", kOfMember, 1, kInteger, "a member's commit index", "n1.commit == 5"},
    TermRow{"applied", kOfMember, 1, kInteger, "a member's applied index", "n2.applied == 5"},
    TermRow{"consistent_index", kOfMember, 1, kInteger, "a member's consistent index in memory",
            "n2.consistent_index == n2.applied"},
    TermRow{"consistent_on_disk", kOfMember, 1, kInteger,
            "the consistent index stored in a member's database file",
            "n2.consistent_on_disk <= n2.consistent_index"},
    TermRow{"commit_on_disk", kOfMember, 1, kInteger, "the commit index stored in a member's WAL",
            "n2.commit_on_disk <= n2.commit"},
    TermRow{"logged", kOfVariable, 2, kBoolean,
            "whether a member (default: any) has logged a line with these words so far; `...` "
            "stands for any text",
            R"(n1.logged("lost leader"))"},
    TermRow{"fails_verify", kOfVariable, 1, kBoolean,
            "whether a member (default: any) has failed one of the assertions that ETCD_VERIFY "
            "enables, optionally one with these words",
            R"(not n1.fails_verify("must be <= WAL.HardState.commit"))"},
    TermRow{"verify_error", kOfMember, 1, kText,
            "the message of the last such assertion that a member has failed, or \"\"",
            R"(n1.verify_error == "")"},
    TermRow{"var", kOfVariable, 2, kText,
            "a variable of your own program, as text; a path such as \"next.n2\" leads into it",
            R"(n1.var("role") == "leader")"},
    TermRow{"var_number", kOfVariable, 2, kInteger,
            "a variable of your own program that is an integer", R"(n1.var_number("next.n2") > 3)"},
    TermRow{"log_term", kAtIndex, 2, kInteger,
            "the term of a member's log entry at an index, or 0 if it has no such entry",
            "n2.log_term(5) == 2"},
    TermRow{"match", kToMember, 2, kInteger, "the leader's matchIndex for a member",
            "leader.match(n2) == 5"},
    TermRow{"next", kToMember, 2, kInteger, "the leader's nextIndex for a member",
            "leader.next(n2) == 6"},
    TermRow{"voters",
            kOfMember,
            1,
            {Kind::List, Kind::Member},
            "the voters in a member's Raft configuration",
            "count(n1.voters) == 3"},
    TermRow{"learners", kOfMember, 1, kMembers, "the learners in a member's Raft configuration",
            "n1.learners == [n4]"},
    // -- the services at a member
    TermRow{"member_list", kOfMember, 1, kMembers,
            "the members that `member list` shows on a member, identified by peer URL",
            "n1.member_list == [n1, n2, n3]"},
    TermRow{"listed_learners", kOfMember, 1, kMembers,
            "the learners that `member list` shows on a member",
            "n1.listed_learners == n1.learners"},
    TermRow{"stored_members", kOfMember, 1, kMembers,
            "the cluster's members, as stored in a member's backend",
            "n1.stored_members == n1.member_list"},
    TermRow{"cluster_version", kOfMember, 1, kText, "the cluster version, according to a member",
            "n1.cluster_version == \"3.5.0\""},
    TermRow{"leases",
            kOfMember,
            1,
            {Kind::List, Kind::Text},
            "the IDs of a member's leases, in hexadecimal",
            "count(n1.leases) == 1"},
    TermRow{"ttl",
            {Kind::Member, Kind::Text, Kind::None},
            2,
            kInteger,
            "a lease's remaining seconds on the leader, or -1 if there is no such lease",
            "all id in leader.leases: leader.ttl(id) > 5"},
    TermRow{"alarms",
            kOfMember,
            1,
            {Kind::List, Kind::Text},
            "the alarms that are active on a member: NOSPACE or CORRUPT",
            "\"NOSPACE\" in n1.alarms"},
    TermRow{"fsync_latency", kOfMember, 1, kDuration, "how long an fsync takes on a member's disk",
            "n1.fsync_latency < 10ms"},
    TermRow{"db_size", kOfMember, 1, kInteger, "the size of a member's database file in bytes",
            "n1.db_size < 100000"},
    TermRow{"db_size_in_use", kOfMember, 1, kInteger,
            "the size of a member's database without its free pages",
            "n1.db_size_in_use < n1.db_size"},
    // -- the store at a member
    TermRow{"rev", kOfMember, 1, kInteger, "the current revision of a member's store",
            "rev(n1) == 3"},
    TermRow{"compacted", kOfMember, 1, kInteger,
            "a member's compact revision, or -1 if it has never compacted", "n1.compacted == -1"},
    TermRow{"auth_revision", kOfMember, 1, kInteger, "the revision of a member's auth store",
            "n1.auth_revision == n2.auth_revision"},
    TermRow{"can_read", kOfUserKey, 3, kBoolean, "whether a member would let a user read a key",
            R"(n1.can_read("alice", "hello"))"},
    TermRow{"can_write", kOfUserKey, 3, kBoolean, "whether a member would let a user write a key",
            R"(n1.can_write("alice", "hello"))"},
    TermRow{"readable", kOfVariable, 2, kTexts,
            "all keys that a user may read, as sorted and merged ranges",
            R"x(n1.readable("alice") == ["[/a/, /a0)"])x"},
    TermRow{"writable", kOfVariable, 2, kTexts,
            "all keys that a user may write, as sorted and merged ranges",
            R"(count(n1.writable("alice")) == 0)"},
    TermRow{"contents", kOfMember, 1, kTexts,
            "every key in a member's store as KEY=VALUE, followed by its lease if it has one",
            R"("hello=world1" in n1.contents)"},
    TermRow{"keys", kOfMember, 1, kInteger, "the number of keys in a member's store",
            "n1.keys == 1"},
    TermRow{"hashkv", kAtIndex, 1, kInteger,
            "the hash of a member's store (etcd's HashKV), optionally up to a revision",
            "hashkv(n1)@7 == hashkv(n2)@7"},
    TermRow{"exists", kOfKey, 2, kBoolean, "whether a key exists, optionally at a revision",
            "n1.exists(\"hello\")@2"},
    TermRow{"value", kOfKey, 2, kText,
            "a key's value on a member (default: the leader), optionally at a revision; \"\" if "
            "the key does not exist",
            R"(n1.value("hello")@2 == "world1")"},
    TermRow{"version", kOfKey, 2, kInteger,
            "a key's version, optionally at a revision; 0 if the key does not exist",
            "n1.version(\"hello\") == 2"},
    TermRow{"create_revision", kOfKey, 2, kInteger, "the revision that created a key",
            "n1.create_revision(\"hello\") == 2"},
    TermRow{"mod_revision", kOfKey, 2, kInteger, "the revision that last modified a key",
            "n1.mod_revision(\"hello\") == 3"},
    TermRow{
        "watchers",
        {Kind::Member, Kind::Pool, Kind::None},
        1,
        kInteger,
        "the number of watchers on a member, optionally only the synced, unsynced or victim ones",
        "n1.watchers(synced) == 1"},
    // -- a client
    TermRow{"calls", kOfClient, 1, kInteger, "the number of a client's pending requests",
            "c1.calls == 0"},
    TermRow{"answers", kOfClient, 1, kInteger,
            "the number of responses that a client has received, including errors",
            "c1.answers == 2"},
    TermRow{"error", kOfClient, 1, kText,
            "the error in a client's last response, or \"\" if there was none", "c1.error == \"\""},
    TermRow{"stale", kOfClient, 1, kBoolean,
            "whether a client's last request is a read that lacks a write which was acknowledged "
            "before it began",
            "not c1.stale"},
    TermRow{"latency", kOfClientKey, 1, kDuration,
            "how long a client waited for its last response or, given a key, for its last "
            "acknowledged put of that key; 0s if there was none",
            "c1.latency < 50ms"},
    TermRow{"wrote", kOfClientKey, 2, kText,
            "the value of a client's last acknowledged put of a key, or \"\" if there was none",
            R"(c1.wrote("hello") == "world1")"},
    TermRow{"read_back", kOfClientKey, 2, kText,
            "the value that a client read for a key after its last acknowledged put of that key, "
            "or \"\"",
            R"(c1.read_back("hello") == "world1")"},
    TermRow{"swapped", kOfClientKey, 2, kText,
            "the value that a client last wrote to a key with a compare-and-swap on that key, or "
            "\"\" if it wrote none",
            R"(c1.swapped("hello") == "")"},
    TermRow{"told", kOfClientKey, 2, kText,
            "a key's value in a client's last response about that key, or \"\" if there was no "
            "such response",
            R"(c1.told("hello") == "world1")"},
    // -- a watch, as its client sees it
    TermRow{"events", kOfWatch, 1, kInteger, "the number of events that a watch has received",
            "events(w1) == 2"},
    TermRow{"buffered", kOfWatch, 1, kInteger,
            "the number of events that wait in the client library's buffer after `pause --app`",
            "w1.buffered == 0"},
    TermRow{"buffered_bytes", kOfWatch, 1, kInteger, "the size of the responses in that buffer",
            "w1.buffered_bytes == 0"},
    TermRow{"revision", kOfWatch, 1, kInteger,
            "the highest revision that a watch has received; of a member, the same as `rev`",
            "w1.revision == 3"},
    TermRow{"progress_revision", kOfWatch, 1, kInteger,
            "the highest revision of a progress notification that a watch has received, or 0",
            "w1.progress_revision >= 0"},
    TermRow{"revisions",
            kOfWatch,
            1,
            {Kind::List, Kind::Integer},
            "the revisions of the events that a watch has received",
            "w1.revisions == [2, 3]"},
    TermRow{"values",
            kOfWatch,
            1,
            {Kind::List, Kind::Text},
            "the values of the events that a watch has received",
            R"(w1.values == ["world1", "world2"])"},
    TermRow{"holds", kOfWatch, 1, kBoolean,
            "whether a `lock` client holds its lock, or an `elect` client is the leader",
            "holds(lock1)"},
    TermRow{"token", kOfWatch, 1, kInteger,
            "a lock holder's fencing token: its key's revision, which grows with each holder",
            "token(lock2) > token(lock1)"},
    TermRow{"canceled", kOfWatch, 1, kBoolean, "whether the server has canceled a watch",
            "not w1.canceled"},
    TermRow{"pool",
            kOfWatch,
            1,
            {Kind::Pool},
            "a watch's watcher group on the server: synced, unsynced or victim",
            "w1.pool == synced"},
    // -- lists
    TermRow{"count", kOfList, 1, kInteger,
            "the length of a list, or the number of members that satisfy a condition on `m`",
            "count(m.applied == 5) >= 2"},
    TermRow{"min", kOfList, 1, kInteger, "the minimum of a list of numbers",
            "min(w1.revisions) == 2"},
    TermRow{"max", kOfList, 1, kInteger, "the maximum of a list of numbers",
            "max(w1.revisions) == 3"},
};

constexpr std::array<std::string_view, 11> kReserved{
    "and", "or", "not", "all", "any", "in", "true", "false", "eventually", "within", "none"};
constexpr std::array<std::string_view, 4> kRoles{"follower", "precandidate", "candidate", "leader"};
constexpr std::array<std::string_view, 3> kPools{"synced", "unsynced", "victim"};
constexpr std::array<std::string_view, 3> kStatuses{"up", "down", "panicked"};

bool is_one_of(std::span<const std::string_view> words, std::string_view word) {
  return std::ranges::find(words, word) != words.end();
}

std::string_view name_of(Kind kind) {
  switch (kind) {
    case Kind::None: return "anything";
    case Kind::Integer: return "number";
    case Kind::Boolean: return "condition";
    case Kind::Text: return "text";
    case Kind::Duration: return "duration";
    case Kind::Member: return "member";
    case Kind::Client: return "client";
    case Kind::Watch: return "watch";
    case Kind::Link: return "link";
    case Kind::MessageType: return "message type";
    case Kind::Role: return "role";
    case Kind::Pool: return "watcher pool";
    case Kind::Status: return "status";
    case Kind::List: return "list";
  }
  return {};
}

}  // namespace

std::span<const TermRow> term_table() {
  return kTerms;
}

const TermRow* find_term(std::string_view name) {
  const auto found = std::ranges::find(kTerms, name, &TermRow::name);
  return found == kTerms.end() ? nullptr : &*found;
}

bool is_of_key(std::string_view name) {
  const TermRow* const row = find_term(name);
  return row != nullptr && row->parameters == kOfKey;
}

bool is_of_history(std::string_view name) {
  return name == "logged" || name == "fails_verify" || name == "verify_error";
}

std::size_t parameter_count(const TermRow& row) {
  return static_cast<std::size_t>(
      std::ranges::count_if(row.parameters, [](Kind kind) { return kind != Kind::None; }));
}

std::string to_text(const Type& type) {
  if (type.kind == Kind::None) return "anything";
  if (type.kind == Kind::List && type.element != Kind::None) {
    const std::string element(name_of(type.element));
    return "a list of " + element + (element.ends_with("ch") ? "es" : "s");
  }
  return "a " + std::string(name_of(type.kind));
}

bool is_word_of(Kind kind, std::string_view word) {
  switch (kind) {
    case Kind::Member: return is_member_name(word) || word == "none";
    case Kind::Client:
    case Kind::Watch: return is_name(word) && !is_reserved(word);
    case Kind::Link: return is_link(word);
    case Kind::MessageType: return word.starts_with("Msg");
    case Kind::Role: return is_one_of(kRoles, word);
    case Kind::Pool: return is_one_of(kPools, word);
    case Kind::Status: return is_one_of(kStatuses, word);
    case Kind::None:
    case Kind::Integer:
    case Kind::Boolean:
    case Kind::Text:
    case Kind::Duration:
    case Kind::List: break;
  }
  return false;
}

bool is_reserved(std::string_view word) {
  return is_one_of(kReserved, word);
}

}  // namespace orrery::script
