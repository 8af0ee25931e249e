// Works out what undoes a fault, and ends the faults that have a duration.
#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/faults/conditional_faults.h"
#include "script/faults/fault_layers.h"
#include "script/faults/fault_table.h"
#include "script/requests/member_references.h"
#include "script/requests/recorded_requests.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/world_lookups.h"

namespace orrery::script {
namespace {

bool is_in_force(const sim::Action& part, const sim::World& world) {
  if (const auto* cut = get_if<sim::Cut>(&part)) return world.network().is_cut(cut->from, cut->to);
  return std::ranges::count(invariants::all_held(world), get<sim::Hold>(part).what) > 0;
}

sim::Action repair_of_part(const sim::Action& part) {
  if (const auto* cut = get_if<sim::Cut>(&part)) return sim::HealLink{cut->from, cut->to};
  return sim::ReleaseHold{get<sim::Hold>(part).what};
}

bool pauses_again(const PlainCommand& fault, const sim::World& world) {
  if (fault.row->name != "pause" || has_old_endings(world)) return false;
  const std::string name = fault.arguments.text("WATCH");
  const auto* program = find_program(world, name).program;
  const auto* watch = find_watch(world, name).watch;
  return program != nullptr ? program->paused : watch != nullptr && !watch->is_read();
}

void erase_parts(const std::vector<sim::Action>& parts, std::vector<sim::Action>& from) {
  for (const sim::Action& part : parts) std::erase(from, part);
}

}  // namespace

bool has_old_endings(const sim::World& world) {
  return world.config().settings.model() <= server::server_model_of("0.4.3");
}

std::optional<PlainCommand> undoing_of(const PlainCommand& fault) {
  const FaultRow* found = find_fault_row(fault);
  if (found == nullptr) return std::nullopt;
  std::string line;
  for (const std::string_view word : split_fields(found->undone_by)) {
    const bool is_argument = word.front() >= 'A' && word.front() <= 'Z';
    line += " " + (is_argument ? fault.arguments.text(word) : std::string(word));
  }
  const auto command = parse_command_text("", line);
  return command ? std::optional(get<PlainCommand>(command->body)) : std::nullopt;
}

PlainCommand without_duration(PlainCommand fault) {
  fault.arguments.leave_out("for");
  fault.arguments.leave_out("PERIOD");
  return fault;
}

// What the fault would cut or hold if no timed fault had done so.
std::optional<std::vector<sim::Action>> FaultEndings::parts_of(const PlainCommand& fault,
                                                               sim::World world) const {
  if (has_old_endings(world) || !fault.row->is(Trait::Blocks)) return std::nullopt;
  for (const Ending& ending : all_) {
    for (const sim::Action& part : ending.parts.value_or(std::vector<sim::Action>()))
      (void)world.perform(repair_of_part(part));
  }
  PlainCommand at_once = fault;
  at_once.arguments.leave_out("POINT");
  std::vector<sim::Action> parts = due_fault(at_once, world).actions.value_or(Actions()).all;
  // Two cuts of one link overlap, whichever kinds they are.
  for (sim::Action& part : parts) {
    if (const auto* cut = get_if<sim::Cut>(&part)) part = sim::Cut{cut->from, cut->to};
  }
  return parts;
}

void FaultEndings::note(const PlainCommand& written, const sim::World& before, Nanos now) {
  const std::optional<Nanos> lasting = written.arguments.duration("PERIOD");
  if (all_.empty() && !lasting) return;
  // `crash leader for 3s` restarts the member that leads now, not the one that leads by then.
  const PlainCommand fault = resolved(written, before).value_or(written);
  const std::optional<PlainCommand> undoing = undoing_of(fault);
  auto parts = parts_of(fault, before);
  Nanos at = now + lasting.value_or(Nanos(0)).value();
  const bool has_end = lasting && undoing;
  if (auto layers = layers_of(without_duration(fault), before);
      !layers.empty() && !has_old_endings(before)) {
    return note_layers(std::move(layers),
                       has_end ? std::optional(Ending{at, *undoing}) : std::nullopt);
  }
  // A client that is paused for good stays so.
  if (pauses_again(fault, before) && std::ranges::count(all_, undoing, &Ending::command) == 0)
    return;
  // The same fault again takes over the pending end, and a repair by hand leaves nothing to end.
  std::erase_if(all_, [&](const Ending& ending) {
    if (ending.parts || ending.layers || has_old_endings(before)) return false;
    const bool is_same_fault = ending.command == undoing;
    if (is_same_fault) at = std::max(at, ending.at);
    return is_same_fault || ending.command == fault;
  });
  if (has_end) return all_.push_back({at, *undoing, std::move(parts)});
  if (!parts) return;
  for (Ending& ending : all_) {
    if (ending.parts) erase_parts(*parts, *ending.parts);
  }
}

// A fault without an end, or a repair by hand, leaves the pending ends nothing to do about its settings.
void FaultEndings::note_layers(std::vector<FaultLayer> layers, std::optional<Ending> ending) {
  const auto is_touched = [&](const FaultLayer& one) {
    return std::ranges::count(layers, one.usual, &FaultLayer::usual) > 0;
  };
  for (Ending& earlier : all_) {
    if (!earlier.layers || std::ranges::none_of(*earlier.layers, is_touched)) continue;
    earlier.overlaps = true;
    if (!ending) std::erase_if(*earlier.layers, is_touched);
  }
  std::erase_if(all_, [](const Ending& one) { return one.layers && one.layers->empty(); });
  if (!ending) return;
  ending->overlaps =
      std::ranges::any_of(layers, [](const FaultLayer& one) { return one.covered != one.usual; });
  ending->layers = std::move(layers);
  all_.push_back(*std::move(ending));
}

// A setting that a later fault covers keeps its value, and that fault's end returns to what this one covered.
void FaultEndings::uncover(const Ending& ended, std::size_t later, const sim::World& world,
                           std::vector<DueFault>& out) {
  for (const FaultLayer& layer : *ended.layers) {
    FaultLayer* above = nullptr;
    for (std::size_t i = later; i < all_.size() && above == nullptr; ++i) {
      if (!all_[i].layers) continue;
      const auto found = std::ranges::find(*all_[i].layers, layer.usual, &FaultLayer::usual);
      if (found != all_[i].layers->end()) above = &*found;
    }
    if (above != nullptr) {
      above->covered = layer.covered;
    } else if (DueFault due = uncovering(layer, world); !due.actions->all.empty()) {
      out.push_back(std::move(due));
    }
  }
}

Nanos FaultEndings::first() const {
  return std::ranges::min_element(all_, {}, &Ending::at)->at;
}

Nanos FaultEndings::last() const {
  Nanos out;
  for (const Ending& one : all_) {
    if (!is_renewal_series(one.command)) out = std::max(out, one.at);
  }
  return out;
}

bool FaultEndings::has_faults() const {
  return !std::ranges::all_of(all_, is_renewal_series, &Ending::command);
}

std::optional<Nanos> FaultEndings::next_renewal() const {
  std::optional<Nanos> out;
  for (const Ending& one : all_) {
    if (is_renewal_series(one.command)) out = std::min(out.value_or(one.at), one.at);
  }
  return out;
}

void FaultEndings::note_renewals(PlainCommand series, Nanos sent) {
  const std::uint64_t times = series.arguments.count("--times", 0);
  if (times == 1) return;
  if (times > 1) series.arguments.set("--times", std::to_string(times - 1));
  const Nanos at = sent + series.arguments.duration("--every")->value();
  all_.push_back({at, std::move(series)});
}

// A link that two timed faults have cut heals with the later one.
Actions FaultEndings::repairs(const std::vector<sim::Action>& parts,
                              const sim::World& world) const {
  Actions out;
  for (const sim::Action& part : parts) {
    const auto keeps_it = [&](const Ending& other) {
      return other.parts && std::ranges::count(*other.parts, part) > 0;
    };
    if (is_in_force(part, world) && std::ranges::none_of(all_, keeps_it))
      out.all.push_back(repair_of_part(part));
  }
  return out;
}

void FaultEndings::take_due(const sim::World& world, std::vector<DueFault>& out) {
  std::vector<PlainCommand> renewed;
  for (auto next = all_.begin(); next != all_.end();) {
    if (world.now() < next->at) {
      ++next;
      continue;
    }
    const Ending ended = std::move(*next);
    next = all_.erase(next);
    if (is_renewal_series(ended.command)) {
      if (has_series_failed(ended.command, world)) continue;
      out.push_back(due_fault(single_renewal(ended.command), world));
      renewed.push_back(ended.command);
      continue;
    }
    if (ended.overlaps) {
      uncover(ended, static_cast<std::size_t>(next - all_.begin()), world, out);
      continue;
    }
    DueFault due = due_fault(ended.command, world);
    if (ended.parts) due.actions = repairs(*ended.parts, world);
    // There may be nothing left to undo: a paused member has crashed, or a paused client has exited.
    const bool is_possible = due.actions && (due.actions->all.empty() ||
                                             sim::World(world).perform(due.actions->all.front()));
    if (is_possible || has_old_endings(world)) out.push_back(std::move(due));
  }
  for (PlainCommand& series : renewed) note_renewals(std::move(series), world.now());
}

}  // namespace orrery::script
