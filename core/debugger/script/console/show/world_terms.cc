#include "script/console/show/world_terms.h"

#include <algorithm>
#include <array>
#include <optional>

#include "base/assert.h"
#include "base/invariant_catalog.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/lock_holders.h"
#include "script/console/show/etcd_assertions.h"
#include "script/console/show/history_terms.h"
#include "script/console/show/service_terms.h"
#include "script/console/show/show_program.h"
#include "script/console/show/watch_expressions.h"
#include "script/language/expression/expression_terms.h"
#include "script/language/expression/term_suggestions.h"
#include "sim/external_node/reported_state.h"
#include "sim/invariants/member_status.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/world_lookups.h"
#include "trace/stored_log.h"

namespace orrery::script {

namespace {

using server::Member;
using server::VolatileState;
using Values = std::vector<Value>;

std::uint32_t number_after(char letter, std::string_view name) {
  return name.starts_with(letter) ? whole_number<std::uint32_t>(name.substr(1)).value_or(0) : 0;
}

const std::string& word(const Value& value) {
  return get<std::string>(value.held);
}

std::int64_t number(const Value& value) {
  return get<std::int64_t>(value.held);
}

template <class Tag, class Rep>
Value number_of(Strong<Tag, Rep> strong) {
  return Value(static_cast<std::int64_t>(strong.value()));
}

Value count_of(std::uint64_t count) {
  return Value(static_cast<std::int64_t>(count));
}

Value member_value(const sim::World& world, NodeId id) {
  return Value(member_text(world.number_of(id)));
}

Value role_of(raft::RoleName role) {
  static constexpr std::array<std::string_view, 4> kNames{"follower", "precandidate", "candidate",
                                                          "leader"};
  return Value(std::string(kNames[static_cast<std::size_t>(role)]));
}

// -- members

Result<const Member*> find_member(const sim::World& world, const Value& name) {
  if (word(name).empty()) return fail(Errc::InvalidState, "there is no leader now");
  const std::uint32_t no = member_number(world, word(name));
  if (no == 0) return fail(Errc::NotFound, text("there is no member {}", word(name)));
  return &world.member(no);
}

Result<Value> log_term(const VolatileState& memory, std::int64_t index) {
  if (index < 1) return Value(std::int64_t{0});
  return number_of(memory.raft.log().term_or_zero(Index(static_cast<std::uint64_t>(index))));
}

Result<Value> progress_term(const sim::World& world, std::string_view name, const Member& member,
                            const Value& of) {
  const auto other = find_member(world, of);
  if (!other) return fail(other.error());
  const raft::ProgressMap* progress = member.running().raft.progress();
  if (progress == nullptr) {
    return fail(Errc::InvalidState, text("n{} is not the leader", member.no()));
  }
  const raft::Progress* found = progress->find((*other)->id());
  if (found == nullptr) {
    return fail(Errc::InvalidState,
                text("n{} is not in the leader's cluster configuration", (*other)->no()));
  }
  return number_of(name == "match" ? found->match : found->next);
}

Result<Value> hash_term(const VolatileState& memory, const Values& arguments) {
  const std::int64_t revision = arguments.size() > 1 ? number(arguments[1]) : 0;
  const auto hash = memory.store.hash_kv(memory.backend, revision);
  if (!hash) return fail(Errc::InvalidState, hash.error().detail);
  return Value(std::int64_t{hash->hash});
}

Result<Value> key_term(std::string_view name, const VolatileState& memory,
                       const Values& arguments) {
  const std::int64_t current = memory.store.current_revision();
  const std::int64_t at = arguments.size() > 2 ? number(arguments[2]) : current;
  if (at > current) return fail(Errc::InvalidState, text("revision {} does not exist yet", at));
  const auto found = memory.store.find(memory.backend, backend::View::Read, word(arguments[1]), at);
  if (!found) return fail(Errc::InvalidState, found.error().detail);
  const mvccpb::KeyValue pair = found->value_or(mvccpb::KeyValue{});
  if (name == "exists") return Value(found->has_value());
  if (name == "value") return Value(std::string(pair.value.view()));
  if (name == "version") return Value(pair.version);
  if (name == "create_revision") return Value(pair.create_revision);
  return Value(pair.mod_revision);
}

Result<Value> watchers_term(const VolatileState& memory, const Values& arguments) {
  const watch::WatchStore& watches = memory.watches;
  if (arguments.size() < 2) return count_of(watches.watchers().size());
  if (word(arguments[1]) == "synced") return count_of(watches.synced().size());
  if (word(arguments[1]) == "unsynced") return count_of(watches.unsynced().size());
  return count_of(watches.watchers().size() - watches.synced().size() - watches.unsynced().size());
}

Value voters_of(const sim::World& world, const raft::Raft& raft) {
  Values out;
  for (const NodeId id : raft.cluster().voters.incoming) out.push_back(member_value(world, id));
  std::ranges::sort(out, {}, [](const Value& one) { return word(one); });
  return Value(std::move(out));
}

using NumberTerm = Value (*)(const VolatileState&);

struct NumberRow {
  std::string_view name;
  NumberTerm of;
};

// The terms of a running member that are plain numbers.
constexpr std::array kNumberTerms{
    NumberRow{"term", [](const VolatileState& memory) { return number_of(memory.raft.term()); }},
    NumberRow{
        "first",
        [](const VolatileState& memory) { return number_of(memory.raft.log().first_index()); }},
    NumberRow{
        "last",
        [](const VolatileState& memory) { return number_of(memory.raft.log().last_index()); }},
    NumberRow{"durable",
              [](const VolatileState& memory) {
                return number_of(memory.raft.log().storage().last_index());
              }},
    NumberRow{"commit",
              [](const VolatileState& memory) { return number_of(memory.raft.log().committed()); }},
    NumberRow{"consistent_index",
              [](const VolatileState& memory) { return number_of(memory.consistent); }},
    NumberRow{"consistent_on_disk",
              [](const VolatileState& memory) { return number_of(memory.consistent_on_disk); }},
    NumberRow{"auth_revision",
              [](const VolatileState& memory) { return count_of(memory.auth.revision()); }},
    NumberRow{"rev",
              [](const VolatileState& memory) { return Value(memory.store.current_revision()); }},
    NumberRow{"compacted",
              [](const VolatileState& memory) { return Value(memory.store.compact_revision()); }},
    NumberRow{"keys",
              [](const VolatileState& memory) {
                // The empty key is not counted: no client can write it, but `snapshot restore` bumps the revision with
                // it.
                const auto all = mvcc::KeyInterval::of(BytesView("\0", 1), BytesView("\0", 1));
                return Value(memory.store.index().count(all, memory.store.current_revision()));
              }},
};

Result<Value> running_term(const sim::World& world, std::string_view name, const Member& member,
                           const Values& arguments) {
  const VolatileState& memory = member.running();
  const auto row = std::ranges::find(kNumberTerms, name, &NumberRow::name);
  if (row != kNumberTerms.end()) return row->of(memory);
  if (name == "applied") return number_of(external_node::applied_index(member));
  if (name == "role") return role_of(memory.raft.role());
  if (name == "vote") return member_value(world, memory.raft.vote());
  if (name == "lead") return member_value(world, memory.raft.leader());
  if (name == "log_term") return log_term(memory, number(arguments[1]));
  if (name == "match" || name == "next") return progress_term(world, name, member, arguments[1]);
  if (name == "voters") return voters_of(world, memory.raft);
  if (name == "hashkv") return hash_term(memory, arguments);
  if (name == "watchers") return watchers_term(memory, arguments);
  if (auto value = service_term(world, name, member, arguments)) return *value;
  return key_term(name, memory, arguments);
}

Value bugs_of(const Member& member) {
  Values out;
  for (const server::Bug one : member.plan().bugs.list()) {
    out.emplace_back(std::string(server::to_text(one)));
  }
  return Value(std::move(out));
}

Result<Value> stored_index_term(std::string_view name, const Member& member) {
  const auto index = name == "commit_on_disk" ? stored_commit_index(member.disk())
                                              : stored_consistent_index(member.disk());
  if (index) return number_of(*index);
  return fail(Errc::InvalidState,
              text("the files of n{} cannot be read: {}", member.no(), index.error().detail));
}

Result<Value> member_term(const sim::World& world, std::string_view name, const Values& arguments) {
  const auto found = find_member(world, arguments.front());
  if (!found) return fail(found.error());
  const Member& member = **found;
  if (name == "status") {
    static constexpr std::array<std::string_view, 3> kNames{"down", "up", "panicked"};
    return Value(std::string(kNames[static_cast<std::size_t>(invariants::visible_status(member))]));
  }
  if (name == "durable" && !member.up()) {
    const auto log = trace::stored_log(member);
    return log ? Result<Value>(number_of(log->last_index())) : fail(log.error());
  }
  if (name == "commit_on_disk" || (name == "consistent_on_disk" && !member.up()))
    return stored_index_term(name, member);
  if (name == "bugs") return bugs_of(member);
  if (name == "fsync_latency") {
    const Nanos slow = member.faults().fsync_latency;
    return number_of(slow == Nanos(0) ? world.config().settings.disk.fsync_latency : slow);
  }
  if (!member.up()) return fail(Errc::InvalidState, text("n{} is not up", member.no()));
  return running_term(world, name, member, arguments);
}

// -- the cluster

// Matches the type exactly, so that "MsgApp" does not match "MsgAppResp".
bool is_of_type(const server::Payload& payload, std::string_view type) {
  // A snapshot travels with its database, outside the stream of Raft messages.
  if (holds_alternative<CopyOnWrite<server::SnapshotPost>>(payload)) return type == "MsgSnap";
  const auto* message = get_if<raftpb::Message>(&payload);
  return message != nullptr && raftpb::to_text(message->type) == type;
}

Value messages_term(const sim::World& world, const Values& arguments) {
  if (arguments.empty()) return count_of(world.network().in_flight());
  std::int64_t count = 0;
  for (const auto& [id, channel] : world.network().channels()) {
    if (!is_on_link(id, word(arguments[0]))) continue;
    for (const sim::InFlight& message : channel.queue) {
      if (arguments.size() < 2 || is_of_type(message.payload, word(arguments[1]))) ++count;
    }
  }
  return Value(count);
}

Value names_of(const sim::World& world, std::string_view what) {
  Values out;
  if (what == "members") {
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) out.emplace_back(member_text(no));
    return Value(std::move(out));
  }
  for (const auto& [no, client] : world.clients()) {
    if (what == "clients") out.emplace_back(text("c{}", no));
    if (what != "watches") continue;
    for (const auto& [number, watch] : client->watches()) {
      if (!watch.name.empty()) out.emplace_back(watch.name);
    }
  }
  return Value(std::move(out));
}

Value victims_term(const sim::World& world) {
  std::size_t count = 0;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (world.member(no).up()) count += victim_count(world.member(no).running());
  }
  return count_of(count);
}

