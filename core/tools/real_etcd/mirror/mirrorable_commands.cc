#include "real_etcd/mirror/mirrorable_commands.h"

#include "base/text.h"
#include "real_etcd/mirror/nested_message.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/command_tokens.h"

namespace orrery::real_etcd {

namespace {

MirrorKind kind_of_client(const client::ClientCommand& begun) {
  if (const auto* call = get_if<client::BeginCall>(&begun)) {
    const bool is_file =
        nested_message<rpc::MaintenanceRequest, rpc::SnapshotRequest>(&call->request) != nullptr;
    return is_file ? MirrorKind::Unmapped : MirrorKind::Call;
  }
  if (holds_alternative<client::BeginWatch>(begun)) return MirrorKind::Watch;
  if (const auto* cancel = get_if<client::CancelWatch>(&begun))
    return cancel->kills ? MirrorKind::Unmapped : MirrorKind::Cancel;
  const auto* program = get_if<client::BeginProgram>(&begun);
  // The monkey also crashes members.
  const bool calls = program != nullptr && !holds_alternative<client::Monkey>(program->work);
  return calls ? MirrorKind::Program : MirrorKind::Unmapped;
}

MirrorKind kind_of_row(const script::CommandRow& row) {
  if (row.is(script::Trait::Advances)) return MirrorKind::OfTheModel;
  const bool inspects = row.is(script::Trait::Inspects) && row.group != script::Group::Debugger;
  const bool looks = inspects || row.group == script::Group::Invariant ||
                     course::is_one_of(row.name, {"mark", "save", "answer", "quit"});
  return looks ? MirrorKind::Look : MirrorKind::Unmapped;
}

Result<void> unroll(const script::Command& command, std::vector<script::Command>& to) {
  constexpr std::size_t kMaxCommands = 100'000;
  const auto located = [&](const std::string& detail) {
    return fail(Errc::InvalidArgument,
                text("{}:{}: {}", command.place.file, command.place.line, detail));
  };
  if (to.size() >= kMaxCommands) {
    return located(
        text("the script is too long: at most {} commands, counting repetitions, can be run on a "
             "real cluster",
             kMaxCommands));
  }
  const script::Arguments* repeat = script::arguments_of(command.body, "repeat");
  const script::Arguments* outer = repeat ? repeat : script::arguments_of(command.body, "quietly");
  if (outer == nullptr) {
    to.push_back(command);
    return {};
  }
  for (std::uint64_t turn = 1; turn <= outer->count("COUNT", 1); ++turn) {
    std::string line;
    for (const char letter : outer->text("TEXT")) {
      line += letter == '%' && repeat != nullptr ? std::to_string(turn) : std::string(1, letter);
    }
    auto inner = script::parse_command_text(command.place.file, line);
    if (!inner) return located(inner.error().detail);
    inner->place = command.place;
    auto done = unroll(*inner, to);
    if (!done) return done;
  }
  return {};
}

}  // namespace

Result<std::vector<script::Command>> unrolled_commands(const script::Script& script) {
  std::vector<script::Command> commands;
  for (const script::ScriptBlock& block : script.blocks) {
    for (const script::Command& command : block.commands) {
      const auto done = unroll(command, commands);
      if (!done) return fail(done.error());
    }
  }
  return commands;
}

MirrorKind kind_of(const script::CommandBody& body) {
  if (holds_alternative<script::Cluster>(body)) return MirrorKind::OfTheModel;
  const auto* plain = get_if<script::PlainCommand>(&body);
  if (plain == nullptr) return MirrorKind::Look;  // say, ask
  if (plain->row->begin == nullptr) return kind_of_row(*plain->row);
  const auto begun = plain->row->begin(plain->arguments);
  return begun ? kind_of_client(*begun) : MirrorKind::Unmapped;
}

const script::Command* first_unmapped(const std::vector<script::Command>& commands) {
  bool has_begun = false;
  for (const script::Command& command : commands) {
    const MirrorKind kind = kind_of(command.body);
    if (kind == MirrorKind::Unmapped) return &command;
    if (has_begun && holds_alternative<script::Cluster>(command.body)) return &command;
    has_begun = has_begun || (kind != MirrorKind::Look && kind != MirrorKind::OfTheModel);
  }
  return nullptr;
}

}  // namespace orrery::real_etcd
