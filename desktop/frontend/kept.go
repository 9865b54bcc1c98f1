//go:build !builtpage

package frontend

import _ "embed"

// kept is the committed copy of the built page.
//
//go:embed page.zip
var kept string
