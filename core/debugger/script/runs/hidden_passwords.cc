#include "script/runs/hidden_passwords.h"

#include <map>
#include <string>
#include <utility>

#include "auth/bcrypt.h"
#include "base/text.h"
#include "script/console/syntax/parser.h"
#include "script/requests/client_submission.h"
#include "script/requests/password_hashing.h"
#include "script/runs/run_file.h"
#include "sim/hash_label.h"

namespace orrery::script {

namespace {

// Gives each password a stand-in of its own, such as "axxxxxxx".
class StandIns {
 public:
  bool empty() const { return known_.empty(); }

  std::string of(const std::string& password) {
    constexpr std::size_t kLetters = 23;  // a to w
    if (password.empty() || auth::is_hash(sim::without_hash_label(password))) return password;
    // bcrypt ignores the rest, so two passwords that begin alike must stay the same.
    const auto [known, is_new] =
        known_.try_emplace(password.substr(0, auth::kLongestPassword), known_.size());
    std::string out;
    for (std::size_t rest = known->second; out.empty() || rest > 0; rest /= kLetters)
      out += static_cast<char>('a' + rest % kLetters);
    if (out.size() < password.size()) out.resize(password.size(), 'x');
    return out;
  }

  std::string in_line(const std::string& line) {
    if (!names_a_password(line)) return line;
    const auto command = parse_command_text("", line);
    if (!command) return line;
    const CommandBody other =
        with_other_passwords(command->body, [&](const std::string& one) { return of(one); });
    return other == command->body ? line : to_text(other);
  }

  // `world` is the one in which the action will be performed, or null in the pass that only collects the passwords.
  Result<sim::Action> in_action(const sim::Action& action, const sim::World* world) {
    const auto* submit = get_if<sim::Submit>(&action);
    if (submit == nullptr) return action;
    if (const auto* external = get_if<client::ExternalClientCommand>(&submit->command))
      return sim::Action(sim::Submit{.client = submit->client, .command = in_request(*external)});
    const std::string line(client::line_of(submit->command));
    const std::string other = in_line(line);
    if (other == line || world == nullptr) return action;
    auto out = parse_submission(text("c{} {}", submit->client, other), *world);
    if (!out) return fail(out.error());
    return sim::Action(std::move(*out));
  }

 private:
  client::ExternalClientCommand in_request(client::ExternalClientCommand command) {
    auto* ask = get_if<client::ExternalClientRequest>(&command);
    auto* request = ask == nullptr ? nullptr : get_if<rpc::AuthRequest>(&ask->request);
    if (request == nullptr) return command;
    if (auto* one = get_if<rpc::AuthenticateRequest>(request)) one->password = of(one->password);
    if (auto* one = get_if<rpc::AuthUserAddRequest>(request)) one->password = of(one->password);
    if (auto* one = get_if<rpc::AuthUserChangePasswordRequest>(request))
      one->password = of(one->password);
    return command;
  }

  std::map<std::string, std::size_t> known_;
};

Result<sim::Timeline> replayed_with(StandIns& stand_ins, const SavedRun& run,
                                    const sim::Timeline& timeline) {
  sim::Timeline out(timeline.config());
  for (const RecordedCommand& command : run.commands) {
    out.begin_command(stand_ins.in_line(command.text));
    std::uint64_t steps = 0;
    for (const RecordedAction& action : command.actions) steps += action.times;
    for (; steps > 0; --steps) {
      const std::size_t at = out.position() + 1;
      const auto done = stand_ins.in_action(timeline.action_before(at), &out.world())
                            .and_then([&](const sim::Action& one) { return out.perform(one); });
      if (done) continue;
      return fail(done.error().code,
                  text("with other passwords, step {} fails: {}", at, done.error().detail));
    }
  }
  if (const auto back = out.jump(timeline.position()); !back) return fail(back.error());
  return out;
}

}  // namespace

bool has_plaintext_passwords(const sim::Timeline& timeline) {
  StandIns stand_ins;
  for (const sim::Branch& branch : timeline.branches()) {
    for (const sim::CommandMark& command : branch.commands) (void)stand_ins.in_line(command.line);
  }
  return !stand_ins.empty();
}

Result<sim::Timeline> with_hidden_passwords(const sim::Timeline& timeline) {
  StandIns stand_ins;
  bool has_foreign_hashes = false;
  const sim::Branch& branch = timeline.branches()[timeline.branch()];
  for (const sim::CommandMark& command : branch.commands) (void)stand_ins.in_line(command.line);
  for (std::size_t at = 1; at <= branch.length(); ++at) {
    const sim::Action action = timeline.action_before(at);
    has_foreign_hashes = has_foreign_hashes || holds_alternative<sim::Install>(action) ||
                         holds_alternative<sim::Arrive>(action);
    (void)stand_ins.in_action(action, nullptr);
  }
  if (stand_ins.empty()) return timeline;
  if (has_foreign_hashes) {
    return fail(Errc::Unsupported,
                "its passwords cannot be replaced, because a loaded disk or a real member may have "
                "them too");
  }
  return replayed_with(stand_ins, record(timeline), timeline);
}

std::string with_hidden_passwords(const Script& script) {
  StandIns stand_ins;
  Script out = script;
  for (ScriptBlock& block : out.blocks) {
    bool has_password = false;
    for (Command& command : block.commands) {
      CommandBody other = with_other_passwords(
          command.body, [&](const std::string& one) { return stand_ins.of(one); });
      has_password = has_password || other != command.body;
      command.body = std::move(other);
    }
    if (!has_password) continue;
    block.source.clear();
    for (const Command& command : block.commands) block.source.push_back(to_text(command.body));
  }
  return to_text(out);
}

}  // namespace orrery::script
