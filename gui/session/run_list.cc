#include "gui/session/run_list.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "script/runs/debugger_setup.h"
#include "sim/world_lookups.h"

namespace orrery::gui {
namespace {

// A larger run, such as one with loaded disks, is too expensive to write every second. units: bytes
constexpr std::size_t kLargestDraft = 20'000'000;

bool is_large(const sim::World& world) {
  constexpr std::int64_t kLargeHistory = 100'000;  // revisions
  return std::ranges::any_of(sim::all_running(world), [](const server::VolatileState* memory) {
    return memory->store.current_revision() > kLargeHistory;
  });
}

// `run` is the document's, or the one that a command has just replaced in it.
bool has_edits(const RunDocument& one, const script::Interpreter& run) {
  if (one.lab.has_points && one.lab.task && !one.lesson->engine.record().file().empty())
    return false;
  if (!one.saved) return true;
  // In a lab, steps of the default schedule are not unsaved work, because the lab would make them again.
  return one.lab.is_open() ? has_own_work(run, *one.saved) : version_of(run) != *one.saved;
}

// Whether a run can be closed unasked when `next` opens, because nothing is lost with it.
bool gives_way(const RunDocument& one, const RunDocument& next) {
  if (is_edited(one)) return false;
  const script::Interpreter& run = one.session().interpreter();
  const bool is_blank =
      !one.lesson && one.origin.key.empty() && script::total_steps(run.timeline()) == 0;
  const bool is_same = !one.origin.key.empty() && one.origin.key == next.origin.key;
  const bool is_other_lab = one.lab.has_points && next.lab.has_points;
  // A large run takes gigabytes, and can be opened again from its files.
  const bool is_too_large = !one.origin.key.empty() && is_large(run.world());
  return is_blank || is_same || is_other_lab || is_too_large;
}

// A run that leaves a lab no longer obeys the lab's commands and restrictions.
std::unique_ptr<course::FileSession> detached(const course::FileSession& run) {
  auto out = std::make_unique<course::FileSession>(run);
  out->interpreter().leave_lab();
  out->interpreter().end_live_line();
  return out;
}

}  // namespace

RunDocument unedited_document(std::unique_ptr<course::FileSession> run, RunOrigin origin) {
  RunVersion version = version_of(run->interpreter());
  return {.origin = std::move(origin), .saved = std::move(version), .run = std::move(run)};
}

RunDocument new_cluster_document() {
  RunDocument out = unedited_document(std::make_unique<course::FileSession>());
  out.shows_scenario = true;
  return out;
}

bool is_edited(const RunDocument& one) {
  return has_edits(one, one.session().interpreter());
}

std::optional<std::string> advance_draft(RunDocument& one, std::size_t max_steps) {
  const script::Interpreter& run = one.session().interpreter();
  if (!one.draft) one.draft.emplace(kLargestDraft);
  if (!one.draft->follow(run.timeline(), max_steps)) return std::nullopt;
  if (one.draft->has_given_up()) return std::string();
  std::string out = script::to_text(one.draft->run(run.timeline(), one.session().saved_setup()));
  return out.size() > kLargestDraft ? std::string() : out;
}

RunList::RunList() {
  current_ = &add(new_cluster_document());
}

RunDocument* RunList::find(RunId id) {
  const auto found = std::ranges::find(documents_, id, &RunDocument::id);
  return found == documents_.end() ? nullptr : &*found;
}

OpenRun RunList::row_of(const RunDocument& one) const {
  return {.id = one.id,
          .name = one.replacement.empty() ? one.origin.name
                                          : text("{} in {}", one.replacement, one.origin.name),
          .file = one.origin.file,
          .is_edited = is_edited(one),
          .is_current = &one == current_,
          .is_lab = one.lab.is_open()};
}

std::vector<OpenRun> RunList::rows() const {
  std::vector<OpenRun> out;
  out.reserve(documents_.size());
  for (const RunDocument& one : documents_) out.push_back(row_of(one));
  return out;
}

OpenRun RunList::current_row() const {
  return row_of(*current_);
}

bool RunList::take_change() {
  std::vector<OpenRun> now = rows();
  if (now == announced_) return false;
  announced_ = std::move(now);
  return true;
}

RunDocument& RunList::add(RunDocument one) {
  one.id = ++last_id_;
  const std::string base_name = one.origin.name.empty() ? "My cluster" : one.origin.name;
  const auto is_taken = [&](const std::string& name) {
    return std::ranges::any_of(documents_,
                               [&](const RunDocument& other) { return other.origin.name == name; });
  };
  one.origin.name = base_name;
  for (int n = 2; is_taken(one.origin.name); ++n) one.origin.name = text("{} ({})", base_name, n);
  return documents_.emplace_back(std::move(one));
}

void RunList::open(RunDocument next) {
  previous_ = current_->id;
  std::erase_if(documents_, [&](const RunDocument& one) { return gives_way(one, next); });
  // Two open labs could overwrite each other's record, so the earlier one stays as a plain run.
  for (RunDocument& one : documents_) {
    if (!one.lab.has_points || !next.lab.has_points) continue;
    one.run = detached(one.lesson->engine.lab().session());
    one.lesson.reset();
    one.lab = {};
    one.origin.key.clear();
  }
  current_ = &add(std::move(next));
}

void RunList::switch_to(RunId id) {
  previous_ = current_->id;
  current_ = find(id);
}

void RunList::close(RunId id) {
  const bool is_current = id == current_->id;
  std::erase_if(documents_, [id](const RunDocument& one) { return one.id == id; });
  if (!is_current) return;
  if (documents_.empty()) add(new_cluster_document());
  RunDocument* before = find(std::exchange(previous_, id));
  current_ = before != nullptr ? before : &documents_.back();
}

std::optional<std::string> RunList::keep_lab_work(const course::FileSession& run) {
  if (!has_edits(*current_, run.interpreter())) return std::nullopt;
  std::string name = text("My run in {}", current_->origin.name);
  return add({.origin = {.name = std::move(name)}, .run = detached(run)}).origin.name;
}

void RunList::forget_saved() {
  current_->saved = version_of(current_->session().interpreter());
  current_->origin.file.clear();
  current_->draft.reset();
}

void RunList::note_saved(const std::string& file) {
  // The file no longer holds any other run that was opened from it.
  for (RunDocument& other : documents_) {
    if (&other == current_ || other.origin.file != file) continue;
    other.origin = {.name = other.origin.name + " (earlier)"};
    other.saved.reset();
  }
  if (!current_->lesson) current_->origin = origin_of_file(file);
  current_->origin.file = file;
  current_->saved = version_of(current_->session().interpreter());
}

}  // namespace orrery::gui
