// orrery::Cluster is a simulated etcd cluster that runs inside your test: Raft, the WAL, the MVCC store, watches and
// leases, on a simulated network and a virtual clock. It starts no thread and opens no socket. Time passes only
// inside its functions, and the same options and calls give the same run on every machine.
//
//   orrery::Cluster etcd;
//   etcd.put("leader", "a", etcd.grant(std::chrono::seconds(60)));
//   etcd.crash(etcd.leader());
//   etcd.advance(std::chrono::seconds(70));
//   assert(!etcd.get("leader"));
//
// Link the CMake target Orrery::cluster. This header needs C++17, and later releases stay source compatible with it.
// Members are numbered from 1, and scripts call them n1, n2 and so on. Keys and values may hold any bytes. Use a
// cluster and its copies from one thread at a time.
//   in: core/tools/api/cluster.cc
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace orrery {

class Cluster {
 public:
  using Duration = std::chrono::nanoseconds;

  struct Options {
    int members = 3;  // 1 to 9
    // The etcd release to simulate, such as "v3.5.21", with its known bugs off. Empty = the default.
    std::string release = {};
    std::vector<std::string> bugs = {};  // historical etcd bugs to switch on; see `orrery bugs`
    std::uint64_t seed = 1;              // decides election timeouts and network latencies
    std::string preset = {};             // in place of `release`: a release with its known bugs on
  };

  // Every function throws this when it fails, and the cluster stays usable. As with etcd, a write that timed out may
  // still take effect.
  class Error : public std::runtime_error {
   public:
    explicit Error(const std::string& what, int code = 0) : std::runtime_error(what), code_(code) {}
    // The gRPC status of a failed request, such as 4 (DEADLINE_EXCEEDED) or 11 (OUT_OF_RANGE); otherwise 0.
    int code() const { return code_; }

   private:
    int code_;
  };

  struct KeyValue {
    std::string key;
    std::string value;
    std::int64_t create_revision = 0;
    std::int64_t mod_revision = 0;
    std::int64_t version = 0;
    std::int64_t lease = 0;
  };

  // Starts the members and runs until they have a leader.
  Cluster();
  explicit Cluster(const Options& options);
  // A copy is a cheap, independent branch of the run. Leases and watch names are valid in both.
  Cluster(const Cluster& other);
  Cluster& operator=(const Cluster& other);
  ~Cluster();

  // -- Requests. Each runs the cluster until its response arrives, or for five virtual seconds. etcdctl
  // gives txn() and keep_alive() no deadline, so those wait for up to 16.

  // Sends later requests and watches to this member alone. With 0, the default, they go to the first member that is
  // up, and a watch resumes on another member after a crash.
  void connect(int member);

  // Returns the revision of the write.
  std::int64_t put(std::string_view key, std::string_view value, std::int64_t lease = 0);
  // Reads are linearizable. Revision 0 is the current one.
  std::optional<KeyValue> get(std::string_view key, std::int64_t revision = 0);
  std::vector<KeyValue> get_prefix(std::string_view prefix, std::int64_t revision = 0);
  // Returns whether the key existed.
  bool del(std::string_view key);
  // Discards the history before this revision.
  void compact(std::int64_t revision);

  enum class Field : std::uint8_t { Value, Version, CreateRevision, ModRevision, Lease };
  enum class Is : std::uint8_t { Equal, NotEqual, Less, Greater };
  // {"lock", Field::Version, Is::Equal, 0} holds if the key does not exist.
  struct Compare {
    std::string key;
    Field field = Field::Value;
    Is is = Is::Equal;
    std::variant<std::int64_t, std::string> operand;  // a string for Field::Value, else a number
  };
  struct Put {
    std::string key;
    std::string value;
    std::int64_t lease = 0;
  };
  struct Get {
    std::string key;
  };
  struct Del {
    std::string key;
  };
  using Op = std::variant<Put, Get, Del>;
  struct TxnResult {
    bool succeeded = false;
    std::int64_t revision = 0;
    std::vector<KeyValue> found;  // the results of the Get operations, in order
  };
  // Atomically runs `then` if all comparisons hold, and `otherwise` if not.
  TxnResult txn(const std::vector<Compare>& compares, const std::vector<Op>& then,
                const std::vector<Op>& otherwise = {});

  // Returns the ID of a new lease.
  std::int64_t grant(std::chrono::seconds ttl);
  // Renews a lease once. Returns false if it has expired or was revoked.
  bool keep_alive(std::int64_t lease);
  void revoke(std::int64_t lease);

  struct Event {
    bool is_delete = false;
    KeyValue kv;  // a deletion has only its key and mod_revision
  };
  struct Received {
    std::vector<Event> events;
    bool canceled = false;
    std::int64_t compact_revision = 0;  // nonzero if the events that it needed were compacted
  };
  // Watches from a revision, or from now if that is 0. Returns the watch's name, such as "w1".
  std::string watch(std::string_view key, std::int64_t revision = 0);
  std::string watch_prefix(std::string_view prefix, std::int64_t revision = 0);
  // Returns all that a watch has received so far. Call settle() first to deliver the events that are under way.
  Received received(std::string_view watch) const;
  void cancel(std::string_view watch);

  // -- Faults. They take no time.

  // Kills a member. It loses what it has not synced to disk.
  void crash(int member);
  void restart(int member);
  // Cuts the links between these members and the others. Clients still reach all of them.
  void partition(const std::vector<int>& members);
  // Restores every link.
  void heal();

  // -- Virtual time

  Duration now() const;
  // Runs all that is due within this time, up to two million steps (about two virtual hours of three idle members).
  void advance(Duration duration);
  // Runs until there is a leader, the members that it reaches have caught up, and watches have their events. A
  // partitioned leader counts until it steps down. Throws after 30 virtual seconds.
  void settle();
  // Like settle(), but waits for a leader that reaches a majority, and returns it.
  int await_leader();
  // Runs until a condition holds, testing it after every step. Throws if it does not hold within the limit. The first
  // form takes an expression of the command language, such as "n2.applied == leader.commit". The function of the
  // second form may call only the cluster's const functions.
  void run_until(std::string_view condition, Duration limit = std::chrono::minutes(1));
  void run_until(const std::function<bool()>& condition, Duration limit = std::chrono::minutes(1));

  // -- Inspection and scripts

  // Returns the leader with the highest term, or 0 if there is none.
  int leader() const;
  // Checks Orrery's invariants over the whole run, and returns a sentence for each violation.
  std::vector<std::string> violations() const;
  // Runs lines of the command language (docs/reference/language.md), such as "hold n1->n2", and returns what they
  // print. Commands that need files, programs or sockets throw.
  std::string run(std::string_view lines);
  // Writes the run to a file that `orrery-gui` and `orrery console` open.
  void save(const std::string& file) const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace orrery
