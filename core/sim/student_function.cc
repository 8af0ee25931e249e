#include "sim/student_function.h"

#include <algorithm>

#include "base/text.h"

namespace orrery::sim {

namespace {

std::uint32_t calling_member(const Action& action) {
  if (const auto* deliver = get_if<Deliver>(&action)) return deliver->message.to.no;
  if (const auto* run = get_if<RunLane>(&action)) return run->member;
  if (const auto* restart = get_if<Restart>(&action)) return restart->member;
  if (const auto* install = get_if<Install>(&action)) return install->member;
  const auto* join = get_if<Join>(&action);
  return join == nullptr ? 0 : join->member;
}

// The function sees Raft IDs, and the views show names.
void name_members_in(std::string& words, const World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const std::string id = raft::node_text(world.member(no).id());
    const std::size_t at = words.find(id);
    if (at != std::string::npos) words.replace(at, id.size(), text("n{}", no));
  }
}

}  // namespace

std::vector<FunctionCall> CallRecorder::calls_in(const Action& action, const World& world) const {
  std::vector<FunctionCall> out = calls_;
  for (FunctionCall& call : out) {
    call.member = calling_member(action);
    for (std::vector<NamedValue>* values : {&call.arguments, &call.result, &call.expected}) {
      for (NamedValue& one : *values) {
        name_members_in(one.name, world);
        name_members_in(one.value, world);
      }
    }
  }
  return out;
}

std::vector<WrongCall> wrong_calls(const Timeline& timeline, std::size_t end) {
  std::vector<WrongCall> out;
  if (timeline.config().function == nullptr) return out;
  World world = Timeline(timeline).world_at(0);
  for (std::size_t step = 1; step <= end; ++step) {
    const Action action = timeline.action_before(step);
    const CallRecorder recorder(world);
    if (!world.perform(action)) break;
    const std::vector<FunctionCall> calls = recorder.calls_in(action, world);
    const auto wrong = std::ranges::find_if(calls, &FunctionCall::is_wrong);
    if (wrong != calls.end()) out.push_back({step, *wrong});
  }
  return out;
}

std::string to_text(const std::vector<NamedValue>& values) {
  std::string out;
  for (const NamedValue& one : values)
    out += text("{}{} = {}", out.empty() ? "" : "; ", one.name, one.value);
  return out;
}

std::string describe_call(const StudentFunction& function, const FunctionCall& call) {
  const std::string caller = text("n{} calls your {}", call.member, function.name);
  if (!call.trouble.empty()) return text("{}, which {}.", caller, call.trouble);
  if (call.expected.empty()) return caller + ", and the result is right.";
  std::string out;
  for (const NamedValue& right : call.expected) {
    const auto given = std::ranges::find(call.result, right.name, &NamedValue::name);
    if (given == call.result.end()) continue;
    out += text("{}{} is {}, but should be {}", out.empty() ? "" : "; ", right.name, given->value,
                right.value);
  }
  return text("{}, and the result is wrong: {}.", caller, out);
}

}  // namespace orrery::sim
