// Plans requests, watches and locks for a real cluster.
#include <algorithm>
#include <type_traits>

#include "base/text.h"
#include "proto/rpc/methods.h"
#include "real_etcd/confirm/planner.h"
#include "real_etcd/confirm/response_lines.h"
#include "real_etcd/mirror/mirrorable_commands.h"
#include "real_etcd/mirror/nested_message.h"
#include "script/requests/client_submission.h"
#include "server/membership/membership.h"
#include "sim/client/etcdctl/command.h"
#include "sim/world_lookups.h"

namespace orrery::real_etcd {
namespace {

// A script may name any address, but real members must dial only each other.
bool has_only_member_urls(const rpc::Request& request) {
  const auto is_member = [](const std::string& url) {
    const std::uint32_t no = server::number_of_url(url);
    return no != 0 && server::peer_url_of(no) == url;
  };
  const auto* add = nested_message<rpc::ClusterRequest, rpc::MemberAddRequest>(&request);
  const auto* update = nested_message<rpc::ClusterRequest, rpc::MemberUpdateRequest>(&request);
  return (add == nullptr || std::ranges::all_of(add->peer_urls, is_member)) &&
         (update == nullptr || std::ranges::all_of(update->peer_urls, is_member));
}

bool has_unusual_session(const client::ClientCommand& command) {
  const auto* program = get_if<client::BeginProgram>(&command);
  const auto* lock = program == nullptr ? nullptr : get_if<client::LockHold>(&program->work);
  return lock != nullptr && (lock->borrows_lease || lock->ignores_expiry);
}

void prefer_endpoint(std::vector<std::uint32_t>& endpoints, std::uint32_t member) {
  const auto found = std::ranges::find(endpoints, member);
  if (found != endpoints.end()) std::ranges::rotate(endpoints, found);
}

}  // namespace

template <class Begin>
real::ClientRoute Planner::route_of(const Begin& begin, std::uint32_t client_id) const {
  const bool is_careful = begin.endpoints.size() > 1 || std::is_same_v<Begin, client::BeginProgram>;
  real::ClientRoute route{.client = client_id,
                          .endpoints = begin.endpoints,
                          .habits = {.avoids_silent_members = is_careful,
                                     .pings = is_careful || begin.style.as_etcdctl}};
  for (std::uint32_t no = 1; begin.endpoints.empty() && no <= world().member_count(); ++no) {
    if (begin.via == 0 || begin.via == no) route.endpoints.push_back(no);
  }
  return route;
}

namespace {

bool begins_session(const client::BeginProgram* program) {
  return program != nullptr && (holds_alternative<client::KeepAlive>(program->work) ||
                                holds_alternative<client::LockHold>(program->work));
}

}  // namespace

Result<void> Planner::submit(const script::Arguments& arguments) {
  const auto submission = script::submission_of(command_->body, world());
  if (!submission) return fail(Errc::Expectation, submission.error().detail);
  const bool is_background = arguments.has("--background");
  const client::ClientCommand& command = submission->command;
  if (const auto* begin = get_if<client::BeginCall>(&command)) {
    return call(*begin, submission->client, is_background);
  }
  const bool kills = arguments.is_on("--kill");
  if (kills && watches_.contains(watch_name_in(command))) {
    approximate("the real watch is canceled, and its stream stays open");
  } else if (kills || has_unusual_session(command)) {
    return unmapped(
        "`cancel --kill` of a lock, `lock --lease` and `--ignore-expiry` are supported only in the "
        "simulator");
  }
  const auto* program = get_if<client::BeginProgram>(&command);
  if (begins_session(program)) {
    return start_session(*program, submission->client, is_background);
  }
  if (const auto* watch = get_if<client::BeginWatch>(&command)) {
    if (watch->window != 0 || watch->frame != 0 || arguments.has("--slow")) {
      approximate("the real watch has no --window, --frame or --slow");
    }
    if (watch->small_buffers) approximate("the real watch has etcd's buffers, not small ones");
    watches_.insert(watch->name);
  } else if (const std::string name = watch_name_in(command);
             !watches_.contains(name) && !sessions_.contains(name)) {
    return unmapped(
        "only requests, watches, lease keep-alives, locks and campaigns are supported; other "
        "simulated clients, such as informers and v2 API long polls, are not");
  }
  if (const auto* pause = get_if<client::PauseWatch>(&command);
      pause != nullptr && pause->app_only) {
    return unmapped(
        "`pause --app` models etcd's Go client, and real etcd is watched over raw gRPC");
  }
  real::WatchCommand step{.command = command, .is_background = is_background};
  const auto* begin = get_if<client::BeginWatch>(&command);
  if (begin != nullptr) step.route = route_of(*begin, submission->client);
  emit(std::move(step));
  auto done = play();
  const client::Watch* opened =
      begin == nullptr ? nullptr : script::find_watch(world(), begin->name).watch;
  if (opened != nullptr)
    prefer_endpoint(get<real::WatchCommand>(plan_.steps.back().what).route.endpoints, opened->via);
  return done;
}

Result<void> Planner::start_session(const client::BeginProgram& program, std::uint32_t client_id,
                                    bool is_background) {
  sessions_.insert(program.name);
  emit(real::StartSession{program, LeaseId(), route_of(program, client_id), is_background});
  auto done = play();
  // The real lock gets the model's lease ID, so that the script can name its lease and its key.
  LeaseId& lease = get<real::StartSession>(plan_.steps.back().what).lease;
  if (const client::LockHold* lock = lock_named(program.name)) lease = lock->lease;
  if (const auto* renewal = get_if<client::KeepAlive>(&program.work)) lease = renewal->lease;
  return done;
}

const client::LockHold* Planner::lock_named(const std::string& name) const {
  const client::Program* program = script::find_program(world(), name).program;
  return program == nullptr ? nullptr : get_if<client::LockHold>(&program->work);
}

std::string Planner::watch_name_in(const client::ClientCommand& command) {
  if (const auto* cancel = get_if<client::CancelWatch>(&command)) return cancel->name;
  if (const auto* progress = get_if<client::AskProgress>(&command)) return progress->name;
  const auto* pause = get_if<client::PauseWatch>(&command);
  return pause == nullptr ? "" : pause->name;
}

Result<void> Planner::call(const client::BeginCall& begin, std::uint32_t client_id,
                           bool is_background) {
  // A command without a deadline must not keep a run on real etcd from ending.
  constexpr Nanos kLongestCall = seconds(120);
  if (kind_of(command_->body) != MirrorKind::Call || rpc::method_of(begin.request) == nullptr) {
    return unmapped("this request is not supported");
  }
  if (const auto* alarm =
          nested_message<rpc::MaintenanceRequest, rpc::AlarmRequest>(&begin.request);
      alarm != nullptr && alarm->member_id != NodeId(0))
    return unmapped("real members have other IDs, so write `alarm disarm` without the member");
  if (!has_only_member_urls(begin.request)) {
    return unmapped(text(
        "each peer URL must be the URL that the simulator assigns to a member, such as {} for n4",
        server::peer_url_of(4)));
  }
  if (is_background && holds_alternative<rpc::ClusterRequest>(begin.request) &&
      nested_message<rpc::ClusterRequest, rpc::MemberListRequest>(&begin.request) == nullptr) {
    return unmapped("a membership change cannot run in the background");
  }
  const auto* user = nested_message<rpc::AuthRequest, rpc::AuthUserAddRequest>(&begin.request);
  if (user != nullptr && user->name == "root") plan_.root = {user->name, user->password};
  if (begin.login.name == "root" && plan_.root.password.empty()) plan_.root = begin.login;
  std::string label = text("line {}, `{}`", command_->place.line, begin.line);
  if (const std::size_t times = ++labels_[label]; times > 1) label += text(" ({})", times);
  plan_.model[label] = {net::kNoAnswerLine};
  last_label_ = label;
  const client::Client* known = sim::find_client(world(), client_id);
  const PendingCall pending{plan_.steps.size(), client_id,
                            known == nullptr ? 1 : known->next_call()};
  pending_.push_back(pending);
  emit(real::SendRequest{
      .label = label,
      .client = client_id,
      .command = begin,
      .members = begin.each ? begin.endpoints : std::vector{std::max(begin.via, 1U)},
      .is_background = is_background,
      .timeout = client::timeout_of(begin, world().config().settings).value_or(kLongestCall),
      .route = route_of(begin, client_id)});
  const auto played = play();
  // The console has gone on without the answer, and so does the real run.
  const client::Client* caller = sim::find_client(world(), client_id);
  if (played && caller != nullptr && caller->open_calls().contains(pending.number))
    get<real::SendRequest>(plan_.steps[pending.step].what).is_background = true;
  return played;
}

net::Lines Planner::lines_of(const client::Call& done) const {
  const auto lines_from = [&](std::uint32_t no, const std::optional<server::CallAnswer>& answer) {
    if (no == 0 || no > world().member_count()) return simulated_lines(done.request, answer);
    return simulated_lines(done.request, answer, world().member(no).plan().version);
  };
  if (!done.each) return lines_from(done.via, done.answer);
  LinesOfMembers responses;
  for (const client::CallPart& part : done.parts)
    responses.emplace(part.via, lines_from(part.via, part.answer));
  // A failed login ends the call. The real run logs in at each endpoint that is left.
  for (std::size_t i = done.parts.size(); i < done.endpoints.size(); ++i)
    responses.emplace(done.endpoints[i], lines_from(done.endpoints[i], done.answer));
  return lines_by_member(responses);
}

void Planner::collect_answers() {
  std::erase_if(pending_, [&](const PendingCall& pending) {
    const client::Client* client = sim::find_client(world(), pending.client);
    const client::Call* done = client == nullptr ? nullptr : client->calls().find(pending.number);
    if (done == nullptr || !done->answer) return false;
    auto& step = get<real::SendRequest>(plan_.steps[pending.step].what);
    plan_.model[step.label] = lines_of(*done);
    for (const Error& error : done->auth.rejections) {
      if (done->login.keeps_token)
        plan_.model[step.label].push_back(token_rejection_line(error.detail));
    }
    // With --cluster, only the member list tells which members the call goes to.
    if (done->each) step.members = done->endpoints;
    if (!done->each && done->via != 0) step.members = {done->via};
    prefer_endpoint(step.route.endpoints, done->via);
    step.is_stream = done->plan.is_stream;
    if (!done->answer->error) step.model_response = done->answer->response;
    return true;
  });
}

}  // namespace orrery::real_etcd
