#include "script/requests/client_submission.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "base/strings/excerpt.h"
#include "base/strings/go_duration.h"
#include "base/strings/split.h"
#include "base/switches/changes.h"
#include "base/text.h"
#include "script/console/shell/shell_command_translation.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/as_etcdctl.h"
#include "script/console/syntax/earlier_meaning.h"
#include "script/console/syntax/misplaced_flags.h"
#include "script/console/syntax/old_spellings.h"
#include "script/console/syntax/parser.h"
#include "script/requests/etcdctl_plan.h"
#include "script/requests/member_references.h"
#include "script/requests/password_hashing.h"
#include "script/requests/result_references.h"
#include "server/membership/membership.h"
#include "server/membership/peer_urls.h"
#include "sim/hash_label.h"
#include "sim/world_lookups.h"

namespace orrery::script {

namespace {

Result<std::uint32_t> client_of(const Arguments& arguments) {
  const Capture* client = arguments.find("--client");
  if (client == nullptr) return 1U;
  const std::uint32_t number = client_number(client->text);
  if (number == 0) {
    return fail(Errc::InvalidArgument, text("{}: clients are named c1, c2, ...", client->text));
  }
  return number;
}

// Normalizes any spelling of a local address ("https://localhost:2379/", ":2379") to "127.0.0.1:2379".
std::string plain_address(std::string_view endpoint) {
  constexpr std::array<std::string_view, 4> kThisMachine{"localhost", "[::1]", "0.0.0.0", ""};
  endpoint = host_of(endpoint);
  const std::size_t colon = endpoint.rfind(':');
  if (colon == std::string_view::npos) return std::string(endpoint);
  const bool is_here =
      std::ranges::find(kThisMachine, endpoint.substr(0, colon)) != kThisMachine.end();
  return (is_here ? "127.0.0.1" : std::string(endpoint.substr(0, colon))) +
         std::string(endpoint.substr(colon));
}

// Accepts "n2" or its address. Returns 0 if no member matches.
std::uint32_t endpoint_number(const sim::World& world, std::string_view word) {
  const std::string address = plain_address(word);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (plain_address(server::client_url_of(no)) == address) return no;
  }
  return member_number(world, word);
}

// The URLs at which a live server's member listens. Most simulated members have none.
std::vector<std::string> announced_urls(const sim::World& world, std::uint32_t no) {
  const std::vector<server::PeerPlace>& places = world.config().places;
  return comma_parts(no <= places.size() ? places[no - 1].client_url : "");
}

// Returns 0 if no member has announced the address.
std::uint32_t announcing_member(const sim::World& world, std::string_view word) {
  const std::string address = plain_address(word);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    for (const std::string& url : announced_urls(world, no)) {
      if (plain_address(url) == address) return no;
    }
  }
  return 0;
}

// A recorded line may have a default address that another member has announced, so only typed lines are translated.
void name_announced_endpoints(Arguments& arguments, const sim::World& world) {
  if (!arguments.has("--endpoints") || world.config().places.empty()) return;
  std::vector<std::string> items = comma_parts(arguments.text("--endpoints"));
  for (std::string& word : items) {
    const std::uint32_t no = announcing_member(world, word);
    if (no != 0 && no != endpoint_number(world, word)) word = member_text(no);
  }
  arguments.set("--endpoints", joined(items, ","));
}

std::unexpected<Error> no_endpoint(const sim::World& world, std::string_view word) {
  const std::string what = text("there is no member {}", word);
  if (!word.contains(':')) return fail(Errc::InvalidArgument, what);
  std::vector<std::string> known;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const std::vector<std::string> urls = announced_urls(world, no);
    const std::string url = urls.empty() ? server::client_url_of(no) : urls.front();
    known.push_back(text("n{} is {}", no, plain_address(url)));
  }
  return fail(Errc::InvalidArgument, what + ": " + joined(known, ", "));
}

using Endpoints = std::vector<std::uint32_t>;

Endpoints all_members(const sim::World& world) {
  Endpoints out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) out.push_back(no);
  return out;
}

// The members that --endpoints or --via select. If the result is empty, the client chooses.
Result<Endpoints> endpoints_of(const Arguments& arguments, const sim::World& world) {
  Endpoints out;
  if (arguments.is_on("--cluster") && !arguments.has(kAsEtcdctl)) return out;
  const std::string via = arguments.text(arguments.has("--endpoints") ? "--endpoints" : "--via");
  for (const std::string& word : comma_parts(via)) {
    const std::uint32_t no = endpoint_number(world, word);
    if (no == 0) return no_endpoint(world, word);
    out.push_back(no);
  }
  return out;
}

