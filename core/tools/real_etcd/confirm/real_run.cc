#include "real_etcd/confirm/real_run.h"

#include <algorithm>
#include <chrono>
#include <deque>
#include <set>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "platform/interrupt.h"
#include "platform/user_directories.h"
#include "real_etcd/confirm/cluster_pacer.h"
#include "real_etcd/confirm/processes.h"
#include "real_etcd/confirm/real_calls.h"
#include "real_etcd/confirm/real_snapshots.h"
#include "real_etcd/confirm/real_terms.h"
#include "real_etcd/confirm/response_lines.h"
#include "real_etcd/confirm/setup_check.h"
#include "real_etcd/mirror/nested_message.h"
#include "script/language/expression/evaluate.h"
#include "server/membership/membership.h"

namespace orrery::real_etcd {
namespace {

using Verdict = RunResult::Verdict;

// Longer than etcd's periodic work (backend commits, syncing watchers), which runs every 100 ms.
constexpr Nanos kShortestWait = millis(250);
// Before evidence is read, so that an event that is merely late does not count as lost.
constexpr Nanos kQuietTime = millis(500);
constexpr Nanos kCatchUpLimit = seconds(10);
// etcd refuses to change the membership until its members have been connected for this long.
constexpr Nanos kHealthInterval = seconds(5);
constexpr Nanos kExitLimit = seconds(3);
constexpr Nanos kStartLimit = seconds(30);

bool makes_writes_fail(const real::Step& step) {
  const auto* fault = get_if<real::InjectFault>(&step.what);
  return fault != nullptr && fault->kind == real::InjectFault::Kind::FailWrites;
}

bool is_background_request(const real::Step& step) {
  const auto* request = get_if<real::SendRequest>(&step.what);
  return request != nullptr && request->is_background;
}

bool may_be_fault(const real::Step& step) {
  return holds_alternative<real::SetLinks>(step.what) ||
         holds_alternative<real::InjectFault>(step.what) ||
         holds_alternative<real::CrashMember>(step.what) ||
         holds_alternative<real::StartMember>(step.what);
}

// The simulated members of a new cluster count as long connected.
bool changes_members_early(const real::Step& step) {
  const auto* request = get_if<real::SendRequest>(&step.what);
  if (request == nullptr || !request->model_response || step.model_time >= kHealthInterval)
    return false;
  const auto* change = get_if<rpc::ClusterRequest>(&request->command.request);
  return get_if<rpc::MemberAddRequest>(change) != nullptr ||
         get_if<rpc::MemberRemoveRequest>(change) != nullptr;
}

std::set<std::uint32_t> clients_cut_off_in(const ConfirmPlan& plan) {
  std::set<std::uint32_t> clients;
  for (const real::Step& step : plan.steps) {
    const auto* links = get_if<real::SetLinks>(&step.what);
    if (links == nullptr) continue;
    for (const auto& [link, kind] : links->faults.from_clients) clients.insert(link.first);
    for (const auto& [link, kind] : links->faults.to_clients) clients.insert(link.second);
  }
  return clients;
}

class RealRun {
 public:
  RealRun(const ConfirmPlan& plan, std::vector<MemberCommand> commands, std::string folder,
          PortRange ports)
      : plan_(plan), commands_(std::move(commands)), folder_(std::move(folder)), ports_(ports) {}
  RealRun(const RealRun&) = delete;
  RealRun& operator=(const RealRun&) = delete;

  // Ending the members first also ends the calls that are still waiting for them.
  ~RealRun() {
    for (const auto& [no, member] : members_) {
      member->set_verify("");
      member->kill();
    }
    links_.set({});
  }

  RunResult run() {
    const Result<void> played = play();
    if (platform::Interrupt::came()) return {.verdict = Verdict::None, .reason = "interrupted"};
    if (result_.verdict == Verdict::Unmapped) return result_;
    collect_failures();
    if (!played) return without_verdict(played.error().detail);
    const SetupCheck setup = check_setup(plan_, result_.seen, first_exit_);
    if (!setup.failure.empty()) failed_setup_ = setup.failure;
    if (!setup.deviation.empty()) deviation_ = setup.deviation;
    constexpr std::string_view kNotReached = "real etcd did not reach the script's situation: {}";
    if (!failed_setup_.empty()) return without_verdict(text(kNotReached, failed_setup_));
    // A deviation may be the bug, but it may also have kept the script from triggering the bug.
    if (!result_.reason.empty() && !deviation_.empty())
      return without_verdict(text(kNotReached, deviation_));
    result_.verdict = result_.reason.empty() ? Verdict::Reproduced : Verdict::NotReproduced;
    return result_;
  }

