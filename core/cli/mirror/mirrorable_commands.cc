#include "cli/mirror/mirrorable_commands.h"

#include <string_view>

#include "cli/mirror/client_program_replay.h"
#include "cli/mirror/compare_with_etcd.h"
#include "course/command_tokens.h"
#include "course/file_session.h"
#include "script/language/command_table.h"

namespace orrery::cli {

namespace {

MirrorKind kind_of_client(const client::ClientCommand& begun) {
  if (const auto* call = get_if<client::BeginCall>(&begun)) {
    const auto* asked = get_if<rpc::MaintenanceRequest>(&call->request);
    const bool is_file = asked != nullptr && holds_alternative<rpc::SnapshotRequest>(*asked);
    return is_file ? MirrorKind::LeftOut : MirrorKind::Call;
  }
  if (holds_alternative<client::BeginWatch>(begun)) return MirrorKind::Watch;
  if (holds_alternative<client::CancelWatch>(begun)) return MirrorKind::Cancel;
  const auto* program = get_if<client::BeginProgram>(&begun);
  const bool calls = program != nullptr && !is_beyond_calls(program->work);
  return calls ? MirrorKind::Program : MirrorKind::LeftOut;
}

MirrorKind kind_of_row(const lang::CommandRow& row) {
  if (row.name == "repeat") return MirrorKind::Repeat;
  if (lab::is_one_of(row.name, {"until", "settle", "run", "step"})) return MirrorKind::OfTheModel;
  const bool looks = row.group == lang::Group::Look || row.group == lang::Group::Invariant ||
                     lab::is_one_of(row.name, {"next", "enabled", "mark", "branches", "save",
                                               "answer", "help", "version", "quit"});
  return looks ? MirrorKind::Look : MirrorKind::LeftOut;
}

}  // namespace

MirrorKind kind_of(const lang::CommandBody& body) {
  if (holds_alternative<lang::Cluster>(body)) return MirrorKind::OfTheModel;
  const auto* plain = get_if<lang::PlainCommand>(&body);
  if (plain == nullptr) return MirrorKind::Look;  // say, ask
  if (plain->row->begin == nullptr) return kind_of_row(*plain->row);
  const auto begun = plain->row->begin(plain->arguments);
  return begun ? kind_of_client(*begun) : MirrorKind::LeftOut;
}

bool is_of_clients_alone(const lang::Script& script) {
  std::size_t clusters = 0;
  for (const lang::Command* command : lab::commands_of(script)) {
    if (kind_of(command->body) == MirrorKind::LeftOut) return false;
    if (holds_alternative<lang::Cluster>(command->body)) ++clusters;
  }
  return clusters <= 1;
}

}  // namespace orrery::cli
