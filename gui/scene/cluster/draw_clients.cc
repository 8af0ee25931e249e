// Draws clients as cards with their endpoint, request and response. If there are more clients than places, the
// selected client and the busy ones get the cards, and a link pages through the others.
#include <algorithm>

#include "base/text.h"
#include "gui/scene/cluster/client_card.h"
#include "gui/scene/cluster/cluster_painter.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

int client_relevance(const Scene& scene, std::uint32_t no) {
  if (scene.selected.kind == Ref::Kind::Client && scene.selected.number == no) return 3;
  const client::Client* now = sim::find_client(scene.now, no);
  // Worlds share a client until a step changes it.
  if (now != sim::find_client(scene.before, no)) return 2;
  return now->open_calls().empty() ? 0 : 1;
}

void draw_card_line(ClusterPainter& painter, const ClientCard& card, const CardLine& card_line,
                    Rect line) {
  Canvas& canvas = painter.canvas;
  if (card_line.watcher.kind != Ref::Kind::Nothing) {
    canvas.picture().item({.area = line,
                           .name = text("{}'s watch: {}", card.name, card_line.text),
                           .ref = card_line.watcher});
  }
  if (card_line.icon != Icon::None) {
    canvas.picture().icon(card_line.icon, {line.left() + canvas.px(6), line.centre().y()},
                          canvas.px(12), card_line.color);
    line = from_x(line, line.left() + canvas.px(17));
  }
  const Face face = card_line.is_strong ? painter.strong_face() : painter.face();
  std::vector<std::string> texts = card_line.shorter;
  texts.insert(texts.begin(), card_line.text);
  canvas.write(line, canvas.fitting(texts, line.width(), face),
               card_line.is_strong ? Color::Text : Color::Muted, face);
}

void draw_client_card(ClusterPainter& painter, std::uint32_t no, const Rect& at) {
  Canvas& canvas = painter.canvas;
  const ClientCard card = card_of_client(painter.scene.now, no);
  const Ref ref{.kind = Ref::Kind::Client, .number = no};
  const Highlight highlight{.touched = client_relevance(painter.scene, no) == 2,
                            .related = painter.scene.selected == ref};
  canvas.picture().begin({.name = card.name + " card"});
  canvas.outline(at, highlight.tint() == Color::None ? Color::Card : highlight.tint(),
                 highlight.related ? Color::Warn : Color::Line, 1, false);
  canvas.picture().item({.area = at, .name = card.full + highlight.suffix(), .ref = ref});
  Rect line(at.left() + canvas.px(8), at.top() + canvas.px(4), at.width() - canvas.px(14),
            painter.layout.line());
  Rect head = line;
  if (painter.clients_without_card > 0 && no == painter.cards.rbegin()->first) {
    const auto next = painter.scene.view.row.value_or(0) + std::ssize(painter.cards);
    canvas.link(head, text("+{}", painter.clients_without_card),
                {.name = counted(painter.clients_without_card, "more client"),
                 .view_action = text("row {}", next)});
  }
  const double end = canvas.write(head, card.name, Color::Text, painter.strong_face());
  canvas.write(from_x(head, end + canvas.px(6)), card.of, Color::Muted, painter.face());
  for (const CardLine& card_line : card.lines) {
    line.translate(0, line.height());
    draw_card_line(painter, card, card_line, line);
  }
}

}  // namespace

void assign_client_cards(ClusterPainter& painter) {
  std::vector<std::pair<int, std::uint32_t>> clients;
  for (const auto& [no, client] : painter.scene.now.clients()) {
    const bool is_named = painter.scene.evidence.names(narration::NamedItem::Kind::Client, no);
    clients.emplace_back(-2 * client_relevance(painter.scene, no) - (is_named ? 5 : 0), no);
  }
  if (clients.empty()) return;
  std::ranges::sort(clients);
  const std::int64_t skipped = painter.scene.view.row.value_or(0) % std::ssize(clients);
  std::ranges::rotate(clients, clients.begin() + skipped);
  const std::size_t shown = std::min(clients.size(), painter.layout.cards.size());
  painter.clients_without_card = clients.size() - shown;
  for (std::size_t i = 0; i < shown; ++i) painter.cards[clients[i].second] = {};
  std::size_t next = 0;
  for (auto& [no, card] : painter.cards) {
    card = painter.layout.cards[next++];
    painter.taken.push_back(card);
  }
}

void draw_client_cards(ClusterPainter& painter) {
  for (const auto& [no, card] : painter.cards) draw_client_card(painter, no, card);
}

}  // namespace orrery::scene
