// Resolves positions, branches and marks of the interpreter's timeline, and supplies names for tab completion.
#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/console/show/describe.h"
#include "script/console/show/world_terms.h"
#include "script/language/text/duration.h"

namespace orrery::script {

Result<void> Interpreter::go_to(std::size_t position) {
  const auto gone = timeline_.jump(position);
  if (!gone) return gone;
  relight();
  const std::size_t length = timeline_.branches()[timeline_.branch()].length();
  note(text("step {} of {}, the clock shows {}", position, length, clock_text(world().now())));
  return {};
}

Result<void> Interpreter::switch_to(const std::string& branch) {
  const auto switched = timeline_.switch_to(branch);
  if (!switched) return switched;
  relight();
  note(text("branch {}, step {}", branch, timeline_.position()));
  return {};
}

Result<void> Interpreter::start_branch(const std::string& name) {
  const auto begun = timeline_.start_branch(name);
  if (!begun) return begun;
  note(text("a new branch: {}", timeline_.branches()[timeline_.branch()].name));
  return {};
}

void Interpreter::mark(const std::string& name) {
  marks_.put(name, {timeline_.branches()[timeline_.branch()].name, timeline_.position()});
  note(text("{} is step {}", name, timeline_.position()));
}

std::vector<TimelineMark> Interpreter::marks() const {
  std::vector<TimelineMark> out;
  out.reserve(marks_.size());
  for (const auto& [name, place] : marks_) out.push_back({name, place.first, place.second});
  return out;
}

Result<void> Interpreter::go_to_mark(const std::string& name) {
  const auto* mark = marks_.find(name);
  if (mark == nullptr) {
    return fail(
        Errc::NotFound,
        text("no step of the timeline is marked {}; `mark NAME` gives the current step a name",
             name));
  }
  if (timeline_.branches()[timeline_.branch()].name != mark->first) {
    const auto switched = timeline_.switch_to(mark->first);
    if (!switched) return switched;
  }
  return go_to(mark->second);
}

namespace {

Result<void> replay_branch(const sim::Timeline& recorded, sim::BranchId no, sim::Timeline& out) {
  const sim::Branch& branch = recorded.branches()[no];
  if (no != 0) {
    auto forked = out.switch_to(recorded.branches()[branch.parent].name)
                      .and_then([&] { return out.jump(branch.fork); })
                      .and_then([&] { return out.start_branch(branch.name); });
    if (!forked) return forked;
  }
  auto line = branch.commands.begin();
  for (std::size_t i = 0; i < branch.actions.size(); ++i) {
    for (; line != branch.commands.end() && line->at <= out.position(); ++line) {
      out.begin_command(line->line);
    }
    if (auto done = out.perform(branch.actions[i]); !done) return done;
  }
  return {};
}

}  // namespace

Result<void> Interpreter::reconfigure(const sim::WorldConfig& config) {
  sim::Timeline replayed(config);
  for (sim::BranchId no = 0; no < timeline_.branches().size(); ++no) {
    if (auto done = replay_branch(timeline_, no, replayed); !done) return done;
  }
  auto returned = replayed.switch_to(timeline_.branches()[timeline_.branch()].name).and_then([&] {
    return replayed.jump(timeline_.position());
  });
  if (!returned) return returned;
  timeline_ = std::move(replayed);
  ++timelines_;
  ledger_ = {};
  return {};
}

void Interpreter::extend(sim::Timeline with_more_branches) {
  timeline_ = std::move(with_more_branches);
  relight();
}

CompletionNames Interpreter::names() const {
  CompletionNames out;
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    out.members.push_back(member_text(no));
  }
  out.clients.emplace_back("c1");
  for (const auto& [no, client] : world().clients()) {
    if (no != 1) out.clients.push_back(text("c{}", no));
    for (const auto& [stream, watch] : client->watches()) out.watches.push_back(watch.name);
    for (const auto& [poll, state] : client->polls()) out.watches.push_back(state.name);
  }
  for (const sim::Branch& branch : timeline_.branches()) out.branches.push_back(branch.name);
  for (const auto& [name, place] : marks_) out.marks.push_back(name);
  for (const WatchedInvariant& one : invariants_) out.invariants.push_back(one.name);
  for (const Breakpoint& one : breakpoints_) out.invariants.push_back(std::to_string(one.number));
  for (std::size_t kind = 0; kind < server::kLaneKinds; ++kind) {
    out.lanes.emplace_back(server::to_text(static_cast<server::LaneKind>(kind)));
  }
  out.timers = {"tick", "commit", "sync-watchers", "sync-victims", "compact"};
  out.points = server::crash_point_names();
  out.aspects = member_aspects();
  for (const std::string& one : cluster_aspects()) out.aspects.push_back(one);
  out.aspects.emplace_back("server-log");
  if (!world().config().program.empty()) out.aspects.emplace_back("variables");
  out.types = {"MsgApp",     "MsgAppResp",   "MsgHeartbeat",     "MsgHeartbeatResp",
               "MsgPreVote", "MsgVoteResp",  "MsgPreVoteResp",   "MsgVote",
               "MsgProp",    "MsgReadIndex", "MsgReadIndexResp", "MsgSnap"};
  out.versions = {"v3.4.23", "v3.5.29", "v3.6.0"};
  return out;
}

}  // namespace orrery::script
