#include "gui/scene/base/member_values.h"

#include <algorithm>
#include <functional>

#include "base/text.h"
#include "gui/scene/base/evidence_marks.h"

namespace orrery::scene {

std::string vote_text(const sim::World& world, const raft::Raft& raft) {
  if (raft.vote() == NodeId(0)) return "has not voted";
  const std::uint32_t no = world.number_of(raft.vote());
  return no == 0 ? "voted for an unknown member" : text("voted for n{}", no);
}

MemberValue consistent_index_value(std::uint64_t index) {
  return {narration::NamedItem::Kind::ConsistentIndex,
          {text("consistent index {}", index), text("cons. index {}", index)}};
}

std::vector<MemberValue> values_in_memory(const Scene& scene, const server::VolatileState& memory) {
  using enum narration::NamedItem::Kind;
  std::vector<MemberValue> out;
  // A student who is asked for commitIndex could read it here.
  if (!scene.hides_commit) out.push_back(consistent_index_value(memory.consistent.value()));
  if (!scene.hides_commit && memory.consistent_in_tx != memory.consistent) {
    for (std::string& label : out.back().labels)
      label += text(" ({} saved)", memory.consistent_in_tx.value());
  }
  if (!memory.auth.users().empty() || scene.evidence.names(AuthRevision)) {
    const std::uint64_t revision = memory.auth.revision();
    out.push_back(
        {AuthRevision, {text("auth revision {}", revision), text("auth rev {}", revision)}});
  }
  out.push_back({Vote, {vote_text(scene.now, memory.raft)}});
  return out;
}

void draw_member_values(Canvas& canvas, const Scene& scene, Rect line,
                        std::vector<MemberValue> values) {
  const auto is_named = [&](const MemberValue& one) { return scene.evidence.names(one.kind); };
  // Side by side, a value that fits on only one side would pass for a difference.
  if (std::ranges::any_of(values, is_named)) std::erase_if(values, std::not_fn(is_named));
  const double margin = canvas.px(4);
  for (const MemberValue& value : values) {
    const Face face = is_named(value) ? Face::SmallStrong : Face::Small;
    const std::string label = canvas.fitting(value.labels, line.width() - 2 * margin - 1, face);
    const Rect at(line.left(), line.centre().y() - canvas.px(7.5),
                  canvas.text_width(label, face) + 2 * margin + 1, canvas.px(15));
    if (at.width() > line.width()) return;
    canvas.write(at, label, is_named(value) ? Color::Text : Color::Muted, face, Align::Centre);
    canvas.picture().item({.area = at,
                           .name = text("n{}: {}", scene.member, value.labels.front()),
                           .ref = value_ref(scene.member, value.kind)});
    line = from_x(line, at.right() + canvas.px(6));
  }
}

}  // namespace orrery::scene
