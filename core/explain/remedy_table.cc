#include "explain/remedy_table.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/go_duration.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "explain/narration/key_and_entry_format.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

using RemedyValue = std::optional<std::int64_t>;
using RemedyUnit = RemedyRow::Unit;

constexpr std::int64_t kNanosPerMillisecond = 1'000'000;
constexpr std::int64_t kUsualElectionTimeout = 1'000;  // units: milliseconds

// -- the recorded values

RemedyValue value_if(bool applies, std::int64_t value = 0) {
  return applies ? RemedyValue(value) : std::nullopt;
}

RemedyValue lacks_pre_vote(const RemedySubject& s) {
  return value_if(std::ranges::any_of(sim::all_running(*s.world), [](const auto* memory) {
    return !memory->raft.state().config.pre_vote;
  }));
}

std::int64_t election_millis(const RemedySubject& s) {
  return s.settings->raft.election_timeout().value() / kNanosPerMillisecond;
}

template <class Command>
auto* range_request_in(Command* command) {
  auto* call = get_if<client::BeginCall>(command);
  return get_if<rpc::RangeRequest>(call == nullptr ? nullptr : &call->request);
}

template <class Command>
auto* ttl_in(Command* command) {
  auto* call = get_if<client::BeginCall>(command);
  auto* grant = get_if<rpc::LeaseGrantRequest>(
      get_if<rpc::LeaseRequest>(call == nullptr ? nullptr : &call->request));
  if (grant != nullptr) return &grant->ttl;
  auto* program = get_if<client::BeginProgram>(command);
  auto* hold = get_if<client::LockHold>(program == nullptr ? nullptr : &program->work);
  // As in etcdctl, `elect` has no --ttl.
  return hold != nullptr && hold->kind == client::LockHold::Kind::Lock ? &hold->ttl : nullptr;
}

template <bool kSerializable>
RemedyValue is_read_with(const RemedySubject& s) {
  const rpc::RangeRequest* get = range_request_in(s.command);
  return value_if(get != nullptr && get->serializable == kSerializable);
}

const client::BeginWatch* watch_command_of(const RemedySubject& s) {
  return get_if<client::BeginWatch>(s.command);
}

// -- the requests' options. A recorded line has its flags last, in the form --name=value.

void set_option(std::string& line, std::string_view name, std::string_view value) {
  const std::string option = text(" --{}", name);
  const std::size_t at = line.rfind(option);
  const bool is_in_quotes = at != std::string::npos && line.find('"', at) != std::string::npos &&
                            std::ranges::count(line.substr(0, at), '"') % 2 == 1;
  if (at != std::string::npos && !is_in_quotes) line.erase(at, line.find(' ', at + 1) - at);
  line += value.empty() ? option : text("{}={}", option, value);
}

