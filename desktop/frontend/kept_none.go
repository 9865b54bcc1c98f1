//go:build builtpage

package frontend

// kept is empty, because the tag builtpage promises that dist/ holds the page.
const kept = ""
