#include "sim/client/process.h"

#include <utility>

#include "base/containers/counting.h"
#include "sim/client/context.h"

namespace orrery::client {
namespace {

// gRPC pings only a connection that has an open stream. Each call that awaits its answer is one.
server::EndpointSet members_in_use(const ClientState& client, const Process& process) {
  server::EndpointSet out;
  if (!process.conn.pings) return out;
  if (process.keep_alive && process.keep_alive->phase == StreamPhase::Open)
    out.add(process.keep_alive->via);
  for (const std::uint64_t number : process.calls) {
    const Call& call = *client.calls.find(number);
    if (call.phase == UnaryCall::Phase::AwaitAnswer) out.add(call.via);
  }
  for (const std::uint64_t number : process.watches) {
    const Watch& watch = *client.watches.find(number);
    if (watch.phase == StreamPhase::Open) out.add(watch.via);
  }
  return out;
}

bool is_in_use(const ClientState& client, const Process& process) {
  const bool runs_program = process.program != 0 && !client.programs.find(process.program)->over;
  return runs_program || !process.calls.empty() || !process.watches.empty();
}

}  // namespace

ClientConn conn_for(const ClientContext& context, std::uint32_t via,
                    const std::vector<std::uint32_t>& endpoints) {
  const bool has_choice = endpoints.size() > 1;
  ClientConn conn{.endpoints = endpoints, .avoids_silent_members = has_choice, .pings = has_choice};
  if (conn.endpoints.empty() && via != 0) conn.endpoints = {via};
  if (conn.endpoints.empty()) conn.endpoints = counting(context.client.members, 1U);
  return conn;
}

std::uint64_t start_process(ClientContext& context, ClientConn conn, std::uint64_t program) {
  dial(context, conn);
  context.client.hashes_all = context.hashes_all();
  const std::uint64_t number = context.client.next_process++;
  context.client.processes.put(number, {.conn = std::move(conn), .program = program});
  return number;
}

std::uint32_t next_turn(ClientContext& context, const ClientConn& conn) {
  const std::vector<std::uint32_t>& all = conn.endpoints;
  return all.size() == 1 ? all.front() : all[context.client.turns++ % all.size()];
}

void settle_processes(ClientContext& context) {
  ClientState& client = context.client;
  for (const std::uint64_t number : std::exchange(context.touched, {})) {
    Process* process = client.processes.edit(number);
    if (process == nullptr) continue;
    std::erase_if(process->watches, [&](std::uint64_t no) {
      return client.watches.find(no)->state == Watch::State::Canceled;
    });
    const TimerId timer{TimerId::Kind::Ping, number};
    if (is_in_use(client, *process)) {
      context.set_timer(timer,
                        schedule_pings(context, process->conn, members_in_use(client, *process)));
    } else {
      client.processes.erase(number);
      context.set_timer(timer, std::nullopt);
    }
  }
}

}  // namespace orrery::client
