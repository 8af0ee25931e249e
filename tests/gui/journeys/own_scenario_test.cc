// Walks a newcomer's way from a story of their own, or from a report, to a script that shows its symptom.
#include <string>
#include <vector>

#include <QClipboard>
#include <QDialog>
#include <QTemporaryDir>

#include "base/text.h"
#include "gui/scene/queries/member_status.h"
#include "gui/session/scenario_panels.h"
#include "sim/world_lookups.h"
#include "tests/gui/journeys/journey.h"

namespace orrery::gui {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

class ScenarioJourney : public Journey {
 protected:
  void SetUp() override {
    Journey::SetUp();
    press("Explore a cluster");
    click(window().notices().act_button());
    wait_for_lines();
  }

  void wait_for_lines() {
    wait();
    while (session().scenario_panels().has_work()) wait();
  }
  std::string script() { return session().scenario_panels().script(); }
  std::vector<std::string> results() {
    std::vector<std::string> out;
    const scene::ScenarioModel& model = session().scenario_panels().lines_model();
    out.reserve(model.rows.size());
    for (std::size_t i = 0; i < model.rows.size(); ++i) out.push_back(model.row(i).result);
    return out;
  }

  void request(const char* id, std::initializer_list<std::pair<const char*, const char*>> fields) {
    open_form(q(id));
    for (const auto& [name, value] : fields) set(q(name), q(value));
    submit();
    wait_for_lines();
  }
  void run_to(const char* event) {
    click(window().tools().run_to());
    user_.choose(q(event));
    wait_for_lines();
  }
  void act_on(std::uint32_t member, const char* action) {
    PicturePanel& cluster = view(u"cluster"_s);
    const auto found = std::ranges::find_if(cluster.picture().items, [&](const Item& one) {
      return one.ref.kind == Ref::Kind::Member && one.ref.member == member;
    });
    ASSERT_NE(found, cluster.picture().items.end());
    open_context_menu(cluster.viewport(), q(found->area.centre()).toPoint());
    user_.choose(q(action));
    wait_for_lines();
  }

