#include "cli/confirm/plan.h"

#include <algorithm>
#include <set>

#include "base/text.h"
#include "cli/confirm/failpoints.h"
#include "cli/confirm/real_terms.h"
#include "cli/confirm/response_lines.h"
#include "cli/mirror/mirrorable_commands.h"
#include "cli/mirror/real_cluster_client.h"
#include "compat/release.h"
#include "course/command_tokens.h"
#include "course/scoring/unmet_goals.h"
#include "proto/rpc/methods.h"
#include "script/console/client_submission.h"
#include "script/console/interpreter.h"
#include "script/language/command_table.h"
#include "script/language/expression/evaluate.h"
#include "script/language/parser.h"
#include "server/membership.h"
#include "sim/world_lookups.h"

namespace orrery::cli {
namespace {

using GateAction = real::UseGate::Action;

tl::unexpected<Error> unmapped(std::string reason) {
  return fail(Errc::Unavailable, std::move(reason));
}

tl::unexpected<Error> not_between_members() {
  return unmapped(
      "network faults can be injected only between members, because client connections bypass "
      "the fault-injecting proxy");
}

// The real release that the flags of `cluster` or `restart` stand for. Without a patch number, it is the one that the
// model imitates. "v3.6.0" commonly means the minor version.
server::Release real_release(server::Release modeled, const std::string& named) {
  const auto found = server::find_release(named);
  if (!modeled.patch && found && found->release.patch.value_or(0) != 0) return found->release;
  modeled.patch = modeled.patch.value_or(server::modeled_patch(modeled.line));
  return modeled;
}

// A script may name any address, but real members must dial only each other.
bool has_only_member_urls(const rpc::Request& request) {
  const auto* cluster = get_if<rpc::ClusterRequest>(&request);
  if (cluster == nullptr) return true;
  const auto is_member = [](const std::string& url) {
    const std::uint32_t no = server::number_of_url(url);
    return no != 0 && server::peer_url_of(no) == url;
  };
  const auto* add = get_if<rpc::MemberAddRequest>(cluster);
  const auto* update = get_if<rpc::MemberUpdateRequest>(cluster);
  return (add == nullptr || std::ranges::all_of(add->peer_urls, is_member)) &&
         (update == nullptr || std::ranges::all_of(update->peer_urls, is_member));
}

// Plays commands in the model, and collects the steps and what the model's clients saw.
class Planner {
 public:
  Result<void> add(const script::Command& command) {
    command_ = &command;
    auto done = map_command();
    collect_answers();
    // A real member may be ahead of the model with a request that is still in progress.
    for (std::uint32_t no = 1; pending_.empty() && no <= world().member_count(); ++no) {
      if (!has_uncommitted_writes(no)) committed_before_[no] = plan_.steps.size();
    }
    return done;
  }

  // Lets the model settle, as the real cluster will have by the time it is observed.
  ConfirmPlan finish() {
    const auto settle = script::parse_command_text("", "settle");
    if (settle && has_cluster_) (void)add(*settle);
    for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
      for (const std::string_view term : kFinalTerms) {
        const auto value = script::WorldTerms(world())(term, {script::member_text(no)});
        plan_.model[final_label(no, term)] = {value ? script::to_text(*value) : "unknown"};
      }
    }
    for (const std::string& name : watches_) {
      net::Lines& lines = plan_.model["watch " + name];
      const client::Watch* watch = script::find_watch(world(), name).watch;
      if (watch == nullptr) continue;
      for (const rpc::WatchResponse& one : watch->responses) add_watch_response(lines, one);
    }
    return plan_;
  }

  // Whether the checked conditions held at the last `expect`.
  bool evidence_held() const { return evidence_held_; }
  bool has_bugs() const { return has_bugs_; }
  // Whether the script names a bug with --bug, as opposed to getting it from a preset.
  bool names_bugs() const { return names_bugs_; }

