#include "replay/remedy_requests.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/hash_label.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

// -- lines. A recorded line has its flags last, in the form --name=value.

// The words of a line, each with the space before it.
std::vector<std::string_view> words_of_line(std::string_view line) {
  std::vector<std::string_view> out;
  std::size_t begin = 0;
  bool is_quoted = false;
  for (std::size_t at = 0; at < line.size(); ++at) {
    if (line[at] == '\\') {
      ++at;
    } else if (line[at] == '"') {
      is_quoted = !is_quoted;
    } else if (line[at] == ' ' && !is_quoted) {
      out.push_back(line.substr(begin, at - begin));
      begin = at;
    }
  }
  out.push_back(line.substr(begin));
  return out;
}

// Removes the option from the line, and returns it.
std::string take_option(std::string& line, std::string_view name) {
  std::string rest;
  std::string out;
  for (const std::string_view word : words_of_line(line))
    (word.substr(0, word.find('=')) == text(" --{}", name) ? out : rest) += word;
  line = std::move(rest);
  return out;
}

void set_option(std::string& line, std::string_view name, std::string_view value) {
  take_option(line, name);
  line += text(" --{}{}{}", name, value.empty() ? "" : "=", value);
}

// -- requests

template <class Command>
auto* request_in_command(Command* command) {
  auto* call = get_if<client::BeginCall>(command);
  return call == nullptr ? nullptr : &call->request;
}

template <class Command>
auto* ttl_in(Command* command) {
  auto* grant =
      get_if<rpc::LeaseGrantRequest>(get_if<rpc::LeaseRequest>(request_in_command(command)));
  if (grant != nullptr) return &grant->ttl;
  auto* program = get_if<client::BeginProgram>(command);
  auto* hold = get_if<client::LockHold>(program == nullptr ? nullptr : &program->work);
  // As in etcdctl, `elect` has no --ttl.
  return hold != nullptr && hold->kind == client::LockHold::Kind::Lock ? &hold->ttl : nullptr;
}

template <class Command>
auto* permission_in(Command* command) {
  auto* grant = get_if<rpc::AuthRoleGrantPermissionRequest>(
      get_if<rpc::AuthRequest>(request_in_command(command)));
  return grant == nullptr || !grant->permission ? nullptr : &*grant->permission;
}

template <class Command>
auto* addition_in(Command* command) {
  return get_if<rpc::MemberAddRequest>(get_if<rpc::ClusterRequest>(request_in_command(command)));
}

bool set_consistency(client::ClientCommand& command, bool is_serializable) {
  auto* request = get_if<rpc::RangeRequest>(request_in_command(&command));
  if (request == nullptr) return false;
  request->serializable = is_serializable;
  set_option(get<client::BeginCall>(command).line, "consistency", is_serializable ? "s" : "l");
  return true;
}

client::BeginWatch* with_watch_option(client::ClientCommand& command, std::string_view name) {
  auto* watch = get_if<client::BeginWatch>(&command);
  if (watch != nullptr) set_option(watch->line, name, "");
  return watch;
}

// Root's last login, or else the password of `user add root`, with the option that gives it on a line.
std::optional<std::pair<client::Login, std::string>> root_login(const sim::World& world) {
  const FoundCall login = last_call(world, [](const client::Call& call) {
    return call.login.name == "root" && call.program == 0 && call.login_for_watch == 0 &&
           !call.auth.has_failed;
  });
  const FoundCall creation = last_call(world, [](const client::Call& call) {
    const auto* user = get_if<rpc::AuthUserAddRequest>(get_if<rpc::AuthRequest>(&call.request));
    return user != nullptr && user->name == "root";
  });
  if (!login && !creation) return std::nullopt;
  std::string line = (login ? login : creation).call->line;
  if (login)
    return std::pair(client::Login{"root", login.call->login.password}, take_option(line, "user"));
  const std::string option = take_option(line, "new-user-password");
  const std::string password = option.substr(option.find('=') + 1);
  if (password.empty() || password.starts_with('"')) return std::nullopt;
  return std::pair(client::Login{"root", sim::without_hash_label(password)},
                   " --user=root:" + password);
}

// An operator's command. It runs as root if authentication is on and the run shows root's password, and
// otherwise as that request did.
client::BeginCall operator_command(const sim::World& world, const client::BeginCall& refused,
                                   const std::string& line, rpc::Request request) {
  const server::VolatileState* memory = sim::find_furthest(world);
  const auto root = memory != nullptr && memory->auth.enabled() ? root_login(world) : std::nullopt;
  std::string source = refused.line;
  return {.line = line + (root ? root->second : take_option(source, "user")),
          .request = std::move(request),
          .login =
              root ? root->first
                   : client::Login{.name = refused.login.name, .password = refused.login.password}};
}

