//go:build builtpage

package frontend

import "embed"

// kept is empty, because the tag builtpage promises that dist/ holds the page.
var kept embed.FS