 private:
  struct PendingCall {
    std::size_t step = 0;
    std::uint32_t client = 0;
    std::uint64_t number = 0;
  };

  const sim::World& world() const { return model_.world(); }

  template <class What>
  void emit(What what) {
    plan_.steps.push_back(
        {command_->place.line, script::to_text(command_->body), world().now(), std::move(what)});
  }

  Result<void> play() {
    const script::Outcome outcome = model_.execute(*command_);
    if (!outcome.error) return {};
    return fail(Errc::Expectation, outcome.error->detail);
  }

  Result<void> map_command() {
    if (const auto* cluster = get_if<script::Cluster>(&command_->body)) return start(*cluster);
    const auto* plain = get_if<script::PlainCommand>(&command_->body);
    if (plain == nullptr) return {};
    const std::string_view name = plain->row->name;
    const bool inspects = kind_of(command_->body) == MirrorKind::Look;
    if (inspects && plain->row->group != script::Group::Invariant && name != "expect") return {};
    if (!has_cluster_) return unmapped("the script must begin with `cluster`");
    if (name == "expect") return expect(plain->arguments);
    if (inspects) return name == "always" ? play() : Result<void>();
    if (name == "snapshot" && plain->arguments.has("save")) return save_snapshot(plain->arguments);
    if (name == "snapshot" && plain->arguments.has("restore")) return restore_snapshot();
    if (script::is_submission(command_->body)) return submit(plain->arguments);
    if (course::is_one_of(name, {"run", "settle", "until"})) return wait(name, plain->arguments);
    if (name == "crash") return crash(plain->arguments);
    if (name == "hold" && plain->arguments.has("POINT")) {
      return unmapped(
          "`hold ... at POINT` works only in the simulator; to pause a real goroutine at a "
          "failpoint, use the `failpoint` command with a sleep");
    }
    if (course::is_one_of(name, {"restart", "join", "partition", "cut", "heal", "hold", "release",
                                 "fire", "perform"}) ||
        course::is_one_of(
            name, {"link", "freeze", "thaw", "disk", "flip", "wipe", "wallclock", "failpoint"})) {
      return map_actions();
    }
    return unmapped(text("the command `{}` works only in the simulator", name));
  }

  Result<void> start(const script::Cluster& cluster) {
    if (has_cluster_) return unmapped("the script can have only one `cluster` command");
    if (!cluster.program.empty()) {
      return unmapped(
          "`cluster --program` is not supported; only the binaries on the command line (--etcd and "
          "--fixed) are run");
    }
    if (!cluster.without.empty()) {
      return unmapped(
          "real etcd cannot switch off a safety rule, so `cluster --without` is not supported");
    }
    const auto flags = server::etcd_arguments(cluster.flags);
    if (!flags) return fail(flags.error());
    if (cluster.preset.starts_with("mixed")) {
      return unmapped(
          "a mixed-version preset is not supported, because all members start with the same etcd "
          "binary");
    }
    auto done = play();
    if (!done) return done;
    has_cluster_ = true;
    names_bugs_ = !cluster.bugs.empty() && cluster.bugs != "none";
    const std::string& named = cluster.preset.empty() ? cluster.version : cluster.preset;
    plan_.starts = {{.release = real_release(world().config().release(), named), .flags = *flags}};
    real::StartCluster step;
    for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
      step.model_ids.push_back(world().member(no).id().value());
      has_bugs_ = has_bugs_ || !world().member(no).plan().bugs.empty();
    }
    emit(std::move(step));
    for (std::uint32_t no = 1; no <= world().member_count(); ++no) committed_before_[no] = 1;
    return {};
  }

