#include "script/console/show/history_terms.h"

#include <algorithm>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/console/show/known_messages.h"
#include "script/console/show/server_log.h"
#include "script/language/expression/expression_terms.h"

namespace orrery::script {
namespace {

Result<void> check_message(std::string_view term, const std::string& pattern,
                           const sim::World& world) {
  const bool is_log = term == "logged";
  const MessageKind kind = is_log ? MessageKind::Log : MessageKind::Assertion;
  // A user's program may print anything.
  if ((is_log && !world.config().program.empty()) || can_print(kind, pattern)) return {};
  std::string advice = is_log ? "`show server-log` shows what the members do log"
                              : "`fails_verify` without a text stands for any of them";
  if (const std::string meant = nearest_message({kind}, pattern); !meant.empty()) {
    advice = text("did you mean {}?", quoted(meant));
  } else if (is_log && can_print(MessageKind::Assertion, pattern)) {
    advice = "it is one of etcd's assertions, so use `fails_verify`";
  }
  return fail(Errc::NotFound,
              text("{} {}; {}",
                   is_log ? "no simulated member can log" : "Orrery checks no assertion that says",
                   excerpt(pattern), advice));
}

std::vector<std::string> assertions_of(const sim::World& world, const RunSoFar& run,
                                       std::uint32_t no) {
  return run.log->assertions_failed_by(*run.timeline, no, static_cast<std::size_t>(world.steps()));
}

}  // namespace

Result<Value> history_term(const sim::World& world, const RunSoFar& run, std::uint32_t member,
                           std::string_view name, const std::vector<Value>& arguments) {
  if (run.log == nullptr) {
    return fail(Errc::InvalidState, text("`{}` needs the run's history, which is not available "
                                         "here; use it in `expect`, `always` or `until`",
                                         name));
  }
  if (name == "verify_error") {
    const std::vector<std::string> failed = assertions_of(world, run, member);
    return Value(failed.empty() ? std::string() : failed.back());
  }
  if (arguments.size() == 1) return Value(!assertions_of(world, run, member).empty());
  const auto& wanted = get<std::string>(arguments.back().held);
  const MessagePattern pattern(wanted);
  const auto matches = [&](const std::string& one) { return pattern.matches(message_words(one)); };
  const bool is_found = name == "logged"
                            ? run.log->has_logged(*run.timeline, member,
                                                  static_cast<std::size_t>(world.steps()), pattern)
                            : std::ranges::any_of(assertions_of(world, run, member), matches);
  if (is_found && message_words(wanted).size() > 1) return Value(true);
  return check_message(name, wanted, world).transform([] { return Value(false); });
}

Result<void> check_messages_in(const Expression& expression, const sim::World& world) {
  for (const ExpressionNode& node : expression.nodes) {
    const auto* term = get_if<StateTerm>(&node.what);
    if (term == nullptr || !is_of_history(term->name) || term->arguments.size() < 2) continue;
    const auto* literal = get_if<Literal>(&expression.nodes[term->arguments.back()].what);
    if (literal == nullptr) continue;
    auto checked = check_message(term->name, get<std::string>(literal->value.held), world);
    if (!checked) return checked;
  }
  return {};
}

}  // namespace orrery::script
