// Implements the steps that scenarios are made of: steering an election, and sending client requests.
#include <algorithm>

#include "base/text.h"
#include "course/raft_grader/scenario.h"
#include "sim/world_lookups.h"

namespace orrery::course::raft_grader {

namespace {

const client::Call* find_call(const sim::World& world, ClientCall call) {
  const client::Client* client = sim::find_client(world, call.client);
  return client == nullptr ? nullptr : client->calls().find(call.number);
}

}  // namespace

// -- elections

// A deposed leader may never learn of the later term from these members alone: some implementations ignore stale
// messages, and a leader ignores PreVote. So progress is only required once it can hear everyone.
void Scenario::expect_progress(const Group& group, const std::string& why) {
  const Node current = leader(group);
  const auto is_deposed = [&](Node node) { return leads(node) && node != current; };
  const bool is_partial = std::ranges::any_of(all_but(group), [&](Node one) { return is_up(one); });
  need(!is_partial || std::ranges::none_of(group, is_deposed), "the old leader to step down");
  fail_with(SafetyEventKind::Silence, why + why_stuck(group), current == 0);
}

Node Scenario::expect_leader(const Group& group) {
  const auto is_agreed = [&] {
    const Node found = leader(group);
    const auto knows_term = [&](Node node) { return term(node) == term(found); };
    return found != 0 && std::ranges::all_of(group, knows_term);
  };
  if (wait(is_agreed, timing_.time_limit())) return leader(group);
  expect_progress(group, text("Expected {} to agree on a leader, but they did not within {}.",
                              names_of(group), duration_text(timing_.time_limit())));
  return group.front();
}

bool Scenario::try_elect(Node candidate, const Group& voters) {
  Group group = voters;
  group.push_back(candidate);
  const std::uint64_t old_term = leads(candidate) ? term(candidate) : 0;
  const auto has_won = [&] { return leader(group) == candidate && term(candidate) > old_term; };
  pause(all());
  resume({candidate});
  connect_star(candidate, voters);
  if (wait(has_won, 4 * timing_.election)) return true;
  // A voter may refuse until its own election timeout has fired (dissertation 4.2.3). The voters get no messages
  // meanwhile, so none of them can win.
  for (const Node voter : voters) cut(candidate, voter);
  resume(voters);
  run(2 * timing_.election);
  pause(voters);
  connect_star(candidate, voters);
  if (wait(has_won, timing_.election)) return true;
  // By now it has answered the voters, so whatever else it sends is its own request.
  const std::uint64_t before = sent(candidate, voters.front());
  if (wait(has_won, 5 * timing_.election)) return true;
  need(sent(candidate, voters.front()) > before, text("n{} to start an election", candidate));
  return false;
}

void Scenario::elect(Node candidate, const Group& voters) {
  need(try_elect(candidate, voters),
       text("n{} to win an election with the votes of {}", candidate, names_of(voters)));
}

void Scenario::campaign(Node candidate, const Group& voters) {
  pause(all());
  resume({candidate});
  connect_star(candidate, voters);
  const std::uint64_t before = term(candidate);
  need(wait([&] { return is_candidate(candidate) && term(candidate) > before; },
            4 * timing_.election),
       text("n{} to become a candidate in a new term", candidate));
  for (const Node voter : voters) block(candidate, voter);
  run(std::min(timing_.heartbeat, timing_.election / 4));  // the requests may wait for the disk
  pause({candidate});
}

// -- clients

ClientCall Scenario::submit(const std::string& request, const Group& endpoints,
                            std::uint32_t client) {
  // A request sent at the very time of a response would count as concurrent with it.
  if (last_response_ == now()) run(kMillisecond / 100);
  const auto is_busy = [&](std::uint32_t no) {
    const client::Client* found = sim::find_client(world(), no);
    return found != nullptr && !found->open_calls().empty();
  };
  if (client == 0) {
    for (client = 1; is_busy(client);) ++client;
  }
  std::vector<std::string> names;
  for (const Node node : endpoints) names.push_back(text("n{}", node));
  const std::size_t verb = request.find(' ');
  const client::Client* known = sim::find_client(world(), client);
  const ClientCall call{.client = client, .number = known == nullptr ? 1 : known->next_call()};
  if (!is_running()) return call;
  cluster_.ask(text("c{} {} --endpoints={}{}", client, request.substr(0, verb), joined(names, ","),
                    request.substr(verb)));
  return call;
}

ClientCall Scenario::put(Node via, std::string_view key) {
  return submit(text("put {} {}", key, ++values_), {via});
}

void Scenario::copy_request(ClientCall call, Duration until) {
  const client::Call* found = find_call(world(), call);
  if (found == nullptr) return;
  const sim::ChannelId channel{server::client_address(call.client),
                               server::member_address(found->via), server::Channel::Calls};
  const sim::ChannelState* state = world().network().channels().find(channel);
  if (state == nullptr || state->queue.empty()) return;
  delay_copy({channel.from, channel.to, channel.channel, state->queue.back().number}, until);
}

void Scenario::release_copy(ClientCall call, Node via) {
  delayed_.release(
      {server::client_address(call.client), server::member_address(via), server::Channel::Calls});
}

bool Scenario::is_open(ClientCall call) const {
  const client::Call* found = find_call(world(), call);
  return found != nullptr && !found->answer;
}

bool Scenario::succeeded(ClientCall call) const {
  const client::Call* found = find_call(world(), call);
  return found != nullptr && found->answer && !found->answer->error;
}

bool Scenario::await(ClientCall call) {
  wait([&] { return !is_open(call); }, 4 * timing_.election);
  return succeeded(call);
}

bool Scenario::request_until(const Group& group, const std::function<ClientCall(Node)>& request,
                             Duration deadline) {
  while (now() < deadline && wait([&] { return leader(group) != 0; }, deadline - now())) {
    const Node via = leader(group);
    const ClientCall call = request(via);
    wait([&] { return !is_open(call) || leader(group) != via; }, 4 * timing_.election);
    if (succeeded(call)) return true;
    // A new leader may refuse requests until it has committed an entry.
    run(std::max(timing_.heartbeat, timing_.election / 2));
  }
  return false;
}

Node Scenario::write(const Group& group, std::string_view key) {
  Node last = group.front();
  const auto request = [&](Node via) { return put(last = via, key); };
  if (request_until(group, request, now() + timing_.time_limit())) return last;
  expect_progress(group, text("Expected {} to acknowledge a write, but no write succeeded within "
                              "{}, although they are a majority and connected.",
                              names_of(group), duration_text(timing_.time_limit())));
  return last;
}

// A write comes first, because a leader without a no-op cannot serve ReadIndex before it has committed an entry.
void Scenario::read(const Group& group) {
  const auto request = [&](Node) { return submit("get a", {write(group)}); };
  if (request_until(group, request, now() + timing_.time_limit())) return;
  expect_progress(group, text("Expected {} to answer a read, but no read succeeded within {}, "
                              "although they are a majority and connected.",
                              names_of(group), duration_text(timing_.time_limit())));
}

Node Scenario::converge(const Group& group) {
  const Duration deadline = now() + timing_.time_limit();
  Node current = group.front();
  while (is_running()) {
    const std::uint64_t before = cluster_.monitor().last_applied();
    current = write(group);
    const auto is_behind = [&](Node node) {
      return applied(node) <= before || applied(node) < applied(current);
    };
    if (wait([&] { return std::ranges::none_of(group, is_behind); }, 4 * timing_.election)) break;
    if (now() < deadline || !is_running()) continue;
    const Node behind = *std::ranges::find_if(group, is_behind);
    expect_progress(
        group, text("Expected every member to apply the write that n{} acknowledged, but n{} has "
                    "applied {} after {}.",
                    current, behind,
                    applied(behind) == 0 ? std::string("nothing")
                                         : text("entries only up to index {}", applied(behind)),
                    duration_text(timing_.time_limit())));
  }
  return current;
}

Node Scenario::warm_up() {
  expect_leader(all());
  return converge(all());
}

void Scenario::recover() {
  restore();
  converge(all());
}

void Scenario::finish() {
  is_finishing_ = is_running();
  recover();
}

}  // namespace orrery::course::raft_grader
