// Tests that side by side shows the difference that its sentence claims, and marks nothing that both runs share. The
// checks read only the text. Each sweep prints how many sentences it could check.
#include <algorithm>
#include <array>
#include <filesystem>
#include <iostream>
#include <random>

#include "course/bug_catalog/museum_scripts.h"
#include "gui/scene/views/side_by_side_view.h"
#include "gui/session/explainer.h"
#include "narration/invariant_text.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

using ::testing::Contains;
using ::testing::ContainsRegex;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

// The panel beside Why?, in windows of 1366x768 and 1440x900.
constexpr std::array kPanelSizes{scene::Size(930, 440), scene::Size(985, 570)};

// The first thing that the sentence's last clause names: a command, a watch, an invariant or a member. Returns nothing
// if it names none.
std::string subject_of(const std::string& sentence) {
  const std::string clause = sentence.substr(std::min(sentence.size(), sentence.find(", ")));
  if (const std::size_t quote = clause.find('"'); quote != std::string::npos)
    return clause.substr(quote + 1, clause.find('"', quote + 1) - quote - 1);
  if (clause.starts_with(", the event")) return "watch";
  if (clause.starts_with(", no member panics")) return "panics";
  for (std::string_view word : split_fields(clause, " ,.:")) {
    const bool is_member = word.size() == 2 && word[0] == 'n' && word[1] >= '1' && word[1] <= '9';
    if (is_member || word == "put" || word == "get" || word == "watch" || word == "lease")
      return std::string(word);
  }
  return {};
}

class TwoRuns : public ::testing::Test {
 protected:
  Explainer& why() { return on_.explainer(); }

  void finish() {
    while (on_.run_deferred() || why().has_work()) why().advance();
  }

  const explain::WhyAnswer& ask() {
    finish();
    why().open();
    finish();
    return why().model().answer;
  }

  scene::Scene make_scene(scene::Size size) {
    finish();
    scene::Scene scene{.now = on_.world(),
                       .before = on_.base(),
                       .member = on_.view_members().member_for(scene::MemberTopic::Store),
                       .viewport_size = size,
                       .view = view_,
                       .steps = &on_.steps()};
    why().complete(scene, kSideBySidePanel);
    return scene;
  }

  scene::Picture draw(scene::Size size = kPanelSizes.back()) {
    return scene::picture_row(kSideBySidePanel).draw(on_, make_scene(size));
  }

  static std::vector<std::string> marked_in(const scene::Picture& picture) {
    std::vector<std::string> out;
    for (const scene::Item& item : picture.items) {
      const bool is_in_sight = item.area.bottom() <= picture.size.height() + 1;
      if (is_in_sight && item.name.ends_with("; differs")) out.push_back(item.name);
    }
    return out;
  }

  void check_claim() {
    const auto& panels = why().featured_panels();
    if (std::ranges::count(panels, kSideBySidePanel) == 0) return;
    bool is_marked = true;
    bool is_named = true;
    const std::string sentence = draw().items.front().name;
    const bool claims = sentence.ends_with('.') && sentence.find(" the same ") == std::string::npos;
    if (!claims) return;
    const std::string subject = subject_of(sentence);
    for (const scene::Size size : kPanelSizes) {
      const scene::Picture picture =
          draw({size.width(), size.height() * (panels.size() > 1 ? 0.55 : 1)});
      const std::vector<std::string> marked = marked_in(picture);
      is_marked = is_marked && !marked.empty();
      // Before the outcome, the views show the way to it.
      if (on_.position() < outcome_step()) continue;
      is_named = is_named && std::ranges::any_of(marked, [&](const std::string& name) {
                   return name.find(subject, name.find(": ")) != std::string::npos;
                 });
      EXPECT_TRUE(is_named) << "no mark names " << subject << ":\n" << picture.text_twin();
    }
    EXPECT_TRUE(is_marked) << draw().text_twin();
    check_kept_invariant();
    ++claims_;
    marked_ += is_marked ? 1 : 0;
    if (subject.empty() || on_.position() < outcome_step()) return;
    ++with_subject_;
    named_ += is_named ? 1 : 0;
  }

  // If the sentence says that the other run keeps an invariant, its row is the violation.
  void check_kept_invariant() {
    const explain::WhyTopic& topic = why().model().answer.question.topic;
    if (!holds_alternative<explain::ViolationTopic>(topic)) return;
    const std::string& name = explain::invariant_in(topic);
    const scene::OtherRun& other = *make_scene(kPanelSizes.back()).other_run;
    if (!other.sentence.ends_with(narration::invariant_kept(name) + ".")) return;
    EXPECT_THAT(other.rows.at(other.outcome_row.value()).own.text,
                ContainsRegex("is violated|panics"))
        << other.sentence;
  }

