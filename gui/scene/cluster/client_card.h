// Builds the few lines of a client's card: the call that it waits for or that has just ended, and its latest watch with
// the newest events and the next expected revision.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/base/picture.h"
#include "gui/scene/base/scene.h"
#include "sim/world.h"

namespace orrery::scene {

struct CardLine {
  Icon icon = Icon::None;
  Color color = Color::Muted;  // of the icon
  std::string text;
  bool is_strong = false;
  bool holds_lock = false;
  Ref watcher = {};                       // makes a watch's line separately selectable
  std::vector<std::string> shorter = {};  // shorter alternatives, longest first
};

struct ClientCard {
  std::string name;                  // "c1"
  std::string of = {};               // "client of n1"
  std::vector<CardLine> lines = {};  // at most two
  // For a list of clients, which has one line for each.
  std::string brief = {};   // "put d 4", "2 watches"
  std::string status = {};  // "waiting", "not reading"; may be empty
  bool is_harmed = false;
  std::string full = {};  // everything, as one sentence
};

// It has no lines if the client is idle, and neither the last command nor the headline is about it.
ClientCard card_of_client(const Scene& scene, std::uint32_t no);

// The newest events and the next expected revision: "heard 5, 3; next 6". Whether there is one comes from the member.
std::string received_events_text(const sim::World& world, std::uint32_t client,
                                 const client::Watch& watch);
// Alternatives with fewer events, longest first.
std::vector<std::string> shorter_received_texts(const sim::World& world, std::uint32_t client,
                                                const client::Watch& watch);
// "hello", "all below /task/", "every key"
std::string watched_range(const Blob& key, const Blob& range_end);

}  // namespace orrery::scene