// The first of w1, w2, ... that no watch, poll or program has. Beyond the first few hundred it bisects, so that
// starting thousands of watches is not quadratic; it may then skip a gap that names chosen by the user have left.
std::string free_name(const sim::World& world, std::string_view stem) {
  constexpr std::size_t kTriedInOrder = 256;
  const auto name = [&](std::size_t number) { return text("{}{}", stem, number); };
  const auto is_taken = [&](std::size_t one) { return client_of_watch(world, name(one)) != 0; };
  std::size_t taken = 0;
  std::size_t free = 1;
  if (is_taken(kTriedInOrder)) free = kTriedInOrder;
  while (is_taken(free)) {
    taken = free;
    free = free < kTriedInOrder ? free + 1 : 2 * free;
  }
  while (free - taken > 1) {
    const std::size_t middle = taken + (free - taken) / 2;
    (is_taken(middle) ? taken : free) = middle;
  }
  return name(free);
}

client::Login login_of(const Arguments& arguments) {
  const std::string user = arguments.text("--user");
  const std::size_t colon = user.find(':');
  return {
      .name = user.substr(0, colon),
      .password = colon == std::string::npos ? "" : sim::without_hash_label(user.substr(colon + 1)),
      .keeps_token = arguments.is_on("--keep-token") || arguments.is_on("--recorded")};
}

// `auth login` asks for a token even if its client has one, which it then goes on using.
Result<void> complete_login(client::BeginCall& call, const client::Client* client) {
  auto* request = get_if<rpc::AuthenticateRequest>(get_if<rpc::AuthRequest>(&call.request));
  if (request == nullptr) return {};
  if (call.login.name.empty())
    return fail(Errc::InvalidArgument, "`auth login` needs --user=NAME:PASSWORD");
  request->name = call.login.name;
  if (client == nullptr) return {};
  for (const auto& [number, earlier] : client->calls()) {
    if (earlier.login.keeps_token && earlier.login.name == call.login.name &&
        !earlier.auth.token.empty()) {
      call.login.keeps_token = false;
      break;
    }
  }
  return {};
}

// The single endpoint that was named, or 0 to let the client choose.
std::uint32_t only(const Endpoints& endpoints) {
  return endpoints.size() == 1 ? endpoints.front() : 0;
}

bool asks_for_leader(const rpc::Request& request) {
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request);
  return maintenance != nullptr && holds_alternative<rpc::MoveLeaderRequest>(*maintenance);
}

// The member that `move-leader` ends up asking.
std::uint32_t leader_among(const sim::World& world, const Endpoints& endpoints) {
  const std::uint32_t leader = sim::leader_number(world);
  const bool listed = std::ranges::find(endpoints, leader) != endpoints.end();
  return endpoints.empty() || listed ? leader : endpoints.front();
}

struct Whom {
  std::uint32_t client = 0;
  Endpoints endpoints;
};

Result<Whom> whom_of(const Arguments& arguments, const sim::World& world) {
  const auto client = client_of(arguments);
  if (!client) return fail(client.error());
  if (arguments.is_on("--keep-token") && !arguments.has("--user")) {
    return fail(Errc::InvalidArgument,
                "--keep-token needs --user=NAME:PASSWORD, with which the client logs in again if "
                "its token is rejected");
  }
  auto endpoints = endpoints_of(arguments, world);
  if (!endpoints) return fail(endpoints.error());
  return Whom{.client = *client, .endpoints = std::move(*endpoints)};
}

client::PrintStyle style_in(const PlainCommand& typed, const sim::World& world) {
  client::PrintStyle out = style_of(typed.arguments);
  out.as_etcdctl = typed.arguments.has(kAsEtcdctl) && !typed.arguments.is_on("--with-deadline");
  if (out.as_etcdctl || !differs_as_etcdctl(*typed.row, typed.arguments))
    choose_etcdctl(out, world);
  return out;
}

Result<void> choose_timeout(client::CallPlan& plan, const Arguments& arguments) {
  // The timeout is added to the clock, so it has to stay far from overflowing.
  constexpr Nanos kLongestTimeout = seconds(360'000'000);
  if (!arguments.has("--command-timeout")) return {};
  const std::string value = arguments.text("--command-timeout");
  const Nanos timeout = parse_go_duration(value).value_or(Nanos(0));
  if (timeout <= Nanos(0)) {
    return fail(
        Errc::InvalidArgument,
        text("expected a positive duration such as 500ms or 40s for --command-timeout, found {}",
             excerpt(value)));
  }
  plan.timeout = std::min(timeout, kLongestTimeout);
  plan.has_chosen_timeout = true;
  return {};
}

