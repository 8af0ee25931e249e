#include "why/question/lock_wait.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "sim/world_lookups.h"
#include "why/question/world_facts.h"

namespace orrery::explain {

// A contender writes its key in a transaction. Unless that makes it the holder, it looks for older keys in a range, and
// at last reads its own key alone. A campaign may omit that read.
std::optional<LockWait> lock_wait_of(const client::Client& client, std::string_view program) {
  const client::Program* contender = client.find_program(program);
  if (contender == nullptr || !holds_alternative<client::LockHold>(contender->work))
    return std::nullopt;
  const bool has_held =
      get<client::LockHold>(contender->work).phase >= client::LockHold::Phase::Held;
  std::optional<LockWait> out;
  for (const auto& [number, call] : client.calls()) {
    if (call.program == 0 || client.programs().find(call.program) != contender) continue;
    const bool has_succeeded = call.answer && !call.answer->error;
    if (!out && has_succeeded && holds_alternative<rpc::TxnRequest>(call.request))
      out = {.began = call.invoked, .acquired = call.returned, .call = number};
    const auto* read = get_if<rpc::RangeRequest>(&call.request);
    if (!out || read == nullptr) continue;
    const bool is_empty =
        has_succeeded && get<rpc::RangeResponse>(call.answer->response).kvs.empty();
    const bool is_first =
        read->range_end.empty() ? has_succeeded && !is_empty : is_empty && has_held;
    out->acquired = is_first ? call.returned : std::nullopt;
  }
  return out;
}

std::string Contender::name() const {
  return text("c{}'s program {}", client, program->name);
}

bool Contender::has_acquired() const {
  const std::optional<LockWait> waited = wait();
  return hold->phase >= client::LockHold::Phase::Held && waited && waited->acquired;
}

bool Contender::has_waited() const {
  return last_watch() != nullptr && has_acquired() && wait()->length({}) >= millis(100);
}

const client::Watch* Contender::last_watch() const {
  const client::Watch* out = nullptr;
  for (const auto& [no, watch] : owner->watches()) {
    if (watch.program == number) out = &watch;
  }
  return out;
}

Contenders contenders_for(const sim::World& world, const Blob& lock) {
  Contenders out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, program] : client->programs()) {
      const auto* hold = get_if<client::LockHold>(&program.work);
      if (hold != nullptr && (lock.empty() || hold->name == lock))
        out.push_back({no, number, &*client, &program, hold});
    }
  }
  std::ranges::stable_sort(out, {}, [](const Contender& one) {
    return std::pair(one.hold->revision == 0, one.hold->revision);
  });
  return out;
}

std::optional<Contender> contender_named(const sim::World& world, std::string_view name) {
  if (const Contenders all = contenders_for(world, Blob(name)); !all.empty()) return all.back();
  for (const Contender& one : contenders_for(world)) {
    if (one.program->name == name) return one;
  }
  return std::nullopt;
}

std::optional<Contender> owner_of(const sim::World& world, const Blob& key) {
  std::optional<Contender> out;
  for (const Contender& one : contenders_for(world)) {
    if (one.hold->key == key && (!out || out->program->over)) out = one;
  }
  return out;
}

bool are_stores_behind(const sim::World& world, const Contenders& contenders) {
  const server::VolatileState* memory = sim::find_furthest(world);
  if (memory == nullptr) return true;
  return !has_lost_data(world) && std::ranges::any_of(contenders, [&](const Contender& one) {
    return one.hold->revision > memory->store.current_revision();
  });
}

}  // namespace orrery::explain
