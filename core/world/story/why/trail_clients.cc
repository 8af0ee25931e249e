// What clients hear, and what they wait for in vain, came of.
#include <algorithm>

#include "story/disks.h"
#include "story/why/trail.h"
#include "story/why/trail_facts.h"

namespace orrery::story {

std::vector<std::size_t> Trail::of_client(std::size_t position, const sim::ClientTimeout& late) {
  const auto has_call = [&](const sim::World& world) {
    const auto* client = world.clients().find(late.client);
    return client != nullptr && (*client)->open_calls().contains(late.call);
  };
  if (!has_call(at(position - 1))) return {};
  std::vector<std::size_t> out = known({since(position - 1, has_call)});
  const auto* client = at(position - 1).clients().find(late.client);
  const client::Call* call = (*client)->calls().find(late.call);
  if (call == nullptr || call->via == 0) return out;
  const auto here = server::client_address(late.client);
  const auto there = server::member_address(call->via);
  std::size_t lost = silence(there, here, position - 1);
  if (lost == 0) lost = silence(here, there, position - 1);
  append(out, lost != 0 ? known({lost}) : hindrances(position - 1, call->via));
  const auto is_gone = [&](const sim::World& world) {
    return is_request_lost(world, late.client, late.call);
  };
  if (is_gone(at(position - 1))) append(out, known({since(position - 1, is_gone)}));
  return out;
}

// Beside the step that sent it.
std::vector<std::size_t> Trail::of_news_for_client(std::size_t position,
                                                   const server::Payload& payload,
                                                   std::uint32_t client) {
  if (holds_alternative<server::WatchAnswer>(payload)) {
    return known({stopped_reading(position - 1, client)});
  }
  if (!holds_alternative<server::ConnectionReset>(payload)) return {};
  // The question whose answer will never come.
  const auto* was = at(position - 1).clients().find(client);
  const auto* is = at(position).clients().find(client);
  if (was == nullptr || is == nullptr) return {};
  for (const auto& [call, open] : (*was)->open_calls()) {
    if ((*is)->open_calls().contains(call)) continue;
    return known({since(position - 1, [&](const sim::World& world) {
      const auto* then = world.clients().find(client);
      return then != nullptr && (*then)->open_calls().contains(call);
    })});
  }
  return {};
}

// Since when a member refuses such things; 0 = that came of the request alone.
std::size_t Trail::of_refusal(std::size_t position, std::uint32_t member, Errc why) {
  const auto so = [&](const auto& fact) { return since(position, of_member(member, fact)); };
  if (why == Errc::NoSpace || why == Errc::CorruptCluster) {
    const bool is_full = why == Errc::NoSpace;
    return so([=](const server::Running& run) {
      return run.alarms.any(is_full ? rpc::AlarmType::NoSpace : rpc::AlarmType::Corrupt);
    });
  }
  if (why == Errc::Compacted) {
    const server::Running* now = running(at(position), member);
    const std::int64_t revision = now == nullptr ? 0 : now->store.compact_revision();
    return so([=](const server::Running& run) { return run.store.compact_revision() >= revision; });
  }
  const bool is_for_users =
      why == Errc::PermissionDenied || why == Errc::UserEmpty || why == Errc::AuthFailed;
  return is_for_users ? so([](const server::Running& run) { return run.auth.enabled(); }) : 0;
}

// Since when its program reads nothing; 0 = it reads.
std::size_t Trail::stopped_reading(std::size_t position, std::uint32_t client) {
  const auto is_paused = [&](const sim::World& world) {
    const auto* found = world.clients().find(client);
    return found != nullptr && std::ranges::any_of((*found)->watches(), [](const auto& row) {
             return row.second.paused;
           });
  };
  return is_paused(at(position)) ? since(position, is_paused) : 0;
}

// Where a leader's log takes the place of another one's: who had put those entries there, and what kept them from being
// committed.
std::vector<std::size_t> Trail::of_lost_entries(std::size_t position) {
  const StepScene scene(at(position - 1), action(position), at(position));
  const raftpb::Message* append_message = scene.arrived(raftpb::MessageType::App);
  if (append_message == nullptr) return {};
  const auto lost = taken_from(scene, *append_message).thrown_away;
  if (!lost) return {};
  const std::uint32_t member = scene.member;
  const raft::Log& log = scene.was->raft.log();
  const raft::EntryId entry{log.term_or_zero(lost->last), lost->last};
  const std::size_t put = since(position - 1, of_member(member, [&](const server::Running& run) {
                                  return run.raft.log().has(entry);
                                }));
  const std::size_t given_up =
      since(position - 1, of_member(member, [&](const server::Running& run) {
              return run.raft.term() > entry.term || !run.raft.is_leader();
            }));
  std::vector<std::size_t> out = known({put});
  if (given_up > put) append(out, hindrances(given_up - 1, member));
  return out;
}

}  // namespace orrery::story
