#include "trace/result/client_harm.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/lock_holders.h"
#include "sim/world_lookups.h"
#include "trace/store_changes.h"

namespace orrery::result {
namespace {

// A linearizable read that is stale violates an invariant, which has a headline of its own.
bool is_serializable(const client::Call& call) {
  const auto* range = get_if<rpc::RangeRequest>(&call.request);
  return range != nullptr && range->serializable && call.program == 0;
}

ClientHarm new_stale_read(const sim::World& after, const client::Client& was,
                          const client::Client& is) {
  ClientHarm out;
  difference(was.calls(), is.calls(),
             [&](std::uint64_t, const client::Call* old, const client::Call* call) {
               if (call == nullptr || (old != nullptr && old->answer)) return;
               if (!is_serializable(*call) || !is_stale_read(after, *call)) return;
               out = {text("c{}'s read is stale: n{} answers {}.", is.no(), call->via,
                           narration::describe_read(call->request, call->answer->response)),
                      is.no()};
             });
  return out;
}

void add_canceled_watches(const client::Client& was, const client::Client& is,
                          std::vector<std::pair<std::uint32_t, const client::Watch*>>& out) {
  difference(was.watches(), is.watches(),
             [&](std::uint64_t, const client::Watch* old, const client::Watch* watch) {
               if (watch == nullptr || watch->name.empty() || cancel_reason(*watch).empty()) return;
               if (old == nullptr || cancel_reason(*old).empty()) out.emplace_back(is.no(), watch);
             });
}

}  // namespace

bool is_stale_read(const sim::World& world, const client::Call& call) {
  return trace::revision_missed_by(world, call) != 0;
}

std::string cancel_reason(const client::Watch& watch) {
  if (watch.responses.empty() || watch.canceling) return {};
  const rpc::WatchResponse& last = watch.responses.back();
  if (last.compact_revision != 0) return "required revision has been compacted";
  if (!last.canceled || last.cancel_reason.empty()) return {};
  return narration::describe_error({.code = Errc::Canceled, .detail = last.cancel_reason});
}

ClientHarm harm_between(const sim::World& before, const sim::World& after) {
  if (std::string both = narration::new_holders_text(before, after); !both.empty()) return {both};
  const client::Client none;
  std::vector<std::pair<std::uint32_t, const client::Watch*>> canceled;
  for (const auto& [no, client] : after.clients()) {
    const client::Client* was = sim::find_client(before, no);
    ClientHarm stale = new_stale_read(after, was == nullptr ? none : *was, *client);
    if (!stale.sentence.empty()) return stale;
    add_canceled_watches(was == nullptr ? none : *was, *client, canceled);
  }
  if (canceled.empty()) return {};
  const auto& [client, watch] = canceled.front();
  // A member may have canceled more, whose clients are not reading.
  const std::string which =
      canceled.size() == 1 ? text("The watch {} is", watch->name)
                           : text("Clients learn that {} and {} are", watch->name,
                                  count_text(canceled.size() - 1, "more watch", "more watches"));
  return {text("{} canceled: {}.", which, cancel_reason(*watch)), client};
}

}  // namespace orrery::result
