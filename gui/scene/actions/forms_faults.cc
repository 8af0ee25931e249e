// Defines the forms that inject faults: Crash, Restart and Partition.
#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "gui/scene/actions/failpoint_options.h"
#include "gui/scene/actions/forms_parts.h"
#include "server/simulator/crash_points.h"

namespace orrery::scene {
namespace {

// The web app's messages give this value, from when the field was a check box.
constexpr const char* kRestartAtOnce = "1";

void crash_fields(const FormContext& context, Form& form) {
  form.fields = {member_field(context, MemberState::Up),
                 {.name = "keep",
                  .label = "Writes not yet fsynced",
                  .kind = FieldKind::One,
                  .options = {{"", "Are lost (power failure)"},
                              {"all", "Survive (process crash)"},
                              {"torn 1", "One sector survives (torn write)"}}},
                 crash_point_field(failpoint_activities(), "When", "Now")};
  form.fields.back().hint = "The crash is armed, and waits until the member reaches the failpoint";
  for (const FormOption& activity : failpoint_activities()) {
    const std::vector<FormOption> points = failpoint_options(activity.value);
    form.fields.push_back({.name = activity.value,
                           .label = "At the failpoint",
                           .kind = FieldKind::One,
                           .value = points.front().value,
                           .options = points,
                           .depends_on = "point",
                           .depends_values = {activity.value}});
  }
  FormField restart = duration_field("restart", "Restart it");
  restart.options.insert(
      restart.options.begin() + 1,
      {kRestartAtOnce, "At once",
       "The cluster runs until the member has replayed its WAL and there is a leader"});
  form.fields.push_back(std::move(restart));
}

std::string chosen_failpoint(FormReader& read) {
  // The web app's messages may name a failpoint directly.
  if (server::find_crash_point(read.raw("point"))) return read.word("point");
  const std::string activity = read.one("point");
  return activity.empty() || read.error() ? "" : read.one(activity);
}

FormLines crash_lines(FormReader& read) {
  std::string command = "crash " + read.one("member");
  if (const std::string keep = read.one("keep"); !keep.empty()) command += " keep " + keep;
  const bool is_at_once = read.one("restart") == kRestartAtOnce;
  const std::string duration = is_at_once ? " for 1ms" : duration_suffix(read, "restart");
  if (const std::string point = chosen_failpoint(read); !point.empty()) {
    if (duration.empty()) return {text("{} at {} --arm", command, point)};
    return {text("when {}:{} {}{}", read.one("member"), point, command, duration)};
  }
  if (!is_at_once) return {command + duration};
  return {command, "restart " + read.one("member"), "settle election"};
}

void restart_fields(const FormContext& context, Form& form) {
  form.fields = {member_field(context, MemberState::Down),
                 etcd_flags_field(),
                 {.name = "force",
                  .label = "Force a new cluster",
                  .kind = FieldKind::Toggle,
                  .hint = "The member keeps its data and removes all other members"}};
}

FormLines restart_lines(FormReader& read) {
  if (read.field("member").options.empty())
    read.reject("member", "no member can be restarted, because all are running");
  return {"restart " + read.one("member") + etcd_flags_text(read) +
          (read.is_on("force") ? " --force-new-cluster" : "")};
}

void partition_fields(const FormContext& context, Form& form) {
  FormField first = member_field(context, MemberState::Any);
  first.name = "first";
  first.label = "Group A";
  first.kind = FieldKind::Many;
  FormField second{.name = "second",
                   .label = "Group B",
                   .kind = FieldKind::Many,
                   .options = first.options,
                   .placeholder = "all other members",
                   .hint = "Members in neither group form a third group"};
  form.fields = {std::move(first),
                 std::move(second),
                 {.name = "direction",
                  .label = "Block messages",
                  .kind = FieldKind::One,
                  .value = "both",
                  .options = {{"both", "In both directions"},
                              {"out", "From A to B only"},
                              {"in", "From B to A only"}}},
                 {.name = "silent",
                  .label = "Drop packets silently",
                  .kind = FieldKind::Toggle,
                  .hint = "Connections stay open, so TCP delivers their messages after the heal"},
                 duration_field("heal", "Heal it")};
}

FormLines partition_lines(FormReader& read) {
  std::vector<std::string> first = read.many("first");
  std::vector<std::string> second = read.many("second");
  std::vector<std::string> rest;
  for (const FormOption& option : read.field("first").options) {
    const auto groups =
        std::ranges::count(first, option.value) + std::ranges::count(second, option.value);
    if (groups == 0) rest.push_back(option.value);
    if (groups == 2)
      read.reject("second", option.value + " cannot be on both sides of the partition");
  }
  const bool isolates = second.empty();
  if (isolates) second = std::exchange(rest, {});
  if (first.empty()) read.reject("first", "choose at least one member");
  if (second.empty())
    read.reject("first", "leave at least one member for the other side of the partition");
  const std::string direction = read.one("direction");
  const bool is_one_way = direction != "both";
  if (is_one_way && !rest.empty()) {
    read.reject("second", "a one-way partition needs every member in group A or B");
  }
  const std::string duration =
      (read.is_on("silent") ? " --silent" : "") + duration_suffix(read, "heal");
  // It must mean the same after the scenario gets more members.
  if (isolates && !is_one_way) return {"partition " + joined(first, " ") + duration};
  // The command drops what the first group sends.
  if (direction == "in") std::swap(first, second);
  return {text("partition {}{} | {}{}{}{}", is_one_way ? "--one-way " : "", joined(first, " "),
               joined(second, " "), rest.empty() ? "" : " | ", joined(rest, " "), duration)};
}

constexpr std::array kFaultForms{
    FormRow{"crash", "Crash", "Stops a member. It loses its memory and keeps its disk.", "Crash",
            crash_fields, crash_lines},
    FormRow{"restart", "Restart", "Restarts a crashed member from its WAL and backend.", "Restart",
            restart_fields, restart_lines},
    FormRow{"partition", "Partition", "Splits the network between groups of members.", "Partition",
            partition_fields, partition_lines},
};

}  // namespace

std::span<const FormRow> fault_forms() {
  return kFaultForms;
}

}  // namespace orrery::scene