std::optional<Value> cluster_term(const sim::World& world, std::string_view name,
                                  const Values& arguments) {
  if (name == "leader") return Value(member_text(sim::leader_number(world)));
  if (name == "members" || name == "clients" || name == "watches") return names_of(world, name);
  if (name == "now") return number_of(world.now());
  if (name == "steps") return count_of(world.steps());
  if (name == "settled") return Value(invariants::is_settled(world));
  if (name == "victims") return victims_term(world);
  if (name == "holders") return count_of(narration::most_holders(world).size());
  if (name == "messages") return messages_term(world, arguments);
  return std::nullopt;
}

// Rejects unknown names, because a misspelled invariant would never be reported as violated.
Result<Value> violations_of(std::string_view invariant, const std::vector<std::string>& broken) {
  if (invariant != "always" && find_invariant(invariant) == nullptr) {
    return fail(Errc::NotFound,
                text("no invariant is named {}; docs/reference/invariants.md lists them",
                     excerpt(invariant)));
  }
  return Value(std::int64_t{std::ranges::count(broken, invariant)});
}

}  // namespace

std::uint32_t member_number(const sim::World& world, std::string_view name) {
  const std::uint32_t number = number_after('n', name);
  return number <= world.member_count() ? number : 0;
}

std::uint32_t client_number(std::string_view name) {
  return number_after('c', name);
}

