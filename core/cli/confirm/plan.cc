#include "cli/confirm/plan.h"

#include <algorithm>
#include <set>

#include "base/strings/split.h"
#include "base/text.h"
#include "cli/confirm/failpoints.h"
#include "cli/confirm/real_terms.h"
#include "cli/confirm/response_lines.h"
#include "cli/mirror/mirrorable_commands.h"
#include "cli/mirror/nested_message.h"
#include "compat/bug_switches.h"
#include "compat/release.h"
#include "course/command_tokens.h"
#include "course/scoring/unmet_goals.h"
#include "proto/rpc/methods.h"
#include "script/console/client_submission.h"
#include "script/console/interpreter.h"
#include "script/etcdctl/etcdctl.h"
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

std::string issue_url_of(const std::string& bug_name) {
  const auto row = std::ranges::find(server::bug_table(), bug_name, &server::BugRow::name);
  if (row == server::bug_table().end() || !row->issue.starts_with('#')) return "";
  return text("https://github.com/etcd-io/etcd/issues/{}", leading_number(row->issue.substr(1)));
}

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

// Whether the action only decides what happens first, or which single message is lost.
bool is_of_the_schedule(const sim::Action& action) {
  return holds_alternative<sim::Deliver>(action) || holds_alternative<sim::Drop>(action) ||
         holds_alternative<sim::Duplicate>(action) || holds_alternative<sim::Delay>(action) ||
         holds_alternative<sim::ClientTimeout>(action) ||
         holds_alternative<sim::ClientWake>(action) || holds_alternative<sim::Wait>(action) ||
         holds_alternative<sim::SetClock>(action) || holds_alternative<sim::SetSelect>(action) ||
         holds_alternative<sim::RunLane>(action);
}

constexpr std::string_view kNoTornWrite =
    "a real member is killed by a signal, which tears no write";
