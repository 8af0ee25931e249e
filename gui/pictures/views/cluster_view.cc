// The cluster canvas: who there is, what is on its way, what is cut.
#include <algorithm>
#include <map>
#include <tuple>

#include "gui/pictures/base/words.h"
#include "gui/pictures/facts/describe.h"
#include "gui/pictures/views/cluster_geometry.h"
#include "gui/pictures/views/member_card.h"
#include "gui/pictures/views/views.h"
#include "lang/command.h"
#include "story/words.h"

namespace orrery::pictures {
namespace {

using Link = std::pair<server::Address, server::Address>;

struct Queued {
  sim::MessageId id;
  const sim::InFlight* message = nullptr;
  bool head = false;  // the next of its channel
};

std::map<Link, std::vector<Queued>> flying_of(const sim::World& world) {
  std::map<Link, std::vector<Queued>> out;
  for (const auto& [channel, state] : world.network().channels()) {
    std::size_t i = 0;
    for (const sim::InFlight& message : state.queue) {
      out[{channel.from, channel.to}].push_back(
          {{channel.from, channel.to, channel.channel, message.number}, &message, i++ == 0});
    }
  }
  for (auto& [link, messages] : out) {
    std::ranges::sort(messages, [](const Queued& a, const Queued& b) {
      return std::tuple(a.message->due, a.id.channel, a.id.number) <
             std::tuple(b.message->due, b.id.channel, b.id.number);
    });
  }
  return out;
}

class ClusterPainter {
 public:
  ClusterPainter(const Scene& scene, Picture& picture)
      : scene_(scene), picture_(picture), flying_(flying_of(scene.now)) {
    for (const auto& [no, client] : scene.now.clients()) clients_.push_back(no);
    // The clock stands below everything else.
    const Size above(scene.room.width(), scene.room.height() - scene.metrics.small - 4);
    geometry_ = lay_out_cluster(scene.now.member_count(), clients_.size(), above, scene.metrics);
  }

  void draw() {
    draw_member_links();
    draw_client_links();
    for (std::uint32_t no = 1; no <= scene_.now.member_count(); ++no) {
      draw_member_card(picture_, scene_, no, geometry_.members[no - 1]);
    }
    for (std::size_t i = 0; i < clients_.size(); ++i) draw_client(i);
    for (const auto& [link, messages] : flying_) draw_chips(link, messages);
    draw_clock();
  }

 private:
  const Rect* box_of(const server::Address& address) const {
    if (address.kind == server::Address::Kind::Member) {
      return address.no >= 1 && address.no <= geometry_.members.size()
                 ? &geometry_.members[address.no - 1]
                 : nullptr;
    }
    const auto at = std::ranges::find(clients_, address.no);
    return at == clients_.end()
               ? nullptr
               : &geometry_.clients[static_cast<std::size_t>(at - clients_.begin())];
  }

  void draw_member_links() {
    const std::uint32_t count = scene_.now.member_count();
    for (std::uint32_t a = 1; a <= count; ++a) {
      for (std::uint32_t b = a + 1; b <= count; ++b) draw_link(a, b);
    }
  }

  void draw_link(std::uint32_t a, std::uint32_t b) {
    const auto from = server::member_address(a);
    const auto to = server::member_address(b);
    const Rect& one = geometry_.members[a - 1];
    const Rect& two = geometry_.members[b - 1];
    const Line line = between(Line(one.centre(), two.centre()), one, two);
    const sim::Network& network = scene_.now.network();
    const bool there = network.is_cut(from, to);
    const bool back = network.is_cut(to, from);
    if (!there && !back) {
      picture_.line(line.p1(), line.p2(), Ink::Frame, 1.2);
      return;
    }
    picture_.line(line.p1(), line.p2(), Ink::Bad, 1.8, true);
    draw_cut_sign(line,
                  there && back ? "cut"
                  : there       ? text("n{}\u21a6n{} cut", a, b)
                                : text("n{}\u21a6n{} cut", b, a),
                  text("heal n{}<->n{}", a, b));
  }

  void draw_cut_sign(const Line& line, const std::string& words, const std::string& mend) {
    const Metrics& m = scene_.metrics;
    Rect sign(0, 0, m.ch * static_cast<double>(letters(words) + 3), m.line);
    sign.move_centre(line.centre());
    picture_.round(sign, Ink::RemovedTint, Ink::Bad, 1.5);
    picture_.words(sign, "\u2715 " + words, Ink::Text, Face::Small, Align::Centre);
    picture_.item({.area = sign, .name = words, .command = mend});
  }

  // A client is joined to the members that it talks to, or last talked to.
  void draw_client_links() {
    for (std::size_t i = 0; i < clients_.size(); ++i) {
      const client::Client& client = **scene_.now.clients().find(clients_[i]);
      std::vector<std::uint32_t> peers;
      for (const auto& [no, watch] : client.watches()) {
        if (watch.state == client::Watch::State::Open) peers.push_back(watch.via);
      }
      if (const auto* last = client.calls().last()) peers.push_back(last->second.via);
      for (const auto& [ticket, call] : client.guests().calls()) peers.push_back(call.via);
      for (const auto& [ticket, stream] : client.guests().streams()) peers.push_back(stream.via);
      for (const std::uint32_t peer : peers) {
        const Rect* box = box_of(server::member_address(peer));
        if (box == nullptr) continue;
        const Line line =
            between(Line(geometry_.clients[i].centre(), box->centre()), geometry_.clients[i], *box);
        picture_.line(line.p1(), line.p2(), Ink::Frame, 1);
      }
    }
  }