template <bool kSerializable>
bool set_consistency(client::ClientCommand& command, std::int64_t /*value*/) {
  rpc::RangeRequest* request = range_request_in(&command);
  if (request == nullptr) return false;
  request->serializable = kSerializable;
  set_option(get<client::BeginCall>(command).line, "consistency", kSerializable ? "s" : "l");
  return true;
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

client::BeginWatch* with_watch_option(client::ClientCommand& command, std::string_view name) {
  auto* watch = get_if<client::BeginWatch>(&command);
  if (watch != nullptr) set_option(watch->line, name, "");
  return watch;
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

// -- the table

constexpr std::array<std::int64_t, 1> kSwitchedOn{0};
constexpr std::array<std::int64_t, 2> kTimerFactors{3, 10};
constexpr std::array<std::int64_t, 3> kLimitFactors{3, 10, 100};
constexpr std::array<std::int64_t, 1> kUsualElectionTimeouts{kUsualElectionTimeout};
constexpr std::array<std::int64_t, 2> kProgressIntervals{5'000, 1'000};

constexpr auto kRemedies = std::to_array<RemedyRow>({
    {.name = "pre-vote",
     .bears_on = SymptomKind::LostLeader,
     .current = lacks_pre_vote,
     .tries = kSwitchedOn,
     .flag = "pre-vote",
     .setting = "--pre-vote",
     .as_recorded = "Pre-vote is off.",
     .price = "An election takes one more round trip."},
    {.name = "election-timeout",
     .bears_on = SymptomKind::LostLeader,
     .unit = RemedyUnit::Number,
     .current = [](const RemedySubject& s) { return RemedyValue(election_millis(s)); },
     .tries = kTimerFactors,
     .multiplies = true,
     .flag = "election-timeout",
     .setting = "--election-timeout {}",
     .as_recorded = "The election timeout is {time}.",
     .limit = "It is sure to cover only a silence of up to {time}.",
     .price = "Replacing a failed leader takes at least {time}."},
    {.name = "shorter-election-timeout",
     .bears_on = SymptomKind::SlowFailover,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) {
           return value_if(election_millis(s) > kUsualElectionTimeout, election_millis(s));
         },
     .tries = kUsualElectionTimeouts,
     .flag = "election-timeout",
     .setting = "--election-timeout {}",
     .as_recorded = "The election timeout is {time}.",
     .limit = "Replacing a failed leader still takes about {time} or more.",
     .price = "A stall of {time} can depose a healthy leader."},
    {.name = "require-leader",
     .bears_on = SymptomKind::SilentWatch,
     .current =
         [](const RemedySubject& s) {
           return value_if(watch_command_of(s) != nullptr && !watch_command_of(s)->needs_leader);
         },
     .tries = kSwitchedOn,
     .edit = require_leader,
     .replaces = true,
     .setting = "--require-leader",
     .as_recorded = "The watch stays open, because it does not require a leader.",
     .price = "The client has to watch again, at another member."},
    {.name = "progress-notify",
     .bears_on = SymptomKind::ResumedTooLate,
     .unit = RemedyUnit::Duration,
     .current = [](const RemedySubject& s) { return value_if(watch_command_of(s) != nullptr); },
     .tries = kProgressIntervals,
     .flag = "watch-progress-notify-interval",
     .edit = ask_for_progress,
     .setting = "--progress-notify with --watch-progress-notify-interval {}",
     .as_recorded = "No progress notification moved the watch past the compacted revision.",
     .limit = "It covers only revisions that were about {time} old when the connection broke.",
     .price = "Every idle watch gets a message about every {time}."},
    {.name = "prev-kv",
     .bears_on = SymptomKind::NoPreviousValue,
     .current = [](const RemedySubject& s) { return value_if(watch_command_of(s) != nullptr); },
     .tries = kSwitchedOn,
     .edit = ask_for_previous_values,
     .setting = "--prev-kv",
     .as_recorded = "The watch does not ask for previous values.",
     .price = "The member reads and sends a second value for each event."},
    {.name = "linearizable",
     .bears_on = SymptomKind::StaleRead,
     .current = is_read_with<true>,
     .tries = kSwitchedOn,
     .edit = set_consistency<false>,
     .replaces = true,
     .setting = "--consistency=l",
     .as_recorded = "The read is serializable, so its member answers without asking the leader.",
     .price = "Each read waits for a quorum, and fails without one."},
    {.name = "serializable",
     .bears_on = SymptomKind::UnansweredCall,
     .current = is_read_with<false>,
     .tries = kSwitchedOn,
     .edit = set_consistency<true>,
     .setting = "--consistency=s",
     .as_recorded = "The read is linearizable, so it needs a quorum.",
     .price = "The value can be stale."},
    {.name = "lease-ttl",
     .bears_on = SymptomKind::LostLease,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) {
           return ttl_in(s.command) == nullptr ? std::nullopt : RemedyValue(*ttl_in(s.command));
         },
     .tries = kTimerFactors,
     .multiplies = true,
     .edit = set_lease_ttl,
     .setting = "a lease TTL of {} s",
     .as_recorded = "The lease was requested with a TTL of {} s.",
     .limit = "It covers only a renewal that is up to {renewed} late.",
     .price = "The keys and locks of a dead client outlive it by up to {} s."},
    {.name = "auth-token-ttl",
     .bears_on = SymptomKind::RejectedToken,
     .unit = RemedyUnit::Number,
     .current = [](const RemedySubject& s) { return RemedyValue(s.settings->users.token_ttl); },
     .tries = kLimitFactors,
     .multiplies = true,
     .flag = "auth-token-ttl",
     .setting = "--auth-token-ttl {}",
     .as_recorded = "The token TTL is {} s.",
     .limit = "It covers only a pause of up to {} s.",
     .price = "A stolen token stays valid for longer."},
    {.name = "auto-compaction-retention",
     .bears_on = SymptomKind::Compacted,
     .unit = RemedyUnit::Duration,
     .current =
         [](const RemedySubject& s) {
           const std::int64_t period = s.settings->compaction.every.value() / kNanosPerMillisecond;
           return value_if(period > 0, period);
         },
     .tries = kLimitFactors,
     .multiplies = true,
     .flag = "auto-compaction-retention",
     .setting = "--auto-compaction-retention {}",
     .as_recorded = "Automatic compaction keeps {time} of history.",
     .limit = "It is sure to keep only what was replaced in the last {time}.",
     .price = "The backend holds more history."},
    {.name = "auto-compaction-revisions",
     .bears_on = SymptomKind::Compacted,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) {
           const std::int64_t kept = s.settings->compaction.keep_revisions;
           return value_if(kept > 0, kept);
         },
     .tries = kLimitFactors,
     .multiplies = true,
     .flag = "auto-compaction-retention",
     .setting = "--auto-compaction-retention {}",
     .as_recorded = "The retention of automatic compaction, in revisions, is {}.",
     .limit = "It is sure to keep only the last {} revisions.",
     .price = "The backend holds more history."},
    {.name = "quota-backend-bytes",
     .bears_on = SymptomKind::NoSpace,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) {
           return value_if(s.settings->store.quota_bytes > 0, s.settings->store.quota_bytes);
         },
     .tries = kLimitFactors,
     .multiplies = true,
     .flag = "quota-backend-bytes",
     .setting = "--quota-backend-bytes {}",
     .as_recorded = "The quota is {} bytes.",
     .limit = "It lasts only until the backend reaches {} bytes.",
     .price = "A larger backend takes longer to defragment and to send as a snapshot."},
    {.name = "snapshot-catchup-entries",
     .bears_on = SymptomKind::SnapshotSent,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) { return RemedyValue(s.settings->snapshots.catch_up_entries); },
     .tries = kLimitFactors,
     .multiplies = true,
     .flag = "snapshot-catchup-entries",
     .setting = "--snapshot-catchup-entries {}",
     .as_recorded = "The number of entries kept after a snapshot is {}.",
     .limit = "It is sure to cover only a lag of up to {} entries.",
     .price = "Each member keeps more of its log in memory."},
    {.name = "max-request-bytes",
     .bears_on = SymptomKind::RequestTooLarge,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) { return RemedyValue(s.settings->calls.max_request_bytes); },
     .tries = kTimerFactors,
     .multiplies = true,
     .flag = "max-request-bytes",
     .setting = "--max-request-bytes {}",
     .as_recorded = "A request may have {} bytes.",
     .limit = "It covers only requests of up to {} bytes.",
     .price = "A large entry delays all others."},
    {.name = "max-txn-ops",
     .bears_on = SymptomKind::TooManyOperations,
     .unit = RemedyUnit::Number,
     .current = [](const RemedySubject& s) { return RemedyValue(s.settings->calls.max_txn_ops); },
     .tries = kLimitFactors,
     .multiplies = true,
     .flag = "max-txn-ops",
     .setting = "--max-txn-ops {}",
     .as_recorded = "The limit on a transaction's operations is {}.",
     .limit = "It covers only transactions of up to {} operations.",
     .price = "A long transaction delays all other writes."},
    {.name = "max-learners",
     .bears_on = SymptomKind::TooManyLearners,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) { return RemedyValue(s.settings->members.max_learners); },
     .tries = kTimerFactors,
     .multiplies = true,
     .flag = "max-learners",
     .setting = "--max-learners {}",
     .as_recorded = "The limit on learners is {}.",
     .limit = "It covers only up to {} learners.",
     .price = "The leader may have to send several snapshots at once."},
});

