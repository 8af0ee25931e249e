// Answers Why? about a key: why it has its value, why it is gone or still there, why it lost its lease, or why a member
// has an old one. It also says why a deleted key came back.
#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/lease_names.h"
#include "why/question/lock_wait.h"
#include "why/question/topics.h"
#include "why/question/write_origin.h"

namespace orrery::explain {
namespace {

using narration::shown_key;

bool has_key(const server::VolatileState& memory, const Blob& key) {
  const mvcc::KeyIndex* index = memory.store.index().find_key(key);
  return index != nullptr && index->is_alive();
}

std::string explain_value(Inquiry& inquiry, const mvccpb::KeyValue& kv) {
  const WriteOrigin origin = origin_of_revision(inquiry, kv.mod_revision);
  add_request_link(inquiry, origin);
  inquiry.add_narrated(LinkRole::Spread, origin.step);
  const client::Call* call = find_call(inquiry.world(), origin.client, origin.call);
  const bool has_timed_out = call != nullptr && call->answer && is_unanswered(*call);
  return text(
      "{} was last written by {}, at revision {}.{}", shown_key(kv.key),
      origin_text(inquiry, origin), kv.mod_revision,
      has_timed_out
          ? " Its client got an error, but a write without a response can still be committed."
          : "");
}

// A sentence after a space, if the value has outlived a compaction or an earlier lease of its key.
std::string survival_rule(const server::VolatileState& memory, const mvccpb::KeyValue& kv) {
  if (kv.mod_revision < memory.store.compact_revision())
    return " A compaction keeps the latest value of each key.";
  const auto before = kv.version > 1 ? key_on(memory, kv.key, kv.mod_revision - 1) : std::nullopt;
  return before && before->lease != LeaseId(0) && before->lease != kv.lease
             ? " A key belongs to the lease of its latest put."
             : "";
}

// The user expected the key to be gone.
std::string explain_presence(Inquiry& inquiry, const mvccpb::KeyValue& kv) {
  if (kv.lease != LeaseId(0)) return explain_lease(inquiry, kv.lease, kv.key);
  const FoundCall near = last_call(inquiry.world(), [&](const client::Call& call) {
    const auto* erase = get_if<rpc::DeleteRangeRequest>(&call.request);
    return erase != nullptr && erase->range_end.empty() && erase->key != kv.key &&
           kv.key.view().starts_with(erase->key.view());
  });
  if (!near)
    return explain_value(inquiry, kv) + " It has no lease, so it stays until it is deleted.";
  return text("{} names a single key. Without --prefix, it does not delete {}.",
              add_call_link(inquiry, near, LinkRole::Setup), shown_key(kv.key));
}

// A compaction also removes the tombstone, and then only the history of the run shows when the key went.
WriteOrigin origin_of_absence(Inquiry& inquiry, std::uint32_t member, const Blob& key) {
  const server::VolatileState& memory = inquiry.world().member(member).running();
  if (const mvcc::KeyIndex* index = memory.store.index().find_key(key))
    return origin_of_revision(inquiry, index->modified().main);
  const FoundCall put =
      last_call(inquiry.world(), [&](const client::Call& call) { return has_put(call, key); });
  if (!put) return {};
  const auto is_on_none = [&](const sim::World& world) {
    return std::ranges::none_of(sim::all_running(world), [&](const server::VolatileState* one) {
      return one->store.current_revision() >= sim::find_furthest(world)->store.current_revision() &&
             has_key(*one, key);
    });
  };
  const WriteOrigin written = origin_of_revision(inquiry, acknowledged_revision(*put.call));
  add_call_link(inquiry, put, LinkRole::Setup);
  // A deletion leaves the index before its revision appears.
  const std::int64_t revision = acknowledged_revision(*put.call);
  const std::size_t deleted =
      inquiry.since_after(written.step, inquiry.position(), [&](const sim::World& world) {
        return std::ranges::any_of(sim::all_running(world), [&](const server::VolatileState* one) {
          return one->store.current_revision() >= revision && !has_key(*one, key);
        });
      });
  WriteOrigin out = origin_of_step(inquiry, deleted);
  if (out.request && writes_into(*out.request, key, {})) return out;
  if (revoked_lease(out) != LeaseId(0)) return out;
  return {.step = inquiry.since_after(written.step, inquiry.position(), is_on_none), .entry = {}};
}

// The member has the key from before this deletion.
std::string explain_undone_deletion(Inquiry& inquiry, const mvccpb::KeyValue& kv,
                                    const FoundCall& deletion) {
  const std::string fact =
      text("{} was acknowledged, but {} has its value of revision {}.",
           add_call_link(inquiry, deletion, LinkRole::Setup), shown_key(kv.key), kv.mod_revision);
  const std::optional<sim::Recovery>& recovery = inquiry.world().recovery();
  if (!recovery || recovery->time < *deletion.call->returned) return fact;
  return fact + " The cluster was rebuilt from data that is older than the deletion.";
}

// Empty unless the key was deleted before, and the member is not merely behind.
std::string explain_return(Inquiry& inquiry, const server::VolatileState& memory,
                           const mvccpb::KeyValue& kv) {
  const FoundCall deletion = last_deletion_of(inquiry.world(), kv.key);
  const std::int64_t acknowledged = deletion ? acknowledged_revision(*deletion.call) : 0;
  if (acknowledged >= kv.create_revision) {
    const bool is_behind =
        !inquiry.world().recovery() && memory.store.current_revision() < acknowledged;
    return is_behind ? "" : explain_undone_deletion(inquiry, kv, deletion);
  }
  const std::int64_t stored = last_tombstone(memory, kv);
  const std::int64_t revision = stored != 0 ? stored : acknowledged;
  if (revision == 0) return {};
  const WriteOrigin removed = origin_of_revision(inquiry, revision);
  const WriteOrigin created = origin_of_revision(inquiry, kv.create_revision);
  add_request_link(inquiry, removed);
  add_request_link(inquiry, created, LinkRole::Trigger);
  const bool was_overtaken = created.sent != 0 && created.sent < removed.sent;
  return text("{} went at revision {}, by {}, and {} created it again at revision {}.{}{}",
              shown_key(kv.key), revision, origin_text(inquiry, removed),
              origin_text(inquiry, created), kv.create_revision,
              was_overtaken
                  ? " That write was sent before the deletion, but reached the log after it."
                  : "",
              kv.lease == LeaseId(0) ? "" : " " + explain_lease(inquiry, kv.lease, kv.key));
}

// A write that its client saw refused can still reach a store, when a member replays its log after a restart.
std::string explain_failed_write(Inquiry& inquiry, const Blob& key, const FoundCall& write,
                                 const FollowedRequest& failed) {
  for (std::uint32_t no = 1; no <= inquiry.world().member_count(); ++no) {
    const server::VolatileState* memory = sim::find_running(inquiry.world(), no);
    const mvcc::KeyIndex* index = memory == nullptr ? nullptr : memory->store.index().find_key(key);
    if (index == nullptr || is_unanswered(*write.call)) continue;
    const std::size_t step =
        inquiry.since_on(no, inquiry.position(), [&](const server::VolatileState& then) {
          return then.store.current_revision() >= index->modified().main;
        });
    if (trace::last_stop(inquiry.run(), step) < failed.request.last_step ||
        origin_of_step(inquiry, step).request != write.call->request)
      continue;
    add_call_link(inquiry, write, LinkRole::Setup);
    inquiry.add_narrated(LinkRole::Spread, step);
    return text(
        R"("{}" failed with "{}", but stayed in the log. n{} applied it when it replayed its log after )"
        "a restart, because what had refused it was gone by then.",
        failed.request.text, failed.request.result, no);
  }
  return text("\"{}\" has not taken effect. {}", failed.request.text,
              explain_failure(inquiry, failed, false));
}

std::string explain_never_written(const server::VolatileState& memory, const Blob& key) {
  std::uint64_t longer = 0;
  for (const auto& [name, index] : memory.store.index().keys()) {
    if (index.find(memory.store.current_revision()) && name.view().starts_with(key.view()))
      ++longer;
  }
  const std::string fact = text("No write in this run has created {}.", shown_key(key));
  if (longer == 0) return fact;
  return text("{} It is the prefix of {}, which only a request with --prefix matches.", fact,
              count_text(longer, "key"));
}

std::string explain_absence(Inquiry& inquiry, std::uint32_t member, const Blob& key) {
  const WriteOrigin origin = origin_of_absence(inquiry, member, key);
  if (origin.step == 0) {
    // A compaction or a lost disk leaves no trace of a put whose client got no response.
    const auto may_have_put = [&](const client::Call& call) {
      return (is_unanswered(call) || has_put(call, key)) && writes_into(call.request, key, {});
    };
    if (last_call(inquiry.world(), may_have_put))
      return text("n{} has no record of {}.", member, shown_key(key));
    return explain_never_written(inquiry.world().member(member).running(), key);
  }
  add_request_link(inquiry, origin);
  if (const LeaseId lease = revoked_lease(origin); lease != LeaseId(0)) {
    if (std::string end = explain_lease(inquiry, lease, key); !end.empty()) return end;
  }
  const sim::Action action = inquiry.run().action_before(origin.step);
  inquiry.add_narrated(narration::is_act_of_people(action) ? LinkRole::Trigger : LinkRole::Spread,
                       origin.step);
  if (origin.request)
    return text("{} was deleted by {}.", shown_key(key), origin_text(inquiry, origin));
  const std::optional<sim::Recovery>& recovery = inquiry.world().recovery();
  if (recovery && recovery->forced_member == 0)
    return text("The cluster was restored from a snapshot that does not have {}.", shown_key(key));
  return text("Its put was acknowledged, but n{} has not had the key since step {}.", member,
              origin.step);
}

std::string place_of(const KeyTopic& topic) {
  return topic.member == 0 ? "" : text(" on n{}", topic.member);
}

// The question about a key that exists, and the short answer if the key's history decides it.
std::pair<std::string, std::string> question_of_present(Inquiry& inquiry, const KeyTopic& topic,
                                                        const server::VolatileState& memory,
                                                        const mvccpb::KeyValue& kv) {
  const std::string name = shown_key(kv.key);
  const std::string detached =
      topic.member == 0 ? explain_detachment(inquiry, kv.key, kv.mod_revision) : "";
  if (topic.expected != UserExpects::Absent) {
    if (!detached.empty()) return {text("Why does {} have no lease?", name), detached};
    return {text("Why is {} = {}{}?", name, narration::shown(kv.value), place_of(topic)), ""};
  }
  const std::string returned = detached.empty() ? explain_return(inquiry, memory, kv) : "";
  if (!returned.empty()) return {text("Why did {} come back{}?", name, place_of(topic)), returned};
  return {text("Why does {} still exist{}?", name, place_of(topic)), detached};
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
      {"leases", origin.member});
  return text(
      "A key belongs to the lease of its latest put. The put at revision {} named none, so "
      "it detached {} from {}; --ignore-lease would have kept the lease.",
      revision, shown_key(key), lease);
}

std::string explain_key(Inquiry& inquiry, std::uint32_t member, const Blob& key,
                        UserExpects expected) {
  const server::VolatileState& memory = inquiry.world().member(member).running();
  const server::VolatileState& furthest = *sim::find_furthest(inquiry.world());
  if (furthest.applied > memory.applied &&
      key_state_text(furthest, key) != key_state_text(memory, key)) {
    const std::string lag = explain_lag(inquiry, member, inquiry.position());
    return text("n{} is behind the cluster, where {}{}.", member, key_state_text(furthest, key),
                lag.empty() ? "" : ": " + lag);
  }
  const FoundCall write = last_call(inquiry.world(), [&](const client::Call& call) {
    return writes_into(call.request, key, {});
  });
  const auto kv = key_on(memory, key, memory.store.current_revision());
  if (const auto failed = follow_failure(inquiry, write)) {
    const std::string failure = explain_failed_write(inquiry, key, write, *failed);
    // The failure alone would have left the older value.
    const bool was_deleted = !kv && memory.store.index().find_key(key) != nullptr;
    return was_deleted ? failure + " " + explain_absence(inquiry, member, key) : failure;
  }
  if (!kv) return explain_absence(inquiry, member, key);
  if (expected == UserExpects::Absent) return explain_presence(inquiry, *kv);
  const std::string rule = survival_rule(memory, *kv);
  const std::string value = explain_value(inquiry, *kv) + rule;
  const std::string overdue = explain_overdue_lease(inquiry, kv->lease, key);
  return overdue.empty() ? value : value + " " + overdue;
}

Result<void> ask_about(Inquiry& inquiry, const KeyTopic& topic) {
  const auto member = member_to_ask(inquiry.world(), topic.member);
  if (!member) return fail(member.error());
  const Blob key(topic.key);
  inquiry.involve(key);
  const std::string name = shown_key(key);
  const server::VolatileState& memory = inquiry.world().member(*member).running();
  const auto kv = key_on(memory, key, memory.store.current_revision());
  if (!kv && !key.empty() && !contenders_for(inquiry.world(), key).empty())
    return ask_about(inquiry, LockTopic{topic.key});
  auto [question, sentence] =
      kv ? question_of_present(inquiry, topic, memory, *kv)
         : std::pair(text("Why is there no key {}{}?", name, place_of(topic)), std::string());
  if (topic.expected == (kv ? UserExpects::Present : UserExpects::Absent))
    inquiry.correct_user(text("{} {}.", name, kv ? "exists" : "does not exist"));
  if (sentence.empty()) sentence = explain_key(inquiry, *member, key, topic.expected);
  inquiry.ask(question, "key " + name);
  const std::string state = key_state_text(memory, key);
  inquiry.expect(
      KeyStateOutcome{.key = topic.key, .state = state, .member = topic.member, .is_absent = !kv},
      millis(100));
  // The story of the program that failed to renew its lease is the key's too.
  const WriteOrigin end =
      kv || topic.member != 0 ? WriteOrigin() : origin_of_absence(inquiry, *member, key);
  if (end.is_internal && revoked_lease(end) != LeaseId(0))
    expect_result_of_renewer(inquiry, revoked_lease(end));
  inquiry.conclude(sentence, LinkRole::Outcome, inquiry.position(),
                   text("On n{}, {}.", *member, state), {"revisions", *member});
  return {};
}

}  // namespace orrery::explain
