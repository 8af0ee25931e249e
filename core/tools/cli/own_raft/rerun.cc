// Implements `orrery rerun`.
#include "base/text.h"
#include "cli/own_raft/own_raft_commands.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "course/raft_grader/grade.h"
#include "script/console/syntax/parser.h"
#include "script/runs/edited_replay.h"
#include "session/file_session.h"
#include "sim/external_node/go_raft.h"

namespace orrery::cli {

namespace {

int rerun_function(const platform::OutputFile& output, course::FileSession& session) {
  const auto replay = session.replay_edited_function();
  if (!replay) return stopped(replay.error());
  out(replay->report);
  const auto saved = output.is_requested() ? session.save(output) : Result<void>();
  if (!saved) return stopped(saved.error());
  return replay->has_wrong_call ? kDoesNotHold : kHolds;
}

}  // namespace

int rerun(const RerunOptions& options) {
  // The saved run has the old one as a branch, so it may replace it.
  const auto output = named_output(options.save, platform::kRunEndings);
  if (!output) return stopped(output.error());
  course::FileSession session;
  session.grant(user_capabilities(options.trust));
  const std::string line = "load " + script::word_text(options.run);
  const auto load = script::parse_command_text("rerun", line);
  if (!load) return stopped(load.error());
  if (const auto failed = session.execute(*load, line).error) return stopped(*failed);
  if (session.interpreter().timeline().config().function != nullptr)
    return rerun_function(*output, session);

  if (external_node::is_go_raft(session.interpreter().timeline().config().program))
    err("Building your Raft and replaying the run...\n");
  const auto replay = session.replay_edited(course::raft_grader::check_requirement);
  if (!replay) return stopped(replay.error());
  out(script::report_of(*replay, session.interpreter().timeline().config().program));
  if (!options.save.empty()) {
    if (const auto saved = session.save(*output); !saved) return stopped(saved.error());
    out(text("To see both runs: orrery-gui {}\n", script::word_text(options.save)));
  }
  if (replay->fails()) return kDoesNotHold;
  return replay->is_fixed() ? kHolds : kInconclusive;
}

}  // namespace orrery::cli
