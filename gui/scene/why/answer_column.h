// AnswerColumn lays an answer of Why? out from top to bottom, at any length. draw_why() shows a window into it.
//   also in: story_table.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "gui/scene/base/canvas.h"
#include "gui/scene/why/why_model.h"

namespace orrery::scene {

// units: pixels at 100 %
inline constexpr double kWhyLine = 18;
inline constexpr double kWhyMargin = 14;

// How much room a link takes that is neither a trigger nor the faulty line. No sentence is ever cut.
enum class LinkDetail : std::uint8_t {
  All,
  WithoutTest,
  RunIn,    // its role and its sentence share a paragraph, unless it is chosen
  Outline,  // as RunIn, and the causes fold their tests unless chosen
};

class AnswerColumn {
 public:
  AnswerColumn(const WhyModel& model, const Scene& scene, const Canvas& canvas, LinkDetail detail);

  Picture& picture() { return picture_; }
  double height() const { return y_ + px(4); }
  double question_bottom() const { return question_bottom_; }
  // Where the last link ends, or the last remedy that helps.
  double essential_bottom() const { return essential_bottom_; }
  // Where the chosen link ends; 0 if none is chosen.
  double chosen_bottom() const { return chosen_bottom_; }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  Rect write(double left, const std::string& words, Color color, Face face);
  Rect write_with_icon(double left, Icon icon, const std::string& words, Color color, Face face);
  double write_at_right(const std::string& words, Color color, Face face);
  void paragraph(const std::string& words, Color color, Face face);
  void add_button(const WhyButton& button, Icon icon, double left);
  void add_offer(const explain::WhatIfOffer& offer, double left);

  void add_opener(std::size_t index, double left);
  void add_readings();
  void add_setting();
  void add_link(std::size_t index);
  LinkDetail detail_of(const explain::WhyLink& link, bool is_chosen) const;
  void write_link(const explain::WhyLink& link, bool is_chosen);
  void write_role(const std::string& role, double right, bool is_tested);
  void write_run_in(const std::string& role, const std::string& sentence);
  void add_chain();
  void add_best_remedy();
  void add_remedies();
  void add_remedy(std::size_t index);

  // -- story_table.cc
  double second_column() const;
  void add_rule();
  void add_story_heading(const explain::Story& story);
  void add_story_row(const explain::Story& story, std::size_t index);
  void add_story(const explain::Story& story);

  const WhyModel& model_;
  LinkDetail detail_;
  const explain::WhyAnswer& answer_;
  const TextMeasurer& measurer_;
  const Canvas& canvas_;
  Picture picture_;
  double right_;
  double y_;
  double question_bottom_ = 0;
  double essential_bottom_ = 0;
  double chosen_bottom_ = 0;
};

}  // namespace orrery::scene
