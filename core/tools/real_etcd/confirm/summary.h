// Draws the conclusion of `orrery confirm` from its runs, and words it for the terminal and for an issue report.
#pragma once

#include <string>
#include <vector>

#include "real_etcd/confirm/real_run.h"

namespace orrery::real_etcd {

// The runs on one binary.
struct RunSeries {
  std::string role;                          // "etcd" or "fixed"
  std::string version;                       // see series_name()
  std::vector<MemberCommand> commands = {};  // for each of the plan's starts
  std::vector<RunResult> runs = {};
};

struct Conclusion {
  int status = 0;  // the exit status
  std::string text;
};

// The releases with which the cluster begins: "3.5.16", or for a mixed plan "3.2.21 with 3.3.15" or "3.3.15 alone".
std::string series_name(const ConfirmPlan& plan, const std::string& tested,
                        const std::vector<MemberCommand>& commands);

// `all` holds the series of --etcd, and then that of --fixed if there is one.
// If lines of the plan were approximated, runs without the bug prove nothing.
Conclusion conclusion_of(const ConfirmPlan& plan, const std::vector<RunSeries>& all);
std::string result_text(const RunResult& result);
std::string summary_text(const ConfirmPlan& plan, const std::vector<RunSeries>& all);
std::string summary_markdown(const script::Script& script, const ConfirmPlan& plan,
                             const std::vector<RunSeries>& all);

}  // namespace orrery::real_etcd
