// Tests working with files in the window: dropped directories, following findings, exports, and recovery after a crash
// of the program.
#include <initializer_list>

#include <QAbstractItemView>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QMimeData>
#include <QTemporaryDir>
#include <QXmlStreamReader>
#include <QtTest>
#include <gtest/gtest.h>

#include "exporter/formats.h"
#include "gui/qt/paint/svg_device.h"
#include "gui/qt/render.h"
#include "gui/qt/window/open_dialog.h"
#include "platform/data_dir.h"
#include "real_etcd/importer/import_cluster.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

void type(Session& session, std::initializer_list<QString> lines) {
  for (const QString& line : lines) {
    ASSERT_TRUE(session.execute(line))
        << line.toStdString() << ": " << session.error_message().toStdString();
  }
}

// n3 was cut off when the last two keys were written.
QStringList make_members(const QTemporaryDir& folder) {
  testing::application();
  Session session;
  const auto eject = [&](const char* member) {
    return u"eject %1 %2"_s.arg(q(member), folder.filePath(q(member)));
  };
  type(session, {u"cluster 3"_s, u"until leader != none within 5s"_s, u"put a 1"_s, u"settle"_s,
                 u"run 300ms"_s, eject("n3"), u"partition n3 | n1 n2"_s,
                 u"until n1.role == leader or n2.role == leader within 9s"_s, u"put b 2 --via=n1"_s,
                 u"put c 3 --via=n1"_s, u"run 300ms"_s, eject("n1"), eject("n2")});
  return {folder.filePath(u"n1"_s), folder.filePath(u"n2"_s), folder.filePath(u"n3"_s)};
}

