// Formats request traces, permission checks and events as text, for the commands `trace`, `can` and `events`.
#pragma once

#include <cstddef>
#include <string>

#include "trace/event_index.h"
#include "trace/request_trace.h"

namespace orrery::script {

// The cause, the waterfall, and the permission check and transaction if the request has them.
std::string show_trace(const trace::TracedRequest& request, const trace::RequestTrace& trace,
                       std::size_t position, const sim::World& world);
// The user's roles and merged ranges, each lookup, and each member's auth revision.
std::string show_permissions(const trace::PermissionCheck& check);
// One line, without its line break.
std::string show_event(const trace::EventIndex& index, const trace::TraceEvent& event,
                       std::size_t position, const sim::World& world);

}  // namespace orrery::script
