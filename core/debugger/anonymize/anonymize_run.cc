#include "anonymize/anonymize_run.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "anonymize/anonymize_command.h"
#include "anonymize/anonymize_disk.h"
#include "anonymize/message_fields.h"
#include "auth/certificate_user.h"
#include "auth/tokens.h"
#include "base/text.h"
#include "script/requests/client_submission.h"
#include "script/requests/password_hashing.h"
#include "script/requests/recorded_requests.h"
#include "script/runs/run_file.h"
#include "sim/world_lookups.h"

namespace orrery::anonymize {
namespace {

// Without the secret from which a real server's tokens follow.
sim::WorldConfig without_token_seeds(sim::WorldConfig config) {
  config.settings.users.token_seed = 0;
  for (sim::WorldConfig& one : config.worlds) one.settings.users.token_seed = 0;
  return config;
}

bool has_token_seeds(const sim::Timeline& timeline) {
  return without_token_seeds(timeline.config()) != timeline.config();
}

// Adds the simple tokens that the members know. Called after each step, because a member forgets them when it crashes.
void add_tokens(const sim::World& world, std::set<std::string>& tokens) {
  for (const server::VolatileState* memory : sim::all_running(world)) {
    for (const auto& [token, row] : memory->auth.tokens().rows()) tokens.insert(token);
  }
}

// The tokens that follow from the run's secret. The copy issues other ones in their place.
Result<std::set<std::string>> secret_tokens(const sim::Timeline& timeline, Pseudonyms& pseudonyms) {
  std::set<std::string> out;
  if (!has_token_seeds(timeline)) return out;
  sim::Timeline again(timeline.config());
  for (std::size_t at = 1; at <= timeline.branches()[timeline.branch()].length(); ++at) {
    if (const auto done = again.perform(timeline.action_before(at)); !done)
      return fail(done.error());
    add_tokens(again.world(), out);
  }
  // A mark's note or a title may quote one.
  for (const std::string& token : out)
    (void)pseudonyms(Datum::Token, token.substr(0, token.find('.')));
  return out;
}

// The world in which an action of the copy will be performed, and the tokens that its members have issued.
class AnonymizedWorld {
 public:
  AnonymizedWorld(const sim::Timeline& copy, std::set<std::string> secret_tokens)
      : copy_(copy), secret_(std::move(secret_tokens)) {}

  const sim::World& world() const { return copy_.world(); }

  void note_tokens() {
    for (const server::VolatileState* memory : sim::all_running(world())) {
      if (!memory->auth.rules().jwt_key.empty()) jwt_key_ = memory->auth.rules().jwt_key;
      for (const auto& [token, row] : memory->auth.tokens().rows()) {
        if (issued_.insert(token).second) by_index_[auth::token_index(token).value_or(0)] = token;
      }
    }
  }

  // The token that the copy has issued for the same login as a secret one, or null.
  const std::string* in_place_of(const std::string& token) const {
    if (!secret_.contains(token)) return nullptr;
    const auto found = by_index_.find(auth::token_index(token).value_or(0));
    return found == by_index_.end() ? nullptr : &found->second;
  }
  bool has_issued(const std::string& token) const { return issued_.contains(token); }
  bool has_signed(const std::string& token) const {
    return auth::read_jwt(token, 0, jwt_key_).has_value();
  }