std::string member_text(std::uint32_t number) {
  return number == 0 ? "" : text("n{}", number);
}

bool is_on_link(const sim::ChannelId& id, std::string_view link) {
  const std::string forth = text("{}->{}", server::to_text(id.from), server::to_text(id.to));
  if (!link.contains("<->")) return forth == link;
  return link == text("{}<->{}", server::to_text(id.from), server::to_text(id.to)) ||
         link == text("{}<->{}", server::to_text(id.to), server::to_text(id.from));
}

bool has_type(const server::Payload& payload, std::string_view type) {
  if (type.empty()) return true;
  constexpr std::string_view kOwn = "Msg:";
  const auto* own = get_if<server::ProgramMessage>(&payload);
  if (own != nullptr) return type.starts_with(kOwn) && own->type == type.substr(kOwn.size());
  const auto* message = get_if<raftpb::Message>(&payload);
  return message != nullptr && raftpb::to_text(message->type) == type;
}

std::size_t victim_count(const VolatileState& memory) {
  const watch::VictimRound& round = memory.victims.round;
  std::size_t count = round.to_try.size() + round.delivered.size() + round.failed.size();
  for (const watch::VictimBatch& batch : round.later) count += batch.size();
  for (const watch::VictimBatch& batch : memory.watches.victims()) count += batch.size();
  return count;
}

