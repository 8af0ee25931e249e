// LiveServer runs a simulated cluster in real time and serves each member on its own port. The thread that calls
// run() owns the world, and the endpoint threads talk to it through a mailbox.
// With data directories, whatever the world makes durable is synced to the host before any response reveals it and
// before the world's clock advances. Simulated fsyncs take time, so writes that become durable at the same instant
// cannot depend on each other and may be synced together.
//   in: live_server.cc, live_server_peers.cc
//   also in: live_server_peers.cc
//   units:   the world's clock is the host's steady clock, counted from when the members had elected a leader,
//            plus the time that fast_forward() has skipped.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "platform/appended_file.h"
#include "platform/disk_mirror/disk_mirror.h"
#include "serve/peer/cluster_view.h"
#include "serve/server/dispatcher.h"
#include "serve/server/endpoints.h"
#include "serve/server/live_world.h"
#include "serve/server/remote_members.h"
#include "sim/timeline.h"

namespace orrery::net {

// The configuration of a live server, including each member's addresses and directories.
struct LiveServerOptions {
  struct Place {
    MemberAddresses addresses;
    std::string data_dir;  // empty = keep the state in memory only
    std::string wal_dir;   // the WAL's folder; empty = inside the data directory
  };
  sim::WorldConfig config;
  std::vector<Place> places;  // n1 first, one for each member
  TlsOptions tls;
  GrpcOptions grpc;
  std::shared_ptr<const TokenKey> token_key;  // null = clients use the simulator's tokens
  bool recording = false;
  // The file to which the run is written as it happens. Empty for none.
  std::string record = {};
  // Called when the record can no longer be written. The members continue without it.
  std::function<void(const Error&)> on_record_lost = {};
  // Called on the server's thread when a member has saved a Raft snapshot up to this index.
  std::function<void(Index)> on_snapshot = {};
  // Called while another process holds a data directory; return true to keep waiting. If unset, the server does not
  // wait.
  platform::DiskMirror::KeepWaiting keep_waiting;
  // As etcd's --force-new-cluster: a member that starts from a directory removes all other members.
  bool force_new_cluster = false;
  // A backend is defragmented at startup if that frees at least this many bytes; 0 = never.
  std::uint64_t defrag_bytes = 0;

  // Configures the world's only member to form a cluster with members in other processes.
  struct Others {
    std::vector<SocketAddress> listen;  // its peer listen addresses
    std::vector<std::string> urls;      // the peer URLs that it advertises
    NamedUrls cluster = {};  // all initial members; if empty, read from the data directory
    bool joins = false;      // --initial-cluster-state=existing
    std::string name = {};
    // Called while there is no leader; return true to keep waiting. If unset, the server waits.
    std::function<bool()> keep_waiting = {};
    PeerTlsOptions tls = {};  // for https
    // Optional. Called on the server's thread.
    RemoteMembers::OnWarning on_error = {};
  };
  std::optional<Others> others;
};

class LiveServer {
 public:
  // Binds the addresses, creates the world and waits for a leader. Errors: Unavailable (an address), Budget.
  static Result<std::unique_ptr<LiveServer>> open(const LiveServerOptions& options);
  ~LiveServer() = default;
  LiveServer(const LiveServer&) = delete;
  LiveServer& operator=(const LiveServer&) = delete;

  // "127.0.0.1:2379", n1 first.
  std::vector<std::string> endpoints() const { return endpoints_.client_addresses(); }
  const MemberAddresses& addresses_of(std::uint32_t member) const {
    return endpoints_.addresses_of(member);
  }
  // Returns the additional HTTP addresses in the same form.
  std::vector<std::string> metrics_endpoints() const { return endpoints_.metrics_addresses(); }
  // Returns why peers cannot reach this member although some are expected, or an empty string.
  const std::string& why_alone() const { return why_alone_; }
  // Where the run is being written; empty = nowhere.
  std::string record() const { return record_ == nullptr ? "" : record_->path(); }
  // Reports whether a member's backend was defragmented at startup.
  bool has_defragmented() const { return has_defragmented_; }
  // Describes how a member started although its WAL was missing. Empty if none was missing.
  const std::string& lost_log() const { return lost_log_; }
  // Serves until stop(). Fails with Io if a data directory cannot be written, after which no more responses are sent.
  Result<void> run();
  // Makes run() return. Thread-safe.
  void stop();
  bool is_stopping() const { return stopping_; }

