#include "real_etcd/importer/import_cluster.h"

#include <algorithm>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "datadir/paths.h"
#include "datadir/restore.h"
#include "datadir/snapshot_file.h"
#include "platform/archive/lazy_file_copy.h"
#include "platform/archive/read_data_dir.h"
#include "platform/data_dir.h"
#include "platform/files.h"
#include "real_etcd/diagnose/log_replay.h"
#include "real_etcd/importer/import_report.h"
#include "real_etcd/robustness/report_text.h"
#include "script/etcdctl/text_table.h"

namespace orrery::importer {
namespace {

constexpr std::size_t kMaxMembers = 9;

// The store alone: it becomes a cluster of one.
// Restoring rewrites the freelist and the meta pages, so `original` receives the faults of the file as it was.
Result<disk::Disk> disk_of_store(const MemberPlace& place, diagnose::StoreScan& original) {
  std::string path = place.path;
  for (const char* const inner : {"/member/snap/db", "/snap/db"}) {
    if (!place.is_database && platform::file_exists(place.path + inner)) path = place.path + inner;
  }
  const auto bytes = platform::read_file(path, platform::kMaxStoredBytes);
  if (!bytes) return fail(bytes.error());
  original = diagnose::scan_pages(datadir::checked_db(*bytes, false).value_or(BytesView()));
  datadir::RestoreOptions options;
  options.name = "n1";
  options.cluster = {{.name = "n1", .url = "http://127.0.0.1:2380"}};
  // A file copied out of a data directory has no hash to be checked.
  options.skip_hash_check = bytes->size() % 512 == 0;
  auto disk = datadir::restore_snapshot(*bytes, options);
  if (!disk) return fail(disk.error().code, text("{}: {}", place.shown, disk.error().detail));
  return disk;
}

bool is_read_whole(const MemberPlace& place) {
  return place.is_database || place.lacks_log;
}

const datadir::MemberInfo* self_of(const diagnose::DirectoryScan& directory_scan) {
  for (const auto* members : {&directory_scan.identity.members, &directory_scan.former}) {
    const auto found =
        std::ranges::find(*members, directory_scan.identity.node, &datadir::MemberInfo::id);
    if (found != members->end()) return &*found;
  }
  return nullptr;
}

bool is_stranger(const FoundMember& one) {
  return !one.directory_scan.stranger.empty();
}

std::string own_name(const FoundMember& member) {
  const datadir::MemberInfo* const self = self_of(member.directory_scan);
  return self == nullptr ? std::string() : self->name;
}

// Orders members by their etcd names, so that infra0, infra1 and infra2 become n1, n2 and n3. Those without a usable
// log come last, because the simulated cluster leaves them out.
void put_in_order(std::vector<FoundMember>& members) {
  std::ranges::stable_sort(members, {}, [](const FoundMember& one) {
    return std::pair(is_stranger(one), own_name(one));
  });
  for (std::size_t i = 0; i < members.size(); ++i)
    members[i].directory_scan.name = text("n{}", i + 1);
}

sim::WorldConfig config_of(const std::vector<FoundMember>& members) {
  sim::WorldConfig out;
  out.members = static_cast<std::uint32_t>(members.size());
  for (const FoundMember& one : members) {
    if (one.directory_scan.store.version.empty()) continue;
    out.version = diagnose::version_of(one.directory_scan.store.version);
    break;
  }
  if (members.size() == 1) return out;
  for (const FoundMember& one : members) {
    const datadir::MemberInfo* const self = self_of(one.directory_scan);
    server::PeerPlace place;
    if (self != nullptr) {
      place = {.name = self->name,
               .peer_url = self->peer_urls.empty() ? std::string() : self->peer_urls.front(),
               .client_url = joined(self->client_urls, ",")};
    }
    out.places.push_back(std::move(place));
  }
  return out;
}

std::string format_size(std::uint64_t bytes) {
  return script::size_text(static_cast<std::int64_t>(bytes));
}

// Omits `folder` from the paths.
std::string table_of(const std::vector<FoundMember>& members, std::string_view folder = {}) {
  std::vector<script::TableRow> rows;
  for (const FoundMember& one : members) {
    const diagnose::StoreScan& store = one.directory_scan.store;
    const diagnose::LogScan& log = one.directory_scan.log;
    rows.push_back({one.directory_scan.name, one.path.substr(folder.size()), own_name(one),
                    store.is_readable ? std::to_string(store.revision) : "?",
                    store.is_readable ? std::to_string(store.applied.value()) : "?",
                    std::to_string(log.last.value()), std::to_string(log.last_term.value()),
                    std::to_string(store.auth_revision), format_size(store.bytes)});
  }
  return script::table_text({"member", "path", "name", "revision", "applied", "last entry", "term",
                             "auth revision", "db size"},
                            rows);
}

std::string keys_text(const diagnose::KeyTable& keys) {
  std::string out;
  if (keys.differing > 0) {
    std::vector<script::TableRow> rows;
    for (const diagnose::KeyRow& one : keys.rows) {
      script::TableRow row{quoted(one.key)};
      row.insert(row.end(), one.cells.begin(), one.cells.end());
      rows.push_back(std::move(row));
    }
    script::TableRow heads{"key"};
    heads.insert(heads.end(), keys.members.begin(), keys.members.end());
    const bool is_all = rows.size() == keys.differing;
    out = text("Keys that differ: {}{}\n{}", keys.differing,
               is_all ? "" : text("; the first {}", rows.size()), script::table_text(heads, rows));
  }
  if (keys.rewritten == 0) return out;
  return out + text("{} the same value, written at another revision or with another lease\n",
                    count_text(keys.rewritten, "key has", "keys have"));
}

Result<FoundMember> read_member(const MemberPlace& place,
                                const ProgressCallback& progress_callback) {
  diagnose::StoreScan original;
  auto disk = place.is_database ? disk_of_store(place, original)
                                : platform::read_dir(place.path, platform::DataDirStorage::InCopies,
                                                     progress_callback, place.log);
  if (!disk) return fail(disk.error());
  // Only `member` is read, but etcd also looks at the names beside it.
  if (!place.is_database && platform::file_exists(place.path + "/member") &&
      platform::file_exists(place.path + "/proxy")) {
    (void)disk->create("proxy");
  }
  FoundMember out{.path = place.shown, .disk = std::move(*disk), .directory_scan = {}};
  out.directory_scan = diagnose::directory_scan("", out.disk);
  out.directory_scan.path = place.shown;
  out.directory_scan.log_path = place.log;
  if (original.faults > 0) {
    out.directory_scan.store.faults = original.faults;
    out.directory_scan.store.fault = original.fault;
    out.directory_scan.store.danger = original.danger;
  }
  return out;
}

Result<void> are_few(const std::vector<MemberPlace>& members) {
  if (members.size() <= kMaxMembers) return {};
  return fail(Errc::LimitExceeded,
              text("{} directories were given, but a simulated cluster has at most {} members",
                   members.size(), kMaxMembers));
}

// Checks that the members fit in memory. Directories are copied to temporary files where there is space, whereas a
// snapshot is read into memory.
Result<void> fits_into_memory(const std::vector<MemberPlace>& members, std::uint64_t free_memory) {
  std::uint64_t copied = 0;
  std::uint64_t needed = 0;
  std::vector<std::string> names;
  for (const MemberPlace& one : members) {
    names.push_back(one.shown);
    const std::uint64_t bytes = platform::bytes_on_disk(one.path);
    if (is_read_whole(one)) {
      needed += 2 * bytes;
    } else {
      copied += bytes + (one.log.empty() ? 0 : platform::bytes_on_disk(one.log));
    }
  }
  const bool fits = platform::has_space_for_copies(copied);
  if (!fits) needed += copied;
  if (needed <= free_memory) return {};
  return fail(
      Errc::LimitExceeded,
      text("{}: opening {} needs {} of memory, but only {} are free{}", joined(names, ", "),
           plural(names.size(), "it", "them"), format_size(needed), format_size(free_memory),
           fits ? ""
                : ". Data directories are copied into memory when the temporary directory has "
                  "no room for them, so set TMPDIR to a disk with more free space"));
}

std::uint64_t revisions_in(const diagnose::StoreScan& store) {
  std::uint64_t out = 0;
  const auto& root = store.file.root_of(backend::Bucket::Key);
  if (!root) return out;
  for (auto at = backend::TreeCursor::seek(store.file, *root, ""); at.valid(); at.next()) ++out;
  return out;
}

// A member has an index of its revisions in memory, as etcd has.
Result<void> index_fits(const std::vector<FoundMember>& members, std::uint64_t free_memory) {
  constexpr std::uint64_t kBytesOfOne = 500;
  std::uint64_t revisions = 0;
  for (const FoundMember& one : members) revisions += revisions_in(one.directory_scan.store);
  if (revisions * kBytesOfOne <= free_memory) return {};
  return fail(Errc::LimitExceeded,
              text("the key index for {} revisions needs about {} of memory, but only {} are free",
                   revisions, format_size(revisions * kBytesOfOne), format_size(free_memory)));
}

std::vector<diagnose::DirectoryScan> scans_of(const std::vector<FoundMember>& members) {
  std::vector<diagnose::DirectoryScan> out;
  out.reserve(members.size());
  for (const FoundMember& one : members) out.push_back(one.directory_scan);
  return out;
}

Result<FoundCluster> diagnose_members(const std::vector<MemberPlace>& places,
                                      const ProgressCallback& progress_callback,
                                      std::uint64_t free_memory) {
  if (const auto few = are_few(places); !few) return fail(few.error());
  if (const auto fits = fits_into_memory(places, free_memory); !fits) return fail(fits.error());
  FoundCluster out;
  for (const MemberPlace& place : places) {
    auto member = read_member(place, progress_callback);
    if (!member) return fail(member.error());
    out.members.push_back(std::move(*member));
  }
  if (const auto fits = index_fits(out.members, free_memory); !fits) return fail(fits.error());
  put_in_order(out.members);
  out.account = diagnose::account_of(scans_of(out.members));
  if (places.size() == 1 && places.front().is_database) {
    // No member starts from a snapshot file as it is.
    out.account.forecast.clear();
    out.account.advice = {};
  }
  return out;
}

// A member that is opened alone and has lost its log runs on its store, as if that were a snapshot.
void load_store_alone(const MemberPlace& place, FoundMember& member) {
  diagnose::StoreScan ignored;
  auto disk = disk_of_store(place, ignored);
  if (!disk) return;
  member.disk = std::move(*disk);
  member.directory_scan.stranger.clear();
}

bool has_no_files(const FoundMember& one) {
  return one.directory_scan.log.segments.empty() && one.disk.list(datadir::kSnapDir).empty();
}

void prepare_start(FoundCluster& found) {
  // Free the scanned pages and entries, because the simulated members will need the memory.
  for (FoundMember& one : found.members) {
    one.directory_scan.store.file = {};
    one.directory_scan.log.entries = {};
  }
  std::erase_if(found.members, is_stranger);
  if (found.account.refusal) {
    found.refusal =
        text("{} {} Open them one at a time.", found.account.headline, found.account.refusal->why);
  }
  found.config = config_of(found.members);
}

Result<FoundCluster> worst_report(const std::vector<ReportPlace>& places,
                                  const ProgressCallback& progress_callback,
                                  std::uint64_t free_memory) {
  FoundCluster out;
  for (const ReportPlace& place : places) {
    auto next = read_report(place, {.progress = progress_callback}, free_memory);
    if (!next) return next;
    if (!out.report || next->report->outcome() > out.report->outcome()) out = std::move(*next);
    if (out.report->outcome() == robustness::CheckOutcome::Violated) break;
  }
  return out;
}

}  // namespace

Result<FoundCluster> read_members(const std::vector<MemberPlace>& places,
                                  const ProgressCallback& progress_callback,
                                  std::uint64_t free_memory) {
  auto out = diagnose_members(places, progress_callback, free_memory);
  if (!out) return out;
  if (std::ranges::all_of(out->members, has_no_files)) {
    const FoundMember& first = out->members.front();
    return fail(Errc::Corrupt, text("{}: {}", first.path, first.directory_scan.stranger));
  }
  out->table = table_of(out->members);
  FoundMember& first = out->members.front();
  if (places.size() == 1 && is_stranger(first) && first.directory_scan.store.is_readable) {
    load_store_alone(places.front(), first);
  }
  prepare_start(*out);
  return out;
}

Result<FoundCluster> read_report(const ReportPlace& place,
                                 const robustness::LinearizationLimits& limits,
                                 std::uint64_t free_memory) {
  // A store without its WAL would be restored as a cluster of its own, and tells nothing about the clients' requests.
  std::vector<MemberPlace> with_log = place.members;
  std::erase_if(with_log, [](const MemberPlace& one) { return one.lacks_log; });
  auto out = diagnose_members(with_log, limits.progress, free_memory);
  if (!out) return out;
  auto history = read_clients(place, limits.progress);
  if (!history) return fail(history.error());
  out->report = std::make_shared<const robustness::CheckedReport>(robustness::check_report(
      place.shown, std::move(*history), scans_of(out->members), out->account, limits));
  out->table = table_of(out->members, place.shown + (place.shown.ends_with('/') ? "" : "/"));
  prepare_start(*out);
  return out;
}

Result<FoundCluster> find_members(const std::vector<std::string>& paths,
                                  const ProgressCallback& progress_callback,
                                  std::uint64_t free_memory) {
  const auto places = places_of(paths, progress_callback);
  if (!places) return fail(places.error());
  if (!places->reports.empty()) {
    return worst_report(places->reports, progress_callback, free_memory);
  }
  auto out = read_members(places->members, progress_callback, free_memory);
  if (!out || !out->members.empty()) return out;
  return fail(Errc::Corrupt, text("{} No member can run; `orrery open` prints the repair steps.",
                                  out->account.headline));
}

std::string to_text(const FoundCluster& found) {
  const diagnose::Diagnosis& account = found.account;
  std::string out = found.report ? robustness::to_text(*found.report) : std::string();
  if (found.members.empty() && account.findings.empty()) return out;
  out += (found.report ? "Data directories: " : "") + account.headline + "\n";
  for (const diagnose::ScanFinding& one : account.findings) {
    const bool is_only = account.findings.size() == 1;
    out += is_only ? text("  {}\n", one.why) : text("  {}. {}\n", one.summary, one.why);
  }
  for (const std::string& one : account.unchecked) out += text("  {}\n", one);
  out += keys_text(account.keys);
  // A test's members are never started again.
  if (!account.forecast.empty() && !found.report) {
    out += text("If started as they are:\n  {}\n", joined(account.forecast, "\n  "));
  }
  return out + diagnose::to_text(account.advice) + found.table;
}

}  // namespace orrery::importer
