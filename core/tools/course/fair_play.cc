#include "course/fair_play.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"

namespace orrery::course {
namespace {

script::CommandBody innermost(const script::CommandBody& body) {
  const auto inner = script::nested_command(body);
  return inner ? innermost(*inner) : body;
}

bool teaches(const LabProgress& course, std::string_view search) {
  const Part& part = course.parts()[course.part()];
  const auto commands = commands_of(course.whole_script());
  for (std::size_t at = part.lines.first; at < part.lines.end; ++at) {
    const script::CommandBody& body = commands[at]->body;
    if (at >= part.lines.turn && is_command(innermost(body), {search})) return true;
    if (script::to_text(body).contains(text("`{}", search))) return true;
  }
  return false;
}

// The applied and the consistent index follow the commit index, and most tables have one of the three.
bool shows_commit(const script::CommandBody& body) {
  const auto* plain = get_if<script::PlainCommand>(&body);
  if (plain == nullptr || is_command(body, {"answer", "help"})) return false;
  const std::string line = script::to_text(body);
  const auto is_named = [&](const char* term) { return line.contains(term); };
  return std::ranges::any_of(std::array{"commit", "applied", "consistent"}, is_named) ||
         is_command(body, {"endpoint"}) ||
         (plain->row->group == script::Group::Look && !is_command(body, {"print"}));
}

}  // namespace

Result<void> refuse_search(const LabProgress& course, const script::CommandBody& body) {
  const script::CommandBody command = innermost(body);
  if (!script::has_trait(command, script::Trait::Searches)) return {};
  const std::string_view search = get<script::PlainCommand>(command).row->name;
  if (teaches(course, search)) return {};
  return fail(Errc::InvalidState,
              text("`{}` would do this part for you, so the lab does not allow it", search));
}

Result<void> refuse_spoiler(const LabProgress& course, const script::CommandBody& body) {
  const auto& focus = course.parts()[course.part()].focus;
  if (focus && focus->hides_commit && shows_commit(innermost(body)))
    return fail(Errc::InvalidState, "that would show the answer; give your prediction first");
  return refuse_search(course, body);
}

}  // namespace orrery::course
