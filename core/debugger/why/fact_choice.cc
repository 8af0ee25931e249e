#include "why/fact_choice.h"

#include <algorithm>
#include <ranges>
#include <span>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "sim/world_lookups.h"
#include "why/question/slice.h"
#include "why/step_link.h"

namespace orrery::explain {
namespace {

// More would leave no room for what they did.
constexpr std::size_t kMaxFaultFacts = 4;

// The facts with the lowest rank move to the details first.
int rank_of_fact(const WhyLink& link) {
  if (link.weight == FactWeight::Detail) return 0;
  if (link.role == LinkRole::FaultyLine || link.role == LinkRole::Mistake) return 8;
  if (link.is_tested() && link.role == LinkRole::Trigger) return 7;
  if (link.role == LinkRole::Violation || link.role == LinkRole::Harm) return 6;
  // Of a state, the opening has said all. The one that decided keeps its row, which leads to its view.
  const bool is_bare_state =
      link.is_of_state && link.fact.until == Nanos(0) && link.role != LinkRole::Rule;
  if (link.weight == FactWeight::InOpening) return is_bare_state ? 1 : 6;
  if (link.role == LinkRole::Trigger || (link.is_tested() && link.role != LinkRole::Setup))
    return 5;
  if (link.weight == FactWeight::Deciding) return 4;
  // The request that the facts are about, and the end of a fault, say more than a step on the way.
  return link.group == FactGroup::Repair || link.group == FactGroup::Sent ? 3 : 2;
}

// A fault lasts until the last step of its repair. Returns that step, or 0.
std::size_t repair_of(const sim::Timeline& timeline, const Intervention& fault) {
  std::size_t out = 0;
  for (std::size_t step = fault.step() + 1; step <= branch_length(timeline); ++step) {
    const bool is_repair = narration::is_act_of_people(timeline.action_before(step)) &&
                           fault.has_step(fault_ended_by(timeline, step));
    if (out != 0 && !is_repair) break;
    if (is_repair) out = step;
  }
  return out;
}

// Adds what the replays have shown to be needed, and drops the faults that they have cleared.
class TestedFacts {
 public:
  TestedFacts(const sim::Timeline& timeline, std::vector<WhyLink>& facts,
              const CauseFindings& findings)
      : slice_(timeline, StepTopic{}), facts_(facts), findings_(findings) {}

  // `end` is the step of the outcome.
  void add(std::size_t end) {
    drop_cleared();
    std::size_t count = 0;
    for (const TestedTrigger& one : findings_.faults.triggers | std::views::reverse) {
      // The steps of a student's own handlers need the room.
      const std::size_t limit =
          slice_.run().config().program.empty() ? kMaxFaultFacts : kMaxFaultFacts / 2;
      add_fault(one, ++count <= limit, end);
    }
    add_commands();
    if (findings_.faulty) add_faulty_line(*findings_.faulty, end);
  }

 private:
  bool has_fact_at(std::size_t step) const {
    return std::ranges::contains(facts_, step, &WhyLink::step);
  }

  WhyLink* fact_of(const Intervention& what) {
    const auto found = std::ranges::find_if(facts_ | std::views::reverse, [&](const WhyLink& one) {
      return what.has_step(one.step) && one.role <= LinkRole::Trigger;
    });
    return found == facts_.rend() ? nullptr : &*found;
  }

  void drop_facts_of(const Intervention& what) {
    std::erase_if(facts_, [&](const WhyLink& one) {
      return what.has_step(one.step) && one.role <= LinkRole::Trigger;
    });
  }

  void drop_cleared() {
    const auto is_among = [](const WhyLink& one, const std::vector<Intervention>& some) {
      return std::ranges::any_of(some,
                                 [&](const Intervention& what) { return what.has_step(one.step); });
    };
    std::erase_if(facts_, [&](const WhyLink& one) {
      return (one.role == LinkRole::Trigger && is_among(one, findings_.faults.non_causes)) ||
             (one.role <= LinkRole::Trigger && is_among(one, findings_.commands.non_causes));
    });
  }

