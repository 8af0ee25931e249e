// Layouts: where the panels stand for a purpose. Shares are pixels of a window of 1920 by 1080.
#include "gui/qt/dock/debugger_view.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// The words and questions of a lab that is open stand on top, else what is chosen.
QStringList beside_lab(bool reads, const QStringList& others) {
  return reads ? QStringList{u"lab"_s} + others : others + QStringList{u"lab"_s};
}

// Everything of one moment: what may happen, who has which entry, what each keeps, what was promised.
Arrangement start_layout(bool reads) {
  return {
      .root = row_of(
          {column_of({stack_of({u"next-steps"_s}, 365), stack_of({u"inspector"_s}, 529)}, 400),
           column_of({row_of({stack_of({u"raft-logs"_s, u"members"_s, u"partition"_s, u"cluster"_s},
                                       1072),
                              stack_of(beside_lab(reads, {u"checks"_s}), 399)},
                             365),
                      row_of({stack_of({u"revisions"_s, u"disk"_s, u"pages"_s, u"watchers"_s,
                                        u"interval-tree"_s, u"leases"_s, u"auth"_s, u"clients"_s,
                                        u"frames"_s},
                                       1072),
                              stack_of({u"console"_s, u"source"_s}, 399)},
                             420),
                      stack_of({u"landmarks"_s}, 97)},
                     1483)}),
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
                row_of({stack_of({u"console"_s}, 620), stack_of({u"source"_s}, 520),
                        stack_of({u"partition"_s}, 360)},
                       220)},
               1500)}),
      .host = u"raft-logs"_s};
}

Arrangement watch_layout(bool reads) {
  return {.root = row_of(
              {stack_of({u"next-steps"_s}, 340),
               column_of({stack_of({u"cluster"_s}, 540), stack_of({u"timeline"_s}, 150),
                          row_of({stack_of({u"console"_s, u"source"_s}, 400),
                                  stack_of(beside_lab(reads, {u"inspector"_s, u"checks"_s}), 400)},
                                 240)},
                         790),
               column_of(
                   {stack_of({u"watchers"_s}, 320), stack_of({u"revisions"_s, u"key-index"_s}, 280),
                    stack_of({u"interval-tree"_s, u"frames"_s, u"old-watch"_s}, 320)},
                   740)}),
          .host = u"watchers"_s};
}

// Two panels fill the right; below the cluster stand the console and what else one looks at.
struct Pair {
  QStringList upper;
  QStringList lower;
  QStringList others;  // beside the console
};

Arrangement dock_area_of(const Pair& pair, bool reads) {
  return {.root = row_of({stack_of({u"next-steps"_s}, 330),
                          column_of({stack_of({u"cluster"_s}, 480), stack_of({u"timeline"_s}, 150),
                                     row_of({stack_of({u"console"_s, u"source"_s}, 330),
                                             stack_of(beside_lab(reads, pair.others), 330)},
                                            290)},
                                    660),
                          column_of({stack_of(pair.upper, 480), stack_of(pair.lower, 440)}, 880)}),
          .host = pair.upper.front()};
}

// What a member keeps: the log's files above, the store's pages below.
Arrangement storage_layout(bool reads) {
  return dock_area_of({.upper = {u"disk"_s},
                       .lower = {u"pages"_s},
                       .others = {u"inspector"_s, u"checks"_s, u"revisions"_s}},
                      reads);
}

// Who may do what, and for how long: users and leases, the callers below.
Arrangement services_layout(bool reads) {
  return dock_area_of({.upper = {u"auth"_s},
                       .lower = {u"leases"_s, u"clients"_s},
                       .others = {u"inspector"_s, u"checks"_s}},
                      reads);
}

// The members side by side, and what their answers and artefacts say: for an investigation.
Arrangement fuzz_layout() {
  return dock_area_of(
      {.upper = {u"evidence"_s, u"auth"_s, u"clients"_s},
       .lower = {u"members"_s, u"revisions"_s, u"key-index"_s, u"pages"_s, u"watchers"_s},
       .others = {u"checks"_s, u"inspector"_s}},
      false);
}

}  // namespace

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
