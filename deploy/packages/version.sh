# Sourced: VERSION, by which package managers order packages, and the time that all
# files in them have. Between releases it is made like the go tool's: time, then commit.
if [ -z "${VERSION:-}" ]; then
  VERSION=$(git describe --tags --match 'v[0-9]*' --dirty 2>/dev/null | sed 's/^v//') || true
  [ -n "$VERSION" ] || VERSION=$(TZ=UTC git show -s --format=0.0.0-%cd-%h --abbrev=12 --date=format-local:%Y%m%d%H%M%S HEAD)
fi
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git show -s --format=%ct HEAD)}
export VERSION SOURCE_DATE_EPOCH
