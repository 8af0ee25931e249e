#include "cli/cluster_monitor.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <unistd.h>
#include <utility>

#include "base/text.h"
#include "cli/cluster_monitor_poll.h"
#include "cli/cluster_monitor_premises.h"
#include "cli/print.h"
#include "platform/files.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "serve/api/rpc_events.h"
#include "serve/client/grpc_client.h"
#include "serve/transport/acceptor.h"
#include "serve/transport/http_server.h"

namespace orrery::cli {

namespace {

constexpr Nanos kTimeout = seconds(5);

// One endpoint and the credentials used for it.
struct Asking {
  net::GrpcClient caller;
  std::string token;  // empty = unauthenticated
  bool is_connected = true;
};

// A member can also report by itself that it is unavailable.
template <class Response>
Result<Response> ask(Asking& asking, std::string_view method, BytesView request = {}) {
  constexpr int kUnavailable = 14;  // gRPC's
  const net::GrpcClient::Reply reply = asking.caller.ask(method, request, kTimeout, asking.token);
  asking.is_connected = reply.code != kUnavailable || reply.message.starts_with("etcdserver: ");
  if (reply.code != 0) return fail(Errc::Unavailable, reply.message);
  return rpc::decode<Response>(reply.bytes);
}

// Called every round, because tokens expire. Returns an empty string on success or if no login is needed.
std::string log_in(Asking& asking, const std::string& user) {
  asking.token.clear();
  if (user.empty()) return {};
  const std::size_t colon = std::min(user.find(':'), user.size());
  const rpc::AuthenticateRequest request{.name = user.substr(0, colon),
                                         .password = user.substr(std::min(colon + 1, user.size()))};
  const auto answer = ask<rpc::AuthenticateResponse>(asking, "/etcdserverpb.Auth/Authenticate",
                                                     rpc::encode(request));
  if (answer) asking.token = answer->token;
  const bool is_fine = answer || answer.error().detail == wire_text(Errc::AuthNotEnabled);
  return is_fine ? "" : answer.error().detail;
}

// Behind a load balancer, successive requests may reach different members.
void check_responder(MemberSample& sample, const rpc::ResponseHeader& header) {
  if (header.member_id == 0 || header.member_id == sample.member) return;
  sample.error = "several members respond at this endpoint";
}

void ask_members(Asking& asking, MemberSample& sample) {
  const auto list = ask<rpc::MemberListResponse>(asking, "/etcdserverpb.Cluster/MemberList");
  if (!list) return;
  for (const rpc::Member& one : list->members) {
    sample.members[one.id.value()] = {.name = one.name, .is_learner = one.is_learner};
  }
}

void ask_keys(Asking& asking, MemberSample& sample) {
  rpc::RangeRequest range;
  range.key = Blob(std::string_view("\0", 1));
  range.range_end = range.key;
  range.count_only = true;
  range.serializable = true;
  const auto found = ask<rpc::RangeResponse>(asking, "/etcdserverpb.KV/Range", rpc::encode(range));
  if (!found) {
    sample.error = found.error().detail;
    return;
  }
  sample.keys = found->count;
  sample.keys_revision = found->header.revision;
  check_responder(sample, found->header);
}

std::optional<std::uint64_t> ask_auth_revision(Asking& asking) {
  const auto auth = ask<rpc::AuthStatusResponse>(asking, "/etcdserverpb.Auth/AuthStatus");
  return auth ? std::optional(auth->auth_revision) : std::nullopt;
}

void ask_status(Asking& asking, MemberSample& sample) {
  const auto status = ask<rpc::StatusResponse>(asking, "/etcdserverpb.Maintenance/Status");
  if (!status) {
    sample.error = status.error().detail;
    return;
  }
  sample.version = status->version;
  sample.member = status->header.member_id;
  sample.leader = status->leader.value();
  sample.revision = status->header.revision;
  sample.applied = status->raft_applied_index;
  sample.cluster = status->header.cluster_id;
  sample.errors = status->errors;
  ask_members(asking, sample);
  ask_keys(asking, sample);
  sample.auth_revision = ask_auth_revision(asking);
}

Result<rpc::HashKVResponse> hash_at(Asking& asking, std::int64_t revision) {
  rpc::HashKVRequest request;
  request.revision = revision;
  return ask<rpc::HashKVResponse>(asking, "/etcdserverpb.Maintenance/HashKV", rpc::encode(request));
}

void ask_hash(Asking& asking, MemberSample& sample, std::int64_t revision) {
  auto hash = hash_at(asking, revision);
  // Up to 3.5.5 there is no hash at exactly the compaction revision, unless it is the latest and there are no writes.
  if (!hash && hash.error().detail == wire_text(Errc::Compacted) && revision == sample.revision) {
    hash = hash_at(asking, 0);
    if (hash && hash->header.revision != revision) return;
  }
  if (!hash) {
    sample.error = hash.error().detail;
    return;
  }
  sample.hash = hash->hash;
  sample.compacted = hash->compact_revision;
  sample.hash_revision = revision;
  check_responder(sample, hash->header);
}

// Members with the same applied index must have the same revision, or they applied the entries differently. A hash at
// the lower revision would miss that. A member may advance between two requests, so both are queried twice.
void check_applied(std::vector<Asking>& callers, MonitorPoll& round) {
  const auto again = [&](std::size_t i) {
    const auto status = ask<rpc::StatusResponse>(callers[i], "/etcdserverpb.Maintenance/Status");
    const MemberSample& one = round.samples[i];
    return status && status->raft_applied_index == one.applied &&
           status->header.revision == one.revision;
  };
  for (std::size_t i = 0; i < round.samples.size(); ++i) {
    for (std::size_t j = 0; j < i; ++j) {
      const MemberSample& a = round.samples[j];
      const MemberSample& b = round.samples[i];
      const bool is_known = a.error.empty() && b.error.empty() && a.applied != 0;
      if (!is_known || a.applied != b.applied || a.revision == b.revision) continue;
      if (!again(j) || !again(i)) continue;
      round.diverged = true;
      round.alerts.push_back(
          text("{} and {} DIFFER: both have applied entries up to {}, and are "
               "at revisions {} and {}",
               a.endpoint, b.endpoint, a.applied, a.revision, b.revision));
    }
  }
}

// These requests go through the log, so a later one never returns a lower auth revision, on any member. If the
// revisions differ, the first member is queried again.
void check_auth_revisions(std::vector<Asking>& callers, MonitorPoll& round) {
  std::vector<std::size_t> reporting;
  for (std::size_t i = 0; i < callers.size(); ++i) {
    if (round.samples[i].auth_revision) reporting.push_back(i);
  }
  if (reporting.empty()) return;
  const auto revision_of = [&](std::size_t i) { return round.samples[i].auth_revision; };
  const auto is_first = [&](std::size_t i) {
    return revision_of(i) == revision_of(reporting.front());
  };
  if (std::ranges::all_of(reporting, is_first)) return;
  reporting.push_back(reporting.front());
  for (std::size_t i = 1; i < reporting.size(); ++i) {
    const bool is_again = i + 1 == reporting.size();
    const auto earlier = revision_of(reporting[i - 1]);
    const auto later =
        is_again ? ask_auth_revision(callers[reporting[i]]) : revision_of(reporting[i]);
    if (!later || *later >= *earlier) continue;
    round.diverged = true;
    round.alerts.push_back(text("{} and {} DIFFER in their auth revisions: {} and {}",
                                round.samples[reporting[i - 1]].endpoint,
                                round.samples[reporting[i]].endpoint, *earlier, *later));
  }
}

// A hash at a lagging member's revision says nothing about later ones, so the members that have reached `due` are also
// compared among themselves.
void check_members_ahead(std::vector<Asking>& callers, std::int64_t due, MonitorPoll& round) {
  std::vector<std::size_t> ahead;
  std::int64_t lowest = INT64_MAX;
  for (std::size_t i = 0; i < callers.size(); ++i) {
    if (round.samples[i].revision < due) continue;
    ahead.push_back(i);
    lowest = std::min(lowest, round.samples[i].revision);
  }
  if (round.diverged || ahead.size() < 2) return;
  MonitorPoll among;
  for (const std::size_t i : ahead) {
    MemberSample sample = round.samples[i];
    if (sample.hash_revision == lowest) return;
    sample.error.clear();
    sample.hash_revision = 0;
    ask_hash(callers[i], sample, lowest);
    if (sample.error.empty()) among.samples.push_back(std::move(sample));
  }
  compare_all(among);
  round.diverged = among.diverged;
  round.alerts.insert(round.alerts.end(), among.alerts.begin(), among.alerts.end());
}

// A member answers the other requests from its own state, and may still name a leader that has lost its quorum. Like
// `etcdctl endpoint health`, this sends a linearizable read, which learners do not serve.
void check_service(std::vector<Asking>& callers, MonitorPoll& round) {
  rpc::RangeRequest range;
  range.key = Blob(std::string_view("health"));
  for (std::size_t i = 0; i < callers.size(); ++i) {
    const MemberSample& one = round.samples[i];
    const bool is_learner =
        one.members.contains(one.member) && one.members.at(one.member).is_learner;
    if (!one.error.empty() || one.leader == 0 || is_learner) continue;
    const auto read =
        ask<rpc::RangeResponse>(callers[i], "/etcdserverpb.KV/Range", rpc::encode(range));
    if (read) continue;
    round.doubts.push_back(
        text("{} cannot serve a linearizable read ({})", one.endpoint, read.error().detail));
  }
}

MonitorPoll ask_round(std::vector<Asking>& callers, const MonitorOptions& options,
                      const MonitorPoll& last) {
  MonitorPoll round;
  std::int64_t lowest = 0;
  for (std::size_t i = 0; i < callers.size(); ++i) {
    MemberSample sample;
    sample.endpoint = options.endpoints[i];
    if (i < last.samples.size()) sample.late_rounds = last.samples[i].late_rounds;
    sample.error = log_in(callers[i], options.user);
    if (sample.error.empty()) ask_status(callers[i], sample);
    const bool counts = sample.error.empty();
    if (counts && (lowest == 0 || sample.revision < lowest)) lowest = sample.revision;
    round.samples.push_back(std::move(sample));
  }
  for (std::size_t i = 0; i < callers.size(); ++i) {
    if (round.samples[i].error.empty()) ask_hash(callers[i], round.samples[i], lowest);
    round.samples[i].is_connected = callers[i].is_connected;
  }
  check_poll(round, options);
  check_applied(callers, round);
  check_auth_revisions(callers, round);
  // In a busy cluster the members are never at the same revision, but each soon passes any earlier one.
  if (!last.samples.empty()) check_members_ahead(callers, highest_revision(last), round);
  check_progress(round, last.samples.empty() ? round : last, options.tolerance);
  check_premises(round, last);
  check_service(callers, round);
  count_compared(round);
  return round;
}

// Serves /metrics between rounds.
class MetricsPort {
 public:
  explicit MetricsPort(std::unique_ptr<net::Acceptor> acceptor)
      : http_(1, mailbox_), acceptor_(std::move(acceptor)) {
    acceptor_->start(http_.handlers());
  }

