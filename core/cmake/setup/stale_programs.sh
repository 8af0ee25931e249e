# shellcheck shell=bash
# Keeps build/bin free of programs that are older than their source. Sourced by core/cmake/setup/setup.sh.
: "${root:?}"

programs_in_bin() { ls "$root/build/bin" 2>/dev/null || true; }
mapfile -t programs_at_start < <(programs_in_bin)

# Call it before a build of build/. An old program would run old code, or grade with libraries that are half rebuilt.
remove_stale_programs() {
  local programs
  mapfile -t programs < <(programs_in_bin | grep -xFf <(sed -n 's|^build bin/\([^ :]*\).*|\1|p' "$root/build/build.ninja"))
  if [ ${#programs[@]} -eq 0 ]; then return 0; fi
  dry_run "$root/build" "${programs[@]/#/bin/}" | sed -n 's/^.* Linking CXX executable //p' | (cd "$root/build" && xargs -r rm -f)
}

# Prints those that this script has removed and not built again.
removed_programs() {
  local program
  for program in "${programs_at_start[@]}"; do [ -e "$root/build/bin/$program" ] || echo "$program"; done
}

name_removed_programs() {
  local removed
  removed=$(removed_programs | paste -sd ' ')
  [ -z "$removed" ] || say "removed outdated programs from build/bin. To build them again: ninja -C build $removed"
}

# Builds the user's two programs again, unless that takes minutes, as after an edit of a header.
relink_user_programs() {
  local removed
  mapfile -t removed < <(removed_programs | grep -xE 'orrery(-gui)?')
  if [[ ${#removed[@]} -gt 0 && $(objects_to_build "$root/build" "${removed[@]}") != */Unity/* ]]; then
    build "$root/build" "${removed[@]}"
  fi
}