  // An operator's command to run on the world, such as a fault or a query.
  using Task = std::function<void(LiveWorld&)>;
  // Queues a task for the thread of run(), which executes it at the current real time. Thread-safe.
  void post(Task task);
  // Performs the actions of a timeline that continues the live world, without waiting for their time. The clock then
  // goes on from `idle` after the last one.
  // requires: a task calls it, and all members are in this process
  void fast_forward(const sim::Timeline& ahead, Nanos idle);

  // requires: no other thread is in run()
  const LiveWorld& live() const { return *live_; }

 private:
  LiveServer() = default;

  Result<void> start(const LiveServerOptions& options);
  void defragment(std::uint32_t member);
  Result<void> open_mirrors(const LiveServerOptions& options);
  // Errors: InvalidArgument.
  Result<void> open_record(const LiveServerOptions& options);
  // Fills in the advertised client URLs that were not configured.
  void fill_client_urls(sim::WorldConfig& config) const;
  // Defragments each member whose backend has at least this many unused bytes.
  void defragment_from(std::uint64_t unused_bytes);
  Nanos now() const;
  Nanos timeout() const;
  Result<void> load_disks(const LiveServerOptions& options);
  // Starts these members from their disks. Fails if one panics or belongs to another cluster.
  Result<void> start_members(const std::vector<std::uint32_t>& members);
  // Reports whether the member has files to start from. Errors: as replace_lost_log.
  Result<bool> has_files(std::uint32_t no, const LiveServerOptions& options);
  // With `goes_on_alone`, the other members are removed from its cluster.
  Result<void> load_disk(std::uint32_t no, bool goes_on_alone);
  Result<void> listen_to_others(const LiveServerOptions::Others& others, server::Version version);
  // Bootstraps a member whose peers are in other processes. Returns false if the initial cluster has no other member.
  Result<bool> begin_among(const LiveServerOptions::Others& others);
  Result<void> join_cluster(const LiveServerOptions::Others& others);
  Result<void> wait_for_leader(const LiveServerOptions::Others& others);
  bool is_alone() const;
  void receive_from_peers();
  void send_to_remote_members(const sim::World& world);
  void mirror_disks(const sim::World& world);
  void report_snapshots(const sim::World& world);
  void sync_disks();
  void close_members();
  // Events are recorded before any client or peer learns of them.
  void write_record();
  void end_record();
  void handle(std::vector<Incoming> incoming);
  void run_tasks();
  // Makes the world's steps durable, and then sends their responses. Returns how many there were.
  std::size_t publish();

  std::unique_ptr<LiveWorld> live_;
  Endpoints endpoints_;
  Mailbox<Task> tasks_;
  Dispatcher dispatcher_{endpoints_};
  std::unique_ptr<RemoteMembers> outside_;  // null if no member is remote
  std::string why_alone_;
  std::unique_ptr<platform::AppendedFile> record_;  // null = none
  std::function<void(const Error&)> on_record_lost_;
  std::function<void(Index)> on_snapshot_;
  std::map<std::uint32_t, Index> snapshots_;  // the last snapshot reported, by member
  // By member; null = no data directory.
  std::vector<std::unique_ptr<platform::DiskMirror>> mirrors_;
  platform::SyncPool sync_pool_;
  Nanos written_at_;  // the simulated time of the writes that await their fsync
  std::chrono::steady_clock::time_point began_;
  Nanos began_at_;  // the world's time at began_
  std::atomic<bool> stopping_ = false;
  std::optional<Error> broken_;  // the first failure of a mirror
  bool has_defragmented_ = false;
  std::string lost_log_;
};

}  // namespace orrery::net