  void add_fault(const TestedTrigger& one, bool is_row, std::size_t end) {
    // The slice may have met the same line at any of its steps.
    const WhyLink* known = fact_of(one.what);
    const bool is_request = known != nullptr && known->fact.id.kind == "sent";
    WhyLink link =
        is_request ? *known : slice_.add_narrated(one.what.steps.back(), LinkRole::Trigger).link;
    drop_facts_of(one.what);
    const std::size_t repair = repair_of(slice_.run(), one.what);
    link.role = LinkRole::Trigger;
    link.test = one.test;
    link.group = FactGroup::Fault;
    link.weight = is_row ? FactWeight::Deciding : FactWeight::Detail;
    link.fact.until = slice_.world_at(repair != 0 ? repair : branch_length(slice_.run())).now();
    link.fact.is_ongoing = repair == 0;
    if (!one.what.line.text.empty()) link.fact.operands.emplace_back("command", one.what.line.text);
    const server::Address place = facts_.emplace_back(std::move(link)).fact.at;
    if (repair == 0 || repair >= end) return;
    // A student's program handles its start in the next step.
    if (!slice_.run().config().program.empty() && (has_fact_at(repair) || has_fact_at(repair + 1)))
      return;
    std::erase_if(facts_, [&](const WhyLink& other) {
      return other.step == repair && other.role == LinkRole::Trigger && !other.is_tested();
    });
    WhyLink& ending = facts_.emplace_back(slice_.add_narrated(repair).link);
    ending.group = FactGroup::Repair;
    if (!is_row) ending.weight = FactWeight::Detail;
    // Which link a heal mends last is chance.
    if (ending.fact.id.kind == "partition-over") ending.fact.at = place;
  }

  // One fact for several commands, at the last of them.
  WhyLink& add_ran(std::span<const TestedTrigger* const> some) {
    constexpr std::size_t kMaxNamed = 5;
    const Intervention& last = some.back()->what;
    const sim::Action action = slice_.run().action_before(last.steps.back());
    std::vector<std::string> names;
    std::vector<std::uint32_t> clients;
    for (const TestedTrigger* one : some) {
      names.push_back(one->what.name);
      const sim::Action own = slice_.run().action_before(one->what.step());
      clients.push_back(holds_alternative<sim::Submit>(own) ? get<sim::Submit>(own).client : 0);
    }
    if (names.size() > kMaxNamed) {
      names.erase(names.begin(), names.end() - (kMaxNamed - 1));
      names.insert(names.begin(), text("{} earlier commands", some.size() - names.size()));
    }
    const bool has_one_client =
        clients.back() != 0 && std::ranges::count(clients, clients.back()) == std::ssize(clients);
    WhyLink& out = facts_.emplace_back(
        some.size() == 1 && !has_one_client
            ? slice_.add_narrated(last.steps.back(), LinkRole::Setup).link
            : slice_
                  .add(has_one_client ? KindName("ran") : KindName("several-ran"),
                       last.steps.back(), {server::client_address(clients.back())},
                       {{"commands", narration::format_list(names)}})
                  .link);
    if (const auto* call = sim::submitted<client::BeginCall>(action);
        call != nullptr && some.size() == 1 && last.steps.size() == 1)
      out.label = narration::request_label(slice_.world_at(out.step), call->request);
    if (const auto* watch = sim::submitted<client::BeginWatch>(action);
        watch != nullptr && some.size() == 1)
      out.label = narration::cut("watch " + narration::shown_key(watch->request.key));
    return out;
  }

  static void mark_as_needed(WhyLink& link, const TestedTrigger& one) {
    link.test = one.test;
    link.weight = std::max(link.weight, FactWeight::Deciding);
  }

