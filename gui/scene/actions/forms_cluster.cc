// Defines the forms that set up a run: New cluster and Sample workload.
#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "compat/bug_switches.h"
#include "gui/scene/actions/forms_parts.h"
#include "script/console/release_options.h"

namespace orrery::scene {
namespace {

constexpr std::int64_t kLargestCluster = 9;
constexpr std::int64_t kLargestWorkload = 10'000;

void cluster_fields(const FormContext& context, Form& form) {
  FormField release{.name = "release",
                    .label = "etcd release",
                    .kind = FieldKind::One,
                    .options = {{"", "Default, or newest with the selected bugs"}}};
  for (const server::Version version : server::kVersions) {
    const std::string name = server::word_of({.line = version});
    release.options.push_back({name, name});
  }
  FormField bugs{.name = "bugs", .label = "Bugs", .kind = FieldKind::Many};
  for (const server::BugRow* row : server::bugs_by_card()) {
    bugs.options.push_back(
        {std::string(row->name), text("{} {}", row->issue, row->name), std::string(row->sentence)});
  }
  const auto size = std::min<std::int64_t>(context.world.member_count(), kLargestCluster);
  form.fields = {{.name = "size",
                  .label = "Members",
                  .kind = FieldKind::Number,
                  .value = std::to_string(size)},
                 std::move(release),
                 std::move(bugs),
                 {.name = "seed",
                  .label = "Seed",
                  .kind = FieldKind::Number,
                  .placeholder = "1",
                  .hint = "The same seed gives the same timeouts and latencies"},
                 etcd_flags_field(),
                 {.name = "snapshots",
                  .label = "Snapshot often, so that new members need one",
                  .kind = FieldKind::Toggle,
                  .hint = "A member that joins or falls behind gets a snapshot instead of entries"},
                 {.name = "elect",
                  .label = "Run until a leader is elected",
                  .kind = FieldKind::Toggle,
                  .value = "1"}};
}

FormLines cluster_lines(FormReader& read) {
  const std::string size = read.number("size", 1, kLargestCluster);
  const std::string release = read.one("release");
  const std::string bugs = joined(read.many("bugs"), ",");
  if (const auto fits = script::binaries_of(release, "", bugs, 1); !fits) {
    read.reject("bugs", fits.error().detail);
  }
  const char* snapshots =
      read.is_on("snapshots") ? " --snapshot-count=2 --snapshot-catchup-entries=1" : "";
  FormLines out{"cluster " + size + optional_flag("as", release) + optional_flag("bug", bugs) +
                optional_flag("seed", read.number("seed", 0)) + snapshots + etcd_flags_text(read)};
  if (read.is_on("elect")) out.emplace_back("until leader != none within 10s");
  return out;
}

void workload_fields(const FormContext& /*context*/, Form& form) {
  form.fields = {
      {.name = "keys", .label = "Keys", .kind = FieldKind::Number, .value = "200"},
      {.name = "watchers", .label = "Watchers", .kind = FieldKind::Number, .value = "50"}};
}

FormLines workload_lines(FormReader& read) {
  const std::string keys = read.number("keys", 1, kLargestWorkload);
  return {
      text("workload --keys={} --watchers={}", keys, read.number("watchers", 0, kLargestWorkload))};
}

constexpr std::array kClusterForms{
    FormRow{"cluster", "New cluster", "Opens a new cluster beside this run.", "Create",
            cluster_fields, cluster_lines},
    FormRow{"workload", "Sample workload", "Writes Kubernetes-style keys and starts watchers.",
            "Load", workload_fields, workload_lines},
};

}  // namespace

std::span<const FormRow> cluster_forms() {
  return kClusterForms;
}

}  // namespace orrery::scene
