// Tests that a shared page is self-contained, shows users' text unchanged and contains the run.
#include "session/shared_page.h"

#include <gtest/gtest.h>

#include "script/runs/run_file.h"
#include "script/runs/run_in_html.h"
#include "script/runs/saved_run.h"
#include "tests/tools/course/played.h"

namespace orrery::course {
namespace {

TEST(SharedPage, TheExportedHtmlEmbedsAReplayableRunAndEscapesUserText) {
  const sim::Timeline timeline = played({"cluster 1 --seed 4", "until leader != none within 5s",
                                         "put a '</script><b>&amp;'", "settle"});
  const std::string page = shared_page("a & b", timeline);

  const auto run = script::read_run("page.html", page);
  ASSERT_TRUE(run) << run.error().detail;
  const auto again = script::replay("page.html", *run);

  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(again->world().digest(), timeline.world().digest());
  EXPECT_EQ(page.find("<b>&amp;'"), std::string::npos) << "what was typed is text";
  EXPECT_NE(page.find("<h1>a &amp; b</h1>"), std::string::npos);
}

TEST(SharedPage, TheExportedHtmlReferencesNoExternalResources) {
  const std::string page =
      shared_page("run", played({"cluster 3", "until leader != none within 5s"}));
  for (const char* word : {"src=", "href=", "@import", "url("}) {
    EXPECT_EQ(page.find(word), std::string::npos) << word;
  }
  EXPECT_NE(page.find("becomes leader of term 2"), std::string::npos);
  EXPECT_NE(page.find("All invariants hold."), std::string::npos);
}

TEST(SharedPage, NamesTheViolatedInvariantAndItsFaultyLine) {
  const std::string page = shared_page(
      "run", played({"cluster 1 --bug compact_drops_tombstone_at_rev",
                     "until leader != none within 5s", "put k 1", "del k", "compact 3", "settle"}));
  EXPECT_NE(page.find("<b>WatchResumable</b>"), std::string::npos);
  EXPECT_NE(page.find("<b>Faulty line</b>"), std::string::npos);
  const std::size_t links = page.rfind("<ol>", page.find("<b>Faulty line</b>"));
  EXPECT_GT(page.find('`', links), page.find("</ol>", links));
  EXPECT_NE(page.find("key_index.cc"), std::string::npos);
}

// No invariant covers an external program's results, so the user who saved the run supplies the description.
TEST(SharedPage, ShowsTheUsersDescriptionIfNoInvariantIsViolated) {
  sim::Timeline run = played({"cluster 1", "until leader != none within 5s"});
  const std::size_t fault = run.position() + 1;
  run.begin_command("# The fault: crash n1");
  ASSERT_TRUE(run.perform(sim::Crash{.member = 1, .survivors = {}}));
  ASSERT_TRUE(run.perform(sim::Restart{.member = 1}));
  run.mark_last("# No order fits <this>");

  const std::string page = shared_page("run", run);

  EXPECT_NE(page.find("<li class=\"broken\">No order fits &lt;this&gt;</li>"), std::string::npos);
  EXPECT_EQ(page.find("All invariants hold."), std::string::npos);
  EXPECT_EQ(moment_that_matters(run), fault);
}

TEST(EmbeddedRun, IsExtractedFromAPageAndAPlainRunIsLeftAlone) {
  EXPECT_EQ(script::run_within("orrery 1\n"), "orrery 1\n");
  const std::string page = "<!doctype html>\n<p>" + script::embed_run("a <b> & \"c\"\n") + "</p>";
  EXPECT_EQ(script::run_within(page), "a <b> & \"c\"\n");
  EXPECT_FALSE(script::read_run("x.html", "<!doctype html>\n<p>nothing</p>"));
}

}  // namespace
}  // namespace orrery::course
