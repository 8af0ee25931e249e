#include "gui/scene/actions/value_actions.h"

#include <array>

#include "base/text.h"
#include "gui/scene/actions/client_connections.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "script/language/text/scanner.h"

namespace orrery::scene {
namespace {

// A term of the expression language, and the name that the views give its value.
struct NamedTerm {
  const char* term;
  const char* label;
};

constexpr auto kMemberTerms = std::to_array<NamedTerm>({{"role", "Role"},
                                                        {"term", "Term"},
                                                        {"commit", "Commit index"},
                                                        {"applied", "Applied index"},
                                                        {"rev", "Revision"},
                                                        {"compacted", "Compaction revision"},
                                                        {"consistent_index", "Consistent index"},
                                                        {"auth_revision", "Auth revision"}});
constexpr auto kWatchTerms = std::to_array<NamedTerm>(
    {{"pool", "Group"}, {"events", "Events received"}, {"revision", "Last revision received"}});

template <std::size_t kCount>
std::vector<Choice> choices_for_terms(const std::string& subject,
                                      const std::array<NamedTerm, kCount>& terms) {
  std::vector<Choice> rows = value_choices(subject);
  for (Choice& row : rows) row.command.clear();
  for (const auto& [term, label] : terms) {
    const std::string expression = subject + "." + term;
    const std::vector<Choice> actions = value_choices(expression);
    for (std::size_t i = 0; i < rows.size(); ++i) {
      rows[i].more.push_back({.label = label, .command = actions[i].command});
    }
  }
  return rows;
}

// A put of the same value is a change of the key too, which comparing the value would miss.
std::vector<Choice> choices_for_key(const Ref& ref) {
  std::vector<Choice> rows = value_choices(text("n{}.value({})", ref.member, quoted(ref.text)));
  const std::string key = text("key {} on n{}", script::word_text(ref.text), ref.member);
  rows[0].command = "break " + key;
  rows[1].command = "last-change " + key;
  return rows;
}

Choice draft_choice(const char* label, const std::string& command) {
  return {.label = label, .command = command, .is_draft = true};
}

}  // namespace

std::vector<Choice> value_choices(const std::string& expression) {
  return {
      {.icon = Icon::Flag,
       .label = "Break when this changes",
       .command = "break change " + expression},
      {.icon = Icon::Clock, .label = "Go to last change", .command = "last-change " + expression},
      {.icon = Icon::Pin, .label = "Pin", .command = "pin " + expression}};
}

std::vector<Choice> value_choices(const sim::World& world, const Ref& ref) {
  if (ref.member < 1 || ref.member > world.member_count()) return {};
  if (ref.kind == Ref::Kind::Member)
    return choices_for_terms(text("n{}", ref.member), kMemberTerms);
  if (ref.kind == Ref::Kind::Entry)
    return value_choices(text("n{}.log_term({})", ref.member, ref.number));
  if (ref.kind == Ref::Kind::Revision && !ref.text.empty()) return choices_for_key(ref);
  if (ref.kind != Ref::Kind::Watcher) return {};
  const script::FoundWatch found = find_watch(world, ref);
  if (found.watch == nullptr || found.watch->name.empty()) return {};
  return choices_for_terms(found.watch->name, kWatchTerms);
}

std::vector<Choice> breakpoint_choices(std::uint32_t member) {
  return {{.label = "An invariant is violated", .command = "break violation"},
          {.label = "A watcher becomes a victim", .command = "break victims > 0"},
          {.label = "The leader changes", .command = "break change leader"},
          {.label = text("n{}'s revision changes", member),
           .command = text("break change n{}.rev", member)},
          draft_choice("A key changes\u2026", "break key hello"),
          draft_choice("A message is delivered\u2026", "break message MsgVote"),
          draft_choice("A condition becomes true\u2026", "break leader != none")};
}

std::vector<Choice> pin_choices(std::uint32_t member) {
  std::vector<Choice> rows{{.label = "leader", .command = "pin leader"},
                           {.label = "victims", .command = "pin victims"}};
  for (const char* term : {"term", "commit", "rev", "consistent_index", "auth_revision"}) {
    const std::string expression = text("n{}.{}", member, term);
    rows.push_back({.label = expression, .command = "pin " + expression});
  }
  rows.push_back(draft_choice("An expression\u2026", text("pin n{}.applied", member)));
  return rows;
}

}  // namespace orrery::scene