  std::size_t outcome_step() {
    const std::vector<explain::WhyLink>& links = why().model().answer.links;
    return links.empty() ? 0 : links.back().step;
  }

  void check_every_link_and_what_if() {
    const explain::WhyAnswer answer = ask();
    for (std::size_t link = 1; answer.with_fix && link <= answer.links.size(); ++link) {
      on_.execute(why().apply(text("why link {}", link)));
      check_claim();
    }
    for (const explain::WhatIfOffer& offer : answer.what_if) {
      on_.execute(why().apply(text("why without {}", offer.step)));
      check_claim();
    }
  }

  void TearDown() override {
    if (claims_ == 0) return;
    std::cout << text("claims {}, with a mark {}; with a subject {}, which a mark names {}\n",
                      claims_, marked_, with_subject_, named_);
  }

  HeadlessController on_;
  scene::ViewState view_;
  int claims_ = 0;
  int marked_ = 0;
  int with_subject_ = 0;
  int named_ = 0;
};

TEST_F(TwoRuns, TheDeliveryThatTheFixBringsSharesARowWithItsAbsence) {
  ASSERT_TRUE(on_.files().open({bug_catalog::find_museum_script("19179").value()}));
  on_.files().play_to_harm();
  const explain::WhyAnswer answer = ask();
  for (const std::string& action : {text("why link {}", answer.links.size()),
                                    text("why without {}", answer.what_if.at(0).step)}) {
    on_.execute(why().apply(action));
    const std::string shown = draw().text_twin();
    EXPECT_THAT(shown, ContainsRegex("This run: watch \"late\" never receives DELETE k1[^\n]*\n"
                                     "With[^\n]*: watch \"late\" receives DELETE k1"));
    EXPECT_THAT(marked_in(draw()), Not(Contains(HasSubstr("put k"))));
    why().apply("why view clients");
    EXPECT_THAT(marked_in(draw()), Contains(ContainsRegex("^With.*late.*1 event")));
    why().apply("why view events");
  }
}

TEST_F(TwoRuns, AnActionIsOneRowAndOnlyWhatOneBranchLacksIsMarked) {
  on_.type("cluster 5|until leader != none|settle|partition n2 n3|put x fresh --endpoints=n1");
  on_.type("mark fork");
  on_.execute("put x stale --endpoints=n3");
  on_.type("heal|run 3s|jump fork|heal|run 3s");
  why().apply("why compare main");

  const scene::Picture picture = draw();

  EXPECT_THAT(picture.items.front().name, HasSubstr("Only in main, \"put x stale"));
  EXPECT_THAT(picture.text_twin(), HasSubstr("Both runs: partition n2 and n3\n"));
  EXPECT_THAT(picture.text_twin(), HasSubstr("Both runs: heal"));
  EXPECT_THAT(picture.text_twin(), HasSubstr("Both runs: \"put x fresh"));
  EXPECT_THAT(marked_in(picture), Contains(ContainsRegex("^main: \"put x stale.* fails")));
  EXPECT_THAT(marked_in(picture), Not(Contains(ContainsRegex("partition|heal|fresh|link"))));
}

TEST_F(TwoRuns, EqualEventsFoldAndWhatIsOnlyScrolledAwayIsNotMarked) {
  on_.type("until leader != none|settle");
  for (int i = 10; i < 50; ++i) on_.type(text("put k{} v", i));
  on_.type("settle|mark fork|put a one|settle|jump fork|put z two|settle");
  why().apply("why compare main");
  EXPECT_THAT(marked_in(draw()), ElementsAre(HasSubstr("put z two"), HasSubstr("put a one"),
                                             HasSubstr("read of a"), HasSubstr("read of a")));
  EXPECT_THAT(draw().text_twin(), HasSubstr("equal events folded"));
  EXPECT_THAT(draw().text_twin(), Not(HasSubstr("put k10")));

  scene::apply_view_action(view_, "toggle equal-rows");
  scene::apply_view_action(view_, "row 0");
  EXPECT_THAT(draw().text_twin(), HasSubstr("Both runs: \"put k10"));

  view_ = {};
  why().apply("why view revisions");
  EXPECT_THAT(marked_in(draw()), Not(Contains(ContainsRegex(": k[0-9]+ at revision"))));
}

TEST_F(TwoRuns, TheOtherRunGoesOnPastTheEndOfThisOneUntilItsOutcome) {
  on_.type("until leader != none|settle|partition n3|put k v --endpoints=n3 &|step 3");
  on_.select({.kind = scene::Ref::Kind::Request, .text = "r1"});
  const std::size_t length = on_.branch().length();
  const explain::WhyAnswer answer = ask();
  ASSERT_FALSE(answer.what_if.empty()) << explain::to_text(answer);

  on_.execute(why().apply(text("why without {}", answer.what_if.front().step)));

  EXPECT_THAT(draw().items.front().name, HasSubstr("the put succeeds"));
  EXPECT_THAT(marked_in(draw()), Contains(ContainsRegex("^This run: .put k.* gets no response")));
  EXPECT_THAT(marked_in(draw()), Contains(ContainsRegex("^Without.*: .put k.* succeeds")));
  EXPECT_EQ(on_.branch().length(), length);
}

