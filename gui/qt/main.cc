// The entry point of orrery-gui. The rest is in the library, so that Qt's headers are not compiled once more.
#include "gui/qt/command_line.h"

int main(int argc, char** argv) {
  return orrery::gui::run_command_line(argc, argv);
}
