// Tests external client histories in the window, including all public ones: lanes, bars and explanations of
// linearizability violations.
#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

#include <QScrollBar>
#include <QTemporaryDir>
#include <QXmlStreamReader>
#include <gtest/gtest.h>

#include "base/text.h"
#include "gui/qt/paint/painter.h"
#include "gui/qt/paint/svg_device.h"
#include "gui/qt/real_etcd/report_page.h"
#include "gui/qt/render.h"
#include "platform/files.h"
#include "tests/gui/hands.h"
#include "tests/gui/readable.h"
#include "tests/tools/real_etcd/robustness/report_files.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

const std::string kPublic = std::string(ORRERY_SOURCE_DIR) + "/../shared/histories";

// Process 1 reads a stale value, and the outcome of process 2's write is unknown.
constexpr std::string_view kStale =
    "0 :invoke :write 1\n0 :ok :write 1\n2 :invoke :write 5\n0 :invoke :write 2\n0 :ok :write 2\n"
    "2 :info :write :timed-out\n1 :invoke :read nil\n1 :ok :read 1\n";

QString write_log(const QTemporaryDir& folder, std::string_view lines) {
  std::istringstream in{std::string(lines)};
  std::string out;
  for (std::string line; std::getline(in, line);) out += "INFO  jepsen.util - " + line + "\n";
  const QString file = folder.filePath(u"clients.log"_s);
  EXPECT_TRUE(platform::write_file(file.toStdString(), out));
  return file;
}

QStringList texts_in(const Picture& picture) {
  QStringList out;
  for (const Shape& shape : picture.shapes) {
    if (shape.kind == Shape::Kind::Text) out << q(shape.text);
  }
  return out;
}

TEST(HistoryPage, AStaleReadIsMarkedWithItsReason) {
  const QTemporaryDir folder;
  WindowDriver driver;

  ASSERT_TRUE(driver.window().open(write_log(folder, kStale)));

  HistoryPage& page = driver.window().pages().history();
  EXPECT_EQ(driver.window().view(), WindowView::History);
  EXPECT_TRUE(page.verdict().startsWith(u"not linearizable"_s)) << page.verdict().toStdString();
  EXPECT_EQ(page.plan().clients, (std::vector<std::int64_t>{0, 1, 2}));
  ASSERT_EQ(page.plan().order_violations.size(), 1U);
  EXPECT_TRUE(
      texts_in(page.panel()->picture()).contains(u"the value could only have been 2 or 5"_s))
      << texts_in(page.panel()->picture()).join(u"\n"_s).toStdString();
  EXPECT_TRUE(page.text().startsWith(u"process 1 reads 1"_s)) << page.text().toStdString();
}

TEST(HistoryPage, ABarSpansCallToResponseOrRunsToTheEndIfThereIsNoResponse) {
  const QTemporaryDir folder;
  WindowDriver driver;
  ASSERT_TRUE(driver.window().open(write_log(folder, kStale)));
  const HistoryLayout& plan = driver.window().pages().history().plan();
  const std::vector<Item>& items = driver.window().pages().history().panel()->picture().items;
  ASSERT_EQ(items.size(), 4U);
  const auto bar = [&](std::size_t at) { return items[at].area; };
  EXPECT_LT(bar(0).right(), bar(1).left());  // answered before the other was asked
  EXPECT_GT(bar(1).right(), bar(3).right());
  EXPECT_EQ(plan.operations[1].to, plan.lines.size());
  EXPECT_NE(bar(0).top(), bar(1).top());
}

TEST(HistoryPage, AClickDescribesAnOperationAndEscapeReturnsToTheOverview) {
  const QTemporaryDir folder;
  WindowDriver driver;
  driver.press(Qt::Key_N, Qt::ControlModifier);
  ASSERT_EQ(driver.window().view(), WindowView::Overview);
  ASSERT_TRUE(driver.window().open(write_log(folder, kStale)));
  HistoryPage& page = driver.window().pages().history();
  const QRectF bar = q(page.panel()->picture().items.front().area);

  driver.click_at(page.panel()->viewport()->mapTo(&driver.window(), bar.center().toPoint()));
  EXPECT_TRUE(page.text().startsWith(u"process 0 writes 1"_s)) << page.text().toStdString();
  driver.press(Qt::Key_Return);
  EXPECT_TRUE(page.text().startsWith(u"process 1 reads 1"_s)) << page.text().toStdString();
  const std::size_t before = driver.session().position();
  driver.press(Qt::Key_N);  // there is no cluster to step
  EXPECT_EQ(driver.session().position(), before);
  driver.press(Qt::Key_Escape);
  EXPECT_EQ(driver.window().view(), WindowView::Overview);
}

TEST(HistoryPage, AnInvalidHistoryIsRefusedWithItsPosition) {
  const QTemporaryDir folder;
  WindowDriver driver;
  EXPECT_FALSE(driver.window().open(write_log(folder, "1 :ok :read 4\n1 :invoke :read nil\n")));
  EXPECT_TRUE(
      driver.window().notices().text().contains(u":1: the history has a response for process 1"_s))
      << driver.window().notices().text().toStdString();
  EXPECT_EQ(driver.window().view(), WindowView::Start);
}

