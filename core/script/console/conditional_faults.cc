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

// Most faults are undone with their own arguments.
std::string undoing(std::string_view name, std::string_view undone_by, const std::string& line) {
  std::string rest = line.substr(std::min(line.size(), line.find(name) + name.size()));
  if (name == "partition") rest.clear();
  if (name == "crash" || name == undone_by) {
    rest = rest.substr(0, rest.find(' ', rest.find_first_not_of(' ')));
  }
  if (name == undone_by) rest += " ok";
  return std::string(undone_by) + rest;
}

// Lab records of these models replay with a timed partition that heals every link, and an end that ignores the cursor.
bool has_old_endings(const sim::World& world) {
  return world.config().settings.model() <= server::server_model_of("0.4.3");
}

// Whether this position of a branch is on the way to `end` on the current one.
bool leads_to(const sim::Timeline& timeline, std::size_t branch, std::size_t position,
              std::size_t end) {
  for (sim::BranchId id = timeline.branch(); id != branch; id = timeline.branches()[id].parent) {
    if (id == 0) return false;
    end = std::min(end, timeline.branches()[id].fork);
  }
  return position <= end;
}

DueFault due_fault(const PlainCommand& written, const sim::World& world) {
  const auto command = resolved(written, world);
  return {.line = to_text(command.value_or(written)),
          .actions =
              command ? command->row->actions(world, command->arguments) : fail(command.error())};
}

}  // namespace

Result<Condition> condition_of(const Arguments& arguments) {
  const Capture& written = *arguments.find("TEXT");
  std::optional<Nanos> lasting;
  const std::string line = without_duration(written.text, lasting);
  auto fault = fault_in(written.place, line);
  if (!fault) return fail(fault.error());
  Condition out{.when = arguments.expression("EXPR"), .fault = std::move(*fault)};
  out.line = to_text(PlainCommand{.row = find_command("when"), .arguments = arguments});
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

// The links that the fault would cut if no timed fault had cut any.
std::optional<std::vector<sim::Cut>> Conditions::links_of(const PlainCommand& fault,
                                                          sim::World world) const {
  if (has_old_endings(world) || (fault.row->name != "cut" && fault.row->name != "partition"))
    return std::nullopt;
  for (const Ending& ending : ending_) {
    for (const sim::Cut& link : ending.links.value_or(std::vector<sim::Cut>()))
      (void)world.perform(sim::HealLink{link.from, link.to});
  }
  std::vector<sim::Cut> out;
  const Actions cuts = due_fault(fault, world).actions.value_or(Actions());
  out.reserve(cuts.all.size());
  for (const sim::Action& action : cuts.all) out.push_back(get<sim::Cut>(action));
  return out;
}

// A link that two timed faults have cut heals with the later one.
Actions Conditions::healing(const std::vector<sim::Cut>& links, const sim::World& world) const {
  Actions out;
  for (const sim::Cut& link : links) {
    const auto keeps_it = [&](const Ending& other) {
      return other.links && std::ranges::count(*other.links, link) > 0;
    };
    if (world.network().is_cut(link.from, link.to) && std::ranges::none_of(ending_, keeps_it))
      out.all.emplace_back(sim::HealLink{link.from, link.to});
  }
  return out;
}

void Conditions::make_lasting(const PlainCommand& fault, const sim::World& world) {
  if (ending_.empty()) return;
  for (const sim::Cut& link : links_of(fault, world).value_or(std::vector<sim::Cut>())) {
    for (Ending& ending : ending_) {
      if (ending.links) std::erase(*ending.links, link);
    }
  }
}

std::vector<DueFault> Conditions::due(const sim::World& world) {
  std::vector<DueFault> out;
  for (auto next = ending_.begin(); next != ending_.end();) {
    if (world.now() < next->at) {
      ++next;
      continue;
    }
    const Ending ended = std::move(*next);
    next = ending_.erase(next);
    out.push_back(due_fault(ended.command, world));
    if (ended.links) out.back().actions = healing(*ended.links, world);
  }
  std::erase_if(waiting_, [&](const Condition& one) {
    // A condition that cannot be evaluated yet counts as false.
    if (!holds(one.when, WorldTerms(world)).value_or(false)) return false;
    out.emplace_back(due_fault(one.fault, world)).armed_by = one.line;
    if (one.undone_by) {
      // `crash leader for 3s` restarts the member that leads now, not the one that leads by then.
      ending_.push_back({.at = world.now() + one.lasting.value(),
                         .command = resolved(*one.undone_by, world).value_or(*one.undone_by),
                         .links = links_of(one.fault, world)});
    } else {
      make_lasting(one.fault, world);
    }
    return true;
  });
  return out;
}

std::vector<FiredFault> Conditions::fired(const sim::Timeline& timeline,
                                          std::size_t position) const {
  std::vector<FiredFault> out = fired_;
  std::erase_if(out, [&](const FiredFault& one) {
    return !leads_to(timeline, one.branch, one.at + 1, position);
  });
  return out;
}

void Conditions::checkpoint(const sim::Timeline& timeline) {
  if (!fired_.empty()) checkpoints_.push_back({timeline.branch(), timeline.position(), ending_});
}

void Conditions::follow_cursor(const sim::Timeline& timeline) {
  if (checkpoints_.empty() || has_old_endings(timeline.world())) return;
  const EndingsAt* last = nullptr;
  for (const EndingsAt& one : checkpoints_) {
    const bool is_later = last == nullptr || one.position >= last->position;
    if (is_later && leads_to(timeline, one.branch, one.position, timeline.position())) last = &one;
  }
  ending_ = last == nullptr ? std::vector<Ending>() : last->endings;
}

}  // namespace orrery::script
