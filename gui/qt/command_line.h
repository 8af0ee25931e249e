// The command line of orrery-gui, the visual debugger.
//   orrery-gui [PATH...]
//     Opens a lab, run, script, snapshot, history or data directories (also --scenario PATH), or the start page.
//   orrery-gui --render OUT.png [PATH...] [--at STEP] [--part N]
//              [--view start|overview|debugger|requests|storage|source|lecture|result|symptoms] [--panel NAME]
//              [--size WxH] [--theme light|dark] [--text PERCENT] [--select n2] [--why LINK]
//     Saves a screenshot.
//   orrery-gui --pictures FOLDER LAB
//     Saves a screenshot of each text, question and task of the lab, with the same options.
//   orrery-gui --seat FOLDER [--disk-quota MB]
//     Runs one student's debugger for `orrery classroom`.
// Exit status: 0 for success, 2 for wrong usage, unreadable input or no display.
#pragma once

namespace orrery::gui {

// Creates the application, and returns the exit status.
int run_command_line(int argc, char** argv);

}  // namespace orrery::gui
