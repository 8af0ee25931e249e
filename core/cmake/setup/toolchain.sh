# shellcheck shell=bash
# Provides g++, CMake and Python in the versions that Orrery needs, and its Python packages. Sourced by core/cmake/setup/setup.sh.
# Where the tools on PATH are older, newer ones come from conda-forge into build/toolchain, and use the system's libraries.
: "${root:?}"
toolchain=$root/build/toolchain
gxx_version=16 cmake_version=4.4 python_version=3.15

# reports_at_least VERSION COMMAND...: whether the first version number that the command prints is that high.
reports_at_least() {
  [[ $("${@:2}" 2>/dev/null) =~ [0-9]+(\.[0-9]+)* ]] && printf '%s\n' "$1" "${BASH_REMATCH[0]}" | sort --check=quiet --version-sort
}

# CMake checks a compiler that the user has chosen.
has_new_tools() {
  { [ -n "${CXX:-}" ] || reports_at_least $gxx_version g++ -dumpversion; } &&
    reports_at_least $cmake_version cmake --version && reports_at_least $python_version python3 --version
}

create_toolchain() {
  local program name log=$root/build/setup.log needs="g++ $gxx_version, CMake $cmake_version and Python $python_version"
  if ! program=$(find_conda) || [[ $program == *pixi ]]; then
    die "Orrery needs $needs, and one of them is missing or older here.
  Install them, or install micromamba (see \"Installation\" at mamba.readthedocs.io), with which this script fetches them."
  fi
  say "installing $needs from conda-forge into $toolchain (log: $log)"
  rm -rf "$toolchain"
  local create=("$program" create --yes --override-channels --channel conda-forge --prefix) triplet
  # Programs look for libraries beside their compiler first, so those of CMake and Python must lie elsewhere.
  { "${create[@]}" "$toolchain/lib/gcc" "gxx=$gxx_version" &&
    "${create[@]}" "$toolchain/lib/tools" "cmake>=$cmake_version" "python>=$python_version"; } >"$log" 2>&1 </dev/null ||
    die "${program##*/} could not install them; its report is in $log"
  mkdir "$toolchain/bin.new"
  for name in cmake ctest cpack python3; do ln -s "../lib/tools/bin/$name" "$toolchain/bin.new/"; done
  triplet=$(uname -m)-linux-gnu
  for name in g++ c++; do
    printf '#!/bin/sh\nexec "%s" --sysroot=/ -idirafter /usr/include/%s -B/usr/lib/%s "$@"\n' \
      "$toolchain/lib/gcc/bin/g++" "$triplet" "$triplet" >"$toolchain/bin.new/$name"
    chmod +x "$toolchain/bin.new/$name"
  done
  mv "$toolchain/bin.new" "$toolchain/bin"
  rm -f "$root/build/CMakeCache.txt"
}

# Asks the tools for their versions only once for each checkout.
provide_tools() {
  local checked=$root/build/tools-$gxx_version-$cmake_version-$python_version
  if [[ -d $toolchain/bin && $PATH != *"$toolchain/bin"* ]]; then PATH=$toolchain/bin:$PATH; fi
  if [ -e "$checked" ]; then return; fi
  mkdir -p "$root/build"
  has_new_tools || { create_toolchain && PATH=$toolchain/bin:$PATH; }
  # A build folder keeps the compiler that it found first.
  if compgen -G "$root/build/CMakeFiles/[0-3].*" >/dev/null; then rm -rf "$root/build/CMakeCache.txt" "$root/build/CMakeFiles"; fi
  touch "$checked"
}

# provide_python_packages FILE: installs these requirements into build/venv, unless that has been done.
provide_python_packages() {
  local venv=$root/build/venv done=$root/build/venv/${1//\//-}
  if uses_conda || cmp -s "$root/$1" "$done"; then return 0; fi
  provide_tools
  say "installing the Python packages of $1 into $venv"
  { python3 -m venv "$venv" && "$venv/bin/python3" -m pip install --quiet --disable-pip-version-check -r "$root/$1" >&2; } ||
    { say "pip could not install them" && return 1; }
  cp "$root/$1" "$done"
}
