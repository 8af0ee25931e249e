#include "script/console/show/show_trace.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "script/language/text/duration.h"
#include "trace/request_text.h"
#include "trace/shown_result.h"

namespace orrery::script {

namespace {

using trace::Span;

constexpr std::size_t kMaxListed = 8;  // roles, ranges and lookups

std::string first_few(std::vector<std::string> all) {
  if (all.size() <= kMaxListed) return all.empty() ? "nothing" : joined(all, ", ");
  const std::size_t more = all.size() - kMaxListed;
  all.resize(kMaxListed);
  return text("{} and {} more", joined(all, ", "), more);
}

std::string ranges_line(const std::vector<trace::KeyRange>& ranges) {
  std::vector<std::string> all;
  all.reserve(ranges.size());
  for (const trace::KeyRange& one : ranges)
    all.push_back(narration::describe_range(one.key, one.range_end));
  return first_few(std::move(all));
}

std::string role_lines(const trace::PermissionCheck& check) {
  const trace::Access* deciding = check.deciding();
  std::vector<trace::RoleGrants> roles = check.user.roles;
  std::ranges::stable_partition(roles, [&](const trace::RoleGrants& one) {
    return deciding != nullptr &&
           std::ranges::find(deciding->roles, one.role) != deciding->roles.end();
  });
  std::string out;
  for (std::size_t i = 0; i < std::min(roles.size(), kMaxListed); ++i) {
    std::vector<std::string> grants;
    for (const rpc::Permission& one : roles[i].permissions) {
      grants.push_back(text("{} {}", trace::permission_text(one.type),
                            narration::describe_range(one.key, one.range_end)));
    }
    out += text("  role {}: {}\n", narration::shown(roles[i].role),
                roles[i].role == auth::kRoot ? "everything" : first_few(grants));
  }
  if (roles.size() > kMaxListed) out += text("  and {} more roles\n", roles.size() - kMaxListed);
  return out;
}

std::string lookup_lines(const std::vector<trace::Access>& accesses) {
  std::string out;
  std::size_t left_out = 0;
  for (std::size_t i = 0; i < accesses.size(); ++i) {
    const trace::Access& one = accesses[i];
    if (i >= kMaxListed && !one.refusal) {
      ++left_out;
      continue;
    }
    out += text("  {} {}{}: {}{}\n", trace::permission_text(one.type),
                narration::describe_range(one.keys.key, one.keys.range_end),
                one.purpose.empty() ? "" : text(" ({})", one.purpose),
                one.refusal ? "denied, " : "", one.reason);
  }
  return left_out == 0 ? out : out + text("  and {} more, all allowed\n", left_out);
}

// Lays spans out by time. `orrery serve` simulates no latency, so a shorter trace is laid out by steps.
class SpanAxis {
 public:
  SpanAxis(const trace::TracedRequest& request, const std::vector<Span>& spans) {
    Nanos ended = request.began;
    std::size_t last_step = request.first_step;
    for (const Span& span : spans) {
      ended = std::max(ended, span.ended);
      last_step = std::max(last_step, span.last_step);
    }
    by_steps_ = ended.value() - request.began.value() < kShortest;
    first_ = place(request.began, request.first_step);
    length_ = place(ended, last_step) - first_ + 1;
  }

  static char mark_of(Span::State state) {
    if (state == Span::State::Done) return '#';
    if (state == Span::State::Open) return '.';
    return 'x';
  }

  // "   ####     "
  std::string bar_of(const Span& span) const {
    std::string out(kWidth, ' ');
    const char mark = mark_of(span.state);
    const std::size_t last = column(span.ended, span.last_step);
    for (std::size_t at = column(span.began, span.first_step); at <= last; ++at) out[at] = mark;
    return out;
  }

 private:
  static constexpr std::int64_t kWidth = 24;
  static constexpr std::int64_t kShortest = 1'000;  // units: nanoseconds

  // In microseconds, so that column() cannot overflow.
  std::int64_t place(Nanos time, std::size_t step) const {
    return by_steps_ ? static_cast<std::int64_t>(step) : time.value() / kShortest;
  }

  std::size_t column(Nanos time, std::size_t step) const {
    return static_cast<std::size_t>((place(time, step) - first_) * kWidth / length_);
  }