// One command for each member of the cluster that matches.
template <class Request, class Predicate>
RemedyCommands member_commands(const sim::World& world, const client::BeginCall& refused,
                               std::string_view verb, const Predicate& matches) {
  const server::VolatileState* memory = sim::find_furthest(world);
  RemedyCommands out;
  if (memory == nullptr) return out;
  for (const auto& [id, member] : memory->membership.members()) {
    if (!matches(member)) continue;
    out.push_back(operator_command(world, refused, text("member {} {:x}", verb, id.value()),
                                   rpc::ClusterRequest(Request{id})));
  }
  return out;
}

template <class Request>
RemedyCommands learner_command(const sim::World& world, const client::BeginCall& refused,
                               std::string_view verb) {
  RemedyCommands out = member_commands<Request>(
      world, refused, verb, [](const rpc::Member& member) { return member.is_learner; });
  if (!out.empty()) out.resize(1);
  return out;
}

}  // namespace

const rpc::RangeRequest* range_request_of(const client::ClientCommand* command) {
  return get_if<rpc::RangeRequest>(request_in_command(command));
}

std::optional<std::int64_t> ttl_of(const client::ClientCommand* command) {
  const std::int64_t* ttl = ttl_in(command);
  return ttl == nullptr ? std::nullopt : std::optional(*ttl);
}

std::optional<Bytes> prefix_meant_by(const client::ClientCommand* command) {
  const rpc::Permission* permission = permission_in(command);
  if (permission == nullptr || !permission->range_end.empty()) return std::nullopt;
  Bytes out(permission->key.view());
  if (out.ends_with('*')) out.pop_back();
  return out.empty() ? std::nullopt : std::optional(out);
}

bool adds_absent_voter(const client::ClientCommand* command, const sim::World& world) {
  const rpc::MemberAddRequest* add = addition_in(command);
  const server::VolatileState* memory = sim::find_furthest(world);
  if (add == nullptr || add->is_learner || memory == nullptr) return false;
  return std::ranges::any_of(memory->membership.members(), [&](const auto& row) {
    return row.second.peer_urls == add->peer_urls && world.number_of(row.first) == 0;
  });
}

bool add_as_learner(client::ClientCommand& command, std::int64_t /*value*/) {
  rpc::MemberAddRequest* add = addition_in(&command);
  if (add == nullptr) return false;
  add->is_learner = true;
  set_option(get<client::BeginCall>(command).line, "learner", "");
  return true;
}

bool make_linearizable(client::ClientCommand& command, std::int64_t /*value*/) {
  return set_consistency(command, false);
}

bool make_serializable(client::ClientCommand& command, std::int64_t /*value*/) {
  return set_consistency(command, true);
}

bool set_lease_ttl(client::ClientCommand& command, std::int64_t value) {
  std::int64_t* ttl = ttl_in(&command);
  if (ttl == nullptr) return false;
  *ttl = value;
  if (auto* lock = get_if<client::BeginProgram>(&command)) {
    set_option(lock->line, "ttl", text("{}", value));
    return true;
  }
  constexpr std::string_view kVerb = "grant ";
  std::string& line = get<client::BeginCall>(command).line;
  const std::size_t at = line.find(kVerb) + kVerb.size();
  line.replace(at, line.find(' ', at) - at, text("{}", value));
  return true;
}

bool require_leader(client::ClientCommand& command, std::int64_t /*value*/) {
  client::BeginWatch* watch = with_watch_option(command, "require-leader");
  if (watch != nullptr) watch->needs_leader = true;
  return watch != nullptr;
}

bool ask_for_progress(client::ClientCommand& command, std::int64_t /*value*/) {
  client::BeginWatch* watch = with_watch_option(command, "progress-notify");
  if (watch != nullptr) watch->request.progress_notify = true;
  return watch != nullptr;
}

bool ask_for_previous_values(client::ClientCommand& command, std::int64_t /*value*/) {
  client::BeginWatch* watch = with_watch_option(command, "prev-kv");
  if (watch != nullptr) watch->request.prev_kv = true;
  return watch != nullptr;
}

