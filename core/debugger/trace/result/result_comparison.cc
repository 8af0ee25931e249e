#include "trace/result/result_comparison.h"

namespace orrery::result {

ResultChange compare(const ClientResult& before, const ClientResult& now) {
  if (before.kind != now.kind || before.content != now.content) return ResultChange::Different;
  if (now.kind == ClientResult::Kind::Failed)
    return before.effect == now.effect ? ResultChange::Same : ResultChange::Different;
  const Nanos delay(now.latency - before.latency);
  if (delay >= kNotableDelay) return ResultChange::Later;
  return Nanos(-delay.value()) >= kNotableDelay ? ResultChange::Sooner : ResultChange::Same;
}

bool is_worse(const ClientResult& before, const ClientResult& now) {
  // A program that shared its lock with a deposed holder did get its turn.
  if (before.kind == ClientResult::Kind::TwoHolders) return now.is_negative && !before.is_negative;
  if (before.kind != ClientResult::Kind::Ok) return false;
  return now.kind != ClientResult::Kind::Ok || (now.is_negative && !before.is_negative) ||
         compare(before, now) == ResultChange::Later;
}

}  // namespace orrery::result