  bool by_steps_ = false;
  std::int64_t first_ = 0;
  std::int64_t length_ = 1;
};

std::string_view span_state_suffix(Span::State state) {
  if (state == Span::State::NotReached) return " (not reached)";
  if (state == Span::State::Open) return " (still open)";
  return "";
}

std::string span_steps_text(const Span& span) {
  if (span.state == Span::State::Open) return text("{}-", span.first_step);
  if (span.first_step == span.last_step) return text("{}", span.first_step);
  return text("{}-{}", span.first_step, span.last_step);
}

std::string span_lines(const trace::TracedRequest& request, const std::vector<Span>& spans) {
  const SpanAxis axis(request, spans);
  std::string out;
  for (const Span& span : spans) {
    const bool is_reached = span.state != Span::State::NotReached;
    const std::string steps = span_steps_text(span);
    const std::string took = narration::time_text(span.ended - span.began.value());
    out += text("  {:<13} {:>7} |{:<24}| {:<8}  {}{}{}\n", is_reached ? steps : "",
                is_reached ? took : "", is_reached ? axis.bar_of(span) : "", span.place,
                std::string(static_cast<std::size_t>(span.depth), ' '), span.label,
                span_state_suffix(span.state));
  }
  return out;
}

std::string txn_lines(const trace::TxnExplanation& txn) {
  constexpr std::array kBranches{"not evaluated yet", "took the then branch",
                                 "took the else branch", "rejected before it ran"};
  constexpr std::array kParts{"if", "then", "else"};
  std::string out = text("transaction: {}{}\n", kBranches.at(static_cast<std::size_t>(txn.branch)),
                         txn.revision == 0 ? "" : text(", made revision {}", txn.revision));
  for (const trace::TxnLine& line : txn.lines) {
    std::vector<std::string> details;
    if (line.state == trace::TxnLine::State::Executed) details.emplace_back("ran");
    if (line.state == trace::TxnLine::State::Skipped) details.emplace_back("skipped");
    if (!line.detail.empty()) details.push_back(line.detail);
    const std::string left =
        text("{}{:<5}{}", std::string(static_cast<std::size_t>(line.depth) * 5, ' '),
             line.begins_part ? kParts.at(static_cast<std::size_t>(line.part)) : "", line.text);
    out += details.empty() ? text("  {}\n", left)
                           : text("  {:<40}  {}\n", left, joined(details, "; "));
  }
  return out;
}

std::string request_line(const trace::TracedRequest& request, std::size_t position,
                         const sim::World& world) {
  std::string client_label = request.client == 0 ? "" : text(" c{}", request.client);
  if (!request.user_at(position).empty()) client_label += " as " + narration::shown(request.user);
  const std::string took =
      request.has_ended(position)
          ? text(" ({})", narration::time_text(request.ended - request.began.value()))
          : "";
  return text("{}{}: {} -> {}{}", trace::request_name(request.no), client_label, request.text,
              trace::shown_result(request, position, world), took);
}

}  // namespace

std::string show_trace(const trace::TracedRequest& request, const trace::RequestTrace& trace,
                       std::size_t position, const sim::World& world) {
  std::string out = text("{}\n{}{}\n", request_line(request, position, world), trace.cause,
                         trace.note.empty() ? "" : " " + trace.note);
  out += span_lines(request, trace.spans);
  if (trace.permissions) out += show_permissions(*trace.permissions);
  return trace.txn ? out + txn_lines(*trace.txn) : out;
}

std::string show_permissions(const trace::PermissionCheck& check) {
  const trace::UserPermissions& user = check.user;
  std::string out =
      text("permissions of {} on n{}{}:\n",
           user.user.empty() ? "a request without a user" : narration::shown(user.user),
           check.member, check.step == 0 ? "" : text(" at step {}", check.step));
  out += role_lines(check);
  if (user.exists && !user.is_root) {
    out += text("  may read: {}\n  may write: {}\n", ranges_line(user.readable),
                ranges_line(user.writable));
  }
  out += lookup_lines(check.accesses);
  std::vector<std::string> revisions;
  if (check.step != 0) revisions.push_back(text("{} in the request", check.request_revision));
  for (const trace::MemberVerdict& one : check.members) {
    revisions.push_back(
        text("{} on n{}{}", one.auth_revision, one.member, one.refusal ? " (denies)" : ""));
  }
  return out + text("  auth revision: {}\n", joined(revisions, ", "));
}

std::string show_event(const trace::EventIndex& index, const trace::TraceEvent& event,
                       std::size_t position, const sim::World& world) {
  const bool is_request = event.kind == trace::EventKind::Request;
  return text(
      "{:>6} {}  {:<7}  {}", event.step, clock_text(event.when), to_text(event.kind),
      is_request ? request_line(index.requests().at(event.request), position, world) : event.text);
}

}  // namespace orrery::script
