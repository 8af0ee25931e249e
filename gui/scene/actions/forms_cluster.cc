// Defines the forms that set up a run: New cluster and Sample workload.
#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "compat/release.h"
#include "gui/scene/actions/forms_parts.h"
#include "script/console/release_options.h"

namespace orrery::scene {
namespace {

constexpr std::int64_t kLargestCluster = 9;
constexpr std::int64_t kLargestWorkload = 10'000;

void cluster_fields(const FormContext& context, Form& form) {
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
                 {.name = "release",
                  .label = "etcd release",
                  .placeholder = "3.5.16, or empty for the default",
                  .hint = "As `etcd --version` prints it, from 3.4.0 on"},
                 {.name = "known-bugs",
                  .label = "With the bugs that this release had",
                  .kind = FieldKind::Toggle,
                  .value = "1",
                  .hint = "Those that Orrery knows. The real release may have others"},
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

// " --preset=v3.5.16" for a release with its bugs, and " --as=v3.5.16" for one without.
std::string release_flags(FormReader& read, const std::string& bugs) {
  const std::string typed(trimmed(read.raw("release")));
  const auto named = typed.empty() ? server::NamedRelease() : server::find_release(typed);
  if (!named || !named->notice.empty()) {
    read.reject("release", named ? named->notice : named.error().detail);
    return {};
  }
  const std::string word = typed.empty() ? "" : server::word_of(named->release);
  const bool wants_bugs = !word.empty() && read.is_on("known-bugs");
  const bool is_preset = wants_bugs && named->release.patch;
  if (wants_bugs && !is_preset && bugs.empty()) {
    read.reject("release", text("its bugs depend on the patch number, so enter that too, as in "
                                "{}, or switch them off",
                                server::release_of(named->release)));
  }
  const auto fits = script::binaries_of(is_preset ? "" : word, is_preset ? word : "", bugs, 1);
  if (!fits) read.reject("bugs", fits.error().detail);
  return optional_flag(is_preset ? "preset" : "as", word) + optional_flag("bug", bugs);
}

FormLines cluster_lines(FormReader& read) {
  const std::string size = read.number("size", 1, kLargestCluster);
  const std::string release = release_flags(read, joined(read.many("bugs"), ","));
  const char* snapshots =
      read.is_on("snapshots") ? " --snapshot-count=2 --snapshot-catchup-entries=1" : "";
  FormLines out{"cluster " + size + release + optional_flag("seed", read.number("seed", 0)) +
                snapshots + etcd_flags_text(read)};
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
