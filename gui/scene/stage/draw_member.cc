// Draws a member as a circle with its role and the votes that it has received.
#include <algorithm>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/stage/draw_context.h"

namespace orrery::scene {
namespace {

using Role = StageMember::Role;
using Mark = Vote::Mark;

constexpr double kLineGap = 4;  // between votes in a line of words
// The arc never closes, so that it cannot be mistaken for a leader's ring.
constexpr double kWholeArc = 0.94;

std::string entries_words(std::uint64_t count) {
  return count == 1 ? "1 entry" : text("{} entries", count);
}

// "leader of term 2", "follower of n3 in term 2"
std::string role_in_term(const StageMember& member) {
  if (member.role == Role::Down) return member.words;
  return text("{} {} term {}", member.words, member.role == Role::Leader ? "of" : "in",
              member.term);
}

std::string full_name(const StageMember& member) {
  std::string out = text("n{}, {}, {}, {} committed", member.no, role_in_term(member),
                         entries_words(member.log.last), member.log.committed);
  if (!member.votes.empty()) {
    out += text(", {} of {} votes", member.yes(), member.votes.size());
  }
  for (const std::string& fault : member.faults) out += "; " + fault;
  return out;
}

std::string vote_words(const StageMember& candidate, const Vote& vote) {
  switch (vote.mark) {
    case Mark::Yes: return text("n{} votes for n{}", vote.member, candidate.no);
    case Mark::No: return text("n{} denies n{} its vote", vote.member, candidate.no);
    case Mark::Waiting: return text("n{} hasn't voted for n{}", vote.member, candidate.no);
  }
  return {};
}

class MemberArtist {
 public:
  MemberArtist(DrawContext& draw_context, const StageMember& member, const ClientPlacement& seat)
      : draw_context_(draw_context),
        member_(member),
        seat_(seat),
        name_("n" + std::to_string(member.no)) {}

  void draw() {
    const Ref ref{.kind = Ref::Kind::Member, .member = member_.no};
    if (draw_context_.is_selected(ref)) draw_halo();
    if (member_.role != Role::Down) draw_ring();
    draw_body();
    if (!member_.faults.empty()) draw_fault_badge();
    draw_context_.picture.item(
        {.area = Rect::around(seat_.centre, seat_.ring()), .name = full_name(member_), .ref = ref});
    draw_context_.taken.push_back(Rect::around(seat_.centre, seat_.ring() * 0.94));
    // Without logs, a line of text goes beside the circle's center.
    const bool beside = !is_stacked() && !draw_context_.has_logs;
    const double down = beside ? seat_.centre.y() - seat_.words.centre().y() : 0;
    draw_context_.taken.push_back(seat_.words.translated(0, down));
    if (is_stacked()) {
      draw_stacked_words();
    } else {
      draw_words_in_a_line();
    }
  }

 private:
  void begin(const std::string& what, bool quiet = false) {
    draw_context_.picture.begin({.name = name_ + " " + what, .quiet = quiet});
  }

  void draw_halo() {
    begin("chosen", true);
    draw_context_.picture.circle(seat_.centre, seat_.halo(), Color::SelectedTint, Color::Accent, 2);
  }

  // A leader has a second ring. For the others, the ring shows the remaining election timeout.
  void draw_ring() {
    begin("ring", true);
    if (member_.role == Role::Leader) {
      return draw_context_.picture.circle(seat_.centre, seat_.ring(), Color::Card, Color::Text,
                                          2.6);
    }
    if (member_.time_limit < 0) return;
    const double width = std::min(4 * seat_.radius / 32, 7.0);
    draw_context_.picture.circle(seat_.centre, seat_.ring(), Color::None, Color::Line, width);
    draw_context_.picture.add({.kind = Shape::Kind::Arc,
                               .at = Rect::around(seat_.centre, seat_.ring()),
                               .pen = Color::Muted,
                               .width = width,
                               .share = member_.time_limit * kWholeArc});
  }

