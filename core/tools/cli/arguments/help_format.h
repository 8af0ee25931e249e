// Lays out the help pages: subcommands are grouped, and old spellings appear only in --help-all.
#pragma once

#include <CLI/CLI.hpp>

namespace orrery::cli {

// Installs the formatter and --help-all. Call it before adding subcommands, which inherit both.
void set_up_help(CLI::App& app);

// Assigns the top-level subcommands to their headings. Call it after adding all of them.
void group_subcommands(CLI::App& app);

}  // namespace orrery::cli
