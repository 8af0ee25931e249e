#include "course/authoring/side_effect_search.h"

#include <algorithm>
#include <array>
#include <vector>

#include "base/strings/search_terms.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/authoring/shortcut_search.h"
#include "script/language/expression/expression_terms.h"
#include "sim/world_lookups.h"

namespace orrery::course {

namespace {

struct SideEffect {
  std::string command;
  std::string evidence;  // a condition that holds as long as the effect lasts
};

constexpr std::string_view kStrayKey = "\"stray-key\"";

bool promises_nothing_else(std::string_view sentence) {
  constexpr std::array kPromises{" nothing else ", " anything else ", " other key", " harmless ",
                                 " intact "};
  const std::string words = " " + joined(lower_case_words(sentence), " ") + " ";
  return std::ranges::any_of(kPromises, [&](const char* one) { return words.contains(one); });
}

// What a watch has received is a list, which a goal compares as a whole.
bool reads_a_watch(const script::Expression& goal) {
  return std::ranges::any_of(script::term_table(), [&](const script::TermRow& row) {
    return row.parameters.front() == script::Kind::Watch && script::has_term(goal, row.name);
  });
}

bool reads_permissions(const script::Expression& goal) {
  constexpr std::array kTerms{"can_read", "can_write", "readable", "writable"};
  return std::ranges::any_of(kTerms, [&](const char* one) { return script::has_term(goal, one); });
}

std::string text_literal(std::string_view bytes) {
  return script::to_text(script::Value(std::string(bytes)));
}

const server::VolatileState* leader_memory(LabProgress& course) {
  const sim::World& world = course.session().interpreter().world();
  const std::uint32_t leader = sim::leader_number(world);
  return leader == 0 ? nullptr : &world.member(leader).running();
}

std::vector<std::string> keys_at_leader(LabProgress& course) {
  const server::VolatileState* memory = leader_memory(course);
  if (memory == nullptr) return {};
  rpc::RangeRequest all;
  all.key = all.range_end = Blob(BytesView("\0", 1));
  const auto found = memory->store.range(memory->backend, all);
  if (!found) return {};
  std::vector<std::string> out;
  for (const mvccpb::KeyValue& one : found->kvs) out.push_back(text_literal(one.key.view()));
  return out;
}

std::vector<SideEffect> key_effects(LabProgress& start, LabProgress& solved) {
  constexpr std::size_t kMaxKeys = 16;
  const std::vector<std::string> before = keys_at_leader(start);
  std::vector<SideEffect> out;
  // The keys are spread over the store, so that a sample of the first ones does not pass.
  for (std::size_t i = 0; i < before.size(); i += before.size() / kMaxKeys + 1) {
    const std::string& key = before[before.size() - 1 - i];
    out.push_back({"del " + key, text("not leader.exists({})", key)});
    out.push_back(
        {text("put {} stray-value", key), text(R"(leader.value({}) == "stray-value")", key)});
  }
  // A solution that writes a new key may leave the choice of that key to the student.
  const auto is_old = [&](const std::string& key) { return std::ranges::count(before, key) > 0; };
  if (std::ranges::all_of(keys_at_leader(solved), is_old))
    out.push_back({text("put {} x", kStrayKey), text("leader.exists({})", kStrayKey)});
  return out;
}

void add_role_effects(const std::string& user, const std::string& name, const rpc::RoleRow& role,
                      std::vector<SideEffect>& out) {
  for (const char* access : {"read", "write"}) {
    out.push_back({text("role grant-permission {} {} {}", name, access, kStrayKey),
                   text("leader.can_{}({}, {})", access, user, kStrayKey)});
  }
  for (const rpc::Permission& one : role.permissions) {
    const std::string key = text_literal(one.key.view());
    const std::string end = one.range_end.empty() ? "" : " " + text_literal(one.range_end.view());
    out.push_back({text("role revoke-permission {} {}{}", name, key, end),
                   text("not leader.can_{}({}, {})",
                        one.type == rpc::PermissionType::Write ? "write" : "read", user, key)});
  }
}

// Changes the permissions of each user whom a goal names.
std::vector<SideEffect> permission_effects(LabProgress& start) {
  const server::VolatileState* memory = leader_memory(start);
  if (memory == nullptr) return {};
  std::string goals;
  for (const TaskGoal& one : start.parts()[start.part()].task.goals())
    goals += script::to_text(one.condition);
  std::vector<SideEffect> out;
  for (const auto& [name, user] : memory->auth.users()) {
    if (!goals.contains(text_literal(name))) continue;
    for (const std::string& role : user.roles) {
      if (const rpc::RoleRow* row = memory->auth.roles().find(role))
        add_role_effects(text_literal(name), text_literal(role), *row, out);
    }
  }
  return out;
}

bool has_promise(const Part& part, std::string_view task) {
  for (const TaskGoal& goal : part.task.goals()) {
    const bool is_promised = promises_nothing_else(task) || promises_nothing_else(goal.name);
    if (is_promised && !reads_a_watch(goal.condition)) return true;
  }
  return false;
}

}  // namespace

std::string unnoticed_side_effect(const LabProgress& course, std::string_view task,
                                  const TestAttempt& solution) {
  const Part& part = course.parts()[course.part()];
  if (!has_promise(part, task)) return {};
  LabProgress start = course;
  LabProgress solved = course;
  if (!lines_to_goal(solved, solution.lines)) return {};
  const bool is_about_access =
      std::ranges::any_of(part.task.goals(), reads_permissions, &TaskGoal::condition);
  for (const SideEffect& one :
       is_about_access ? permission_effects(start) : key_effects(start, solved)) {
    const auto evidence = script::parse_invariant(one.evidence);
    if (!evidence || solved.holds(*evidence)) continue;
    std::vector<std::string> lines = solution.lines;
    lines.insert(lines.begin(), one.command + root_flag(course, solution));
    LabProgress changed = course;
    if (!lines_to_goal(changed, lines) || !changed.holds(*evidence)) continue;
    return text(
        "the task promises that nothing else changes, but its goal is still met after `{}`; have a "
        "goal compare {}",
        lines.front(),
        is_about_access ? "`readable` and `writable`" : "`contents` with `{leader.contents}`");
  }
  return {};
}

}  // namespace orrery::course
