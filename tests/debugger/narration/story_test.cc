// Tests that each kind of sentence occurs in some script, matches its pattern, and is proven by the worlds around its
// step.
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>

#include <gtest/gtest.h>

#include "base/text.h"
#include "narration/sentence_template.h"
#include "tests/debugger/narration/retell.h"
#include "tests/debugger/narration/special.h"
#include "tests/debugger/narration/wild.h"
#include "tests/sim/cluster.h"

namespace orrery::narration::testing {
namespace {

constexpr std::size_t kMaxShown = 40;  // complaints; the first explain the others

bool is_long() {
  return std::getenv("ORRERY_LONG") != nullptr;
}

std::string first_lines(const std::vector<std::string>& lines) {
  std::string out;
  for (std::size_t i = 0; i < lines.size() && i < kMaxShown; ++i) out += "\n" + lines[i];
  return out;
}

// Looks at each step, and says what is wrong with what was told of it.
class Listener {
 public:
  Listener() : narrated_counts_(readings().size()) {}

  void on_step(const Step& step) {
    if (step.position == 1) begin();
    const auto lines = checker_.look_at(step, narrate(step.before, step.action, step.after));
    errors_.insert(errors_.end(), lines.begin(), lines.end());
  }

  void expect_truth(const std::string& where) {
    EXPECT_EQ(errors_.size(), 0U) << where << first_lines(errors_);
    errors_.clear();
  }

  // Lists the kinds of sentence that never occurred.
  std::string missing() {
    begin();
    std::string out;
    for (std::size_t i = 0; i < narrated_counts_.size(); ++i) {
      if (narrated_counts_[i] == 0 && !readings()[i].is_rare)
        out += "\n" + readings()[i].kind + " | " + readings()[i].pattern;
    }
    return out;
  }

 private:
  // Another run: what was ruled out in the last one may be true here.
  void begin() {
    for (std::size_t i = 0; i < checker_.narrated_counts().size(); ++i)
      narrated_counts_[i] += checker_.narrated_counts()[i];
    checker_ = NarrationChecker();
  }

  NarrationChecker checker_;
  std::vector<std::size_t> narrated_counts_;
  std::vector<std::string> errors_;
};

TEST(Story, EverySentenceIsTrueAndEachKindOccursUnlessMarkedAsRare) {
  Listener listener;
  const Look look = [&](const Step& step) { listener.on_step(step); };
  for (const std::string& file : default_scripts(is_long())) {
    EXPECT_EQ(replay_script(file, look), "") << file;
    listener.expect_truth(file);
  }
  narrate_special_worlds(look, is_long());
  listener.expect_truth("special worlds");
  // With the last seed, a member campaigns although it cannot win.
  for (const std::uint64_t seed : {1ULL, 2ULL, 3ULL, 4ULL, 5ULL, 6ULL, 7ULL, 8ULL, 31ULL}) {
    narrate_random_world(seed, 2'000, look);
    listener.expect_truth(text("seed {}", seed));
  }
  EXPECT_EQ(listener.missing(), "");
}

TEST(Story, AnAddedMemberWithAForeignPeerUrlIsCalledAnotherMember) {
  const std::string file = ::testing::TempDir() + "orrery-foreign-peer-url.crank";
  std::ofstream(file)
      << "cluster 1\nrun 7s\nmember add infra --learner --peer-urls=http://infra:2380\n";
  std::set<std::string> sentences;
  const Look look = [&](const Step& step) {
    sentences.insert(narrate(step.before, step.action, step.after).sentence.text);
  };

  EXPECT_EQ(replay_script(file, look), "");
  std::filesystem::remove(file);

  EXPECT_TRUE(sentences.contains("n1 adds another member as a learner."));
}

TEST(Story, EverySentenceTemplateHasACheck) {
  std::set<std::string_view> known;
  for (const Reading& one : readings()) known.insert(one.kind);
  for (const SentenceTemplate* row : all_rows()) {
    EXPECT_TRUE(known.contains(row->kind)) << row->kind;
    EXPECT_TRUE(row->later_kind.empty() || known.contains(row->later_kind)) << row->later_kind;
  }
}

// -- the judge itself

struct Lie {
  const char* kind;
  const char* truth;  // in the sentence
  const char* lie;    // in its place
};

std::string replaced(std::string text, const Lie& lie) {
  const std::size_t at = text.find(lie.truth);
  if (at != std::string::npos) text.replace(at, std::string_view(lie.truth).size(), lie.lie);
  return text;
}

TEST(NarrationChecker, DetectsFalseSentences) {
  const std::string file =
      scripts_in({"tests/debugger/narration/tales"}).front();  // an ordinary day
  std::vector<Lie> lies{{"leads", "of 3", "of 5"},
                        {"leads", "term 2", "term 3"},
                        {"vote-on-disk", "term 2", "term 3"},
                        {"entries-on-disk", "entry ", "entry 1"},
                        {"follower-takes", "entry ", "entry 1"},
                        {"committed", "of 3", "of 4"},
                        {"holds-value", "world2", "world3"},
                        {"hears-ok", "world2", "world3"},
                        {"file-holds", "entry ", "entry 1"},
                        {"learns-commit", "entry ", "entry 1"}};
  NarrationChecker checker;
  replay_script(file, [&](const Step& step) {
    const StepNarration telling = narrate(step.before, step.action, step.after);
    std::erase_if(lies, [&](const Lie& lie) {
      if (telling.sentence.kind != lie.kind) return false;
      StepNarration false_one{.sentence = telling.sentence, .more = {}};
      false_one.sentence.text = replaced(telling.sentence.text, lie);
      if (false_one.sentence.text == telling.sentence.text) return false;
      NarrationChecker other = checker;
      return !other.look_at(step, false_one).empty();
    });
    checker.look_at(step, telling);
  });

  std::string believed;
  for (const Lie& lie : lies) believed += text("{}: {} for {}\n", lie.kind, lie.lie, lie.truth);
  EXPECT_EQ(believed, "");
}

// -- what users typed stays text, and stays short

std::string narrate_put(std::string_view key, std::string_view value) {
  sim::World world;
  const sim::World before = world;
  const sim::Action action = sim::testing::put(key, value);
  EXPECT_TRUE(world.perform(action));
  return narrate(before, action, world).sentence.text;
}

TEST(Story, ShowsKeysAndValuesAsTheyWereTyped) {
  EXPECT_EQ(narrate_put("<b>&\"x\"", "a{n}\\b"), "c1 sends n1 a request: put <b>&\"x\" a{n}\\b.");
  EXPECT_EQ(narrate_put("", "grüße-an-alle-die-es-lesen"),
            "c1 sends n1 a request: put \"\" grüße-an-alle-d....");
  EXPECT_EQ(narrate_put("/grüße/an/alle/die/es/lesen/und/größer/7", ""),
            "c1 sends n1 a request: put .../die/es/lesen/und/größer/7 \"\".");
  EXPECT_EQ(narrate_put("one\ntwo", std::string_view("\xff\x00\x01", 3)),
            "c1 sends n1 a request: put one\\ntwo 0xff0001.");
}

}  // namespace
}  // namespace orrery::narration::testing
