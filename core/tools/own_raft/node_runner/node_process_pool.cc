#include "own_raft/node_runner/node_process_pool.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "base/json_string.h"
#include "base/text.h"
#include "own_raft/node_runner/go_bridge/go_raft_build.h"
#include "own_raft/node_runner/recorded_reads.h"
#include "platform/sandbox/coprocess.h"
#include "platform/sandbox/interpreter_shims.h"
#include "server/simulator/external_node_state.h"
#include "sim/external_node/crash_cause.h"
#include "sim/external_node/determinism_check.h"
#include "sim/external_node/python_tracer.h"

namespace orrery::node_runner {
namespace {

using platform::Coprocess;
using platform::ProcessEnd;
using server::ProgramState;

// Reduces text to one line, so that it fits in a saved run.
std::string one_line(std::string_view text) {
  std::string out = valid_utf8(text);
  std::ranges::replace_if(out, [](char c) { return static_cast<unsigned char>(c) < 0x20; }, ' ');
  while (!out.empty() && out.back() == ' ') out.pop_back();
  return out;
}

std::string how_it_ended(const Coprocess::Answers& answers, const std::string& node_name) {
  const std::string cause = external_node::crash_cause(answers.beside);
  switch (answers.how) {
    case ProcessEnd::OutOfTime:
      return text("{}'s program did not answer EVENT within 2 s of CPU time", node_name);
    case ProcessEnd::Waited: return text("{}'s program did not answer EVENT within 5 s", node_name);
    case ProcessEnd::Talked:
      return text("{}'s program answered EVENT with a line longer than 1 MB", node_name);
    case ProcessEnd::Crashed:
    case ProcessEnd::Overstepped:
    case ProcessEnd::Exited: break;
  }
  const std::string how = answers.how == ProcessEnd::Crashed
                              ? text("signal {}", answers.status)
                              : text("exit status {}", answers.status);
  return text("{}'s program exited while handling EVENT ({}){}{}", node_name, how,
              cause.empty() ? "" : ": ", cause);
}

std::string of_event(std::string sentence, std::uint64_t number) {
  constexpr std::string_view kPlace = "EVENT";
  return sentence.replace(sentence.find(kPlace), kPlace.size(), text("event {}", number));
}

// Puts the Python tracer between the interpreter and the script. Any other program traces itself, or not at all.
std::vector<std::string> with_tracer(std::vector<std::string> argv) {
  if (!argv.empty() && argv.front().ends_with(".py")) argv.insert(argv.begin(), "python3");
  const auto script =
      std::ranges::find_if(argv, [](const std::string& word) { return word.ends_with(".py"); });
  if (script == argv.end()) return argv;
  const std::string name = argv.front().substr(argv.front().rfind('/') + 1);
  const bool is_python = name.starts_with("python") || name.starts_with("pypy");
  const bool runs_script = std::none_of(
      argv.begin(), script, [](const std::string& word) { return word == "-m" || word == "-c"; });
  if (is_python && runs_script) {
    argv.insert(script, {"-c", std::string(external_node::python_tracer())});
  }
  return argv;
}

// The members of a Go Raft draw their common snapshot interval from it.
std::string cluster_seed_field(const sim::World& world) {
  if (!external_node::is_go_raft(world.config().program)) return {};
  return text(R"(, "cluster_seed": {})", static_cast<std::uint32_t>(world.config().seed));
}

}  // namespace

std::vector<std::string> split_command(const std::string& program) {
  std::vector<std::string> out;
  std::string word;
  char quote = 0;
  bool is_word = false;
  for (const char c : program) {
    if (quote != 0) {
      if (c == quote) {
        quote = 0;
      } else {
        word += c;
      }
    } else if (c == '\'' || c == '"') {
      quote = c;
      is_word = true;
    } else if (c == ' ' || c == '\t') {
      if (is_word) out.push_back(std::exchange(word, {}));
      is_word = false;
    } else {
      word += c;
      is_word = true;
    }
  }
  if (is_word) out.push_back(word);
  return out;
}

// The processes, by member.
struct NodeProcessPool::Players {
  struct Player {
    std::optional<Coprocess> process;
    std::string program;
    Digest knows = 0;  // the digest of its seed, and of its events and replies since its last start
  };