  void draw_client(std::size_t i) {
    const Metrics& m = scene_.metrics;
    const Rect& box = geometry_.clients[i];
    const client::Client& client = **scene_.now.clients().find(clients_[i]);
    const std::string name = "c" + std::to_string(clients_[i]);
    picture_.round(box, Ink::Card, Ink::Frame);
    std::string twin = name;
    Rect row(box.left() + m.gap, box.top() + 2, box.width() - 2 * m.gap, m.small);
    picture_.words(row, name + ", a client", Ink::Text, Face::Small);
    if (const auto* last = client.calls().last()) {
      row.translate(0, m.small);
      const std::string call = last_call_words(last->second);
      picture_.words(row, call, last->second.answer ? Ink::Text : Ink::Muted, Face::Small);
      twin = twin + "; " + call;
    }
    for (const auto& [ticket, call] : client.guests().calls()) {
      row.translate(0, m.small);
      const std::string words = "\u2026 " + story::request_words(call.request);
      if (row.bottom() <= box.bottom()) picture_.words(row, words, Ink::Muted, Face::Small);
      twin = twin + "; " + "guest" + " " + std::to_string(ticket) + " " + words;
    }
    for (const auto& [no, watch] : client.watches()) {
      row.translate(0, m.small);
      const std::string words =
          text("{}: {}, {} events", watch.name, client::to_text(watch.state), watch.events);
      if (row.bottom() <= box.bottom()) picture_.words(row, words, Ink::Text, Face::Small);
      twin = twin + "; " + words;
    }
    picture_.item(
        {.area = box, .name = twin, .ref = {.kind = Ref::Kind::Client, .number = clients_[i]}});
  }

  static std::string last_call_words(const client::Call& call) {
    // The outcome stands first: it must be seen even where the line is cut.
    const std::string line(until(call.line, " --"));
    if (!call.answer) return "\u2026 " + line;
    if (call.answer->error) return "\u2717 " + line + ": " + call.answer->error->detail;
    return "\u2713 " + line;
  }

  bool was_flying(const sim::MessageId& id) const {
    return scene_.before.network().find(id) != nullptr;
  }

  void draw_chips(const Link& link, const std::vector<Queued>& messages) {
    const Rect* from = box_of(link.first);
    const Rect* to = box_of(link.second);
    if (from == nullptr || to == nullptr) return;
    const Line line = geometry_.link(*from, *to);
    const std::vector<Rect> boxes = geometry_.chips(line, messages.size());
    picture_.add({.kind = Shape::Kind::Arrow,
                  .at = Rect(line.point_at(0.04), line.point_at(0.96)),
                  .pen = Ink::Frame});
    for (std::size_t i = 0; i < boxes.size(); ++i) {
      const bool folds = i + 1 == boxes.size() && boxes.size() < messages.size();
      draw_chip(boxes[i], messages[i], folds ? messages.size() - i : 0);
    }
  }

  void draw_chip(const Rect& box, const Queued& flying, std::size_t folded) {
    const bool cut = scene_.now.network().is_cut(flying.id.from, flying.id.to);
    const bool fresh = !was_flying(flying.id);
    const auto* raft = get_if<raftpb::Message>(&flying.message->payload);
    const Ink fill = raft != nullptr ? term_ink(raft->term.value()) : Ink::Card;
    const std::string id = sim::to_text(flying.id);
    picture_.add({.kind = Shape::Kind::Round,
                  .at = box,
                  .fill = fill,
                  .pen = flying.head && !cut ? Ink::Text : Ink::Frame,
                  .width = flying.head && !cut ? 1.6 : 1.0,
                  .dashed = cut});
    const std::string words =
        folded > 0 ? text("+{}", folded) : chip_words(flying.message->payload);
    picture_.words(box.adjusted(3, 0, -3, 0), (fresh ? "+" : std::string()) + words,
                   raft != nullptr ? Ink::OnTerm : Ink::Text, Face::Small, Align::Centre);
    const std::string state = cut           ? "the link is cut"
                              : flying.head ? "next of its channel, due " +
                                                  due_words(scene_.now.now(), flying.message->due)
                                            : "waits behind others of its channel";
    picture_.item(
        {.area = box,
         .name = text("{}: {}; {}", id, payload_words(flying.message->payload), state),
         .ref = {.kind = Ref::Kind::Message,
                 .member = flying.id.to.kind == server::Address::Kind::Member ? flying.id.to.no : 0,
                 .text = id},
         .command = flying.head && !cut
                        ? "perform " + sim::to_text(sim::Action(sim::Deliver{flying.id}))
                        : std::string()});
  }

  void draw_clock() {
    const Metrics& m = scene_.metrics;
    const Rect at(scene_.room.width() / 2 - m.ch * 22, scene_.room.height() - m.small - 3,
                  m.ch * 44, m.small);
    picture_.words(at, "virtual time " + time_words(scene_.now.now()), Ink::Muted, Face::Small,
                   Align::Centre);
  }

  const Scene& scene_;
  Picture& picture_;
  std::map<Link, std::vector<Queued>> flying_;
  std::vector<std::uint32_t> clients_;
  ClusterGeometry geometry_;
};

}  // namespace

Picture draw_cluster(const Scene& scene) {
  Picture picture{.size = scene.room};
  ClusterPainter(scene, picture).draw();
  return picture;
}

}  // namespace orrery::pictures
