// The predefined layouts of the Debugger workspace. Shares are relative sizes, roughly in pixels.
#include <algorithm>

#include "gui/qt/dock/debugger_view.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// While a lab is open, its panel is in front.
QStringList beside_lab(bool reads, const QStringList& others) {
  return reads ? QStringList{u"lab"_s} + others : others + QStringList{u"lab"_s};
}

// The four main views at once, with the debugger's lists at the left and two strips below.
Arrangement start_layout(bool reads) {
  std::vector<Area> columns{
      column_of({stack_of({u"cluster-overview"_s}, 250), stack_of({u"breakpoints"_s}, 118),
                 stack_of({u"pinned"_s}, 118), stack_of({u"next-steps"_s}, 164)},
                252),
      column_of({row_of({stack_of({u"raft-logs"_s, u"server-log"_s}), stack_of({u"revisions"_s})}),
                 row_of({stack_of({u"watchers"_s}), stack_of({u"interval-tree"_s})})},
                1164)};
  if (reads) columns.push_back(stack_of({u"lab"_s}, 420));
  return {.root = column_of({row_of(std::move(columns), 1'000), stack_of({u"landmarks"_s}),
                             stack_of({u"console"_s})}),
          .host = u"revisions"_s};
}

Arrangement raft_layout(bool reads) {
  return {
      .root = row_of(
          {stack_of({u"next-steps"_s}, 380),
           column_of(
               {row_of({stack_of({u"cluster"_s}, 800),
                        column_of({stack_of({u"raft-logs"_s}, 360),
                                   stack_of(beside_lab(reads, {u"inspector"_s, u"checks"_s}), 260)},
                                  720)},
                       600),
                stack_of({u"timeline"_s}, 150),
                row_of({stack_of({u"console"_s}, 1140), stack_of({u"partition"_s}, 360)}, 220)},
               1500)}),
      .host = u"raft-logs"_s};
}

Arrangement watch_layout(bool reads) {
  return {.root = row_of(
              {stack_of({u"next-steps"_s}, 340),
               column_of({stack_of({u"cluster"_s}, 540), stack_of({u"timeline"_s}, 150),
                          row_of({stack_of({u"console"_s}, 400),
                                  stack_of(beside_lab(reads, {u"inspector"_s, u"checks"_s}), 400)},
                                 240)},
                         790),
               column_of(
                   {stack_of({u"watchers"_s}, 320), stack_of({u"revisions"_s, u"key-index"_s}, 280),
                    stack_of({u"interval-tree"_s, u"frames"_s, u"old-watch"_s}, 320)},
                   740)}),
          .host = u"watchers"_s};
}

// Two stacks fill the right side; the console and a third stack are below the cluster.
struct Pair {
  QStringList upper;
  QStringList lower;
  QStringList others;  // beside the console
};

Arrangement dock_area_of(const Pair& pair, bool reads) {
  return {.root = row_of({stack_of({u"next-steps"_s}, 330),
                          column_of({stack_of({u"cluster"_s}, 480), stack_of({u"timeline"_s}, 150),
                                     row_of({stack_of({u"console"_s}, 330),
                                             stack_of(beside_lab(reads, pair.others), 330)},
                                            290)},
                                    660),
                          column_of({stack_of(pair.upper, 480), stack_of(pair.lower, 440)}, 880)}),
          .host = pair.upper.front()};
}

// A member's WAL files above, its bbolt pages below.
Arrangement storage_layout(bool reads) {
  return dock_area_of({.upper = {u"disk"_s},
                       .lower = {u"pages"_s},
                       .others = {u"inspector"_s, u"checks"_s, u"revisions"_s}},
                      reads);
}

// Users and roles above, leases and clients below.
Arrangement services_layout(bool reads) {
  return dock_area_of({.upper = {u"auth"_s},
                       .lower = {u"leases"_s, u"clients"_s},
                       .others = {u"inspector"_s, u"checks"_s}},
                      reads);
}

// The members side by side with the evidence, for diagnosing a violation.
Arrangement fuzz_layout() {
  return dock_area_of(
      {.upper = {u"evidence"_s, u"auth"_s, u"clients"_s},
       .lower = {u"members"_s, u"revisions"_s, u"key-index"_s, u"pages"_s, u"watchers"_s},
       .others = {u"checks"_s, u"inspector"_s}},
      false);
}

}  // namespace

bool is_retired_default(const DockLayout& layout) {
  const QStringList first_tabs{u"next-steps"_s, u"inspector"_s, u"raft-logs"_s, u"checks"_s,
                               u"revisions"_s,  u"console"_s,   u"landmarks"_s};
  return layout.windows.empty() && std::ranges::equal(stacks_in(layout.root), first_tabs,
                                                      [](const Area* stack, const QString& name) {
                                                        return stack->panels.contains(name);
                                                      });
}

Arrangement source_arrangement() {
  Area left = column_of(
      {stack_of({u"step-functions"_s}, 205), stack_of({u"safety-rules"_s, u"breakpoints"_s}, 470)},
      275);
  return {.root = column_of({row_of({std::move(left), stack_of({u"source"_s}, 805),
                                     stack_of({u"counterexample"_s}, 330)},
                                    1'000),
                             stack_of({u"landmarks"_s}), stack_of({u"console"_s})}),
          .host = u"counterexample"_s};
}

Arrangement arrangement_for(Layout layout, bool reads) {
  switch (layout) {
    case Layout::Start: return start_layout(reads);
    case Layout::Raft: return raft_layout(reads);
    case Layout::Watch: return watch_layout(reads);
    case Layout::Storage: return storage_layout(reads);
    case Layout::Services: return services_layout(reads);
    case Layout::Fuzz: return fuzz_layout();
  }
  return start_layout(reads);
}

}  // namespace orrery::gui