TEST_F(TwoRuns, ThreeViewsThatDifferAreTabsAndTheRestAreInAMenu) {
  on_.type("until leader != none|settle|mark fork|lease grant 60|jump fork|watch a c");
  const auto offered = [&] {
    std::vector<std::string> out;
    for (const scene::Item& item : draw().items) {
      if (item.view_action.starts_with("why view ")) out.push_back(item.name);
    }
    return out;
  };
  why().apply("why compare main");
  const std::vector<std::string> tabs = offered();
  EXPECT_EQ(tabs.size(), 4U);
  EXPECT_THAT(tabs, ::testing::IsSupersetOf({"What happened", "Watcher groups", "Interval tree"}));

  why().apply("why views");
  EXPECT_EQ(offered().size() + tabs.size() + 1, scene::picture_rows().size());
  EXPECT_THAT(offered(), Not(Contains("Watcher groups")));

  why().apply("why view storage");
  EXPECT_EQ(offered().size(), 5U);
}

std::vector<std::string> museum_scripts() {
  std::vector<std::string> out;
  for (const auto& entry : std::filesystem::directory_iterator(bug_catalog::museum_folder())) {
    const std::string name = entry.path().filename().string();
    if (name.ends_with(".crank") && !name.ends_with("-fixed.crank")) out.push_back(name);
  }
  std::ranges::sort(out);
  return out;
}

class ClaimsAboutABug : public TwoRuns, public ::testing::WithParamInterface<std::string> {};

TEST_P(ClaimsAboutABug, AreShownByAMarkedItem) {
  ASSERT_TRUE(on_.files().open({text("{}/{}", bug_catalog::museum_folder(), GetParam())}));
  on_.files().play_to_harm();
  check_every_link_and_what_if();
  if (claims_ == 0) GTEST_SKIP() << "Why? shows no second run here";
}

INSTANTIATE_TEST_SUITE_P(Museum, ClaimsAboutABug, ::testing::ValuesIn(museum_scripts()),
                         [](const ::testing::TestParamInfo<std::string>& test) {
                           return text("{}_{}", test.param.substr(0, test.param.find('-')),
                                       test.index);
                         });

// % stands for a number from 1 to 3. Some lines fail in some states, as they would for a user.
constexpr auto kRandomFaults = std::to_array<std::string_view>(
    {"crash n%", "partition n%", "partition leader", "crash leader", "hold n% apply"});
constexpr auto kRandomCommands = std::to_array<std::string_view>(
    {"put k% v% --endpoints=n%", "put k% w%", "get k% --endpoints=n%", "del k%", "run %00ms",
     "heal", "restart n%", "as c2: watch k% --endpoints=n% &",
     "get k% --consistency=s --endpoints=n%"});
constexpr auto kRandomEndings = std::to_array<std::string_view>(
    {"put k% last --endpoints=n%", "get k% --endpoints=n%", "run 3s"});

class ClaimsAboutARandomRun : public TwoRuns, public ::testing::WithParamInterface<int> {
 protected:
  template <class Lines>
  void type_one_of(const Lines& lines) {
    std::string line(lines.at(random_() % lines.size()));
    for (char& one : line) one = one == '%' ? static_cast<char>('1' + random_() % 3) : one;
    on_.execute(line);
  }

  std::mt19937 random_{static_cast<std::uint32_t>(GetParam())};
};

// Each case has ten runs. Each run is asked Why?, and then compared with a branch that leaves it before its fault.
TEST_P(ClaimsAboutARandomRun, AreShownByAMarkedItem) {
  for (int run = 0; run < 10; ++run) {
    SCOPED_TRACE(run);
    on_.type(text("cluster 3 --seed {}|until leader != none|put k1 v|settle", random_() % 1000));
    type_one_of(kRandomCommands);
    on_.type("mark fork");
    type_one_of(kRandomFaults);
    for (int i = 0; i < 2; ++i) type_one_of(kRandomCommands);
    type_one_of(kRandomEndings);
    check_every_link_and_what_if();
    why().close();

    on_.type("jump fork|branch other");
    type_one_of(kRandomEndings);
    why().apply("why compare main");
    check_claim();
  }
  EXPECT_GT(claims_, 0);
}

INSTANTIATE_TEST_SUITE_P(Seeds, ClaimsAboutARandomRun, ::testing::Range(0, 20));

}  // namespace
}  // namespace orrery::gui