std::string typed_value(const RemedyRow& row, std::int64_t value) {
  return row.unit == RemedyUnit::Duration ? go_duration_text(millis(value)) : text("{}", value);
}

RemedyValue read_remedy_value(const RemedyRow& row, std::string_view word) {
  // Far above any real setting, and small enough to count in nanoseconds.
  constexpr std::int64_t kMaxValue = 1'000'000'000'000;
  RemedyValue out = whole_number<std::int64_t>(word);
  if (row.unit == RemedyUnit::Duration) {
    const std::optional<Nanos> time = parse_go_duration(word);
    out = time ? RemedyValue(time->value() / kNanosPerMillisecond) : std::nullopt;
  }
  return out && *out > 0 && *out <= kMaxValue ? out : std::nullopt;
}

void put_flags(server::ServerFlags& flags, const server::ServerFlags& remedy) {
  for (const server::ServerFlag& one : remedy) {
    std::erase_if(flags, [&](const server::ServerFlag& old) { return old.name == one.name; });
    flags.push_back(one);
  }
}

}  // namespace

std::span<const RemedyRow> remedy_table() {
  return kRemedies;
}

server::ServerFlags RemedyChange::flags() const {
  if (row == nullptr || row->flag.empty()) return {};
  return {{std::string(row->flag),
           row->unit == RemedyUnit::Switch ? "true" : typed_value(*row, value)}};
}

