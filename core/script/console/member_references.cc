#include "script/console/member_references.h"

#include <array>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/placeholders.h"

namespace orrery::script {

namespace {

Result<std::string> member_named_by(std::string_view reference, const sim::World& world) {
  const bool has_braces = reference.starts_with('{');
  const auto parsed =
      parse_filling(has_braces ? reference.substr(1, reference.size() - 2) : reference);
  if (!parsed) {
    const std::string& why = parsed.error().detail;
    return fail(Errc::Syntax, text("{}: {}", reference, why.substr(why.find(": ") + 2)));
  }
  const auto value = evaluate(parsed->expression, WorldTerms(world));
  if (!value) return fail(value.error());
  const auto* name = get_if<std::string>(&value->held);
  if (name != nullptr && name->empty()) {
    return fail(Errc::WrongUse, text("{} refers to no member at this step; if the cluster has no "
                                     "leader yet, run `settle election` to wait for one",
                                     reference));
  }
  if (name != nullptr && member_number(world, *name) != 0) return *name;
  return fail(Errc::WrongUse, text("expected a member, but {} is {}", reference, to_text(*value)));
}

// What separates the names in this kind of argument. Returns nothing if it names no members.
std::optional<std::string_view> separator_in(const Capture& argument) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kSeparators{
      {{"MEMBER", ""}, {"PARTY", ""}, {"GROUPS", " "}, {"--via", ","}, {"--endpoints", ","}}};
  if (argument.name == "LINK") {
    return argument.text.find("<->") == std::string::npos ? "->" : "<->";
  }
  for (const auto& [name, separator] : kSeparators) {
    if (argument.name == name) return separator;
  }
  return std::nullopt;
}

Result<std::string> with_names(std::string_view list, std::string_view separator,
                               const sim::World& world) {
  std::string out;
  while (true) {
    const std::size_t end = separator.empty() ? std::string_view::npos : list.find(separator);
    const std::string_view word = list.substr(0, end);
    auto name = is_member_reference(word) ? member_named_by(word, world) : std::string(word);
    if (!name) return name;
    out += *name;
    if (end == std::string_view::npos) return out;
    out += separator;
    list.remove_prefix(end + separator.size());
  }
}

}  // namespace

Result<std::optional<PlainCommand>> with_members_resolved(const PlainCommand& command,
                                                          const sim::World& world) {
  const Arguments& given = command.arguments;
  std::vector<Capture> changed;
  for (std::size_t i = 0; i < given.captures().size(); ++i) {
    const Capture& one = given.captures()[i];
    const auto separator = separator_in(one);
    if (!separator) continue;
    auto names = with_names(one.text, *separator, world);
    if (!names) return fail(names.error());
    if (*names == one.text) continue;
    if (changed.empty()) changed = given.captures();
    changed[i].text = std::move(*names);
  }
  if (changed.empty()) return std::nullopt;
  return PlainCommand{.row = command.row,
                      .arguments = Arguments(given.place(), std::move(changed), given.block())};
}

Result<PlainCommand> resolved(const PlainCommand& command, const sim::World& world) {
  const auto changed = with_members_resolved(command, world);
  if (!changed) return fail(changed.error());
  return changed->value_or(command);
}

}  // namespace orrery::script