  void draw_body() {
    begin("body");
    const bool down = member_.role == Role::Down;
    const bool learner = member_.is_learner;
    draw_context_.picture.add(
        {.kind = learner ? Shape::Kind::Round : Shape::Kind::Ellipse,
         .at = Rect::around(seat_.centre, learner ? seat_.radius * 0.9 : seat_.radius),
         .fill = down ? Color::Faint : term_color(member_.term),
         .pen = down ? Color::Muted : Color::Text,
         .width = 2,
         .dashed = down,
         .radius = 10,
         .drains = down});
    begin("name");
    draw_context_.picture.words(Rect::around(seat_.centre, seat_.ring()), name_,
                                down ? Color::Muted : Color::OnTerm, Face::Name, Align::Centre);
  }

  void draw_fault_badge() {
    begin("fault");
    const double offset = seat_.ring() * 0.7;
    draw_context_.fault_badge(seat_.centre + Point(offset, -offset),
                              std::max(8.0, seat_.radius * 0.36),
                              member_.is_paused ? Icon::Pause : Icon::Warn);
  }

  Face role_face() const {
    if (draw_context_.view.is_detailed)
      return member_.role == Role::Leader ? Face::Bold : Face::Normal;
    return member_.role == Role::Leader ? Face::BodyStrong : Face::BodyMedium;
  }

  std::string term_words() const {
    return member_.role == Role::Down ? std::string() : text("term {}", member_.term);
  }

  std::string count_words() const {
    return text("{}{}{}", member_.yes(), draw_context_.view.is_detailed ? "/" : " of ",
                member_.votes.size());
  }

  double votes_width(double radius, double gap) const {
    return static_cast<double>(member_.votes.size()) * (2 * radius + gap) - gap;
  }

  // -- below each other, at the outer side of the circle or under it

  bool is_stacked() const { return seat_.side != ClientPlacement::Words::InALine; }

  double left_for(double width) const {
    if (seat_.side == ClientPlacement::Words::Below) return seat_.centre.x() - width / 2;
    return seat_.side == ClientPlacement::Words::Left ? seat_.words.right() - width
                                                      : seat_.words.left();
  }

  void stacked_line(double& y, const std::string& words, Face face, Color color) {
    const double high = draw_context_.measurer.height(face);
    const double wide = draw_context_.measurer.width(words, face);
    draw_context_.write(Point(left_for(wide), y + high / 2), words, face, color);
    y += high;
  }

  void draw_stacked_words() {
    const double radius = draw_context_.sizes.vote;
    const double names = draw_context_.measurer.height(draw_context_.small());
    const double words = draw_context_.measurer.height(role_face()) + names;
    const bool votes = !member_.votes.empty();
    // Next to a small circle, there may be room only for the tally.
    const double free = seat_.words.height() + 8 - words - 2 * radius - 4;
    const bool votes_here = votes && draw_context_.has_logs && free >= 0;
    const bool with_names = free >= names;
    const double high = words + (votes_here ? 2 * radius + 4 + (with_names ? names : 0) : 0);
    double y = seat_.side == ClientPlacement::Words::Below ? seat_.words.top()
                                                           : seat_.centre.y() - high / 2;
    begin("role");
    stacked_line(y, member_.words, role_face(), Color::Text);
    std::string term = votes ? term_words() + ", " + count_words() : term_words();
    if (votes &&
        draw_context_.measurer.width(term + " votes", draw_context_.small()) <= seat_.words.width())
      term += " votes";
    stacked_line(y, term, draw_context_.small(), Color::Muted);
    const double gap = 10 * draw_context_.scale;
    const double wide = votes_width(radius, gap);
    if (votes_here) {
      draw_votes(Point(left_for(wide) + radius, y + 4 + radius), radius, gap, with_names);
    } else if (votes && !draw_context_.has_logs) {
      const double top = seat_.log.top() - draw_context_.sizes.label;
      draw_votes(Point(seat_.centre.x() - wide / 2 + radius, top + radius), radius, gap, true);
    }
  }

  // -- in a row, above the log

  double width_in_line() const {
    const double radius = line_radius();
    return votes_width(radius, kLineGap) + 8 +
           draw_context_.measurer.width(count_words(), draw_context_.small());
  }

  double line_radius() const { return std::min(8 * draw_context_.scale, seat_.words.height() / 2); }

