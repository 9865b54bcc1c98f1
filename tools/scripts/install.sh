# Sourced. Both see to it that something is there, from Debian's packages where this runs as root:
#
#   installed COMMAND[:PACKAGE]...
#   packages PACKAGE...

installed() {
  local need=() one
  for one; do
    command -v "${one%%:*}" >/dev/null || need+=("${one#*:}")
  done
  [ ${#need[@]} = 0 ] || packages "${need[@]}"
}

packages() {
  if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
    echo "Installing $*..." >&2
    { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@"; } >&2 </dev/null && return 0
  fi
  echo "not installed: apt install $*" >&2
  return 1
}
