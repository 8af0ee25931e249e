# shellcheck shell=bash
# Makes a new minimal Debian or Ubuntu and runs commands in it. The script that sources it defines `fail`.

enter=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)/enter

# bootstrap RELEASE MIRROR TAR: saves an untouched copy of the release, so that later runs only unpack it.
bootstrap() {
  local release=$1 mirror=$2 tar=$3 making=$3.making components=main recipe=$1
  # Debian 12's debootstrap has no recipe for noble, but all Ubuntu releases share one.
  if [ "$release" = noble ]; then components=main,universe recipe=jammy; fi
  command -v debootstrap >/dev/null || fail "needs debootstrap (apt-get install debootstrap)"
  rm -rf --one-file-system "$making"
  debootstrap --variant=minbase --components=$components "$release" "$making" "$mirror" "$recipe" ||
    fail "could not bootstrap $release; see the messages above and $making/debootstrap"
  rm -f "$making"/var/cache/apt/archives/*.deb
  tar -C "$making" -cf "$tar.new" .
  mv "$tar.new" "$tar"
  rm -rf --one-file-system "$making"
}

# make_root RELEASE MIRROR FOLDER: replaces the folder with a new root. Caches are kept beside it.
make_root() {
  local release=$1 mirror=$2 caches=${3%/*}
  new_root=$3
  [ "$(id -u)" -eq 0 ] || fail "needs root"
  case $release in
    bookworm | trixie) ;;
    noble) [ -n "$mirror" ] || fail "--release noble needs --mirror URL, that of Ubuntu's archive" ;;
    *) fail "--release bookworm, trixie or noble, not '$release'" ;;
  esac
  mkdir -p "$caches/downloads/partial"
  [ -f "$caches/$release.tar" ] || bootstrap "$release" "$mirror" "$caches/$release.tar"
  rm -rf --one-file-system "$new_root"
  mkdir "$new_root"
  tar -C "$new_root" -xf "$caches/$release.tar"
  cp /etc/resolv.conf "$new_root/etc/resolv.conf"
  if [ -d /usr/local/share/ca-certificates ]; then cp -rL /usr/local/share/ca-certificates "$new_root/usr/local/share"; fi
  # It fetches g++, CMake and Python, which are newer than these systems'.
  if command -v micromamba >/dev/null; then cp "$(command -v micromamba)" "$new_root/usr/local/bin"; fi
  # Ubuntu 24.04 got clang 19 with its updates.
  if [ "$release" = noble ]; then echo "deb $mirror noble-updates main universe" >>"$new_root/etc/apt/sources.list"; fi
  # The root is disposable, so dpkg need not wait for the disk, and packages must not start services.
  echo force-unsafe-io >"$new_root/etc/dpkg/dpkg.cfg.d/disposable"
  printf '#!/bin/sh\nexit 101\n' >"$new_root/usr/sbin/policy-rc.d"
  chmod +x "$new_root/usr/sbin/policy-rc.d"
}

# in_root_as USER COMMAND...: every process that the command starts ends with it.
in_root_as() { unshare --pid --fork --kill-child -- "$enter" "$new_root" "$@"; }

in_root() { in_root_as root "$@"; }
