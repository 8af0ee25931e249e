#include "gui/scene/cluster/client_card.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "base/uncoded_errors.h"
#include "gui/scene/actions/client_connections.h"
#include "gui/scene/actions/message_label.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "narration/key_and_entry_format.h"
#include "narration/plain_names.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"
#include "trace/watch_obstacles.h"

namespace orrery::scene {
namespace {

constexpr std::string_view kAwaitsNewEvents = "awaits new events";

constexpr std::size_t kMaxListedRevisions = 5;  // events that are named at most

bool has_ended(const client::Watch& watch) {
  return watch.state == client::Watch::State::Canceled;
}

Icon icon_of_watch(const client::Watch& watch) {
  if (has_ended(watch)) return Icon::Cross;
  if (watch.is_read()) return Icon::Eye;
  return Icon::Pause;
}

// The command as typed, without the client and its flags.
std::string request_line(const std::string& line) {
  return std::string(until(until(line, " --"), " &"));
}

// Uses the same wording as the narration.
std::string describe_refusal(const Error& error) {
  const bool is_own = uncoded_kind(error) == UncodedError::DeadlineExceeded;
  return is_own ? "timed out" : narration::describe_error(error);
}

std::vector<std::string> shorter_refusals(const Error& error) {
  if (error.code == Errc::NoSpace) return {"space exceeded"};
  return {std::string(until(describe_refusal(error), ": "))};
}

// Alternatives to a command that is too long, longest first.
std::vector<std::string> shorter_commands(const sim::World& world, const client::Call& call) {
  if (const auto* txn = get_if<rpc::TxnRequest>(&call.request)) {
    if (txn->compare.empty()) return {"txn"};
    const std::string line = request_line(call.line);
    return {std::string(until(line, " then ")), "txn on " + bytes_text(txn->compare.front().key)};
  }
  return {narration::request_label(world, call.request)};
}

CardLine outcome(const client::Call& call) {
  if (!call.answer) return {.icon = Icon::Clock, .text = "waiting for an answer"};
  if (call.answer->error) {
    return {.icon = Icon::Cross,
            .color = Color::Bad,
            .text = describe_refusal(*call.answer->error),
            .shorter = shorter_refusals(*call.answer->error)};
  }
  const rpc::Response& response = call.answer->response;
  if (holds_alternative<rpc::RangeResponse>(response)) {
    const std::string read = narration::describe_read(call.request, response);
    return {.icon = Icon::Check,

            .text = read,
            .shorter = {std::string(until(read, ", revision "))}};
  }
  if (const auto* txn = get_if<rpc::TxnResponse>(&response); txn != nullptr && !txn->succeeded)
    return {.icon = Icon::Cross, .color = Color::Warn, .text = "compare failed"};
  const auto* lease = get_if<rpc::LeaseResponse>(&response);
  const auto* kept = get_if<rpc::LeaseKeepAliveResponse>(lease);
  if (kept != nullptr && kept->ttl <= 0)
    return {.icon = Icon::Cross, .color = Color::Warn, .text = "lease is gone"};
  if (get_if<rpc::MemberListResponse>(get_if<rpc::ClusterResponse>(&response)) != nullptr) {
    return {.icon = Icon::Check,

            .text = trace::result_text(call.request, response, {})};
  }
  const rpc::ResponseHeader* header = rpc::header_of(response);
  const bool revised = header != nullptr && header->revision > 0;
  return {.icon = Icon::Check,

          .text = revised ? text("OK, revision {}", header->revision) : "OK"};
}

// The one that the headline names, else the newest that is open, else the newest that has ended.
const client::Watch* shown_watch(const Scene& scene, std::uint32_t no,
                                 const client::Client& client) {
  const narration::NamedItem* named = scene.evidence.find(narration::NamedItem::Kind::Watcher);
  const client::Watch* out = nullptr;
  for (const auto& [number, watch] : client.watches()) {
    if (watch.program != 0) continue;
    if (named != nullptr && watch.via == named->member &&
        watcher_ref(scene.now, no, watch).text == named->text)
      return &watch;
    if (out == nullptr || !has_ended(watch) || has_ended(*out)) out = &watch;
  }
  return out;
}

bool is_open_call(const client::Client* client, std::uint64_t number) {
  return client != nullptr && client->open_calls().contains(number);
}

// The call that ended with the last command or in the headline, or else null.
const client::Call* ended_call(const Scene& scene, std::uint32_t no, const client::Client& client) {
  const client::Client* before = sim::find_client(scene.before, no);
  const auto* last = client.calls().last();
  if (last == nullptr) return nullptr;
  const client::Call* out = nullptr;
  if (before != nullptr) {
    for (const auto& [number, is_open] : before->open_calls()) {
      if (!is_open_call(&client, number)) out = client.calls().find(number);
    }
  }
  const bool is_new = before == nullptr || !before->calls().contains(last->first);
  // The headline may report a response that came before the last command. One that also names a watcher or a member
  // is about the client's watch or its connection.
  using enum narration::NamedItem::Kind;
  const narration::Evidence& evidence = scene.evidence;
  const bool is_named =
      evidence.names(Client, no) && !evidence.names(Watcher) && !evidence.names(Member);
  if (last->second.answer && (is_new || (is_named && out == nullptr))) out = &last->second;
  return out == nullptr || out->program != 0 ? nullptr : out;
}

// The oldest, because a later request must not hide one that will never be answered.
const client::Call* awaited_call(const client::Client& client) {
  for (const auto& [number, is_open] : client.open_calls()) {
    const client::Call* call = client.calls().find(number);
    if (call != nullptr && call->program == 0) return call;
  }
  return nullptr;
}

// Whether the last command changed the client, or the headline names it.
bool is_current_client(const Scene& scene, std::uint32_t no) {
  return sim::find_client(scene.now, no) != sim::find_client(scene.before, no) ||
         scene.evidence.names(narration::NamedItem::Kind::Client, no);
}

void summarize_watches(const client::Client& client, ClientCard& out) {
  std::uint64_t count = 0;
  for (const auto& [no, watch] : client.watches()) {
    if (watch.program != 0 || has_ended(watch)) continue;
    ++count;
    out.brief = "watch " + range_label(interval_of(watch.request.key, watch.request.range_end));
    out.is_harmed = out.is_harmed || !watch.is_read();
  }
  if (count > 1) out.brief = count_text(count, "watch", "watches");
  if (out.is_harmed) out.status = "not reading";
}

void summarize_call(const client::Call& call, ClientCard& out) {
  const CardLine result = outcome(call);
  out.brief = request_line(call.line);
  out.is_harmed = result.icon == Icon::Cross;
  if (!call.answer) out.status = "waiting";
  if (call.answer) out.status = out.is_harmed ? "error" : "OK";
}

void add_watch(const sim::World& world, std::uint32_t no, const client::Watch& watch,
               ClientCard& out) {
  const Ref ref = watcher_ref(world, no, watch);
  const Icon icon = icon_of_watch(watch);
  if (!out.lines.empty()) {
    out.lines.resize(1);
    out.lines.push_back(
        {.icon = icon,
         .text = bytes_text(watch.request.key, 12) + ": " + received_events_text(world, no, watch),
         .watcher = ref,
         .shorter = shorter_received_texts(world, no, watch)});
    return;
  }
  const std::string range = watched_range(watch.request.key, watch.request.range_end);
  std::uint64_t open = 0;
  for (const auto& [number, one] : sim::find_client(world, no)->watches())
    open += one.program == 0 && !has_ended(one) ? 1U : 0U;
  const std::string title = text("{} {}", has_ended(watch) ? "watched" : "watches", range);
  const std::string count = text(" (1 of {})", open);
  out.lines.push_back(
      {.text = open > 1 ? title + count : title,
       .is_strong = true,
       .watcher = ref,
       .shorter = open > 1 ? std::vector{range + count, range} : std::vector{range}});
  out.lines.push_back({.icon = icon,
                       .text = received_events_text(world, no, watch),
                       .watcher = ref,
                       .shorter = shorter_received_texts(world, no, watch)});
}

// Next to a watch, a call shows its outcome only as an icon.
void add_call(const sim::World& world, const client::Call& call, bool alone, ClientCard& out) {
  CardLine result = outcome(call);
  const std::string line = request_line(call.line);
  if (!alone) {
    out.lines.push_back({.icon = result.icon,
                         .color = result.color,
                         .text = line,
                         .is_strong = true,
                         .shorter = shorter_commands(world, call)});
    return;
  }
  out.lines.push_back({.text = line, .is_strong = true, .shorter = shorter_commands(world, call)});
  out.lines.push_back(std::move(result));
}

// Null unless the program is a running informer that has its first list.
const client::ListWatch* informer_cache(const client::Program& program) {
  const auto* work = get_if<client::ListWatch>(&program.work);
  const bool is_informer = work != nullptr && work->kind == client::ListWatch::Kind::Informer;
  return is_informer && !program.over && work->revision > 0 ? work : nullptr;
}

Icon icon_of_lock_hold(bool is_paused, bool has_it) {
  if (is_paused) return Icon::Pause;
  if (has_it) return Icon::Check;
  return Icon::Clock;
}

// The time that the leader gives the lease. A keep-alive's last output would tell of a renewal that is long past.
CardLine countdown_of(const sim::World& world, const client::Program& program, LeaseId id) {
  const std::uint32_t leader = sim::leader_number(world);
  const lease::Lease* lease =
      leader == 0 ? nullptr : world.member(leader).running().lessor.find(id);
  if (leader != 0 && lease == nullptr)
    return {.icon = Icon::Cross, .color = Color::Bad, .text = "the lease is gone"};
  CardLine out{.icon = program.over ? Icon::Cross : Icon::Clock,
               .color = program.over ? Color::Bad : Color::Muted,
               .text = "no leader keeps time"};
  if (lease != nullptr && lease->expiry) {
    const std::int64_t tenths =
        std::max<std::int64_t>(0, *lease->expiry - world.clock_of(leader)) / 100'000'000;
    out.text = text("{}.{} of {} s left", tenths / 10, tenths % 10, lease->ttl);
  }
  if (program.over) out.text = "stopped; " + out.text;
  return out;
}

// The state of a lock, an election or a cache, or the last output of any other program.
CardLine work_of(const sim::World& world, const client::Program& program) {
  if (const auto* renewed = get_if<client::KeepAlive>(&program.work))
    return countdown_of(world, program, renewed->lease);
  const Icon icon = program.over ? Icon::Check : Icon::Clock;
  if (const auto* hold = get_if<client::LockHold>(&program.work);
      hold != nullptr && !program.over) {
    const bool has_it = hold->phase == client::LockHold::Phase::Held;
    const std::string does(has_it ? "holds it" : to_text(hold->phase));
    return {.icon = icon_of_lock_hold(program.paused, has_it),
            .text = does + (program.paused ? ", but is paused" : ""),
            .holds_lock = has_it};
  }
  if (const client::ListWatch* cache = informer_cache(program)) {
    return {.icon = program.paused ? Icon::Pause : Icon::Eye,
            .text = text("cache at revision {}", cache->revision)};
  }
  for (std::size_t i = program.lines.size(); i > 0; --i) {
    if (!program.lines[i - 1].text.empty()) {
      if (program.lines[i - 1].is_error)
        return {.icon = Icon::Cross, .color = Color::Bad, .text = program.lines[i - 1].text};
      return {.icon = icon, .text = program.lines[i - 1].text};
    }
  }
  return {.icon = icon, .text = program.over ? "has finished" : "running"};
}

void add_program(const sim::World& world, const client::Client& client, bool is_current,
                 ClientCard& out) {
  const auto* row = client.programs().last();
  if (row == nullptr || (row->second.over && !is_current)) return;
  const client::Program& program = row->second;
  // One client can contend with itself, and then both programs matter.
  const auto* hold = get_if<client::LockHold>(&program.work);
  for (const auto& [number, other] : client.programs()) {
    const auto* rival = get_if<client::LockHold>(&other.work);
    if (hold == nullptr || rival == nullptr || number == row->first || other.over ||
        rival->name != hold->name)
      continue;
    for (const client::Program* one : {&other, &program}) {
      CardLine& line = out.lines.emplace_back(work_of(world, *one));
      line.text.insert(0, one->name + " ");
      line.shorter = {line.text.substr(0, line.text.find(','))};
    }
    out.brief = text("{}, {}", other.name, program.name);
    out.is_harmed = rival->phase == client::LockHold::Phase::Held && hold->phase == rival->phase;
    out.status = out.is_harmed ? "both hold it" : "contend";
    return;
  }
  out.lines.push_back({.text = request_line(program.line), .is_strong = true});
  out.lines.push_back(work_of(world, program));
}

// A v2 long poll, which makes one request per event.
void add_poll(const client::Client& client, ClientCard& out) {
  const auto* row = client.polls().last();
  if (row == nullptr) return;
  const client::Poll& poll = row->second;
  const bool waits = poll.state == client::Poll::State::Waiting;
  out.lines.push_back({.text = request_line(poll.line), .is_strong = true});
  out.lines.push_back({.icon = waits ? Icon::Clock : Icon::Cross,
                       .text = text("received {}; {}", count_text(poll.events, "event"),
                                    waits ? "waits" : "has ended")});
}

// For an external client, only the open calls are known.
void add_external_client(const client::Client& client, ClientCard& out) {
  const auto* row = client.external_clients().calls().last();
  if (row == nullptr) {
    const bool watches = !client.external_clients().streams().empty();
    if (!client.calls().empty() || !client.watches().empty() || !client.programs().empty()) return;
    out.lines.push_back({.text = "external client", .is_strong = true});
    out.lines.push_back({.icon = watches ? Icon::Eye : Icon::Check,
                         .text = watches ? "watches" : "no pending request"});
    return;
  }
  out.lines.push_back(
      {.text = narration::describe_request(row->second.request), .is_strong = true});
  out.lines.push_back({.icon = Icon::Clock, .text = "waiting for a response"});
}

// The newest first.
std::vector<std::string> received_revisions(const client::Watch& watch) {
  std::vector<std::string> revisions;
  for (std::size_t i = watch.responses.size(); i > 0 && revisions.size() < kMaxListedRevisions;
       --i) {
    const auto& events = watch.responses[i - 1].events;
    for (std::size_t e = events.size(); e > 0 && revisions.size() < kMaxListedRevisions; --e) {
      revisions.push_back(std::to_string(events[e - 1].kv.mod_revision));
    }
  }
  return revisions;
}

// Unless the client canceled the watch, the member gave a reason for ending it.
std::string ended_text(const client::Watch& watch) {
  if (watch.responses.empty()) return "has ended";
  const rpc::WatchResponse& last = watch.responses[watch.responses.size() - 1];
  if (last.compact_revision > 0) return "canceled: its revision is compacted";
  return last.cancel_reason.empty()
             ? "has ended"
             : text("has ended: {}",
                    narration::describe_error({Errc::Canceled, last.cancel_reason}));
}

// The next event is an unread one, else one in flight, else one that the member has yet to look up, else a future
// write.
std::string awaited_text(const sim::World& world, std::uint32_t client,
                         const client::Watch& watch) {
  if (has_ended(watch)) return ended_text(watch);
  if (watch.canceling || watch.state == client::Watch::State::Leaving) return "being canceled";
  const std::uint64_t unread = unread_events(watch);
  if (unread > 0) return count_text(unread, "unread event");
  const std::uint64_t coming = events_under_way(world, client, watch);
  if (coming > 0) return text("{} on {} way", coming, plural(coming, "its", "their"));
  const watch::Watcher* watcher = watcher_of(world, client, watch);
  if (watcher == nullptr) {
    const bool is_new = watch.state == client::Watch::State::Opening;
    return is_new ? "not started yet" : "resuming";
  }
  const bool is_synced = watcher->place == watch::Place::Synced;
  std::string starved =
      is_synced ? trace::starvation_label(world, watch.via, watcher->start_revision) : "";
  if (!starved.empty()) return starved;
  const std::int64_t next =
      watch.next_revision != 0 ? watch.next_revision : watch.request.start_revision;
  return next == 0 || is_synced ? std::string(kAwaitsNewEvents) : text("awaits revision {}", next);
}

std::string describe_received_events(const client::Watch& watch, std::vector<std::string> revisions,
                                     const std::string& awaited) {
  const bool is_all = static_cast<std::uint64_t>(revisions.size()) >= watch.events;
  if (!revisions.empty() && !is_all) revisions.emplace_back("\u2026");
  std::ranges::reverse(revisions);  // into the order in which the client received them
  return revisions.empty() ? awaited
                           : text("received rev {}; {}", joined(revisions, ", "), awaited);
}

void summarize(const client::Client& client, const client::Call* call, ClientCard& card) {
  card.full = card.of.empty() ? card.name : card.name + ", " + card.of;
  for (const CardLine& line : card.lines) card.full += ", " + line.text;
  if (call != nullptr) return summarize_call(*call, card);
  summarize_watches(client, card);
  if (!card.brief.empty()) return;
  if (card.lines.empty()) {
    card.brief = "idle";
    const auto* last = client.calls().last();
    if (last != nullptr && last->second.program == 0) summarize_call(last->second, card);
    return;
  }
  // The lines describe only the last one.
  if (client.watches().size() > 1 && client.programs().empty()) {
    card.brief = count_text(client.watches().size(), "watch", "watches");
    card.status = "ended";
    return;
  }
  card.brief = card.lines.front().text;
  const bool is_paused = card.lines.back().icon == Icon::Pause;
  card.status = card.lines.back().text;
  if (is_paused) card.status = card.lines.back().holds_lock ? "holds, paused" : "paused";
  card.is_harmed = is_paused || card.lines.back().color == Color::Bad;
}

}  // namespace

std::string received_events_text(const sim::World& world, std::uint32_t client,
                                 const client::Watch& watch) {
  return describe_received_events(watch, received_revisions(watch),
                                  awaited_text(world, client, watch));
}

std::vector<std::string> shorter_received_texts(const sim::World& world, std::uint32_t client,
                                                const client::Watch& watch) {
  std::vector<std::string> out;
  const std::string awaited = awaited_text(world, client, watch);
  std::vector<std::string> revisions = received_revisions(watch);
  // What has arrived says more than that nothing is missing.
  if (awaited == kAwaitsNewEvents && !revisions.empty()) {
    const std::string whole = describe_received_events(watch, revisions, awaited);
    out.push_back(whole.substr(0, whole.find(';')));
  }
  while (!revisions.empty()) {
    revisions.pop_back();
    out.push_back(describe_received_events(watch, revisions, awaited));
  }
  return out;
}

std::string watched_range(const Blob& key, const Blob& range_end) {
  const std::string from = truncate_text(bytes_text(key), kCarriedCharacters);
  if (range_end.empty()) return from;
  if (range_end.view() == rpc::prefix_end(key.view())) return text("prefix {}", from);
  if (range_end.view() != BytesView("\0", 1)) {
    return text("{} to {}", from, truncate_text(bytes_text(range_end), 12));
  }
  const bool all = key.view() == BytesView("\0", 1);
  return all ? "every key" : text("{} and later keys", from);
}

ClientCard card_of_client(const Scene& scene, std::uint32_t no) {
  const sim::World& world = scene.now;
  const client::Client& client = **world.clients().find(no);
  ClientCard out{.name = "c" + std::to_string(no)};
  const client::Call* awaited = awaited_call(client);
  const client::Call* ended = ended_call(scene, no, client);
  const client::Call* call = ended != nullptr ? ended : awaited;
  const std::uint32_t via = talks_to(client);
  if (via != 0) out.of = text("client of n{}", via);
  const bool is_current = is_current_client(scene, no);
  const client::Watch* watch = shown_watch(scene, no, client);
  if (watch != nullptr && has_ended(*watch) && (call != nullptr || !is_current)) watch = nullptr;
  // A controller's writes must not hide how old its cache is.
  const auto* program = client.programs().last();
  const bool has_cache = program != nullptr && informer_cache(program->second) != nullptr;
  const bool has_both = ended != nullptr && awaited != nullptr;
  if (call != nullptr) add_call(world, *call, watch == nullptr && !has_cache && !has_both, out);
  if (has_both) {
    add_call(world, *awaited, false, out);
  } else if (watch != nullptr) {
    add_watch(world, no, *watch, out);
  } else if (call != nullptr && has_cache) {
    out.lines.push_back(work_of(world, program->second));
  }
  if (out.lines.empty()) add_program(world, client, is_current, out);
  if (out.lines.empty()) add_poll(client, out);
  if (out.lines.empty()) add_external_client(client, out);
  summarize(client, awaited != nullptr ? awaited : ended, out);
  // A recorded command has a lease's ID where the user typed its name.
  out.brief = narration::with_plain_names(std::move(out.brief), world);
  for (CardLine& line : out.lines)
    line.text = narration::with_plain_names(std::move(line.text), world);
  return out;
}

}  // namespace orrery::scene
