// Program is a long-running simulated client, such as a lock holder, election candidate, agent, informer or chaos
// monkey. It is a state machine over the client's calls and watches, and prints lines as the real process would. A
// paused program does nothing, not even renew its lease, and catches up when resumed, which models a long garbage
// collection pause.
//   in: lock_program.cc (LockHold), observe_program.cc (Observe), keep_alive_command.cc (KeepAlive),
//       stm_program.cc (Transfer), list_watch_program.cc (ListWatch), auth_chaos_program.cc (Monkey)
//   from: etcd clientv3/concurrency (session.go, key.go, mutex.go, election.go, stm.go), lease.go; client-go
//         reflector.go
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/blob.h"
#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "proto/rpc/rpc.h"
#include "server/simulator/packet.h"
#include "sim/client/connections/login.h"
#include "sim/client/print_style.h"

namespace orrery::client {

// Acquires a lock or campaigns in an election. Each contender writes a key with a lease under the prefix `name`, and
// the key with the lowest create revision holds the lock.
struct LockHold {
  enum class Kind : std::uint8_t { Lock, Election };
  enum class Phase : std::uint8_t {
    Grant,       // request a lease
    Try,         // write our key and read the oldest key, in one transaction
    FindOwner,   // find our predecessor, the newest key that is older than ours
    WatchOwner,  // wait until the predecessor is deleted
    Confirm,     // check that our key still exists
    Held,
    Resign,  // delete our key
    Revoke,  // revoke the lease
    Over
  };
  Kind kind = Kind::Lock;
  Phase phase = Phase::Grant;
  Blob name;
  Blob value;  // a candidate's proposal
  // The command to run while the lock is held. If it is empty, the lock is held until the program is canceled.
  std::string command;
  std::int64_t ttl = 60;
  LeaseId lease;
  Blob key;
  // The key's creation revision. It increases from holder to holder, so it serves as a fencing token.
  std::int64_t revision = 0;
  std::uint64_t awaited = 0;      // in WatchOwner, the watch on the predecessor
  std::optional<Nanos> renew_at;  // only for the simple client
  std::uint64_t renewal = 0;      // likewise
  // It was given `lease`, and so neither grants nor revokes one. It follows from the command and is not in digests.
  bool borrows_lease = false;
  // Like a bare call of clientv3's Lock or Campaign, it never looks at its session. This follows from the command too.
  bool ignores_expiry = false;

  ORRERY_FIELDS(kind, phase, name, value, command, ttl, lease, key, revision, awaited, renew_at,
                renewal);
  friend bool operator==(const LockHold&, const LockHold&) = default;
};
std::string_view to_text(LockHold::Phase phase);

// Observes an election and reports its current leader.
struct Observe {
  enum class Phase : std::uint8_t { Find, AwaitLeader, FollowLeader };
  Phase phase = Phase::Find;
  Blob name;
  Blob key;                 // the leader's key
  std::uint64_t watch = 0;  // the current watch

  ORRERY_FIELDS(phase, name, key, watch);
  friend bool operator==(const Observe&, const Observe&) = default;
};

// Renews a lease every third of its TTL until it is gone.
struct KeepAlive {
  LeaseId lease;

  ORRERY_FIELDS(lease);
  friend bool operator==(const KeepAlive&, const KeepAlive&) = default;
};

// Moves an amount between two keys in a software transaction: it reads both, then writes if neither has changed.
struct Transfer {
  enum class Isolation : std::uint8_t {
    SerializableSnapshot,
    Serializable,
    RepeatableReads,
    ReadCommitted
  };
  enum class Phase : std::uint8_t { ReadFrom, ReadTo, Commit };
  struct Read {
    std::int64_t number = 0;
    std::int64_t mod_revision = 0;

    ORRERY_FIELDS(number, mod_revision);
    friend bool operator==(const Read&, const Read&) = default;
  };
  Isolation isolation = Isolation::SerializableSnapshot;
  Phase phase = Phase::ReadFrom;
  Blob from;
  Blob to;
  std::int64_t amount = 0;
  std::int64_t first_revision = 0;  // the revision of this attempt's first read
  Read from_read;
  Read to_read;
  std::uint64_t attempts = 1;

  ORRERY_FIELDS(isolation, phase, from, to, amount, first_revision, from_read, to_read, attempts);
  friend bool operator==(const Transfer&, const Transfer&) = default;
};

// Common mistakes in a list-and-watch client, as independent switches. With all off, the client is correct.
struct AgentFaults {
  bool no_revision = false;  // its watch starts at "now" instead of after its list
  // After a broken connection, it watches from "now" instead of resuming after its last event.
  bool no_resume = false;
  bool no_relist = false;  // after a compaction error, it watches from "now" without listing again
  bool no_retry = false;   // it exits at the first error
  bool no_deadline = false;  // its calls never time out

