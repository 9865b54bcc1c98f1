# Sourced. start_wine DIR makes a fresh Windows in DIR for the commands that follow; stop_wine ends
# all that runs in it.
. tools/scripts/install.sh
installed wine x86_64-w64-mingw32-gcc:gcc-mingw-w64-x86-64-win32
[ -e /usr/lib/wine/wine64 ] || packages wine64

start_wine() {
  export LC_ALL=C.UTF-8 WINEPREFIX=$1/prefix WINEDEBUG=-all PATH=$PATH:/usr/lib/wine
  export WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe=' # no downloads, and no entries in the user's menus
  mkdir "$WINEPREFIX" "$1/launcher"
  # Wine exits at once if Linux happens to put its heap at an address that Windows fixes, so addresses aren't random.
  setarch --addr-no-randomize true # A container may forbid it, and this says so.
  printf '#!/bin/sh\nexec setarch --addr-no-randomize %s "$@"\n' "$(command -v wine)" >"$1/launcher/wine"
  chmod +x "$1/launcher/wine"
  PATH=$1/launcher:$PATH
  # Started now and kept, Wine's own processes inherit no pipe from a program under test.
  wineserver --persistent
  wine wineboot --init >/dev/null 2>&1
  # Wine 8 lacks the one function that Go takes its randomness from.
  x86_64-w64-mingw32-gcc -shared -O1 -o "$WINEPREFIX/drive_c/windows/system32/bcryptprimitives.dll" -xc - -ladvapi32 <<'C'
#include <windows.h>
BOOLEAN NTAPI SystemFunction036(PVOID, ULONG);
__declspec(dllexport) BOOL WINAPI ProcessPrng(BYTE *data, SIZE_T size) { return SystemFunction036(data, (ULONG)size); }
C
  started_wine=$WINEPREFIX
}

stop_wine() {
  [ -z "${started_wine:-}" ] || WINEPREFIX=$started_wine wineserver --kill || true
}
