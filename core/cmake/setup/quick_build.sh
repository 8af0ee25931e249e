# shellcheck shell=bash
# Chooses the settings that shorten a person's wait: merged units, and edited files that are compiled alone. They depend on
# the machine and on the checkout's past, so no preset has them (docs/contributing/build.md). Sourced by labs/start, tests/run and the projects.
: "${root:?}" "${jobs:?}"

# Merged units leave few, long jobs, each of which can need 3 GB.
if [ "$jobs" -le 4 ] && [ "${memory_kb:-0}" -ge $((jobs * 3000 * 1024)) ]; then first_settings+=(-DORRERY_MERGE=ON); fi

# As old as the last build's start.
edits_seen=$root/build/edits-seen

# edited_files [FILE...]: prints the value of ORRERY_EDITED, with these files and those that were edited since the last build.
# shellcheck disable=SC2120
edited_files() {
  local edits=()
  if [ -f "$edits_seen" ]; then mapfile -t edits < <(cd "$root" && find core gui tests -name '*.cc' -newer "$edits_seen"); fi
  # More than a few changed files come from git and not from an editor, and stay in their units.
  if [ ${#edits[@]} -gt 8 ]; then edits=(); fi
  printf '%s\n' "$(cached "$root/build" ORRERY_EDITED)" "${edits[@]}" "$@" | tr ';' '\n' | sed '/^$/d' | LC_ALL=C sort -u | paste -sd ';'
}

# configure_quickly [-DNAME=VALUE...]: prepares build/. A new one is optimized only lightly.
configure_quickly() {
  # shellcheck disable=SC2119
  local settings=("-DORRERY_EDITED=$(edited_files)")
  [ -f "$root/build/CMakeCache.txt" ] || settings+=(-DORRERY_FAST=OFF)
  configure release "$root/build" "${settings[@]}" "$@" && touch "$edits_seen"
}

# configure_for_user [-DNAME=VALUE...]: the same, but a new folder has no tests, and no warning stops its build.
configure_for_user() {
  [ -f "$root/build/CMakeCache.txt" ] || set -- -DORRERY_TESTS=OFF -DORRERY_STRICT=OFF "$@"
  configure_quickly "$@"
}
