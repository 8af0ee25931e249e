#include "cli/mirror/client_program_replay.h"

#include <algorithm>

namespace orrery::cli {

std::vector<ProgramCalls::RecordedCall> ProgramCalls::take(const sim::World& world, Nanos until) {
  std::vector<RecordedCall> out;
  for (const auto& [no, client] : world.clients()) {
    if (client->programs().empty()) continue;
    for (const auto& [number, call] : client->calls()) {
      const bool has_returned = call.program != 0 && call.answer && *call.returned <= until;
      if (!has_returned || !taken_.emplace(no, number).second) continue;
      const client::Program* program = client->programs().find(call.program);
      // A program that exits does not wait for its calls, so there is no response to compare.
      const bool is_cut_short = call.answer->error &&
                                call.answer->error->code == Errc::Unavailable &&
                                program != nullptr && program->over;
      if (is_cut_short) continue;
      out.push_back({.program = program == nullptr ? "a program" : program->line, .call = call});
    }
  }
  std::ranges::stable_sort(out, {}, [](const RecordedCall& one) { return *one.call.returned; });
  return out;
}

}  // namespace orrery::cli
