// Tests the panels of the Requests layout: what they say about a request, that they link to the other views, and that
// what a step touched stays visible in panels and data of any size.
#include "gui/scene/requests/request_views.h"

#include <algorithm>
#include <array>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "gui/scene/base/canvas.h"
#include "gui/scene/views/views.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::scene {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

using DrawPanel = Picture (*)(RequestFacts&, const Scene&);
constexpr std::array kRequestPanels{draw_events, draw_request_trace, draw_auth, draw_transaction,
                                    draw_leases};

constexpr const char* kUsers =
    "user add root:pw\nrole add root\nuser grant-role root root\nuser add alice:pw\nrole add app\n"
    "role grant-permission app readwrite a c\nrole grant-permission app read c e\n"
    "user grant-role alice app\nauth enable\nsettle";

class RequestPanels : public testing::Test {
 protected:
  // The panels compare the world with the one before these lines.
  void act(std::string_view lines) {
    before_ = run_.interpreter.world();
    run_.run(lines);
  }

  Scene scene(Size viewport_size = {820, 320}) const {
    return {.now = run_.interpreter.world(),
            .before = before_,
            .selected = selected_,
            .viewport_size = viewport_size,
            .visible = Rect(Point(), viewport_size),
            .view = view_};
  }

  Picture draw(DrawPanel panel, Size viewport_size = {820, 320}) {
    facts_.follow(run_.interpreter.timeline());
    return panel(facts_, scene(viewport_size));
  }

  std::string panel_text(DrawPanel panel, Size viewport_size = {820, 320}) {
    const Picture picture = draw(panel, viewport_size);
    return picture.subtitle + "\n" + picture.text_twin();
  }

  Item item_with(const Picture& picture, std::string_view text) {
    for (const Item& item : picture.items) {
      if (item.name.find(text) != std::string::npos) return item;
    }
    ADD_FAILURE() << "no item says " << text << " in\n" << picture.text_twin();
    return {};
  }

  void expect_every_panel_fits() {
    for (const DrawPanel panel : kRequestPanels) {
      for (const Size viewport_size :
           {Size(60, 30), kSmallestPanel, Size(410, 160), Size(580, 290), Size(1400, 700)}) {
        const Picture picture = draw(panel, viewport_size);
        const Rect bounds = Rect(Point(), viewport_size).adjusted(-0.5, -0.5, 0.5, 0.5);
        for (const Shape& shape : picture.shapes) {
          EXPECT_TRUE(bounds.contains(shape.at.top_left()) &&
                      bounds.contains(shape.at.bottom_right()))
              << picture.subtitle << " in " << viewport_size.width() << ": " << shape.text << " at "
              << shape.at.x() << "," << shape.at.y();
        }
      }
    }
  }

  script::TestConsole run_ = script::elected();
  sim::World before_ = run_.interpreter.world();
  RequestFacts facts_;
  Ref selected_;
  ViewState view_;
};

TEST_F(RequestPanels, AnEmptyPanelShowsAHintOrTheReasonItIsEmpty) {
  for (const DrawPanel panel : kRequestPanels) EXPECT_THAT(panel_text(panel), HasSubstr("Request"));
  expect_every_panel_fits();
  act("crash n1\ncrash n2\ncrash n3");
  EXPECT_THAT(panel_text(draw_auth), HasSubstr("n1 is down"));
  EXPECT_THAT(panel_text(draw_leases), HasSubstr("No member is running"));
  expect_every_panel_fits();
}

TEST_F(RequestPanels, EachPanelShowsProgressWhileStepsAreStillBeingIndexed) {
  facts_.follow(run_.interpreter.timeline(), 10);
  for (const DrawPanel panel : kRequestPanels) {
    EXPECT_THAT(panel(facts_, scene()).text_twin(), HasSubstr("Step 10 of"));
  }
}