 private:
  // The last grant or renewal of a lease.
  struct Renewal {
    std::int64_t ttl = 0;  // units: seconds
    Nanos model_time;
    std::chrono::steady_clock::time_point time;
  };

  Result<void> play() {
    for (const real::Step& step : plan_.steps) {
      step_ = &step;
      const Nanos began = steady_time();
      auto done = visit([&](const auto& what) { return perform(what); }, step.what);
      head_start_ = Nanos(is_background_request(step) ? steady_time() - began : 0);
      if (done) done = check_lease_timing();
      if (platform::Interrupt::came() || result_.verdict == Verdict::Unmapped) return {};
      if (!done) {
        compare_responses_so_far();
        return fail(done.error().code, at_this_step(done.error().detail));
      }
      watches_.receive();
      note_first_exit();
      has_had_fault_ = has_had_fault_ || may_be_fault(step) || first_exit_ != SIZE_MAX;
    }
    wait_for(kQuietTime);
    return compare_observations();
  }

  void note_first_exit() {
    const bool has_exited = std::ranges::any_of(members_, [](const auto& one) {
      return !one.second->is_up() && !one.second->exits().empty();
    });
    if (has_exited)
      first_exit_ = std::min(first_exit_, static_cast<std::size_t>(step_ - plan_.steps.data()));
  }

  void collect_failures() {
    const auto add = [&](const std::string& failure) {
      if (std::ranges::count(result_.failures, failure) == 0) result_.failures.push_back(failure);
    };
    for (const auto& [no, one] : members_) {
      (void)one->status();  // which notices that the process has ended
      for (const RealMember::Exit& exit : one->exits()) {
        add(text("n{} {}{}{}", no, exit.is_panic ? "panicked" : "exited",
                 exit.last_words.empty() ? "" : ": ", with_escapes(exit.last_words)));
        if (is_start_up_problem(exit.last_words)) failed_setup_ = result_.failures.back();
      }
      for (const std::string& assertion : one->failed_assertions()) {
        if (std::ranges::count(one->exits(), assertion, &RealMember::Exit::last_words) == 0)
          add(text("n{} left files that fail etcd's check: {}", no, with_escapes(assertion)));
      }
    }
  }

  RunResult without_verdict(const std::string& reason) {
    result_.reason = reason;
    return result_;
  }

  std::string at_this_step(std::string_view message) const {
    if (step_->line == 0) return text("after the script, {}", message);
    return text("line {}, `{}`: {}", step_->line, step_->text, message);
  }

  void add_difference(std::string_view message) {
    result_.differences.push_back(at_this_step(message));
  }

  // A difference after which the run can reproduce the bug, but not rule it out.
  void add_deviation(std::string_view message) {
    add_difference(message);
    if (deviation_.empty()) deviation_ = result_.differences.back();
  }

  bool wait_until(Nanos limit, const std::function<bool()>& condition) {
    return poll_until(limit, [&] {
      watches_.receive();
      return condition();
    });
  }

  void wait_for(Nanos time) {
    (void)wait_until(time, [] { return false; });
  }

  // -- members

  Result<RealMember*> member(std::uint32_t no) {
    if (!members_.contains(no)) {
      auto created = RealMember::create(no, folder_, links_, ports_);
      if (!created) return fail(created.error());
      if (std::ranges::any_of(plan_.steps, makes_writes_fail)) (*created)->pipe_log();
      (*created)->set_verify(verify_setting(plan_));
      for (const std::uint32_t client : clients_cut_off_in(plan_)) {
        const auto added = (*created)->add_client_proxy(client, links_, ports_);
        if (!added) return fail(added.error());
      }
      client_.connect(no, (*created)->endpoint());
      members_[no] = std::move(*created);
    }
    return members_.at(no).get();
  }

  Result<void> start(std::uint32_t no, const std::vector<std::string>& peers, bool joins,
                     std::size_t command) {
    std::vector<std::string> argv = commands_.at(command).argv;
    argv.push_back("--initial-cluster=" + joined(peers, ","));
    if (joins) argv.emplace_back("--initial-cluster-state=existing");
    client_.connect(no, members_.at(no)->endpoint());
    return members_.at(no)->start(std::move(argv));
  }

