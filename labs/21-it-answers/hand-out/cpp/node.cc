// This minimal member elects a leader. It grants every vote and saves nothing, so your work starts there.
#include <algorithm>
#include <iostream>
#include <string>

#include <nlohmann/json.hpp>

using Json = nlohmann::json;

int main() {
  Json others;
  std::string line, role;
  for (std::size_t term = 0, votes = 0; std::getline(std::cin, line);) {
    const Json event = Json::parse(line), heard = event.value("body", Json::object());
    const std::string what = event["on"] == "message" ? heard["type"] : event["on"];
    Json effects = Json::array(), wait = {150, 300};  // Orrery picks a random timeout in this range
    if (what == "start") {  // also sent after a crash, so reset all volatile state
      others = event["members"], role = "follower", term = votes = 0;
      others.erase(std::find(others.begin(), others.end(), event["me"]));
    } else if (what == "timer" && role == "leader") {
      effects = {{{"send", {{"type", "I lead"}, {"term", term}}}, {"to", others}}}, wait = 50;
    } else if (what == "timer") {
      role = "candidate", ++term, votes = 1;
      effects = {{{"send", {{"type", "vote?"}, {"term", term}}}, {"to", others}}};
    } else if (what == "vote?") {
      term = std::max<std::size_t>(term, heard["term"]);
      effects = {{{"send", {{"type", "vote"}}}, {"to", event["sender"]}}};
    } else if (what == "I lead") {
      role = "follower", term = heard["term"];
    } else if (what == "vote" && role == "candidate" && ++votes > (others.size() + 1) / 2) {
      role = "leader", wait = 0;
    } else {  // a vote short of a majority, a late vote, or a client request
      wait = nullptr;
    }
    if (!wait.is_null()) effects.push_back({{"set", "wake"}, {"ms", wait}});
    // The debugger shows any field that you add here.
    effects.push_back({{"show", {{"role", role}, {"term", term}, {"votes", votes}}}});
    std::cout << effects << std::endl;
  }
}
