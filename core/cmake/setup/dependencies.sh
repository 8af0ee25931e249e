# shellcheck shell=bash
# Provides the compiler and the libraries: those that are present, else apt's, else conda-forge's in build/env.
# Sourced by core/cmake/setup/setup.sh. build/dependencies records the choice, so that a second start costs milliseconds.
: "${root:?}"
environment=$root/build/env
choice_file=$root/build/dependencies
core_build=$root/build/core-only

uses_conda() { [ "$(cat "$choice_file" 2>/dev/null)" = conda ]; }

# A user's shell may know these only as functions, and then names the program in a variable.
find_conda() {
  local program
  for program in micromamba "${MAMBA_EXE:-}" mamba conda "${CONDA_EXE:-}" pixi; do
    if [ -n "$program" ] && command -v "$program"; then return 0; fi
  done
  return 1
}

# create_environment PROGRAM
create_environment() {
  local manifest=$root/core/cmake/setup/environment.yml project=$root/build/pixi
  rm -rf "$environment" "$project"
  case ${1##*/} in
    pixi)
      "$1" init --import "$manifest" "$project" && "$1" install --manifest-path "$project/pixi.toml" &&
        ln -s pixi/.pixi/envs/default "$environment"
      ;;
    *) CONDA_ALWAYS_YES=true MAMBA_ALWAYS_YES=true "$1" env create --prefix "$environment" --file "$manifest" ;;
  esac
}

# Creates build/env, unless it was made from today's environment.yml.
ensure_environment() {
  local program log=$root/build/setup.log
  if cmp -s "$root/core/cmake/setup/environment.yml" "$environment/environment.yml"; then return; fi
  program=$(find_conda) || die "the compiler and libraries can come from conda-forge, without root, but there is no package manager for it.
  Install micromamba (one file; see \"Installation\" at mamba.readthedocs.io), mamba, conda or pixi, and run this again.
  Or skip the build: docs/reference/packages.md describes the ready-made Linux bundle and the web app."
  say "installing the compiler and libraries from conda-forge with ${program##*/}, into $environment (log: $log)"
  mkdir -p "$root/build"
  if ! create_environment "$program" >"$log" 2>&1 </dev/null; then
    tail -n 20 "$log" >&2
    die "${program##*/} could not create the environment; its whole report is in $log"
  fi
  cp "$root/core/cmake/setup/environment.yml" "$environment/"
  # CMake would keep the paths of library versions that are gone.
  if uses_conda; then rm -f "$root/build/CMakeCache.txt"; fi
  rm -f "$root/build/bundle/CMakeCache.txt" "$core_build/CMakeCache.txt"
}

activate_environment() {
  export PATH=$environment/bin:$PATH CMAKE_PREFIX_PATH=$environment CXX=$environment/bin/g++
}

# libraries_are_present PART: asks CMake, so that no second list of libraries is needed.
libraries_are_present() {
  local probe=$root/build/probe gui=ON tests=OFF core=OFF
  if [ -e "$probe/$1.found" ]; then return 0; fi
  if ! command -v cmake >/dev/null || ! command -v ninja >/dev/null; then return 1; fi
  case $1 in
    terminal) gui=OFF ;;
    tests) tests=ON ;;
    core) gui=OFF core=ON ;;
  esac
  mkdir -p "$probe"
  rm -f "$probe/CMakeCache.txt"
  cmake -S "$root" -B "$probe" -G Ninja -DORRERY_GUI=$gui -DORRERY_TESTS=$tests -DORRERY_BENCH=$tests \
    -DORRERY_CORE_ONLY=$core >"$probe/log" 2>&1 && touch "$probe/$1.found"
}

# choose_dependencies PART: prints "system" or "conda".
choose_dependencies() {
  local needed=("${build_packages[@]:?}")
  if [ "$1" != terminal ]; then needed+=("${gui_packages[@]:?}"); fi
  if [ "$1" = tests ]; then needed+=("${test_library_packages[@]:?}"); fi
  if uses_conda; then
    echo conda
  elif has_packages "${needed[@]}" && apt_is_new_enough; then
    echo system
  # If apt provided the rest, asking CMake about the tests' libraries first would only take time.
  elif [ "$1" = tests ] && has_packages "${build_packages[@]}" && install_packages "${needed[@]}" "${@:2}"; then
    echo system
  elif libraries_are_present "$1" || install_packages "${needed[@]}" "${@:2}"; then
    echo system
  else
    echo conda
  fi
}

# use_dependencies conda|system
use_dependencies() {
  case $1 in
    conda) ensure_environment && activate_environment ;;
    system) provide_tools ;;
    *) die "ORRERY_DEPENDENCIES=$1: expected conda or system" ;;
  esac
}

# provide_dependencies terminal|debugger|tests [PACKAGE...]: if apt is used, it installs the packages too.
# ORRERY_DEPENDENCIES=conda or =system overrides the choice.
provide_dependencies() {
  local choice=${ORRERY_DEPENDENCIES:-} before=system
  [ "$(uname -s)" = Linux ] || die "the programs build only on Linux. The web app runs anywhere: see docs/start/install.md"
  if uses_conda; then before=conda; fi
  [ -n "$choice" ] || choice=$(choose_dependencies "$@")
  use_dependencies "$choice"
  mkdir -p "$root/build"
  # CMake keeps the compiler and the libraries that it found first.
  if [ "$choice" != $before ]; then rm -f "$root/build/CMakeCache.txt"; fi
  echo "$choice" >"$choice_file"
}

# Provides only what `tests/run --core` needs. It records no choice, because the system may have these few libraries
# and still lack those of the whole build.
provide_core_dependencies() {
  local needed=("${core_packages[@]:?}") choice=${ORRERY_DEPENDENCIES:-}
  if [ -z "$choice" ] && ! uses_conda; then
    if { has_packages "${needed[@]}" && apt_is_new_enough; } ||
      { command -v python3 >/dev/null && libraries_are_present core; } || install_packages "${needed[@]}"; then
      choice=system
    fi
  fi
  use_dependencies "${choice:-conda}"
}