  // gRPC would back off for a second after a refused connection, so the port is tried first.
  Result<void> wait_until_listening(std::uint32_t no) {
    RealMember& started = *members_.at(no);
    if (poll_until(kStartLimit, [&] { return !started.is_up() || started.is_listening(); }))
      return {};
    return fail(Errc::Unavailable,
                text("the etcd process for n{} did not open its client port in time", no));
  }

  void check_failpoints() {
    failpoints_ = members_.at(1)->failpoints();
    for (const auto& [name, line] : plan_.failpoints) {
      if (failpoints_.contains(name)) continue;
      result_ = {
          .verdict = Verdict::Unmapped,
          .reason = text("line {} needs the failpoint {}, which this etcd binary does not have",
                         line, name)};
    }
  }

  // With a small --snapshot-count, a member that starts late gets a snapshot. Its sender then does not compact its log
  // for 30 s (etcd's releaseDelayAfterSnapshot), so a member that the script leaves behind would need no snapshot.
  void outwait_first_snapshot() {
    const bool was_sent = std::ranges::any_of(members_, [](const auto& one) {
      return one.second->log().has_line("sending merged snapshot");
    });
    if (was_sent) wait_for(seconds(31));
  }

  Result<void> perform(const real::StartCluster& step) {
    const auto count = static_cast<std::uint32_t>(step.model_ids.size());
    for (std::uint32_t no = 1; no <= count; ++no) {
      const auto created = member(no);
      if (!created) return fail(created.error());
      first_peers_.push_back(text("n{}={}", no, (*created)->peer_url()));
    }
    Result<void> done;
    for (std::uint32_t no = 1; done && no <= count; ++no)
      done = start(no, first_peers_, false, step.starts[no - 1]);
    for (std::uint32_t no = 1; done && no <= count; ++no) done = wait_until_listening(no);
    for (std::uint32_t no = 1; done && no <= count; ++no) {
      Result<rpc::StatusResponse> status = fail(Errc::Unavailable, "interrupted");
      (void)poll_until(kStartLimit, [&] {
        status = terms_.status_of(no);
        return status.has_value() || !members_.at(no)->is_up();
      });
      if (!status) return fail(status.error());
      client_.pair_member(step.model_ids[no - 1], status->header.member_id);
    }
    if (done) check_failpoints();
    if (done) outwait_first_snapshot();
    if (done && count > 1 && std::ranges::any_of(plan_.steps, changes_members_early))
      wait_for(kHealthInterval + kQuietTime.value());
    return done;
  }

  // The --initial-cluster of a joining member, from the first member whose list is current. An operator names the
  // joining member even if no list does, and all members if none answers.
  std::vector<std::string> current_peers(std::uint32_t joining) {
    std::vector<std::string> peers;
    for (const auto& [member_number, unused] : members_) {
      if (stale_.contains(member_number)) continue;
      const auto list = terms_.ask<rpc::MemberListResponse>(
          member_number, rpc::ClusterRequest(rpc::MemberListRequest{}));
      if (!list) continue;
      for (const auto& [no, one] : members_) {
        const std::vector<std::string> urls{one->peer_url()};
        if (no != joining && std::ranges::count(list->members, urls, &rpc::Member::peer_urls) == 0)
          continue;
        peers.push_back(text("n{}={}", no, one->peer_url()));
      }
      return peers;
    }
    for (const auto& [no, one] : members_) peers.push_back(text("n{}={}", no, one->peer_url()));
    return peers;
  }

  Result<void> perform(const real::StartMember& step) {
    const auto started = member(step.member);
    if (!started) return fail(started.error());
    (*started)->kill();
    if (step.joins) (*started)->erase_data();
    // A member that has a WAL ignores the list.
    const auto peers = step.joins ? current_peers(step.member) : first_peers_;
    auto done = start(step.member, peers, step.joins, step.start);
    if (done) done = wait_until_listening(step.member);
    if (!done) return done;
    (void)poll_until(step.can_serve ? kStartLimit : seconds(5), [&] {
      const auto status = terms_.status_of(step.member);
      // A restored member has a new ID.
      if (status) client_.pair_member(step.model_id, status->header.member_id);
      return status.has_value() || !(*started)->is_up();
    });
    return {};
  }

