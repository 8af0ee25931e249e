// Checks the responses to clients (section 8 of the paper). An entry is recognized by the request's ID in its value, so
// these rules find nothing in a program that does not put it there.
#include <algorithm>
#include <array>
#include <set>

#include "base/json_string.h"
#include "why/handler_rules.h"

namespace orrery::explain {
namespace {

using EffectKind = server::ProgramOperation::Kind;

bool applies_request(const HandlerRun& run, const std::string& quoted_id) {
  return std::ranges::any_of(run.effects, [&](const server::ProgramOperation& one) {
    return one.kind == EffectKind::Apply && one.value.contains(quoted_id);
  });
}

// The handler in which the member received the request and appended it to its log, or null.
const HandlerRun* proposal_of(const HandlerHistory& history, const HandlerRun& now,
                              const std::string& id) {
  const HandlerRun* found = history.last(now, [&](const HandlerRun& one) {
    return one.member == now.member && one.event.on == "ask" && one.event.source == id;
  });
  if (found == nullptr || !found->is_leader() || found->log.last_index() < found->log.first_index())
    return nullptr;
  const std::string_view entry = found->log.at(found->log.last_index()).data.view();
  return !entry.contains(json_string(id)) ? nullptr : found;
}

HandlerLinks wrong_response(const HandlerHistory& history, const HandlerRun& /*before*/,
                            const HandlerRun& now) {
  for (const server::ProgramOperation& effect : now.effects) {
    const bool is_answer = effect.kind == EffectKind::Answer;
    if (!is_answer && effect.kind != EffectKind::Refuse) continue;
    const HandlerRun* proposal = proposal_of(history, now, effect.name);
    if (proposal == nullptr) continue;
    const Index index = proposal->log.last_index();
    const std::string id = json_string(effect.name);
    const auto commits_it = [&](const HandlerRun& one) {
      return (one.commit >= index && one.log.term(index) == proposal->term) ||
             applies_request(one, id);
    };
    const bool is_committed =
        history.last(is_answer ? now : history.handlers.back(), commits_it) != nullptr;
    if (is_committed == is_answer) continue;
    const narration::Operands request{
        {"id", effect.name}, {"request", proposal->event.what}, {"entry", index}};
    return {is_answer
                ? handler_link(
                      now, "answer",
                      {"own-early-answer",
                       "{n} answers the request {id} ({request}), whose entry is not committed",
                       request})
                : handler_link(now, "refuse",
                               {"own-false-refusal",
                                "{n} refuses the request {id} ({request}), whose entry gets "
                                "committed all the same",
                                request}),
            handler_link(*proposal, "log",
                         {"own-appended",
                          "{n} appends the request {id} ({request}) as entry {entry}", request})};
  }
  return {};
}

HandlerLinks last_repeated_request(const HandlerHistory& history, const HandlerRun& now) {
  HandlerLinks out;
  std::set<std::string> requests;
  std::set<std::pair<std::string, std::uint64_t>> applied;  // value and index
  for (const HandlerRun& one : history.handlers) {
    if (one.event.on == "ask") requests.insert(one.event.source);
    for (const server::ProgramOperation& effect : one.effects) {
      if (effect.kind != EffectKind::Apply) continue;
      applied.emplace(effect.value, effect.index);
      const std::uint64_t first = applied.lower_bound({effect.value, 0})->second;
      if (first == effect.index || one.member != now.member || one.step > now.step) continue;
      const auto id = std::ranges::find_if(requests, [&](const std::string& request) {
        return effect.value.contains(json_string(request));
      });
      if (id == requests.end()) continue;
      out = {handler_link(one, "apply",
                          {"own-repeated",
                           "{n} applies entry {entry}, which repeats the request {id} of entry "
                           "{first} and must not take effect again",
                           {{"entry", effect.index}, {"id", *id}, {"first", first}}})};
    }
  }
  return out;
}

}  // namespace

std::span<const HandlerRule> client_rules() {
  static constexpr std::array kRules{&wrong_response};
  return kRules;
}

HandlerLinks state_machine_origins(const HandlerHistory& history, const HandlerRun& now) {
  HandlerLinks out = last_repeated_request(history, now);
  const HandlerRun* loaded = history.last(now, [&](const HandlerRun& one) {
    const HandlerRun* before = history.previous(one);
    if (one.member != now.member || before == nullptr) return false;
    return one.is_start() || (one.log.first_index() > before->log.first_index() &&
                              one.log.first_index() > before->commit + 1 &&
                              (history.is_go || !one.has_effect(EffectKind::Apply)));
  });
  if (loaded == nullptr || loaded->log.first_index() == Index(1)) return out;
  const Index first = loaded->log.first_index();
  const narration::Operands snapshot{{"last", first - 1}};
  out.push_back(handler_link(
      *loaded, "snapshot",
      loaded->is_start()
          ? narration::WordedFact{"own-snapshot-loaded",
                                  "{n} restarts from a snapshot up to index {last}", snapshot}
          : narration::WordedFact{"own-snapshot-installed",
                                  "{n} installs a snapshot up to index {last}", snapshot}));
  const HandlerRun* owner = loaded->is_start() ? loaded : history.sender(*loaded);
  const auto has_it = [&](const HandlerRun& one) { return one.log.first_index() == first; };
  if (owner == nullptr || !has_it(*owner)) return out;
  out.push_back(handler_link(
      history.since(*owner, has_it), "snapshot",
      {"own-snapshot-taken", "{n} replaces its log up to index {last} with a snapshot", snapshot}));
  return out;
}

}  // namespace orrery::explain
