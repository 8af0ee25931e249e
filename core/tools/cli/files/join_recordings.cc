// Implements `orrery join`, which merges the recordings of a cluster's members into one run.
#include <utility>

#include "base/text.h"
#include "cli/files/file_commands.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "platform/files.h"
#include "script/runs/join_runs.h"
#include "script/runs/run_file.h"

namespace orrery::cli {
namespace {

Result<script::RecordedMember> read_record(const std::string& file) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  const auto run = script::read_run(file, *bytes);
  return run ? script::read_member_record(file, *run) : fail(run.error());
}

Result<script::JoinedRuns> join_files(const JoinOptions& options) {
  std::vector<script::RecordedMember> records;
  for (const std::string& file : options.files) {
    auto record = read_record(file);
    if (!record) return fail(record.error());
    records.push_back(std::move(*record));
  }
  return script::join_runs(std::move(records));
}

}  // namespace

int join_records(const JoinOptions& options) {
  const auto output = named_output(options.to, ".orrery", options.files);
  if (!output) return stopped(output.error());
  const auto joined = join_files(options);
  if (!joined) return stopped(joined.error());
  const script::SavedRun run = script::record(joined->timeline);
  const auto written = output->write(script::to_text(run), {.is_private = true});
  if (!written) return stopped(written.error());
  for (std::size_t i = 0; i < joined->members.size(); ++i) {
    out(text("n{} is {}\n", i + 1, joined->members[i]));
  }
  for (const std::string& gap : joined->gaps) out(gap + "\n");
  for (const std::string& difference : joined->differences) out(difference + "\n");
  const bool holds = joined->differences.empty();
  out(text("{}: {} steps{}\n", options.to, joined->timeline.position(),
           holds ? "; each member ends in the same state as in its recording" : ""));
  return holds ? kHolds : kDoesNotHold;
}

}  // namespace orrery::cli
