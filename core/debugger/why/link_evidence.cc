#include "why/link_evidence.h"

#include <algorithm>
#include <utility>

#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/decision.h"

namespace orrery::explain {
namespace {

using narration::Evidence;
using narration::NamedItem;

bool link_says(const WhyLink& link, std::string_view words) {
  return link.sentence.contains(words);
}

std::string key_in_question(const WhyQuestion& question) {
  if (const auto* key = get_if<KeyTopic>(&question.topic)) return key->key;
  const std::vector<std::string>& keys = question.involved.keys;
  return watch_in(question.topic) == nullptr || keys.empty() ? "" : keys.back();
}

// A link shortens the topic's name, or calls it only "the watcher".
void add_topic(const WhyQuestion& question, const WhyLink& link, const sim::World& world,
               Evidence& out) {
  const WhyTopic& topic = question.topic;
  const std::string key = key_in_question(question);
  if (!key.empty() && link_says(link, " " + narration::shown_key(key)))
    out.add({.kind = NamedItem::Kind::Key, .text = key});
  for (const LeaseId id : question.involved.leases) {
    if (link.panel == "leases")
      out.add({.kind = NamedItem::Kind::Lease, .number = static_cast<std::uint64_t>(id.value())});
  }
  const WatchTopic* about_watch = watch_in(topic);
  const client::Client* client =
      about_watch == nullptr ? nullptr : sim::find_client(world, about_watch->client);
  if (client == nullptr || link.panel != "watchers") return;
  const client::Watch* watch = client->watches().find(about_watch->watch);
  if (watch == nullptr) return;
  if (auto watcher = narration::watcher_item(world, about_watch->client, *watch))
    out.add(*std::move(watcher));
}

// Whether the link states the permission check that failed in its step.
bool states_denial(sim::Timeline& timeline, const WhyLink& link) {
  if (link.role != LinkRole::Rule) return false;
  const auto decision = trace::decision_at(timeline, link.step);
  return decision && decision->error && decision->error->code == Errc::PermissionDenied;
}

// What differs from the run with the fix: the vote, or a key's record or index.
void add_differing_item(const StateDifference& difference, Evidence& out) {
  if (difference.path == "raft.state.vote") out.add({.kind = NamedItem::Kind::Vote});
  const std::size_t open = difference.path.find('[');
  const std::size_t close = difference.path.rfind(']');
  if (difference.panel != "revisions" || open >= close || close == std::string::npos) return;
  out.add(
      {.kind = NamedItem::Kind::Key, .text = difference.path.substr(open + 1, close - open - 1)});
}

// Of several members, the one that ran the faulty line has the damage.
std::uint32_t subject_of_link(const WhyLink& link, const WhyAnswer& answer) {
  const std::vector<std::uint32_t>& members = link.about.members;
  for (const WhyLink& one : answer.links) {
    if (one.role != LinkRole::FaultyLine || one.about.members.empty()) continue;
    const std::uint32_t damaged = one.about.members.front();
    if (std::ranges::count(members, damaged) > 0) return damaged;
  }
  return members.empty() ? 0 : members.front();
}

// A member that has applied the same entries as the subject, but reached another revision.
std::uint32_t diverged_from(const sim::World& world, std::uint32_t subject) {
  const server::VolatileState* own = sim::find_running(world, subject);
  if (own == nullptr || !own->apply.jobs.empty()) return 0;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::VolatileState* other = sim::find_running(world, no);
    if (other == nullptr || other->applied != own->applied || !other->apply.jobs.empty()) continue;
    if (other->store.current_revision() != own->store.current_revision()) return no;
  }
  return 0;
}

std::uint32_t member_compared_in(const WhyLink& link, const Evidence& evidence,
                                 const sim::World& world) {
  if (link.role != LinkRole::Violation && link.role != LinkRole::Harm) return 0;
  if (!world.config().program.empty()) return 0;
  std::vector<std::uint32_t> others = evidence.members();
  const bool names_subject = std::erase(others, evidence.subject) > 0;
  if (names_subject && !others.empty() && link.panel == "revisions") return others.front();
  return link.role == LinkRole::Harm ? diverged_from(world, evidence.subject) : 0;
}

}  // namespace

Evidence evidence_of_link(sim::Timeline timeline, const WhyAnswer& answer, const WhyLink& link) {
  if (link.step == 0) return {};
  const sim::World before = timeline.world_at(link.step - 1);
  const sim::Action action = timeline.action_before(link.step);
  const sim::World after = timeline.world_at(link.step);
  const Evidence of_step = narration::evidence_of_step(before, action, after);
  Evidence out{.step = link.step};
  // Many links are the step's own sentence, with more after it.
  std::string_view rest = link.sentence;
  const std::string narrated = narration::narrate(before, action, after).sentence.text;
  if (!narrated.empty() && rest.starts_with(narrated)) {
    out.items = of_step.items;
    rest.remove_prefix(narrated.size());
  }
  narration::add_named_in(rest, after, out);
  if (states_denial(timeline, link)) out.add({.kind = NamedItem::Kind::Permission});
  add_topic(answer.question, link, after, out);
  if (link.role == LinkRole::FaultyLine && answer.first_difference)
    add_differing_item(*answer.first_difference, out);
  out.subject = subject_of_link(link, answer);
  if (out.subject == 0) out.subject = of_step.subject;
  out.compared_with = member_compared_in(link, out, after);
  return out;
}

}  // namespace orrery::explain