  std::string snapshot_file(std::size_t number) const {
    return text("{}/snapshot-{}.db", folder_, number);
  }

  Result<void> perform(const real::SaveSnapshot& step) {
    const auto call =
        client_.open_stream(step.member, step.login, "/etcdserverpb.Maintenance/Snapshot");
    if (call.stream == nullptr) return fail(Errc::Unavailable, observation_text(call.refusal));
    return save_real_snapshot(*call.stream, snapshot_file(step.file));
  }

  Result<void> perform(const real::RestoreMember& step) {
    std::vector<std::string> peers;
    peers.reserve(step.cluster.size());
    for (const std::uint32_t no : step.cluster) {
      peers.push_back(text("n{}={}", no, members_.at(no)->peer_url()));
    }
    std::vector<std::string> argv{commands_.at(step.start).restore_tool, "snapshot", "restore",
                                  snapshot_file(step.file),
                                  "--initial-cluster=" + joined(peers, ",")};
    argv.insert(argv.end(), step.flags.begin(), step.flags.end());
    return restore_real_member(*members_.at(step.member), text("n{}", step.member), argv, folder_);
  }

  // -- faults

  Result<void> perform(const real::SetLinks& step) {
    links_.set(step.faults);
    stale_ = step.faults.stale;
    // The streams of a link that begins to lose messages are dialed again, which etcd does every 100 ms.
    if (!step.faults.degraded.empty()) wait_for(kShortestWait);
    return {};
  }

  Result<void> perform(const real::UseGate& step) {
    if (step.is_optional && !failpoints_.contains(step.failpoint)) {
      if (step.action != real::UseGate::Action::Close) return {};
      add_difference(
          text("this etcd binary lacks the failpoint {}, so the crash may keep writes "
               "that the simulator loses",
               step.failpoint));
      return {};
    }
    const auto held = member(step.member);
    if (!held) return fail(held.error());
    if (step.action == real::UseGate::Action::Pass) return (*held)->pass_gate(step.failpoint);
    const bool closes = step.action == real::UseGate::Action::Close;
    auto done = (*held)->set_gate(step.failpoint, closes);
    if (closes) wait_for(millis(100));  // for the goroutine to finish what it had begun
    return done;
  }

  Result<void> perform(const real::InjectFault& step) {
    RealMember& target = *members_.at(step.member);
    // etcd would wait for this idle connection to close.
    if (step.kind == real::InjectFault::Kind::Stop) client_.connect(step.member, target.endpoint());
    return inject_fault(target, step);
  }

  Result<void> perform(const real::ArmCrash& step) {
    return members_.at(step.member)->set_term(step.failpoint, "panic", false);
  }

  Result<void> perform(const real::CrashMember& step) {
    RealMember& crashing = *members_.at(step.member);
    if (!step.failpoint.empty() && !wait_until(kStartLimit, [&] { return !crashing.is_up(); })) {
      return fail(Errc::Unavailable,
                  "the etcd member did not reach the gofail failpoint at which it should crash");
    }
    crashing.kill();
    return {};
  }

  // -- clients

  RealClient client_of(const real::ClientRoute& route, const client::Login& login) const {
    const std::uint32_t client = route.client;
    MirroredCluster cluster = client_;
    std::vector<RealEndpoint> endpoints;
    for (const std::uint32_t no : route.endpoints) {
      if (members_.contains(no)) endpoints.push_back({no, members_.at(no)->port_for(client)});
    }
    for (const auto& [no, one] : members_) {
      if (one->port_for(client) != one->port_for(0))
        cluster.connect(no, text("127.0.0.1:{}", one->port_for(client)));
    }
    return {std::move(cluster), RealEndpoints(endpoints, route.habits, has_had_fault_), login};
  }

  // Takes over what a call has learned, such as the ID of a new member, but not its way through a proxy.
  void learn_from(RealClient& sender, std::uint32_t client) {
    client_ = sender.cluster();
    client_.set_time_limit(kCatchUpLimit);
    for (const auto& [no, one] : members_) {
      if (one->port_for(client) != one->port_for(0)) client_.connect(no, one->endpoint());
    }
  }

