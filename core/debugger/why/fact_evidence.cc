#include "why/fact_evidence.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/invariant_catalog.h"
#include "narration/step_context.h"
#include "sim/world_lookups.h"
#include "trace/lease_names.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

using narration::Evidence;
using narration::NamedItem;

// The values that each member has, by the name of an operand, by an invariant or by a path into the member's state.
constexpr auto kValuesOfFacts = std::to_array<std::pair<std::string_view, NamedItem::Kind>>({
    {"access", NamedItem::Kind::Permission},
    {"auth-revision", NamedItem::Kind::AuthRevision},
    {"AuthRevEq"_invariant, NamedItem::Kind::AuthRevision},
    {"CiCoupled"_invariant, NamedItem::Kind::ConsistentIndex},
    {"consistent", NamedItem::Kind::ConsistentIndex},
    {"consistent_in_tx", NamedItem::Kind::ConsistentIndex},
    {"consistent_on_disk", NamedItem::Kind::ConsistentIndex},
    {"raft.state.vote", NamedItem::Kind::Vote},
});

void add_value_named(std::string_view name, Evidence& out) {
  for (const auto& [known, kind] : kValuesOfFacts) {
    if (known == name) out.add({.kind = kind});
  }
}

void add_operand(const narration::Operand& one, const sim::World& world, Evidence& out) {
  add_value_named(one.name, out);
  const auto number = static_cast<std::uint64_t>(one.number);
  if (one.name == "entry" && number != 0)
    out.add({.kind = NamedItem::Kind::Entries, .number = number, .last = number});
  if (one.name == "revision" && number != 0)
    out.add({.kind = NamedItem::Kind::Revision, .number = number});
  if (one.name == "key") out.add({.kind = NamedItem::Kind::Key, .text = one.text});
  if (one.name == "watch") {
    if (auto watcher = narration::watcher_item(world, one.text)) out.add(*std::move(watcher));
  }
}

// An operand has the name of a lease, and a fact of a write has none of the key in question.
void add_subject(const WhyQuestion& question, const WhyLink& link, const sim::World& world,
                 Evidence& out) {
  const narration::Operand* lease = link.fact.find("lease");
  for (const LeaseId id : question.involved.leases) {
    if (link.panel == "leases" ||
        (lease != nullptr && lease->text == trace::LeaseNames(world).name_of(id)))
      out.add({.kind = NamedItem::Kind::Lease, .number = static_cast<std::uint64_t>(id.value())});
  }
  const bool shows_key =
      link.panel == "revisions" || link.panel == "watchers" || link.group == FactGroup::Result;
  if (const auto& keys = question.involved.keys; shows_key && !keys.empty() &&
                                                 !out.names(NamedItem::Kind::Key) &&
                                                 narration::is_stored_key(world, keys.back()))
    out.add({.kind = NamedItem::Kind::Key, .text = keys.back()});
  const WatchTopic* about = watch_in(question.topic);
  const client::Watch* watch =
      about == nullptr ? nullptr : find_watch(world, about->client, about->watch);
  if (watch == nullptr || link.panel != "watchers") return;
  if (auto watcher = narration::watcher_item(world, about->client, *watch))
    out.add(*std::move(watcher));
}

// What differs from the run with the fix: a value of the member, or a key's record or index.
void add_differing_item(const StateDifference& difference, Evidence& out) {
  add_value_named(difference.path, out);
  const std::size_t open = difference.path.find('[');
  const std::size_t close = difference.path.rfind(']');
  if (difference.panel != "revisions" || open >= close || close == std::string::npos) return;
  out.add(
      {.kind = NamedItem::Kind::Key, .text = difference.path.substr(open + 1, close - open - 1)});
}

// Of several members, the one that ran the faulty line has the damage.
std::uint32_t member_to_show(const WhyLink& link, const WhyAnswer& answer) {
  const std::vector<std::uint32_t>& members = link.about.members;
  for (const WhyLink& one : answer.links) {
    if (one.role != LinkRole::FaultyLine || one.about.members.empty()) continue;
    if (std::ranges::contains(members, one.about.members.front())) return one.about.members.front();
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

std::uint32_t member_compared_in(const WhyLink& link, std::uint32_t subject,
                                 const sim::World& world) {
  if (link.role != LinkRole::Violation && link.role != LinkRole::Harm) return 0;
  if (!world.config().program.empty()) return 0;
  std::vector<std::uint32_t> others = link.about.members;
  const bool names_subject = std::erase(others, subject) > 0;
  if (names_subject && !others.empty() && link.panel == "revisions") return others.front();
  return link.role == LinkRole::Harm ? diverged_from(world, subject) : 0;
}

}  // namespace

std::size_t position_showing(const WhyLink& link) {
  const bool counts_entries = link.is_of_state && link.fact.find("entry") != nullptr;
  return counts_entries ? std::max(link.step, link.fact.last_step) : link.step;
}

Evidence evidence_of_fact(sim::Timeline timeline, const WhyAnswer& answer, const WhyLink& link) {
  if (link.step == 0) return {};
  const sim::World before = timeline.world_at(link.step - 1);
  const sim::Action action = timeline.action_before(link.step);
  const sim::World after = timeline.world_at(link.step);
  const Evidence of_step = narration::evidence_of_step(before, action, after);
  const narration::Fact& fact = link.fact;
  Evidence out{.step = position_showing(link)};
  const narration::Fact own =
      narration::fact_of_step(narration::StepScene(before, action, after), link.step);
  const bool is_own =
      own.id.kind == fact.id.kind && std::ranges::starts_with(fact.operands, own.operands);
  // A fact about a student's code is about all that its step did.
  const bool is_of_student =
      holds_alternative<sim::Reply>(action) || fact.find("function") != nullptr;
  if (is_own || is_of_student || fact.id.kind.empty() || link.group == FactGroup::Sent)
    out.items = of_step.items;
  if (!is_own) {
    for (const std::uint32_t no : link.about.members)
      out.add({.kind = NamedItem::Kind::Member, .number = no});
    if (link.about.client != 0)
      out.add({.kind = NamedItem::Kind::Client, .number = link.about.client});
    for (const narration::Operand& one : fact.operands) add_operand(one, after, out);
  }
  // Its sentence names only the client and the request.
  if (fact.id.kind == "sent") {
    std::erase_if(out.items,
                  [](const NamedItem& one) { return one.kind == NamedItem::Kind::Member; });
  }
  if (link.role == LinkRole::Violation) add_value_named(fact.id.subject, out);
  if (link.role == LinkRole::FaultyLine && answer.first_difference)
    add_differing_item(*answer.first_difference, out);
  add_subject(answer.question, link, after, out);
  out.subject = member_to_show(link, answer);
  if (out.subject == 0) out.subject = of_step.subject;
  out.compared_with = member_compared_in(link, out.subject, after);
  return out;
}

}  // namespace orrery::explain
