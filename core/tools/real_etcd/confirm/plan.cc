#include "real_etcd/confirm/plan.h"

#include "base/text.h"
#include "compat/release.h"
#include "real_etcd/confirm/planner.h"
#include "real_etcd/confirm/response_lines.h"
#include "real_etcd/confirm/timed_faults.h"
#include "real_etcd/mirror/mirrorable_commands.h"
#include "script/console/syntax/command_table.h"

namespace orrery::real_etcd {
namespace {

// A start that names a patch release runs the same release whichever binary is tested, so it keeps its bugs.
void remove_bugs(script::CommandBody& body) {
  if (auto* cluster = get_if<script::Cluster>(&body)) {
    if (cluster->preset.starts_with('v')) cluster->version = cluster->preset;
    if (cluster->preset.starts_with("mixed")) cluster->version = "v3.4";
    cluster->preset.clear();
    cluster->bugs.clear();
  }
  if (script::arguments_of(body, "restart") == nullptr &&
      script::arguments_of(body, "join") == nullptr) {
    return;
  }
  script::Arguments& arguments = get<script::PlainCommand>(body).arguments;
  const std::string preset = arguments.text("--preset");
  const auto named = server::find_release(preset.empty() ? arguments.text("--as") : preset);
  if (named && named->release.patch && arguments.text("--exact") != "false") return;
  if (preset.starts_with('v')) arguments.set("--as", preset);
  if (!preset.empty() || arguments.has("--bug")) arguments.set("--bug", "none");
  arguments.leave_out("--preset");
}

// Plays the commands without the bugs, and adds what clients see differently to the evidence if it is needed.
void add_symptoms(ConfirmPlan& plan, std::vector<script::Command> commands,
                  const Planner& original) {
  Planner twin(original.oldest_minor());
  for (script::Command& command : commands) {
    remove_bugs(command.body);
    // The expectations are about the bugs, so some lines fail without them.
    (void)twin.add(command);
  }
  const bool holds_without_bugs = twin.evidence_held();
  const ConfirmPlan without = twin.finish();
  plan.without_bugs = without.model;
  plan.needs_bugs = !without.model_reproduces || original.names_bugs();
  if (!holds_without_bugs) return;
  // A preset may only name the reporter's release. Its bugs then have nothing to do with the `expect`.
  if (!original.names_bugs() && without.model_reproduces && !plan.checked.empty()) return;
  for (const auto& [label, lines] : without.model) {
    const auto with_bugs = plan.model.find(label);
    if (with_bugs != plan.model.end() && !net::are_same(with_bugs->second, lines)) {
      plan.symptoms[label] = lines;
    }
  }
  if (plan.symptoms.empty()) plan.checked.clear();
}

}  // namespace

Result<ConfirmPlan> plan_of(const script::Script& script, int oldest_minor) {
  const auto plain = unrolled_commands(script).and_then(with_plain_faults);
  if (!plain) return fail(plain.error());
  Planner planner(oldest_minor);
  for (const script::Command& command : plain->commands) {
    const auto done = planner.add(command);
    if (done) continue;
    const bool is_unmapped = done.error().code == Errc::Unavailable;
    return fail(
        done.error().code,
        text("{}:{}: `{}` {}: {}", script.file, command.place.line, script::to_text(command.body),
             is_unmapped ? "cannot be run against real etcd" : "fails in the simulator",
             done.error().detail));
  }
  ConfirmPlan plan = planner.finish();
  plan.approximated.insert(plan.approximated.end(), plain->approximated.begin(),
                           plain->approximated.end());
  const bool shows_bug = planner.has_bugs() && plan.model_reproduces;
  if (shows_bug) add_symptoms(plan, plain->commands, planner);
  if (!plan.checked.empty() || !plan.symptoms.empty()) return plan;
  const std::string unchecked =
      plan.unchecked.empty() ? "" : "\nNot checked:\n- " + joined(plan.unchecked, "\n- ");
  return unmapped(
      text("{}: nothing to check: {}. End the script with an `expect` about keys, revisions, "
           "watches or a member's status{}",
           script.file,
           shows_bug ? "the script's clients see the same with and without the bug"
                     : "the script's last `expect` has no condition that a client can evaluate",
           unchecked));
}

std::string final_label(std::uint32_t member, std::string_view term) {
  return text("n{}.{} at the end", member, term);
}

std::string lock_label(const std::string& name) {
  return text("holds({}) at the end", name);
}

void add_watch_response(net::Lines& to, const rpc::WatchResponse& response) {
  if (response.canceled) {
    to.push_back(text("canceled, compact revision {}", response.compact_revision));
  } else if (response.events.empty() && !response.created) {
    to.push_back(text("progress at revision {}", response.header.revision));
  }
  for (const rpc::Event& event : response.events) {
    to.push_back(text(
        "{} {} at revision {}", event.type == mvccpb::EventType::Put ? "PUT" : "DELETE",
        script::to_text(script::Value(std::string(event.kv.key.view()))), event.kv.mod_revision));
  }
}

}  // namespace orrery::real_etcd
