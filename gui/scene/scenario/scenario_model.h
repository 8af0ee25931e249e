// What the Scenario panel and the map of "What could go wrong?" show. gui/session/scenario_lines.h and
// scenario_map.h fill them, and list their view actions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "script/console/shell/paste.h"
#include "search/outcomes/find_report.h"
#include "search/outcomes/map_report.h"

namespace orrery::scene {

struct ScenarioRow {
  std::uint64_t id = 0;   // of its line
  std::string label;      // "3", or "3a"
  std::string text;       // the command
  bool is_ahead = false;  // the line begins after the cursor
  bool is_cluster = false;
  bool is_aside = false;  // it takes no steps, as a comment or a mark
  bool is_fault = false;
  bool is_waiting = false;  // a `when`
  bool can_differ = false;  // the map has seen it end otherwise
  bool is_on_map = false;   // and shows that now
  // -- ScenarioModel::row() fills these in
  bool is_read = false;
  std::string wording = {};  // what is shown in place of the command, until the user edits it
  bool is_sentence = false;  // the wording is no command
  std::string result = {};
  std::string earlier = {};  // the result before the last edit, if it was another
  bool is_bad = false;
  bool has_later_result = false;  // its result is not yet true at the cursor
  bool has_client = false;        // Why? can ask about its result
  bool can_follow = false;        // it is a call or a watch
};

// Lines that the user is typing or has pasted. They are no part of the scenario until all are understood.
struct ScenarioDraft {
  std::size_t at = 0;  // the index of the row that it replaces or precedes
  bool replaces = false;
  bool is_in_form = false;  // the front end shows the line's form, and the list shows its row
  std::vector<script::PastedLine> lines = {};
};

struct ScenarioModel {
  // A script can have thousands of lines, so a row gets its words and its result only when it is asked for.
  ScenarioRow& row(std::size_t index) const {
    if (!rows[index].is_read) read_row(index, rows[index]);
    return rows[index];
  }

  mutable std::vector<ScenarioRow> rows;
  std::function<void(std::size_t index, ScenarioRow& row)> read_row;
  // -- indexes of rows
  std::size_t current = 0;  // the cursor is in this line
  std::optional<std::size_t> selected;
  std::optional<std::size_t> tried;  // the map's fault, which waits for Keep or Discard
  std::optional<std::size_t> dragged;
  std::size_t drop = 0;
  std::optional<std::size_t>
      top;  // the first row in sight at the last click, which must not scroll the list

  std::optional<ScenarioDraft> draft;
  std::vector<std::string> offered;
  std::string notice;
  bool is_editable = true;
  bool is_recording = false;        // real clients made the run, and their calls can become lines
  bool repeats_program = false;     // it has lines that came from a recording
  bool differs_from_paste = false;  // an `expect pasted` does not hold
  bool is_mapped = false;           // any row with a result may turn out to differ
  bool can_undo = false;
  bool is_outdated = false;  // the run has grown, and its new steps are still being read
};

struct MapMenuEntry {
  std::string label;
  std::string action;  // empty for a heading, which starts a line
  bool is_on = false;
};

struct OutcomesModel {
  struct Cell {
    std::size_t row = 0;
    std::size_t column = 0;
  };

  std::string problem = {};  // why there is no map
  std::string subject = {};
  std::string during = {};
  std::vector<outcomes::MapRow> rows = {};
  std::vector<std::string> moments = {};  // the label of each column
  std::optional<Cell> tried = {};
  std::optional<outcomes::BandStory> story = {};  // of the tried cell's band
  std::string judgment = {};
  std::string coverage = {};
  std::string breach = {};  // a broken guarantee, if the rows do not show it
  std::string notice = {};
  bool is_working = false;
  bool is_stopped = false;
  // "subject", "during", "faults", "find" or "finds". It takes the rows' place.
  std::string menu = {};
  std::vector<MapMenuEntry> entries = {};
  // -- of the last search
  std::string overview = {};
  std::vector<outcomes::FindWords> finds = {};
  std::optional<std::size_t> previewed = {};  // the find that waits for Keep or Discard
};

}  // namespace orrery::scene
