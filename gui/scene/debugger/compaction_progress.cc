#include "gui/scene/debugger/compaction_progress.h"

#include <algorithm>
#include <utility>

#include "datadir/paths.h"
#include "gui/scene/base/memo.h"
#include "gui/scene/changes/shown_changes.h"
#include "gui/scene/queries/disk_and_wal_rows.h"
#include "mvcc/compaction_meta.h"
#include "sim/timeline.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

using BatchState = ShownBatch::State;

// Each one costs a replay for every picture.
constexpr std::size_t kMaxShownRestarts = 8;

// The records that one batch reads.
struct BatchSpan {
  mvcc::Revision first;
  mvcc::Revision end;
  std::uint64_t records = 0;
};

std::uint64_t count_records(const backend::Backend& backend, mvcc::Revision first,
                            mvcc::Revision end) {
  return backend.range(backend::View::Batch, backend::Bucket::Key, mvcc::BucketKeyBytes(first),
                       mvcc::BucketKeyBytes(end), 0, [](BytesView, BytesView) {});
}

std::uint64_t count_old_records(const backend::Backend& backend, std::int64_t revision) {
  return count_records(backend, {1, 0}, {revision + 1, 0});
}

std::int64_t meta_revision_of(const backend::Backend& backend, BytesView name) {
  const auto found = mvcc::read_meta_revision(backend, name);
  return found ? found->value_or(0) : 0;
}

bool has_finished_on_disk(const backend::Backend& backend, std::int64_t revision) {
  return meta_revision_of(backend, mvcc::kFinishedCompactRev) >= revision;
}

// A member that is down has only its file.
std::optional<backend::Backend> backend_in(const sim::World& world, std::uint32_t no) {
  if (const server::VolatileState* memory = sim::find_running(world, no)) return memory->backend;
  const disk::File* file = no == 0 || no > world.member_count()
                               ? nullptr
                               : world.member(no).disk().find_file(datadir::kDbPath);
  if (file == nullptr) return std::nullopt;
  static Memo<std::optional<backend::Backend>, kMaxShownRestarts> memo;
  return *memo.get(file->digest(), [&]() -> std::optional<backend::Backend> {
    auto opened = backend::Backend::open(cached_blocks(*file));
    if (!opened) return std::nullopt;
    return *std::move(opened);
  });
}

bool has_finished(const server::VolatileState* memory, const backend::Backend& backend,
                  std::int64_t revision) {
  if (memory == nullptr) return has_finished_on_disk(backend, revision);
  return memory->compact.jobs.empty() && memory->store.compact_revision() >= revision;
}

// What each restart since `begun` found on the member's disk. Returns nothing if one of them cannot be told.
std::optional<std::vector<backend::Backend>> backends_at_restarts(
    const Scene& scene, const narration::StateChange& begun) {
  std::vector<backend::Backend> out;
  if (scene.now.member(scene.member).restarts() == begun.progress.restarts) return out;
  sim::Timeline timeline = *scene.timeline;
  for (std::size_t at = begun.position + 1; at <= scene.now.steps(); ++at) {
    const sim::Action action = timeline.action_before(at);
    const auto* restart = get_if<sim::Restart>(&action);
    if (restart == nullptr || restart->member != scene.member) continue;
    std::optional<backend::Backend> found = backend_in(timeline.world_at(at - 1), scene.member);
    if (!found || out.size() == kMaxShownRestarts) return std::nullopt;
    out.push_back(*std::move(found));
  }
  return out;
}

// Lists the batches of one attempt after another. An attempt lasts from the compaction's beginning or a restart to its
// end or a crash.
class BatchLister {
 public:
  BatchLister(const Scene& scene, std::int64_t revision)
      : revision_(revision),
        limit_(static_cast<std::uint64_t>(scene.now.config().settings.compaction.batch)) {}

  void add_finished(const backend::Backend& start, const backend::Backend& end) {
    for (const BatchSpan& span : spans_in(start)) add_done(span, end);
  }

  // The last batches may have deleted nothing. The disk cannot tell whether those ran, and so they are left out.
  void add_crashed(const backend::Backend& start, const backend::Backend& on_disk) {
    std::uint64_t deleted =
        count_old_records(start, revision_) - count_old_records(on_disk, revision_);
    for (const BatchSpan& span : spans_in(start)) {
      if (deleted == 0) break;
      add_done(span, on_disk);
      deleted -= std::min(deleted, batches_.back().deleted);
    }
    ++crashes_;
  }

  void add_running(const backend::Backend& start, const server::VolatileState& memory) {
    const bool is_committing = memory.compact.phase == server::CompactLane::Phase::Commit;
    const mvcc::Revision next = memory.compact.jobs.front().job.next;
    BatchState upcoming = BatchState::Next;
    for (const BatchSpan& span : spans_in(start)) {
      if (next < span.end) {
        add({.state = std::exchange(upcoming, BatchState::Later), .last_revision = span.end.main});
        continue;
      }
      add_done(span, memory.backend);
      if (is_committing && next == span.end) batches_.back().state = BatchState::Committing;
    }
  }

