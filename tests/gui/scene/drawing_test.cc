// Tests drawing a world without Qt, as the web app does.
#include <gtest/gtest.h>

#include "gui/scene/views/view_registry.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/parser.h"
#include "tests/gui/scene/shown_run.h"

#if __has_include(<QString>)
#error "pictures are to be compiled without Qt"
#endif

namespace orrery::scene {
namespace {

// Three members with a leader, and a put under way.
const script::Interpreter& played() {
  static const script::Interpreter* const out = [] {
    auto* interpreter = new script::Interpreter;
    for (const char* line : {"cluster 3 --seed 1", "until leader != none", "settle",
                             "put hello world", "put <b>bold</b> 1 &", "step 4"}) {
      const auto command = script::parse_command_text("test", line);
      EXPECT_TRUE(command) << line;
      EXPECT_FALSE(interpreter->execute(*command, line).error) << line;
    }
    return interpreter;
  }();
  return *out;
}

Scene scene_of(const sim::World& world) {
  return {
      .now = world, .before = world, .viewport_size = {1280, 800}, .visible = {0, 0, 1280, 800}};
}

bool writes(const Picture& picture, std::string_view text) {
  return std::ranges::any_of(picture.shapes, [&](const Shape& shape) {
    return shape.kind == Shape::Kind::Text && shape.text.find(text) != std::string::npos;
  });
}

TEST(Drawing, EveryMemberInTheClusterViewIsLabeledAndClickable) {
  const Picture stage = draw_cluster(scene_of(played().world()));

  for (const char* name : {"n1", "n2", "n3"}) EXPECT_TRUE(writes(stage, name)) << name;
  for (std::uint32_t no = 1; no <= 3; ++no) {
    const Ref member{.kind = Ref::Kind::Member, .member = no};
    const auto item = std::ranges::find(stage.items, member, &Item::ref);
    ASSERT_NE(item, stage.items.end());
    EXPECT_EQ(stage.items[static_cast<std::size_t>(stage.item_at(item->area.centre()))].ref,
              member);
  }
}

TEST(Drawing, HtmlTypedByAUserIsDrawnAsLiteralText) {
  EXPECT_TRUE(writes(draw_cluster(scene_of(played().world())), "<b>bold</b>"));
}

TEST(Drawing, EveryViewFillsItsPanelAndHasATextForm) {
  ShownRun run;
  run.run("put hello world\nput b 1 &\nstep 4");
  for (const PictureRow& row : picture_rows()) {
    const Picture picture = run.draw(row.name, {500, 300});
    EXPECT_EQ(picture.size, Size(500, 300)) << row.name;
    EXPECT_FALSE(picture.shapes.empty() || picture.text_twin().empty()) << row.name;
  }
}

}  // namespace
}  // namespace orrery::scene
