#!/usr/bin/env bash
# api-types.sh DESCRIPTION FILE writes the page's types for the API's description. Run it in desktop/frontend.
# They are indented with tabs, because the generator's spaces would be a quarter of a committed file.
set -euo pipefail
types=$(npx --no-install openapi-typescript "$1")
unexpand --first-only --tabs=4 <<<"$types" >"$2"
