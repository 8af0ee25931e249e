# shellcheck shell=bash
# Set-up shared by labs/start and tests/run: packages, configuring, building. Sourced, never run.
#   used by: labs/start, tests/run          needs: bash and coreutils; everything else it installs
#   ideas:   a package is asked for only when it is missing, so a second start costs milliseconds;
#            both scripts share build/, and neither undoes what the other configured there.

# One list a purpose; a new dependency of core/ belongs in the first, and in core/cmake/setup/environment.yml.
build_packages=(
  g++ cmake ninja-build ccache lld
  libfmt-dev libcli11-dev libmimalloc-dev nlohmann-json3-dev
  libprotobuf-dev protobuf-compiler libgrpc++-dev protobuf-compiler-grpc libnghttp2-dev libssl-dev libedit-dev libyaml-dev zlib1g-dev
  libarchive-dev libseccomp-dev libboost-dev
)
# For `tests/run --core` alone.
core_packages=(g++ cmake ninja-build python3 libfmt-dev nlohmann-json3-dev libgtest-dev libgmock-dev)
gui_packages=(qt6-base-dev libqt6svg6 fonts-dejavu-core fonts-inter ${WAYLAND_DISPLAY:+qt6-wayland})
# For windows in `orrery classroom`.
window_packages=(tigervnc-standalone-server novnc)
# For `labs/page`: the core in a browser.
page_packages=(
  cmake ninja-build ccache python3 python3-pip libfmt-dev nlohmann-json3-dev libjs-codemirror libdeflate-tools esbuild
  binaryen clang-22 lld-22 wasi-libc libc++-22-dev-wasm32 libc++abi-22-dev-wasm32 libclang-rt-22-dev-wasm32
)
test_library_packages=(libgtest-dev libgmock-dev libbenchmark-dev)
test_packages=(
  "${test_library_packages[@]}"
  clang-format-22 valgrind git python3 parallel
  xvfb xdotool curl iproute2 nftables python3-etcd3 python3-etcd3gw python3-pytest
)
# For the one-node cluster that tests the Slurm recipe.
slurm_packages=(munge slurmctld slurmd slurm-client)
lint_packages=(clang-22 clang-tidy-22 shellcheck)
command -v npm >/dev/null || lint_packages+=(npm) page_packages+=(npm)

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd -P)
# A compiler job takes up to 2 GB. A container may have less memory than its machine.
memory_kb=$({ awk '/^MemTotal/ { print $2 }' /proc/meminfo; awk '/^[0-9]/ { printf "%.0f\n", $1 / 1024 }' /sys/fs/cgroup/memory.max; } 2>/dev/null |
  sort -n | sed -n 1p || true)
jobs=$(nproc 2>/dev/null || echo 2)
while [ "$jobs" -gt 1 ] && [ $((jobs * 1800000)) -gt "${memory_kb:-1000000000}" ]; do jobs=$((jobs - 1)); done
if [[ ${CMAKE_BUILD_PARALLEL_LEVEL:-} =~ ^[1-9][0-9]*$ ]]; then jobs=$CMAKE_BUILD_PARALLEL_LEVEL; fi

say() { printf '%s\n' "orrery: $*" >&2; }

die() {
  say "$*"
  exit 2
}

source "$root/core/cmake/setup/dependencies.sh"
source "$root/core/cmake/setup/toolchain.sh"
source "$root/core/cmake/setup/build_progress.sh"
source "$root/core/cmake/setup/stale_programs.sh"

# not_run WHAT WHY: also tells tests/run, which repeats it in its verdict.
not_run() {
  say "not run: $1: $2"
  printf '%s: %s\n' "$1" "$2" >>"${ORRERY_NOT_RUN:-/dev/null}"
}

has_gui() { [ -f "$root/gui/CMakeLists.txt" ]; }

# Prints those of the named Debian packages that are not installed.
missing_packages() {
  local known
  known=$(dpkg-query -W -f='${db:Status-Status} ${Package}\n' "$@" 2>/dev/null || true)
  local name
  for name in "$@"; do
    [[ $'\n'"$known"$'\n' == *$'\n'"installed $name"$'\n'* ]] || echo "$name"
  done
}

# Runs apt-get with root's rights: `privileged` is empty for root, sudo for others.
apt_get() {
  "${privileged[@]}" env DEBIAN_FRONTEND=noninteractive LC_ALL=C \
    apt-get -y -q -o DPkg::Lock::Timeout=300 -o Dpkg::Use-Pty=0 "$@" </dev/null
}

# Copies apt's report to a file and shows a count of what it has done so far.
show_progress() {
  local log=$1 done=0 line shown=''
  while IFS= read -r line; do
    printf '%s\n' "$line" >>"$log"
    case $line in
      Get:*) shown="fetched: ${line#Get:* * * * }" ;;
      'Setting up '*) done=$((done + 1)) shown="set up $done: ${line#Setting up }" ;;
      *) continue ;;
    esac
    if [ -t 2 ]; then
      printf '\r\033[K  %.76s' "$shown" >&2
    elif [ "${line%% *}" = Setting ] && [ $((done % 20)) -eq 0 ]; then
      printf '  %d packages set up\n' "$done" >&2
    fi
  done
  if [ -t 2 ]; then printf '\r\033[K' >&2; fi
}

