#include "own_raft/raft_script/script.h"

#include "base/strings/split.h"
#include "base/text.h"
#include "own_raft/raft_script/confchange.h"
#include "own_raft/raft_script/datadriven.h"
#include "own_raft/raft_script/interaction.h"
#include "own_raft/raft_script/quorum.h"

namespace orrery::raft_script {

namespace {

// The state that persists between directives.
struct Runner {
  Environment environment;
  Changer changer;

  std::string answer(const Directive& directive) {
    if (directive.command == "committed" || directive.command == "vote") {
      return perform_quorum(directive);
    }
    if (is_conf_change_command(directive.command)) {
      return perform_conf_change(changer, directive);
    }
    return perform(environment, directive);
  }
};

// Both texts line by line, the common head and tail as context.
std::string difference(std::string_view expected, std::string_view actual) {
  const auto want = lines_in(expected);
  const auto got = lines_in(actual);
  std::size_t head = 0;
  while (head < want.size() && head < got.size() && want[head] == got[head]) ++head;
  std::size_t tail = 0;
  while (tail < want.size() - head && tail < got.size() - head &&
         want[want.size() - 1 - tail] == got[got.size() - 1 - tail]) {
    ++tail;
  }
  std::string out;
  for (std::size_t i = head < 3 ? 0 : head - 3; i < head; ++i) out += text("   {}\n", want[i]);
  for (std::size_t i = head; i < want.size() - tail; ++i) out += text("  -{}\n", want[i]);
  for (std::size_t i = head; i < got.size() - tail; ++i) out += text("  +{}\n", got[i]);
  return out;
}

}  // namespace

Result<ScriptReport> run_script(std::string_view name, std::string_view content) {
  const auto directives = parse(name, content);
  if (!directives) return fail(directives.error());
  ScriptReport report;
  Runner runner;
  std::size_t copied = 0;
  for (const Directive& directive : *directives) {
    std::string actual = runner.answer(directive);
    if (!actual.empty() && actual.back() != '\n') actual += '\n';
    ++report.directives;
    if (actual != directive.expected) {
      ++report.mismatches;
      report.diff += text("{}:{}: {}\n{}", name, directive.line, directive.command,
                          difference(directive.expected, actual));
    }
    report.rewritten += content.substr(copied, directive.answer_begin - copied);
    report.rewritten += answer_block(actual);
    copied = directive.answer_end;
  }
  report.rewritten += content.substr(copied);
  return report;
}

}  // namespace orrery::raft_script