  // The second copy of a member's program.
  struct Traced {
    std::optional<Coprocess> process;
    std::size_t count = 0;  // of the events that it has received
    std::string last_event;
  };

  Result<sim::Reply> answer(const sim::World& world, std::uint32_t member);
  Result<std::vector<std::string>> trace(const sim::World& world, std::uint32_t member,
                                         std::size_t from);
  Result<void> begin(Player& player, const std::string& program);
  Result<std::vector<std::string>> command_of(const std::string& program);
  Result<Coprocess> start(std::vector<std::string> argv, const Coprocess::Limits& limits);
  std::string event_lines(const sim::World& world, std::uint32_t member, std::size_t from,
                          std::size_t end, bool is_traced = false) const;

  std::map<std::uint32_t, Player> all;
  std::map<std::uint32_t, Traced> traced;
  std::map<std::string, std::string> found_behind;        // shims
  std::map<std::string, std::vector<std::string>> built;  // the commands of Go Rafts
  RecordedReads reads;
};

NodeProcessPool::NodeProcessPool() : players_(std::make_shared<Players>()) {}

sim::ExternalNodeInterface NodeProcessPool::programs() const {
  const auto answer = [players = players_](const sim::World& world, std::uint32_t member) {
    return players->answer(world, member);
  };
  const auto trace = [players = players_](const sim::World& world, std::uint32_t member,
                                          std::size_t from) {
    return players->trace(world, member, from);
  };
  return {.answer = answer, .trace = trace, .restart = [players = players_] { *players = {}; }};
}

Result<void> NodeProcessPool::prepare(const std::string& program) const {
  const auto command = players_->command_of(program);
  return command ? Result<void>() : fail(command.error());
}

NodeProcessPool NodeProcessPool::without_processes() const {
  NodeProcessPool out;
  out.players_->built = players_->built;
  return out;
}

Result<std::vector<std::string>> NodeProcessPool::Players::command_of(const std::string& program) {
  const auto raft = external_node::go_raft_of(program);
  if (!raft) return split_command(program);
  if (const auto known = built.find(program); known != built.end()) return known->second;
  auto command = build_go_raft(*raft);
  if (command) built[program] = *command;
  return command;
}

std::string NodeProcessPool::Players::event_lines(const sim::World& world, std::uint32_t member,
                                                  std::size_t from, std::size_t end,
                                                  bool is_traced) const {
  std::string lines;
  for (std::size_t i = from; i < end; ++i) {
    lines += sim::wire_event(world, member, i, is_traced);
    if (i == 0)
      lines.insert(lines.size() - 1, cluster_seed_field(world) + reads.start_fields(world, member));
    lines += '\n';
  }
  return lines;
}

Result<Coprocess> NodeProcessPool::Players::start(std::vector<std::string> argv,
                                                  const Coprocess::Limits& limits) {
  if (argv.empty()) {
    return fail(Errc::InvalidArgument,
                "the command that starts your Raft implementation is empty; expected a command "
                "such as \"python3 node.py\"");
  }
  std::string& found = found_behind[argv.front()];
  if (found.empty()) found = platform::behind_shim(argv.front());
  argv.front() = found;
  return Coprocess::start(argv, limits);
}

Result<std::vector<std::string>> NodeProcessPool::Players::trace(const sim::World& world,
                                                                 std::uint32_t member,
                                                                 std::size_t from) {
  constexpr Coprocess::Limits kTraceLimits{.cpu_ms = 10'000, .line = std::uint64_t{16} << 20U};
  const ProgramState& state = *world.member(member).program();
  if (from == state.answers.size()) {
    reads.adopt(world);
    return std::vector<std::string>();
  }
  Traced& copy = traced[member];
  if (from == 0 || !copy.process || copy.count != from ||
      copy.last_event != state.events[from - 1]) {
    copy = {};
    const auto command = command_of(world.config().program);
    if (!command) return fail(command.error());
    auto process = start(with_tracer(*command), kTraceLimits);
    if (!process) return fail(process.error());
    copy.process = std::move(*process);
  }
  const std::size_t end = state.answers.size();
  Coprocess::Answers answers =
      copy.process->ask(event_lines(world, member, copy.count, end, true), end - copy.count);
  if (answers.has_ended) copy.process.reset();
  if (answers.lines.empty() && copy.count == 0) {
    const std::string cause = external_node::crash_cause(answers.beside);
    return fail(Errc::InvalidArgument,
                text("`{}` does not start in this directory{}{}", world.config().program,
                     cause.empty() ? "" : ": ", cause));
  }
  const auto known = static_cast<std::ptrdiff_t>(std::min(from - copy.count, answers.lines.size()));
  answers.lines.erase(answers.lines.begin(), answers.lines.begin() + known);
  copy.count = end;
  copy.last_event = state.events[end - 1];
  return std::move(answers.lines);
}

Result<void> NodeProcessPool::Players::begin(Player& player, const std::string& program) {
  if (player.process && player.program == program) return {};
  const auto command = command_of(program);
  if (!command) return fail(command.error());
  auto process = start(*command, {});
  if (!process) return fail(process.error());
  player = {.process = std::move(*process), .program = program, .knows = 0};
  return {};
}

Result<sim::Reply> NodeProcessPool::Players::answer(const sim::World& world, std::uint32_t member) {
  const ProgramState& state = *world.member(member).program();
  const std::string node_name = text("n{}", member);
  Player& player = all[member];
  const bool was_there = player.process.has_value();
  const auto begun = begin(player, world.config().program);
  if (!begun) return fail(begun.error());
  const std::size_t known = state.answers.size();
  const Digest seed = sim::start_seed(world, member);
  const bool goes_on = known == 0 || player.knows == combine(seed, state.so_far);
  const std::uint64_t first = state.next_number() - (goes_on ? 0 : known);
  const std::size_t count = goes_on ? 1 : known + 1;
  sim::Reply reply{.member = member};
  // The earlier events are sent on their own, so that their output is not taken for this step's.
  Coprocess::Answers answers;
  if (!goes_on) answers = player.process->ask(event_lines(world, member, 0, known), known);
  if (!answers.has_ended) {
    std::vector<std::string> earlier = std::move(answers.lines);
    answers = player.process->ask(event_lines(world, member, known, known + 1), 1);
    answers.lines.insert(answers.lines.begin(), earlier.begin(), earlier.end());
    reply.beside = valid_utf8(answers.beside);
  }
  if (answers.has_ended) {
    player.process.reset();
    // A program that cannot be started at all is a setup error, not a faulty member.
    if (!was_there && answers.lines.empty() && answers.how == ProcessEnd::Exited &&
        answers.status == platform::Child::kNoProgram) {
      return fail(Errc::NotFound,
                  text("{}: there is no such program", split_command(player.program).front()));
    }
    if (answers.lines.size() < count) {
      reply.trouble = of_event(how_it_ended(answers, node_name), first + answers.lines.size());
      return reply;
    }
  }
  for (std::size_t i = 0; i + 1 < count; ++i) {
    const std::string changed =
        external_node::difference(state.answers[i], one_line(answers.lines[i]));
    if (changed.empty()) continue;
    player.process.reset();
    reply.trouble =
        text("n{}, event {}: {}. If you edited the program during this run, use `rerun`", member,
             first + i, changed);
    return reply;
  }
  reply.said = one_line(answers.lines.back());
  if (const auto go = built.find(player.program); go != built.end())
    keep_go_raft_reads(go->second, reply.said);
  player.knows = combine(seed, server::chained(state.so_far, state.next_event(), reply.said));
  return reply;
}

}  // namespace orrery::node_runner
