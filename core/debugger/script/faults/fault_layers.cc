#include "script/faults/fault_layers.h"

#include <algorithm>
#include <optional>
#include <string_view>

#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "script/console/syntax/command_table.h"
#include "sim/fault_repairs.h"

namespace orrery::script {
namespace {

template <class Kind>
const Kind* member_fault_in(const sim::Action& action) {
  const auto* fault = get_if<sim::MemberFault>(&action);
  return fault == nullptr ? nullptr : get_if<Kind>(&fault->what);
}

sim::Action usual_value_of(const sim::Action& value) {
  if (const auto* clock = get_if<sim::SetClock>(&value)) return sim::SetClock{clock->member};
  if (const auto* rule = get_if<sim::SetRule>(&value))
    return sim::SetRule{rule->member, rule->rule, true};
  return sim::repair_of(value);
}

// The free space changes with every write, so a disk's limit is kept as its capacity.
sim::Action current_value(const sim::Action& usual, const sim::World& world) {
  if (const auto* clock = get_if<sim::SetClock>(&usual)) {
    const sim::Clock* known = world.clocks().find(clock->member);
    return known == nullptr ? usual : sim::Action(sim::SetClock{clock->member, known->pace()});
  }
  if (const auto* rule = get_if<sim::SetRule>(&usual))
    return sim::SetRule{rule->member, rule->rule, !sim::changes_a_member(world, *rule)};
  if (member_fault_in<sim::LimitDisk>(usual) != nullptr) {
    const std::uint32_t no = get<sim::MemberFault>(usual).member;
    return sim::MemberFault{no, sim::LimitDisk{world.member(no).disk().faults().capacity_bytes}};
  }
  for (const sim::Action& fault : sim::lasting_faults(world)) {
    if (sim::repair_of(fault) == usual) return fault;
  }
  return usual;
}

// A command has no action for a setting that has its value already, so it is also asked about a world without faults.
std::vector<sim::Action> values_set_by(const PlainCommand& fault, const sim::World& before) {
  std::vector<sim::Action> out = due_fault(fault, before).actions.value_or(Actions()).all;
  sim::World usual = before;
  for (const sim::Action& repair : sim::repairs_of(before)) (void)usual.perform(repair);
  if (const auto undoing = undoing_of(fault)) {
    for (const sim::Action& repair : due_fault(*undoing, usual).actions.value_or(Actions()).all)
      (void)usual.perform(repair);
  }
  const std::vector<sim::Action> more = due_fault(fault, usual).actions.value_or(Actions()).all;
  out.insert(out.end(), more.begin(), more.end());
  return out;
}

std::string command_setting(const sim::Action& value) {
  if (const auto* clock = get_if<sim::SetClock>(&value))
    return text("clock n{} {}", clock->member, clock->pace);
  if (const auto* rule = get_if<sim::SetRule>(&value)) {
    return text("rule {} {} n{}", server::row_of(rule->rule).name, rule->on ? "on" : "off",
                rule->member);
  }
  return fault_command_of(value);
}

}  // namespace

std::vector<FaultLayer> layers_of(const PlainCommand& fault, const sim::World& before) {
  std::vector<FaultLayer> out;
  if (!fault.row->is(Trait::Sets)) return out;
  const auto add = [&](const sim::Action& value) {
    const sim::Action usual = usual_value_of(value);
    if (std::ranges::count(out, usual, &FaultLayer::usual) == 0)
      out.push_back({usual, current_value(usual, before)});
  };
  for (const sim::Action& value : values_set_by(fault, before)) {
    const auto* rule = get_if<sim::SetRule>(&value);
    if (rule == nullptr) add(value);
    for (std::uint32_t no = 1; rule != nullptr && no <= before.member_count(); ++no) {
      if (rule->applies_to(no)) add(sim::SetRule{no, rule->rule, rule->on});
    }
  }
  return out;
}

DueFault uncovering(const FaultLayer& layer, const sim::World& world) {
  const sim::Action now = current_value(layer.usual, world);
  // These two end with their process, and so does what they covered.
  const bool has_ended =
      now == layer.usual && (member_fault_in<sim::SetFailpoint>(now) != nullptr ||
                             member_fault_in<sim::PauseProcess>(now) != nullptr);
  if (has_ended || now == layer.covered) return {.line = {}, .actions = Actions()};
  sim::Action value = layer.covered;
  if (const auto* limit = member_fault_in<sim::LimitDisk>(layer.covered);
      limit != nullptr && limit->free_bytes) {
    const std::uint32_t no = get<sim::MemberFault>(value).member;
    const std::uint64_t used = world.member(no).disk().used_bytes();
    value = sim::MemberFault{
        no, sim::LimitDisk{*limit->free_bytes - std::min(*limit->free_bytes, used)}};
  }
  return {.line = command_setting(value), .actions = Actions{.all = {value}}};
}

}  // namespace orrery::script
