# shellcheck shell=bash
# Turns Ninja's count of steps into the share of the code that is compiled. Sourced by core/cmake/setup/setup.sh.
# A step takes anything from milliseconds to two minutes, so each counts by the size of the sources that it compiles.
: "${root:?}"

# weight_of DIR OBJECT: in bytes of source. The constant stands for the headers.
weight_of() {
  local sources=("$root/${2/CMakeFiles\/*.dir\//}")
  sources[0]=${sources[0]%.*}
  if [[ $2 == */Unity/* ]]; then mapfile -t sources < <(sed -n 's/^#include "\(.*\)"/\1/p' "$1/${2%.*}"); fi
  echo $((10000 + $(cat "${sources[@]}" </dev/null 2>/dev/null | wc -c)))
}

# dry_run DIR [TARGET...]: under its own name, the manifest would end the dry run by checking for new sources.
dry_run() {
  echo 'include build.ninja' >"$1/dry-run.ninja"
  ninja -C "$1" -f dry-run.ninja -n "${@:2}"
}

objects_to_build() { dry_run "$@" | sed -n 's/^.* Building CXX object //p'; }

# show_share_compiled DIR OBJECT...: filters the output of a build of these objects. Everything but its steps passes through.
show_share_compiled() {
  local dir=$1 start=$SECONDS all=0 finished=0 shown=$SECONDS line='' part object status clear=''
  local -A weights=()
  for object in "${@:2}"; do
    weights[$object]=$(weight_of "$dir" "$object")
    all=$((all + weights[$object]))
  done
  if [ -t 1 ]; then clear=$'\r\033[K'; fi
  while true; do
    if IFS= read -r -t 1 part; then
      line+=$part
      if ! [[ $line =~ ^\[[0-9]+/[0-9]+\]\  ]]; then
        printf '%s%s\n' "$clear" "$line"
      elif [[ $line == *' Building CXX object '* ]]; then
        finished=$((finished + ${weights[${line##* }]:-0}))
      fi
      line=''
    elif [ $? -gt 128 ]; then
      line+=$part
    else
      break
    fi
    status="building: $((SECONDS - start)) s so far"
    if [ "$all" -gt 0 ]; then status+=", $((100 * finished / all)) % compiled"; fi
    if [ -n "$clear" ]; then
      printf '%s%s' "$clear" "$status"
    elif [ $((SECONDS - shown)) -ge 20 ]; then
      echo "$status"
      shown=$SECONDS
    fi
  done
  printf '%s' "$clear"
}
