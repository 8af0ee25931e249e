#include "replay/remedy_table.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/go_duration.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "replay/flag_spelling.h"
#include "replay/remedy_requests.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"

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

template <bool kSerializable>
RemedyValue is_read_with(const RemedySubject& s) {
  const rpc::RangeRequest* get = range_request_of(s.command);
  return value_if(get != nullptr && get->serializable == kSerializable);
}

RemedyValue requested_ttl(const RemedySubject& s) {
  return ttl_of(s.command);
}

template <auto kCommands>
RemedyValue has_commands(const RemedySubject& s) {
  const auto* request = get_if<client::BeginCall>(s.command);
  return value_if(request != nullptr && !kCommands(*s.world, *request).empty());
}

// A member that comes back later in the run was not dead.
RemedyValue has_dead_members(const RemedySubject& s) {
  const auto* request = get_if<client::BeginCall>(s.command);
  return value_if(has_commands<remove_dead_members>(s) &&
                  remove_dead_members(*s.world, *request) ==
                      remove_dead_members(*s.at_end, *request));
}

// Whether the command grants a single key that is a prefix of one that the refused call needed.
RemedyValue lacks_prefix_grant(const RemedySubject& s) {
  const std::optional<Bytes> prefix = prefix_meant_by(s.command);
  if (!prefix || s.call == nullptr) return std::nullopt;
  // A request for the granted key itself was refused for another reason.
  const trace::KeyRange granted{Blob(*prefix), {}};
  return value_if(
      std::ranges::any_of(trace::keys_in(s.call->request), [&](const trace::KeyRange& one) {
        return one != granted && one.key.view().starts_with(*prefix);
      }));
}

const client::BeginWatch* watch_command_of(const RemedySubject& s) {
  return get_if<client::BeginWatch>(s.command);
}

// -- what else a value brings with it

constexpr std::int64_t kMebibyte = 1 << 20;