TEST_F(RequestPanels, TheEventsPanelListsCallsWatchesAndFaultsWithTheirResults) {
  act("put hello world1\nwatch hello --name=w1\ncrash n2\nget hello --rev=9\nput hello world2 &");
  const std::string events = panel_text(draw_events);
  EXPECT_THAT(events, HasSubstr("r1 by c1: put hello world1; revision 2 after"));
  EXPECT_THAT(events, ContainsRegex("watch hello.*; synced"));
  EXPECT_THAT(events, HasSubstr("fault: crash n2"));
  EXPECT_THAT(events, HasSubstr("future revision"));
  EXPECT_THAT(events, ContainsRegex("put hello world2; waiting[^\n]*touched"));
  EXPECT_THAT(events, Not(HasSubstr("MsgHeartbeat")));
}

TEST_F(RequestPanels, NoPanelShowsAPasswordOrItsHash) {
  act(kUsers);
  act("user add bob:hunter2 --user=root:pw");
  const Picture events = draw(draw_events);
  for (const Item& item : events.items) {
    if (item.name != "Show the fields") continue;
    apply_view_action(view_, item.view_action);
    for (const DrawPanel panel : kRequestPanels) {
      EXPECT_THAT(panel_text(panel, {1400, 700}), Not(ContainsRegex("hunter2|2a.04|JDJh")));
    }
  }
}

TEST_F(RequestPanels, AnEventCanBeFilteredExpandedAndFollowedToItsStep) {
  act("put hello world1");
  view_.filter = "key";
  EXPECT_THAT(panel_text(draw_events), HasSubstr("The filter is incomplete"));
  view_.filter = "message r1 MsgApp";
  const Item row = item_with(draw(draw_events), "MsgApp");
  apply_view_action(view_, row.view_action);
  EXPECT_THAT(panel_text(draw_events), HasSubstr("term: 2"));
  expect_every_panel_fits();
  act(item_with(draw(draw_events), "Go to step").command);
  view_ = {};
  EXPECT_THAT(panel_text(draw_events),
              ContainsRegex("Step [0-9]+: message from[^\n]*MsgApp[^\n]*touched"));
}

TEST_F(RequestPanels, ARequestLinksToItsEntryAndRevisionAndBack) {
  act("watch a --via=n1\nput a 1\nput b 2\nsettle");
  selected_ = item_with(draw(draw_events), "put a 1").ref;
  EXPECT_THAT(panel_text(draw_request_trace), HasSubstr("put a 1: revision 2"));
  EXPECT_THAT(item_with(draw_raft_logs(scene()), "put a = 1").name, HasSubstr(kRelatedSuffix));
  EXPECT_THAT(item_with(draw_revisions(scene()), "a at revision 2").name,
              HasSubstr(kRelatedSuffix));
  const Item watcher = item_with(draw_watchers(scene()), "watches");
  EXPECT_THAT(watcher.name, HasSubstr(kRelatedSuffix));

  for (const Ref& ref : {item_with(draw_raft_logs(scene()), "put a = 1").ref,
                         item_with(draw_revisions(scene()), "a at revision 2").ref}) {
    selected_ = ref;
    EXPECT_THAT(panel_text(draw_request_trace), HasSubstr("put a 1: revision 2"));
  }
  selected_ = watcher.ref;
  EXPECT_THAT(panel_text(draw_request_trace), HasSubstr("watch a"));
  selected_ = item_with(draw(draw_request_trace), "Show the latest").ref;
  EXPECT_THAT(panel_text(draw_request_trace), HasSubstr("put b 2: revision 3"));
}

TEST_F(RequestPanels, ATraceBarJumpsToItsStepAndALinkJumpsBackToTheResponse) {
  act("put a 1");
  const std::uint64_t end = run_.interpreter.world().steps();
  act(item_with(draw(draw_request_trace), "Go to step").command);
  EXPECT_LT(run_.interpreter.world().steps(), end);
  EXPECT_THAT(panel_text(draw_request_trace), HasSubstr("put a 1: waiting"));
  act(item_with(draw(draw_request_trace), "has its answer").command);
  EXPECT_EQ(run_.interpreter.world().steps(), end);
}