FoundWatch find_watch(const sim::World& world, std::string_view name) {
  for (const auto& [no, client] : world.clients()) {
    if (const client::Watch* watch = client->find_watch(name)) return {no, watch};
  }
  return {};
}

FoundProgram find_program(const sim::World& world, std::string_view name) {
  for (const auto& [no, client] : world.clients()) {
    if (const client::Program* program = client->find_program(name)) return {no, program};
  }
  return {};
}

std::uint32_t client_of_watch(const sim::World& world, std::string_view name) {
  for (const auto& [no, client] : world.clients()) {
    if (client->has(name)) return no;
  }
  return 0;
}

std::string pool_of(const sim::World& world, std::string_view watch) {
  const FoundWatch found = find_watch(world, watch);
  if (found.watch == nullptr || found.watch->via > world.member_count()) return {};
  const Member& member = world.member(found.watch->via);
  if (!member.up() || found.watch->state != client::Watch::State::Open) return {};
  const auto* stream = member.running().stream_numbers.find(
      std::pair(server::client_address(found.client), found.watch->stream));
  if (stream == nullptr) return {};
  const watch::Watcher* watcher =
      member.running().watches.find({watch::StreamId(*stream), found.watch->watch_id});
  return watcher == nullptr ? "" : std::string(watch::to_text(watcher->place));
}

Result<Value> WorldTerms::operator()(std::string_view name, const Values& arguments) const {
  if (name == "violations") {
    if (arguments.empty()) return count_of(broken_.size());
    return violations_of(word(arguments.front()), broken_);
  }
  if (name == "var" || name == "var_number") return variable_term(world_, name, arguments, tracer_);
  if (is_of_history(name)) {
    const auto member = find_member(world_, arguments.front());
    if (!member) return fail(member.error());
    return history_term(world_, run_, (*member)->no(), name, arguments);
  }
  if (auto value = cluster_term(world_, name, arguments)) return *value;
  const Kind subject = find_term(name)->parameters.front();
  if (subject != Kind::Client && subject != Kind::Watch)
    return member_term(world_, name, arguments);
  const std::string& subject_name = word(arguments.front());
  auto value = subject == Kind::Client ? client_term(world_, name, arguments)
                                       : watch_term(world_, name, subject_name);
  if (value) return value;
  // An empty name is a member that is `none`, such as the leader during an election.
  const Kind named = subject_name.empty() ? Kind::Member : kind_by_name(subject_name);
  if (named == Kind::None || named == subject) return value;
  if (named == Kind::Member && name == "revision") {
    return member_term(
        world_, "rev",
        {Value(subject_name == "leader" ? member_text(sim::leader_number(world_)) : subject_name)});
  }
  return fail(Errc::InvalidArgument, invalid_subject_text(*find_term(name), subject_name, named));
}

}  // namespace orrery::script
