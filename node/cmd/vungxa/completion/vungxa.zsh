#compdef vungxa
# Completion of vungxa for zsh. It needs compinit.
_vungxa() {
  local -a found
  found=(${(f)"$(${words[1]} __complete "${(@)words[2,CURRENT]}" 2>/dev/null)"})
  if (( $#found )); then compadd -a found; else _files; fi
}
compdef _vungxa vungxa