  Result<void> expect(const script::Arguments& arguments) {
    if (!arguments.has("ASSERTION")) return {};  // `expect output`: responses are compared anyway
    const script::Expression whole = arguments.expression("ASSERTION");
    if (script::eventually_within(whole)) {
      return unmapped(
          "`eventually within` is not supported; wait for the condition with `until`, then check "
          "it with `expect`");
    }
    plan_.checked.clear();
    plan_.unchecked.clear();
    evidence_held_ = true;
    real::Expect step{.conditions = {}, .is_last = true};
    for (const script::Expression& operand : course::conditions_in(whole)) {
      // Parsing the text again drops the nodes of the earlier operands.
      const script::Expression part =
          script::parse_invariant(script::to_text(operand)).value_or(operand);
      const bool is_visible = hidden_term(part).empty();
      (is_visible ? plan_.checked : plan_.unchecked).push_back(script::to_text(part));
      if (!is_visible) continue;
      step.conditions.push_back(part);
      evidence_held_ =
          evidence_held_ && script::holds(part, script::WorldTerms(world())).value_or(false);
    }
    for (real::Step& earlier : plan_.steps) {
      if (auto* other = get_if<real::Expect>(&earlier.what)) other->is_last = false;
    }
    emit(std::move(step));
    const auto held = play();
    plan_.model_reproduces = held.has_value();
    if (!held)
      plan_.unmet.push_back(text("line {}: {}", command_->place.line, held.error().detail));
    return {};
  }

  // -- clients

  Result<void> submit(const script::Arguments& arguments) {
    const auto submission = script::submission_of(command_->body, world());
    if (!submission) return fail(Errc::Expectation, submission.error().detail);
    const bool is_background = arguments.has("--background");
    const client::ClientCommand& command = submission->command;
    if (const auto* asked = get_if<client::BeginCall>(&command)) {
      return call(*asked, submission->client, is_background);
    }
    if (const auto* watch = get_if<client::BeginWatch>(&command)) {
      if (watch->window != 0 || watch->frame != 0 || watch->needs_leader ||
          arguments.has("--slow")) {
        return unmapped("--window, --frame, --slow and --require-leader are not supported");
      }
      watches_.insert(watch->name);
    } else if (!watches_.contains(watch_name_in(command))) {
      return unmapped(
          "only single requests and watches are supported; simulated client programs, such as "
          "locks and informers, and v2 API long polls are not");
    }
    if (const auto* pause = get_if<client::PauseWatch>(&command);
        pause != nullptr && pause->app_only) {
      return unmapped(
          "`pause --app` models etcd's Go client, and real etcd is watched over raw gRPC");
    }
    emit(real::WatchCommand{.command = command, .is_background = is_background});
    return play();
  }

  static std::string watch_name_in(const client::ClientCommand& command) {
    if (const auto* cancel = get_if<client::CancelWatch>(&command)) return cancel->name;
    if (const auto* progress = get_if<client::AskProgress>(&command)) return progress->name;
    const auto* pause = get_if<client::PauseWatch>(&command);
    return pause == nullptr ? "" : pause->name;
  }

  Result<void> call(const client::BeginCall& asked, std::uint32_t client_no, bool is_background) {
    if (kind_of(command_->body) != MirrorKind::Call || rpc::method_of(asked.request) == nullptr) {
      return unmapped("this request is not supported");
    }
    if (!has_only_member_urls(asked.request)) {
      return unmapped(text(
          "each peer URL must be the URL that the simulator assigns to a member, such as {} for n4",
          server::peer_url_of(4)));
    }
    if (is_background && holds_alternative<rpc::ClusterRequest>(asked.request)) {
      return unmapped("a membership request cannot run in the background");
    }
    const auto* auth = get_if<rpc::AuthRequest>(&asked.request);
    const auto* user = auth == nullptr ? nullptr : get_if<rpc::AuthUserAddRequest>(auth);
    if (user != nullptr && user->name == "root") plan_.root = {user->name, user->password};
    if (asked.login.name == "root" && plan_.root.password.empty()) plan_.root = asked.login;
    std::string label = text("line {}, `{}`", command_->place.line, asked.line);
    if (const std::size_t times = ++labels_[label]; times > 1) label += text(" ({})", times);
    plan_.model[label] = {"no answer"};
    const client::Client* known = sim::find_client(world(), client_no);
    pending_.push_back({plan_.steps.size(), client_no, known == nullptr ? 1 : known->next_call()});
    emit(real::SendRequest{
        .label = label,
        .asked = asked,
        .members = asked.each ? asked.among : std::vector{std::max(asked.via, 1U)},
        .is_background = is_background});
    return play();
  }

