#include "cli/fuzz/go_raft_campaign.h"

#include <vector>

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

std::string guessed_state_warning(const std::string& when, const Violation& violation) {
  return text("Warning, from fields whose meaning Orrery guessed: in {}, \"{}\" is violated: {}\n",
              when, violation.invariant, violation.sentence);
}

std::vector<std::string> untested_parts(const FuzzCommand& command,
                                        const fuzz::GoRaftTally& tally) {
  using external_node::LabPart;
  const LabPart last =
      external_node::go_raft_of(command.options.program).value_or(external_node::GoRaft{}).part;
  std::vector<std::string> out;
  const auto add = [&](LabPart part, const char* name, const char* reason) {
    out.push_back(
        text("{} ({}), because {}", name, to_text(part), part > last ? "of --part" : reason));
  };
  if (!tally.has_applied) add(LabPart::Log, "log replication", "no server applied an entry");
  if (!tally.has_restarted) add(LabPart::Persistence, "persistence", "no server was restarted");
  if (!tally.has_snapshot) {
    add(LabPart::Snapshots, "snapshots",
        "no server saved one. That takes enough seeds, and the Snapshot method and ApplyMsg fields "
        "of the labs since 2021");
  }
  return out;
}

// Lists either the reads that succeeded or the others. An unset variable is neither.
std::vector<std::string> listed_reads(const fuzz::GoRaftTally& tally, bool have_failed) {
  std::vector<std::string> out;
  for (const auto& [name, record] : tally.reads) {
    const bool is_missing = record == "missing";
    if (record == "folder" || (is_missing && name.starts_with('$'))) continue;
    if (have_failed != (is_missing || record.starts_with("withheld"))) continue;
    out.push_back(record.starts_with("copy ") ? name : text("{} ({})", name, record));
  }
  return out;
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
    out += "If you have not finished lab 3, add --part 3A, 3B or 3C.\n";
  }
  return out + text(
                   "\nOpen it in the debugger:  orrery-gui {0}\nReplay it after an edit:  orrery "
                   "rerun {0}\n\n",
                   shell_word(file));
}

std::string go_raft_warned(const fuzz::FuzzFind& find, std::uint64_t seed,
                           const std::string& file) {
  return text("\n{}Open it in the debugger:  orrery-gui {}\n\n",
              guessed_state_warning(text("seed {}", seed), find.violation), shell_word(file));
}

std::string go_raft_passed(const FuzzCommand& command, const fuzz::GoRaftTally& tally,
                           std::uint64_t last_seed) {
  std::string out = text(
      "No failure was found, which does not prove that there is none. For more seeds:\n"
      "    orrery fuzz --go-raft {}{} --seeds {}..{}\n",
      shell_word(command.go_raft), command.part.empty() ? "" : " --part " + command.part,
      last_seed + 1, last_seed + 2'000);
  for (const std::string& part : untested_parts(command, tally))
    out += text("Not tested: {}.\n", part);
  return out +
         "Not tested: data races, Kill, and the course's limits on time, RPCs and log size. Run "
         "`go test -race` too.\n";
}

std::string go_raft_reads(const fuzz::GoRaftTally& tally) {
  constexpr std::size_t kMaxListed = 12;
  std::string out;
  for (const bool have_failed : {false, true}) {
    std::vector<std::string> names = listed_reads(tally, have_failed);
    if (const std::size_t count = names.size(); count > kMaxListed) {
      names.resize(kMaxListed);
      names.push_back(text("and {} more", count - kMaxListed));
    }
    if (names.empty()) continue;
    out += text("Your Raft {}read {}.\n", have_failed ? "could not " : "", joined(names, ", "));
  }
  return out;
}

OrderedJson go_raft_json(const FuzzCommand& command, const fuzz::GoRaftTally& tally) {
  return {{"untested", untested_parts(command, tally)},
          {"read", listed_reads(tally, false)},
          {"unreadable", listed_reads(tally, true)}};
}

}  // namespace orrery::cli
