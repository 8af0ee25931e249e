// Checks, on random steps of the labs, that the Source layout opens on the function that did the work.
//
// The expected function is derived from the action and from the worlds before and after it, never from the trace: a
// message has its handler, a lane's phase has the function of the same name, and a change of role or of a leader's
// commit index has the one function that makes it.
#include <algorithm>
#include <iostream>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/overloaded.h"
#include "base/seeded_random.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/lab_catalog.h"
#include "gui/scene/source/source_workspace.h"
#include "session/script_player.h"
#include "source_dir.h"

namespace orrery::scene {
namespace {

using raftpb::MessageType;

// Each function below returns the acceptable names, separated by blanks.

std::string expected_for_raft(const raftpb::Message& message, const raft::Raft& was) {
  if (message.term != Term(0) && message.term < was.term()) return "on_lower_term";
  const bool leads = was.is_leader();
  const bool campaigns = !leads && was.role() != raft::RoleName::Follower;
  const std::map<MessageType, std::string> handlers{
      {MessageType::App, "on_append reject_append"},
      {MessageType::AppResp, message.reject ? "on_append_rejected" : "on_append_accepted"},
      {MessageType::Heartbeat, "on_heartbeat"},
      {MessageType::HeartbeatResp, "on_heartbeat_answer"},
      {MessageType::Vote, "on_vote_request"},
      {MessageType::PreVote, "on_vote_request"},
      {MessageType::VoteResp, campaigns ? "on_vote_answer" : "step"},
      {MessageType::PreVoteResp, campaigns ? "on_pre_vote_answer" : "step"},
      {MessageType::Prop, leads ? "propose" : "on_propose"},
      {MessageType::ReadIndex, leads ? "on_read_index" : "pass_on_read_index"},
      {MessageType::ReadIndexResp, "on_read_index_answer"},
      {MessageType::TimeoutNow, "on_timeout_now"}};
  return handlers.contains(message.type) ? handlers.at(message.type) : "";
}

std::string expected_for_delivery(const sim::World& before, const sim::MessageId& id) {
  if (id.to.kind == server::Address::Kind::Client)
    return "on_call_answer on_command_result on_program_result on_watch_login on_response "
           "on_renewal "
           "on_keep_alive_response receive_watch_answer receive_response on_data_frame "
           "on_poll_answer on_connection_reset";
  if (!before.member(id.to.no).up()) return "World::act";
  const server::Payload& payload = before.network().find(id)->payload;
  if (const auto* message = get_if<raftpb::Message>(&payload)) {
    return expected_for_raft(*message, before.member(id.to.no).running().raft);
  }
  if (holds_alternative<server::CallRequest>(payload)) return "on_call";
  if (holds_alternative<server::CallAnswer>(payload)) return "receive_peer_answer";
  if (holds_alternative<server::WatchCall>(payload)) return "on_watch_call";
  if (holds_alternative<server::WindowUpdate>(payload)) return "receive_credit";
  if (holds_alternative<server::ConnectionReset>(payload)) return "receive_loss";
  return holds_alternative<server::ConnectionMade>(payload) ? "receive_connection" : "";
}

std::string expected_for_lane(const server::Member& member, const server::LaneId& lane) {
  using server::LaneKind;
  if (lane.kind == LaneKind::Node) {
    return member.running().raft.is_leader() ? "tick_leader" : "tick_election";
  }
  std::string phase = server::position_of(member, lane);
  if (phase.find(": ") != std::string::npos) return "run_frame";
  if (lane.kind == LaneKind::Apply && phase == "begin") {
    const server::ApplyLane& apply = member.running().apply;
    const raftpb::Entry& entry = apply.jobs.front()->entries[apply.next_entry];
    if (entry.type != raftpb::EntryType::Normal) return "apply_conf_change";
  }
  // The phases that hand their work to the store, or whose function has another name.
  const std::map<std::string, std::string> others{
      {"change",
       "Store::step_put Store::step_delete Store::step_range apply_service revoke_next "
       "schedule_compaction"},
      {"send-watch", "WatchStore::notify_one"},
      {"event", "accept_batch"},
      {"control", "take_control"},
      {"response", "send_response"},
      {"request", "WatchStore::watch WatchStore::cancel"},
      {"frame", "transport_loop"},
      {"end", "publish_and_unlock"},
      {"send", "WatchStore::send_one"},
      {"idle", "commit_loop"},
      {"expire", "token_loop"},
      {"purge", "purge_loop"}};
  if (others.contains(phase)) return others.at(phase);
  const std::map<LaneKind, std::string> main_functions{
      {LaneKind::Raft, "raft_loop"},
      {LaneKind::Apply, "apply_loop"},
      {LaneKind::Compact, "compact_loop Store::compact_batch"},
      {LaneKind::Read, "read_loop"},
      {LaneKind::SyncWatchers, "sync_watchers_loop"},
      {LaneKind::Lease, "lease_expiry_loop"},
      {LaneKind::Snapshot, "snapshot_loop"},
      {LaneKind::SnapReceive, "snapshot_receive_loop"},
      {LaneKind::Versions, "versions_loop"},
      {LaneKind::Corruption, "corruption_loop"},
      {LaneKind::Handler, "write_call read_call renew_call login_call auth_call cluster_call"}};
  if (main_functions.contains(lane.kind)) return main_functions.at(lane.kind);
  std::ranges::replace(phase, '-', '_');
  return phase;
}

std::string expected_for_effect(const sim::World& before, const sim::World& after) {
  for (std::uint32_t no = 1; no <= before.member_count(); ++no) {
    if (!before.member(no).up() || !after.member(no).up()) continue;
    const raft::Raft& was = before.member(no).running().raft;
    const raft::Raft& is = after.member(no).running().raft;
    if (is.is_leader() && !was.is_leader()) return "become_leader";
    if (is.role() != was.role() && is.role() != raft::RoleName::Follower)
      return is.role() == raft::RoleName::Candidate ? "campaign" : "pre_campaign";
    if (is.is_leader() && is.log().committed() > was.log().committed()) return "maybe_commit";
  }
  return {};
}

std::string expected_functions(const sim::World& before, const sim::Action& action,
                               const sim::World& after) {
  if (std::string effect = expected_for_effect(before, after); !effect.empty()) return effect;
  return visit(
      Overloaded{
          [&](const sim::Deliver& one) { return expected_for_delivery(before, one.message); },
          [&](const sim::RunLane& one) {
            return expected_for_lane(before.member(one.member), one.lane);
          },
          [](const sim::Submit&) {
            return std::string(
                "begin_command begin_watch begin_program begin_poll cancel_by_name "
                "pause_by_name ask_for_progress");
          },
          [](const sim::ClientTimeout&) {
            return std::string("on_deadline on_command_result on_program_result");
          },
          [](const sim::ClientWake&) {
            return std::string("Client::wake on_timer on_keep_alive_timer on_ping_timeout");
          },
          [](const sim::Restart&) { return std::string("restart"); },
          [](const auto&) { return std::string("World::act"); }},
      action);
}

// Every cluster that the lab's script runs.
std::vector<script::Interpreter> runs_of_lab(const std::string& scenario) {
  std::vector<script::Interpreter> runs;
  auto play = course::ScriptPlayer::open(scenario);
  EXPECT_TRUE(play) << play.error().detail;
  if (!play) return runs;
  play->session().grant(course::Capabilities::of_user());
  sim::Timeline last;
  for (std::uint64_t number = 0; !play->done();) {
    const course::LabScene scene = play->next();
    EXPECT_FALSE(scene.outcome.error) << scene.outcome.error->detail;
    const script::Interpreter& now = play->session().interpreter();
    if (std::exchange(number, now.timelines()) != now.timelines()) runs.emplace_back(last);
    last = now.timeline();
  }
  runs.emplace_back(last);
  std::erase_if(runs,
                [](const script::Interpreter& one) { return one.timeline().position() == 0; });
  return runs;
}

// The function that the workspace marks as shown.
std::string opened_function(const script::Interpreter& run, const sim::World& before) {
  const Picture picture =
      SourceWorkspace().draw("step-functions", run, 0,
                             {.now = run.world(), .before = before, .viewport_size = {260, 600}});
  for (const Item& item : picture.items) {
    if (item.name.ends_with("; shown")) return item.name.substr(0, item.name.find(' '));
  }
  return "nothing";
}

TEST(SourceFocus, OpensOnTheFunctionThatDidTheWorkInAtLeast90PercentOfSampledLabSteps) {
  constexpr std::uint64_t kSamples = 200;
  std::vector<std::vector<script::Interpreter>> labs;
  for (const auto& one : course::labs_in(std::string(ORRERY_SOURCE_DIR) + "/labs")) {
    if (auto runs = runs_of_lab(one.scenario()); !runs.empty()) labs.push_back(std::move(runs));
  }
  ASSERT_GE(labs.size(), 15U);
  std::uint64_t right = 0;
  std::set<std::string> functions;
  for (std::uint64_t sample = 0; sample < kSamples; ++sample) {
    const auto pick = [&](std::uint64_t what, std::size_t bound) {
      return static_cast<std::size_t>(below(draw(1, Purpose::TestData, what, sample), bound));
    };
    const std::vector<script::Interpreter>& runs = labs[pick(0, labs.size())];
    script::Interpreter run = runs[pick(1, runs.size())];
    const std::size_t step = 1 + pick(2, run.timeline().position());
    ASSERT_TRUE(run.go_to(step));
    const sim::World before = run.world_at(step - 1);
    const sim::Action& action = run.timeline().action_before(step);
    const std::string expected = expected_functions(before, action, run.world());
    const std::string opened = opened_function(run, before);
    functions.insert(opened);
    if (std::ranges::count(split_fields(expected), opened) > 0) {
      ++right;
    } else {
      std::cout << text("{}: opens {}, expected {}\n", sim::to_text(action), opened, expected);
    }
  }
  std::cout << text("{} of {} steps from {} labs, in {} different functions\n", right, kSamples,
                    labs.size(), functions.size());
  EXPECT_GE(right, kSamples * 9 / 10);
}

}  // namespace
}  // namespace orrery::scene
