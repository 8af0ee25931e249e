// Stage: the cluster: members as circles, their logs, what is on its way, who asked.
//   used by: window (the story view, the start page, Lecture), Engine's Cluster, tests
//   uses:    scene_model.h, stage_layout.h, Scene
//   ideas:   one picture of one world; what is chosen, and the world before, come with the scene. Everything is an item
//            with a full name, in the order in which one would tell it: members with their logs, clients, messages,
//            links. What an item can do stands in context_actions.h.
//            In detail it is the same picture for who reads etcd's code: a member has a card with its figures and
//            lanes, things have their exact names, nobody is left out, and a cut moves nobody.
#pragma once

#include <cstddef>
#include <vector>

#include "gui/scene/base/scene.h"
#include "sim/narration/why/why.h"

namespace orrery::scene {

// A step of an answer to "Why?", at whom it happened.
struct StageMark {
  server::Address at;
  std::size_t number = 0;  // in the list of causes
  bool is_chosen = false;

  friend bool operator==(const StageMark&, const StageMark&) = default;
};

struct StageView {
  bool is_lecture = false;  // large: for the last row of a room; to be drawn with the text at 200 %
  bool has_votes = true;    // false: they are counted elsewhere
  Ref spotlight = {};       // a member that the sentence is about; only in a lecture
  std::vector<StageMark> marks = {};
  bool is_detailed = false;
};

Picture draw_stage(const Scene& scene, const StageView& view = {});

// Where the causes of an answer are, numbered as they are listed.
std::vector<StageMark> marks_of(const narration::Answer& answer, std::size_t position);

// Of a stage that shows three members whole, with the text at so many percent. units: pixels
double least_stage_height(const TextMeasurer& measurer);

}  // namespace orrery::scene