TEST(HistoryPage, TheSvgExportContainsTheWholeHistoryAndEscapesUserText) {
  const QTemporaryDir folder;
  const QString file = folder.filePath(u"<b>&.txt"_s);
  ASSERT_TRUE(
      platform::write_file(file.toStdString(),
                           "{:process 0, :type :invoke, :f :append, :key \"a\", :value \"<b>&\"}\n"
                           "{:process 0, :type :ok, :f :append, :key \"a\", :value \"<b>&\"}\n"
                           "{:process 1, :type :invoke, :f :get, :key \"a\", :value nil}\n"
                           "{:process 1, :type :ok, :f :get, :key \"a\", :value \"</text>\"}\n"));
  WindowDriver driver;
  ASSERT_TRUE(driver.window().open(file));
  const Picture whole = driver.window().pages().history().whole();
  SvgDevice drawing(q(whole.size).toSize());
  {
    QPainter painter(&drawing);
    paint(painter, whole, driver.window().theme(), QRectF(QPointF(), q(whole.size)));
  }
  QXmlStreamReader reader(drawing.svg());
  QString text;
  while (!reader.atEnd()) {
    reader.readNext();
    if (reader.isCharacters()) text += reader.text();
  }
  EXPECT_FALSE(reader.hasError()) << reader.errorString().toStdString();
  EXPECT_TRUE(text.contains(u"<b>&.txt: not linearizable"_s)) << text.toStdString();
  EXPECT_TRUE(text.contains(u"process 1"_s)) << text.toStdString();
}

TEST(HistoryPage, RenderingAcceptsEitherAHistoryLogOrASavedRun) {
  const QTemporaryDir folder;
  testing::application();
  Session session;
  const QString run = folder.filePath(u"a.orrery"_s);
  ASSERT_TRUE(session.execute(u"until leader != none within 5s"_s));
  ASSERT_TRUE(session.execute(u"save "_s + run));
  for (const QString& path : {write_log(folder, kStale), run}) {
    RenderOrder order;
    order.scenario = path;
    const auto drawing = render_drawing(order);
    ASSERT_TRUE(drawing) << drawing.error().detail;
    EXPECT_TRUE(drawing->contains(path == run ? "leads" : "clients.log")) << path.toStdString();
  }
}

TEST(ReportPage, OpensAtTheFirstViolationAndEnterGoesToTheNext) {
  namespace records = robustness::records;
  const QTemporaryDir folder;
  ASSERT_TRUE(QDir(folder.path()).mkdir(u"client-7"_s));
  const std::string client = folder.filePath(u"client-7"_s).toStdString();
  ASSERT_TRUE(platform::write_file(
      client + "/operations.json",
      records::operation(1, 2, records::put_request("a", "<b>"), records::written(2)) +
          records::operation(900, 901, records::get_request("a"), records::absent(1))));
  ASSERT_TRUE(platform::write_file(
      client + "/watch.json",
      records::watch_of("a", 1, {records::events({records::put_event("b", "1", 2)})})));
  WindowDriver driver;

  ASSERT_TRUE(driver.window().open(folder.path()));

  ASSERT_EQ(driver.window().view(), WindowView::Findings);
  ReportPage& page = *driver.window().findChild<ReportPage*>();
  EXPECT_TRUE(page.verdict().contains(u"not linearizable"_s)) << page.verdict().toStdString();
  EXPECT_TRUE(page.checks().contains(u"data directories (the report has none)"_s));
  EXPECT_TRUE(page.text().startsWith(u"Violates \"linearizable\""_s));
  EXPECT_FALSE(page.cluster()->isVisible());
  EXPECT_TRUE(texts_in(page.panel()->picture()).contains(u"client 7 watch"_s));
  driver.press(Qt::Key_Return);
  const double left = page.panel()->picture().items.front().area.left() -
                      page.panel()->horizontalScrollBar()->value();
  EXPECT_GT(page.panel()->horizontalScrollBar()->value(), 0);
  EXPECT_TRUE(left > 0 && left < page.panel()->viewport()->width()) << left;
  driver.press(Qt::Key_Return);
  EXPECT_TRUE(page.text().startsWith(u"Violates \"filter\""_s)) << page.text().toStdString();
}

TEST(HistoryPage, PublicHistoriesShowTheirVerdicts) {
  if (!platform::file_exists(kPublic + "/expected.tsv")) {
    GTEST_SKIP() << "no " << kPublic << ": see docs/contributing/tests.md, External test data";
  }
  std::istringstream expected(platform::read_file(kPublic + "/expected.tsv").value_or(""));
  WindowDriver driver;
  for (std::string line; std::getline(expected, line);) {
    const std::string file = line.substr(0, line.find('\t'));
    SCOPED_TRACE(file);
    ASSERT_TRUE(driver.window().open(q(orrery::text("{}/{}", kPublic, file))));
    const HistoryPage& page = driver.window().pages().history();
    const bool fits = line.ends_with("yes");
    EXPECT_EQ(page.verdict().startsWith(u"linearizable"_s), fits);
    EXPECT_EQ(page.plan().order_violations.empty(), fits);
    const Picture whole = page.whole();
    EXPECT_EQ(whole.items.size(), page.plan().operations.size());
    testing::expect_readable(whole, 100);
    const QString folder = qEnvironmentVariable("ORRERY_PICTURES");
    if (folder.isEmpty()) continue;
    for (const Theme::Mode mode : {Theme::Mode::Light, Theme::Mode::Dark}) {
      driver.window().set_theme(Theme(mode));
      WindowDriver::settle();
      const QString name = q(file).section(u'/', -1).section(u'.', 0, 0);
      EXPECT_TRUE(driver.window().grab().save(u"%1/history-%2-%3.png"_s.arg(
          folder, name, mode == Theme::Mode::Dark ? u"dark"_s : u"light"_s)));
    }
    driver.window().set_theme(Theme());
  }
}

}  // namespace
}  // namespace orrery::gui