TEST_F(RequestPanels, EveryStepOfARequestFitsEveryPanel) {
  act(kUsers);
  act(R"(txn --user=alice:pw --background if mod("a") = "0" then put a 1; put d 2 else get a)");
  for (int step = 0; step < 130; ++step) {
    act("step phase");
    expect_every_panel_fits();
  }
  EXPECT_THAT(panel_text(draw_transaction), HasSubstr("rejected before it ran"));
  EXPECT_THAT(panel_text(draw_transaction), HasSubstr("then put d 2: denied"));
}

TEST_F(RequestPanels, TheAuthPanelShowsRolesMergedRangesAndTheCheckThatDeniedARequest) {
  act(kUsers);
  std::string auth = panel_text(draw_auth);
  EXPECT_THAT(auth, HasSubstr("role app: read [c, e), which excludes e"));
  EXPECT_THAT(auth, HasSubstr("alice may read [a, e)"));
  EXPECT_THAT(auth, HasSubstr("alice may write [a, c)"));
  EXPECT_THAT(auth, Not(HasSubstr("diverged")));
  act("role revoke-permission app a c --user=root:pw\nput a 1 --user=alice:pw");
  auth = panel_text(draw_auth);
  EXPECT_THAT(auth, HasSubstr("May alice write a? No: "));
  EXPECT_THAT(auth, HasSubstr("role app: revoked at step"));
  EXPECT_THAT(auth, ContainsRegex("auth revision: 10 on n1, n2, n3; 10 in request"));
}

TEST_F(RequestPanels, TheAuthPanelChecksAnyUsersAccessToAKeyWithoutARequest) {
  act(kUsers);
  view_.lookup = "d";
  EXPECT_THAT(panel_text(draw_auth), HasSubstr("May alice access d? read: yes write: no"));
  apply_view_action(view_, item_with(draw(draw_auth), "Show user root").view_action);
  EXPECT_THAT(panel_text(draw_auth), HasSubstr("May root access d? read: yes write: yes"));
  EXPECT_THAT(panel_text(draw_auth), HasSubstr("root may write every key"));
  view_.filter = "app";
  EXPECT_THAT(panel_text(draw_auth), HasSubstr("role app: read, write [a, c)"));
  view_.filter = "nobody";
  EXPECT_THAT(panel_text(draw_auth), HasSubstr("No user or role matches"));
}

TEST_F(RequestPanels, TheRoleAndRangeThatGrantedAccessAreVisibleAmongManyRoles) {
  act(kUsers);
  for (int role = 10; role < 30; ++role) {
    act(
        text("role add r{0} --user=root:pw\nuser grant-role alice r{0} --user=root:pw\n"
             "repeat 5 role grant-permission r{0} write /t/{0}/%/ --prefix --user=root:pw",
             role));
  }
  act("put /t/23/4/x 1 --user=alice:pw");
  for (const Size viewport_size : {Size(410, 160), Size(820, 320)}) {
    EXPECT_THAT(panel_text(draw_auth, viewport_size), HasSubstr("role r23: write /t/23/4/*"));
    EXPECT_THAT(panel_text(draw_auth, viewport_size), HasSubstr("Lookup to write /t/23/4/x"));
  }
  EXPECT_THAT(panel_text(draw_auth),
              ContainsRegex("Shown: [0-9]+ of 21 roles, [0-9]+ of 102 ranges"));
  expect_every_panel_fits();

  act("role grant-permission r27 read /t/27/3/x --user=root:pw");
  EXPECT_THAT(panel_text(draw_auth), HasSubstr("role r27: read /t/27/3/x"));
  act("role add unused --user=root:pw\nrole grant-permission unused read /t/20 --user=root:pw");
  EXPECT_THAT(panel_text(draw_auth), HasSubstr("role unused: read (role not granted) /t/20"));
}