  // Turns the wheel until the line is in sight.
  void choose_line(const std::string& words) {
    for (const int way : {1, -1}) {
      for (int i = 0; i < 30 && items("scenario").find(words) == std::string::npos; ++i) {
        QWheelEvent wheel({20, 20}, {}, {}, QPoint(0, 120 * way), Qt::NoButton, {},
                          Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(view(u"scenario"_s).viewport(), &wheel);
        wait();
      }
    }
    for (const Item& item : view(u"scenario"_s).picture().items) {
      if (item.name.find(words) == std::string::npos) continue;
      user_.click_at(in_window(u"scenario"_s, Rect(item.area.left(), item.area.top(), 100, 18)));
      return wait_for_lines();
    }
    FAIL() << words << " is not in\n" << items("scenario");
  }
  // An empty area if the panel has no item with these words.
  Rect area_of(const QString& panel, const std::string& words) {
    for (const Item& item : view(panel).picture().items) {
      if (item.name.find(words) != std::string::npos) return item.area;
    }
    return {};
  }
  void edit_line(const std::string& words, const char* tool, const char* typed) {
    choose_line(words);
    press_in("scenario", tool);
    if (session().scenario_panels().line_in_form() != 0) {
      window().findChild<QDialog*>()->findChild<QAbstractButton*>(q("as-text"))->click();
      wait_for_lines();
    }
    user_.type(q(typed));
    wait_for_lines();
  }
  void paste(const char* lines) {
    choose_line("1. cluster");
    QApplication::clipboard()->setText(q(lines));
    user_.press(Qt::Key_V, Qt::ControlModifier);
    wait_for_lines();
  }
  void find_outcome(const char* symptom) {
    press("What could go wrong?");
    wait_for_lines();
    press_in("outcomes", "Find an outcome");
    press_in("outcomes", symptom);
    wait_for_lines();
  }

  // For each partition: who is isolated after it, and the value that the step before it committed.
  std::vector<std::string> partitions() {
    sim::Timeline timeline = session().timeline();
    const auto last_committed = [&](std::size_t position) {
      const sim::World world = timeline.world_at(position);
      const auto& log = world.member(sim::leader_number(world)).running().raft.log();
      return std::string(log.at(log.committed()).data.view());
    };
    std::vector<std::string> out;
    const auto& lines = session().branch().commands;
    for (std::size_t i = 0; i + 1 < lines.size(); ++i) {
      const sim::CommandMark& line = lines[i];
      if (!line.line.starts_with("partition")) continue;
      const sim::World after = timeline.world_at(lines[i + 1].at);
      std::string place;
      for (std::uint32_t no = 1; no <= after.member_count(); ++no)
        place += scene::is_partitioned(after, no) ? text("n{}", no) : "";
      for (const char* value : {"five", "six"}) {
        const bool is_new = last_committed(line.at).find(value) != std::string::npos &&
                            last_committed(line.at - 1).find(value) == std::string::npos;
        if (is_new) place += text(" as {} commits", value);
      }
      out.push_back(place);
    }
    return out;
  }

  void record_a_story() {
    press("Continue");
    request("put", {{"value", "two"}, {"member", "n3"}});
    act_on(1, "Partition");
    request("put", {{"value", "three"}, {"member", "n3"}});
    request("put", {{"value", "four"}, {"member", "n3"}});
    request("get", {{"member", "n1"}, {"consistency", "Serializable"}});
    act_on(1, "Reconnect");
    press("Continue");
    for (const auto& [value, via, isolated] : {std::tuple("five", "n1", 3U), {"six", "n2", 2U}}) {
      open_form(u"put"_s);
      set(u"value"_s, q(value));
      set(u"member"_s, q(via));
      if (!form()->preview().endsWith(u'&')) set(u"background"_s, {});
      submit();
      run_to("the next commit");
      act_on(isolated, "Partition");
      press("Continue");
      act_on(isolated, "Reconnect");
      press("Continue");
    }
    request("lock", {{"member", "n2"}});
    request("lock", {});
    request("lock", {{"operation", "Pause"}});
    press("Continue");
    press("Continue");
  }
};

TEST_F(ScenarioJourney, AStoryByMouseKeepsItsMeaningThroughEditsAndSaving) {
  record_a_story();
  const auto as_recorded = ElementsAre("n1", "n3 as five commits", "n2 as six commits");
  EXPECT_THAT(partitions(), as_recorded) << script();
  EXPECT_THAT(script(), HasSubstr("as c2: lock"));

  edit_line("2. run", "Insert a line below", "put first 1");
  EXPECT_THAT(script(), HasSubstr("put first 1\nput hello two"));
  EXPECT_THAT(partitions(), as_recorded) << script();
  edit_line("1. cluster", "Edit this line", "cluster 5");
  EXPECT_EQ(user_.world().member_count(), 5U);
  EXPECT_THAT(partitions(), as_recorded) << script();

  choose_line("partition n1");
  for (int i = 0; i < 2; ++i) {
    press_in("scenario", "Move this line down");
    wait_for_lines();
  }
  choose_line("get hello");
  EXPECT_THAT(items("scenario"), ContainsRegex("get hello[^\n]*was: "));

  const QTemporaryDir folder;
  const std::vector<std::string> edited = results();
  const std::string lines = script();
  user_.press(Qt::Key_S, Qt::ControlModifier);
  user_.type(folder.filePath(u"story.orrery"_s));
  window().activateWindow();
  user_.run_menu_item(u"Close"_s);
  ASSERT_TRUE(window().open(folder.filePath(u"story.orrery"_s)));
  wait_for_lines();
  EXPECT_EQ(results(), edited);
  EXPECT_EQ(script(), lines);
}

TEST_F(ScenarioJourney, EveryClientKeepsItsRowWithItsLastResult) {
  paste("put a 1\nas c2: get a\nas c3: lock m\npause lock1\nrun 1s");
  choose_line("run 1s");
  press("Continue");
  for (const char* client : {"c1", "c2", "c3"}) EXPECT_THAT(items("cluster"), HasSubstr(client));
}

TEST_F(ScenarioJourney, ASecondClientIsChosenInTheFormAndAnEditLeadsToItsNewResult) {
  paste("put a 1");
  request("get", {{"key", "a"}, {"client", "c2"}});
  EXPECT_THAT(script(), HasSubstr("as c2: get a"));
  edit_line("put a 1", "Edit this line", "put a 2");
  EXPECT_THAT(items("scenario"), HasSubstr("Show the new result of line 3"));
}

TEST_F(ScenarioJourney, AClickScrollsNeitherTheLinesNorTheMap) {
  paste("put a 1\nput b 1\nput c 1\nput d 1\nput e 1\nput f 1\nput g 1\nput h 1\nput i 1\nput j 1");
  choose_line("put j 1");
  const double line = area_of(u"scenario"_s, "put f 1").top();
  choose_line("put f 1");
  EXPECT_EQ(area_of(u"scenario"_s, "put f 1").top(), line);

  press("What could go wrong?");
  wait_for_lines();
  const Rect band = area_of(u"outcomes"_s, "n1 crashes, from");
  ASSERT_GT(band.width(), 0);
  user_.click_at(in_window(u"outcomes"_s, band));
  wait_for_lines();
  EXPECT_THAT(script(), HasSubstr("crash n1"));
  EXPECT_EQ(area_of(u"outcomes"_s, "n1 crashes, from").top(), band.top());
}

TEST_F(ScenarioJourney, AnArrowStaysUnderThePointerWhileItsLineMoves) {
  paste("put a 1\nput b 1\nput c 1\nget a");
  choose_line("get a");
  const QPoint up = in_window(u"scenario"_s, area_of(u"scenario"_s, "Move this line up"));
  // The last click finds the line at the top.
  for (int i = 0; i < 4; ++i) {
    user_.click_at(up);
    wait_for_lines();
  }
  EXPECT_EQ(script(), "cluster 3\nget a\nput a 1\nput b 1\nput c 1\n");
}

TEST_F(ScenarioJourney, ALineStillSaysThatItCanEndOtherwiseBesideItsOwnMap) {
  paste("sleep 3\nput a 1");
  press("What could go wrong?");
  wait_for_lines();
  EXPECT_THAT(items("scenario"), HasSubstr("can end otherwise"));
}

TEST_F(ScenarioJourney, APausedHoldersRowSaysThatItHoldsTheLock) {
  paste("lock m\nas c2: lock m\npause lock1\nrun 1s");
  press("Debugger");
  EXPECT_THAT(words("cluster"), HasSubstr("holds, paused"));
}

TEST_F(ScenarioJourney, AReportsCommandsAndItsSymptomGiveAScript) {
  paste("$ sleep 2\n$ etcdctl put a 1\nOK\n$ etcdctl get a\na\n1");
  find_outcome("A failed write that takes effect");
  EXPECT_THAT(items("scenario"),
              AllOf(ContainsRegex(" for [0-9] s, after "), HasSubstr("takes effect"),
                    ContainsRegex("It works from .* until just before")));
  EXPECT_THAT(headline(), HasSubstr("Found with"));
  choose(u"Edit"_s, u"Copy the scenario"_s);
  EXPECT_EQ(QApplication::clipboard()->text().toStdString(), script());
}

TEST_F(ScenarioJourney, TheFindsAreOnScreenAgainAfterAVisitToAnotherRun) {
  paste("sleep 2\nput a 1\nget a");
  find_outcome("A failed write that takes effect");
  const std::string finds = items("outcomes");
  EXPECT_THAT(finds,
              AllOf(HasSubstr("Back to the map"), ::testing::Not(HasSubstr("fault strikes"))));
  choose(u"File"_s, u"Explore a cluster"_s);
  wait_for_lines();
  EXPECT_FALSE(view(u"outcomes"_s).isVisible());
  choose(u"File"_s, u"Next open run"_s);
  wait_for_lines();
  EXPECT_TRUE(view(u"outcomes"_s).isVisible());
  EXPECT_EQ(items("outcomes"), finds);
}

TEST_F(ScenarioJourney, TwoClientsHoldOneLockWithoutTheUserKnowingHow) {
  run_to("a new leader");
  request("lock", {{"ttl", "3"}});
  request("lock", {});
  press("Continue");
  find_outcome("Two lock holders");
  EXPECT_THAT(items("scenario"), AllOf(HasSubstr("pause"), HasSubstr("at the same time")));
}

}  // namespace
}  // namespace orrery::gui
