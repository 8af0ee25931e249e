#include "serve/server/live_server.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "datadir/disk_archive.h"
#include "datadir/force_new_cluster.h"
#include "datadir/member_identity.h"
#include "datadir/v2_content.h"
#include "platform/data_dir.h"
#include "platform/own_data_dir.h"
#include "platform/own_files.h"
#include "platform/parent_process.h"
#include "real_etcd/diagnose/directory_scan.h"
#include "serve/server/defrag_space.h"
#include "serve/server/start_without_wal.h"

namespace orrery::net {

namespace {

constexpr Nanos kLongest = seconds(1);  // between two looks at the clock

constexpr std::size_t kResponseBatchSize = 32;  // answers and events that go out together
constexpr auto kHandOverTime = std::chrono::seconds(1);

// Returns the other voter whose log is closest to the leader's, or 0 if the first member is not the leader or is
// alone.
NodeId leadership_transferee(const sim::World& world) {
  const server::Member& self = world.member(1);
  const raft::ProgressMap* progress = self.up() ? self.running().raft.progress() : nullptr;
  NodeId out(0);
  Index furthest;
  if (progress == nullptr) return out;
  for (const auto& [id, member] : self.running().membership.members()) {
    const auto* known = progress->find(id);
    const bool may_lead = known != nullptr && known->recent_active && !member.is_learner;
    if (id == self.id() || !may_lead || known->match <= furthest) continue;
    out = id;
    furthest = known->match;
  }
  return out;
}

// Reads the host's clock relative to 2026 instead of 1970, so that the longest leases do not overflow.
Nanos since_2026() {
  constexpr std::int64_t kBegin = 1'767'225'600;  // units: seconds of Unix time
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return Nanos(std::chrono::duration_cast<std::chrono::nanoseconds>(now).count()) -
         seconds(kBegin).value();
}

// Rejects a store paired with another cluster's WAL, whose entries would otherwise be applied to it.
Result<void> check_same_cluster(const server::Member& member) {
  const server::Membership& stored = member.running().membership;
  const auto is_stored = [&](NodeId id) {
    return stored.find(id) != nullptr || stored.removed().find(id) != nullptr;
  };
  if (stored.members().empty() || is_stored(member.id())) return {};
  // A joining member that was stopped early may have stored only some of the other members.
  const auto log = datadir::read_identity(member.disk());
  const auto is_one = [&](const datadir::MemberInfo& one) { return is_stored(one.id); };
  if (!log || std::ranges::any_of(log->members, is_one)) return {};
  return fail(Errc::InvalidState,
              text("member/snap/db belongs to a different cluster than the WAL in "
                   "member/wal: it does not list member {:x}. Nothing was changed. "
                   "Restore the database and WAL that belong together",
                   member.id().value()));
}

}  // namespace

Result<std::unique_ptr<LiveServer>> LiveServer::open(const LiveServerOptions& options) {
  platform::raise_open_file_limit();
  std::unique_ptr<LiveServer> api_server(new LiveServer());
  const auto started = api_server->start(options);
  if (!started) return fail(started.error());
  return api_server;
}

Result<void> LiveServer::open_mirrors(const LiveServerOptions& options) {
  for (const LiveServerOptions::Place& place : options.places) {
    mirrors_.emplace_back();
    if (place.data_dir.empty()) continue;
    auto mirror = platform::DiskMirror::open(place.data_dir, options.keep_waiting);
    if (!mirror) return fail(mirror.error());
    if (!place.wal_dir.empty()) {
      if (const auto led = (*mirror)->lead_log_to(place.wal_dir); !led) return led;
    }
    mirrors_.back() = std::move(*mirror);
  }
  return {};
}

Result<void> LiveServer::open_record(const LiveServerOptions& options) {
  if (options.record.empty()) return {};
  auto record = platform::AppendedFile::create_recording(options.record);
  if (!record) return fail(Errc::InvalidArgument, record.error().detail);
  record_ = std::make_unique<platform::AppendedFile>(*std::move(record));
  on_record_lost_ = options.on_record_lost;
  return {};
}

void LiveServer::fill_client_urls(sim::WorldConfig& config) const {
  if (config.places.size() < config.members) config.places.resize(config.members);
  for (std::uint32_t no = 1; no <= config.members; ++no) {
    std::string& url = config.places[no - 1].client_url;
    const bool is_secure = endpoints_.addresses_of(no).clients.front().is_secure;
    if (url.empty()) {
      url = (is_secure ? "https://" : "http://") + endpoints_.client_addresses()[no - 1];
    }
  }
}

Result<void> LiveServer::start(const LiveServerOptions& options) {
  sim::WorldConfig config = options.config;
  check(options.places.size() == config.members, "there is a place for each member");
  std::vector<MemberAddresses> addresses;
  addresses.reserve(options.places.size());
  for (const LiveServerOptions::Place& place : options.places) addresses.push_back(place.addresses);
  dispatcher_.exchange_tokens(options.token_key);
  on_snapshot_ = options.on_snapshot;
  const bool is_durable = std::ranges::any_of(
      options.places, [](const auto& place) { return !place.data_dir.empty(); });
  if (is_durable) dispatcher_.show_syncs(sync_pool_);
  endpoints_.mailbox().on_put([this] { endpoints_.wake(); });
  auto ready = endpoints_.listen(config, addresses, options.tls, options.grpc);
  if (ready && options.others) ready = listen_to_others(*options.others, config.version);
  if (ready) ready = open_mirrors(options);
  if (ready) ready = open_record(options);
  if (!ready) return ready;
  fill_client_urls(config);
  live_ = std::make_unique<LiveWorld>(config, options.recording);
  if (record_ != nullptr) live_->say_as_it_goes();
  if (const auto loaded = load_disks(options); !loaded) return loaded;
  live_->watch_steps([this](const sim::World& world) {
    dispatcher_.count_operations(world);
    mirror_disks(world);
    report_snapshots(world);
    send_to_remote_members(world);
  });
  // After --force-new-cluster the log still lists the other members, but they are not contacted.
  const bool waits = options.others && !options.force_new_cluster && !is_alone();
  const auto settled = waits ? wait_for_leader(*options.others) : live_->settle();
  if (!settled) return settled;
  if (options.defrag_bytes > 0) defragment_from(options.defrag_bytes);
  sync_disks();
  if (broken_) return fail(*broken_);
  began_ = std::chrono::steady_clock::now();
  began_at_ = live_->world().now();
  if (outside_ != nullptr && !waits) {
    outside_->open(live_->world(), options.others->urls, [this] { endpoints_.wake(); });
  }
  endpoints_.open();
  return {};
}

// Defragments the member at startup, before any client is accepted.
void LiveServer::defragment(std::uint32_t member) {
  has_defragmented_ = true;
  const RpcRequest request{.call_id = new_call_id(),
                           .caller = {.member = member, .peer = "the start"},
                           .request = rpc::MaintenanceRequest(rpc::DefragmentRequest())};
  submit_within_free_space(*live_, {request}, live_->world().now(), mirrors_);
  while (live_->take_responses().empty()) {
    const auto due = live_->world().next_due();
    check(due.has_value(), "the defragmentation finishes");
    (void)live_->run_until(*due);
  }
}

void LiveServer::defragment_from(std::uint64_t unused_bytes) {
  for (std::uint32_t no = 1; no <= live_->world().member_count(); ++no) {
    const backend::Backend& store = live_->world().member(no).running().backend;
    if (store.size() - store.size_in_use() >= unused_bytes) defragment(no);
  }
}

Result<void> LiveServer::load_disk(std::uint32_t no, bool goes_on_alone) {
  platform::DiskMirror& mirror = *mirrors_[no - 1];
  remove_defrag_leftovers(mirror.folder());
  auto disk = platform::read_data_dir(mirror.folder());
  if (!disk) return fail(disk.error());
  // from: etcd server/storage/util.go (AssertNoV2StoreContent); 3.7 doesn't look any more
  if (live_->world().config().version == server::Version::V3_6 &&
      datadir::holds_v2_content(*disk)) {
    return fail(Errc::Unmapped,
                "detected disallowed custom content in v2store for stage "
                "--v2-deprecation=write-only");
  }
  if (goes_on_alone) {
    const auto left =
        datadir::force_new_cluster(*disk, diagnose::directory_scan("", *disk).store.applied);
    if (!left) return fail(left.error());
    const platform::OwnedFolder data_dir(mirror.folder());
    auto written = platform::replace_own_data_dir(*disk, mirror.folder());
    if (!written) return written;
  }
  const auto installed = live_->act(sim::Install{.member = no, .archive = datadir::Archive(*disk)});
  if (installed) mirror.adopt(live_->world().member(no).disk());
  return installed;
}

Result<bool> LiveServer::has_files(std::uint32_t no, const LiveServerOptions& options) {
  const platform::DiskMirror* mirror = mirrors_[no - 1].get();
  if (mirror == nullptr) return false;
  const bool is_among_others =
      options.others && (options.others->joins || options.others->cluster.size() > 1);
  const auto log = replace_lost_log(*mirror, live_->world().member(no),
                                    mirrors_.size() == 1 && !is_among_others);
  if (!log) return fail(log.error());
  if (!log->recovery_message.empty()) lost_log_ = log->recovery_message;
  return mirror->has_member() && !log->is_new;
}

// A folder that holds a member's files becomes that member's disk. An empty one receives the new member's files.
Result<void> LiveServer::load_disks(const LiveServerOptions& options) {
  std::vector<std::uint32_t> loaded;
  for (std::size_t i = 0; i < mirrors_.size(); ++i) {
    const auto no = static_cast<std::uint32_t>(i + 1);
    const auto there = has_files(no, options);
    if (!there) return fail(there.error());
    if (!*there) continue;
    loaded.push_back(no);
    const auto done = load_disk(loaded.back(), options.force_new_cluster);
    if (!done) return done;
  }
  if (loaded.empty() && options.others) {
    const auto begun = begin_among(*options.others);
    if (!begun) return fail(begun.error());
    if (*begun) loaded.push_back(1);
  }
  // Request and lease IDs derive from the start time, so it must never repeat.
  if (loaded.size() == mirrors_.size()) {
    const auto waited = live_->act(sim::Wait{.until = since_2026()});
    if (!waited) return waited;
  }
  if (const auto started = start_members(loaded); !started) return started;
  mirror_disks(live_->world());
  sync_disks();
  return {};
}

Result<void> LiveServer::start_members(const std::vector<std::uint32_t>& members) {
  for (const std::uint32_t no : members) {
    const auto started = live_->act(sim::Restart{.member = no});
    if (!started) return started;
    const server::Member& member = live_->world().member(no);
    if (!member.up()) return fail(Errc::InvalidState, "panic: " + member.panic_text());
    if (const auto same = check_same_cluster(member); !same) return same;
  }
  return {};
}

void LiveServer::mirror_disks(const sim::World& world) {
  if (world.now() != written_at_) sync_disks();
  written_at_ = world.now();
  for (std::size_t i = 0; i < mirrors_.size() && !broken_; ++i) {
    if (mirrors_[i] == nullptr) continue;
    const auto no = static_cast<std::uint32_t>(i + 1);
    const auto done = mirrors_[i]->follow(world.member(no).disk(), sync_pool_);
    if (!done) broken_ = done.error();
  }
}

// Reports new snapshots, but not those that a member started with.
void LiveServer::report_snapshots(const sim::World& world) {
  if (!on_snapshot_) return;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    if (!member.up() || !member.running().snapshot.jobs.empty()) continue;
    const Index newest = member.running().snapshot_index;
    const auto [known, is_first] = snapshots_.try_emplace(no, newest);
    if (is_first || known->second == newest) continue;
    known->second = newest;
    on_snapshot_(newest);
  }
}

