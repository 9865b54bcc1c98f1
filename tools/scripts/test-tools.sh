#!/usr/bin/env bash
# As root, installs the programs that some tests need. Without one, its tests are skipped and name it, so this goes on.
set -euo pipefail
cd "$(dirname "$0")/../.."
. tools/scripts/install.sh
installed sqlite3 strace swtpm || true
[[ $(tesseract --list-langs 2>&1) == *$'\n'vie* ]] || packages tesseract-ocr tesseract-ocr-vie || true
tools/scripts/chromium.sh >/dev/null || true