  // Without a fault, the last command before the damage is the trigger. Those after it only reveal the damage.
  void add_commands() {
    const std::vector<TestedTrigger>& all = findings_.commands.triggers;
    if (all.empty()) return;
    const std::size_t damage = findings_.faulty ? findings_.faulty->link.step : SIZE_MAX;
    const auto later = std::ranges::find_if(
        all, [&](const TestedTrigger& one) { return one.what.step() > damage; });
    const TestedTrigger& main = *std::prev(later == all.begin() ? all.end() : later);
    std::vector<const TestedTrigger*> before;
    std::vector<const TestedTrigger*> after;
    for (const TestedTrigger& one : all) {
      // A violation can take many commands, so they share their rows.
      if (!findings_.violations.empty()) drop_facts_of(one.what);
      const bool is_trigger = &one == &main && findings_.faults.triggers.empty();
      WhyLink* known = fact_of(one.what);
      if (known == nullptr && is_trigger) known = &add_ran(std::array{&one});
      if (known == nullptr) {
        (&one <= &main ? before : after).push_back(&one);
        continue;
      }
      mark_as_needed(*known, one);
      if (is_trigger) known->role = LinkRole::Trigger;
    }
    if (!before.empty()) mark_as_needed(add_ran(before), *before.back());
    if (!after.empty()) add_ran(after).test = after.back()->test;
  }

  // If its fact is the state that differs, another one says what the step does.
  void add_faulty_line(const FaultyExecution& faulty, std::size_t end) {
    WhyLink link = faulty.link;
    link.test = text("With the fix from here on, {}.", findings_.with_fix);
    link.group = FactGroup::FaultyLine;
    // A line that the run has not reached yet has no step.
    if (link.step == 0) {
      facts_.push_back(std::move(link));
      return;
    }
    WhyLink own = slice_.add_narrated(link.step).link;
    const auto is_own = [&](const WhyLink& one) {
      return one.step == own.step && one.fact.id.kind == own.fact.id.kind;
    };
    if (is_own(link)) {
      std::erase_if(facts_, [&](const WhyLink& one) { return is_own(one) && !one.is_tested(); });
    } else if (faulty.difference && link.step != end && std::ranges::none_of(facts_, is_own)) {
      facts_.push_back(std::move(own));
    }
    facts_.push_back(std::move(link));
  }

  Slice slice_;
  std::vector<WhyLink>& facts_;    // not state
  const CauseFindings& findings_;  // not state
};

// Within a step, the fault or request comes first, and a faulty line follows what the step does.
int place_in_step(const WhyLink& one) {
  if (one.role <= LinkRole::Trigger) return 0;
  if (one.role == LinkRole::Violation || one.role == LinkRole::Harm) return 3;
  return one.role == LinkRole::FaultyLine ? 2 : 1;
}

}  // namespace

void choose_facts(sim::Timeline& timeline, WhyAnswer& answer, std::vector<WhyLink> facts,
                  const CauseFindings& findings) {
  if (facts.empty()) return;
  WhyLink outcome = std::move(facts.back());
  facts.pop_back();
  TestedFacts(timeline, facts, findings).add(outcome.step);
  // The fact of a crash says that its member was the leader.
  for (WhyLink& one : facts) {
    const auto is_its_crash = [&](const WhyLink& other) {
      return other.step == one.step && other.fact.id.kind == "leader-crashed";
    };
    if (one.fact.id.kind == "leader-stopped" && std::ranges::any_of(facts, is_its_crash))
      one.weight = FactWeight::Detail;
  }
  std::ranges::stable_sort(
      facts, {}, [](const WhyLink& one) { return std::pair(one.step, place_in_step(one)); });
  answer.details.clear();
  while (!facts.empty()) {
    const auto lightest = std::ranges::min_element(facts, {}, rank_of_fact);
    if (facts.size() < kMaxLinks && rank_of_fact(*lightest) > 0) break;
    answer.details.push_back(std::move(*lightest));
    facts.erase(lightest);
  }
  std::ranges::stable_sort(answer.details, {}, &WhyLink::step);
  // A fault that comes after the outcome can still decide the whole result.
  facts.insert(std::ranges::upper_bound(facts, outcome.step, {}, &WhyLink::step),
               std::move(outcome));
  answer.links = std::move(facts);
  for (WhyLink& link : answer.links) complete_link(timeline, link);
}

}  // namespace orrery::explain