// from: etcd server/etcdserver/server.go (NewServer: minTTL)
std::string shortest_lease_sentence(std::int64_t election_timeout) {
  return text("The shortest lease TTL becomes {} s.", (3 * election_timeout + 1'999) / 2'000);
}

// from: etcd client/v3/options.go (defaultMaxCallSendMsgSize), server/etcdserver/server.go (recommendedMaxRequestBytes)
std::string large_request_sentence(std::int64_t bytes) {
  if (bytes <= 2 * kMebibyte) return {};
  return text("Above 2 MiB, clientv3 also needs a larger MaxCallSendMsgSize{}.",
              bytes > 10 * kMebibyte ? ", and etcd warns of a limit above 10 MiB" : "");
}

// from: etcd server/storage/quota.go (MaxQuotaBytes)
std::string large_quota_sentence(std::int64_t bytes) {
  return bytes > 8'192 * kMebibyte ? "etcd suggests a quota of at most 8 GiB." : "";
}

// -- the table

constexpr std::array<std::int64_t, 1> kSwitchedOn{0};
constexpr std::array<std::int64_t, 2> kTimerFactors{3, 10};
constexpr std::array<std::int64_t, 3> kLimitFactors{3, 10, 100};
constexpr std::array<std::int64_t, 1> kUsualElectionTimeouts{kUsualElectionTimeout};
constexpr std::array<std::int64_t, 2> kProgressIntervals{5'000, 1'000};
// A member wants to have been connected to its peers for 5 s before it changes the membership.
constexpr std::array<std::int64_t, 2> kRetryPauses{6'000, 15'000};
constexpr std::string_view kRetryPrice =
    "A write without a response may still take effect, so a retry can apply it twice.";

constexpr auto kRemedies = std::to_array<RemedyRow>({
    {.name = "pre-vote",
     .bears_on = SymptomKind::LostLeader,
     .not_for = FoundCause::LeaderTransfer,
     .current = lacks_pre_vote,
     .tries = kSwitchedOn,
     .is_timed = true,
     .flag = "pre-vote",
     .setting = "{flag}",
     .as_recorded = "Pre-vote is off.",
     .price = "An election takes one more round trip."},
    {.name = "election-timeout",
     .bears_on = SymptomKind::LostLeader,
     .not_for = FoundCause::LeaderTransfer,
     .unit = RemedyUnit::Number,
     .current = [](const RemedySubject& s) { return RemedyValue(election_millis(s)); },
     .tries = kTimerFactors,
     .scale = RemedyRow::Tries::Factors,
     .is_timed = true,
     .flag = "election-timeout",
     .setting = "{flag} {}",
     .as_recorded = "The election timeout is {time}.",
     .limit = "It is sure to cover only a silence of up to {time}.",
     .price = "Replacing a failed leader takes at least {time}.",
     .further_price = shortest_lease_sentence},
    {.name = "shorter-election-timeout",
     .bears_on = SymptomKind::SlowFailover,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) {
           return value_if(election_millis(s) > kUsualElectionTimeout, election_millis(s));
         },
     .tries = kUsualElectionTimeouts,
     .is_timed = true,
     .flag = "election-timeout",
     .setting = "{flag} {}",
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
     .setting = "clientv3.WithRequireLeader",
     .as_recorded = "The watch stays open, because it does not require a leader.",
     .price = "The client has to watch again, at another member."},
    {.name = "progress-notify",
     .bears_on = SymptomKind::ResumedTooLate,
     .unit = RemedyUnit::Duration,
     .current = [](const RemedySubject& s) { return value_if(watch_command_of(s) != nullptr); },
     .tries = kProgressIntervals,
     .is_timed = true,
     .flag = "watch-progress-notify-interval",
     .edit = ask_for_progress,
     .setting = "clientv3.WithProgressNotify with {flag} {}",
     .in_words = "a shorter interval between progress notifications",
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
     .edit = make_linearizable,
     .replaces = true,
     .setting = "--consistency=l",
     .as_recorded = "The read is serializable, so its member answers without asking the leader.",
     .price = "Each read waits for a quorum, and fails without one."},
    {.name = "serializable",
     .bears_on = SymptomKind::UnansweredCall,
     .current = is_read_with<false>,
     .tries = kSwitchedOn,
     .edit = make_serializable,
     .setting = "--consistency=s",
     .as_recorded = "The read is linearizable, so it needs a quorum.",
     .price = "The value can be stale."},
    {.name = "lease-ttl",
     .bears_on = SymptomKind::LostLease,
     .not_for = FoundCause::IntendedEnd,
     .unit = RemedyUnit::Number,
     .current = requested_ttl,
     .tries = kTimerFactors,
     .scale = RemedyRow::Tries::Factors,
     .edit = set_lease_ttl,
     .setting = "a lease TTL of {} s",
     .as_recorded = "The lease was requested with a TTL of {} s.",
     .limit = "It covers only a renewal that is up to {renewed} late.",
     .price = "The keys and locks of a dead client outlive it by up to {} s."},
    {.name = "shorter-lease-ttl",
     .bears_on = SymptomKind::LongLockWait,
     .not_for = FoundCause::LiveHolder,
     .unit = RemedyUnit::Number,
     .current = requested_ttl,
     .tries = kTimerFactors,
     .scale = RemedyRow::Tries::Divisors,
     .edit = set_lease_ttl,
     .setting = "a lease TTL of {} s",
     .as_recorded = "The holder's lease has a TTL of {} s.",
     .limit = "A dead holder still keeps the lock for up to {} s.",
     .price = "A holder whose renewal is {renewed} late loses the lock."},
    {.name = "auth-token-ttl",
     .bears_on = SymptomKind::RejectedToken,
     .not_for = FoundCause::TokenNotIdle,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) {
           return value_if(!s.settings->users.jwt_tokens, s.settings->users.token_ttl);
         },
     .tries = kLimitFactors,
     .scale = RemedyRow::Tries::Factors,
     .flag = "auth-token-ttl",
     .setting = "{flag} {}",
     .in_words = "a longer token TTL",
     .as_recorded = "The token TTL is {} s.",
     .limit = "It covers only a pause of up to {} s.",
     .price = "A stolen token stays valid for longer."},
    {.name = "auto-compaction-retention",
     .bears_on = SymptomKind::Compacted,
     .not_for = FoundCause::ClientCompaction,
     .unit = RemedyUnit::Duration,
     .current =
         [](const RemedySubject& s) {
           const std::int64_t period = s.settings->compaction.every.value() / kNanosPerMillisecond;
           return value_if(period > 0, period);
         },
     .tries = kLimitFactors,
     .scale = RemedyRow::Tries::Factors,
     .flag = "auto-compaction-retention",
     .compaction_mode = "periodic",
     .setting = "{flag} {}",
     .as_recorded = "Automatic compaction keeps {time} of history.",
     .limit = "It is sure to keep only what was replaced in the last {time}.",
     .price = "The backend holds more history."},
    {.name = "auto-compaction-revisions",
     .bears_on = SymptomKind::Compacted,
     .not_for = FoundCause::ClientCompaction,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) {
           const std::int64_t kept = s.settings->compaction.keep_revisions;
           return value_if(kept > 0, kept);
         },
     .tries = kLimitFactors,
     .scale = RemedyRow::Tries::Factors,
     .flag = "auto-compaction-retention",
     .compaction_mode = "revision",
     .setting = "--auto-compaction-mode revision {flag} {}",
     .as_recorded = "The retention of automatic compaction, in revisions, is {}.",
     .limit = "It is sure to keep only the last {} revisions.",
     .price = "The backend holds more history."},
    {.name = "reclaim-space",
     .bears_on = SymptomKind::NoSpace,
     .current = has_commands<reclaim_space>,
     .tries = kSwitchedOn,
     .commands = reclaim_space,
     .setting = "reclaiming space (`compaction`, `defrag`, `alarm disarm`)",
     .as_recorded = "The backend's old records and free pages count toward its quota.",
     .price = "Older revisions can no longer be read or watched, and each member blocks while it "
              "defragments."},
    {.name = "quota-backend-bytes",
     .bears_on = SymptomKind::NoSpace,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) {
           return value_if(s.settings->store.quota_bytes > 0, s.settings->store.quota_bytes);
         },
     .tries = kLimitFactors,
     .scale = RemedyRow::Tries::Factors,
     .flag = "quota-backend-bytes",
     .setting = "{flag} {}",
     .as_recorded = "The quota is {} bytes.",
     .limit = "It lasts only until the backend reaches {} bytes.",
     .price = "A larger backend takes longer to defragment and to send as a snapshot.",
     .further_price = large_quota_sentence},
    {.name = "snapshot-catchup-entries",
     .bears_on = SymptomKind::SnapshotSent,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) { return RemedyValue(s.settings->snapshots.catch_up_entries); },
     .tries = kLimitFactors,
     .scale = RemedyRow::Tries::Factors,
     .flag = "snapshot-catchup-entries",
     .setting = "{flag} {}",
     .in_words = "a longer log for slow followers",
     .as_recorded = "The number of entries kept after a snapshot is {}.",
     .limit = "It is sure to cover only a lag of up to {} entries.",
     .price = "Each member keeps more of its log in memory."},
    {.name = "max-request-bytes",
     .bears_on = SymptomKind::RequestTooLarge,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) { return RemedyValue(s.settings->calls.max_request_bytes); },
     .tries = kTimerFactors,
     .scale = RemedyRow::Tries::Factors,
     .flag = "max-request-bytes",
     .setting = "{flag} {}",
     .as_recorded = "A request may have {} bytes.",
     .limit = "It covers only requests of up to {} bytes.",
     .price = "A large entry delays all others.",
     .further_price = large_request_sentence},
    {.name = "max-txn-ops",
     .bears_on = SymptomKind::TooManyOperations,
     .unit = RemedyUnit::Number,
     .current = [](const RemedySubject& s) { return RemedyValue(s.settings->calls.max_txn_ops); },
     .tries = kLimitFactors,
     .scale = RemedyRow::Tries::Factors,
     .flag = "max-txn-ops",
     .setting = "{flag} {}",
     .as_recorded = "The limit on a transaction's operations is {}.",
     .limit = "It covers only transactions of up to {} operations.",
     .price = "A long transaction delays all other writes."},
    {.name = "max-learners",
     .bears_on = SymptomKind::TooManyLearners,
     .unit = RemedyUnit::Number,
     .current =
         [](const RemedySubject& s) { return RemedyValue(s.settings->members.max_learners); },
     .tries = kTimerFactors,
     .scale = RemedyRow::Tries::Factors,
     .flag = "max-learners",
     .setting = "{flag} {}",
     .in_words = "a higher limit on learners",
     .as_recorded = "The limit on learners is {}.",
     .limit = "It covers only up to {} learners.",
     .price = "The leader may have to send several snapshots at once."},
    {.name = "add-as-learner",
     .bears_on = SymptomKind::NoQuorum,
     .current =
         [](const RemedySubject& s) { return value_if(adds_absent_voter(s.command, *s.world)); },
     .tries = kSwitchedOn,
     .edit = add_as_learner,
     .setting = "`member add` with --learner",
     .as_recorded = "A member that is not running still counts as a voter.",
     .price = "The member has to be promoted once it has caught up."},
    {.name = "promote-learner",
     .bears_on = SymptomKind::TooManyLearners,
     .current = has_commands<promote_learner>,
     .tries = kSwitchedOn,
     .commands = promote_learner,
     .setting = "`member promote` of the earlier learner",
     .as_recorded = "The cluster has as many learners as it allows.",
     .price = "That member becomes a voter, and counts toward the quorum."},
    {.name = "remove-learner",
     .bears_on = SymptomKind::TooManyLearners,
     .current = has_commands<remove_learner>,
     .tries = kSwitchedOn,
     .unless = "promote-learner",
     .commands = remove_learner,
     .setting = "`member remove` of the earlier learner",
     .as_recorded = "The cluster has as many learners as it allows.",
     .price = "That member has to be added again, with an empty data directory."},
    {.name = "remove-dead-member",
     .bears_on = SymptomKind::UnhealthyCluster,
     .current = has_dead_members,
     .tries = kSwitchedOn,
     .commands = remove_dead_members,
     .setting = "`member remove` of the dead member first",
     .as_recorded = "A member that is not running still counts as a voter.",
     .price = "The removed member can return only as a new one, with an empty data directory."},
    {.name = "retry-later",
     .bears_on = SymptomKind::UnhealthyCluster,
     .unit = RemedyUnit::Duration,
     .current = has_commands<send_again>,
     .tries = kRetryPauses,
     .unless = "remove-dead-member",
     .commands = send_again,
     .retries = true,
     .setting = "a retry after {time}",
     .as_recorded = "The client does not retry after the error.",
     .limit = "It helps once all voters have been connected for 5 s.",
     .price = "The change of membership comes {time} later."},
    {.name = "grant-prefix",
     .bears_on = SymptomKind::DeniedKey,
     .current = lacks_prefix_grant,
     .tries = kSwitchedOn,
     .edit = grant_prefix,
     .setting = "`role grant-permission` with --prefix and no *",
     .as_recorded = "The grant names a single key, and * is no wildcard.",
     .price = "The role gets that permission on every key with the prefix."},
    {.name = "grant-permission",
     .bears_on = SymptomKind::DeniedKey,
     .current = has_commands<grant_permission>,
     .tries = kSwitchedOn,
     .unless = "grant-prefix",
     .commands = grant_permission,
     .setting = "`role grant-permission` of these keys to the user's role",
     .as_recorded = "No role of the user has that permission.",
     .price = "Every user with that role gets the permission."},
    {.name = "retry",
     .bears_on = SymptomKind::PassingError,
     .not_for = FoundCause::LateWrite,
     .current = has_commands<send_again>,
     .tries = kSwitchedOn,
     .commands = send_again,
     .retries = true,
     .setting = "a retry at the same endpoint",
     .as_recorded = "The client does not retry after the error.",
     .price = kRetryPrice},
    {.name = "retry-at-leader",
     .bears_on = SymptomKind::PassingError,
     .not_for = FoundCause::LateWrite,
     .current = has_commands<send_to_leader>,
     .tries = kSwitchedOn,
     .unless = "retry",
     .commands = send_to_leader,
     .retries = true,
     .setting = "a retry at the leader's endpoint",
     .as_recorded = "The client does not retry after the error.",
     .price = kRetryPrice},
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
  server::ServerFlags out{{std::string(row->flag),
                           row->unit == RemedyUnit::Switch ? "true" : typed_value(*row, value)}};
  if (!row->compaction_mode.empty())
    out.push_back({"auto-compaction-mode", std::string(row->compaction_mode)});
  return out;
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

std::string setting_text(const RemedyChange& change, const server::Release& release) {
  constexpr std::string_view kFlag = "{flag}";
  const RemedyRow& row = *change.row;
  std::string out = remedy_text(row, row.setting, change.value);
  if (row.flag.empty()) return out;
  const std::optional<std::string> flag = flag_in_release(row.flag, release);
  return flag ? out.replace(out.find(kFlag), kFlag.size(), *flag) : std::string(row.in_words);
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
