// The comparisons that the view Raft logs draws.
#include "base/text.h"
#include "explain/narration/comparisons/traced_step.h"

namespace orrery::narration {
namespace {

void find_consistency_check(const TracedStep& step, std::vector<Comparison>& out) {
  const GuardRecord* record = step.last("the log holds the entry before the new ones");
  if (record == nullptr) return;
  Comparison one = step.comparison(Comparison::Topic::Logs, "append", *record);
  one.numbers = {{"index", operand_of(*record, "previous.index")},
                 {"term", operand_of(*record, "previous.term")},
                 {"own term", operand_of(*record, "here")}};
  out.push_back(std::move(one));
}

}  // namespace

void find_log_comparisons(const TracedStep& step, std::vector<Comparison>& out) {
  find_consistency_check(step, out);
}

}  // namespace orrery::narration