  // Replaces the model's peer URLs with those of the proxies.
  Result<void> translate_urls(rpc::Request& request) {
    std::vector<std::string>* urls = nullptr;
    if (auto* add = nested_message<rpc::ClusterRequest, rpc::MemberAddRequest>(&request)) {
      urls = &add->peer_urls;
    }
    if (auto* update = nested_message<rpc::ClusterRequest, rpc::MemberUpdateRequest>(&request)) {
      urls = &update->peer_urls;
    }
    if (urls == nullptr) return {};
    for (std::string& url : *urls) {
      const auto named = member(server::number_of_url(url));
      if (!named) return fail(named.error());
      url = (*named)->peer_url();
    }
    return {};
  }

  // On a slow machine a lease may expire although the script renews it in time, which would look like a bug.
  Result<void> check_lease_timing() const {
    // A request that hangs takes its time in the model too.
    const Nanos now = (step_ == &plan_.steps.back() ? step_ : step_ + 1)->model_time;
    for (const auto& [id, lease] : leases_) {
      const std::chrono::seconds ttl(lease.ttl);
      const std::chrono::nanoseconds in_model(now.value() - lease.model_time.value());
      if (std::chrono::floor<std::chrono::seconds>(in_model) >= ttl ||
          std::chrono::floor<std::chrono::seconds>(std::chrono::steady_clock::now() - lease.time) <
              ttl) {
        continue;
      }
      return fail(Errc::Unavailable,
                  text("real etcd ran so slowly that a lease with a TTL of {} s may have expired "
                       "earlier than in the simulator; try a longer TTL, fewer --jobs, or `&` "
                       "after repeated grants",
                       lease.ttl));
    }
    return {};
  }

  void note_lease(const real::SendRequest& step) {
    const auto* response =
        step.model_response ? get_if<rpc::LeaseResponse>(&*step.model_response) : nullptr;
    if (response == nullptr) return;
    const auto note = [&](const auto* renewed) {
      if (renewed == nullptr) return;
      leases_[renewed->id.value()] = {renewed->ttl, step_->model_time,
                                      std::chrono::steady_clock::now()};
    };
    note(get_if<rpc::LeaseGrantResponse>(response));
    note(get_if<rpc::LeaseKeepAliveResponse>(response));
  }

  // It holds a copy of the URLs, because members may change before a call returns.
  NumberOfUrl member_numbers() const {
    std::map<std::string, std::uint32_t> numbers;
    for (const auto& [no, one] : members_) numbers[one->peer_url()] = no;
    return
        [numbers](const std::string& url) { return numbers.contains(url) ? numbers.at(url) : 0U; };
  }

  // One by one, thousands of grants take longer than their TTL. Their order does not matter: the IDs are the model's.
  void overlap_grant(const std::string& label) {
    constexpr std::size_t kMaxInFlight = 128;
    const bool is_repeated = step_ != &plan_.steps.back() && std::next(step_)->line == step_->line;
    grants_.push_back(label);
    for (; grants_.size() > (is_repeated ? kMaxInFlight : 0); grants_.pop_front()) {
      (void)poll_until(kShortestWait, [&] { return calls_.has_returned(grants_.front()); });
    }
  }

  Result<void> perform(const real::SendRequest& step) {
    note_lease(step);
    rpc::Request request = step.command.request;
    auto done = translate_urls(request);
    if (!done) return done;
    // Each call has a thread and a copy of the client, so that it can outlast its line and be interrupted.
    const auto own = std::make_shared<RealClient>(client_of(step.route, step.command.login));
    calls_.start(step, request, own, member_numbers());
    if (step.is_background &&
        nested_message<rpc::LeaseRequest, rpc::LeaseGrantRequest>(&request) != nullptr) {
      overlap_grant(step.label);
      return {};
    }
    const bool has_returned = poll_until(step.is_background ? kShortestWait : seconds(3600),
                                         [&] { return calls_.has_returned(step.label); });
    if (has_returned) learn_from(*own, step.client);
    return {};
  }

  Result<void> perform(const real::StartSession& step) {
    leases_.erase(step.lease.value());
    sessions_.erase(step.program.name);
    const RealSession& session =
        sessions_.try_emplace(step.program.name, step, client_of(step.route, step.program.login))
            .first->second;
    (void)wait_until(step.is_background ? kShortestWait : kCatchUpLimit,
                     [&] { return session.phase() >= RealSession::Phase::Wait; });
    return {};
  }

  void cancel_named(const std::string& name) {
    if (!sessions_.contains(name)) return watches_.cancel(name);
    RealSession& session = sessions_.at(name);
    session.cancel();
    (void)wait_until(kCatchUpLimit, [&] { return session.phase() == RealSession::Phase::Over; });
  }

