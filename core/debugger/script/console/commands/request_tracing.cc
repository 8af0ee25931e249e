// Implements the commands that follow requests: `trace`, `events` and `can`.
#include "script/console/commands/request_tracing.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <span>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/console/commands/client.h"
#include "script/console/commands/name_lookup.h"
#include "script/console/interpreter.h"
#include "script/console/show/show_trace.h"
#include "trace/event_fields.h"
#include "trace/event_filter.h"

namespace orrery::script {

namespace {

// Without a name, this is the latest request that a user made, as opposed to a program or the cluster itself.
Result<trace::RequestNumber> request_named(const trace::RequestLog& log, const std::string& name,
                                           std::size_t position) {
  const auto all = std::span(log.all()).first(log.count(position));
  if (all.empty()) {
    return fail(Errc::InvalidState,
                "no request has been sent up to this step; send one, as in `put hello world`");
  }
  const trace::RequestNumber no = trace::request_number(name);
  if (no >= 1 && no <= all.size()) return no;
  for (const trace::TracedRequest& one : all | std::views::reverse) {
    const bool is_users = one.client != 0 && !one.is_program;
    if (name.empty() ? is_users : one.watch_name == name) return one.no;
  }
  if (name.empty()) return all.back().no;
  return fail(Errc::NotFound,
              text("there is no request or watch {}: the requests up to this step are r1 to r{}, "
                   "and `events request` lists them",
                   excerpt(name), all.size()));
}

Result<void> trace_command(Interpreter& on, const Arguments& arguments) {
  const std::size_t position = on.timeline().position();
  const auto found = find_request(on, arguments.text("REQUEST"), position);
  if (!found) return fail(found.error());
  const trace::TracedRequest& request = *found;
  const std::string shown = show_trace(
      request, trace::trace_request(request, on.timeline(), position), position, on.world());
  // The first line has the request and its result. The rest explains them.
  const std::size_t rest = shown.find('\n') + 1;
  on.say(Piece::Kind::Output, shown.substr(0, rest));
  if (rest < shown.size()) on.say_prose(Piece::Wording::Free, shown.substr(rest));
  return {};
}

Result<void> has_filter(const Arguments& arguments) {
  const Capture* line = arguments.find("TEXT");
  const auto filter = trace::EventFilter::parse(line == nullptr ? "" : line->text);
  return filter ? Result<void>() : fail_at(line->place, filter.error().detail);
}

Result<void> list_events(Interpreter& on, const Arguments& arguments) {
  constexpr std::size_t kShown = 50;
  const auto filter =
      trace::EventFilter::parse(arguments.has("TEXT") ? arguments.text("TEXT") : "request");
  if (!filter) return fail(filter.error());
  const std::size_t position = on.timeline().position();
  trace::EventIndex& index = *on.events();
  if (!index.follow_to(on.timeline(), position, on.progress_callback())) return on.stopped();
  const std::vector<std::size_t> found = filter->matches(index, position);
  for (std::size_t i = found.size() - std::min(found.size(), kShown); i < found.size(); ++i) {
    on.print(show_event(index, index.events()[found[i]], position, on.world()));
  }
  if (found.empty())
    on.note(text("none of the {} events up to this step matches", index.count(position)));
  if (found.size() > kShown)
    on.note(text("these are the last {} of {} matches", kShown, found.size()));
  return {};
}

Result<void> decode_event(Interpreter& on, const Arguments& arguments) {
  const std::size_t length = on.timeline().branches()[on.timeline().branch()].length();
  const std::size_t step = arguments.count("N", on.timeline().position());
  if (step == 0 || step > length) {
    return fail(
        Errc::InvalidArgument,
        text("expected a step number from 1 to {}, the last step of this timeline branch", length));
  }
  trace::EventIndex& index = *on.events();
  if (!index.follow_to(on.timeline(), step, on.progress_callback())) return on.stopped();
  for (std::size_t i = index.count(step - 1); i < index.count(step); ++i) {
    for (const trace::EventField& field :
         trace::fields_of(index, index.events()[i], on.timeline(), step)) {
      on.print(text("{}{}:{}", std::string(static_cast<std::size_t>(field.depth) * 2, ' '),
                    field.name, field.value.empty() ? "" : " " + field.value));
    }
  }
  return {};
}

Result<void> can_access(Interpreter& on, const Arguments& arguments) {
  const auto keys = keys_of(arguments);
  if (!keys) return fail(keys.error());
  const auto member = arguments.has("--member") ? member_of(on.world(), arguments.text("--member"))
                                                : Result<std::uint32_t>(0);
  if (!member) return fail(member.error());
  const auto type = arguments.has("write") ? rpc::PermissionType::Write : rpc::PermissionType::Read;
  const auto check = trace::try_access(on.world(), *member, arguments.text("USER"), type, *keys);
  if (!check) return fail(check.error());
  on.say(Piece::Kind::Output, text("{}. {}\n", check->refusal ? "No" : "Yes", check->sentence) +
                                  show_permissions(*check));
  return {};
}

constexpr std::array kCanFlags{
    FlagRow{"prefix", '\0', "", "", "check every key that begins with KEY"},
    FlagRow{"from-key", '\0', "", "", "check every key at or after KEY"},
    FlagRow{"member", '\0', "MEMBER", "",
            "ask this member instead of the one that has applied most"},
};

constexpr std::array kTracingCommands{
    CommandRow{
        .name = "trace",
        .usage = "[REQUEST]",
        .help =
            "shows what happened to a request (default: your last one) on every member, with the "
            "cause of its result or what it waits for",
        .example = "trace r1",
        .act = trace_command},
    CommandRow{
        .name = "events",
        .usage = "[TEXT]",
        .help =
            "lists the requests, messages, disk writes, timers and faults up to the current step "
            "that match a filter (default: `request`)",
        .example = "events request and key /jobs/*",
        .act = list_events,
        .check = has_filter},
    CommandRow{
        .name = "decode",
        .usage = "[N]",
        .help = "prints the fields of step N's message or request, or the files that it wrote",
        .example = "decode 42",
        .act = decode_event},
    CommandRow{
        .name = "can",
        .usage = "USER (read | write) KEY [RANGE_END]",
        .flags = kCanFlags,
        .help =
            "checks a user's permission without sending a request, and shows the roles and ranges "
            "that decide it",
        .example = "can alice write /jobs/17",
        .act = can_access},
};

}  // namespace

Result<trace::TracedRequest> find_request(Interpreter& on, const std::string& name,
                                          std::size_t position) {
  trace::EventIndex& index = *on.events();
  if (!index.follow_to(on.timeline(), position, on.progress_callback())) return on.stopped();
  const auto no = request_named(index.requests(), name, position);
  if (!no) return fail(no.error());
  trace::TracedRequest out = index.requests().at(*no);
  out.forget_after(position);
  return out;
}

std::span<const CommandRow> tracing_commands() {
  return kTracingCommands;
}

}  // namespace orrery::script