  ORRERY_FIELDS(no_revision, no_resume, no_relist, no_retry, no_deadline);
  friend bool operator==(const AgentFaults&, const AgentFaults&) = default;
};

// Lists a prefix, then watches it. The agent prints the tasks it is given; the informer keeps a copy of the keys.
struct ListWatch {
  enum class Kind : std::uint8_t { Agent, Informer };
  Kind kind = Kind::Agent;
  AgentFaults faults;
  Blob prefix;
  bool listing = true;
  std::uint64_t watch = 0;
  std::int64_t revision = 0;  // the revision up to which `known` is complete
  std::uint64_t lists = 0;
  OrderedMap<Blob, mvccpb::KeyValue> known;

  ORRERY_FIELDS(kind, faults, prefix, listing, watch, revision, lists, known);
  friend bool operator==(const ListWatch&, const ListWatch&) = default;
};

// The chaos monkey, which performs and logs one random operation after another.
struct Monkey {
  std::uint64_t operations = 0;  // how many to perform; 0 = until canceled
  std::uint64_t done = 0;
  Nanos every;            // the interval between operations
  bool restarts = false;  // whether it also restarts members

  ORRERY_FIELDS(operations, done, every, restarts);
  friend bool operator==(const Monkey&, const Monkey&) = default;
};

using Work = OneOf<LockHold, Observe, KeepAlive, Transfer, ListWatch, Monkey>;

// A program's input: a call's answer, a watch's response or, with neither, its timer. A paused program queues it.
struct PendingInput {
  std::uint64_t call = 0;  // the call that was answered, or 0 if the input is for `watch`
  std::uint64_t watch = 0;
  server::CallAnswer answer;
  rpc::WatchResponse response;

  ORRERY_FIELDS(call, watch, answer, response);
  friend bool operator==(const PendingInput&, const PendingInput&) = default;
};

struct ProgramLine {
  bool is_error = false;
  std::string text;
  bool hashes_prose = false;  // not state: see digests_cover_prose()
  // For the formats other than simple, which print this instead of `text`. It repeats what the calls have received.
  std::optional<rpc::Response> response = {};

  ORRERY_FIELDS(is_error, text);
  Digest digest() const { return hashes_prose ? digest_of_fields(*this) : digest_of(is_error); }
  friend bool operator==(const ProgramLine&, const ProgramLine&) = default;
};

struct Program {
  // -- What was asked
  std::string line;  // the command as it was typed
  std::string name;
  std::uint32_t via = 0;                 // the member to call; 0 = round robin
  std::vector<std::uint32_t> endpoints;  // those that it may use; empty = all
  Login login;
  PrintStyle style;

  // -- Its process
  std::uint64_t process = 0;
  std::string token;  // from the last login of any of its calls
  bool paused = false;
  Sequence<PendingInput> inbox;  // what has arrived during the pause
  bool stopping = false;         // it was canceled and is cleaning up
  bool over = false;
  int status = 0;               // its exit status, once it is over
  Sequence<ProgramLine> lines;  // what it has printed

  // -- Its work, and what that waits for
  Work work;
  std::uint64_t asked = 0;               // the call whose response it awaits; 0 = none
  std::optional<rpc::Request> question;  // that call's request, kept for a retry
  std::optional<Nanos> retry_at;         // when to retry the request or start the next operation
  bool has_lost_session = false;         // etcdctl does not notice that while it waits for a lock
  std::string wait_error;                // why it gave up waiting for a lock, if it did

  std::optional<Nanos> session_ends;  // only for the simple client
  bool hashes_all = false;            // not state: see digests_omit_client_progress()

  // Whether it has made its client with a DialTimeout, as etcdctl does.
  bool has_dial_timeout() const { return style.as_etcdctl; }

  template <class F>
  void fields(F&& f) const {
    f("line", line), f("name", name), f("via", via), f("login", login), f("token", token);
    f("work", work), f("paused", paused), f("over", over), f("stopping", stopping);
    f("status", status), f("asked", asked), f("question", question), f("retry_at", retry_at);
    f("inbox", inbox), f("lines", lines);
    if (!hashes_all) return;
    f("endpoints", endpoints), f("process", process), f("has_lost_session", has_lost_session);
  }
  friend bool operator==(const Program&, const Program&) = default;
};

}  // namespace orrery::client