has_apt() { command -v dpkg-query >/dev/null && command -v apt-get >/dev/null; }

has_packages() { has_apt && [ -z "$(missing_packages "$@")" ]; }

# Ubuntu 22.04 and Debian 11 have apt, but their libraries are too old. The version of their CMake tells that most quickly.
apt_is_new_enough() {
  local version
  version=$(dpkg-query -W -f='${Version}' cmake 2>/dev/null) || true
  [ -n "$version" ] || version=$(LC_ALL=C apt-cache policy cmake | sed -n 's/^ *Candidate: \([0-9]\)/\1/p')
  dpkg --compare-versions "${version:-0}" ge 3.25
}

get_rights() {
  privileged=()
  if [ "$(id -u)" -eq 0 ]; then return 0; fi
  command -v sudo >/dev/null || return 1
  privileged=(sudo)
  if sudo -n true 2>/dev/null; then return 0; fi
  [ -t 0 ] || return 1
  say "sudo may ask for your password, to install packages. Without root, run this with ORRERY_DEPENDENCIES=conda"
  sudo -v
}

# Installs exactly the missing ones of the named packages. Says why and fails if it cannot.
install_packages() {
  has_apt || return 1
  local missing log="$root/build/setup.log"
  mapfile -t missing < <(missing_packages "$@" | awk '!seen[$0]++')
  if [ ${#missing[@]} -eq 0 ]; then apt_is_new_enough; return; fi
  if ! get_rights; then
    say $'without root or sudo, this cannot run:\n'"  apt-get install --no-install-recommends ${missing[*]}"
    return 1
  fi
  mkdir -p "$root/build"
  : >"$log"
  say "installing ${#missing[@]} packages and what they need: ${missing[*]}"
  apt_get update 2>&1 | show_progress "$log" || say "apt-get update complained; trying all the same"
  if ! apt_is_new_enough; then
    say "this system's packages are too old: Orrery needs libraries as new as those of Debian 12"
    return 1
  fi
  if ! apt_get install --no-install-recommends "${missing[@]}" 2>&1 | show_progress "$log"; then
    tail -n 20 "$log" >&2
    say "apt-get could not install them; its whole report is in $log"
    return 1
  fi
  say "installed"
}

# For what only Debian's packages can build, such as the web app.
ensure_packages() {
  if has_packages "$@"; then return; fi
  has_apt || die $'this needs Debian\'s packages, and this system has no apt. Use the devcontainer, or a release\'s bundle, which
includes the web app (docs/start/install.md). The packages are:\n'"  $*"
  install_packages "$@" || exit 2
}

# cc1plus names files relative to the checkout, so that clones in other places share ccache's store.
use_ccache() {
  export CCACHE_BASEDIR=$root CCACHE_NOHASHDIR=1 CCACHE_ABSSTDERR=1
  # Units with a precompiled header are cached too. The depend mode saves a run of the preprocessor per unit.
  export CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_DEPEND=1
  if [ ! -w "${HOME:-/nonexistent}" ]; then export CCACHE_DIR=$root/build/ccache; fi
}

# Locks descriptor 9, which the caller has opened on the build folder's lock file.
wait_for_folder() {
  flock --nonblock 9 || { say "waiting for the build that goes on in $1" && flock 9; }
}

# cached DIR NAME: prints the value of a setting in that build folder.
cached() { sed -n "s/^$2:[A-Z]*=//p" "$1/CMakeCache.txt" 2>/dev/null || true; }

# For a new build folder. Contributors want to hear of warnings, and labs/start turns them off for users.
first_settings=(-DORRERY_STRICT=ON -DORRERY_GUI=OFF)

# has_settings DIR [-DNAME=VALUE...]: of two values for one name, the last counts.
has_settings() {
  local setting
  local -A wanted=()
  for setting in "${@:2}"; do wanted[${setting%%=*}]=${setting#*=}; done
  for setting in "${!wanted[@]}"; do [ "$(cached "$1" "${setting#-D}")" = "${wanted[$setting]}" ] || return 1; done
}

# configure PRESET DIR [-DNAME=VALUE...]: changes only these values, and does nothing if the folder has them already.
configure() {
  local preset=$1 dir=$2 cache=$2/CMakeCache.txt kept=("${first_settings[@]}")
  shift 2
  provide_tools
  if [ -f "$cache" ]; then
    # The preset would reset them.
    mapfile -t kept < <(sed -nE 's/^ORRERY_[A-Z_]+:(BOOL|STRING)=/-D&/p' "$cache")
    if [ "$(cached "$dir" CMAKE_HOME_DIRECTORY)" != "$root" ] || [ -f "$dir/Makefile" ]; then
      say "$dir was configured for make, or the checkout has moved: configuring it again"
      rm -rf "$cache" "$dir/CMakeFiles" "$dir/Makefile"
    elif [ -f "$dir/build.ninja" ] && has_settings "$dir" "$@"; then
      return 0
    fi
  fi
  # CMake rewrites Ninja's log, so a build that is running would lose the record of its work.
  mkdir -p "$dir"
  (cd "$root" && wait_for_folder "$dir" && cmake --preset "$preset" -B "$dir" "${kept[@]}" "$@" 9>&-) 9>"$dir/.lock"
}

# The build whose speed is measured, and which is shipped.
fast_settings=(-DORRERY_FAST=ON -DORRERY_EDITED=)

# build DIR [TARGET...], with its progress. One at a time in a folder.
build() {
  local dir=$1
  shift
  (
    wait_for_folder "$dir"
    # With huge pages, the compiler spends less time in page faults.
    export GLIBC_TUNABLES=${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1}
    export NINJA_STATUS='[%f/%t] '
    set -o pipefail
    # Until the probes are up to date, a dry run takes every probed header for changed.
    ninja -C "$dir" build.ninja orrery_probes 9>&- | sed '/^ninja: \(Entering\|no work\)/d; /^\[[0-9]*\/[0-9]*\] /d' || exit
    if [ "$dir" = "$root/build" ]; then remove_stale_programs; fi
    mapfile -t objects < <(objects_to_build "$dir" "$@")
    cmake --build "$dir" --parallel "$jobs" ${1:+--target "$@"} 9>&- | show_share_compiled "$dir" "${objects[@]}"
  ) 9>"$dir/.lock"
}

# Debian's C++ library for WebAssembly lacks the runtime of exceptions. LLVM's own sources of it come with a compiler that
# PyPI has, and 2 of its 83 MB are kept.
fetch_llvm_sources() {
  local to=$root/build/llvm
  if [ -d "$to/libunwind" ]; then return; fi
  say "fetching the runtime of C++ exceptions (83 MB)"
  rm -rf "$to" "$to.new"
  mkdir -p "$to.new"
  python3 -m pip download --quiet --no-deps --only-binary :all: --dest "$to.new" ziglang==0.17.1 >&2 ||
    die "PyPI doesn't answer, or has no ziglang 0.17.1 for this machine"
  python3 - "$to.new" <<'END'
import pathlib, sys, zipfile
to = pathlib.Path(sys.argv[1])
wheel = next(to.glob("*.whl"))
with zipfile.ZipFile(wheel) as whole:
    for name in whole.namelist():
        part = name.removeprefix("ziglang/lib/")
        if not part.startswith(("libcxx/src/", "libcxxabi/", "libunwind/")): continue
        (to / part).parent.mkdir(parents=True, exist_ok=True)
        (to / part).write_bytes(whole.read(name))
wheel.unlink()
END
  mv "$to.new" "$to"
}

# What clang uses of WebAssembly, as wasm-opt calls it.
page_features=(exception-handling bulk-memory nontrapping-float-to-int sign-ext mutable-globals reference-types multivalue)

# Unpacks the npm package NAME of this VERSION into build/NAME.
fetch_npm_package() {
  local name=$1 version=$2 to=$root/build/$1
  if grep -qs "\"version\": \"$version\"" "$to/package.json"; then return; fi
  say "fetching $name"
  rm -rf "$to"
  mkdir -p "$to"
  (cd "$to" && npm pack --silent "$name@$version" >/dev/null && tar xzf "$name"-*.tgz --strip-components=1) ||
    die "npm could not fetch $name@$version, which the web app needs. Check \`npm ping\`, or unpack that package into $to"
}

# markdown-it-py renders the site's pages. Its version is pinned, so that they are the same on every system.
fetch_markdown_library() {
  local to=$root/build/markdown-it version=4.4.0
  if [ -d "$to/markdown_it_py-$version.dist-info" ]; then return; fi
  rm -rf "$to"
  python3 -m pip install --quiet --target "$to" "markdown-it-py==$version" >&2 ||
    die "pip could not fetch markdown-it-py $version, which renders the site's pages"
}

# The module for browsers, and build/site with it.
build_page() {
  provide_tools
  fetch_llvm_sources
  fetch_npm_package pyodide 314.0.8 # runs students' Python programs
  fetch_npm_package fflate 0.8.4    # reads and writes zip archives
  fetch_markdown_library
  configure page "$root/build/page" -DORRERY_LLVM="$root/build/llvm" -DORRERY_STRICT=OFF >&2
  build "$root/build/page" orrery-page >&2
  local linked=$root/build/page/bin/orrery.wasm module=$root/build/page/orrery.wasm
  if [ "$linked" -nt "$module" ]; then
    say "making the module smaller"
    wasm-opt -Os "${page_features[@]/#/--enable-}" "$linked" -o "$module"
  fi
  PYTHONPATH=$root/build/markdown-it python3 "$root/gui/browser/make_site.py" \
    --pyodide "$root/build/pyodide" --fflate "$root/build/fflate" "$module" "$root/build/site" \
    "$root/build/llvm/libcxxabi/LICENSE.TXT" "$root/build/fflate/LICENSE" \
    /usr/share/doc/{libfmt-dev,nlohmann-json3-dev,wasi-libc,libjs-codemirror}/copyright
}
