#include "why/step_link.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/step_context.h"
#include "replay/intervention.h"
#include "sim/replay.h"
#include "sim/student_function.h"
#include "trace/step_work.h"

namespace orrery::explain {
namespace {

struct PanelRule {
  std::string_view word;
  std::string_view panel;
};

// The first match wins.
constexpr auto kPanelRules = std::to_array<PanelRule>({
    {"watch", "watchers"},    {"stream", "watchers"},   {"lease", "leases"},
    {"lessor", "leases"},     {"auth", "auth"},         {"mvcc", "revisions"},
    {"store", "revisions"},   {"compact", "revisions"}, {"rev", "revisions"},
    {"stateeq", "revisions"}, {"message", "messages"},  {"member", "cluster"},
    {"vote", "cluster"},      {"elect", "cluster"},     {"consistent", "storage"},
    {"cicoupled", "storage"}, {"backend", "storage"},   {"wal", "storage"},
    {"disk", "disk"},         {"snap", "storage"},      {"apply", "storage"},
    {"raft", "raft-logs"},    {"log", "raft-logs"},     {"commit", "raft-logs"},
});

void set_work_line(sim::World world, const sim::Action& action, WhyLink& link) {
  constexpr std::size_t kMaxEvents = 150'000;
  probes::Recording recording;
  std::vector<GuardRecord> guards;
  {
    const probes::Recorder recorder(recording, {.limit = kMaxEvents}, &guards);
    static_cast<void>(world.perform_guarded(action, &guards, nullptr));
  }
  const auto work = trace::work_line(recording, guards);
  const std::string_view file = work ? recording.calls[work->call].file : "";
  const sim::StudentFunction* student = world.config().function.get();
  if (!file.starts_with("core/cluster/") && (student == nullptr || file != student->file)) return;
  const probes::ProbeEvent& event = recording.events[work->event];
  link.file = file;
  link.line =
      event.kind == probes::ProbeEvent::Kind::Guard ? guards[event.detail].line : event.detail;
}

std::string panel_of_step(const WhyLink& link, const sim::Action& action) {
  if (is_injected_fault(action) || holds_alternative<sim::Restart>(action)) return "cluster";
  if (link.about.client != 0 && link.file.empty()) return "clients";
  std::string panel = panel_for(link.file);
  return panel.empty() ? "cluster" : panel;
}

}  // namespace

std::string panel_for(std::string_view name) {
  std::string lower(name);
  for (char& letter : lower) {
    if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
  }
  for (const PanelRule& rule : kPanelRules) {
    if (lower.contains(rule.word)) return std::string(rule.panel);
  }
  return {};
}

WhyLink link_of_step(sim::Timeline& timeline, std::size_t step, LinkRole role) {
  WhyLink out{.role = role, .step = step};
  complete_link(timeline, out);
  return out;
}

void complete_link(sim::Timeline& timeline, WhyLink& link) {
  if (link.step == 0) return;
  const sim::World before = timeline.world_at(link.step - 1);
  const sim::Action action = timeline.action_before(link.step);
  const sim::World after = timeline.world_at(link.step);
  narration::Sentence narrated = narration::narrate(before, action, after).sentence;
  link.time = after.now();
  if (link.sentence.empty()) {
    link.fact = narration::fact_of_step(narration::StepScene(before, action, after), link.step);
    if (holds_alternative<sim::Submit>(action)) link.group = FactGroup::Sent;
    if (is_injected_fault(action)) link.group = FactGroup::Fault;
  }
  if (link.sentence.empty()) link.sentence = narrated.text;
  if (link.label.empty())
    link.label = narrated.label.empty() ? narration::cut(narrated.text) : narrated.label;
  if (link.about == narration::About{}) link.about = std::move(narrated.about);
  const bool runs_etcd = before.config().program.empty();
  // A link about a state is at the step where the question happened to be asked, whose code has nothing to do with it.
  if (link.file.empty() && runs_etcd && narrated.rank != narration::Rank::Quiet &&
      !link.is_of_state && !sim::reads_large_store(before, action)) {
    set_work_line(before, action, link);
  }
  if (link.panel.empty()) link.panel = runs_etcd ? panel_of_step(link, action) : "cluster";
}

std::string place_text(const WhyLink& link) {
  if (link.file.empty()) return {};
  return text("{}:{}", link.file.substr(link.file.rfind('/') + 1), link.line);
}

}  // namespace orrery::explain
