#include "script/console/conditional_faults.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "script/console/member_references.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/duration.h"

namespace orrery::script {
namespace {

// Maps each fault to the command that undoes it.
constexpr auto kUndone =
    std::to_array<std::pair<std::string_view, std::string_view>>({{"hold", "release"},
                                                                  {"cut", "heal"},
                                                                  {"partition", "heal"},
                                                                  {"crash", "restart"},
                                                                  {"freeze", "thaw"},
                                                                  {"disk", "disk"},
                                                                  {"link", "link"},
                                                                  {"wallclock", "wallclock"}});

// Strips the duration from a line such as "hold n1->n3 for 3s" and stores it in `lasting`.
std::string without_duration(const std::string& line, std::optional<Nanos>& lasting) {
  const std::size_t last = line.find_last_of(' ');
  if (last == line.npos || !line.substr(0, last).ends_with(" for")) return line;
  lasting = parse_duration(line.substr(last + 1));
  return lasting ? line.substr(0, last - 4) : line;
}

Result<PlainCommand> fault_in(const TextPlace& place, const std::string& line) {
  auto command = parse_command(line_at(place, line));
  if (!command) return fail(command.error());
  const auto* plain = get_if<PlainCommand>(&command->body);
  if (plain != nullptr && plain->row->actions != nullptr) return *plain;
  return fail_at(place, text("expected a fault such as hold, cut, partition or crash, found {}",
                             quoted(line)));
}

// A partition is undone by healing everything. Other faults are undone with their own arguments.
std::string undoing(std::string_view name, std::string_view undone_by, const std::string& line) {
  std::string rest = line.substr(std::min(line.size(), line.find(name) + name.size()));
  if (name == "partition") rest.clear();
  if (name == "crash" || name == undone_by) {
    rest = rest.substr(0, rest.find(' ', rest.find_first_not_of(' ')));
  }
  if (name == undone_by) rest += " ok";
  return std::string(undone_by) + rest;
}

}  // namespace

Result<Condition> condition_of(const Arguments& arguments) {
  const Capture& written = *arguments.find("TEXT");
  std::optional<Nanos> lasting;
  const std::string line = without_duration(written.text, lasting);
  auto fault = fault_in(written.place, line);
  if (!fault) return fail(fault.error());
  Condition out{.when = arguments.expression("EXPR"), .fault = std::move(*fault)};
  if (!lasting) return out;
  const std::string_view name = out.fault.row->name;
  const auto undone =
      std::ranges::find(kUndone, name, &std::pair<std::string_view, std::string_view>::first);
  if (undone == kUndone.end()) {
    return fail_at(written.place, text("`for {}` is not allowed here: `{}` cannot have a duration; "
                                       "only hold, cut, partition, crash, freeze, "
                                       "disk, link and wallclock can",
                                       duration_text(*lasting), name));
  }
  auto end = fault_in(written.place, undoing(name, undone->second, line));
  if (!end) return fail(end.error());
  out.undone_by = std::move(*end);
  out.lasting = *lasting;
  return out;
}

std::vector<DueFault> Conditions::due(const sim::World& world) {
  std::vector<DueFault> out;
  const auto take = [&](const PlainCommand& written) {
    const auto command = resolved(written, world);
    out.push_back({.line = to_text(command.value_or(written)),
                   .actions = command ? command->row->actions(world, command->arguments)
                                      : fail(command.error())});
  };
  std::erase_if(ending_, [&](const Ending& one) {
    if (world.now() < one.at) return false;
    take(one.command);
    return true;
  });
  std::erase_if(waiting_, [&](const Condition& one) {
    // A condition that cannot be evaluated yet counts as false.
    const auto is_so = holds(one.when, WorldTerms(world));
    if (!is_so || !*is_so) return false;
    take(one.fault);
    if (one.undone_by) {
      // `crash leader for 3s` restarts the member that leads now, not the one that leads by then.
      ending_.push_back({.at = world.now() + one.lasting.value(),
                         .command = resolved(*one.undone_by, world).value_or(*one.undone_by)});
    }
    return true;
  });
  return out;
}

}  // namespace orrery::script