  std::uint16_t port() const { return acceptor_->port(); }

  // Answers requests until the time is up.
  void serve(const MonitorPoll& round, Nanos time) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::nanoseconds(time.value());
    while (std::chrono::steady_clock::now() < end) {
      const auto left = end - std::chrono::steady_clock::now();
      const auto nanos = std::chrono::duration_cast<std::chrono::nanoseconds>(left).count();
      for (const net::Incoming& item : mailbox_.take(Nanos(std::max<std::int64_t>(nanos, 0)))) {
        const auto* request = get_if<net::HttpRequest>(&item);
        if (request == nullptr) continue;
        net::HttpResponse response = net::not_found_page();
        if (request->path == "/metrics") {
          response = {.status = 200,
                      .type = "text/plain; version=0.0.4; charset=utf-8",
                      .body = metrics_of(round)};
        }
        http_.deliver(request->call_id, response);
      }
    }
  }

 private:
  net::Mailbox<net::Incoming> mailbox_;
  net::HttpServer http_;
  std::unique_ptr<net::Acceptor> acceptor_;
};

// Returns nothing for plaintext, which is used unless an endpoint says https://.
Result<std::optional<net::ClientTls>> tls_of(const MonitorOptions& options) {
  std::optional<net::ClientTls> out;
  for (const auto& [file, field] : {std::pair(&options.cacert, &net::ClientTls::authorities),
                                    std::pair(&options.cert, &net::ClientTls::certificate),
                                    std::pair(&options.key, &net::ClientTls::key)}) {
    if (file->empty()) continue;
    auto bytes = platform::read_file(*file);
    if (!bytes) return fail(bytes.error());
    if (!out) out.emplace();
    (*out).*field = std::move(*bytes);
  }
  return out;
}

// Members apply entries and compact at slightly different times, so they may be comparable a moment later.
MonitorPoll ask_until_comparable(std::vector<Asking>& callers, const MonitorOptions& options) {
  constexpr int kTries = 4;
  constexpr useconds_t kPause = 300'000;
  MonitorPoll out;
  for (int i = 0; i < kTries; ++i) {
    if (i > 0) ::usleep(kPause);
    out = ask_round(callers, options, out);
    const bool has_answers =
        std::ranges::all_of(out.samples, [](const MemberSample& one) { return one.error.empty(); });
    // Only a second round confirms a lag or a difference between member lists.
    const bool is_final = !has_answers && (i > 0 || out.doubts.empty());
    if (out.diverged || (is_whole(out) && out.lagging.empty()) || is_final) break;
  }
  return out;
}

// A doubt that does not last is not worth an alert.
void alert_lasting(const std::vector<std::string>& doubts,
                   const std::vector<std::string>& earlier) {
  for (const std::string& doubt : doubts) {
    if (std::ranges::count(earlier, doubt) > 0) err(text("alert: {}\n", doubt));
  }
}

}  // namespace