  Result<void> perform(const real::WatchCommand& step) {
    if (const auto* begin = get_if<client::BeginWatch>(&step.command)) {
      watches_.open(*begin, client_of(step.route, begin->login));
      (void)wait_until(step.is_background ? kShortestWait : kCatchUpLimit,
                       [&] { return watches_.all().at(begin->name).is_created; });
    } else if (const auto* cancel = get_if<client::CancelWatch>(&step.command)) {
      cancel_named(cancel->name);
    } else if (const auto* progress = get_if<client::AskProgress>(&step.command)) {
      if (!sessions_.contains(progress->name)) watches_.ask_progress(progress->name);
    } else if (const auto* pause = get_if<client::PauseWatch>(&step.command)) {
      if (sessions_.contains(pause->name)) {
        sessions_.at(pause->name).set_paused(pause->paused);
      } else {
        watches_.pause(pause->name, pause->paused);
      }
    }
    return {};
  }

  // -- time

  std::ptrdiff_t pending_calls() {
    return std::ranges::count_if(calls_.observations(), [](const auto& call) {
      return call.second == net::Lines{net::kNoAnswerLine};
    });
  }

  Result<void> perform(const real::WaitUntil& step) {
    if (step.until.empty()) wait_for(std::max(step.time, kShortestWait) - head_start_.value());
    const auto due = std::chrono::steady_clock::now();
    const std::ptrdiff_t pending = step.is_run ? pending_calls() : 0;
    // A condition such as `leader == n2` holds only after the transfer.
    if (!pacer_.follow_leader(step)) {
      add_deviation(
          text("n{} is the leader in the simulator, but did not become the leader of the real etcd "
               "cluster",
               step.leader));
    }
    const auto holds = [&] { return script::holds(step.until, terms_).value_or(false); };
    if (!step.until.empty() && !wait_until(step.time + kStartLimit.value(), holds)) {
      return fail(Errc::Unavailable,
                  "the `until` condition did not become true on the real etcd cluster in time");
    }
    if (!pacer_.catch_up(step)) {
      add_deviation(
          "the real etcd members did not catch up in time, although the simulated members did");
    }
    compare_statuses(step.statuses);
    // A stalled member also stalls the requests above, so the next line may come after the stall that it should meet.
    const auto overrun =
        std::chrono::floor<std::chrono::seconds>(std::chrono::steady_clock::now() - due);
    if (overrun.count() > 0 && pending_calls() < pending) {
      add_deviation(text("the wait overran by {} s, and a background request ended in that time",
                         overrun.count()));
    }
    return {};
  }

  // Reports a member that starts or ends in only one of the two clusters, once for each time that this happens.
  void compare_statuses(const std::vector<std::string>& model) {
    for (const auto& [no, one] : members_) {
      if (no > model.size()) continue;
      const std::string& simulated = model[no - 1];
      // A process takes a moment to exit.
      if (simulated != "up" && !other_status_.contains(no)) {
        (void)wait_until(kExitLimit, [&member = *one] { return !member.is_up(); });
      }
      const std::string status = one->status();
      if (status == simulated) other_status_.erase(no);
      if (status == simulated || !other_status_.insert(no).second) continue;
      add_difference(text("n{} is {} (the simulator: {})", no, status, simulated));
    }
  }

  // -- evidence

  void add_miss(const real::Expect& step, const std::string& what) {
    const std::string message = text("line {}, {}", step_->line, what);
    if (!step.is_last) result_.differences.push_back(message);
    // If a bug decides whether an earlier `expect` holds, a fixed release is right to fail it.
    const bool is_setup = !step.is_last && plan_.without_bugs.empty() && step.holds_in_model;
    if (is_setup && failed_setup_.empty()) failed_setup_ = message;
    if (step.is_last && result_.reason.empty()) result_.reason = message;
  }

  Result<void> compare_output(const real::Expect& step) {
    const auto printed = calls_.output_of(step.output_of);
    if (!printed) return step.is_last ? fail(printed.error()) : Result<void>();
    if (trimmed(*printed) == trimmed(joined(step.output, "\n"))) return {};
    add_miss(step, "the output is " + quoted(*printed));
    return {};
  }

