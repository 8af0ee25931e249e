// Tests that a view uses its room before it folds or cuts, and that every folded count opens.
#include "base/strings/split.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/base/word_wrap.h"
#include "tests/gui/scene/shown_run.h"

namespace orrery::scene {
namespace {

void attach_keys(ShownRun& run, int keys) {
  const std::string id = split_words(run.run("lease grant 600"))[1];
  run.run(text("repeat {} put /registry/leases/node-% up --lease={}", keys, id));
}

bool is_folded_count(const std::string& label) {
  const std::vector<std::string> parts = split_words(label);
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (parts.size() == 1 && label.starts_with('+') && whole_number<int>(label.substr(1)))
      return true;
    if (i > 0 && whole_number<int>(parts[i - 1]) &&
        (parts[i] == "more" || parts[i] == "earlier" || parts[i] == "others"))
      return true;
  }
  return false;
}

TEST(PanelSpace, ThreeShortLogsFillATallPanel) {
  ShownRun run;
  run.run("put a 1");
  for (const Size size : {Size(600, 620), Size(570, 290), Size(1400, 700)}) {
    double bottom = 0;
    for (const Item& item : run.draw("raft-logs", size).items) {
      if (item.ref.kind == Ref::Kind::Entry || item.name.starts_with("The leader "))
        bottom = std::max(bottom, item.area.bottom());
    }
    EXPECT_GT(bottom, size.height() * 0.72) << size.height();
  }
}

TEST(PanelSpace, EachViewGrowsWithItsPanelTextIncludedAndKeepsItsScaleAtAStep) {
  ShownRun run;
  run.run("watch a c --via n1\nput a 1\nsettle");
  const auto smallest_text = [](const Picture& picture) {
    int out = 100;
    for (const Shape& shape : picture.shapes) {
      if (shape.kind == Shape::Kind::Text) out = std::min(out, type_of(shape.face).pixels);
    }
    return out;
  };
  for (const char* view : {"raft-logs", "revisions", "watchers", "interval-tree"}) {
    SCOPED_TRACE(view);
    const Size large(1100, 620);
    const Picture picture = run.draw(view, large);
    EXPECT_EQ(smallest_text(run.draw(view, {434, 230})), 11);
    EXPECT_GE(smallest_text(picture), 17);
    EXPECT_EQ(LegibilityCheck(picture, rough_measurer()).all(), Flaws());
    Scene stepped = run.scene(large);
    stepped.view.held = picture.framing;
    stepped.view.held.text_percent = 120;
    EXPECT_EQ(picture_row(view).draw(run, stepped).framing.text_percent, 120);
  }
}

TEST(PanelSpace, EveryFoldedCountOpens) {
  ShownRun run;
  attach_keys(run, 60);
  run.run(
      "repeat 20 role add role%\nrepeat 20 user add user% --no-password\nrepeat 40 watch k% "
      "--prefix --via n1 &\nsettle");
  run.run("hold n2->n1\nhold n3->n1\nrepeat 9 put k% v --via n1 --client c% &\nrun 300ms");
  int counts = 0;
  for (const PictureRow& row : picture_rows()) {
    for (const Size size : {Size(350, 320), Size(700, 420)}) {
      const Picture picture = run.draw(row.name, size);
      for (const Shape& shape : picture.shapes) {
        if (!is_folded_count(shape.text)) continue;
        SCOPED_TRACE(text("{}: {}", row.name, shape.text));
        const int at = picture.item_at(shape.at.centre());
        ASSERT_GE(at, 0);
        const Item& item = picture.items[static_cast<std::size_t>(at)];
        Scene opened = run.scene(size);
        apply_view_action(opened.view, item.view_action);
        if (item.ref.kind == Ref::Kind::Message) opened.selected = item.ref;
        EXPECT_TRUE(row.draw(run, opened).shapes != picture.shapes);
        ++counts;
      }
    }
  }
  EXPECT_GT(counts, 12);
}

TEST(PanelSpace, ALeaseListsItsKeysWhereThereIsRoom) {
  ShownRun run;
  attach_keys(run, 12);
  for (int i = 1; i <= 12; ++i)
    EXPECT_TRUE(shows(run.draw("leases"), text("|/registry/leases/node-{}|", i)));
  EXPECT_TRUE(shows(run.draw("storage", {900, 700}), "|/registry/leases/node-7 = up|"));
}

TEST(PanelSpace, AViewIsEmptyUntilTheRunHasSomethingOfItsKind) {
  ShownRun run;
  const std::array views{"leases",  "auth",   "watchers", "interval-tree",
                         "clients", "frames", "old-watch"};
  for (const char* name : views) EXPECT_TRUE(run.draw(name).is_empty()) << name;
  run.run(
      "lease grant 60\nrole add r\nwatch a --prefix --via n1\npoll a --via n1\nput a 1\nsettle");
  for (const char* name : views) {
    EXPECT_FALSE(run.draw(name).is_empty()) << name;
    for (const Size size : {Size(240, 120), Size(350, 320), Size(1900, 900)})
      expect_legible(run.draw(name, size), size);
  }
}

TEST(PanelSpace, AFigureOnAPhoneKeepsItsColumnsAndValues) {
  ShownRun run;
  run.run(
      "watch hello --via n1\nput other 1\nput hello red\nput hello green\nput hello blue\nput "
      "hello gray\nsettle");
  const Size phone(350, 320);
  for (const char* label : {"|2|3|4|5|6|", "|\"red\"|", "green", "blue", "gray"})
    EXPECT_TRUE(shows(run.draw("revisions", phone), label));
  for (const char* label : {"|synced: 1 watcher|", "|hello|", "|3|4|5|6|", "|received|"})
    EXPECT_TRUE(shows(run.draw("watchers", phone), label));
  for (const char* label : {"|applied|", "|auth rev|", "|consistent index|"})
    EXPECT_TRUE(shows(run.draw("metrics", phone), label));
}

TEST(PanelSpace, AHeldRequestIsNamedBehindAnyNumberOfHeartbeats) {
  ShownRun run;
  run.run("hold n2->n3\nrun 2s\nput k v --via n2 &\nrun 200ms");
  const Picture cluster = run.draw("cluster");
  EXPECT_TRUE(names(cluster, "MsgProp"));
  EXPECT_FALSE(names(cluster, "no faults"));
  ASSERT_TRUE(names(cluster, "n2 \u2192 n3 is held: "));
  run.run(item_named(cluster, " is held: ")->command);
  EXPECT_TRUE(names(run.draw("cluster"), "no faults"));
}

TEST(Subtitles, LoseWholeClausesButNoPartOfAWordOrAList) {
  const std::string subtitle = "revision 7 on n1, n2, n3; 5 keys, newest first";
  std::set<std::string> shown;
  for (int width = 0; width < 400; width += 3) {
    const FittedLines fitted = fit_subtitle(rough_measurer(), subtitle, Face::Dense, width);
    for (const std::string& line : fitted.lines)
      EXPECT_LE(rough_measurer().width(line, fitted.face), width);
    shown.insert(joined(fitted.lines, " "));
  }
  EXPECT_EQ(shown, (std::set<std::string>{"", "revision 7 on n1, n2, n3",
                                          "revision 7 on n1, n2, n3; 5 keys", subtitle}));
}

}  // namespace
}  // namespace orrery::scene
