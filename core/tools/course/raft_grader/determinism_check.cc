#include "course/raft_grader/determinism_check.h"

#include <utility>
#include <vector>

namespace orrery::course::raft_grader {

namespace {

// The steps at which the member's program replied.
std::vector<std::size_t> answers_of(const sim::Timeline& run, std::uint32_t no, std::size_t end) {
  std::vector<std::size_t> out;
  for (std::size_t at = 1; at <= end; ++at) {
    const sim::Action action = run.action_before(at);
    const auto* reply = get_if<sim::Reply>(&action);
    if (reply != nullptr && reply->member == no) out.push_back(at);
  }
  return out;
}

// Describes what is wrong with the program's reply to this step's event. A host that has not seen this world
// first sends the program all earlier events.
std::string error_at(sim::Timeline& run, std::size_t step, std::uint32_t no,
                     const ProgramHost& host) {
  const auto reply = host.programs.ask(run.world_at(step - 1), no);
  return reply ? reply->trouble : reply.error().detail;
}

// Replays the member's events one at a time, to find the first reply that differs. A difference shows at the next
// event. Leaves `step` and `error` as they are if this replay happens to agree.
void find_first_difference(sim::Timeline& run, const std::vector<std::size_t>& answers,
                           std::uint32_t no, const ProgramHost& host, std::size_t& step,
                           std::string& error) {
  for (std::size_t i = 1; i < answers.size(); ++i) {
    std::string found = error_at(run, answers[i], no, host);
    if (found.empty()) continue;
    step = answers[i - 1];
    error = std::move(found);
    return;
  }
}

}  // namespace

DeterminismCheck say_again(sim::Timeline run, std::size_t end, const ProgramHost& host) {
  constexpr int kProcesses = 3;  // each gets a different hash seed in many languages
  DeterminismCheck out;
  for (std::uint32_t no = 1; no <= run.world().member_count(); ++no) {
    const std::vector<std::size_t> answers = answers_of(run, no, end);
    if (answers.size() < 2) continue;
    for (int i = 0; i < kProcesses && out.in_new_process.empty(); ++i) {
      host.restart_programs();
      out.step = answers.back();
      out.in_new_process = error_at(run, answers.back(), no, host);
      if (!out.in_new_process.empty()) {
        host.restart_programs();
        find_first_difference(run, answers, no, host, out.step, out.in_new_process);
        return out;
      }
      // This process has run to the end, and `start` must reset it.
      out.behind_a_start = error_at(run, answers[answers.size() / 2], no, host);
      if (out.behind_a_start.empty()) continue;
      if (error_at(run, answers.back(), no, host).empty())
        find_first_difference(run, answers, no, host, out.step, out.behind_a_start);
      return out;
    }
  }
  return out;
}

}  // namespace orrery::course::raft_grader