  Result<void> perform(const real::Expect& step) {
    if (!step.output_of.empty()) return compare_output(step);
    if (!step.conditions.empty()) wait_for(kQuietTime);
    const auto is_true = [&](const script::Expression& condition) {
      return script::holds(condition, terms_).value_or(false);
    };
    if (step.within != Nanos(0) &&
        wait_until(step.within, [&] { return std::ranges::all_of(step.conditions, is_true); })) {
      return {};
    }
    for (const script::Expression& condition : step.conditions) {
      const auto holds = script::holds(condition, terms_);
      // After a false condition, a member that cannot be asked no longer matters.
      if (!holds && step.is_last && result_.reason.empty()) return fail(holds.error());
      if (!holds.value_or(false)) add_miss(step, text("`{}` is false", script::to_text(condition)));
    }
    return {};
  }

  void observe_the_end() {
    result_.seen = calls_.observations();
    for (const auto& [name, watch] : watches_.all()) {
      if (!watch.is_created) continue;
      net::Lines& lines = result_.seen["watch " + name];
      for (const rpc::WatchResponse& response : watch.responses)
        add_watch_response(lines, response);
    }
    for (const auto& [name, session] : sessions_) {
      result_.seen[lock_label(name)] = {session.phase() == RealSession::Phase::Held ? "true"
                                                                                    : "false"};
    }
    for (const auto& [no, one] : members_) {
      for (const std::string_view term : kFinalTerms) {
        const auto value = terms_(term, {text("n{}", no)});
        if (value) result_.seen[final_label(no, term)] = {script::to_text(*value)};
        if (!value && !one->is_up()) result_.seen[final_label(no, term)] = {"unknown"};
      }
    }
  }

  // A step often fails because an earlier request had another response than in the model.
  void compare_responses_so_far() {
    result_.seen = calls_.observations();
    for (const auto& [label, seen] : result_.seen) {
      if (net::are_same(plan_.model.at(label), seen)) continue;
      result_.differences.push_back(difference_text(plan_, label, seen));
    }
  }

  Result<void> compare_observations() {
    observe_the_end();
    for (const auto& [label, model] : plan_.model) {
      const auto seen = result_.seen.find(label);
      const bool is_evidence = plan_.symptoms.contains(label);
      if (seen == result_.seen.end() && is_evidence) {
        return fail(Errc::Unavailable, label +
                                           " could not be read from the real etcd cluster, so it "
                                           "cannot be compared with the simulator");
      }
      if (seen == result_.seen.end() || net::are_same(model, seen->second)) continue;
      const std::string message = difference_text(plan_, label, seen->second);
      if (!is_evidence) result_.differences.push_back(message);
      if (is_evidence && result_.reason.empty()) result_.reason = message;
    }
    return {};
  }

  const ConfirmPlan& plan_;
  std::vector<MemberCommand> commands_;
  std::string folder_;
  PortRange ports_;  // those that no member has yet
  const real::Step* step_ = nullptr;
  Nanos
      head_start_;  // spent on a background request in the last step, which takes no simulated time
  PeerLinks links_;
  std::set<std::uint32_t> stale_;
  std::set<std::string> failpoints_;  // that the binary has
  RealMembers members_;
  std::vector<std::string> first_peers_;
  MirroredCluster client_;
  RealWatches watches_;
  RealCalls calls_;
  RealSessions sessions_;
  RealTerms terms_{members_, client_, watches_, calls_, sessions_, plan_.root};
  ClusterPacer pacer_{members_, terms_, commands_, [this] { watches_.receive(); }};
  bool has_had_fault_ = false;
  std::size_t first_exit_ = SIZE_MAX;     // the step during which a member first ended by itself
  std::string failed_setup_;              // why the run proves nothing
  std::string deviation_;                 // why the run cannot rule the bug out
  std::set<std::uint32_t> other_status_;  // the members whose status differs from the model's
  std::map<std::int64_t, Renewal> leases_;
  std::deque<std::string> grants_;  // the labels of those in flight
  RunResult result_;
};

}  // namespace

RunResult run_on_real_etcd(const ConfirmPlan& plan, const std::vector<MemberCommand>& commands,
                           const std::string& folder, PortRange ports) {
  return RealRun(plan, commands, folder, ports).run();
}

std::string verify_setting(const ConfirmPlan& plan) {
  return plan.checks_assertions ? "all" : platform::variable("ETCD_VERIFY");
}

}  // namespace orrery::real_etcd
