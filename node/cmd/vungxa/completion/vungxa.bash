# Completion of vungxa for bash. Where the program suggests nothing, bash completes file names.
_vungxa() {
  local IFS=$'\n'
  COMPREPLY=($("$1" __complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))
}
complete -o default -F _vungxa vungxa
