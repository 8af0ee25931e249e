// Builds and edits the clients' commands for the remedies of remedy_table.cc. A saved run stores a command as its
// line, so each function here keeps the line and the request in agreement.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/world.h"

namespace orrery::explain {

// -- what a command asks for. Each is null or nothing for a command of another kind.

const rpc::RangeRequest* range_request_of(const client::ClientCommand* command);
std::optional<std::int64_t> ttl_of(const client::ClientCommand* command);
// The prefix that a grant of a single key may have meant: "/app/" for "/app/" and for "/app/*".
std::optional<Bytes> prefix_meant_by(const client::ClientCommand* command);
// Whether it adds a voter that has never started.
bool adds_absent_voter(const client::ClientCommand* command, const sim::World& world);

// -- edits, for RemedyRow::edit

bool make_linearizable(client::ClientCommand& command, std::int64_t value);
bool make_serializable(client::ClientCommand& command, std::int64_t value);
bool set_lease_ttl(client::ClientCommand& command, std::int64_t value);
bool require_leader(client::ClientCommand& command, std::int64_t value);
bool ask_for_progress(client::ClientCommand& command, std::int64_t value);
bool ask_for_previous_values(client::ClientCommand& command, std::int64_t value);
bool grant_prefix(client::ClientCommand& command, std::int64_t value);
bool add_as_learner(client::ClientCommand& command, std::int64_t value);

// -- actions, for RemedyRow::commands

using RemedyCommands = std::vector<client::BeginCall>;

// from: etcd's maintenance guide, "Space quota"
RemedyCommands reclaim_space(const sim::World& world, const client::BeginCall& request);
RemedyCommands remove_dead_members(const sim::World& world, const client::BeginCall& request);
// Gives the first role of the request's user the keys that the request names.
RemedyCommands grant_permission(const sim::World& world, const client::BeginCall& request);
RemedyCommands promote_learner(const sim::World& world, const client::BeginCall& request);
RemedyCommands remove_learner(const sim::World& world, const client::BeginCall& request);
RemedyCommands send_again(const sim::World& world, const client::BeginCall& request);
RemedyCommands send_to_leader(const sim::World& world, const client::BeginCall& request);

}  // namespace orrery::explain
