# Completes the command line of orrery in bash. What there is to choose from it asks the program itself.
_orrery() {
  local word=${COMP_WORDS[COMP_CWORD]} command=${COMP_WORDS[1]}
  if [ "$COMP_CWORD" -eq 1 ]; then
    mapfile -t COMPREPLY < <(compgen -W "$(orrery --help 2>/dev/null | sed -n '/commands:$/,/^$/s/^  \([a-z][a-z-]*\).*/\1/p')" -- "$word")
    return
  fi
  if [[ $word == -* ]]; then
    mapfile -t COMPREPLY < <(compgen -W "$(orrery "$command" --help 2>/dev/null | grep -oE -- '--[a-z][a-z-]*' | sort -u)" -- "$word")
    return
  fi
  case $command in
    lab | play | grade | sweep)
      mapfile -t COMPREPLY < <(compgen -W "$(orrery lab 2>/dev/null | sed -n 's/^ *orrery lab .* (or \([a-z][a-z-]*\))$/\1/p')" -- "$word") ;;
  esac
  if [ ${#COMPREPLY[@]} -eq 0 ]; then mapfile -t COMPREPLY < <(compgen -f -- "$word"); fi
}
complete -o filenames -F _orrery orrery
