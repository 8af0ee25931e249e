// Names the things that a mark has selected or points at by the requests that made them. An edit gives a record
// another revision, an entry another index and a watcher another stream, but it leaves them their lines.
//
//   select:revision:1:4:b    <->    select:revision:1:@5.1:b      the record that line 5's first request wrote
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

#include "script/console/debugger/marks.h"
#include "trace/fact_identity.h"

namespace orrery::scenario {

// Replaces the numbers by names. A thing without a name, such as a page of the backend, keeps its number.
void name_things(script::MarkScreen& screen, trace::LastingFacts& facts, std::size_t position);
// The inverse. It leaves out the things that the run does not have at this position.
void find_things(script::MarkScreen& screen, trace::LastingFacts& facts, std::size_t position);
// Leaves out the things that have no name, because in a run with other steps their numbers mean something else.
void forget_unnamed_things(script::MarkScreen& screen);
// Applies trace::with_line_labels() to each name.
void relabel_things(script::MarkScreen& screen,
                    const std::function<std::string(std::string_view)>& label_for);

}  // namespace orrery::scenario
