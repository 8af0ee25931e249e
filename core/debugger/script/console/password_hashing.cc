#include "script/console/password_hashing.h"

#include <optional>
#include <utility>

#include "auth/bcrypt.h"
#include "base/seeded_random.h"
#include "base/text.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "sim/world_lookups.h"

namespace orrery::script {

namespace {

// The hash that some member stores for this user, if the password matches it.
std::string stored_hash(const sim::World& world, const std::string& user,
                        const std::string& password) {
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const rpc::UserRow* row = memory->auth.users().find(user);
    if (row == nullptr || !auth::password_matches(row->password.view(), password)) continue;
    return std::string(row->password.view());
  }
  return {};
}

Result<std::string> hidden_word(const sim::World& world, const std::string& user,
                                const std::string& password) {
  std::string known = stored_hash(world, user, password);
  if (!known.empty()) return known;
  const sim::WorldConfig& config = world.config();
  const std::uint64_t salt =
      draw(config.seed, Purpose::PasswordSalt, digest_bytes(user), std::uint64_t{0});
  return auth::hash_password(password, config.settings.users.bcrypt_cost, salt);
}

Result<std::string> hidden(const sim::World& world, const std::string& user,
                           const std::string& password) {
  if (auth::is_hash(password)) return password;
  return hidden_word(world, user, password);
}

// Returns the request to use instead. Unlike a new password, a login password may be longer than bcrypt's limit.
Result<rpc::Request> without(rpc::AuthenticateRequest login, const sim::World& world) {
  const auto hash =
      hidden_word(world, login.name, login.password.substr(0, auth::kLongestPassword));
  if (!hash) return fail(hash.error());
  login.password = *hash;
  return rpc::Request(rpc::AuthRequest(std::move(login)));
}

// As in etcd, a hash supplied by the caller is ignored, because it would set a password that no user chose.
template <class M>
  requires requires(M& message) { message.hashed_password; }
Result<rpc::Request> without(M message, const sim::World& world) {
  message.hashed_password.clear();
  if (!message.password.empty()) {
    const auto hash = hidden_word(world, message.name, message.password);
    if (!hash) return fail(hash.error());
    message.password.clear();
    message.hashed_password = base64(*hash);
  }
  return rpc::Request(rpc::AuthRequest(std::move(message)));
}

}  // namespace

Result<rpc::Request> without_passwords(const rpc::Request& request, const sim::World& world) {
  const auto* auth = get_if<rpc::AuthRequest>(&request);
  if (auth == nullptr) return request;
  if (world.config().version == server::Version::V3_4) {
    // Inside a world, a stored hash represents its password. From an external client it is ordinary text and must
    // never match, or anyone who read the hash in a file could log in.
    const auto* login = get_if<rpc::AuthenticateRequest>(auth);
    const bool shows_hash = login != nullptr && auth::is_hash(login->password);
    return shows_hash ? without(*login, world) : Result<rpc::Request>(request);
  }
  return visit(
      [&](const auto& message) -> Result<rpc::Request> {
        if constexpr (requires { without(message, world); }) return without(message, world);
        return request;
      },
      *auth);
}

namespace {

// Splits "name:password".
std::optional<client::Login> login_in(const Arguments& arguments, std::string_view place) {
  const std::string word = arguments.text(place);
  const std::size_t colon = word.find(':');
  if (colon == std::string::npos) return std::nullopt;
  return client::Login{.name = word.substr(0, colon), .password = word.substr(colon + 1)};
}

// The password argument of `user add` or `user passwd`, and its user.
struct Chosen {
  std::string name;
  std::string_view place;
  std::string password;
};

std::optional<Chosen> chosen_in(const Arguments& arguments) {
  const std::string user = arguments.text("USER");
  if (arguments.has("passwd")) return Chosen{user, "VALUE", arguments.text("VALUE")};
  if (!arguments.has("add") || arguments.is_on("--no-password")) return std::nullopt;
  constexpr std::string_view kFlag = "--new-user-password";
  if (arguments.has(kFlag)) return Chosen{user, kFlag, arguments.text(kFlag)};
  const auto login = login_in(arguments, "USER");
  return login ? std::optional(Chosen{login->name, kFlag, login->password}) : std::nullopt;
}

Result<void> hide_login(const sim::World& world, Arguments& arguments) {
  const auto login = login_in(arguments, "--user");
  if (!login) return {};
  const auto hash = hidden(world, login->name, login->password.substr(0, auth::kLongestPassword));
  if (!hash) return fail(hash.error());
  arguments.set("--user", login->name + ":" + *hash);
  return {};
}

Result<void> hide_chosen(const sim::World& world, Arguments& arguments) {
  const auto chosen = chosen_in(arguments);
  if (!chosen || chosen->password.empty()) return {};
  const auto hash = hidden(world, chosen->name, chosen->password);
  if (!hash) return fail(hash.error());
  arguments.set("USER", chosen->name);
  arguments.set(chosen->place, *hash);
  return {};
}

}  // namespace

bool may_hold_password(const CommandBody& body) {
  const auto* typed = get_if<PlainCommand>(&body);
  if (typed != nullptr && typed->row->name == "when")
    return names_a_password(typed->arguments.text("TEXT"));
  return typed != nullptr && (typed->arguments.has("--user") || typed->row->name == "user");
}

Result<CommandBody> without_passwords(const CommandBody& body, const sim::World& world) {
  if (!may_hold_password(body) || world.config().version == server::Version::V3_4) return body;
  PlainCommand out = get<PlainCommand>(body);
  if (out.row->name == "when") {
    const auto fault =
        parse_command_text("", out.arguments.text("TEXT")).and_then([&](const Command& one) {
          return without_passwords(one.body, world);
        });
    if (!fault) return fail(fault.error());
    out.arguments.set("TEXT", to_text(*fault));
    return CommandBody(std::move(out));
  }
  const bool chooses = out.row->name == "user";
  auto done = hide_login(world, out.arguments);
  if (done && chooses) done = hide_chosen(world, out.arguments);
  if (!done) return fail(done.error());
  return CommandBody(std::move(out));
}

std::string with_dotted_passwords(const std::string& line) {
  // A word that to_text() leaves without quotes.
  static const std::string stand_in = "0PASSWORD0";
  if (!names_a_password(line)) return line;
  const auto command = parse_command_text("", line);
  if (!command || !may_hold_password(command->body)) return line;
  PlainCommand dotted = get<PlainCommand>(command->body);
  Arguments& arguments = dotted.arguments;
  if (const auto login = login_in(arguments, "--user"))
    arguments.set("--user", login->name + ":" + stand_in);
  if (const auto chosen = dotted.row->name == "user" ? chosen_in(arguments) : std::nullopt) {
    const bool is_added = arguments.has("add");
    arguments.leave_out("--new-user-password");
    arguments.set(is_added ? "USER" : "VALUE", (is_added ? chosen->name + ":" : "") + stand_in);
  }
  if (dotted.row->name == "when") {
    return line.substr(0, line.find(arguments.text("TEXT"))) +
           with_dotted_passwords(arguments.text("TEXT"));
  }
  std::string out = to_text(dotted);
  for (std::size_t at = 0; (at = out.find(stand_in, at)) != std::string::npos;)
    out.replace(at, stand_in.size(), "\u2022\u2022\u2022\u2022");
  return out;
}

bool names_a_password(std::string_view line) {
  for (const std::string_view sign : {"--user", "user add", "user passwd", "--new-user-password"}) {
    if (line.find(sign) != std::string_view::npos) return true;
  }
  return false;
}

}  // namespace orrery::script
