// Lets Ctrl-C stop an evaluation, such as that of nested quantifiers or of a grep pattern. Expressions are evaluated in
// breakpoints, invariants, faults and goals, so the evaluator finds the caller's callback here, and no caller can
// forget to pass it.
#pragma once

#include <functional>

#include "base/result.h"

namespace orrery::script {

// While it exists, the long evaluations of this thread ask `may_go_on`, and then the scopes around this one.
class CancellationScope {
 public:
  explicit CancellationScope(std::function<bool()> may_go_on);
  CancellationScope(const CancellationScope&) = delete;
  CancellationScope& operator=(const CancellationScope&) = delete;
  ~CancellationScope();

  // Whether an evaluation was stopped, so that whatever depended on its value means nothing.
  bool has_canceled() const { return has_canceled_; }

  // Sets what every thread asks after its scopes. Call it before a second thread starts.
  static void set_last_resort(bool (*may_go_on)());
  // Fails with Errc::Budget if the evaluation that calls it must stop.
  static Result<void> poll();
  // Whether the innermost scope has_canceled().
  static bool is_canceling();

 private:
  std::function<bool()> may_go_on_;
  CancellationScope* outer_;
  bool has_canceled_ = false;
};

}  // namespace orrery::script