// clientv3 checks the URLs of an update itself, because etcd does not.
Result<void> check_updated_urls(const rpc::Request& request, const sim::World& world) {
  const auto* update = get_if<rpc::MemberUpdateRequest>(get_if<rpc::ClusterRequest>(&request));
  if (update == nullptr) return {};
  const server::ChangeSet& changes = world.member(1).behavior().changes;
  if (!changes.has(server::Change::UpdateAcceptsAnyUrl) ||
      server::parse_peer_urls(update->peer_urls, changes.has(server::Change::SocketUrlsHavePaths)))
    return {};
  return fail(Errc::InvalidArgument, text("expected peer URLs such as http://HOST:PORT, found {}",
                                          excerpt(joined(update->peer_urls, ","))));
}

// -- These fill in a request's endpoint, user and name, and return the client that owns it.

void route_to_one_member(client::BeginCall& call, const Endpoints& endpoints,
                         const sim::World& world) {
  const bool needs_leader = asks_for_leader(call.request);
  call.via = needs_leader ? leader_among(world, endpoints) : only(endpoints);
  call.plan.finds_leader = needs_leader && call.style.as_etcdctl && !endpoints.empty();
  if (endpoints.size() > 1 || call.plan.finds_leader) call.endpoints = endpoints;
}

Result<std::uint32_t> complete(client::BeginCall& call, PlainCommand& typed,
                               const sim::World& world) {
  const auto whom = whom_of(typed.arguments, world);
  if (!whom) return fail(whom.error());
  if (const auto valid = check_updated_urls(call.request, world); !valid)
    return fail(valid.error());
  const Endpoints& endpoints = whom->endpoints;
  call.login = login_of(typed.arguments);
  if (const auto done = complete_login(call, sim::find_client(world, whom->client)); !done)
    return fail(done.error());
  call.style = style_in(typed, world);
  if (typed.arguments.is_on("--cluster")) {
    call.endpoints = all_members(world);
    if (call.style.as_etcdctl)
      call.plan.lists_members_at = endpoints.empty() ? call.endpoints : endpoints;
  } else if (call.each) {
    call.endpoints = endpoints.empty() ? Endpoints{1} : endpoints;
  } else {
    route_to_one_member(call, endpoints, world);
  }
  call.plan.gets_roles = typed.arguments.is_on("--detail");
  if (call.style.as_etcdctl) plan_as_etcdctl(call, world);
  if (const auto chosen = choose_timeout(call.plan, typed.arguments); !chosen)
    return fail(chosen.error());
  return whom->client;
}

std::string_view name_stem_of(std::string_view command) {
  if (command == "watch") return "w";
  if (command == "poll") return "p";
  if (command == "lease") return "keepalive";
  return command;
}

// Handles a watch, a poll or a program. An unnamed one gets the first free name of w1, w2, ...
template <class Named>
  requires requires(Named& one) { one.name, one.via; }
Result<std::uint32_t> complete(Named& one, PlainCommand& typed, const sim::World& world) {
  const auto whom = whom_of(typed.arguments, world);
  if (!whom) return fail(whom.error());
  one.via = only(whom->endpoints);
  if constexpr (requires { one.login; }) one.login = login_of(typed.arguments);
  if constexpr (requires { one.style; }) one.style = style_in(typed, world);
  if constexpr (requires { one.endpoints; }) {
    if (whom->endpoints.size() > 1) one.endpoints = whom->endpoints;
  }
  const std::string_view stem = name_stem_of(typed.row->name);
  if (one.name.empty()) one.name = free_name(world, stem);
  typed.arguments.set("--name", one.name);
  return whom->client;
}

std::string last_watch(const sim::World& world) {
  std::string out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, watch] : client->watches()) {
      const bool is_there = watch.state != client::Watch::State::Canceled;
      if (is_there && !watch.name.empty()) out = watch.name;
    }
  }
  return out;
}

// A command that names an existing watch, poll or program is submitted by the client that owns it.
template <class OfNamed>
Result<std::uint32_t> complete(OfNamed& one, PlainCommand& typed, const sim::World& world) {
  if (one.name.empty()) one.name = last_watch(world);
  if (one.name.empty())
    return fail(Errc::InvalidState, "no watch has been created; start one with `watch KEY`");
  typed.arguments.set("WATCH", one.name);
  const std::uint32_t client = client_of_watch(world, one.name);
  if (client == 0) {
    const bool is_member = member_number(world, one.name) != 0;
    return fail(Errc::NotFound,
                text("there is no watch {}{}", one.name,
                     is_member ? "; that name belongs to a member, and this command applies only "
                                 "to watches. To pause and resume a member, use `freeze` and `thaw`"
                               : ""));
  }
  return client;
}

