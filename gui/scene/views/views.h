// Declares the views. Each is a pure function from a Scene to a Picture, with no state and no widget.
//   in: the source file of each view, view_registry.cc
#pragma once

#include <vector>

#include "gui/scene/base/scene.h"
#include "gui/scene/cluster/cluster_view.h"
#include "gui/scene/debugger/debugger_views.h"
#include "gui/scene/queries/cluster_checks.h"
#include "gui/scene/queries/metric_samples.h"
#include "gui/scene/queries/step_index.h"
#include "gui/scene/views/run_facts.h"

namespace orrery::scene {

// The connections of one member: streams, windows, frames in flight.
Picture draw_frames(const Scene& scene);
// One member's v2 event ring, all long polls, and the counters of v2 and v3.
Picture draw_old_watch(const Scene& scene);
// The members' metrics side by side with differences highlighted, above their charts over time.
Picture draw_metrics(const Scene& scene, const Series& series);
// Calls from invocation to return, and watches, client by client.
Picture draw_clients(const Scene& scene);
// Shows which members have each acknowledged write, what a client that switches members reads, and the evidence for
// each hypothesis. If `lights` is given, the violated invariants are listed above.
Picture draw_evidence(const Scene& scene, const std::vector<CheckStatus>& lights);
// One member's files and WAL records, both cached and durable.
Picture draw_disk(const Scene& scene);
// One member's backend file: the buckets' trees, the pages in file order, and the uncommitted batch.
Picture draw_pages(const Scene& scene);
// One member's requests, log and store, in memory and on disk. The fold "crash" shows what a crash would leave.
Picture draw_storage(const Scene& scene);
// The inputs and replies of the members that are external programs.
Picture draw_programs(const Scene& scene);

// A sequence diagram of the messages around the cursor.
Picture draw_message_sequence(const RunFacts& run, const Scene& scene);

}  // namespace orrery::scene