int monitor(const MonitorOptions& options) {
  const auto tls = tls_of(options);
  if (!tls) return stopped(tls.error());
  std::vector<Asking> callers;
  callers.reserve(options.endpoints.size());
  for (const std::string& endpoint : options.endpoints) {
    callers.push_back({.caller = net::GrpcClient(endpoint, *tls), .token = {}});
  }
  std::optional<MetricsPort> metrics;
  if (options.metrics_port && !options.once) {
    auto opened = net::Acceptor::listen("127.0.0.1", *options.metrics_port);
    if (!opened) return stopped(opened.error());
    metrics.emplace(std::move(*opened));
    err(text("orrery: http://127.0.0.1:{}/metrics\n", metrics->port()));
  }
  MonitorPoll round;
  std::vector<std::string> earlier_doubts;
  for (;;) {
    round =
        options.once ? ask_until_comparable(callers, options) : ask_round(callers, options, round);
    out(table_of(round));
    for (const std::string& alert : round.alerts) err(text("alert: {}\n", alert));
    if (options.once) {
      err(verdict_of(round));
      return status_of_round(round);
    }
    alert_lasting(round.doubts, earlier_doubts);
    earlier_doubts = round.doubts;
    if (metrics) {
      metrics->serve(round, seconds(options.every_seconds));
    } else {
      ::sleep(static_cast<unsigned>(options.every_seconds));
    }
  }
}

}  // namespace orrery::cli
