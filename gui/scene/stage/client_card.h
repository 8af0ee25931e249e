// Builds the few lines of a client's card: its latest call, and its latest watch with the newest events and the next
// expected revision.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"
#include "sim/world.h"

namespace orrery::scene {

struct CardLine {
  Icon icon = Icon::None;
  Color color = Color::Muted;  // of the icon
  std::string words;
  bool is_strong = false;
  Ref watcher = {};                       // of a watch: it can be pointed at by itself
  std::vector<std::string> shorter = {};  // what to say where there is less room, from the longest
};

struct ClientCard {
  std::string name;                  // "c1"
  std::string of = {};               // "client of n1"
  std::vector<CardLine> lines = {};  // two at most, but in detail
  std::string full = {};             // a sentence with all of it
};

ClientCard card_of_client(const sim::World& world, std::uint32_t no);
// A line for its last call, for each open call of a program outside, and for each of its watches.
ClientCard client_in_detail(const sim::World& world, std::uint32_t no);

// "heard 5, 3; next 6": the newest events first, and what it waits for. Its member knows whether there is a next one.
std::string heard_words(const sim::World& world, std::uint32_t client, const client::Watch& watch);
// The same with fewer events, from the longest.
std::vector<std::string> shorter_heard_words(const sim::World& world, std::uint32_t client,
                                             const client::Watch& watch);
// The first that fits, else the last: it will end with three dots.
std::string fitting_words(const std::string& words, const std::vector<std::string>& shorter,
                          double room, Face face, const TextMeasurer& measurer);
// "hello", "all below /task/", "every key"
std::string watched_range(const Blob& key, const Blob& range_end);

}  // namespace orrery::scene
