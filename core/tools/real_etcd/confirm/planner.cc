#include "real_etcd/confirm/planner.h"

#include <algorithm>

#include "base/text.h"
#include "real_etcd/confirm/real_terms.h"
#include "real_etcd/mirror/mirrorable_commands.h"
#include "script/console/show/unmet_goals.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/etcdctl/etcdctl.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/command_tokens.h"
#include "script/requests/client_submission.h"
#include "script/requests/recorded_requests.h"

namespace orrery::real_etcd {
namespace {

bool is_armed_crash(const script::PlainCommand& command) {
  return command.row->name == "crash" && command.arguments.is_on("--arm");
}

// Whether the command is mapped by the actions that it performs in the model.
bool performs_actions(const script::CommandRow& row) {
  // Real etcd cannot leave out a safety rule.
  return (row.actions != nullptr && row.name != "rule") || row.name == "perform";
}

rpc::WatchResponse cancellation() {
  rpc::WatchResponse out;
  out.canceled = true;
  return out;
}

}  // namespace

std::unexpected<Error> unmapped(std::string reason) {
  return fail(Errc::Unavailable, std::move(reason));
}

Result<void> Planner::add(const script::Command& command) {
  command_ = &command;
  auto done = map_command();
  collect_answers();
  // A real member may be ahead of the model with a request that is still in progress.
  for (std::uint32_t no = 1; pending_.empty() && no <= world().member_count(); ++no) {
    if (!has_uncommitted_writes(no)) committed_before_[no] = plan_.steps.size();
  }
  return done;
}

// `cancel --kill` gets no response, but the cancellation that stands for it on real etcd does.
static void add_ending_if_killed(net::Lines& lines, const client::Watch& watch) {
  for (const rpc::WatchResponse& one : watch.responses) {
    if (one.canceled) return;
  }
  if (watch.state == client::Watch::State::Canceled && script::is_recorded_line(watch.line))
    add_watch_response(lines, cancellation());
}

ConfirmPlan Planner::finish() {
  auto settle = script::parse_command_text("", "settle");
  if (settle) settle->place.line = 0;
  if (settle && has_cluster_) (void)add(*settle);
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    for (const std::string_view term : kFinalTerms) {
      const auto value = script::WorldTerms(world())(term, {script::member_text(no)});
      plan_.model[final_label(no, term)] = {value ? script::to_text(*value) : "unknown"};
    }
  }
  plan_.members = world().member_count();
  for (const std::string& name : watches_) {
    net::Lines& lines = plan_.model["watch " + name];
    const client::Watch* watch = script::find_watch(world(), name).watch;
    if (watch == nullptr) continue;
    for (const rpc::WatchResponse& one : watch->responses) {
      add_watch_response(lines, one);
      if (one.cancel_reason != wire_text(Errc::NoLeader)) continue;
      plan_.approximated.push_back(
          text("{} ends when its member has no leader, but the real watch stays open", name));
    }
    add_ending_if_killed(lines, *watch);
  }
  for (const std::string& name : sessions_) {
    const auto holds = script::WorldTerms(world())("holds", {script::Value(name)});
    if (holds) plan_.model[lock_label(name)] = {script::to_text(*holds)};
  }
  return plan_;
}

Result<void> Planner::play() {
  const script::Outcome outcome = model_.execute(*command_);
  if (!outcome.error) return {};
  return fail(Errc::Expectation, outcome.error->detail);
}

std::string Planner::at_this_line(std::string_view message) const {
  return text("line {}, `{}`: {}", command_->place.line, script::to_text(command_->body), message);
}

void Planner::approximate(std::string_view reason) {
  std::string message = at_this_line(reason);
  if (std::ranges::count(plan_.approximated, message) == 0)
    plan_.approximated.push_back(std::move(message));
}

Result<void> Planner::map_command() {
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
  if (plain->row->is(script::Trait::Advances)) return wait(name, plain->arguments);
  if (name == "stop") return stop();
  if (is_armed_crash(*plain)) {
    return unmapped(
        "`--arm` works only in the simulator; send the request with `&`, and then use `crash ... "
        "at POINT`");
  }
  // A point such as apply.change is a phase of the model, not a gofail failpoint.
  if (name == "crash" && !plain->arguments.text("POINT").contains('.')) {
    return crash(plain->arguments);
  }
  if (performs_actions(*plain->row)) return map_actions();
  return unmapped(text("the command `{}` works only in the simulator", name));
}

Result<void> Planner::expect(const script::Arguments& arguments) {
  // Real etcd's responses are compared with the model's anyway.
  if (arguments.has("pasted")) return play().or_else([](const Error&) { return Result<void>(); });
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
  real::Expect step =
      is_output ? expected_output(arguments) : visible_part(arguments.expression("ASSERTION"));
  step.holds_in_model = held.has_value();
  emit(std::move(step));
  return {};
}

void Planner::add_unmet(const Error& error) {
  const std::string place = script::to_text(command_->place) + ": ";
  const std::size_t prefix_length = error.detail.starts_with(place) ? place.size() : 0;
  plan_.unmet.push_back(
      text("line {}: {}", command_->place.line, error.detail.substr(prefix_length)));
}

// A real lock or keep-alive does not record the events that it receives.
std::optional<UnreadableTerm> Planner::unobservable_term(
    const script::Expression& condition) const {
  for (const script::ExpressionNode& node : condition.nodes) {
    const auto* term = get_if<script::StateTerm>(&node.what);
    if (term == nullptr ||
        !course::is_one_of(term->name, {"events", "revision", "revisions", "values"}))
      continue;
    const auto* subject = get_if<script::Literal>(&condition.nodes[term->arguments.front()].what);
    if (subject != nullptr && sessions_.contains(get<std::string>(subject->value.held)))
      return UnreadableTerm{term->name};
  }
  return unreadable_term(condition, {oldest_minor_, world().member_count()});
}

real::Expect Planner::visible_part(const script::Expression& whole) {
  const auto within = script::eventually_within(whole);
  real::Expect step{.conditions = {}, .is_last = true, .within = within.value_or(Nanos(0))};
  script::Expression body = whole;
  if (within) body.nodes.pop_back();
  evidence_held_ = true;
  for (const script::Expression& operand : course::conditions_in(body)) {
    // Parsing the text again drops the nodes of the earlier operands.
    const script::Expression part =
        script::parse_invariant(script::to_text(operand)).value_or(operand);
    if (const auto hidden = unobservable_term(part)) {
      plan_.unchecked.push_back(script::to_text(part) +
                                (hidden->reason.empty() ? "" : text(" ({})", hidden->reason)));
      continue;
    }
    plan_.checked.push_back(script::to_text(part));
    step.conditions.push_back(part);
    plan_.checks_assertions = plan_.checks_assertions || asks_about_assertions(part);
    evidence_held_ = evidence_held_ && script::holds(part, model_.terms(part)).value_or(false);
  }
  return step;
}

bool Planner::is_output_of_last_request(const script::Arguments& arguments) const {
  const client::Call* last = model_.last_request().call(model_.world());
  if (arguments.has("WATCH") || last == nullptr || !last->answer || last->each) return false;
  const script::Printed printed = script::print_call(*last);
  return !last_label_.empty() &&
         printed.out + printed.err == model_.last_request().output(model_.world(), "");
}

real::Expect Planner::expected_output(const script::Arguments& arguments) {
  real::Expect step{.conditions = {}, .is_last = true, .output_of = last_label_};
  for (const script::SourceLine& line : arguments.lines_below()) step.output.push_back(line.text);
  plan_.checked.push_back("the output of " + last_label_);
  return step;
}

}  // namespace orrery::real_etcd
