// Implements the parts of LiveServer that deal with members in other processes.
// from: etcd server/etcdserver/bootstrap.go (bootstrapNewClusterNoWAL, bootstrapExistingClusterNoWAL)
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "datadir/disk_archive.h"
#include "datadir/joining_member.h"
#include "serve/server/live_server.h"

namespace orrery::net {

namespace {

constexpr auto kBootstrapCheckTimeout =
    std::chrono::milliseconds(1'000);  // for each member that may be there
constexpr auto kJoinTimeout = std::chrono::seconds(10);

std::vector<std::string> urls_of_others(const LiveServerOptions::Others& others) {
  std::vector<std::string> out;
  for (const auto& [name, urls] : others.cluster) {
    if (name != others.name) out.insert(out.end(), urls.begin(), urls.end());
  }
  std::ranges::sort(out);
  return out;
}

}  // namespace

// A single-member cluster can run without a peer listener, since another process may hold the default peer address.
Result<void> LiveServer::listen_to_others(const LiveServerOptions::Others& others,
                                          server::Version version) {
  auto tls = PeerTls::open(others.tls);
  if (!tls) return fail(tls.error());
  auto outside = RemoteMembers::listen(others.listen, std::move(*tls), others.on_error);
  if (!outside) {
    if (others.cluster.size() > 1) return fail(outside.error());
    why_alone_ = outside.error().detail;
    return {};
  }
  outside_ = std::move(*outside);
  dispatcher_.show_others([this] { return outside_->figures(); });
  if (version >= server::Version::V3_6) return {};
  return outside_->let_in_callers(
      [this](int descriptor) { endpoints_.grpc().adopt(descriptor, 1); }, others.tls.own);
}

Result<void> LiveServer::join_cluster(const LiveServerOptions::Others& others) {
  const auto view = ask_for_cluster(urls_of_others(others), outside_->tls(), kJoinTimeout);
  if (!view) return fail(view.error());
  const auto self = find_self(*view, others.cluster, others.name);
  if (!self) return fail(self.error());
  const auto disk = datadir::joining_member_disk(self->id, view->cluster);
  if (!disk) return fail(disk.error());
  return live_->act(sim::Install{.member = 1, .archive = datadir::Archive(*disk)});
}

// A member that its peers already know must not bootstrap again, because it could vote twice in one term.
Result<bool> LiveServer::begin_among(const LiveServerOptions::Others& others) {
  if (others.cluster.size() <= 1) return false;
  if (others.joins) {
    if (const auto joined = join_cluster(others); !joined) return fail(joined.error());
    return true;
  }
  const NodeId self = live_->world().member(1).id();
  if (const auto view =
          ask_for_cluster(urls_of_others(others), outside_->tls(), kBootstrapCheckTimeout)) {
    const auto known = std::ranges::find(view->members, self, &rpc::Member::id);
    if (known != view->members.end() && !known->client_urls.empty()) {
      return fail(Errc::Unavailable,
                  text("member {:x} has already been bootstrapped", self.value()));
    }
  }
  // Its clock starts from the host's time, like those of the other members.
  const auto stopped = live_->act(sim::Crash{.member = 1, .survivors = {}});
  return stopped ? Result<bool>(true) : fail(stopped.error());
}

bool LiveServer::is_alone() const {
  const server::Member& member = live_->world().member(1);
  const auto& members = member.running().membership.members();
  return member.plan().peers.size() == 1 && members.size() == 1 && members.contains(member.id());
}

// Waits in real time, because the peers run on their own clocks.
Result<void> LiveServer::wait_for_leader(const LiveServerOptions::Others& others) {
  began_ = std::chrono::steady_clock::now();
  began_at_ = live_->world().now();
  if (outside_ == nullptr) return fail(Errc::Unavailable, why_alone_);
  if (others.listen.empty()) {
    return fail(Errc::InvalidArgument,
                "the other members cannot reach this member, because it is not allowed to listen "
                "on any address in --listen-peer-urls");
  }
  outside_->open(live_->world(), others.urls, [this] { endpoints_.wake(); });
  endpoints_.open_for_health();
  const auto time_limit = std::chrono::duration_cast<std::chrono::seconds>(
      std::chrono::nanoseconds(live_->world().config().settings.calls.request_timeout.value()));
  bool has_warned = false;
  while (!live_->is_settled()) {
    if (others.keep_waiting && !others.keep_waiting()) return fail(Errc::Budget, "no leader yet");
    if (!has_warned && std::chrono::steady_clock::now() - began_ >= time_limit) {
      has_warned = true;
      const auto& self = live_->world().member(1).plan().peers.front();
      if (others.on_error) {
        others.on_error(unpublished(self.id, self.name, self.client_urls(), time_limit));
      }
    }
    handle(endpoints_.take(std::min(timeout(), millis(100))));
    const server::Member& member = live_->world().member(1);
    if (!member.up()) return fail(Errc::Stopped, member.panic_text());
    if (broken_) return fail(*broken_);
  }
  return {};
}

void LiveServer::receive_from_peers() {
  if (outside_ == nullptr) return;
  outside_->follow(live_->world());
  for (sim::Arrive& one : outside_->take(live_->world())) {
    live_->advance_to(now());
    (void)live_->act(std::move(one));
  }
}

// Peers must not learn anything that a crash could undo, so whatever the world synced before sending is synced to the
// host first.
void LiveServer::send_to_remote_members(const sim::World& world) {
  if (outside_ == nullptr || world.elsewhere().outgoing.empty()) return;
  sync_disks();
  if (broken_) return;
  write_record();
  outside_->send(world);
}

}  // namespace orrery::net
