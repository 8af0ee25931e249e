// Lays out the help pages, in which the subcommands are grouped, and helps with an argument that was renamed.
#pragma once

#include <string>
#include <vector>

#include <CLI/CLI.hpp>

namespace orrery::cli {

// Installs the formatter. Call it before adding subcommands, which inherit it.
void set_up_help(CLI::App& app);

// One line with the new name for each of the unknown arguments that has one.
std::string renamed_argument_hints(const std::vector<std::string>& unknown);

// Assigns the top-level subcommands to their headings. Call it after adding all of them.
void group_subcommands(CLI::App& app);

}  // namespace orrery::cli