  void collect_answers() {
    std::erase_if(pending_, [&](const PendingCall& pending) {
      const client::Client* client = sim::find_client(world(), pending.client);
      const client::Call* done = client == nullptr ? nullptr : client->calls().find(pending.number);
      if (done == nullptr || !done->answer) return false;
      auto& step = get<real::SendRequest>(plan_.steps[pending.step].what);
      net::Lines lines;
      for (const client::CallPart& part : done->parts) {
        std::ranges::move(simulated_lines(done->request, part.answer), std::back_inserter(lines));
      }
      plan_.model[step.label] = done->each ? lines : simulated_lines(done->request, done->answer);
      if (!done->each && done->via != 0) step.members = {done->via};
      if (!done->answer->error) step.model_response = done->answer->response;
      return true;
    });
  }

  // -- time

  bool is_stalled(std::uint32_t no) const {
    return held_.contains({no, server::LaneKind::Raft}) ||
           held_.contains({no, server::LaneKind::Apply}) ||
           world().is_paused(server::member_address(no));
  }

  bool are_connected(std::uint32_t a, std::uint32_t b) const {
    return !links_.cut.contains({a, b}) && !links_.cut.contains({b, a});
  }

  Result<void> wait(std::string_view name, const script::Arguments& arguments) {
    real::WaitUntil step;
    if (name == "until") step.until = arguments.expression("CONDITION");
    if (const std::string term = hidden_term(step.until); !term.empty()) {
      return unmapped(text("a client cannot observe `{}`", term));
    }
    const Nanos before = world().now();
    auto done = play();
    step.time = Nanos(world().now().value() - before.value());
    step.leader = script::leader_number(world());
    for (std::uint32_t no = 1; step.leader != 0 && no <= world().member_count(); ++no) {
      if (!world().member(no).up() || is_stalled(no) || !are_connected(no, step.leader)) continue;
      if (world().member(no).running().applied >= world().member(step.leader).running().applied) {
        step.caught_up.push_back(no);
      }
    }
    emit(std::move(step));
    return done;
  }

  // -- faults

  void require_failpoint(const std::string& name) {
    plan_.failpoints.emplace(name, command_->place.line);
  }

  // The model stands still between two lines, but a real member does not. So the failpoint is set before the commands
  // that lead to it: those since the last wait, back to the last request that the script waited for.
  std::size_t arming_position() const {
    std::size_t at = plan_.steps.size();
    for (; at > 0; --at) {
      const auto& before = plan_.steps[at - 1].what;
      const auto* call = get_if<real::SendRequest>(&before);
      const auto* gate = get_if<real::UseGate>(&before);
      if (call != nullptr) return at - 1;
      const bool leads_on = holds_alternative<real::SetLinks>(before) ||
                            holds_alternative<real::Expect>(before) ||
                            (gate != nullptr && gate->action == GateAction::Open);
      if (!leads_on) break;
    }
    return at;
  }

  bool has_uncommitted_writes(std::uint32_t no) const {
    const server::Member& member = world().member(no);
    return member.up() && member.running().backend.pending() > 0;
  }