void drop(MainWindow& window, const QStringList& paths) {
  QMimeData data;
  QList<QUrl> urls;
  for (const QString& path : paths) urls << QUrl::fromLocalFile(path);
  data.setUrls(urls);
  // Qt 6.12 deprecates the only constructor that Qt 6.4 has.
  QT_IGNORE_DEPRECATIONS(QDragEnterEvent enters(QPoint(200, 200), Qt::CopyAction, &data,
                                                Qt::LeftButton, Qt::NoModifier);)
  QCoreApplication::sendEvent(&window, &enters);
  QDropEvent event(QPointF(200, 200), Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
  QCoreApplication::sendEvent(&window, &event);
  WindowDriver::settle();
}

TEST(Files, DroppedDataDirectoriesReportTheirDivergenceAndRunAsACluster) {
  const QTemporaryDir folder;
  const QStringList members = make_members(folder);
  WindowDriver driver;

  drop(driver.window(), members);

  EXPECT_TRUE(driver.window().notices().text().startsWith(u"n3 is missing revisions 3 to 4"_s))
      << driver.window().notices().text().toStdString();
  EXPECT_EQ(driver.world().member_count(), 3U);
  driver.click(driver.window().notices().act_button());
  EXPECT_TRUE(driver.window().shell().panel(u"metrics"_s)->isVisible());
  type(driver.session(), {u"until leader != none within 10s"_s, u"settle"_s});
  EXPECT_EQ(driver.world().member(3).running().store.current_revision(), 4);
}

TEST(Files, RenderingDataDirectoriesToAnImageReportsTheirDivergence) {
  const QTemporaryDir folder;
  RenderOrder order;
  order.scenario = make_members(folder).join(u'\n');
  const auto drawing = render_drawing(order);
  ASSERT_TRUE(drawing) << drawing.error().detail;
  EXPECT_TRUE(drawing->contains("n3 is missing revisions 3 to 4"));
}

OpenDialog* shown_open_dialog() {
  return qobject_cast<OpenDialog*>(QApplication::activeModalWidget());
}

// The row of the dialog's list, when it has read the folder.
bool click_on_row(OpenDialog& dialog, const QString& name, Qt::KeyboardModifiers modifiers) {
  for (QAbstractItemView* list : dialog.findChildren<QAbstractItemView*>()) {
    if (!list->isVisible() ||
        (list->objectName() != u"listView"_s && list->objectName() != u"treeView"_s)) {
      continue;
    }
    const auto row = [&] {
      const QModelIndex first = list->model()->index(0, 0, list->rootIndex());
      return first.isValid()
                 ? list->model()->match(first, Qt::DisplayRole, name, 1, Qt::MatchExactly)
                 : QModelIndexList();
    };
    if (!QTest::qWaitFor([&] { return !row().isEmpty(); })) return false;
    QTest::mouseClick(list->viewport(), Qt::LeftButton, modifiers,
                      list->visualRect(row().front()).center());
    return true;
  }
  return false;
}

TEST(Files, TheStartPageOpensDirectoriesByMouse) {
  const QTemporaryDir folder;
  make_members(folder);
  WindowDriver driver;
  driver.click(driver.window().start().invitations().back());
  OpenDialog* dialog = shown_open_dialog();
  ASSERT_NE(dialog, nullptr);
  dialog->setDirectory(folder.path());

  ASSERT_TRUE(click_on_row(*dialog, u"n1"_s, Qt::NoModifier));
  EXPECT_TRUE(dialog->folder_button()->text().endsWith(u" n1"_s))
      << dialog->folder_button()->text().toStdString();
  ASSERT_TRUE(click_on_row(*dialog, u"n3"_s, Qt::ControlModifier));
  QTest::mouseClick(dialog->folder_button(), Qt::LeftButton);
  WindowDriver::settle();

  EXPECT_EQ(driver.window().view(), WindowView::Overview);
  EXPECT_EQ(driver.world().member_count(), 2U);
  EXPECT_TRUE(driver.window().notices().text().startsWith(u"n2 is missing revisions 3 to 4"_s))
      << driver.window().notices().text().toStdString();
}

TEST(Files, TheOpenDialogAlsoOpensASavedRunFile) {
  const QTemporaryDir folder;
  WindowDriver driver;
  const QString file = folder.filePath(u"a.orrery"_s);
  type(driver.session(), {u"cluster 5"_s, u"step"_s, u"save "_s + file, u"cluster 1"_s});
  driver.press(Qt::Key_O, Qt::ControlModifier);
  driver.type(file);
  EXPECT_EQ(shown_open_dialog(), nullptr);
  EXPECT_EQ(driver.world().member_count(), 5U);
}

// Work lets events through while it lasts, and one of them would end a dialog that is still answering.
TEST(Files, TheSaveDialogClosesBeforeTheFileIsWritten) {
  const QTemporaryDir folder;
  const QString file = folder.filePath(u"a.orrery"_s);
  WindowDriver driver;
  type(driver.session(), {u"cluster 1"_s, u"step"_s});
  driver.press(Qt::Key_S, Qt::ControlModifier);
  auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
  ASSERT_NE(dialog, nullptr);
  QTest::keyClicks(QApplication::focusWidget(), file);
  static_cast<QDialog*>(dialog)->accept();
  EXPECT_FALSE(QFileInfo::exists(file));
  WindowDriver::settle();
  EXPECT_TRUE(QFileInfo::exists(file));
}

TEST(Files, TheSearchFindsRevisionsLeasesAndSteps) {
  WindowDriver driver;
  driver.press(Qt::Key_N, Qt::ControlModifier);
  type(driver.session(), {u"until leader != none within 5s"_s, u"put hello world1"_s,
                          u"lease grant 60"_s, u"settle"_s});
  const auto find = [&](const QString& text) {
    driver.press(Qt::Key_F, Qt::ControlModifier);
    QTest::keyClicks(QApplication::focusWidget(), text);
    driver.press(Qt::Key_Return);
    return driver.session().selected();
  };
  EXPECT_EQ(find(u"revision 2"_s).kind, Ref::Kind::Revision);
  EXPECT_EQ(driver.session().selected().text, "hello");
  EXPECT_EQ(find(u"lease"_s).kind, Ref::Kind::Lease);
  find(u"step 7"_s);
  EXPECT_EQ(driver.session().position(), 7U);
}

TEST(Files, AltLeftAndAltRightNavigateTheSelectionHistory) {
  WindowDriver driver;
  driver.press(Qt::Key_N, Qt::ControlModifier);
  for (std::uint32_t no = 1; no <= 3; ++no) {
    driver.session().select({.kind = Ref::Kind::Member, .member = no});
  }
  driver.press(Qt::Key_Left, Qt::AltModifier);
  EXPECT_EQ(driver.session().selected().member, 2U);
  driver.press(Qt::Key_Left, Qt::AltModifier);
  EXPECT_EQ(driver.session().selected().member, 1U);
  driver.press(Qt::Key_Right, Qt::AltModifier);
  EXPECT_EQ(driver.session().selected().member, 2U);
  EXPECT_EQ(driver.session().position(), 0U);
}

TEST(Files, AnItemLeadsToTheStepThatCreatedIt) {
  testing::application();
  Session session;
  type(session, {u"until leader != none within 5s"_s, u"put hello world1"_s, u"settle"_s,
                 u"put hello world2"_s, u"settle"_s});
  session.select({.kind = Ref::Kind::Revision, .member = 1, .number = 2, .text = "hello"});

  ASSERT_TRUE(session.go_to_origin());

  const auto furthest = [](const sim::World& world) {
    std::int64_t out = 0;
    for (std::uint32_t no = 1; no <= 3; ++no) {
      out = std::max(out, world.member(no).running().store.current_revision());
    }
    return out;
  };
  EXPECT_EQ(furthest(session.world()), 2);
  session.stepper().back();
  EXPECT_EQ(furthest(session.world()), 1);
}

TEST(Files, AnAutosavedRunCanBeRestoredAfterTheApplicationCrashes) {
  const QTemporaryDir folder;
  WindowDriver driver;
  type(driver.session(), {u"until leader != none within 5s"_s, u"put hello world1"_s});
  const Digest digest = driver.world().digest();
  Autosave kept(&driver.session(), folder.path(), nullptr);
  kept.write_now();
  EXPECT_TRUE(kept.left_behind().isEmpty());  // this program still runs
  const QStringList files = QDir(folder.path()).entryList(QDir::Files);
  ASSERT_EQ(files.size(), 1);
  EXPECT_FALSE(QFile::permissions(folder.filePath(files.front())) &
               (QFile::ReadGroup | QFile::ReadOther));
  // As if another one had left it: no process has this number.
  ASSERT_TRUE(
      QFile::rename(folder.filePath(files.front()), folder.filePath(u"999999999.orrery"_s)));

  WindowDriver next;
  next.window().runs().autosave_in(folder.path());
  WindowDriver::settle();
  ASSERT_TRUE(next.window().notices().text().contains(u"exited unexpectedly"_s));
  next.click(next.window().notices().act_button());

  EXPECT_EQ(next.world().digest(), digest);
  EXPECT_FALSE(QFile::exists(folder.filePath(u"999999999.orrery"_s)));
  EXPECT_EQ(QDir(folder.path()).entryList(QDir::Files).size(), 1);  // its own by now
  next.window().close();
  EXPECT_TRUE(QDir(folder.path()).entryList(QDir::Files).isEmpty());
}

TEST(Files, ADataDirectoryTooLargeForMemoryIsRefusedBeforeItIsRead) {
  const QTemporaryDir folder;
  const std::string member = make_members(folder).front().toStdString();
  const std::uint64_t bytes = platform::bytes_on_disk(member);
  ASSERT_GT(bytes, 1'000U);

  // The index alone counts while there's a disk for copies.
  EXPECT_TRUE(importer::find_members({member}, {}, bytes));
  const auto full = importer::find_members({member}, {}, 499);
  ASSERT_FALSE(full);
  EXPECT_NE(full.error().detail.find(" revisions needs about "), std::string::npos)
      << full.error().detail;

  const QByteArray before = qgetenv("TMPDIR");
  qputenv("TMPDIR", "/no/such/folder");
  ProgressCallback nobody{.go_on = [](std::uint64_t, std::uint64_t) {
    ADD_FAILURE() << "it was read";
    return false;
  }};
  const auto refused = importer::find_members({member}, nobody, bytes - 1);
  before.isNull() ? qunsetenv("TMPDIR") : qputenv("TMPDIR", before);
  ASSERT_FALSE(refused);
  EXPECT_TRUE(refused.error().detail.starts_with(member + ": opening it needs "))
      << refused.error().detail;
}

// Autosave must not write a gigabyte every second.
TEST(Files, AutosaveStopsAtAnImportedDiskThatExceedsItsSizeLimit) {
  const QTemporaryDir folder;
  const QStringList members = make_members(folder);
  Session session;
  ASSERT_TRUE(session.open(members));

  script::IncrementalSave small(1'000);
  EXPECT_TRUE(small.follow(session.timeline(), 1'000));
  EXPECT_TRUE(small.has_given_up());
  EXPECT_EQ(small.position(), 0U);
  script::IncrementalSave large(100'000'000);
  EXPECT_TRUE(large.follow(session.timeline(), 1'000));
  EXPECT_FALSE(large.has_given_up());
  EXPECT_EQ(large.position(), session.position());
}

TEST(Files, TheWindowExportsAsWellFormedSvgWithShapesAndText) {
  WindowDriver driver;
  driver.press(Qt::Key_N, Qt::ControlModifier);
  type(driver.session(), {u"until leader != none within 5s"_s, u"put '<b>&' 1 &"_s});
  SvgDevice drawing(driver.window().size());
  driver.window().render(&drawing);

  QXmlStreamReader reader(drawing.svg());
  QString text;
  int shapes = 0;
  while (!reader.atEnd()) {
    reader.readNext();
    if (reader.isCharacters()) text += reader.text();
    if (reader.isStartElement() && reader.name() == u"path"_s) ++shapes;
  }
  EXPECT_FALSE(reader.hasError()) << reader.errorString().toStdString();
  EXPECT_TRUE(text.contains(u"n1"_s) && text.contains(u"Debugger"_s));
  EXPECT_GT(shapes, 50);
}

TEST(Files, EveryFormatOfTheExportCommandHasAMenuItem) {
  WindowDriver driver;
  const auto& commands = driver.window().menus().commands();
  for (const exporter::Format& format : exporter::formats()) {
    EXPECT_TRUE(std::ranges::any_of(commands, [&](const QAction* one) {
      return plain_label(one) == q(format.description);
    })) << format.name;
  }
}

}  // namespace
}  // namespace orrery::gui
