#include "script/console/show/show_program.h"

#include <algorithm>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/show/describe.h"
#include "script/console/show/world_terms.h"
#include "sim/invariants/program_diagnostics.h"

namespace orrery::script {
namespace {

using external_node::NamedValues;

std::string named_value_lines(std::uint32_t no, const NamedValues& values) {
  std::string out;
  for (const auto& [name, value] : values) {
    out += text("n{} {}: {}\n", no, name, external_node::value_text(value));
  }
  return out;
}

std::string variable_lines(const sim::World& world, std::uint32_t no, ProgramTracer& tracer) {
  if (world.member(no).status() == server::Status::Down) return text("n{} is down\n", no);
  const EventTrace& trace = tracer.last_event(world, no);
  const std::string out = named_value_lines(no, trace.named_values());
  if (!trace.error.empty()) return out + text("n{} cannot be traced: {}\n", no, trace.error);
  return out.empty() ? text("n{} has reported no variables\n", no) : out;
}

std::string saved_lines(const server::Member& member) {
  const server::ProgramState& program = *member.program();
  NamedValues saved;
  for (const auto& [key, value] : program.disk) saved.emplace_back(key, value);
  std::ranges::sort(saved, external_node::is_name_before, &NamedValues::value_type::first);
  std::string out = saved.empty() ? text("n{} has saved nothing\n", member.no())
                                  : named_value_lines(member.no(), saved);
  if (!member.up()) return out;
  for (const server::ProgramOperation& operation : program.waiting) {
    for (const server::ProgramSave& save : operation.saves) {
      out += text("n{} {}: {} (not yet durable)\n", member.no(), save.key,
                  save.value.empty() ? "deleted" : external_node::value_text(save.value));
    }
  }
  return out;
}

}  // namespace

std::optional<Result<std::string>> show_program(const sim::World& world, const ShowTarget& target,
                                                ProgramTracer& tracer) {
  const std::uint32_t no = member_number(world, target.party);
  const bool is_etcd = world.config().program.empty();
  if (target.aspect == "variables" && (no != 0 || target.party.empty())) {
    if (is_etcd) {
      return fail(Errc::Unsupported,
                  "these members run etcd, and only a program of your own reports variables");
    }
    std::string out;
    for (std::uint32_t one = 1; one <= world.member_count(); ++one) {
      if (no == 0 || no == one) out += variable_lines(world, one, tracer);
    }
    const std::string hint = invariants::misnamed_field_hint(world);
    return hint.empty() ? out : out + hint + "\n";
  }
  if (is_etcd || no == 0) return std::nullopt;
  if (target.aspect == "disk") return saved_lines(world.member(no));
  const bool is_shared = target.aspect == "log" || target.aspect == "raft";
  if (is_shared || std::ranges::count(member_aspects(), target.aspect) == 0) return std::nullopt;
  return text(
      "n{} runs your program, so etcd's `{}` does not apply; try `variables`, `log` or `disk`\n",
      no, target.aspect);
}

Result<Value> variable_term(const sim::World& world, std::string_view name,
                            const std::vector<Value>& arguments, ProgramTracer* tracer) {
  const auto& member_name = get<std::string>(arguments[0].held);
  const auto& path = get<std::string>(arguments[1].held);
  const std::uint32_t no = member_number(world, member_name);
  if (member_name.empty()) return fail(Errc::InvalidState, "there is no leader now");
  if (no == 0) return fail(Errc::NotFound, text("there is no member {}", member_name));
  if (world.member(no).program() == nullptr || tracer == nullptr) {
    return fail(Errc::Unsupported,
                text("`{}` reads the variables of your own program, in the debugger only", name));
  }
  if (world.member(no).status() == server::Status::Down) {
    return fail(Errc::InvalidState, text("{} is not up", member_name));
  }
  const auto value = tracer->last_event(world, no).value_at(path);
  if (!value) {
    return fail(Errc::NotFound, text("{} has no variable {}; `show {} variables` lists them",
                                     member_name, excerpt(path), member_name));
  }
  if (name == "var") {
    const std::string value_text = external_node::value_text(*value);
    const bool is_quoted = value_text.starts_with('"') && !value_text.contains('\\');
    return Value(is_quoted ? value_text.substr(1, value_text.size() - 2) : value_text);
  }
  if (const auto number = whole_number<std::int64_t>(*value)) return Value(*number);
  return fail(Errc::InvalidArgument,
              text("{}'s {} is {}, which is not an integer; `var` gives its text", member_name,
                   excerpt(path), excerpt(*value)));
}

}  // namespace orrery::script