  Result<void> crash(const script::Arguments& arguments) {
    if (arguments.has("torn"))
      return unmapped("real members are crashed with a signal, which cannot cause a torn write");
    const std::uint32_t member = script::member_number(world(), arguments.text("MEMBER"));
    const std::string point = arguments.text("POINT");
    const bool loses_writes = member != 0 && has_uncommitted_writes(member) &&
                              !held_.contains({member, server::LaneKind::Commit});
    // A few simulated milliseconds take longer in reality, and the periodic commit would save what the crash loses.
    if (loses_writes) {
      emit(real::UseGate{member, std::string(kCommitGate), GateAction::Close, true});
      move_last_step_to(committed_before_[member]);
    }
    if (!point.empty()) {
      require_failpoint(point);
      const std::size_t at = arming_position();
      emit(real::ArmCrash{member, point});
      move_last_step_to(at);
    }
    emit(real::CrashMember{member, point});
    if (loses_writes) emit(real::UseGate{member, std::string(kCommitGate), GateAction::Open, true});
    return play();
  }

  void move_last_step_to(std::size_t at) {
    auto& steps = plan_.steps;
    std::rotate(steps.begin() + static_cast<std::ptrdiff_t>(at), steps.end() - 1, steps.end());
    for (PendingCall& call : pending_) call.step += call.step >= at ? 1 : 0;
    for (auto& [no, step] : committed_before_) step += step > at ? 1 : 0;
  }

  // Maps the actions that the command performs in the model.
  Result<void> map_actions() {
    const sim::World before = world();
    const std::size_t first = model_.timeline().position();
    auto done = play();
    for (std::size_t at = first + 1; done && at <= model_.timeline().position(); ++at) {
      done = map_action(model_.timeline().action_before(at), before);
    }
    return done;
  }

  Result<void> map_action(const sim::Action& action, const sim::World& before) {
    if (const auto* cut = get_if<sim::Cut>(&action)) return set_link(cut->from, cut->to, {}, true);
    if (const auto* heal = get_if<sim::HealLink>(&action)) {
      return set_link(heal->from, heal->to, {}, false);
    }
    if (const auto* hold = get_if<sim::Hold>(&action)) return set_hold(hold->what, true);
    if (const auto* end = get_if<sim::ReleaseHold>(&action)) return set_hold(end->what, false);
    if (const auto* run = get_if<sim::RunLane>(&action)) return run_lane(*run, before);
    if (const auto* join = get_if<sim::Join>(&action)) return start_member(join->member, true);
    if (const auto* crashed = get_if<sim::Crash>(&action)) {
      if (!holds_alternative<disk::KeepTorn>(crashed->survivors.writes)) {
        emit(real::CrashMember{crashed->member});
        return {};
      }
    }
    if (const auto* link = get_if<sim::SetLink>(&action)) return degrade_link(*link);
    if (const auto* fault = get_if<sim::MemberFault>(&action)) return inject(*fault, before);
    const auto* restart = get_if<sim::Restart>(&action);
    if (restart == nullptr) return unmapped("this action works only in the simulator");
    // A member that was added later has --initial-cluster-state=existing, which matters only on an empty disk.
    const server::Member& stopped = before.member(restart->member);
    if (sim::is_wiped(stopped) && stopped.no() > stopped.plan().initial_members) {
      return start_member(restart->member, true);
    }
    return restart_member(*restart);
  }

  Result<void> inject(const sim::MemberFault& fault, const sim::World& before) {
    const std::string key = get<script::PlainCommand>(command_->body).arguments.text("KEY");
    auto steps = real_faults_of(fault, before.member(fault.member), key);
    if (!steps) return fail(steps.error());
    for (real::InjectFault& step : *steps) {
      if (!step.failpoint.empty()) require_failpoint(step.failpoint);
      emit(std::move(step));
    }
    return {};
  }

  Result<void> degrade_link(const sim::SetLink& link) {
    if (link.from.kind != link.to.kind) {
      return not_between_members();
    }
    const std::pair ends(link.from.no, link.to.no);
    links_.degraded[ends] = link.quality;
    if (link.quality == sim::LinkQuality{}) links_.degraded.erase(ends);
    // One command can change many links, and each change makes the real run wait.
    const real::Step& last = plan_.steps.back();
    if (last.line == command_->place.line && holds_alternative<real::SetLinks>(last.what)) {
      plan_.steps.pop_back();
    }
    emit(real::SetLinks{links_});
    return {};
  }

