#include "gui/scene/views/key_summary.h"

#include <algorithm>
#include <optional>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/queries/describe.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kNamedWatchers = 6;
constexpr std::size_t kNamedRevisions = 12;  // of a life, the newest

// The chosen one, else the first.
std::optional<Blob> key_in_question(const Scene& scene, const mvcc::TreeIndex& index) {
  if (index.keys().empty()) return std::nullopt;
  if (scene.selected.kind == Ref::Kind::Revision) {
    const Blob chosen(scene.selected.text);
    if (index.find_key(chosen) != nullptr) return chosen;
  }
  return index.keys().begin()->first.blob();
}

// "2, 5, 7 (deleted)"
std::string revisions_words(const mvcc::Generation& life, bool is_over) {
  std::vector<std::string> out;
  const std::size_t skip =
      life.revisions.size() > kNamedRevisions ? life.revisions.size() - kNamedRevisions : 0;
  if (skip > 0) out.push_back("\u2026");
  std::size_t place = 0;
  for (const mvcc::Revision& one : life.revisions) {
    if (place++ >= skip) out.push_back(std::to_string(one.main));
  }
  return is_over ? text("{} (deleted)", joined(out, ", ")) : joined(out, ", ");
}

// The engine counts the deletion too; a version is what a reader was told, and nobody was told that one.
std::string life_words(const mvcc::Generation& life, bool is_over) {
  const std::string revisions = revisions_words(life, is_over);
  if (life.created.main == 0) return text("created before the compaction, revisions {}", revisions);
  return text("created at {}, {} {}, revisions {}", life.created.main,
              is_over ? "last version" : "version", life.version - (is_over ? 1 : 0), revisions);
}

std::string lives_words(const mvcc::KeyIndex& index) {
  std::vector<std::string> out;
  const auto& lives = index.generations();
  for (std::size_t i = 0; i < lives.size(); ++i) {
    if (lives[i].empty()) continue;
    const bool is_over = i + 1 < lives.size();
    out.push_back(text("{}: {}", out.size() + 1, life_words(lives[i], is_over)));
  }
  return joined(out, "; ");
}

std::string watchers_words(const server::VolatileState& run, const Blob& key) {
  std::vector<std::string> named;
  std::size_t count = 0;
  for (const auto& [who, watcher] : run.watches.watchers()) {
    if (!watcher.covers(key.view())) continue;
    if (++count > kNamedWatchers) continue;
    const auto* lane = run.streams.find(who.stream.value());
    const std::string client =
        lane == nullptr ? std::string() : server::to_text(lane->client) + " ";
    named.push_back(client + watch::range_text(watcher));
  }
  if (count == 0) return "nobody here. Start a watch: W";
  const std::string more =
      count > kNamedWatchers ? text(" and {} more", count - kNamedWatchers) : std::string();
  return joined(named, ", ") + more;
}

}  // namespace

double draw_key_facts(const Scene& scene, Picture& picture, double top) {
  const auto* run = scene.running(scene.member);
  if (run == nullptr) return top;
  const std::optional<Blob> key = key_in_question(scene, run->store.index());
  if (!key) return top;
  const double scale = scene.metrics.percent / 100.0;
  const std::int64_t compacted = run->store.compact_revision();
  const std::array<std::pair<std::string, std::string>, 3> rows{
      {{text("Generations of {}", bytes_words(*key, 16)),
        lives_words(*run->store.index().find_key(*key))},
       {"Compacted", compacted > 0 ? text("up to revision {}", compacted) : "nothing yet"},
       {"Watched by", watchers_words(*run, *key)}}};
  Writer writer(picture, scene.metrics);
  double names = 0;
  for (const auto& [name, value] : rows) {
    names = std::max(names, writer.measurer().width(name, Face::LabelStrong));
  }
  const double left = 14 * scale;
  const double beside = left + names + 16 * scale;
  const double wide = std::max(scene.room.width() - beside - left, 160 * scale);
  double y = top;
  for (const auto& [name, value] : rows) {
    picture.words(Rect(left, y, names + 2, scene.metrics.line), name, Color::Muted,
                  Face::LabelStrong);
    y += writer.write({beside, y}, wide, value, Color::Text, Face::Label) + 8 * scale;
    picture.items.back().name = name + ": " + value;
  }
  return y;
}

}  // namespace orrery::scene