  // Draws the role, the votes and the term, as far as they fit. The detailed view always shows the term.
  void draw_words_in_a_line() {
    const double y = draw_context_.has_logs ? seat_.words.centre().y() : seat_.centre.y();
    const double right = seat_.words.right();
    const double gap = draw_context_.view.is_detailed ? 6 : 10;
    begin("role");
    Point at(draw_context_.write(Point(seat_.words.left(), y), member_.words, role_face()) + gap,
             y);
    const bool votes_below = draw_context_.has_logs && !seat_.votes.empty();
    const double votes = member_.votes.empty() || votes_below ? 0 : width_in_line() + 10;
    const double term = draw_context_.measurer.width(term_words(), draw_context_.small());
    if (draw_context_.view.is_detailed || at.x() + term + votes <= right) {
      at.set_x(draw_context_.write(at, term_words(), draw_context_.small(), Color::Muted) + gap);
    }
    if (member_.votes.empty()) return;
    if (votes_below) return draw_votes_below();
    const double radius = line_radius();
    if (at.x() + width_in_line() <= right) {
      draw_votes(at + Point(radius, 0), radius, kLineGap, false);
      at += Point(votes_width(radius, kLineGap) + 8, 0);
    }
    if (at.x() + draw_context_.measurer.width(count_words(), draw_context_.small()) > right + 1)
      return;
    begin("count");
    draw_context_.write(at, count_words(), draw_context_.small(), Color::Muted);
  }

  void draw_votes_below() {
    const double radius = draw_context_.sizes.vote;
    const double gap = vote_pitch(draw_context_.scale) - 2 * radius;
    const Point first = seat_.votes.top_left() + Point(radius, radius);
    draw_votes(first, radius, gap, true);
    begin("count");
    draw_context_.write(first + Point(votes_width(radius, gap) + gap - radius, 0),
                        text("{} of {} votes", member_.yes(), member_.votes.size()), Face::Body);
    draw_context_.taken.push_back(seat_.votes);
  }

  // -- a circle for each who may vote

  void draw_votes(Point first, double radius, double gap, bool with_names) {
    for (std::size_t i = 0; i < member_.votes.size(); ++i) {
      const Point centre = first + Point(static_cast<double>(i) * (2 * radius + gap), 0);
      draw_vote(member_.votes[i], centre, radius);
      if (with_names) draw_voter(member_.votes[i], centre + Point(0, radius + 2), radius + gap / 2);
    }
  }

  void draw_vote(const Vote& vote, Point centre, double radius) {
    begin("vote n" + std::to_string(vote.member));
    const bool yes = vote.mark == Mark::Yes;
    const bool waits = vote.mark == Mark::Waiting;
    draw_context_.picture.add({.kind = Shape::Kind::Ellipse,
                               .at = Rect::around(centre, radius),
                               .fill = yes ? Color::Good : Color::Card,
                               .pen = yes     ? Color::Good
                                      : waits ? Color::Muted
                                              : Color::Bad,
                               .width = 1.8,
                               .dashed = waits});
    if (!waits) {
      draw_context_.picture.icon(yes ? Icon::Check : Icon::Cross, centre, radius * 1.2,
                                 yes ? Color::Card : Color::Bad, std::max(1.6, radius / 6));
    }
    draw_context_.marks.push_back({.candidate = member_.no, .voter = vote.member, .place = centre});
    draw_context_.picture.item({.area = Rect::around(centre, std::max(radius, 10.0)),
                                .name = vote_words(member_, vote),
                                .ref = {.kind = Ref::Kind::Member, .member = vote.member}});
  }

  void draw_voter(const Vote& vote, Point top, double half) {
    const double high = draw_context_.measurer.height(draw_context_.small());
    draw_context_.picture.words(Rect(top.x() - half, top.y(), 2 * half, high),
                                "n" + std::to_string(vote.member), Color::Muted,
                                draw_context_.small(), Align::Centre);
  }

  DrawContext& draw_context_;
  const StageMember& member_;
  const ClientPlacement& seat_;
  std::string name_;
};

}  // namespace

void draw_member(DrawContext& draw_context, std::size_t member) {
  const StageMember& who = draw_context.members[member];
  const ClientPlacement& seat = draw_context.plan.seats[member];
  MemberArtist(draw_context, who, seat).draw();
  if (draw_context.view.is_detailed) return draw_figures(draw_context, who, seat);
  if (draw_context.has_logs) draw_log(draw_context, who, seat);
}

}  // namespace orrery::scene
