#include "serve/etcd/serving/live_console.h"

#include <array>
#include <poll.h>
#include <unistd.h>
#include <utility>

#include "base/text.h"
#include "debugger/lines/field_path.h"
#include "platform/print.h"
#include "platform/terminal.h"
#include "script/console/show/show.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/help.h"
#include "script/console/syntax/parser.h"
#include "script/language/expression/evaluate.h"
#include "script/requests/member_references.h"

namespace orrery::etcd {

namespace {

constexpr int kShutdownPollMs = 200;  // between checks for shutdown

// Reports whether the command is available here: those that produce actions, now or later, and two that only inspect.
bool is_understood(const script::CommandRow& row) {
  return row.actions != nullptr || row.is(script::Trait::Defers) || row.name == "show" ||
         row.name == "print";
}

std::string help() {
  std::string out = "Commands for a running server:\n";
  for (const script::CommandRow& row : script::command_table()) {
    if (!is_understood(row) && row.name != "quit") continue;
    out += text("  {:<52} {}\n", script::usage_line(row), row.help);
  }
  return out;
}

Result<std::string> show(const sim::World& world, const script::Arguments& arguments) {
  const script::ShowTarget target = script::what_to_show(arguments);
  if (target.party.empty() && target.aspect == "violations") {
    return fail(Errc::Unsupported,
                "`show violations` is not available on a running server; save the run with "
                "--record and check it with `orrery replay --checks`");
  }
  if (arguments.has("story")) {
    return fail(Errc::Unsupported,
                "`show story` is not available on a running server; save the run with --record and "
                "`load` it in `orrery console`");
  }
  return script::shown(world, target);
}

Result<std::string> print(const sim::World& world, const script::Arguments& arguments) {
  const script::Capture& typed = *arguments.find("EXPR");
  if (typed.expression.empty()) return fail(script::why_not_a_term(typed.place, typed.text));
  const auto value = script::evaluate(typed.expression, script::WorldTerms(world));
  if (!value) return fail(value.error());
  return script::to_text(*value) + "\n";
}

// Returns a warning about the consequences of stalling a member, to show beforehand, or an empty string.
std::string cost_of(const sim::World& world, const std::vector<sim::Action>& actions) {
  for (const sim::Action& action : actions) {
    const auto* held = get_if<sim::Hold>(&action);
    const auto* lane = held == nullptr ? nullptr : get_if<sim::RunLane>(&held->what);
    const bool is_raft = lane != nullptr && (lane->lane.kind == server::LaneKind::Node ||
                                             lane->lane.kind == server::LaneKind::Raft);
    if (!is_raft || !world.member(lane->member).up()) continue;
    const server::VolatileState& memory = world.member(lane->member).running();
    if (memory.seen_role != raft::RoleName::Leader || memory.membership.members().size() == 1)
      continue;
    const Nanos election_timeout = world.config().settings.raft.election_timeout();
    return text(
        "n{} is the leader, and `hold` has paused its Raft loop; unless you `release` it within {} "
        "ms, the other members will elect a new leader\n",
        lane->member, election_timeout.value() / 1'000'000);
  }
  return {};
}

// Performs the command's actions, and returns one line for each, in the format of a saved run.
Result<std::string> perform_actions(net::LiveWorld& live, const script::PlainCommand& command) {
  const auto actions = command.row->actions(live.world(), command.arguments);
  if (!actions) return fail(actions.error());
  if (!actions->notice.empty()) platform::out(actions->notice + "\n");
  platform::out(cost_of(live.world(), actions->all));
  const sim::World before = live.world();
  std::string done = actions->all.empty() ? actions->already + "\n" : "";
  for (const sim::Action& action : actions->all) {
    if (const auto acted = live.act(action); !acted) return fail(acted.error());
    done += sim::to_text(action) + "\n";
  }
  live.conditions().endings().note(command, before, before.now());
  return done;
}

Result<std::string> await_moment(net::LiveWorld& live, const script::Arguments& arguments) {
  auto condition = script::condition_of(arguments);
  if (!condition) return fail(condition.error());
  if (!condition->event.empty()) {
    return fail(Errc::Unsupported,
                "a running server cannot wait for an event; use a condition, such as `when "
                "n1.commit > 5 crash n1`");
  }
  live.await(std::move(*condition));
  live.set_fault_callback(
      [](const std::string& description) { platform::out(description + "\n"); });
  return std::string();
}

Result<std::string> output_of_command(net::LiveWorld& live, const script::PlainCommand& command) {
  const std::string_view name = command.row->name;
  if (name == "show") return show(live.world(), command.arguments);
  if (name == "print") return print(live.world(), command.arguments);
  if (name == "when") return await_moment(live, command.arguments);
  return perform_actions(live, command);
}

void carry_out(net::LiveWorld& live, const script::PlainCommand& typed) {
  const auto named = script::resolved(typed, live.world());
  if (!named) return (void)platform::stopped(named.error());
  const auto output = output_of_command(live, *named);
  if (output) platform::out(*output);
  if (!output) (void)platform::stopped(output.error());
}

// Only the foreground process may read from a terminal.
bool may_read() {
  return !platform::is_terminal(platform::StandardStream::In) ||
         ::tcgetpgrp(STDIN_FILENO) == ::getpgrp();
}

}  // namespace

LiveConsole::LiveConsole(net::LiveServer& api_server)
    : api_server_(&api_server), thread_([this] { read(); }) {}

LiveConsole::~LiveConsole() {
  over_ = true;
  thread_.join();
}

void LiveConsole::read() {
  std::string waiting;
  while (!over_) {
    pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
    if (::poll(&input, 1, kShutdownPollMs) <= 0) continue;
    if (!may_read()) {
      (void)::poll(nullptr, 0, kShutdownPollMs);
      continue;
    }
    std::array<char, 4096> buffer{};
    const ssize_t got = ::read(STDIN_FILENO, buffer.data(), buffer.size());
    if (got <= 0) return take(waiting);
    waiting.append(buffer.data(), static_cast<std::size_t>(got));
    for (std::size_t end = waiting.find('\n'); end != std::string::npos; end = waiting.find('\n')) {
      take(waiting.substr(0, end));
      waiting.erase(0, end + 1);
    }
  }
}

void LiveConsole::take(const std::string& line) {
  const script::SourceLine source{.file = "console", .number = 1, .text = line};
  if (script::is_empty_line(source)) return;
  const auto command = script::parse_command(source);
  if (!command) {
    (void)platform::stopped(command.error());
    return;
  }
  const auto* plain = get_if<script::PlainCommand>(&command->body);
  if (plain != nullptr && plain->row->name == "quit") {
    api_server_->stop();
  } else if (plain != nullptr && plain->row->name == "help") {
    platform::out(help());
  } else if (plain != nullptr && is_understood(*plain->row)) {
    api_server_->post([order = *plain](net::LiveWorld& live) { carry_out(live, order); });
  } else {
    platform::err(
        text("orrery: {}: this command is not available on a running server; `help` lists those "
             "that are\n",
             line));
  }
}

}  // namespace orrery::etcd