 private:
  const sim::Timeline& copy_;
  std::set<std::string> secret_;
  std::set<std::string> issued_;
  std::map<std::uint64_t, std::string> by_index_;  // of the login's log entry
  std::string jwt_key_;
};

// A token that no real server has issued follows from the run's seed, so the copy makes the same one, and needs it.
Result<std::string> token_of(Pseudonyms& pseudonyms, const std::string& token,
                             const AnonymizedWorld* copy) {
  if (const auto name = auth::name_in_certificate_word(token))
    return auth::certificate_word(pseudonyms(Datum::Name, *name));
  if (copy == nullptr || copy->has_issued(token)) return token;
  if (copy->has_signed(token)) {
    if (pseudonyms.keeps_data()) return token;
    return fail(Errc::Unsupported,
                "the run's auth tokens are JWTs, whose user names cannot be anonymized");
  }
  if (const std::string* own = copy->in_place_of(token)) return *own;
  // A member waits for the log index in a simple token.
  const std::size_t end = auth::token_index(token) ? token.find('.') : token.size();
  return pseudonyms(Datum::Token, token.substr(0, end)) + token.substr(end);
}

Result<client::ExternalClientCommand> changed(Pseudonyms& pseudonyms,
                                              client::ExternalClientCommand command,
                                              const AnonymizedWorld* copy) {
  const auto change = [&](auto& request) -> Result<void> {
    MessageTexts(pseudonyms).replace(request.request);
    auto token = token_of(pseudonyms, request.token, copy);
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

// `copy` is null in the pass that only collects the strings.
Result<sim::Action> changed(Pseudonyms& pseudonyms, const sim::Action& action,
                            const AnonymizedWorld* copy) {
  if (const auto* install = get_if<sim::Install>(&action)) {
    if (pseudonyms.keeps_data() && !has_secrets(install->archive.disk())) return action;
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
    auto command = changed(pseudonyms, *external_client, copy);
    if (!command) return fail(command.error());
    return sim::Action(sim::Submit{.client = submit->client, .command = std::move(*command)});
  }
  const std::string typed(client::line_of(submit->command));
  const auto line = anonymized_call(pseudonyms, typed);
  if (!line) return fail(line.error());
  if (copy == nullptr || *line == typed) return action;
  auto out = script::parse_submission(text("c{} {}", submit->client, *line), copy->world());
  if (!out) return fail(out.error());
  return sim::Action(std::move(*out));
}

std::unexpected<Error> stopped_at(std::size_t step, const Error& error) {
  return fail(error.code, text("step {}: {}", step, error.detail));
}

bool comes_from_outside(const sim::Action& action) {
  return holds_alternative<sim::Arrive>(action) || script::is_recorded_request(action) ||
         sim::submitted<client::ExternalClientCommand>(action) != nullptr;
}

bool has_token(const sim::Action& action) {
  const auto* command = sim::submitted<client::ExternalClientCommand>(action);
  if (command == nullptr) return false;
  const auto* ask = get_if<client::ExternalClientRequest>(command);
  const auto* watch = get_if<client::ExternalClientWatch>(command);
  return (ask != nullptr && !ask->token.empty()) || (watch != nullptr && !watch->token.empty());
}

std::uint64_t steps_of_command(const script::RecordedCommand& command) {
  std::uint64_t out = 0;
  for (const script::RecordedAction& action : command.actions) out += action.times;
  return out;
}

struct CollectedRun {
  bool has_tokens = false;
  bool has_disks = false;
};

Result<CollectedRun> collect_strings(const sim::Timeline& timeline, Pseudonyms& pseudonyms) {
  CollectedRun out;
  for (std::size_t at = 1; at <= timeline.branches()[timeline.branch()].length(); ++at) {
    const sim::Action action = timeline.action_before(at);
    out.has_tokens = out.has_tokens || has_token(action);
    out.has_disks = out.has_disks || holds_alternative<sim::Install>(action);
    if (const auto done = changed(pseudonyms, action, nullptr); !done)
      return stopped_at(at, done.error());
  }
  const bool has_data =
      !pseudonyms.all(Datum::Key).empty() || !pseudonyms.all(Datum::Value).empty();
  if (has_data && !timeline.config().program.empty()) {
    return fail(Errc::Unsupported,
                "the run cannot be anonymized, because its members are an external program "
                "(cluster --program) that stores keys and values in its own format");
  }
  return out;
}

// A run of one branch is its own copy if nothing in it can be a secret.
bool needs_no_copy(const sim::Timeline& timeline, const CollectedRun& found,
                   const Pseudonyms& pseudonyms) {
  if (!pseudonyms.keeps_data() || pseudonyms.has_secrets() || found.has_tokens || found.has_disks ||
      timeline.branches().size() > 1 || has_token_seeds(timeline))
    return false;
  for (const sim::CommandMark& command : timeline.branches().front().commands) {
    if (script::names_a_password(command.line)) return false;
  }
  return true;
}

}  // namespace

bool has_real_data(const sim::Timeline& timeline) {
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  Pseudonyms loaded;
  for (std::size_t at = 1; at <= length; ++at) {
    const sim::Action action = timeline.action_before(at);
    if (comes_from_outside(action)) return true;
    if (holds_alternative<sim::Install>(action) && !changed(loaded, action, nullptr)) return true;
  }
  constexpr std::array kData{Datum::Key, Datum::Value, Datum::Name};
  if (std::ranges::all_of(kData, [&](Datum kind) { return loaded.all(kind).empty(); }))
    return false;
  Pseudonyms typed;
  for (std::size_t at = 1; at <= length; ++at) {
    const sim::Action action = timeline.action_before(at);
    if (holds_alternative<sim::Submit>(action)) (void)changed(typed, action, nullptr);
  }
  return std::ranges::any_of(kData, [&](Datum kind) {
    return std::ranges::any_of(
        loaded.all(kind), [&](const auto& one) { return !typed.all(kind).contains(one.first); });
  });
}

Result<sim::Timeline> anonymized(const sim::Timeline& timeline, Pseudonyms& pseudonyms,
                                 const ProgressCallback& progress) {
  const auto found = collect_strings(timeline, pseudonyms);
  if (!found) return fail(found.error());
  if (needs_no_copy(timeline, *found, pseudonyms)) {
    pseudonyms.settle();
    return timeline;
  }
  const script::SavedRun run = script::record(timeline, progress);
  // A command that produced no action may contain further strings.
  for (const script::RecordedCommand& command : run.commands)
    (void)anonymized_line(pseudonyms, command.text);
  pseudonyms.settle();
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  const auto canceled = [] { return fail(Errc::Budget, "copying the run was canceled"); };
  auto tokens = secret_tokens(timeline, pseudonyms);
  if (!tokens) return fail(tokens.error());
  sim::Timeline out(without_token_seeds(timeline.config()));
  AnonymizedWorld copy(out, *std::move(tokens));
  for (const script::RecordedCommand& command : run.commands) {
    if (!progress.lasts(out.position(), length)) return canceled();
    const auto line = anonymized_line(pseudonyms, command.text);
    if (!line) return fail(line.error());
    out.begin_command(*line);
    for (std::uint64_t steps = steps_of_command(command); steps > 0; --steps) {
      const std::size_t at = out.position() + 1;
      const auto done = changed(pseudonyms, timeline.action_before(at), &copy)
                            .and_then([&](const sim::Action& one) { return out.perform(one); });
      if (!done) return stopped_at(at, done.error());
      if (found->has_tokens) copy.note_tokens();
    }
  }
  if (out.position() < length) return canceled();
  const auto back = out.jump(timeline.position());
  if (!back) return fail(back.error());
  return out;
}

}  // namespace orrery::anonymize
