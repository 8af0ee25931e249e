#include "gui/session/waiting.h"

#include <algorithm>

#include "gui/scene/cluster/fault_lines.h"
#include "narration/watcher_owners.h"
#include "script/language/text/scanner.h"
#include "sim/world_lookups.h"

namespace orrery::gui {
namespace {

using narration::NamedItem;

bool name_paused_reader(const sim::World& world, CursorNarration& out) {
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, watch] : client->watches()) {
      const std::string& name = narration::watch_name(*client, watch);
      if (watch.is_read() || watch.state == client::Watch::State::Canceled || name.empty())
        continue;
      out.telling.sentence.text = text("{} is waiting for c{} to read again.", name, no);
      out.evidence.add({.kind = NamedItem::Kind::Client, .number = no});
      if (auto watcher = narration::watcher_item(world, no, watch))
        out.evidence.add(*std::move(watcher));
      out.offers.push_back({"Resume reading", "resume " + script::word_text(name)});
      return true;
    }
  }
  return false;
}

std::uint32_t waiting_client(const sim::World& world) {
  for (const auto& [no, client] : world.clients()) {
    if (!client->open_calls().empty()) return no;
  }
  return 0;
}

bool name_fault(const scene::Scene& scene, CursorNarration& out) {
  for (const scene::FaultLine& fault : scene::fault_lines(scene)) {
    if (fault.command.empty()) continue;
    const std::uint32_t client = waiting_client(scene.now);
    const std::string& words = fault.brief.empty() ? fault.description : fault.brief;
    out.telling.sentence.text = client == 0
                                    ? text("Nothing more happens for now: {}.", words)
                                    : text("c{} is waiting for an answer: {}.", client, words);
    out.offers.push_back({fault.button, fault.command});
    return true;
  }
  return false;
}

bool has_lease(const sim::World& world) {
  return std::ranges::any_of(sim::all_running(world), [](const server::VolatileState* memory) {
    return !memory->lessor.leases().empty();
  });
}

bool has_client_timer(const sim::World& world) {
  return std::ranges::any_of(world.event_queue(), [](const auto& row) {
    const sim::Subject::Kind kind = row.first.subject.kind;
    return kind == sim::Subject::Kind::ClientTimer || kind == sim::Subject::Kind::ClientWake;
  });
}

std::string idle_text(const sim::World& world) {
  if (const std::uint32_t client = waiting_client(world))
    return text("c{} is waiting for an answer.", client);
  if (has_lease(world)) return "The cluster is waiting for a request, or for a lease to expire.";
  return "The cluster is idle and waiting for a request.";
}

}  // namespace

CursorNarration narrate_waiting(const scene::Scene& scene) {
  const sim::World& world = scene.now;
  const auto step = static_cast<std::size_t>(world.steps());
  CursorNarration out{.telling = {}, .position = step, .evidence = {.step = step}};
  narration::Sentence& sentence = out.telling.sentence;
  sentence.kind = "waiting";
  sentence.rank = narration::Rank::Story;
  sentence.why =
      "Only heartbeats and retries follow, so Step lets at most one heartbeat interval pass.";
  if (!name_paused_reader(world, out)) {
    if (!name_fault(scene, out)) sentence.text = idle_text(world);
    narration::add_named_in(sentence.text, world, out.evidence);
  }
  if (has_lease(world) || has_client_timer(world))
    out.offers.push_back({"Run to the next timer", "step story"});
  return out;
}

}  // namespace orrery::gui
