# Sourced at the top of the source. It sets VERSION, and the time that all files in a package have.
VERSION=$(tools/scripts/version.sh)
if [ -e .git ]; then
  SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git show -s --format=%ct HEAD)}
else
  # In a source archive, each file has the time of the commit.
  SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(stat -c %Y go.mod)}
fi
export VERSION SOURCE_DATE_EPOCH
