#include "anonymize/anonymize_run.h"

#include <string>
#include <utility>

#include "anonymize/anonymize_command.h"
#include "anonymize/anonymize_disk.h"
#include "anonymize/message_fields.h"
#include "auth/certificate_user.h"
#include "base/text.h"
#include "script/requests/client_submission.h"
#include "script/runs/run_file.h"
#include "sim/world_lookups.h"

namespace orrery::anonymize {
namespace {

// Anonymizes a user's token, or the certificate name used in place of one.
Result<std::string> token_of(Pseudonyms& pseudonyms, const std::string& token) {
  if (const auto name = auth::name_in_certificate_word(token)) {
    return auth::certificate_word(pseudonyms(Datum::Name, *name));
  }
  // A JWT has three parts and says who the user is.
  const std::size_t dot = token.find('.');
  if (dot != std::string::npos && token.find('.', dot + 1) != std::string::npos) {
    return fail(Errc::Unsupported,
                "the run's auth tokens are JWTs, whose user names cannot be anonymized");
  }
  const auto& known = pseudonyms.all(Datum::Secret);
  const bool is_known = known.contains(token.substr(0, dot));
  if (!is_known || dot == std::string::npos) return token;
  return pseudonyms(Datum::Secret, token.substr(0, dot)) + token.substr(dot);
}

Result<client::ExternalClientCommand> changed(Pseudonyms& pseudonyms,
                                              client::ExternalClientCommand command) {
  const auto change = [&](auto& request) -> Result<void> {
    MessageTexts(pseudonyms).replace(request.request);
    auto token = token_of(pseudonyms, request.token);
    if (!token) return fail(token.error());
    request.token = std::move(*token);
    return {};
  };
  Result<void> done;
  if (auto* ask = get_if<client::ExternalClientRequest>(&command)) done = change(*ask);
  if (auto* watch = get_if<client::ExternalClientWatch>(&command)) done = change(*watch);
  if (!done) return fail(done.error());
  return command;
}

// `world` is the world in which the action will be performed, or null in the pass that only collects the strings.
Result<sim::Action> changed(Pseudonyms& pseudonyms, const sim::Action& action,
                            const sim::World* world) {
  if (const auto* install = get_if<sim::Install>(&action)) {
    auto disk = anonymized(pseudonyms, install->archive.disk());
    if (!disk) return fail(disk.error());
    return sim::Action(sim::Install{.member = install->member,
                                    .archive = datadir::Archive(*disk),
                                    .is_restored = install->is_restored});
  }
  if (const auto* arrive = get_if<sim::Arrive>(&action)) {
    auto payload = anonymized(pseudonyms, *arrive->payload);
    if (!payload) return fail(payload.error());
    sim::Arrive out = *arrive;
    out.payload = CopyOnWrite<server::Payload>(std::move(*payload));
    return sim::Action(std::move(out));
  }
  const auto* submit = get_if<sim::Submit>(&action);
  if (submit == nullptr) return action;
  if (const auto* external_client = get_if<client::ExternalClientCommand>(&submit->command)) {
    auto command = changed(pseudonyms, *external_client);
    if (!command) return fail(command.error());
    return sim::Action(sim::Submit{.client = submit->client, .command = std::move(*command)});
  }
  const auto line = anonymized_call(pseudonyms, client::line_of(submit->command));
  if (!line) return fail(line.error());
  if (world == nullptr) return action;
  auto out = script::parse_submission(text("c{} {}", submit->client, *line), *world);
  if (!out) return fail(out.error());
  return sim::Action(std::move(*out));
}

std::unexpected<Error> stopped_at(std::size_t step, const Error& error) {
  return fail(error.code, text("step {}: {}", step, error.detail));
}

}  // namespace

Result<Pseudonyms> data_of(const sim::Timeline& timeline) {
  Pseudonyms pseudonyms;
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  for (std::size_t at = 1; at <= length; ++at) {
    const auto done = changed(pseudonyms, timeline.action_before(at), nullptr);
    if (!done) return stopped_at(at, done.error());
  }
  return pseudonyms;
}

bool has_real_data(const sim::Timeline& timeline) {
  Pseudonyms typed;
  Pseudonyms loaded;
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  for (std::size_t at = 1; at <= length; ++at) {
    const sim::Action action = timeline.action_before(at);
    if (holds_alternative<sim::Arrive>(action) ||
        sim::submitted<client::ExternalClientCommand>(action) != nullptr)
      return true;
    const bool is_disk = holds_alternative<sim::Install>(action);
    if (!changed(is_disk ? loaded : typed, action, nullptr) && is_disk) return true;
  }
  for (const Datum kind : {Datum::Key, Datum::Value, Datum::Name}) {
    for (const auto& [datum, pseudonym] : loaded.all(kind)) {
      if (!typed.all(kind).contains(datum)) return true;
    }
  }
  return false;
}

Result<sim::Timeline> anonymized(const sim::Timeline& timeline, Pseudonyms* used) {
  auto pseudonyms = data_of(timeline);
  if (!pseudonyms) return fail(pseudonyms.error());
  const bool has_data =
      !pseudonyms->all(Datum::Key).empty() || !pseudonyms->all(Datum::Value).empty();
  if (has_data && !timeline.config().program.empty()) {
    return fail(Errc::Unsupported,
                "the run cannot be anonymized, because its members are an external program "
                "(cluster --program) that stores keys and values in its own format");
  }
  const script::SavedRun run = script::record(timeline);
  // A command that produced no action may contain further strings.
  for (const script::RecordedCommand& command : run.commands) {
    (void)anonymized_line(*pseudonyms, command.text);
  }
  pseudonyms->settle();
  sim::Timeline out(timeline.config());
  for (const script::RecordedCommand& command : run.commands) {
    const auto line = anonymized_line(*pseudonyms, command.text);
    if (!line) return fail(line.error());
    out.begin_command(*line);
    std::uint64_t steps = 0;
    for (const script::RecordedAction& action : command.actions) steps += action.times;
    for (; steps > 0; --steps) {
      const std::size_t at = out.position() + 1;
      const auto action = changed(*pseudonyms, timeline.action_before(at), &out.world());
      if (!action) return stopped_at(at, action.error());
      const auto done = out.perform(*action);
      if (!done) return stopped_at(at, done.error());
    }
  }
  const auto back = out.jump(timeline.position());
  if (!back) return fail(back.error());
  if (used != nullptr) *used = std::move(*pseudonyms);
  return out;
}

}  // namespace orrery::anonymize