constexpr std::string_view kOwnSchedule =
    "real etcd schedules its own goroutines, timers and messages";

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
    auto settle = script::parse_command_text("", "settle");
    if (settle) settle->place.line = 0;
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
    for (const std::string& name : sessions_) {
      const auto holds = script::WorldTerms(world())("holds", {script::Value(name)});
      if (holds) plan_.model[lock_label(name)] = {script::to_text(*holds)};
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

  std::string at_this_line(std::string_view words) const {
    return text("line {}, `{}`: {}", command_->place.line, script::to_text(command_->body), words);
  }

  void approximate(std::string_view reason) {
    std::string words = at_this_line(reason);
    if (std::ranges::count(plan_.approximated, words) == 0)
      plan_.approximated.push_back(std::move(words));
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
    if (course::is_one_of(name, {"run", "settle", "until", "step"})) {
      return wait(name, plain->arguments);
    }
    if (name == "stop") return stop(plain->arguments);
    // A point such as apply.change is a phase of the model, not a gofail failpoint.
    if (name == "crash" && plain->arguments.text("POINT").find('.') == std::string::npos) {
      return crash(plain->arguments);
    }
    if (course::is_one_of(name, {"crash", "restart", "join", "partition", "cut", "heal", "hold",
                                 "release", "fire", "perform", "link", "freeze", "thaw"}) ||
        course::is_one_of(name, {"disk", "flip", "truncate", "wipe", "wallclock", "failpoint"}) ||
        course::is_one_of(
            name, {"deliver", "drop", "duplicate", "delay", "clock", "select", "campaign"})) {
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
    if (names_bugs_) plan_.issue_url = issue_url_of(cluster.bugs.substr(0, cluster.bugs.find(',')));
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
    const bool is_output = !arguments.has("ASSERTION");
    // The output of a watch or a program is compared with the model's anyway.
    if (is_output && !is_output_of_last_request(arguments)) return {};
    plan_.checked.clear();
    plan_.unchecked.clear();
    for (real::Step& earlier : plan_.steps) {
      if (auto* other = get_if<real::Expect>(&earlier.what)) other->is_last = false;
    }
    const auto held = play();
    plan_.model_reproduces = evidence_held_ = held.has_value();
    if (!held) add_unmet(held.error());
    emit(is_output ? expected_output(arguments) : visible_part(arguments.expression("ASSERTION")));
    return {};
  }

  void add_unmet(const Error& error) {
    const std::string place = script::to_text(command_->place) + ": ";
    const std::size_t words = error.detail.starts_with(place) ? place.size() : 0;
    plan_.unmet.push_back(text("line {}: {}", command_->place.line, error.detail.substr(words)));
  }

  real::Expect visible_part(const script::Expression& whole) {
    const auto within = script::eventually_within(whole);
    real::Expect step{.conditions = {}, .is_last = true, .within = within.value_or(Nanos(0))};
    script::Expression body = whole;
    if (within) body.nodes.pop_back();
    evidence_held_ = true;
    for (const script::Expression& operand : course::conditions_in(body)) {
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
    return step;
  }

  bool is_output_of_last_request(const script::Arguments& arguments) const {
    const client::Call* last = model_.last_call();
    if (arguments.has("WATCH") || last == nullptr || !last->answer || last->each) return false;
    const script::Printed printed = script::print_call(*last);
    return !last_label_.empty() && printed.out + printed.err == model_.last_output("");
  }

  real::Expect expected_output(const script::Arguments& arguments) {
    real::Expect step{.conditions = {}, .is_last = true, .output_of = last_label_};
    for (const script::SourceLine& line : arguments.lines_below()) step.output.push_back(line.text);
    plan_.checked.push_back("the output of " + last_label_);
    return step;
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
    const auto* program = get_if<client::BeginProgram>(&command);
    if (program != nullptr && (holds_alternative<client::KeepAlive>(program->work) ||
                               holds_alternative<client::LockHold>(program->work))) {
      return start_session(*program, is_background);
    }
    if (const auto* watch = get_if<client::BeginWatch>(&command)) {
      if (watch->window != 0 || watch->frame != 0 || watch->needs_leader ||
          arguments.has("--slow")) {
        approximate("the real watch has no --window, --frame, --slow or --require-leader");
      }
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
    emit(real::WatchCommand{.command = command, .is_background = is_background});
    return play();
  }

  Result<void> start_session(const client::BeginProgram& program, bool is_background) {
    std::vector<std::uint32_t> members;
    for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
      if (program.via == 0 || program.via == no) members.push_back(no);
    }
    sessions_.insert(program.name);
    emit(real::StartSession{program, LeaseId(), std::move(members), is_background});
    auto done = play();
    // The real lock gets the model's lease ID, so that the script can name its lease and its key.
    LeaseId& lease = get<real::StartSession>(plan_.steps.back().what).lease;
    if (const client::LockHold* lock = lock_named(program.name)) lease = lock->lease;
    if (const auto* renewal = get_if<client::KeepAlive>(&program.work)) lease = renewal->lease;
    return done;
  }

  const client::LockHold* lock_named(const std::string& name) const {
    const client::Program* program = script::find_program(world(), name).program;
    return program == nullptr ? nullptr : get_if<client::LockHold>(&program->work);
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
    const auto* user = nested_message<rpc::AuthRequest, rpc::AuthUserAddRequest>(&asked.request);
    if (user != nullptr && user->name == "root") plan_.root = {user->name, user->password};
    if (asked.login.name == "root" && plan_.root.password.empty()) plan_.root = asked.login;
    std::string label = text("line {}, `{}`", command_->place.line, asked.line);
    if (const std::size_t times = ++labels_[label]; times > 1) label += text(" ({})", times);
    plan_.model[label] = {"no answer"};
    last_label_ = label;
    const client::Client* known = sim::find_client(world(), client_no);
    pending_.push_back({plan_.steps.size(), client_no, known == nullptr ? 1 : known->next_call()});
    emit(real::SendRequest{
        .label = label,
        .client = client_no,
        .asked = asked,
        .members = asked.each ? asked.among : std::vector{std::max(asked.via, 1U)},
        .is_background = is_background});
    return play();
  }

  net::Lines lines_of(const client::Call& done) const {
    const auto lines_from = [&](std::uint32_t no, const std::optional<server::CallAnswer>& answer) {
      if (no == 0 || no > world().member_count()) return simulated_lines(done.request, answer);
      return simulated_lines(done.request, answer, world().member(no).plan().version);
    };
    if (!done.each) return lines_from(done.via, done.answer);
    net::Lines lines;
    for (const client::CallPart& part : done.parts)
      std::ranges::move(lines_from(part.via, part.answer), std::back_inserter(lines));
    // A failed login ends the call. The real run logs in at each endpoint that is left.
    for (std::size_t i = done.parts.size(); i < done.among.size(); ++i)
      std::ranges::move(lines_from(done.among[i], done.answer), std::back_inserter(lines));
    return lines;
  }

  void collect_answers() {
    std::erase_if(pending_, [&](const PendingCall& pending) {
      const client::Client* client = sim::find_client(world(), pending.client);
      const client::Call* done = client == nullptr ? nullptr : client->calls().find(pending.number);
      if (done == nullptr || !done->answer) return false;
      auto& step = get<real::SendRequest>(plan_.steps[pending.step].what);
      plan_.model[step.label] = lines_of(*done);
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
    script::Expression until;
    if (name == "until") until = arguments.expression("CONDITION");
    if (const std::string term = hidden_term(until); !term.empty()) {
      approximate(text("a client cannot observe `{}`, so the wait is as long as simulated", term));
      until = {};
    }
    if (name == "step") approximate(kOwnSchedule);
    const Nanos before = world().now();
    auto done = play();
    emit_wait(before, until);
    if (done || until.empty()) return done;
    add_unmet(done.error());  // it may wait for a bug that the model does not have
    return {};
  }

  // Lets the real cluster come as far as the model has since the time `before`.
  void emit_wait(Nanos before, const script::Expression& until = {}) {
    real::WaitUntil step{.time = Nanos(world().now().value() - before.value()), .until = until};
    step.leader = script::leader_number(world());
    for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
      const auto status = script::WorldTerms(world())("status", {script::member_text(no)});
      step.statuses.push_back(get<std::string>(status.value().held));
      if (step.leader == 0 || !world().member(no).up() || is_stalled(no)) continue;
      // A member that the leader does not know may have another log, whose indexes mean nothing here.
      const server::Membership& members = world().member(step.leader).running().membership;
      if (no != step.leader && members.find(world().member(no).id()) == nullptr) continue;
      if (are_connected(no, step.leader) &&
          world().member(no).running().applied >= world().member(step.leader).running().applied) {
        step.caught_up.push_back(no);
      }
    }
    emit(std::move(step));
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

  Result<void> stop(const script::Arguments& arguments) {
    emit(real::InjectFault{.member = script::member_number(world(), arguments.text("MEMBER")),
                           .kind = real::InjectFault::Kind::Stop});
    return play();
  }

  Result<void> crash(const script::Arguments& arguments) {
    if (arguments.has("torn")) approximate(kNoTornWrite);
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
    // A real step takes about as long as a shorter wait.
    if (world().now() > before.now() + millis(100).value()) emit_wait(before.now());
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
    const auto* run = get_if<sim::RunLane>(&action);
    if (run != nullptr && is_stepped(*run)) return run_lane(*run, before);
    if (is_of_the_schedule(action)) {
      approximate(kOwnSchedule);
      return {};
    }
    if (const auto* join = get_if<sim::Join>(&action)) {
      auto done = take_start_options(*join);
      return done ? start_member(join->member, true) : done;
    }
    if (const auto* crashed = get_if<sim::Crash>(&action)) {
      if (holds_alternative<disk::KeepTorn>(crashed->survivors.writes)) approximate(kNoTornWrite);
      emit(real::CrashMember{crashed->member});
      return {};
    }
    if (const auto* link = get_if<sim::SetLink>(&action)) return degrade_link(*link);
    if (const auto* fault = get_if<sim::MemberFault>(&action)) return inject(*fault, before);
    const auto* restart = get_if<sim::Restart>(&action);
    if (restart == nullptr) return unmapped("this action works only in the simulator");
    // A member that was added later has --initial-cluster-state=existing, which matters only on an empty disk.
    const server::Member& stopped = before.member(restart->member);
    const bool joins = sim::is_wiped(stopped) && stopped.no() > stopped.plan().initial_members;
    auto done = take_start_options(*restart);
    return done ? start_member(restart->member, joins, restart->force_new_cluster) : done;
  }

  Result<void> inject(const sim::MemberFault& fault, const sim::World& before) {
    auto steps = real_faults_of(fault, before.member(fault.member),
                                get<script::PlainCommand>(command_->body).arguments);
    if (!steps) return fail(steps.error());
    const auto* errors = get_if<sim::FailDisk>(&fault.what);
    if (errors != nullptr && errors->area != sim::DiskArea::None &&
        errors->area != sim::DiskArea::All) {
      approximate("the real member's writes fail in all of its files");
    }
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

  // `Start` is sim::Restart or sim::Join.
  template <class Start>
  Result<void> take_start_options(const Start& start) {
    MemberStart& own = start_of(start.member);
    const script::Arguments& arguments = get<script::PlainCommand>(command_->body).arguments;
    if (start.as) {
      own.release = real_release({.line = *start.as, .patch = start.patch},
                                 arguments.text(arguments.has("--preset") ? "--preset" : "--as"));
      own.is_exact = start.patch.has_value();
    }
    has_bugs_ = has_bugs_ || (!own.is_exact && start.bugs && !start.bugs->empty());
    names_bugs_ = names_bugs_ || (arguments.has("--bug") && arguments.text("--bug") != "none");
    const auto flags = server::etcd_arguments(start.flags);
    if (!flags) return fail(flags.error());
    own.flags.insert(own.flags.end(), flags->begin(), flags->end());
    return {};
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

  // Removed members do not count, so the voters are those of the running member that has applied most.
  bool reaches_quorum(std::uint32_t member) const {
    std::uint32_t newest = member;
    for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
      if (is_stalled(no)) return false;
      if (!world().member(no).up()) continue;
      const server::Member& other = world().member(newest);
      if (!other.up() || world().member(no).running().applied > other.running().applied)
        newest = no;
    }
    script::WorldTerms terms(world());
    using Names = std::vector<script::Value>;
    const auto known = terms("voters", {script::member_text(newest)});
    // A member that has not replayed its log knows none.
    const bool knows_voters = known && !get<Names>(known->held).empty();
    const Names voters = get<Names>((knows_voters ? known : terms("members", {})).value().held);
    const auto reachable = std::ranges::count_if(voters, [&](const script::Value& voter) {
      const std::uint32_t no = script::member_number(world(), get<std::string>(voter.held));
      return no == member || (no != 0 && world().member(no).up() && are_connected(no, member));
    });
    return 2 * reachable > std::ssize(voters);
  }

  Result<void> start_member(std::uint32_t member, bool joins, bool is_forced = false) {
    MemberStart start = start_of(member);
    if (is_forced) start.flags.emplace_back("--force-new-cluster");
    const server::Member& started = world().member(member);
    // A new member runs the release of the members before it.
    if (joins && started.plan().version != start.release.line) {
      start.release = start_of(member).release = real_release(started.plan().release(), "");
    }
    emit(real::StartMember{member, joins, is_forced || reaches_quorum(member), index_of(start),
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
      if (is_on) approximate("real etcd has no failpoint that pauses this goroutine");
      return {};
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

  // Whether a real goroutine can follow this step, because it waits at a gate.
  bool is_stepped(const sim::RunLane& run) const {
    return held_.contains({run.member, run.lane.kind}) &&
           run.lane.kind != server::LaneKind::StreamSend;
  }

  // A real goroutine runs from gate to gate, so it has already done the phases that lie between them.
  Result<void> run_lane(const sim::RunLane& run, const sim::World& before) {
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
  std::set<std::string> sessions_;
  std::string last_label_;  // of a request
  std::map<std::uint32_t, MemberStart> starts_;
  std::map<std::string, std::pair<std::size_t, Blob>> snapshots_;  // by file name: line and content
  std::map<std::string, std::size_t> labels_;                      // how often each was used
  std::vector<PendingCall> pending_;
  // By member: the last step before which its backend had no uncommitted writes.
  std::map<std::uint32_t, std::size_t> committed_before_;
};

// A start with --exact runs the same release whichever binary is tested, so it keeps its bugs.
void remove_bugs(script::CommandBody& body) {
  if (auto* cluster = get_if<script::Cluster>(&body)) {
    if (cluster->preset.starts_with('v')) cluster->version = cluster->preset;
    cluster->preset.clear();
    cluster->bugs.clear();
  }
  if (script::arguments_of(body, "restart") == nullptr &&
      script::arguments_of(body, "join") == nullptr) {
    return;
  }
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
  const bool holds_without_bugs = twin.evidence_held();
  const ConfirmPlan without = twin.finish();
  plan.without_bugs = without.model;
  if (!holds_without_bugs) return;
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

std::string lock_label(const std::string& name) {
  return text("holds({}) at the end", name);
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
