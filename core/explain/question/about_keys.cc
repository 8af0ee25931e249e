// Answers Why? about a key: why it has its value, why it is gone, why it lost its lease, or why a member has an old
// one.
#include "base/text.h"
#include "explain/narration/key_and_entry_format.h"
#include "explain/question/topics.h"
#include "explain/question/write_origin.h"
#include "explain/trace/lease_names.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

using narration::shown_key;

bool has_key(const server::VolatileState& memory, const Blob& key) {
  const mvcc::KeyIndex* index = memory.store.index().find_key(key);
  return index != nullptr && index->is_alive();
}

// A write to the key that waits or has failed, if it is the latest one.
std::optional<FollowedRequest> failed_write(Inquiry& inquiry, const Blob& key) {
  const FoundCall write = last_call(inquiry.world(), [&](const client::Call& call) {
    return writes_into(call.request, key, {});
  });
  if (!write || (write.call->answer && !write.call->answer->error)) return std::nullopt;
  const WhyTopic call{.kind = WhyTopic::Kind::Request,
                      .client = write.client,
                      .number = static_cast<std::int64_t>(write.number)};
  auto followed = follow_request(inquiry, call, inquiry.position());
  if (followed && followed->trace.effect == trace::WriteEffect::Taken) return std::nullopt;
  return followed;
}

std::string explain_value(Inquiry& inquiry, const mvccpb::KeyValue& kv) {
  const WriteOrigin origin = origin_of_revision(inquiry, kv.mod_revision);
  add_request_link(inquiry, origin);
  inquiry.add_narrated(LinkRole::Spread, origin.step);
  return text("Its last change is {}, at revision {}.", origin_text(inquiry, origin),
              kv.mod_revision);
}

// A compaction also removes the tombstone, and then only the history of the run shows when the key went.
WriteOrigin origin_of_absence(Inquiry& inquiry, std::uint32_t member, const Blob& key) {
  const server::VolatileState& memory = inquiry.world().member(member).running();
  if (const mvcc::KeyIndex* index = memory.store.index().find_key(key))
    return origin_of_revision(inquiry, index->modified().main);
  const FoundCall put = last_call(inquiry.world(), [&](const client::Call& call) {
    const auto* request = get_if<rpc::PutRequest>(&call.request);
    return request != nullptr && request->key == key && acknowledged_revision(call) != 0;
  });
  if (!put) return {};
  const Nanos acknowledged = *put.call->returned;
  return origin_of_step(inquiry, inquiry.since(inquiry.position(), [&](const sim::World& world) {
    const server::VolatileState* then = sim::find_running(world, member);
    return world.now() >= acknowledged && (then == nullptr || !has_key(*then, key));
  }));
}

std::string explain_absence(Inquiry& inquiry, std::uint32_t member, const Blob& key) {
  const WriteOrigin origin = origin_of_absence(inquiry, member, key);
  if (origin.step == 0) return text("No write in this run has created {}.", shown_key(key));
  add_request_link(inquiry, origin);
  if (const LeaseId lease = revoked_lease(origin); lease != LeaseId(0)) {
    return "The key was attached to a lease, and was deleted with it. " +
           explain_lease(inquiry, lease);
  }
  const bool is_injected = narration::is_act_of_people(inquiry.run().action_before(origin.step));
  inquiry.add_narrated(is_injected ? LinkRole::Trigger : LinkRole::Spread, origin.step);
  if (origin.request) return text("It was deleted by {}.", origin_text(inquiry, origin));
  return text("Its put was acknowledged, but n{} has not had the key since step {}.", member,
              origin.step);
}

}  // namespace

std::string explain_detachment(Inquiry& inquiry, const Blob& key, std::int64_t revision) {
  if (revision <= 1) return {};
  const WriteOrigin origin = origin_of_revision(inquiry, revision);
  if (origin.entry == Index(0)) return {};
  const server::VolatileState& memory =
      inquiry.world_at(origin.step).member(origin.member).running();
  const auto before = key_on(memory, key, revision - 1);
  const auto after = key_on(memory, key, revision);
  if (!before || !after || before->lease == LeaseId(0) || after->lease != LeaseId(0)) return {};
  const std::string lease = trace::LeaseNames(inquiry.world()).name_of(before->lease);
  add_request_link(inquiry, origin_of_revision(inquiry, before->mod_revision));
  add_request_link(inquiry, origin);
  inquiry.add_rule(
      origin.step,
      text("The put names no lease, so it detaches {} from {}.", shown_key(key), lease),
      {"leases", origin.member}, "");
  return text(
      "A key belongs to the lease of its latest put. The put at revision {} named none, so "
      "it detached {} from {}; --ignore-lease would have kept the lease.",
      revision, shown_key(key), lease);
}

Result<void> ask_about_key(Inquiry& inquiry) {
  const std::uint32_t named = inquiry.topic().member;
  const auto member = member_to_ask(inquiry.world(), named);
  if (!member) return fail(member.error());
  const Blob key(inquiry.topic().name);
  const server::VolatileState& memory = inquiry.world().member(*member).running();
  const auto kv = key_on(memory, key, memory.store.current_revision());
  const std::string state = key_state_text(memory, key);
  const std::string where = named == 0 ? "" : text(" on n{}", named);
  std::string question =
      kv ? text("Why is {} = {}{}?", shown_key(key), narration::shown(kv->value), where)
         : text("Why is there no key {}{}?", shown_key(key), where);
  std::string sentence;
  const server::VolatileState& furthest = *sim::find_furthest(inquiry.world());
  if (furthest.applied > memory.applied && key_state_text(furthest, key) != state) {
    const std::string lag = explain_lag(inquiry, *member, inquiry.position());
    sentence = text("n{} is behind the cluster, where {}{}.", *member,
                    key_state_text(furthest, key), lag.empty() ? "" : ": " + lag);
  } else if (const auto failed = failed_write(inquiry, key)) {
    sentence = text("\"{}\" has not taken effect. {}", failed->request.text,
                    explain_failure(inquiry, *failed));
  } else if (kv) {
    sentence = explain_detachment(inquiry, key, kv->mod_revision);
    if (!sentence.empty()) question = text("Why does {} have no lease?", shown_key(key));
    if (sentence.empty()) sentence = explain_value(inquiry, *kv);
  } else {
    sentence = explain_absence(inquiry, *member, key);
  }
  inquiry.ask(question, "key " + shown_key(key));
  inquiry.expect({.kind = WhyOutcome::Kind::KeyState,
                  .text = state,
                  .member = named,
                  .key = inquiry.topic().name},
                 millis(100));
  inquiry.conclude(sentence, LinkRole::Outcome, inquiry.position(),
                   text("On n{}, {}.", *member, state), {"revisions", *member});
  return {};
}

}  // namespace orrery::explain
