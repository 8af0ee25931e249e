#include "script/language/expression/cancellation.h"

#include <utility>

namespace orrery::script {
namespace {

CancellationScope*& innermost_cancellation_scope() {
  thread_local CancellationScope* scope = nullptr;
  return scope;
}

auto& last_resort_of_evaluations() {
  static bool (*may_go_on)() = nullptr;
  return may_go_on;
}

}  // namespace

CancellationScope::CancellationScope(std::function<bool()> may_go_on)
    : may_go_on_(std::move(may_go_on)),
      outer_(std::exchange(innermost_cancellation_scope(), this)) {}

CancellationScope::~CancellationScope() {
  innermost_cancellation_scope() = outer_;
}

void CancellationScope::set_last_resort(bool (*may_go_on)()) {
  last_resort_of_evaluations() = may_go_on;
}

Result<void> CancellationScope::poll() {
  // A callback may paint, and the evaluations of a view must not call it again.
  CancellationScope* const innermost = std::exchange(innermost_cancellation_scope(), nullptr);
  CancellationScope* refusing = innermost;
  while (refusing != nullptr && !refusing->has_canceled_ && refusing->may_go_on_())
    refusing = refusing->outer_;
  innermost_cancellation_scope() = innermost;
  const auto last_resort = last_resort_of_evaluations();
  if (refusing == nullptr && (last_resort == nullptr || last_resort())) return {};
  const CancellationScope* const end = refusing == nullptr ? nullptr : refusing->outer_;
  for (CancellationScope* one = innermost; one != end; one = one->outer_) one->has_canceled_ = true;
  return fail(Errc::Budget, "the evaluation was stopped");
}

bool CancellationScope::is_canceling() {
  const CancellationScope* innermost = innermost_cancellation_scope();
  return innermost != nullptr && innermost->has_canceled_;
}

}  // namespace orrery::script
