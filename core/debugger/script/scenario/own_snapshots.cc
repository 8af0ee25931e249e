#include "script/scenario/own_snapshots.h"

#include "base/text.h"
#include "script/console/syntax/parser.h"
#include "script/scenario/step_spelling.h"

namespace orrery::scenario {
namespace {

// The last one with this name, or null.
const Blob* snapshot_saved_as(const std::string& file, const sim::World& world) {
  const Blob* out = nullptr;
  Nanos saved;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      if (!call.answer || call.answer->error || *call.returned < saved) continue;
      const auto* snapshot =
          get_if<rpc::SnapshotResponse>(get_if<rpc::MaintenanceResponse>(&call.answer->response));
      if (snapshot == nullptr) continue;
      const auto command = script::parse_command_text("", call.line);
      if (!command || snapshot_file_in(command->body, "save") != file) continue;
      out = &snapshot->blob;
      saved = *call.returned;
    }
  }
  return out;
}

}  // namespace

std::string snapshot_file_in(const script::CommandBody& body, std::string_view verb) {
  const script::Arguments* arguments = script::arguments_of(body, "snapshot");
  return arguments != nullptr && arguments->has(verb) ? arguments->text("FILE") : "";
}

script::Outcome with_own_snapshot(script::Interpreter& run, script::Outcome outcome) {
  const auto* request = get_if<script::RestoreSnapshot>(&outcome.demand);
  if (request == nullptr) return outcome;
  if (const Blob* bytes = snapshot_saved_as(request->file, run.world()))
    return run.restore(*request, Blob(*bytes).view());
  outcome.error =
      Error{Errc::NotFound, text("this run has not saved {}, and a scenario can restore "
                                 "only a snapshot that an earlier line has saved",
                                 quoted(request->file))};
  outcome.demand = {};
  return outcome;
}

bool restores_own_snapshot(const sim::Timeline& timeline, std::size_t position) {
  const UserLines recorded = recorded_lines(timeline, 0, position);
  if (recorded.empty()) return false;
  const std::size_t begin = recorded.back().begin;
  const auto command = script::parse_command_text("", recorded.back().text);
  if (!command || snapshot_file_in(command->body, "restore").empty()) return false;
  script::Interpreter run(sim::Timeline::continuing(sim::Timeline(timeline).world_at(begin)));
  if (with_own_snapshot(run, run.execute(*command)).error) return false;
  const std::size_t steps = run.timeline().position();
  if (begin + steps < position || begin + steps > timeline.branches()[timeline.branch()].length())
    return false;
  for (std::size_t i = 1; i <= steps; ++i) {
    if (run.timeline().action_before(i) != timeline.action_before(begin + i)) return false;
  }
  return true;
}

}  // namespace orrery::scenario