  // The release and flags with which the member last started.
  MemberStart& start_of(std::uint32_t member) {
    return starts_.try_emplace(member, plan_.starts.front()).first->second;
  }

  std::size_t index_of(const MemberStart& start) {
    const auto known = std::ranges::find(plan_.starts, start);
    const auto index = static_cast<std::size_t>(known - plan_.starts.begin());
    if (known == plan_.starts.end()) plan_.starts.push_back(start);
    return index;
  }

  Result<void> restart_member(const sim::Restart& restart) {
    MemberStart& own = start_of(restart.member);
    const script::Arguments& arguments = get<script::PlainCommand>(command_->body).arguments;
    if (restart.as) {
      own.release = real_release({.line = *restart.as, .patch = restart.patch},
                                 arguments.text(arguments.has("--preset") ? "--preset" : "--as"));
      own.is_exact = restart.patch.has_value();
      const bool is_built = own.is_exact || own.release.line != plan_.starts.front().release.line;
      if (is_built && own.release.line == server::Version::V3_4) {
        return unmapped("Orrery cannot build etcd releases before v3.5.0");
      }
    }
    has_bugs_ = has_bugs_ || (!own.is_exact && restart.bugs && !restart.bugs->empty());
    names_bugs_ = names_bugs_ || (arguments.has("--bug") && arguments.text("--bug") != "none");
    const auto flags = server::etcd_arguments(restart.flags);
    if (!flags) return fail(flags.error());
    own.flags.insert(own.flags.end(), flags->begin(), flags->end());
    return start_member(restart.member, false, restart.force_new_cluster);
  }

  Result<void> save_snapshot(const script::Arguments& arguments) {
    const script::Outcome outcome = model_.execute(*command_);
    if (outcome.error) return fail(Errc::Expectation, outcome.error->detail);
    const auto* written = get_if<script::WriteFile>(&outcome.demand);
    if (written == nullptr)
      return unmapped("`snapshot save` must finish before the script's next line runs");
    snapshots_[arguments.text("FILE")] = {command_->place.line, written->bytes};
    const client::Call& saved = *model_.last_call();
    const auto submission = script::submission_of(command_->body, world());
    if (!submission) return fail(Errc::Expectation, submission.error().detail);
    emit(real::SaveSnapshot{saved.via, get<client::BeginCall>(submission->command).login,
                            command_->place.line});
    return {};
  }

  Result<void> restore_snapshot() {
    script::Outcome outcome = model_.execute(*command_);
    if (outcome.error) return fail(Errc::Expectation, outcome.error->detail);
    const script::RestoreSnapshot wish = get<script::RestoreSnapshot>(outcome.demand);
    const auto saved = snapshots_.find(wish.file);
    if (saved == snapshots_.end()) {
      return unmapped(
          "the snapshot file must come from an earlier `snapshot save` in the same script");
    }
    outcome = model_.restore(wish, saved->second.second.view());
    if (outcome.error) return fail(Errc::Expectation, outcome.error->detail);
    std::vector<std::string> flags;
    if (!wish.token.empty()) flags.push_back("--initial-cluster-token=" + wish.token);
    if (wish.bump_revision != 0) {
      flags.insert(flags.end(),
                   {text("--bump-revision={}", wish.bump_revision), "--mark-compacted"});
    }
    for (const std::uint32_t no : wish.members) {
      MemberStart start = start_of(no);
      start.needs_etcdutl = true;
      emit(real::RestoreMember{no, saved->second.first, index_of(start), wish.members, flags});
    }
    return {};
  }