// The command line without the parts that say how to submit the request.
std::string line_of(PlainCommand typed, const sim::World& world) {
  typed.arguments.leave_out("--client");
  typed.arguments.leave_out("--background");
  return to_text(without_implied_flags(std::move(typed), world.config().settings.model()));
}

Result<sim::Submit> completed(client::ClientCommand command, PlainCommand typed,
                              const sim::World& world) {
  return visit(
      [&](auto& one) -> Result<sim::Submit> {
        if constexpr (requires { one.line; }) {
          const auto client = complete(one, typed, world);
          if (!client) return fail(client.error());
          one.line = line_of(std::move(typed), world);
          return sim::Submit{.client = *client, .command = std::move(command)};
        }
        return fail(Errc::Unsupported,
                    "this request came from a real etcd client over the network, so it cannot be "
                    "entered as a console command");
      },
      command);
}

Result<sim::Submit> submitted(const PlainCommand& plain, const sim::World& world) {
  auto typed = resolved(plain, world);
  if (!typed) return fail(typed.error());
  typed = with_implied_flags(std::move(*typed), world.config().settings.model());
  auto command = typed->row->begin(typed->arguments);
  if (!command) return fail(command.error());
  return completed(std::move(*command), std::move(*typed), world);
}

}  // namespace

std::vector<std::string> comma_parts(std::string_view list) {
  std::vector<std::string> out;
  while (!list.empty()) {
    out.emplace_back(list.substr(0, list.find(',')));
    list.remove_prefix(std::min(out.back().size() + 1, list.size()));
  }
  return out;
}

client::PrintStyle style_of(const Arguments& arguments) {
  client::PrintStyle out{.hex = arguments.is_on("--hex"),
                         .value_only = arguments.is_on("--print-value-only")};
  const std::string format = arguments.text("--write-out");
  if (format == "json") out.write_out = client::WriteOut::Json;
  if (format == "fields") out.write_out = client::WriteOut::Fields;
  if (format == "table") out.write_out = client::WriteOut::Table;
  return out;
}

bool is_submission(const CommandBody& body) {
  const auto* typed = get_if<PlainCommand>(&body);
  return typed != nullptr && typed->row->begin != nullptr && typed->row->begin(typed->arguments);
}

Result<sim::Submit> submission_of(const CommandBody& body, const sim::World& world) {
  if (!is_submission(body))
    return fail(Errc::InvalidArgument, "expected a client command, such as put or get");
  PlainCommand typed = get<PlainCommand>(body);
  if (const auto fits = refuse_misplaced_flags(typed);
      !fits && !has_earlier_meaning(world.config()))
    return fail(fits.error());
  name_announced_endpoints(typed.arguments, world);
  const auto filled = with_results_filled(typed, world);
  if (!filled) return fail(filled.error());
  return submitted(filled->value_or(typed), world);
}

Result<sim::Submit> parse_submission(std::string_view text_form, const sim::World& world) {
  const std::size_t blank = text_form.find(' ');
  const std::uint32_t client = client_number(text_form.substr(0, blank));
  if (client == 0 || blank == std::string_view::npos) {
    return fail(Errc::Syntax, text("cannot read the action {}: expected a client and its command, "
                                   "e.g. c1 put hello world1",
                                   excerpt(text_form)));
  }
  if (text_form.substr(blank + 1).starts_with("guest ")) {
    auto external_client = client::parse_external_client(text_form.substr(blank + 1));
    if (!external_client) return fail(external_client.error());
    return sim::Submit{.client = client, .command = std::move(*external_client)};
  }
  const std::string_view stored = text_form.substr(blank + 1);
  const std::string line = in_current_spelling(stored);
  const auto command = parse_command_text("", line);
  if (!command) return fail(Errc::Syntax, command.error().detail);
  if (!is_submission(command->body)) {
    return fail(Errc::Syntax,
                text("{}: expected a client command, such as put or get", excerpt(text_form)));
  }
  auto submit = submitted(get<PlainCommand>(command->body), world);
  if (!submit) return submit;
  submit->client = client;
  // A client keeps its command line, so the run's digests cover the words as they were stored.
  const auto keep_words = [&](auto& one) {
    if constexpr (requires { one.line; }) one.line = std::string(stored);
  };
  if (line != stored) visit(keep_words, submit->command);
  return submit;
}

Result<sim::Action> parse_any_action(std::string_view text_form, const sim::World& world) {
  const std::size_t blank = text_form.find(' ');
  if (client_number(text_form.substr(0, blank)) == 0) return sim::parse_action(text_form);
  auto submit = parse_submission(text_form, world);
  if (!submit) return fail(submit.error());
  return sim::Action(std::move(*submit));
}

}  // namespace orrery::script