void LiveServer::sync_disks() {
  if (sync_pool_.empty() || broken_) return;
  if (const auto done = sync_pool_.finish(); !done) broken_ = done.error();
}

Nanos LiveServer::now() const {
  const auto passed = std::chrono::steady_clock::now() - began_;
  return began_at_ + std::chrono::duration_cast<std::chrono::nanoseconds>(passed).count();
}

// Returns how long the server may sleep before the world's next event is due.
Nanos LiveServer::timeout() const {
  if (dispatcher_.has_more()) return Nanos(0);
  const auto due = live_->next_due();
  if (!due) return kLongest;
  return std::clamp(Nanos(*due - now()), Nanos(0), kLongest);
}

// A member of a multi-process cluster ends its process when it stops.
Result<void> LiveServer::run() {
  const auto has_ended = [this] { return outside_ != nullptr && !live_->world().member(1).up(); };
  while (!stopping_ && !broken_ && !has_ended()) {
    handle(endpoints_.take(timeout()));
  }
  // A leader that shuts down transfers leadership first, so that the others need not wait for an election timeout.
  // from: etcd server/etcdserver/server.go (TryTransferLeadershipOnShutdown)
  if (outside_ != nullptr && stopping_ && leadership_transferee(live_->world()) != NodeId(0)) {
    const rpc::MoveLeaderRequest move{.target_id = leadership_transferee(live_->world())};
    live_->submit({RpcRequest{.call_id = new_call_id(),
                              .caller = {.member = 1, .peer = "the end"},
                              .request = rpc::MaintenanceRequest(move)}},
                  now());
    const auto until = std::chrono::steady_clock::now() + kHandOverTime;
    while (!broken_ && leadership_transferee(live_->world()) != NodeId(0) &&
           std::chrono::steady_clock::now() < until) {
      handle(endpoints_.take(std::min(timeout(), millis(10))));
    }
  }
  close_members();
  end_record();
  if (broken_) return fail(*broken_);
  if (has_ended()) return fail(Errc::Stopped, live_->world().member(1).panic_text());
  return {};
}

