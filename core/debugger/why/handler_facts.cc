// Makes facts of the handlers of a student's Raft. The words of each kind stand beside the rule that finds it.
#include <algorithm>
#include <string>
#include <utility>

#include "base/text.h"
#include "why/handler_rules.h"

namespace orrery::explain {

WhyLink handler_link(const HandlerRun& run, std::string_view subject, narration::WordedFact fact,
                     std::uint32_t other) {
  WhyLink out{.step = run.step, .label = std::string(subject), .time = run.time};
  out.about.members = {run.member};
  out.fact = {.id = {.kind = fact.kind, .subject = std::string(subject)},
              .at = server::member_address(run.member),
              .to = server::member_address(other),
              .operands = std::move(fact.operands),
              .step = run.step,
              .last_step = run.step,
              .time = run.time};
  out.sentence = as_sentence(narration::fill_pattern(fact.words, out.fact));
  return out;
}

HandlerLinks lost_in_restart(const HandlerRun& setter, const HandlerRun& start,
                             const LostState& lost) {
  constexpr auto kSave = server::ProgramOperation::Kind::Save;
  const auto change = [&](std::string_view kind, std::string_view ending) {
    return handler_link(setter, lost.subject,
                        {kind, text("{}, {}", lost.change, ending), lost.operands}, lost.other);
  };
  const auto restart = [&](std::string_view kind, std::string_view ending) {
    narration::Operands operands = lost.operands;
    operands.emplace_back("set-at", setter.step);
    return handler_link(
        start, lost.subject,
        {kind, text("{{n}} restarts without {}{}", lost.name, ending), std::move(operands)},
        lost.other);
  };
  if (!setter.has_effect(kSave))
    return {change("own-unsaved", "and saves nothing"), restart("own-forgot", "")};
  const auto unfinished = std::span(setter.effects).subspan(setter.effects_done);
  if (std::ranges::contains(unfinished, kSave, &server::ProgramOperation::kind)) {
    return {change("own-saved-late", "but other effects come before its save, which a crash loses"),
            restart("own-forgot", "")};
  }
  return {
      restart("own-forgot-saved", ". Either step {set-at} did not save it, or it is not read back"),
      change("own-saved", "and saves")};
}

}  // namespace orrery::explain
