#include "gui/scene/cluster/votes.h"

#include "base/text.h"
#include "gui/scene/base/word_wrap.h"

namespace orrery::scene {
namespace {

constexpr double kVoteRadius = 18;  // units: pixels at 100 %

class VotesArtist {
 public:
  VotesArtist(const Metrics& metrics, Picture& picture)
      : picture_(picture),
        measurer_(*metrics.measurer),
        factor_(metrics.percent / 100.0),
        radius_(kVoteRadius * factor_) {}

  void draw(const Ballot& ballot, VotesPlace place) {
    write({}, text("Votes for n{}", ballot.candidate), Color::Text, Face::Name);
    Point centre(radius_, measurer_.height(Face::Name) + 8 * factor_ + radius_);
    for (const Vote& vote : ballot.votes) {
      draw_vote(vote, centre);
      centre += Point(2 * radius_ + 14 * factor_, 0);
    }
    const double high = measurer_.height(Face::Body);
    const bool is_below = place == VotesPlace::BelowMembers;
    const Point text_origin =
        is_below ? centre - Point(0, high / 2) : Point(0, centre.y() + radius_ + 34 * factor_);
    write(text_origin, result_of(ballot), ballot.leads ? Color::Good : Color::Text,
          Face::BodyMedium);
    if (!is_below) explain_rings(text_origin.y() + high + 18 * factor_);
  }

 private:
  void write(Point corner, const std::string& text, Color color, Face face) {
    const Size label_size(picture_.size.width() - corner.x(), measurer_.height(face) + 2);
    picture_.say(Rect(corner, label_size), text, color, face);
  }

  void draw_vote(const Vote& vote, Point centre) {
    const bool yes = vote.mark == Vote::Mark::Yes;
    const bool waits = vote.mark == Vote::Mark::Waiting;
    picture_.add({.kind = Shape::Kind::Ellipse,
                  .at = Rect::around(centre, radius_ - 1),
                  .fill = yes ? Color::Good : Color::Card,
                  .pen = yes     ? Color::Good
                         : waits ? Color::Muted
                                 : Color::Bad,
                  .width = 2,
                  .dashed = waits});
    if (!waits) {
      picture_.icon(yes ? Icon::Check : Icon::Cross, centre, radius_ * 1.1,
                    yes ? Color::Card : Color::Bad, 2.2);
    }
    picture_.text(Rect(centre.x() - 2 * radius_, centre.y() + radius_ + 2, 4 * radius_,
                       measurer_.height(Face::Label)),
                  text("n{}", vote.member), Color::Muted, Face::Label, Align::Centre);
  }

  void explain_rings(double top) {
    const std::string text =
        "The ring around a member is its election timeout. When it fires, an election starts.";
    for (const std::string& line : wrapped(measurer_, text, Face::Label, picture_.size.width())) {
      write({0, top}, line, Color::Muted, Face::Label);
      top += measurer_.height(Face::Label);
    }
  }

  Picture& picture_;
  const TextMeasurer& measurer_;
  double factor_;
  double radius_;
};

}  // namespace

std::string result_of(const Ballot& ballot) {
  const std::size_t needed = ballot.votes.size() / 2 + 1;
  const std::string count = text("{} of {}", ballot.yes(), ballot.votes.size());
  if (!ballot.won) return text("{}, it needs {}", count, needed);
  const bool has_more = ballot.yes() > needed;
  if (has_more) return text("{}, and {} were enough", count, needed);
  return count + (ballot.leads ? ": elected" : ": was elected");
}

double votes_height(const Metrics& metrics) {
  return metrics.measurer->height(Face::Name) + metrics.measurer->height(Face::Label) +
         (2 * kVoteRadius + 12) * metrics.percent / 100.0;
}

Picture draw_votes(const Ballot& ballot, const Metrics& metrics, Size viewport_size,
                   VotesPlace place) {
  Picture picture{.size = viewport_size};
  VotesArtist(metrics, picture).draw(ballot, place);
  return picture;
}

}  // namespace orrery::scene
