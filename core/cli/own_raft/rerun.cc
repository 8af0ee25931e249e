// Implements `orrery rerun`.
#include "base/text.h"
#include "cli/own_raft/own_raft_commands.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "course/file_session.h"
#include "script/console/runs/edited_replay.h"
#include "script/console/syntax/parser.h"

namespace orrery::cli {

int rerun(const RerunOptions& options) {
  course::FileSession session;
  session.grant(user_capabilities(options.trust));
  const std::string line = "load " + script::word_text(options.run);
  const auto load = script::parse_command_text("rerun", line);
  if (!load) return stopped(load.error());
  if (const auto failed = session.execute(*load, line).error) return stopped(*failed);

  const auto replay = script::replay_edited(session.interpreter());
  if (!replay) return stopped(replay.error());
  out(script::report_of(*replay, session.interpreter().timeline().config().program));
  if (!options.save.empty()) {
    if (const auto saved = session.save(options.save); !saved) return stopped(saved.error());
    out(text("To see both runs: orrery-gui {}\n", script::word_text(options.save)));
  }
  if (replay->new_violation) return kDoesNotHold;
  return replay->is_fixed() ? kHolds : kInconclusive;
}

}  // namespace orrery::cli