// Closes each member's WAL and backend, as etcd does on shutdown.
void LiveServer::close_members() {
  sync_disks();
  for (std::size_t i = 0; i < mirrors_.size() && !broken_; ++i) {
    const server::Member& member = live_->world().member(static_cast<std::uint32_t>(i + 1));
    if (mirrors_[i] == nullptr || !member.up()) continue;
    const auto disk = server::close(member, live_->world().config().settings);
    if (!disk) continue;
    if (const auto done = mirrors_[i]->follow(*disk, sync_pool_); !done) broken_ = done.error();
  }
  sync_disks();
}

void LiveServer::write_record() {
  if (record_ == nullptr) return;
  const auto done = record_->append(live_->take_recording());
  if (done) return;
  record_.reset();
  if (on_record_lost_) on_record_lost_(done.error());
}

void LiveServer::end_record() {
  write_record();
  if (record_ != nullptr) (void)record_->append(live_->output_tail());
}

void LiveServer::post(Task task) {
  tasks_.put(std::move(task));
  endpoints_.wake();
}

void LiveServer::run_tasks() {
  if (!tasks_.has_items()) return;
  live_->advance_to(now());
  for (const Task& task : tasks_.take(Nanos(0))) task(*live_);
}

std::size_t LiveServer::publish() {
  sync_disks();
  if (broken_) return 0;
  write_record();
  const std::vector<client::ExternalClientResponse> all = live_->take_responses();
  for (const client::ExternalClientResponse& response : all)
    dispatcher_.on_response(response, live_->world());
  dispatcher_.send_answers();
  return all.size();
}