  Result<void> start_member(std::uint32_t member, bool joins, bool is_forced = false) {
    std::uint32_t reachable = 0;
    bool is_any_stalled = false;
    for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
      if (no == member || (world().member(no).up() && are_connected(no, member))) ++reachable;
      is_any_stalled = is_any_stalled || is_stalled(no);
    }
    MemberStart start = start_of(member);
    if (is_forced) start.flags.emplace_back("--force-new-cluster");
    const server::Member& started = world().member(member);
    // A new member runs the release of the members before it.
    if (joins && started.plan().version != start.release.line) {
      start.release = start_of(member).release = real_release(started.plan().release(), "");
    }
    const bool has_quorum = is_forced || 2 * reachable > world().member_count();
    emit(real::StartMember{member, joins, has_quorum && !is_any_stalled, index_of(start),
                           started.id().value()});
    return {};
  }

  // Without a channel, the fault is a cut.
  Result<void> set_link(const server::Address& from, const server::Address& to,
                        std::optional<server::Channel> channel, bool is_on) {
    constexpr auto kMember = server::Address::Kind::Member;
    if (from.kind != kMember || to.kind != kMember) {
      return not_between_members();
    }
    const auto set = [&](auto& faults, const auto& fault) {
      if (is_on) faults.insert(fault);
      if (!is_on) faults.erase(fault);
    };
    if (channel) set(links_.held, std::tuple(from.no, to.no, *channel));
    if (!channel) set(links_.cut, std::pair(from.no, to.no));
    emit(real::SetLinks{links_});
    return {};
  }

  Result<void> set_hold(const OneOf<sim::ChannelId, sim::RunLane>& what, bool is_on) {
    if (const auto* id = get_if<sim::ChannelId>(&what)) {
      return set_link(id->from, id->to, id->channel, is_on);
    }
    const auto& [member, lane] = get<sim::RunLane>(what);
    if (std::ranges::count(gates(), lane.kind, &HoldFailpoint::lane) == 0) {
      return unmapped(
          "real etcd has no failpoint that pauses this goroutine; `hold` can pause only raft, "
          "apply, "
          "commit, compact, sync-watchers and stream-send");
    }
    if (is_on) held_.insert({member, lane.kind});
    if (!is_on) held_.erase({member, lane.kind});
    for (const HoldFailpoint& gate : gates()) {
      if (gate.lane != lane.kind) continue;
      require_failpoint(std::string(gate.failpoint));
      // A hold right after a start must be in effect when the process begins to run.
      const bool follows_start = holds_alternative<real::StartMember>(plan_.steps.back().what);
      emit(real::UseGate{member, std::string(gate.failpoint),
                         is_on ? GateAction::Close : GateAction::Open});
      if (is_on && follows_start) move_last_step_to(plan_.steps.size() - 2);
    }
    if (is_stalled(member) != links_.stale.contains(member)) {
      if (links_.stale.erase(member) == 0) links_.stale.insert(member);
      emit(real::SetLinks{links_});
    }
    return {};
  }

  // A real goroutine runs from gate to gate, so it has already done the phases that lie between them.
  Result<void> run_lane(const sim::RunLane& run, const sim::World& before) {
    if (!held_.contains({run.member, run.lane.kind}) ||
        run.lane.kind == server::LaneKind::StreamSend) {
      return unmapped(
          "only the raft, apply, commit, compact and sync-watchers goroutines can be run step by "
          "step, and only after `hold` has paused them");
    }
    const std::string phase = server::position_of(before.member(run.member), run.lane);
    for (const HoldFailpoint& gate : gates()) {
      if (gate.lane != run.lane.kind || gate.phase != phase) continue;
      emit(real::UseGate{run.member, std::string(gate.failpoint), GateAction::Pass});
    }
    return {};
  }

  script::Interpreter model_;
  const script::Command* command_ = nullptr;
  ConfirmPlan plan_;
  bool has_cluster_ = false;
  bool has_bugs_ = false;
  bool names_bugs_ = false;
  bool evidence_held_ = true;
  LinkFaults links_;
  std::set<std::pair<std::uint32_t, server::LaneKind>> held_;
  std::set<std::string> watches_;
  std::map<std::uint32_t, MemberStart> starts_;
  std::map<std::string, std::pair<std::size_t, Blob>> snapshots_;  // by file name: line and content
  std::map<std::string, std::size_t> labels_;                      // how often each was used
  std::vector<PendingCall> pending_;
  // By member: the last step before which its backend had no uncommitted writes.
  std::map<std::uint32_t, std::size_t> committed_before_;
};

