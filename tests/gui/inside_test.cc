// Tests that every view is readable with real fonts at any text size.
#include <algorithm>

#include <QScrollBar>
#include <gtest/gtest.h>

#include "gui/scene/views/view_registry.h"
#include "tests/gui/hands.h"
#include "tests/gui/readable.h"
#include "tests/gui/words.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;
using testing::WindowDriver;

// Something to show in every panel, and different things at each member.
const QStringList kLines{
    u"until leader != none"_s,
    u"put hello world1"_s,
    u"put color blue"_s,
    u"lease grant 60"_s,
    u"user add alice:secret"_s,
    u"role add reader"_s,
    u"role grant-permission reader read hello"_s,
    u"user grant-role alice reader"_s,
    u"watch a --prefix --via n1 --client c2 &"_s,
    u"watch hello --via n2 --client c3 &"_s,
    u"watch b --prefix --via n2 --client c4 &"_s,
    u"watch c --prefix --via n3 --client c5 &"_s,
    u"watch d --prefix --via n3 --client c6 &"_s,
    u"poll hello --via n2 &"_s,
    u"settle"_s,
    u"put hello world2"_s,
    u"put color red &"_s,
    u"step 12"_s,
};

void play(Session& session) {
  for (const QString& line : kLines) {
    EXPECT_TRUE(session.execute(line))
        << line.toStdString() << ": " << session.error_message().toStdString();
  }
}

Picture drawn(const Session& session, const PictureRow& row, int percent, QSizeF viewport_size) {
  const Theme theme(Theme::Mode::Light, percent);
  const Scene scene = scene_of(session, theme, viewport_size, QRectF(QPointF(), viewport_size));
  return row.draw(session, scene);
}

TEST(MemberDetailViews, EveryViewFitsItsPanelWithoutOverlappingTextAtAnyTextSize) {
  testing::application();
  Session session;
  play(session);
  for (const PictureRow& row : picture_rows()) {
    for (const int percent : {80, 100, 150, 200}) {
      for (const QSizeF viewport_size : {QSizeF(1216, 378), QSizeF(888, 378)}) {
        SCOPED_TRACE(::testing::Message()
                     << row.name << ", " << percent << " %, " << viewport_size.width() << " wide");
        const Picture picture = drawn(session, row, percent, viewport_size);
        EXPECT_EQ(q(picture.size), viewport_size);
        EXPECT_EQ(testing::legibility_of(picture, percent).overlapped(), scene::Flaws());
      }
    }
  }
}

TEST(MemberDetailViews, SteppingInTheStorageViewStopsAtWalWritesAppliesAndPageWritesAndSyncs) {
  WindowDriver driver;
  driver.session().files().begin_again();
  play(driver.session());
  driver.press(Qt::Key_4, Qt::ControlModifier);
  QStringList kinds;
  for (int i = 0; i < 120; ++i) {
    driver.press(Qt::Key_F10);
    kinds << q(driver.session().cursor_narration().telling.sentence.kind);
  }
  for (const QString& kind : {u"raft wal-write"_s, u"entries-on-disk"_s, u"holds-value"_s,
                              u"commit: write-pages"_s, u"commit: sync-pages"_s}) {
    EXPECT_TRUE(kinds.contains(kind))
        << kind.toStdString() << " in " << kinds.join(u", "_s).toStdString();
  }
}

}  // namespace
}  // namespace orrery::gui
