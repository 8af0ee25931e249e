#include "trace/event_index.h"

#include <utility>

#include "base/text.h"

namespace orrery::trace {
namespace {

std::vector<std::string> errors_received(const client::Client& before,
                                         const client::Client& after) {
  std::vector<std::string> out;
  difference(
      before.open_calls(), after.open_calls(),
      [&](std::uint64_t number, const bool* was_open, const bool* /*is_open*/) {
        const client::Call* call = was_open == nullptr ? nullptr : after.calls().find(number);
        if (call == nullptr || !call->answer || !call->answer->error) return;
        out.push_back(text("c{} {}: {}", after.no(), call->line, call->answer->error->detail));
      });
  difference(before.watches(), after.watches(),
             [&](std::uint64_t, const client::Watch* was, const client::Watch* is) {
               if (was == nullptr || is == nullptr || was->responses.size() >= is->responses.size())
                 return;
               const rpc::WatchResponse& last = is->responses.back();
               const std::string reason =
                   last.compact_revision > 0
                       ? "etcdserver: mvcc: required revision has been compacted"
                       : last.cancel_reason;
               if (!reason.empty()) out.push_back(text("c{} {}: {}", after.no(), is->line, reason));
             });
  return out;
}

}  // namespace

void EventIndex::forget_after(std::size_t position, const sim::World& world) {
  for (EventList* list : {&events_, &submissions_, &errors_}) list->forget_after(position);
  requests_.forget_after(position, world);
}

void EventIndex::read(const narration::ReadStep& step) {
  const narration::StepScene scene(*step.before, step.action, step.after);
  TraceEvent event = event_of_step(scene, step.position, step.notes);
  const std::size_t known = requests_.all().size();
  event.request = requests_.observe(scene, step.position);
  const bool only_begins = scene.act<sim::Submit>() != nullptr && requests_.all().size() > known;
  (only_begins ? submissions_ : events_).push_back(event);
  for (std::size_t i = known; i < requests_.all().size(); ++i) {
    const TracedRequest& request = requests_.all()[i];
    const std::uint32_t member = request.attempts.empty() ? 0 : request.attempts.front().member;
    events_.push_back({.step = step.position,
                       .when = request.began,
                       .kind = EventKind::Request,
                       .at = server::member_address(member),
                       .from = server::client_address(request.client),
                       .request = request.no});
  }
  if (scene.client_was == nullptr || scene.client_is == nullptr) return;
  for (std::string& error : errors_received(*scene.client_was, *scene.client_is))
    errors_.push_back({.step = step.position, .when = event.when, .text = std::move(error)});
}

}  // namespace orrery::trace
