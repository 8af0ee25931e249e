#include "host/bug_catalog/log_clues.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "compat/release.h"
#include "script/language/text/ascii.h"

namespace orrery::bug_catalog {
namespace {

struct LoggedSymptom {
  server::Symptom symptom;
  std::string_view phrases;  // separated by |
};

constexpr std::array kLoggedSymptoms{
    LoggedSymptom{server::Symptom::Stops,
                  R"(panic:|"level":"panic"|"level":"fatal"|[running]:|SIGSEGV)"},
    LoggedSymptom{server::Symptom::Alarm,
                  "alarm:CORRUPT|\"alarm\":\"CORRUPT|corrupt cluster|data inconsistency|found "
                  "different hash|hash mismatch"},
    LoggedSymptom{server::Symptom::Differ, "auth: revision in header is old|found different hash"},
    LoggedSymptom{
        server::Symptom::Stuck,
        "request timed out|etcdserver: no leader|timed out waiting for read index|waiting "
        "for ReadIndex response took too long"},
    LoggedSymptom{server::Symptom::Members,
                  "too many learner|can only promote a learner|not supported for learner|member "
                  "count is unequal"},
    LoggedSymptom{server::Symptom::Lease, "requested lease not found|failed to revoke lease"},
};

struct OperatorCause {
  std::string_view phrases;  // separated by |
  std::string_view text;
  server::Symptom symptom = server::Symptom::Stops;
};

// The first match counts, so the messages with which etcd exits come first.
constexpr std::array kOperatorCauses{
    OperatorCause{
        "Was the raft log corrupted, truncated, or lost?|tocommit(",
        "The usual cause is no bug: the member lost its data directory, or got an older copy of "
        "it, "
        "and started again under its old ID. The leader still remembers the entries that it had "
        "acknowledged. Remove the member with `etcdctl member remove`, add it again, and start it "
        "with an empty data directory and --initial-cluster-state=existing."},
    OperatorCause{
        "has already been bootstrapped",
        "The usual cause is no bug: the member started with an empty data directory, but the "
        "cluster knows that it has run before. Check --data-dir. If the data is lost, remove the "
        "member, add it again, and start it with --initial-cluster-state=existing."},
    OperatorCause{"failed to recover v3 backend from snapshot|recovering backend from snapshot "
                  "error|failed to find database snapshot file|of the backend is missing",
                  "The usual cause is no bug: member/snap/db was deleted, or replaced by an older "
                  "file or by a snapshot that was copied in place of `snapshot restore`. `orrery "
                  "open` on the data directories gives the repair steps."},
    OperatorCause{"both member and proxy directories exist",
                  "The usual cause is no bug: etcd once ran as a v2 proxy in this data directory. "
                  "Move the proxy folder out of it."},
    OperatorCause{"permanently removed from the cluster",
                  "The usual cause is no bug: the member was removed, and started again with its "
                  "old data directory. Add it again, and start it with an empty directory and "
                  "--initial-cluster-state=existing."},
    OperatorCause{
        "member count is unequal|unmatched member while checking PeerURLs|PeerURLs: no match found",
        "The usual cause is no bug: --initial-cluster differs from the cluster's member "
        "list. Run `etcdctl member add` first, and use the value that it prints.",
        server::Symptom::Members},
    OperatorCause{"cannot fetch cluster info from peer urls",
                  "The usual cause is no bug: the member has an empty data directory and "
                  "--initial-cluster-state=existing, but reaches no other member. Check that they "
                  "run, and check --initial-cluster and the peer certificates."},
    OperatorCause{"couldn't find local name|but missing from --initial-",
                  "The usual cause is no bug: --name and --initial-advertise-peer-urls do not "
                  "match an entry of --initial-cluster. Make them agree."},
    OperatorCause{"walpb: crc mismatch|wal: crc mismatch|wal: file not found|wal: max entry size "
                  "limit exceeded|failed to read WAL, cannot be repaired|state.commit",
                  "The usual cause is no bug: a WAL or .snap file was deleted, copied while etcd "
                  "ran, or damaged by a power failure or a full disk. `orrery open` on the data "
                  "directories gives the repair steps."},
    OperatorCause{"invalid database|freepages: failed to get all reachable pages|invalid freelist "
                  "page|but self identifies as|signal SIGBUS|mvcc: cannot unmarshal event|failed "
                  "to unmarshal mvccpb.KeyValue",
                  "The usual cause is no bug: the db file was damaged by a power failure, the disk "
                  "or an incomplete copy. "
                  "`orrery open` on the data directories gives the repair steps."},
    OperatorCause{"cluster cannot be downgraded|lower than determined cluster version",
                  "The usual cause is no bug: an older etcd started on the data of a newer "
                  "cluster. Start the newer release again, and follow etcd's downgrade guide."},
    OperatorCause{"bind: address already in use|bind: cannot assign requested address",
                  "The usual cause is no bug: another process has the port, or the address is not "
                  "this host's. Check --listen-client-urls and --listen-peer-urls."},
    OperatorCause{"no space left on device",
                  "The usual cause is no bug: the disk is full. Free space outside the data "
                  "directory, and do not delete WAL files."},
    OperatorCause{"cannot access data directory|cannot access member directory|error listing data "
                  "dir|failed to list data directory|/member: permission denied|/snap: permission "
                  "denied|/db: permission denied|wal: permission denied",
                  "The usual cause is no bug: etcd's user cannot write to the data directory, "
                  "often after a restore as root. Check its owner and its mount."},
    OperatorCause{
        "cluster ID mismatch",
        "The usual cause is no bug: a member was bootstrapped or restored separately, or kept the "
        "data directory of an earlier cluster. `orrery open` on the data directories shows which.",
        server::Symptom::Stuck},
    OperatorCause{"database space exceeded",
                  "The usual cause is no bug: the store has reached --quota-backend-bytes. "
                  "Compact, defragment each member, and run `etcdctl alarm disarm`.",
                  server::Symptom::Stuck},
    OperatorCause{"x509: certificate|x509: cannot validate certificate|tls: bad certificate",
                  "The usual cause is no bug: a certificate has expired, lacks the host's name, or "
                  "is signed by another authority. Check it with `openssl x509 -text`.",
                  server::Symptom::Stuck},
};

// A terminal or a mail program may have wrapped the lines.
std::string comparable(std::string_view text) {
  std::string out;
  for (const std::string_view word : split_fields(text)) {
    for (const char c : word) out += script::lower_case(c);
    out += ' ';
  }
  if (!out.empty()) out.pop_back();
  return out;
}

// It may also have wrapped them within a word.
std::string without_blanks(std::string text) {
  std::erase(text, ' ');
  return text;
}

bool has_any(std::string_view log, std::string_view phrases) {
  return std::ranges::any_of(split_fields(phrases, "|"), [&](std::string_view one) {
    return log.find(without_blanks(comparable(one))) != std::string_view::npos;
  });
}

std::string release_in(std::string_view log) {
  std::string out;
  std::size_t latest = 0;
  for (const std::string_view label : {R"("etcd-version":")", "etcd version: "}) {
    const std::size_t at = log.rfind(label);
    if (at == std::string_view::npos || at < latest) continue;
    const std::string_view rest = log.substr(at + label.size());
    const std::string word =
        "v" + std::string(rest.substr(0, rest.find_first_not_of("0123456789.")));
    const auto named = server::find_release(word);
    if (!named || !named->release.patch) continue;
    out = word;
    latest = at;
  }
  return out;
}

}  // namespace

LogClues clues_in(std::string_view log) {
  const std::string words = comparable(log);
  const std::string normalized_log = without_blanks(words);
  LogClues out{.release = release_in(words)};
  for (const LoggedSymptom& one : kLoggedSymptoms) {
    if (has_any(normalized_log, one.phrases)) out.symptoms.add(one.symptom);
  }
  for (const OperatorCause& one : kOperatorCauses) {
    if (!has_any(normalized_log, one.phrases)) continue;
    out.operator_cause = one.text;
    out.symptoms.add(one.symptom);
    break;
  }
  for (const server::BugRow& row : server::bug_table()) {
    if (!has_any(normalized_log, row.log_text)) continue;
    out.bugs.add(row.bug);
    out.symptoms.add(row.symptoms.has(server::Symptom::Stops)
                         ? decltype(row.symptoms){server::Symptom::Stops}
                         : row.symptoms);
  }
  return out;
}

}  // namespace orrery::bug_catalog