TEST_F(RequestPanels, ATransactionShowsEachCompareWithItsValueAndTheBranchTaken) {
  act("put a 1");
  act(R"(txn if value("a") = "1" and version("a") = "5" then put b yes else put b no)");
  act("get b");
  const std::string txn = panel_text(draw_transaction);
  EXPECT_THAT(txn, HasSubstr("took the else branch; revision 3"));
  EXPECT_THAT(txn, ContainsRegex("version[^\n]*: is 1: false"));
  EXPECT_THAT(panel_text(draw_transaction, kSmallestPanel), HasSubstr("is 1: false"));
}

TEST_F(RequestPanels, LeasesShowTheirTimeKeysRenewalsAndEnd) {
  act("lease grant 5\nput a 1 --lease=L1\nput b 1 --lease=L1\nrun 2s");
  EXPECT_THAT(panel_text(draw_leases), HasSubstr("c1: 3.0 of 5 s; a, b; never renewed"));
  EXPECT_THAT(panel_text(draw_leases), HasSubstr("only the leader, n3, expires them"));
  selected_ = item_with(draw(draw_leases), "Lease L1").ref;
  EXPECT_THAT(item_with(draw_revisions(scene()), "Key b").name, HasSubstr(kRelatedSuffix));
  act("lease keep-alive --once L1\nrun 1s");
  EXPECT_THAT(panel_text(draw_leases), HasSubstr("renewed 1.0 s ago"));
  act("crash n3");
  EXPECT_THAT(panel_text(draw_leases), HasSubstr("none can expire without a leader"));
  act("settle election");
  EXPECT_THAT(panel_text(draw_leases), HasSubstr("new leader restarted the TTL"));
  act(item_with(draw(draw_leases), "Run until L1 is due").command);
  EXPECT_THAT(panel_text(draw_leases),
              ContainsRegex("expired; 2 keys deleted at revision 4[^\n]*touched"));
  expect_every_panel_fits();
}

TEST_F(RequestPanels, AStaleReadIsMarkedAndTheWriteThatItMissedIsNot) {
  act("cluster 3 --as v3.4 --bug readindex_before_term_commit --seed 2\n"
      "until leader != none within 5s\nsettle\nput x old\nsettle\npartition n3\n"
      "put x new --endpoints=n1\ncrash n1\nheal\nhold n2->n3 MsgApp\ncampaign n2 --alone\n"
      "until leader == n2 within 5s");
  act("get x --endpoints=n2");
  const Picture clients = draw_clients(scene());
  EXPECT_THAT(item_with(clients, "get x").name, HasSubstr("x=old, rev 2; not linearizable"));
  EXPECT_THAT(item_with(clients, "put x new").name, HasSubstr("took effect at"));
}

TEST_F(RequestPanels, ALeaseThatIsDueAlreadyHasNoLinkToRunUntilThen) {
  act("lease grant 5\nsettle\nhold n3 lease\nrun 6s");
  EXPECT_THAT(panel_text(draw_leases), HasSubstr("0 of 5 s"));
  EXPECT_THAT(panel_text(draw_leases), Not(HasSubstr("Run until")));
}

TEST_F(RequestPanels, TheLeaseThatAStepTouchedIsVisibleAmongMany) {
  act("repeat 60 lease grant 100\nsettle");
  act("put k v --lease=L41");
  EXPECT_THAT(panel_text(draw_leases, kSmallestPanel), ContainsRegex("Lease L41 [^\n]*touched"));
  view_.filter = "L17";
  EXPECT_THAT(panel_text(draw_leases), Not(HasSubstr("Lease L41")));
  EXPECT_THAT(panel_text(draw_leases), HasSubstr("Lease L17"));
}

}  // namespace
}  // namespace orrery::scene
