// Defines what must be true for each sentence about stores, leases, members, watches and clients.
#include <algorithm>
#include <cstdlib>

#include "base/strings/split.h"
#include "base/text.h"
#include "narration/granted_leases.h"
#include "tests/debugger/narration/durable.h"
#include "tests/debugger/narration/judge.h"

namespace orrery::narration::testing {
namespace {

using server::VolatileState;

// Do the words show these bytes? Cut ones show how they begin; those that are no text are not compared.
bool shows(std::string_view text, BytesView bytes) {
  if (text == "\"\"") return bytes.empty();
  if (text.starts_with("0x") || text.find('\\') != std::string_view::npos) return true;
  if (!text.ends_with("...")) return text == bytes;
  return bytes.starts_with(text.substr(0, text.size() - 3));
}

// "hello = world2"
bool shows_pair(std::string_view text, const mvccpb::KeyValue& pair) {
  const std::size_t equals = text.find(" = ");
  return equals == std::string_view::npos ||
         (shows(text.substr(0, equals), pair.key) && shows(text.substr(equals + 3), pair.value));
}

std::vector<mvccpb::Event> changes_of(const VolatileState& memory, std::int64_t revision) {
  const auto events = memory.store.events_in(memory.backend, revision, revision + 1);
  return events ? *events : std::vector<mvccpb::Event>{};
}

// Of the members whose store has this revision, does one hold what the words say of it? True where none can say.
bool some_store_holds(const Statement& c, std::string_view text, std::int64_t revision) {
  if (!c.is_sound()) return true;
  bool was_queried = false;
  for (std::uint32_t no = 1; no <= c.step.after.member_count(); ++no) {
    const server::Member& one = c.step.after.member(no);
    if (!one.up() || one.running().store.current_revision() < revision) continue;
    if (one.running().store.compact_revision() >= revision) return true;
    was_queried = true;
    for (const mvccpb::Event& event : changes_of(one.running(), revision)) {
      if (shows_pair(text, event.kv)) return true;
    }
  }
  return !was_queried;
}

// -- stores

bool holds_value(const Statement& c) {
  const auto revision = static_cast<std::int64_t>(c.number("rev"));
  const auto events = changes_of(c.is(), revision);
  return events.size() == 1 && shows(c.word("key"), events.front().kv.key) &&
         shows(c.word("value"), events.front().kv.value) &&
         c.is().store.current_revision() == revision;
}

bool holds_key_no_more(const Statement& c) {
  const auto events = changes_of(c.is(), static_cast<std::int64_t>(c.number("rev")));
  if (events.size() != 1 || !shows(c.word("key"), events.front().kv.key)) return false;
  const auto found = c.is().store.find(c.is().backend, backend::View::Read, events.front().kv.key,
                                       c.is().store.current_revision());
  return found && !*found;
}

bool holds_changes(const Statement& c) {
  return changes_of(c.is(), static_cast<std::int64_t>(c.number("rev"))).size() == c.number("count");
}

// Reads before it are refused, reads at it are not.
bool compacted(const Statement& c) {
  const auto revision = static_cast<std::int64_t>(c.number("rev"));
  const auto is_gone = [&](std::int64_t at) {
    rpc::RangeRequest request;
    request.key = Blob("k");
    request.revision = at;
    const auto found = c.is().store.range(c.is().backend, request);
    return !found && found.error().code == Errc::Compacted;
  };
  return (revision < 2 || is_gone(revision - 1)) && !is_gone(revision);
}

bool file_holds(const Statement& c) {
  return store_on_disk(c.member()).value() == c.number("last");
}

bool file_shows_old_state(const Statement& c) {
  return store_in(c.member().disk()) == store_in(c.step.before.member(c.no("n")).disk());
}

bool crash_shows_old_state(const Statement& c) {
  return store_on_disk(c.member()) == store_on_disk(c.step.before.member(c.no("n")));
}

bool is_full(const Statement& c) {
  const server::Member& full = c.member(c.word("m").empty() ? "whose" : "m");
  return std::ranges::any_of(
      c.is().alarms.list(rpc::AlarmType::NoSpace),
      [&](const rpc::AlarmMember& one) { return one.member_id == full.id(); });
}

bool has_space(const Statement& c) {
  return !c.is().alarms.any(rpc::AlarmType::NoSpace);
}

bool releases_readers(const Statement& c) {
  return c.is().applied.value() >= c.number("last");
}

bool releases_readers_early(const Statement& c) {
  return !releases_readers(c);
}

// -- leases, users, members

LeaseId lease_of(const Statement& c) {
  const std::string digits = c.word("lease");
  if (digits.starts_with('L'))
    return GrantedLeases(c.step.after).id_of(std::stoul(digits.substr(1)));
  return LeaseId(static_cast<std::int64_t>(std::strtoull(digits.c_str(), nullptr, 16)));
}

bool lease_over(const Statement& c) {
  const bool had_it = c.was().lessor.find(lease_of(c)) != nullptr;
  return had_it && c.is().lessor.find(lease_of(c)) == nullptr;
}

bool lease_begins(const Statement& c) {
  const lease::Lease* lease = c.is().lessor.find(lease_of(c));
  return lease != nullptr && static_cast<std::uint64_t>(lease->ttl) == c.number("ttl");
}

bool lease_renewed(const Statement& c) {
  const lease::Lease* lease = c.is().lessor.find(lease_of(c));
  const Nanos clock = c.step.after.clock_of(c.no("n"));
  return lease != nullptr &&
         lease->expiry == clock + seconds(static_cast<std::int64_t>(c.number("ttl"))).value();
}

bool lease_run_out(const Statement& c) {
  const Nanos clock = c.step.after.clock_of(c.no("n"));
  return std::ranges::any_of(c.is().lessor.leases(), [&](const auto& one) {
    return one.second.expiry && *one.second.expiry <= clock;
  });
}

bool users_on(const Statement& c) {
  return c.is().auth.enabled() && !c.was().auth.enabled();
}

bool users_off(const Statement& c) {
  return !c.is().auth.enabled() && c.was().auth.enabled();
}

bool counts_majority(const Statement& c) {
  const std::size_t voters = c.is().raft.cluster().voters.ids().size();
  return c.number("voters") == voters && c.number("needed") == voters / 2 + 1;
}

bool member_in(const Statement& c) {
  const NodeId id = c.member("whom").id();
  // The replacement of a removed member has no ID there until it joins.
  const bool is_to_come = id == NodeId(0) || c.is().membership.removed().contains(id);
  return counts_majority(c) && (is_to_come || c.is().raft.cluster().is_voter(id));
}

bool member_out(const Statement& c) {
  const NodeId id = c.member("whom").id();
  return counts_majority(c) && !c.is().raft.cluster().is_member(id);
}

bool version_decided(const Statement& c) {
  return c.is().membership.version() == c.word("version");
}

// -- watches

bool has_watcher(const Statement& c, watch::Place place) {
  if (c.no("c") == 0) return true;
  for (const auto& [watcher_key, watcher] : c.is().watches.watchers()) {
    const server::StreamLane* stream = c.is().streams.find(watcher_key.stream.value());
    const bool is_its = stream != nullptr && stream->client == server::client_address(c.no("c"));
    if (is_its && watcher.place == place) return true;
  }
  return false;
}

bool watcher_behind(const Statement& c) {
  return has_watcher(c, watch::Place::Unsynced);
}

bool watcher_in_step(const Statement& c) {
  return has_watcher(c, watch::Place::Synced);
}

// Whether one of the client's watchers has moved from the group that the sentence names to this one.
bool has_moved_to(const Statement& c, watch::Place place) {
  const std::map<std::string, watch::Place> groups{{"synced", watch::Place::Synced},
                                                   {"unsynced", watch::Place::Unsynced},
                                                   {"victims", watch::Place::Victim}};
  const auto from = groups.find(c.word("group"));
  if (from == groups.end() || from->second == place || !has_watcher(c, place)) return false;
  bool has_moved = false;
  for (const auto& [watcher_key, watcher] : c.is().watches.watchers()) {
    const watch::Watcher* was = c.was().watches.find(watcher_key);
    if (was == nullptr) continue;
    // A victim that is being retried is still a victim.
    const watch::Place before =
        was->place == watch::Place::Moving ? watch::Place::Victim : was->place;
    has_moved |= before == from->second && watcher.place == place;
  }
  return has_moved;
}

bool watcher_is_victim(const Statement& c) {
  return has_moved_to(c, watch::Place::Victim);
}

bool watcher_caught_up(const Statement& c) {
  return has_moved_to(c, watch::Place::Synced);
}

// The revision is the one being written, which readers cannot see yet.
bool matches_watchers(const Statement& c) {
  return c.word("rev").empty() ||
         (static_cast<std::int64_t>(c.number("rev")) == c.is().store.current_revision() + 1 &&
          c.number("count") == c.is().apply.notify.sends.size());
}

bool watcher_compacted(const Statement& c) {
  return has_watcher(c, watch::Place::Compacted) &&
         c.is().store.compact_revision() >= static_cast<std::int64_t>(c.number("rev"));
}

// Who asks for that revision now doesn't get it yet.
bool events_ready(const Statement& c) {
  return static_cast<std::int64_t>(c.number("rev")) == c.is().store.current_revision() + 1;
}

bool reads_too(const Statement& c) {
  return static_cast<std::int64_t>(c.number("rev")) <= c.is().store.current_revision();
}

// -- clients

const server::CallAnswer* answer_to(const Statement& c) {
  return c.arrived<server::CallAnswer>();
}

// Two words of it: "{hello = world2} at revision {3}"
bool hears_ok(const Statement& c) {
  const server::CallAnswer* answer = answer_to(c);
  if (answer == nullptr || answer->error) return false;
  const auto written = read_as("{pair} at revision {rev}", c.word("what"));
  return !written ||
         some_store_holds(c, written->at("pair"), leading_number<std::int64_t>(written->at("rev")));
}

bool hears_value(const Statement& c) {
  const server::CallAnswer* answer = answer_to(c);
  if (answer == nullptr || answer->error) return false;
  // A transaction that only reads names no key.
  if (const auto applied = read_as("transaction applied, revision {rev}", c.word("what"))) {
    const auto* txn = get_if<rpc::TxnResponse>(&answer->response);
    return txn != nullptr && txn->succeeded &&
           txn->header.revision == leading_number<std::int64_t>(applied->at("rev"));
  }
  const auto read = read_as("{pair}, revision {rev}", c.word("what"));
  return !read ||
         some_store_holds(c, read->at("pair"), leading_number<std::int64_t>(read->at("rev")));
}

bool hears_error(const Statement& c) {
  const server::CallAnswer* answer = answer_to(c);
  return answer != nullptr && answer->error &&
         answer->error->detail.find(c.word("reason")) != std::string::npos;
}

std::size_t waiting_calls(const sim::World& world, std::uint32_t no) {
  const auto* client = world.clients().find(no);
  return client == nullptr
             ? 0
             : (*client)->open_calls().size() + (*client)->external_clients().calls().size();
}

// A client program may send its next request at once, in which case a new call has replaced this one.
bool gives_up(const Statement& c) {
  const std::uint32_t no = c.no("c");
  const auto* client = c.step.after.clients().find(no);
  if (client == nullptr) return false;
  const bool asks_again = !(*client)->programs().empty();
  return asks_again || waiting_calls(c.step.after, no) < waiting_calls(c.step.before, no);
}

bool hears_no_leader(const Statement& c) {
  const server::CallAnswer* answer = answer_to(c);
  if (answer == nullptr || answer->error) return false;
  const auto* status =
      get_if<rpc::StatusResponse>(get_if<rpc::MaintenanceResponse>(&answer->response));
  return status != nullptr && status->leader != NodeId(status->header.member_id) && gives_up(c);
}

bool gives_up_endpoint(const Statement& c) {
  const auto* late = get_if<sim::ClientTimeout>(&c.step.action);
  if (late == nullptr || late->client != c.no("c")) return false;
  const client::Call& was =
      *(*c.step.before.clients().find(late->client))->calls().find(late->call);
  const client::Call& is = *(*c.step.after.clients().find(late->client))->calls().find(late->call);
  return was.via == c.no("m") && !is.returned && is.parts.size() < is.endpoints.size() &&
         is.via == is.endpoints[is.parts.size()] && is.parts.back().via == was.via &&
         is.parts.back().answer.error.has_value();
}

bool hears_events(const Statement& c) {
  const auto* answer = c.arrived<server::WatchAnswer>();
  if (answer == nullptr || answer->response.events.empty()) return false;
  const auto one = read_as("{pair}, revision {rev}", c.word("what"));
  return !one || answer->response.events.size() > 1 ||
         some_store_holds(c, one->at("pair"), leading_number<std::int64_t>(one->at("rev")));
}

bool hears_progress(const Statement& c) {
  const auto* answer = c.arrived<server::WatchAnswer>();
  return answer != nullptr && answer->response.events.empty();
}

bool reads_nothing(const Statement& c) {
  const auto* client = c.step.after.clients().find(c.no("c"));
  return client != nullptr && std::ranges::any_of((*client)->watches(), [](const auto& one) {
           const auto& watch = one.second;
           return (watch.paused && !watch.unread.empty()) ||
                  (watch.app_paused && !watch.buffered.empty());
         });
}

// -- links

server::Address address(const Statement& c, std::string_view name) {
  const bool is_client = c.word(name).starts_with('c');
  return is_client ? server::client_address(c.no(name)) : server::member_address(c.no(name));
}

bool is_cut(const Statement& c) {
  return c.step.after.network().is_cut(address(c, "a"), address(c, "b"));
}

bool is_cut_both_ways(const Statement& c) {
  return is_cut(c) && c.step.after.network().is_cut(address(c, "b"), address(c, "a"));
}

bool carries_one_way(const Statement& c) {
  return !is_cut(c);
}

bool carries_both_ways(const Statement& c) {
  return !is_cut(c) && !c.step.after.network().is_cut(address(c, "b"), address(c, "a"));
}

// Those who are named reach none of those who aren't.
bool is_cut_off(const Statement& c) {
  const auto is_named = [&](std::uint32_t no) {
    const auto& members = c.sentence.about.members;
    return std::ranges::find(members, no) != members.end();
  };
  for (std::uint32_t a = 1; a <= c.step.after.member_count(); ++a) {
    if (is_named(a) != (c.word("who").find(text("n{}", a)) != std::string::npos)) return false;
    for (std::uint32_t b = 1; b <= c.step.after.member_count(); ++b) {
      if (is_named(a) == is_named(b)) continue;
      const auto& network = c.step.after.network();
      if (!network.is_cut(server::member_address(a), server::member_address(b))) return false;
    }
  }
  return true;
}

bool carries_everything(const Statement& c) {
  return c.step.after.network().cuts().empty();
}

}  // namespace

const std::map<std::string_view, StatementCheck>& store_proofs() {
  static const std::map<std::string_view, StatementCheck> all{
      {"holds-value", holds_value},
      {"holds-key-no-more", holds_key_no_more},
      {"holds-changes", holds_changes},
      {"compacted", compacted},
      {"compacted-first", compacted},
      {"file-holds", file_holds},
      {"commit: sync-pages", file_shows_old_state},
      {"commit: write-meta", crash_shows_old_state},
      {"out-of-space", is_full},
      {"out-of-space-too", is_full},
      {"has-space-again", has_space},
      {"releases-readers", releases_readers},
      {"releases-readers-early", releases_readers_early},
      {"lease-over", lease_over},
      {"lease-over-too", lease_over},
      {"lease-begins", lease_begins},
      {"lease-renewed", lease_renewed},
      {"lease-run-out", lease_run_out},
      {"users-on", users_on},
      {"users-on-too", users_on},
      {"users-off", users_off},
      {"users-off-too", users_off},
      {"member-added", member_in},
      {"member-added-too", member_in},
      {"member-promoted", member_in},
      {"member-promoted-too", member_in},
      {"member-removed", member_out},
      {"member-removed-too", member_out},
      {"version-decided", version_decided},
      {"watcher-behind", watcher_behind},
      {"watcher-from", watcher_in_step},
      {"watcher-from-now", watcher_in_step},
      {"caught-up", watcher_caught_up},
      {"apply notify", matches_watchers},
      {"missed-meanwhile", watcher_behind},
      {"waits-aside", watcher_is_victim},
      {"wants-compacted", watcher_compacted},
      {"events-ready-first", events_ready},
      {"events-ready", reads_too},
      {"hears-ok", hears_ok},
      {"hears-value", hears_value},
      {"hears-error", hears_error},
      {"hears-doubt", hears_error},
      {"loses-call", gives_up},
      {"gives-up", gives_up},
      {"gives-up-write", gives_up},
      {"gives-up-endpoint", gives_up_endpoint},
      {"hears-no-leader", hears_no_leader},
      {"hears-events", hears_events},
      {"hears-progress", hears_progress},
      {"reads-nothing", reads_nothing},
      {"cut-off", is_cut_off},
      {"cut", is_cut_both_ways},
      {"cut-one-way", is_cut},
      {"mended-all", carries_everything},
      {"mended", carries_both_ways},
      {"mended-one-way", carries_one_way},
  };
  return all;
}

}  // namespace orrery::narration::testing
