// Tests on random runs with faults that nothing drawn describes an event other than the headline's or its command's.
// It takes the events from the run's summary, and knows nothing of how the views choose among them.
#include <cstdlib>
#include <iostream>

#include "gui/scene/changes/change_text.h"
#include "narration/change_log.h"
#include "sim/world_lookups.h"
#include "tests/gui/session/shown_screen.h"

namespace orrery::gui {
namespace {

class StaleMarkFinder {
 public:
  StaleMarkFinder(HeadlessController& on, std::vector<std::string>& found)
      : on_(on), found_(found) {}

  void check(const scene::Picture& picture, std::uint32_t member) {
    check_changes(picture.text_twin() + "\n");
    check_lookup(picture.subtitle, member);
    for (const scene::Item& item : picture.items) {
      if (item.ref.kind == scene::Ref::Kind::Client) check_card(item);
    }
  }

 private:
  bool is_current(std::size_t step) const {
    return (step > on_.base().steps() && step <= on_.position()) ||
           step == on_.cursor_narration().position;
  }

  void report(const std::string& words) {
    found_.push_back(text("{} at step {} under: {}", words, on_.position(),
                          on_.cursor_narration().telling.sentence.text));
  }

  void check_changes(const std::string& drawn) {
    using enum narration::ChangeTopic;
    std::map<std::string, bool> is_now;
    for (const auto topic : {Log, Store, Group, Delivery, Tree}) {
      for (const narration::StateChange& change :
           on_.branch_summary().changes().up_to(topic, on_.position())) {
        is_now[scene::change_labels(change).front() + "\n"] |= is_current(change.position);
        is_now[scene::describe_change(change).title] |= is_current(change.position);
      }
    }
    for (const auto& [words, is_news] : is_now) {
      if (!is_news && drawn.find(words) != std::string::npos) report(words);
    }
  }

  void check_lookup(const std::string& subtitle, std::uint32_t member) {
    const server::VolatileState* before = sim::find_running(on_.base(), member);
    if (!subtitle.starts_with("lookup of") || before == nullptr) return;
    const server::VolatileState& now = on_.world().member(member).running();
    const std::int64_t revision = now.store.current_revision();
    const bool is_named = on_.cursor_narration().telling.sentence.text.find(
                              text("revision {}", revision)) != std::string::npos;
    if (revision == before->store.current_revision() && now.applying <= now.applied && !is_named)
      report(subtitle);
  }

  void check_card(const scene::Item& card) {
    if (card.name.find(", OK") == std::string::npos &&
        card.name.find(", timed out") == std::string::npos)
      return;
    const auto ends_now = [&](const narration::Bar& call) {
      return call.client == card.ref.number && call.to != 0 && is_current(call.to);
    };
    if (std::ranges::none_of(on_.branch_summary().calls(), ends_now)) report(card.name);
  }

  HeadlessController& on_;
  std::vector<std::string>& found_;
};

TEST(StaleMarks, NothingDrawnDescribesAnEarlierEvent) {
  std::vector<std::string> found;
  std::size_t screens = 0;
  std::size_t stale_screens = 0;
  const auto draw = [&](HeadlessController& on, scene::Size window) {
    const std::size_t known = found.size();
    for (const auto& [name, picture] :
         shown_screen(on, window.width() < 1400 ? "debugger" : "overview", window))
      StaleMarkFinder(on, found).check(
          picture, on.view_members().member_for(scene::picture_row(name).topic));
    ++screens;
    stale_screens += found.size() > known ? 1U : 0U;
    return std::vector<scene::Picture>();
  };
  SentenceCheck check{.draw = draw, .marks = {}};
  const std::uint32_t runs = std::getenv("ORRERY_LONG") == nullptr ? 5 : 200;
  for (std::uint32_t seed = 1; seed <= runs; ++seed) check.check_run(seed);
  std::cout << stale_screens << " of " << screens << " screens describe an earlier event\n";
  found.resize(std::min<std::size_t>(found.size(), 20));
  EXPECT_EQ(joined(found, "\n"), "");
}

}  // namespace
}  // namespace orrery::gui
