// ShownRun plays console lines and draws any registered view of the result, as a front end would. The functions
// below it check what a picture says and that it is readable.
#pragma once

#include <algorithm>
#include <limits>
#include <random>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "gui/scene/requests/request_facts.h"
#include "gui/scene/views/view_registry.h"
#include "tests/debugger/script/console/console_fixture.h"
#include "tests/gui/scene/legibility_check.h"

namespace orrery::scene {

class ShownRun : public RunFacts {
 public:
  explicit ShownRun(int members = 3, std::uint64_t seed = 1) {
    run(text("cluster {} --seed {}\nuntil leader != none within 10s\nsettle", members, seed));
  }

  // Views highlight what the lines of the last call changed.
  std::string run(std::string_view lines) {
    before_ = world();
    const std::string printed = console.run(lines);
    catch_up();
    return printed;
  }

  // For a line that may be refused.
  void attempt(const std::string& line) {
    before_ = world();
    console.execute(line);
    catch_up();
  }

  const sim::World& world() const { return timeline().world(); }
  const sim::Timeline& timeline() const override { return console.interpreter.timeline(); }
  const narration::BranchSummary& branch_summary() const override { return summary_; }
  const Series& series() const override { return sampler_.update(timeline()); }
  const std::vector<CheckStatus>& checks() const override { return checks_; }
  RequestFacts& requests() const override {
    requests_.follow(timeline());
    return requests_;
  }

  Scene scene(Size viewport_size = {900, 600}) const {
    return {.now = world(),
            .before = before_,
            .selected = selected,
            .member = member,
            .viewport_size = viewport_size,
            .visible = Rect(Point(), viewport_size),
            .view = view,
            .steps = &steps_};
  }

  Picture draw(std::string_view name, Size viewport_size = {900, 600}) const {
    return picture_row(name).draw(*this, scene(viewport_size));
  }

  script::TestConsole console;
  Ref selected;
  std::uint32_t member = 1;
  ViewState view;

 private:
  void catch_up() {
    if (timelines_ != console.interpreter.timelines()) {
      timelines_ = console.interpreter.timelines();
      before_ = world();
      steps_ = {};
      summary_ = {};
      sampler_ = {};
      requests_ = {};
    }
    steps_.update(timeline());
    summary_.follow(timeline(), std::numeric_limits<std::size_t>::max());
  }

  sim::World before_;
  std::uint64_t timelines_ = 0;
  StepIndex steps_;
  narration::BranchSummary summary_;
  mutable Sampler sampler_;
  mutable RequestFacts requests_;
  std::vector<CheckStatus> checks_;
};

// etcd changes its membership only after five seconds of health.
inline constexpr const char* kAddLearner =
    "run 6s\nmember add n4 --learner --peer-urls=http://127.0.0.1:42380\nsettle\njoin n4";

// A console line chosen at random: requests, watches, time, crashes, partitions and a learner. It may be refused.
inline std::string random_line(std::mt19937_64& random, std::uint32_t members) {
  const auto member = [&] { return text("n{}", 1 + random() % members); };
  const std::string a = member();
  const std::string b = member();
  const std::uint64_t client = 1 + random() % 9;
  const std::uint64_t k = 1 + random() % 14;
  const std::vector<std::string> lines{
      text("step {}", k),
      text("step {}", 3 * k),
      "run 120ms",
      "run 120ms",
      "run 1500ms",
      text("put k{} v{} --via {} --client c{} &", k % 4, k, a, client),
      text("put k{} v{} --via {} --client c{} &", k % 4, k, a, client),
      text("put a-very-long-key-indeed/with/parts a-very-long-value --client c{} &", client),
      text("del k{} --via {} &", k % 4, a),
      text("compact {} --via {} &", k, a),
      text("get k1 --via {} --client c{} &", a, client),
      text("watch k --prefix --rev=1 --via {} --client c{} &", a, client),
      "crash " + a,
      "restart " + a,
      "restart " + b,
      "partition " + a,
      text("cut {}->{}", a, b),
      text("cut c{}->{}", client, a),
      "heal",
      "heal",
      text("hold {}->{}", a, b),
      "release",
      text("clock {} {}", a, k % 2 * 100),
      text("link {}->{} loss {}", a, b, k)};
  return lines[random() % lines.size()];
}

inline ::testing::AssertionResult names(const Picture& picture, std::string_view text) {
  const std::string all = picture.text_twin();
  return (script::has(all, text) ? ::testing::AssertionSuccess() : ::testing::AssertionFailure())
         << "\"" << text << "\" in:\n"
         << all;
}

// The drawn texts are separated by bars, so "|put|" asks for a whole one.
inline ::testing::AssertionResult shows(const Picture& picture, std::string_view text) {
  std::string all = "|";
  for (const Shape& shape : picture.shapes) all += shape.text.empty() ? "" : shape.text + "|";
  return (script::has(all, text) ? ::testing::AssertionSuccess() : ::testing::AssertionFailure())
         << "\"" << text << "\" in " << all;
}

// The first item whose name contains the words, or null.
inline const Item* item_named(const Picture& picture, std::string_view text) {
  const auto found = std::ranges::find_if(
      picture.items, [&](const Item& item) { return script::has(item.name, text); });
  return found == picture.items.end() ? nullptr : &*found;
}

inline std::vector<Shape> shapes_of(const Picture& picture, std::string_view part) {
  std::vector<Shape> out;
  for (const Shape& shape : picture.shapes) {
    if (shape.part < 0 || picture.parts[static_cast<std::size_t>(shape.part)].name != part)
      continue;
    out.push_back(shape);
  }
  return out;
}

// Nothing lies outside the panel, and no text lies on other text.
inline void expect_legible(const Picture& picture, Size viewport_size) {
  EXPECT_EQ(picture.size, viewport_size);
  const Rect whole = Rect(Point(), viewport_size).adjusted(-1, -1, 1, 1);
  for (const Shape& shape : picture.shapes) {
    ASSERT_TRUE(whole.contains(shape.at.top_left()) && whole.contains(shape.at.bottom_right()))
        << "'" << shape.text << "' at " << shape.at.x() << "," << shape.at.y();
  }
  EXPECT_EQ(LegibilityCheck(picture, rough_measurer()).overlapped(), Flaws());
}

}  // namespace orrery::scene
