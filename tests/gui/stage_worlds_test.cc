// Tests random worlds at random sizes: the stage stays readable, every item has a name, and every selectable item has
// actions. ORRERY_PICTURES names a folder for the pictures.
#include <array>
#include <random>

#include <QDir>
#include <QImage>
#include <QPainter>
#include <gtest/gtest.h>

#include "gui/qt/paint/painter.h"
#include "gui/scene/actions/context_actions.h"
#include "gui/scene/stage/selection.h"
#include "gui/scene/stage/stage.h"
#include "script/console/interpreter.h"
#include "script/language/parser.h"
#include "tests/gui/application.h"
#include "tests/gui/readable.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr int kWorlds = 36;
constexpr int kActs = 40;

class Chance {
 public:
  explicit Chance(std::uint64_t seed) : numbers_(seed) {}

  // 0 to count - 1
  std::uint32_t below(std::uint64_t count) {
    return static_cast<std::uint32_t>(numbers_() % count);
  }

 private:
  std::mt19937_64 numbers_;
};

// {m} a member, {o} another one or the same, {n} who may join, {c} a client, {k} a number.
constexpr std::array kActLines{
    "step {k}",
    "step {k}",
    "step round",
    "run 120ms",
    "run 2s",
    "put hello world{k} --via {m} --client {c} &",
    "put hello world{k} --via {m} --client {c} &",
    "put a-very-long-key-indeed/with/parts a-very-long-value --client {c} &",
    "get hello --via {m} --client {c} &",
    "watch hello --rev=1 --via {m} --client {c} &",
    "watch /task/ --prefix --via {m} --client {c} &",
    "repeat {k} put /task/% %",
    "crash {m}",
    "restart {m}",
    "partition {m}",
    "partition {m} {c}",
    "cut {m}->{o}",
    "cut {c}->{m}",
    "heal",
    "heal {m}",
    "hold {m}->{o}",
    "release",
    "clock {m} 0",
    "clock {m} 100",
    "member add {n} --learner --peer-urls=http://127.0.0.1:42380",
    "join {n}",
    "fire {m} tick"};

QString act_line(Chance& chance, std::uint32_t members) {
  QString line = QString::fromLatin1(kActLines[chance.below(kActLines.size())]);
  line.replace(u"{m}"_s, u"n%1"_s.arg(1 + chance.below(members)));
  line.replace(u"{o}"_s, u"n%1"_s.arg(1 + chance.below(members)));
  line.replace(u"{n}"_s, u"n%1"_s.arg(1 + members));
  line.replace(u"{c}"_s, u"c%1"_s.arg(1 + chance.below(9)));
  return line.replace(u"{k}"_s, QString::number(1 + chance.below(14)));
}

// What can't be done now is left out.
void act(script::Interpreter& interpreter, const QString& line) {
  const std::string text = line.toStdString();
  const auto command = script::parse_command_text("chance", text);
  ASSERT_TRUE(command) << text << ": " << command.error().detail;
  static_cast<void>(interpreter.execute(*command, text));
}

void save_stage(const Picture& picture, const QString& name, int percent) {
  const QString folder = qEnvironmentVariable("ORRERY_PICTURES");
  if (folder.isEmpty()) return;
  const Theme theme(Theme::Mode::Light, percent);
  QImage image(q(picture.size).toSize(), QImage::Format_RGB32);
  image.fill(theme.color(Color::Card));
  QPainter painter(&image);
  paint(painter, picture, theme, QRectF(QPointF(), q(picture.size)));
  painter.end();
  EXPECT_TRUE(image.save(QDir(folder).filePath(name + u".png"_s)));
}

void expect_named(const Picture& picture, const sim::World& world) {
  for (const Item& item : picture.items) {
    EXPECT_FALSE(item.name.empty());
    EXPECT_EQ(item.name.find_first_of("%{}"), std::string::npos) << item.name;
    if (item.ref.kind == Ref::Kind::Nothing || item.ref.kind == Ref::Kind::Entry) continue;
    EXPECT_FALSE(choices_for(world, item.ref).rows.empty())
        << "nothing can be done with " << item.name;
  }
}

// By the arrow of a message.
void expect_uncovered(const Picture& picture, int percent) {
  const std::vector<testing::Written> written = testing::written_in(picture, percent);
  for (const Shape& shape : picture.shapes) {
    const bool is_arrow = shape.kind == Shape::Kind::Icon && shape.icon == Icon::Arrow;
    if (!is_arrow) continue;
    const double edge = shape.at.width() / 4;
    for (const testing::Written& one : written) {
      EXPECT_FALSE(shape.at.adjusted(edge, edge, -edge, -edge).intersects(one.box))
          << "an arrow lies on " << one.words;
    }
  }
}

class StageWorlds : public ::testing::TestWithParam<int> {};

TEST_P(StageWorlds, CanBeReadAtAnySize) {
  testing::application();
  Chance chance(static_cast<std::uint64_t>(GetParam()));
  const std::uint32_t members = 1 + static_cast<std::uint32_t>(GetParam()) % 7;
  script::Interpreter interpreter;
  act(interpreter, u"cluster %1 --seed %2"_s.arg(members).arg(GetParam()));
  if (chance.below(4) > 0) act(interpreter, u"until leader != none within 5s"_s);
  QStringList lines;
  for (int i = 0; i < kActs && !HasFailure(); ++i) {
    lines << act_line(chance, members);
    act(interpreter, lines.back());
    const sim::World& world = interpreter.world();
    const int percent = 80 + static_cast<int>(chance.below(13)) * 10;
    const QSizeF room(640 + chance.below(1281), 280 + chance.below(621));
    SCOPED_TRACE(::testing::Message() << members << " members, " << percent << " %, "
                                      << room.width() << " x " << room.height() << ", after\n"
                                      << lines.join(u"\n"_s).toStdString());
    Scene scene{.now = world,
                .before = world,
                .room = plain(room),
                .visible = plain(QRectF(QPointF(), room))};
    scene.metrics = Theme(Theme::Mode::Light, percent).metrics();
    const Picture unchosen = draw_stage(scene);
    ASSERT_FALSE(unchosen.items.empty());
    scene.selected = unchosen.items[chance.below(unchosen.items.size())].ref;
    const Picture stage = draw_stage(scene);
    testing::expect_whole(stage, percent);
    expect_uncovered(stage, percent);
    expect_named(stage, world);
    testing::expect_readable(draw_stage(scene, {.is_detailed = true}), percent);
    scene.room = Size(2.96 * percent, 600);
    testing::expect_whole(draw_selection(scene), percent);
    if (HasFailure() || i % 10 == 9) {
      save_stage(stage, u"stage-%1-%2"_s.arg(GetParam()).arg(i), percent);
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Chance, StageWorlds, ::testing::Range(0, kWorlds));

}  // namespace
}  // namespace orrery::gui
