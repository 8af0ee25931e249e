// Tests that the views and forms say what an internal name means, and make no false statement in plain words.
#include "gui/scene/queries/plain_terms.h"

#include "gui/scene/actions/forms.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "server/simulator/crash_points.h"
#include "tests/gui/scene/shown_run.h"

namespace orrery::scene {
namespace {

// An internal name may only follow its meaning, in parentheses.
void expect_plain(const std::string& label) {
  const std::string lead = " " + label.substr(0, label.find(" ("));
  for (const char* name : {"take-ready", "take-tx", "wal-sync", "general#", "append#", "calls#",
                           " mend ", " piece", "_0", "sched=", "services0"})
    EXPECT_FALSE(script::has(lead, name)) << label;
  EXPECT_FALSE(script::has(label, ".owner")) << label;
}

TEST(PlainTerms, NoViewLeadsWithAnInternalName) {
  ShownRun run;
  run.run("watch services/ --prefix --via n1\nput k v\npartition n3\nheal\ndel k &");
  for (int i = 0; i < 70 && !HasFailure(); ++i) {
    for (const PictureRow& row : picture_rows()) {
      run.view.filter = row.name == std::string_view("events") ? "n" : "";
      for (const Shape& shape : run.draw(row.name).shapes) expect_plain(shape.text);
    }
    for (const sim::EnabledAction& one : run.world().enabled())
      expect_plain(describe_action(run.world(), one.action));
    for (const GuardRecord& guard : run.world().explain(*run.world().next()).guards)
      expect_plain(describe_guard(guard));
    run.run("step");
  }
  run.view.filter = "mend";
  EXPECT_TRUE(shows(run.draw("events"), "heal the link from n1 to n3"));
}

TEST(PlainTerms, EveryPhaseWithACrashPointHasAMeaning) {
  for (const std::string& name : server::crash_point_names()) {
    const server::CrashPlace place = server::find_crash_point(name)->places.front();
    for (auto kind = static_cast<int>(server::LaneKind::Raft);
         kind <= static_cast<int>(server::LaneKind::Handler); ++kind) {
      const auto lane = static_cast<server::LaneKind>(kind);
      EXPECT_TRUE(to_text(lane) != place.lane || phase_meaning(lane, place.phase) != place.phase)
          << name;
    }
  }
}

TEST(PlainTerms, TheCrashFormExplainsEveryFailpointInShortLists) {
  const ShownRun run;
  const Form form = *make_form("crash", run.world(), {});
  std::set<std::string> offered;
  for (const FormField& field : form.fields) {
    EXPECT_LE(field.options.size(), 10U) << field.name;
    if (field.depends_on != "point") continue;
    for (const FormOption& option : field.options) {
      offered.insert(option.value);
      EXPECT_TRUE(option.label.ends_with(text(" ({})", option.value)));
      const auto commands =
          *form_commands(form, {{"point", field.name}, {field.name, option.value}});
      EXPECT_TRUE(commands.front().ends_with(" at " + option.value + " --arm"));
      EXPECT_EQ(*form_commands(form, {{"point", option.value}}), commands);
    }
  }
  for (const std::string& name : server::crash_point_names())
    EXPECT_NE(offered.contains(name), script::has(name, ".")) << name;
  EXPECT_FALSE(form_commands(form, {{"point", "never"}}).has_value());
}

TEST(PlainTerms, AnIdleMemberHasNothingAtRiskAndAWipedOneHasNoLog) {
  ShownRun run;
  run.run("run 1s");
  EXPECT_FALSE(names(run.draw("disk"), "not synced"));
  run.run("crash n1\nwipe n1");
  EXPECT_TRUE(shows(run.draw("cluster"), "|no log|"));
}

}  // namespace
}  // namespace orrery::scene