std::string RemedyChange::words() const {
  if (row->unit == RemedyUnit::Switch) return std::string(row->name);
  return text("{}={}", row->name, typed_value(*row, value));
}

std::string RemedyChange::command() const {
  return text("without {} --remedy={} --to-end", step, words());
}

Result<RemedyChange> parse_remedy(std::string_view words, std::size_t step) {
  const std::size_t sign = words.find('=');
  const auto row = std::ranges::find(kRemedies, words.substr(0, sign), &RemedyRow::name);
  if (row == kRemedies.end()) {
    std::vector<std::string> names;
    names.reserve(kRemedies.size());
    for (const RemedyRow& one : kRemedies) names.emplace_back(one.name);
    return fail(Errc::InvalidArgument, text("expected a remedy ({}), found {}", joined(names, ", "),
                                            excerpt(words.substr(0, sign))));
  }
  const bool has_value = sign != std::string_view::npos;
  if (row->unit == RemedyUnit::Switch) {
    if (!has_value) return RemedyChange{.row = &*row, .value = 0, .step = step};
    return fail(Errc::InvalidArgument,
                text("the remedy {0} takes no value; write --remedy={0}", row->name));
  }
  const RemedyValue value = read_remedy_value(*row, has_value ? words.substr(sign + 1) : "");
  if (value) return RemedyChange{.row = &*row, .value = *value, .step = step};
  return fail(Errc::InvalidArgument,
              text("expected --remedy={}={}, found {}", row->name,
                   row->unit == RemedyUnit::Duration ? "TIME, with a positive time such as 5s"
                                                     : "NUMBER, with a positive whole number",
                   excerpt(words)));
}

std::string remedy_text(const RemedyRow& row, std::string_view pattern, std::int64_t value) {
  std::string out(pattern);
  const auto fill = [&out](std::string_view name, const auto& words) {
    const std::size_t at = out.find(name);
    if (at != std::string::npos) out.replace(at, name.size(), words());
  };
  fill("{}", [&] { return typed_value(row, value); });
  fill("{time}", [&] { return narration::time_text(millis(value)); });
  // A client renews its lease when a third of the TTL has passed.
  fill("{renewed}", [&] { return text("{} s", value * 2 / 3); });
  return out;
}

sim::Action with_remedy(sim::Action action, std::size_t step, const RemedyChange& change) {
  if (change.row == nullptr || step < change.step) return action;
  auto* submit = get_if<sim::Submit>(&action);
  if (submit != nullptr && step == change.step && change.row->edit != nullptr)
    change.row->edit(submit->command, change.value);
  if (auto* join = get_if<sim::Join>(&action)) put_flags(join->flags, change.flags());
  auto* restart = get_if<sim::Restart>(&action);
  if (restart != nullptr && !restart->flags.empty()) put_flags(restart->flags, change.flags());
  return action;
}

}  // namespace orrery::explain
