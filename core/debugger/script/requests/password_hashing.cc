#include "script/requests/password_hashing.h"

#include <optional>
#include <utility>

#include "auth/bcrypt.h"
#include "base/seeded_random.h"
#include "base/text.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "sim/hash_label.h"
#include "sim/world_lookups.h"

namespace orrery::script {

namespace {

// Before it, a line had the bare hash in the password's place.
constexpr std::uint32_t kModelWithHashLabel = 11;

bool has_labels(const sim::World& world) {
  return world.config().settings.model() >= kModelWithHashLabel;
}

// The hash that some member stores for this user, if the password matches it.
std::string stored_hash(const sim::World& world, const std::string& user,
                        const std::string& password) {
  std::string_view tried;  // members mostly agree, and each comparison is slow on purpose
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const rpc::UserRow* row = memory->auth.users().find(user);
    if (row == nullptr || row->password.view() == tried) continue;
    tried = row->password.view();
    if (auth::password_matches(tried, password)) return std::string(tried);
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
  const bool is_hash = auth::is_hash(password);
  if (sim::without_hash_label(password) != password || (is_hash && !has_labels(world)))
    return password;
  // A member would take a bare hash for the password that it stands for, so that is hashed even in 3.4.
  if (world.config().version == server::Version::V3_4 && !is_hash) return password;
  return hidden_word(world, user, password).transform([&](const std::string& hash) {
    return with_hash_label(hash, world);
  });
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
  const std::string password = login->password.substr(0, auth::kLongestPassword);
  const auto hash = hidden(world, login->name, password);
  if (!hash) return fail(hash.error());
  if (*hash != password) arguments.set("--user", login->name + ":" + *hash);
  return {};
}

Result<void> hide_chosen(const sim::World& world, Arguments& arguments) {
  const auto chosen = chosen_in(arguments);
  if (!chosen || chosen->password.empty()) return {};
  const auto hash = hidden(world, chosen->name, chosen->password);
  if (!hash) return fail(hash.error());
  if (*hash == chosen->password && world.config().version == server::Version::V3_4) return {};
  arguments.set("USER", chosen->name);
  arguments.set(chosen->place, *hash);
  return {};
}

}  // namespace

bool may_hold_password(const CommandBody& body) {
  const auto* typed = get_if<PlainCommand>(&body);
  if (typed != nullptr && typed->row->is(Trait::Defers))
    return names_a_password(typed->arguments.text("TEXT"));
  return typed != nullptr && (typed->arguments.has("--user") || typed->row->name == "user");
}

Result<CommandBody> without_passwords(const CommandBody& body, const sim::World& world) {
  if (!may_hold_password(body)) return body;
  PlainCommand out = get<PlainCommand>(body);
  if (out.row->is(Trait::Defers)) {
    const auto fault =
        parse_command_text("", out.arguments.text("TEXT")).and_then([&](const Command& one) {
          return without_passwords(one.body, world);
        });
    if (!fault) return fail(fault.error());
    const bool is_kept = world.config().version == server::Version::V3_4 &&
                         !out.arguments.text("TEXT").contains("$2");
    if (!is_kept) out.arguments.set("TEXT", to_text(*fault));
    return CommandBody(std::move(out));
  }
  const bool chooses = out.row->name == "user";
  auto done = hide_login(world, out.arguments);
  if (done && chooses) done = hide_chosen(world, out.arguments);
  if (!done) return fail(done.error());
  return CommandBody(std::move(out));
}

std::string with_hash_label(const std::string& password, const sim::World& world) {
  const bool is_labeled = has_labels(world) && auth::is_hash(password);
  return is_labeled ? text("{}{}", sim::kHashLabel, password) : password;
}

CommandBody with_other_passwords(const CommandBody& body,
                                 const std::function<std::string(const std::string&)>& other) {
  const auto* plain = get_if<PlainCommand>(&body);
  if (plain == nullptr) return body;
  PlainCommand out = *plain;
  Arguments& arguments = out.arguments;
  if (const auto login = login_in(arguments, "--user"))
    arguments.set("--user", login->name + ":" + other(login->password));
  if (const auto chosen = out.row->name == "user" ? chosen_in(arguments) : std::nullopt) {
    const bool is_in_name = !arguments.has(chosen->place);
    const std::string password = other(chosen->password);
    arguments.set("USER", is_in_name ? chosen->name + ":" + password : chosen->name);
    if (!is_in_name) arguments.set(chosen->place, password);
  } else if (out.row->name == "user" && arguments.has("add")) {
    // With --no-password, a password is ignored.
    arguments.leave_out("--new-user-password");
  }
  if (out.row->holds_command() && names_a_password(arguments.text("TEXT"))) {
    const auto inner = parse_command_text("", arguments.text("TEXT"));
    if (inner) arguments.set("TEXT", to_text(with_other_passwords(inner->body, other)));
  }
  return CommandBody(std::move(out));
}

std::string with_dotted_passwords(const std::string& line) {
  // A word that to_text() leaves without quotes.
  static const std::string stand_in = "0PASSWORD0";
  if (!names_a_password(line)) return line;
  const auto command = parse_command_text("", line);
  if (!command) return line;
  CommandBody dotted =
      with_other_passwords(command->body, [](const std::string&) { return stand_in; });
  if (dotted == command->body) return line;
  // `user add` is shown in its short form.
  auto& [row, arguments] = get<PlainCommand>(dotted);
  if (row->name == "user" && arguments.has("--new-user-password")) {
    arguments.leave_out("--new-user-password");
    arguments.set("USER", arguments.text("USER") + ":" + stand_in);
  }
  std::string out = to_text(dotted);
  for (std::size_t at = 0; (at = out.find(stand_in, at)) != std::string::npos;)
    out.replace(at, stand_in.size(), "\u2022\u2022\u2022\u2022");
  return out;
}

bool names_a_password(std::string_view line) {
  for (const std::string_view sign : {"--user", "user add", "user passwd", "--new-user-password"}) {
    if (line.contains(sign)) return true;
  }
  return false;
}

}  // namespace orrery::script
