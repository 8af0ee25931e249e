// Tests that long operations run in slices, report progress and can be canceled with Escape. Slices are measured in
// steps, so machine load cannot affect them.
#include <algorithm>
#include <cstdint>
#include <set>

#include <QDeadlineTimer>
#include <QTimer>
#include <gtest/gtest.h>

#include "exporter/formats.h"
#include "search/fuzz/scenario_shrink.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

// Counts the progress callbacks and the work done between two of them.
struct Waiter {
  std::uint64_t callback_count = 0;
  std::uint64_t last = 0;
  std::uint64_t longest = 0;
  std::uint64_t until = UINT64_MAX;  // cancels after this many callbacks

  ProgressCallback progress_callback() {
    return {[this](std::uint64_t done, std::uint64_t /*all*/) {
      if (done > last) longest = std::max(longest, done - last);
      last = done;
      return ++callback_count < until;
    }};
  }
};

void run_long(Session& session) {
  for (const char* line : {"until leader != none within 5s", "quietly repeat 600 put key% value",
                           "run 20s", "put hello world1"}) {
    ASSERT_TRUE(session.execute(QString::fromLatin1(line))) << line;
  }
}

// Those that are made of the world at the cursor ask by rows.
const std::set<std::string_view> kOfTheWorld{"members", "keys", "changes"};

TEST(LongWork, EveryLongExportReportsProgressRegularlyAndCanBeCanceled) {
  testing::application();
  Session session;
  ASSERT_NO_FATAL_FAILURE(run_long(session));
  const std::size_t steps = session.position();
  ASSERT_GT(steps, 5'000U);
  for (const exporter::Format& format : exporter::formats()) {
    SCOPED_TRACE(format.name);
    Waiter waiter;
    const auto whole = format.write_run(session.timeline(), waiter.progress_callback());
    ASSERT_TRUE(whole);
    if (format.name == "members") continue;
    EXPECT_GT(waiter.callback_count, kOfTheWorld.contains(format.name) ? 0U : steps / 110);
    EXPECT_LE(waiter.longest, 500U);

    Waiter hasty{.until = 1};
    EXPECT_FALSE(format.write_run(session.timeline(), hasty.progress_callback()))
        << "nobody waited for it";
    EXPECT_EQ(format.write_run(session.timeline(), {}), whole);
  }
}

TEST(LongWork, ShrinkingAViolationReportsProgressAndReturnsAPartialResultIfCanceled) {
  testing::application();
  Session session;
  for (const char* line :
       {"cluster 1 --bug mvcc_restore_ignores_lone_tombstone --compaction-batch-limit 5",
        "until leader != none within 5s", "repeat 5 put k% v%", "del k1", "settle", "compact 7",
        "run 5ms", "crash n1", "restart n1", "until violations > 0 within 5s"}) {
    ASSERT_TRUE(session.execute(QString::fromLatin1(line))) << line;
  }
  scenario::EditableScenario& lines = session.Controller::session().scenario();
  ASSERT_TRUE(lines.follow(session.interpreter()));
  const auto shrunk = [&](Waiter& waiter) {
    return fuzz::shrink_scenario(lines, session.interpreter(), session.position(),
                                 waiter.progress_callback());
  };
  Waiter waiter;
  const auto whole = shrunk(waiter);
  ASSERT_TRUE(whole) << whole.error().detail;
  EXPECT_GT(waiter.callback_count, 100U);
  EXPECT_LE(waiter.longest, 1'000U);

  // Who goes early gets what was found until then.
  Waiter hasty{.until = waiter.callback_count / 2};
  const auto some = shrunk(hasty);
  ASSERT_TRUE(some) << some.error().detail;
  EXPECT_LE(some->lines.size(), lines.lines().size());
  EXPECT_LT(hasty.callback_count, waiter.callback_count);
}

TEST(LongWork, TheWindowKeepsHandlingEventsAndEscapeCancelsTheOperation) {
  WindowDriver driver;
  bool is_canceled = false;
  driver.session().work(u"Something long."_s, [&](const ProgressCallback& progress_callback) {
    // As the event loop would bring it.
    QTimer::singleShot(0, &driver.window(),
                       [&] { QTest::keyClick(&driver.window(), Qt::Key_Escape); });
    const QDeadlineTimer give_up(60'000);
    while (!is_canceled && !give_up.hasExpired()) is_canceled = !progress_callback.lasts(40, 100);
  });
  EXPECT_TRUE(is_canceled);
  EXPECT_FALSE(driver.session().is_busy());
  EXPECT_TRUE(driver.session().execute(u"step"_s));
}

TEST(LongWork, ANoticeShowsThePercentDoneAndDisappearsWhenTheOperationIsStopped) {
  WindowDriver driver;
  QString progress_text;
  driver.session().work(u"Something long."_s, [&](const ProgressCallback& progress_callback) {
    while (progress_callback.lasts(40, 100)) {
      progress_text = driver.window().notices().text();
      if (!progress_text.isEmpty()) driver.session().stop();
    }
  });
  EXPECT_EQ(progress_text, u"Something long. 40 % done."_s);
  WindowDriver::settle();
  EXPECT_FALSE(driver.window().notices().isVisibleTo(&driver.window()));
}

}  // namespace
}  // namespace orrery::gui