// A restart with --exact runs the same release whichever binary is tested, so it keeps its bugs.
void remove_bugs(script::CommandBody& body) {
  if (auto* cluster = get_if<script::Cluster>(&body)) {
    if (cluster->preset.starts_with('v')) cluster->version = cluster->preset;
    cluster->preset.clear();
    cluster->bugs.clear();
  }
  if (script::arguments_of(body, "restart") == nullptr) return;
  script::Arguments& arguments = get<script::PlainCommand>(body).arguments;
  if (arguments.is_on("--exact")) return;
  const std::string preset = arguments.text("--preset");
  if (preset.starts_with('v')) arguments.set("--as", preset);
  if (!preset.empty() || arguments.has("--bug")) arguments.set("--bug", "none");
  arguments.leave_out("--preset");
}

// Plays the commands without the bugs, and adds what clients see differently to the evidence if it is needed.
void add_symptoms(ConfirmPlan& plan, std::vector<script::Command> commands, bool names_bugs) {
  Planner twin;
  for (script::Command& command : commands) {
    remove_bugs(command.body);
    // The expectations are about the bugs, so some lines fail without them.
    (void)twin.add(command);
  }
  if (!twin.evidence_held()) return;
  const ConfirmPlan without = twin.finish();
  // A preset may only name the reporter's release. Its bugs then have nothing to do with the `expect`.
  if (!names_bugs && without.model_reproduces && !plan.checked.empty()) return;
  for (const auto& [label, lines] : without.model) {
    const auto with_bugs = plan.model.find(label);
    if (with_bugs != plan.model.end() && !net::are_same(with_bugs->second, lines)) {
      plan.symptoms[label] = lines;
    }
  }
  if (plan.symptoms.empty()) plan.checked.clear();
}

}  // namespace

Result<ConfirmPlan> plan_of(const script::Script& script) {
  const auto commands = unrolled_commands(script);
  if (!commands) return fail(commands.error());
  Planner planner;
  for (const script::Command& command : *commands) {
    const auto done = planner.add(command);
    if (done) continue;
    const bool is_unmapped = done.error().code == Errc::Unavailable;
    return fail(
        done.error().code,
        text("{}:{}: `{}` {}: {}", script.file, command.place.line, script::to_text(command.body),
             is_unmapped ? "cannot be run against real etcd" : "fails in the simulator",
             done.error().detail));
  }
  ConfirmPlan plan = planner.finish();
  const bool shows_bug = planner.has_bugs() && plan.model_reproduces;
  if (shows_bug) add_symptoms(plan, *commands, planner.names_bugs());
  if (!plan.checked.empty() || !plan.symptoms.empty()) return plan;
  return unmapped(
      text("{}: nothing to check: {}. End the script with an `expect` about keys, revisions, "
           "watches or a member's status",
           script.file,
           shows_bug ? "the script's clients see the same with and without the bug"
                     : "the script's last `expect` has no condition that a client can evaluate"));
}

std::string final_label(std::uint32_t member, std::string_view term) {
  return text("n{}.{} at the end", member, term);
}

void add_watch_response(net::Lines& to, const rpc::WatchResponse& response) {
  if (response.canceled) {
    to.push_back(text("canceled, compact revision {}", response.compact_revision));
  } else if (response.events.empty() && !response.created) {
    to.push_back(text("progress at revision {}", response.header.revision));
  }
  for (const rpc::Event& event : response.events) {
    to.push_back(text(
        "{} {} at revision {}", event.type == mvccpb::EventType::Put ? "PUT" : "DELETE",
        script::to_text(script::Value(std::string(event.kv.key.view()))), event.kv.mod_revision));
  }
}

}  // namespace orrery::cli