  void add(ShownBatch batch) {
    batch.crashes_before = std::exchange(crashes_, 0);
    batches_.push_back(batch);
  }

  std::vector<ShownBatch> take() { return std::move(batches_); }

 private:
  // Even without any old records, one batch runs.
  std::vector<BatchSpan> spans_in(const backend::Backend& start) const {
    std::vector<BatchSpan> out;
    const auto visit = [&](BytesView key, BytesView) {
      const auto decoded = mvcc::decode_bucket_key(key);
      if (!decoded) return;
      const mvcc::Revision at = decoded->revision;
      if (out.empty() || out.back().records == limit_) out.push_back({at, at});
      out.back().end = {at.main, at.sub + 1};
      ++out.back().records;
    };
    start.range(backend::View::Batch, backend::Bucket::Key, mvcc::BucketKeyBytes({1, 0}),
                mvcc::BucketKeyBytes({revision_ + 1, 0}), 0, visit);
    if (out.empty()) out.push_back({{revision_, 0}, {revision_, 1}});
    return out;
  }

  void add_done(const BatchSpan& span, const backend::Backend& after) {
    const std::uint64_t left = count_records(after, span.first, span.end);
    add({.state = BatchState::Done,
         .last_revision = span.end.main,
         .deleted = span.records - std::min(span.records, left)});
  }

  std::int64_t revision_;
  std::uint64_t limit_;
  std::vector<ShownBatch> batches_;
  std::size_t crashes_ = 0;  // since the last batch
};

std::vector<ShownBatch> list_batches(const Scene& scene, const narration::StateChange& begun,
                                     const CompactionProgress& progress,
                                     const backend::Backend& backend) {
  const backend::Backend* start = &*progress.origin;
  const auto restarts = backends_at_restarts(scene, begun);
  // An earlier compaction that was still running went on to delete records of its own.
  if (!restarts ||
      !has_finished_on_disk(*start, meta_revision_of(*start, mvcc::kScheduledCompactRev)))
    return {};
  BatchLister lister(scene, progress.revision);
  for (const backend::Backend& on_disk : *restarts) {
    if (has_finished_on_disk(on_disk, progress.revision)) break;
    lister.add_crashed(*start, on_disk);
    start = &on_disk;
  }
  const server::VolatileState* memory = scene.running(scene.member);
  if (memory == nullptr && !progress.is_finished) {
    lister.add_crashed(*start, backend);
    lister.add({.state = BatchState::AwaitsRestart, .last_revision = progress.revision});
  } else if (memory == nullptr || memory->compact.jobs.empty()) {
    lister.add_finished(*start, backend);
  } else {
    lister.add_running(*start, *memory);
  }
  return lister.take();
}

}  // namespace

std::optional<CompactionProgress> compaction_progress(const Scene& scene,
                                                      const backend::Backend& backend,
                                                      std::int64_t revision) {
  if (revision <= 0) return std::nullopt;
  const server::VolatileState* memory = scene.running(scene.member);
  CompactionProgress out{.revision = revision,
                         .member = scene.member,
                         .is_finished = has_finished(memory, backend, revision),
                         .origin = backend_in(scene.before, scene.member)};
  const narration::StateChange* begun = compaction_at(scene, revision);
  const Framing* held = scene.held_framing();
  const bool is_news =
      (out.origin && !has_finished(scene.running_before(scene.member), *out.origin, revision)) ||
      (begun != nullptr &&
       (begun->position == scene.evidence.step || (held != nullptr && held->has_band)));
  if (out.is_finished && !is_news) return std::nullopt;
  out.left = count_old_records(backend, revision);
  if (begun == nullptr) {
    if (memory != nullptr && !memory->compact.jobs.empty())
      out.gone = memory->compact.jobs.front().job.rows_deleted;
    return out;
  }
  out.begin = begun->position;
  out.origin = begun->as<narration::RevisionsCompacted>()->backend;
  out.gone = std::max(count_old_records(*out.origin, revision), out.left) - out.left;
  // The bar would give away a crash that a lab asks the student to find.
  if (scene.timeline != nullptr && begun->position > scene.hidden_faults.until)
    out.batches = list_batches(scene, *begun, out, backend);
  return out;
}

bool has_unfinished_compaction(const sim::World& world, std::uint32_t member) {
  if (const server::VolatileState* memory = sim::find_running(world, member))
    return !memory->compact.jobs.empty();
  const std::optional<backend::Backend> on_disk = backend_in(world, member);
  return on_disk &&
         !has_finished_on_disk(*on_disk, meta_revision_of(*on_disk, mvcc::kScheduledCompactRev));
}

}  // namespace orrery::scene
