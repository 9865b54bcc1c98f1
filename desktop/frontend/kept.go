//go:build !builtpage

package frontend

import "embed"

// kept is the committed copy of the built page.
//
//go:embed prebuilt
var kept embed.FS
