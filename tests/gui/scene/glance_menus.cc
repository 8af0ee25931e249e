// Checks that every action in a menu can be performed.
#include <set>

#include "gui/scene/actions/context_actions.h"
#include "gui/scene/views/views.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/parser.h"
#include "tests/gui/scene/glance.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kTriedAtOnce = 4;

struct Offer {
  std::string title;
  std::string label;
  std::string command;
};

// A goal may lie too far away: that is told, not refused.
void collect(const std::string& title, const std::vector<Choice>& rows, std::vector<Offer>& out) {
  for (const Choice& row : rows) {
    const bool is_goal = row.command.starts_with("until ");
    if (!row.command.empty() && !is_goal) out.push_back({title, row.label, row.command});
    collect(title, row.more, out);
  }
}

std::vector<Offer> offers_in(const sim::World& world) {
  std::vector<Offer> out;
  std::set<std::string> seen;
  const Scene scene = whole_scene(world);
  for (const Picture& picture : {draw_cluster(scene), draw_watchers(scene)}) {
    for (const Item& item : picture.items) {
      const std::string name = text("{} {} {} {}", static_cast<int>(item.ref.kind), item.ref.member,
                                    item.ref.number, item.ref.text);
      if (!seen.insert(name).second) continue;
      const Choices found = choices_for(world, item.ref);
      collect(found.title, found.rows, out);
    }
  }
  return out;
}

// `stall` writes keys, and a menu cannot know whether the cluster will accept them. The command reports the failure.
bool is_failed_write(const Offer& offer, std::string_view error) {
  return offer.command.starts_with("stall ") &&
         error.find("stopped because one of its requests failed: ") != std::string_view::npos;
}

}  // namespace

void try_menus(const sim::Timeline& run, std::size_t turn, Statements& statements) {
  const std::vector<Offer> offers = offers_in(run.world());
  if (offers.empty()) return;
  for (std::size_t i = 0; i < kTriedAtOnce; ++i) {
    const Offer& one = offers[(turn * kTriedAtOnce + i * 7) % offers.size()];
    const auto command = script::parse_command_text("menu", one.command);
    if (!command) {
      statements.object(text("{}: {}: {}", one.title, one.command, command.error().detail));
      continue;
    }
    script::Interpreter hand(run);
    const script::Outcome outcome = hand.execute(*command);
    statements.say("menus", "what is offered can be done", true);
    if (outcome.error && !is_failed_write(one, outcome.error->detail)) {
      statements.object(
          text("{}: \"{}\", {}: {}", one.title, one.label, one.command, outcome.error->detail));
    }
  }
}

}  // namespace orrery::scene
