// Lays out the facts of any answer as a chart: a lane for each party, time to the right, and the run without the cause
// below. gui/scene/why/answer_picture.h paints it, and chart_text.h prints it for a report that is only text.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "why/answer.h"

namespace orrery::explain {

struct DrawnFact {
  const WhyLink* link = nullptr;  // not state
  // Into the answer's links. A detail or a fact of the other run has none.
  std::optional<std::size_t> index = {};
};

struct DrawnRun {
  std::string title;
  const StoryEvent* result = nullptr;  // not state
  std::vector<DrawnFact> facts = {};
  std::vector<server::Address> parties = {};  // the clients, and then the members
  std::span<const MemberRole> roles = {};
};

// This run and, if the answer has stories, the other run of this one. None if the answer has too few facts to draw.
std::vector<DrawnRun> runs_to_draw(const WhyAnswer& answer, std::size_t story = 0);

// The party on whose lane the fact is.
server::Address place_of_fact(const WhyLink& link);
// The sender and the receiver of the fact's message, if it is about one.
std::optional<std::pair<server::Address, server::Address>> message_of_fact(const WhyLink& link);
std::string label_of_fact(const WhyLink& link);

// Gives the moments of both runs their places. Each keeps a distance from the next, and idle time is folded.
//   units: whole pixels or characters, so that a report has the same bytes everywhere
class FactAxis {
 public:
  struct MarkWidths {
    std::int64_t numbered = 0;
    std::int64_t plain = 0;
  };

  // requires: there is a run
  FactAxis(const std::vector<DrawnRun>& runs, MarkWidths widths, std::int64_t left,
           std::int64_t right);

  std::int64_t x_of(const WhyLink& link) const { return places_.at(moments_.at(&link)); }
  // A time after the last fact is at the right edge.
  std::int64_t x_of(Nanos time) const;
  // A step that may have no fact, and so lies between two places.
  std::int64_t x_of(const MemberRole& change) const;
  // Each place with its time, such as "4.2 s", from left to right.
  std::vector<std::pair<std::int64_t, std::string>> ticks() const;

 private:
  // One step can have several facts on one lane, which get a turn each.
  struct FactMoment {
    Nanos time;
    std::size_t step = 0;
    std::size_t turn = 0;

    friend auto operator<=>(const FactMoment&, const FactMoment&) = default;
  };

  void spread(std::int64_t left);
  bool has(Nanos time) const;

  std::map<const WhyLink*, FactMoment> moments_;  // not state
  std::map<FactMoment, std::int64_t> places_;
  std::int64_t right_;
};

// "4.2 s", or "4.213 s" if all that is shown happens within a second.
std::string seconds_text(Nanos time, Nanos shown);

}  // namespace orrery::explain