bool grant_prefix(client::ClientCommand& command, std::int64_t /*value*/) {
  const std::optional<Bytes> prefix = prefix_meant_by(&command);
  if (!prefix) return false;
  rpc::Permission& permission = *permission_in(&command);
  std::string& line = get<client::BeginCall>(command).line;
  if (permission.key.view() != *prefix) {
    // The key is the last word before the flags.
    std::size_t end = 0;
    for (const std::string_view word : words_of_line(line)) {
      if (word.starts_with(" --")) break;
      end += word.size();
    }
    const std::size_t star = line.rfind('*', end);
    if (star == std::string::npos) return false;
    line.erase(star, 1);
  }
  set_option(line, "prefix", "");
  permission.key = Blob(*prefix);
  permission.range_end = Blob(rpc::prefix_end(*prefix));
  return true;
}

RemedyCommands reclaim_space(const sim::World& world, const client::BeginCall& request) {
  const server::VolatileState* memory = sim::find_furthest(world);
  RemedyCommands out;
  if (memory == nullptr) return out;
  const std::int64_t revision = memory->store.current_revision();
  if (revision > memory->store.compact_revision()) {
    out.push_back(operator_command(world, request, text("compaction {} --physical", revision),
                                   rpc::CompactionRequest{.revision = revision, .physical = true}));
  }
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up()) continue;
    out.push_back(operator_command(world, request, text("defrag --endpoints=n{}", no),
                                   rpc::MaintenanceRequest(rpc::DefragmentRequest{})));
    out.back().endpoints = {no};
    out.back().each = true;
  }
  rpc::AlarmRequest disarm;
  disarm.action = rpc::AlarmAction::Deactivate;
  out.push_back(operator_command(world, request, "alarm disarm", rpc::MaintenanceRequest(disarm)));
  return out;
}

RemedyCommands remove_dead_members(const sim::World& world, const client::BeginCall& request) {
  const auto* change = get_if<rpc::ClusterRequest>(&request.request);
  const auto* removal = get_if<rpc::MemberRemoveRequest>(change);
  if (removal == nullptr && get_if<rpc::MemberAddRequest>(change) == nullptr) return {};
  return member_commands<rpc::MemberRemoveRequest>(
      world, request, "remove", [&](const rpc::Member& member) {
        return !member.is_learner && (removal == nullptr || removal->id != member.id) &&
               sim::find_running(world, narration::number_of(world, member.id)) == nullptr;
      });
}

RemedyCommands grant_permission(const sim::World& world, const client::BeginCall& request) {
  const server::VolatileState* memory = sim::find_furthest(world);
  const rpc::UserRow* user =
      memory == nullptr ? nullptr : memory->auth.users().find(request.login.name);
  if (user == nullptr || user->roles.empty() ||
      holds_alternative<rpc::AuthRequest>(request.request) || !root_login(world))
    return {};
  const bool writes = narration::is_write(request.request);
  const std::string& role = user->roles.front();
  RemedyCommands out;
  for (const auto& [key, end] : trace::keys_in(request.request)) {
    std::string line = text("role grant-permission {} {}", role, writes ? "readwrite" : "read");
    for (const std::string_view word : {std::string_view(role), key.view(), end.view()}) {
      if (!word.empty() && (shell_word(word) != word || word.starts_with('-')))
        return {};  // it would need quotes
    }
    line += text(" {}{}{}", key.view(), end.empty() ? "" : " ", end.view());
    const rpc::Permission permission{
        writes ? rpc::PermissionType::ReadWrite : rpc::PermissionType::Read, key, end};
    out.push_back(
        operator_command(world, request, line,
                         rpc::AuthRequest(rpc::AuthRoleGrantPermissionRequest{role, permission})));
  }
  return out;
}

RemedyCommands promote_learner(const sim::World& world, const client::BeginCall& request) {
  return learner_command<rpc::MemberPromoteRequest>(world, request, "promote");
}

RemedyCommands remove_learner(const sim::World& world, const client::BeginCall& request) {
  return learner_command<rpc::MemberRemoveRequest>(world, request, "remove");
}

RemedyCommands send_again(const sim::World& /*world*/, const client::BeginCall& request) {
  return {request};
}

RemedyCommands send_to_leader(const sim::World& world, const client::BeginCall& request) {
  const std::uint32_t leader = steady_leader(world);
  if (leader == 0 || leader == request.via || request.each) return {};
  client::BeginCall out = request;
  take_option(out.line, "via");
  set_option(out.line, "endpoints", text("n{}", leader));
  out.via = leader;
  out.endpoints = {};
  return {out};
}

}  // namespace orrery::explain
