// Tests that every "Look inside" panel shows the selected member and is readable at any text size.
#include <algorithm>

#include <QScrollBar>
#include <gtest/gtest.h>

#include "gui/scene/member_detail/storage_picture.h"
#include "gui/scene/views/view_registry.h"
#include "tests/gui/hands.h"
#include "tests/gui/readable.h"
#include "tests/gui/words.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;
using testing::ProgramApi;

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

// By users, in those lines.
const QStringList kTyped{u"hello"_s, u"world"_s, u"color"_s, u"alice"_s, u"reader"_s};

// Their rows are longer than any window: a hint has the whole of what ends with three dots.
const QStringList kEndsWithDots{u"watchers"_s, u"disk"_s, u"pages"_s};

void play(Session& session) {
  for (const QString& line : kLines) {
    EXPECT_TRUE(session.execute(line))
        << line.toStdString() << ": " << session.complaint().toStdString();
  }
}

Picture drawn(const Session& session, const PictureRow& row, int percent, QSizeF room) {
  const Theme theme(Theme::Mode::Light, percent);
  const Scene scene = scene_of(session, theme, room, QRectF(QPointF(), room));
  return row.draw(session, scene);
}

TEST(Inside, EveryPanelSaysItsWordsWholeAndApartAtAnySize) {
  testing::application();
  Session session;
  play(session);
  for (const PictureRow& row : picture_rows()) {
    for (const int percent : {80, 100, 150, 200}) {
      for (const QSizeF room : {QSizeF(1216, 378), QSizeF(888, 378)}) {
        SCOPED_TRACE(::testing::Message()
                     << row.name << ", " << percent << " %, " << room.width() << " wide");
        const Picture picture = drawn(session, row, percent, room);
        if (kEndsWithDots.contains(QString::fromLatin1(row.name))) {
          testing::expect_apart(picture, percent);
        } else {
          testing::expect_panel_whole(picture, percent, plain(room), kTyped);
        }
      }
    }
  }
}

TEST(Inside, TheStorageViewIsReadableAtAnySize) {
  testing::application();
  Session session;
  play(session);
  for (std::uint32_t no = 1; no <= 3; ++no) {
    session.select({.kind = Ref::Kind::Member, .member = no});
    const AfterCrash after = ask_after_crash(session.world(), no, kMostShown);
    for (const int percent : {80, 100, 150, 200}) {
      for (const QSizeF room : {QSizeF(1280, 394), QSizeF(952, 394), QSizeF(1920, 700)}) {
        SCOPED_TRACE(::testing::Message()
                     << "n" << no << ", " << percent << " %, " << room.width() << " wide");
        const Theme theme(Theme::Mode::Light, percent);
        const Scene scene = scene_of(session, theme, room, QRectF(QPointF(), room));
        testing::expect_readable(draw_storage(scene, nullptr), percent);
        testing::expect_readable(draw_storage(scene, &after), percent);
      }
    }
  }
}

TEST(Inside, InTheStorageViewAStepIsAWriteASyncAPageOrAnEntryApplied) {
  ProgramApi hands;
  hands.session().begin_again();
  play(hands.session());
  hands.press(Qt::Key_4, Qt::ControlModifier);
  QStringList kinds;
  for (int i = 0; i < 120; ++i) {
    hands.press(Qt::Key_F10);
    kinds << q(hands.session().told().telling.said.kind);
  }
  for (const QString& kind : {u"raft wal-write"_s, u"entries-on-disk"_s, u"holds-value"_s,
                              u"commit: write-pages"_s, u"commit: sync-pages"_s}) {
    EXPECT_TRUE(kinds.contains(kind))
        << kind.toStdString() << " in " << kinds.join(u", "_s).toStdString();
  }
}

}  // namespace
}  // namespace orrery::gui
