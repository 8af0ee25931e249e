#include "tools/node_runner/node_process_pool.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "base/json_string.h"
#include "base/text.h"
#include "platform/sandbox/coprocess.h"
#include "platform/sandbox/interpreter_shims.h"
#include "server/external_node_state.h"
#include "tools/node_runner/determinism_check.h"

namespace orrery::node_runner {
namespace {

using platform::Coprocess;
using platform::ProcessEnd;
using server::ProgramState;

// Reduces text to one line, so that it fits in a saved run.
std::string one_line(std::string_view words) {
  std::string out = valid_utf8(words);
  std::ranges::replace_if(out, [](char c) { return static_cast<unsigned char>(c) < 0x20; }, ' ');
  while (!out.empty() && out.back() == ' ') out.pop_back();
  return out;
}

// The last lines that say something, as people read them.
std::string last_words(const std::string& beside) {
  constexpr std::size_t kShown = 400;
  std::string all = valid_utf8(beside);
  while (!all.empty() && (all.back() == '\n' || all.back() == ' ')) all.pop_back();
  if (all.size() > kShown) all = "..." + valid_utf8(all.substr(all.size() - kShown));
  return all;
}

std::string how_it_ended(const Coprocess::Answers& answers, const std::string& who) {
  const std::string words = last_words(answers.beside);
  switch (answers.how) {
    case ProcessEnd::OutOfTime:
      return text("{}'s program did not answer EVENT within 2 s of CPU time", who);
    case ProcessEnd::Waited: return text("{}'s program did not answer EVENT within 5 s", who);
    case ProcessEnd::Talked:
      return text("{}'s program answered EVENT with a line longer than 1 MB", who);
    case ProcessEnd::Crashed:
    case ProcessEnd::Overstepped:
    case ProcessEnd::Exited: break;
  }
  const std::string how = answers.how == ProcessEnd::Crashed
                              ? text("signal {}", answers.status)
                              : text("exit status {}", answers.status);
  return text("{}'s program exited while handling EVENT ({}){}{}", who, how,
              words.empty() ? "" : ": ", words);
}

std::string of_event(std::string sentence, std::uint64_t number) {
  constexpr std::string_view kPlace = "EVENT";
  return sentence.replace(sentence.find(kPlace), kPlace.size(), text("event {}", number));
}

}  // namespace

std::vector<std::string> words_of(const std::string& program) {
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
    Digest knows = 0;  // the digest of its events and replies since its last start
  };

  Result<sim::Reply> answer(const sim::World& world, std::uint32_t member);
  Result<void> begin(Player& player, const std::string& program);

  std::map<std::uint32_t, Player> all;
  std::map<std::string, std::string> found_behind;  // shims
};

NodeProcessPool::NodeProcessPool() : players_(std::make_shared<Players>()) {}

sim::ExternalNodeInterface NodeProcessPool::programs() const {
  const auto answer = [](void* players, const sim::World& world, std::uint32_t member) {
    return static_cast<Players*>(players)->answer(world, member);
  };
  return {.answer = answer, .whose = players_.get()};
}

Result<void> NodeProcessPool::Players::begin(Player& player, const std::string& program) {
  if (player.process && player.program == program) return {};
  std::vector<std::string> words = words_of(program);
  if (words.empty()) {
    return fail(Errc::WrongUse,
                "the command that starts your Raft implementation is empty; expected a command "
                "such as \"python3 node.py\"");
  }
  std::string& found = found_behind[words.front()];
  if (found.empty()) found = platform::behind_shim(words.front());
  words.front() = found;
  auto process = Coprocess::start(words, {});
  if (!process) return fail(process.error());
  player = {.process = std::move(*process), .program = program, .knows = 0};
  return {};
}

Result<sim::Reply> NodeProcessPool::Players::answer(const sim::World& world, std::uint32_t member) {
  const ProgramState& state = *world.member(member).program();
  const std::string who = text("n{}", member);
  Player& player = all[member];
  const bool was_there = player.process.has_value();
  const auto begun = begin(player, world.config().program);
  if (!begun) return fail(begun.error());
  const std::size_t known = state.answers.size();
  const bool goes_on = known == 0 || player.knows == state.so_far;
  std::string lines;
  for (std::size_t i = goes_on ? known : 0; i < known; ++i) lines += state.events[i] + "\n";
  lines += state.next_event() + "\n";
  const std::uint64_t first = state.next_number() - (goes_on ? 0 : known);
  const std::size_t count = goes_on ? 1 : known + 1;
  sim::Reply reply{.member = member};
  Coprocess::Answers answers = player.process->ask(lines, count);
  reply.beside = goes_on ? valid_utf8(answers.beside) : std::string();
  if (answers.has_ended) {
    player.process.reset();
    // A program that cannot be started at all is a setup error, not a faulty member.
    if (!was_there && answers.lines.empty() && answers.how == ProcessEnd::Exited &&
        answers.status == platform::Child::kNoProgram) {
      return fail(Errc::WrongUse,
                  text("{}: there is no such program", words_of(player.program).front()));
    }
    if (answers.lines.size() < count) {
      reply.trouble = of_event(how_it_ended(answers, who), first + answers.lines.size());
      return reply;
    }
  }
  for (std::size_t i = 0; i + 1 < count; ++i) {
    const std::string changed = difference(state.answers[i], one_line(answers.lines[i]));
    if (changed.empty()) continue;
    player.process.reset();
    reply.trouble = text("n{}, event {}: {}", member, first + i, changed);
    return reply;
  }
  reply.said = one_line(answers.lines.back());
  player.knows = server::chained(state.so_far, state.next_event(), reply.said);
  return reply;
}

}  // namespace orrery::node_runner
