#include "cli/fuzz/go_raft_campaign.h"

#include "base/digest.h"
#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "cli/print.h"
#include "platform/real_path.h"
#include "platform/user_directories.h"
#include "sim/external_node/go_raft.h"
#include "sim/invariants/program_diagnostics.h"

namespace orrery::cli {
namespace {

// The working directory is often the student's folder, which is never written to.
std::string failures_folder(const std::string& raft_folder) {
  const std::string home = platform::data_home();
  return text("{}/orrery/failures/{}-{:04x}", home.empty() ? platform::cache_home() : home,
              raft_folder.substr(raft_folder.rfind('/') + 1), digest_of(raft_folder) & 0xffffU);
}

}  // namespace

Result<void> choose_go_raft(FuzzCommand& command) {
  if (command.go_raft.empty()) return {};
  const fuzz::FuzzOptions& options = command.options;
  if (!options.program.empty() || !command.client.empty() || command.coverage ||
      !(options.bugs + options.without + options.preset + options.release).empty()) {
    return fail(Errc::InvalidArgument,
                "--go-raft runs your Raft in place of Orrery's etcd, so it cannot be used with "
                "--program, --client, --coverage, --bug, --without, --preset or --as");
  }
  // The saved run then opens from any directory.
  const std::string absolute = platform::real_path(command.go_raft);
  auto program =
      external_node::go_raft_program(absolute.empty() ? command.go_raft : absolute, command.part);
  if (!program) return fail(program.error());
  command.options.program = *std::move(program);
  command.shrink = true;
  if (command.save.empty() && !absolute.empty()) command.save = failures_folder(absolute);
  return {};
}

Result<void> build_go_raft(const FuzzCommand& command) {
  if (command.go_raft.empty()) return {};
  err(text("Building {}. The first build can take a minute.\n", command.go_raft));
  return command.nodes.prepare(command.options.program);
}

std::string go_raft_failed(const FuzzCommand& command, const fuzz::FuzzFind& find,
                           std::uint64_t seed, const std::string& file) {
  std::string out = text("\nSeed {}: {}\n", seed, invariants::failure_sentence(find.violation));
  const std::size_t count = find.scenario.lines.size();
  out += text("It fails in step {}, with {} members{}\n", find.steps, find.scenario.config.members,
              count == 0 ? ", as they start." : ", after these commands:");
  for (const fuzz::ScenarioLine& line : find.scenario.lines) out += text("    {}\n", line.text);
  if (find.warning) {
    out += guessed_state_warning(text("step {}", find.warning->step), find.warning->what);
  }
  if (command.part.empty() && find.steps > 0) {
    out += "All of lab 3 was checked. If you have not finished it, add --part 3A, 3B or 3C.\n";
  }
  return out + text(
                   "\nOpen it in the debugger:  orrery-gui {0}\nReplay it after an edit:  orrery "
                   "rerun {0}\n\n",
                   shell_word(file));
}

std::string go_raft_passed(const FuzzCommand& command, std::uint64_t last_seed) {
  return text(
      "No failure was found, which does not prove that there is none. For more seeds:\n"
      "    orrery fuzz --go-raft {}{} --seeds {}..{}\n"
      "Orrery does not detect data races, so run `go test -race` too.\n",
      shell_word(command.go_raft), command.part.empty() ? "" : " --part " + command.part,
      last_seed + 1, last_seed + 2'000);
}

std::string guessed_state_warning(const std::string& when, const Violation& violation) {
  return text("Warning, from fields whose meaning Orrery guessed: in {}, {} seems violated: {}\n",
              when, violation.invariant, violation.sentence);
}

}  // namespace orrery::cli
