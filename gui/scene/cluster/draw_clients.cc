// Draws clients as cards with their endpoint, request and response. If there are more clients than places, the
// selected client and the busy ones get the cards, and a link pages through the others.
#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"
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

bool has_message_in_flight(const sim::World& world, const server::Address& client) {
  for (const auto& [channel, state] : world.network().channels()) {
    if ((channel.from == client || channel.to == client) && !state.queue.empty()) return true;
  }
  return false;
}

// A client with a watch is common in a large run, and needs no card to tell.
bool is_idle_client(const Scene& scene, std::uint32_t no) {
  const auto* watch = sim::find_client(scene.now, no)->watches().last();
  if (watch != nullptr && watch->second.state != client::Watch::State::Canceled) return false;
  return client_relevance(scene, no) != 3 && card_of_client(scene, no).lines.empty();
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
  const std::string label = canvas.fitting(texts, line.width(), face);
  const Color color = card_line.is_strong ? Color::Text : Color::Muted;
  // Only the last line has the card's margin to wrap into.
  if (&card_line == &card.lines.back()) return canvas.write_compactly(line, label, color, face);
  canvas.write(line, label, color, face);
}

void link_other_clients(ClusterPainter& painter, Rect& line) {
  if (painter.clients_without_card == 0) return;
  const auto next = painter.scene.view.row.value_or(0) + std::ssize(painter.cards);
  painter.canvas.link(line, text("+{}", painter.clients_without_card),
                      {.name = counted(painter.clients_without_card, "more client"),
                       .view_action = text("row {}", next)});
}

void write_client_row(ClusterPainter& painter, const ClientCard& card, const Rect& at) {
  Canvas& canvas = painter.canvas;
  Rect line = at.adjusted(canvas.px(6), 0, -canvas.px(6), 0);
  line = from_x(
      line, std::max(line.left() + canvas.px(26),
                     canvas.write(line, card.name, Color::Text, Face::DenseStrong) + canvas.px(6)));
  const Color calm = card.status == "waiting" ? Color::Accent : Color::Muted;
  const std::string shown = canvas.fitting(
      {card.status, card.status.substr(0, card.status.find_first_of(",:;"))}, line.width() * 0.6);
  const double status = std::min(canvas.text_width(shown, Face::Dense) + 1, line.width() * 0.6);
  canvas.write(from_x(line, line.right() - status), shown, card.is_harmed ? Color::Bad : calm,
               Face::Dense, Align::Right);
  line.set_width(line.width() - status - canvas.px(6));
  const std::size_t blank = card.brief.find(' ') + 1;
  const double end = canvas.write(line, card.brief.substr(0, blank));
  line = from_x(line, std::min(end, line.right()));
  canvas.write(line, elide_middle(card.brief.substr(blank), {*painter.scene.metrics.measurer,
                                                             Face::Dense, line.width() - 2}));
}

void draw_client_card(ClusterPainter& painter, std::uint32_t no, const Rect& at) {
  Canvas& canvas = painter.canvas;
  const ClientCard card = card_of_client(painter.scene, no);
  const Ref ref{.kind = Ref::Kind::Client, .number = no};
  const Highlight highlight{.touched = client_relevance(painter.scene, no) == 2,
                            .related = painter.scene.selected == ref};
  canvas.picture().begin({.name = card.name + " card"});
  const Color pen = painter.layout.lists_clients ? Color::None : Color::Line;
  canvas.outline(at, highlight.related ? kRelatedTint : Color::Card,
                 highlight.related ? Color::Accent : pen, 1, false);
  canvas.picture().item({.area = at, .name = card.full + highlight.suffix(), .ref = ref});
  if (painter.layout.lists_clients) return write_client_row(painter, card, at);
  Rect line(at.left() + canvas.px(8), at.top() + canvas.px(4), at.width() - canvas.px(14),
            painter.layout.line());
  Rect head = line;
  if (no == painter.cards.rbegin()->first) link_other_clients(painter, head);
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
    if (is_named || !is_idle_client(painter.scene, no)) {
      clients.emplace_back(-2 * client_relevance(painter.scene, no) - (is_named ? 5 : 0), no);
    } else if (has_message_in_flight(painter.scene.now, server::client_address(no))) {
      clients.emplace_back(1, no);  // after all busy ones
    } else if (painter.layout.lists_clients) {
      clients.emplace_back(2, no);
    }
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
  if (painter.layout.lists_clients && !painter.cards.empty()) {
    const Rect first = painter.cards.begin()->second;
    Rect heading = painter.canvas.line_at(first.top() - first.height(), first.height());
    painter.picture().begin({.name = "clients", .quiet = true});
    link_other_clients(painter, heading);
    painter.canvas.write(heading, "Clients", Color::Text, Face::LabelStrong);
  }
  for (const auto& [no, card] : painter.cards) draw_client_card(painter, no, card);
}

}  // namespace orrery::scene