// Clients see every crash and every loss of the leader, even one that is over by the last step.
void LiveServer::fast_forward(const sim::Timeline& ahead, Nanos idle) {
  for (std::size_t at = 1; at <= ahead.position() && !broken_ && !stopping_; ++at) {
    live_->retrace(ahead.action_before(at));
    if (live_->has_responses() || at == ahead.position()) (void)publish();
    dispatcher_.end_leaderless_streams(live_->world());
    endpoints_.follow(live_->world());
  }
  began_ = std::chrono::steady_clock::now();
  began_at_ = live_->world().now() + idle.value();
}

void LiveServer::handle(std::vector<Incoming> incoming) {
  run_tasks();
  receive_from_peers();
  const std::vector<RpcEvent> events =
      dispatcher_.dispatch(std::move(incoming), live_->world(), now());
  submit_within_free_space(*live_, events, now(), mirrors_);
  // New requests wait until all of this is done, but clients that already have their responses continue meanwhile.
  const Nanos until = now();
  bool has_more = true;
  while (has_more) {
    const bool is_done = live_->run_until(until, kResponseBatchSize);
    const std::size_t published = publish();
    if (broken_) return;
    has_more = !is_done && published >= kResponseBatchSize;
  }
  dispatcher_.end_leaderless_streams(live_->world());
  endpoints_.follow(live_->world());
}

void LiveServer::stop() {
  stopping_ = true;
  endpoints_.wake();
}

}  // namespace orrery::net
