package lint

import (
	"strings"
	"testing"
)

func TestProseWidthFindsOnlyLinesThatCanBeWrapped(t *testing.T) {
	long := strings.Repeat("word ", 24) + "x"
	address := "https://example.org/" + strings.Repeat("a", proseColumns)
	planted(t, ProseWidth, map[string]string{
		"fits.md":      strings.Repeat("ệ", proseColumns) + "\r\n",
		"table.md":     "| " + long + " |\n  | " + long + " |",
		"fenced.md":    "```\n" + long + "\n```",
		"indented.md":  "Text\n\n    " + long + "\n    " + long,
		"links.md":     "[a b](" + address + ").\n- ![a b](" + address + ")\n<" + address + ">\n[a]: " + address,
		"other.txt":    long,
		"prose.md":     "```\n```\n" + long,
		"continued.md": "1. An item\n    " + long + "\n\n    - " + long,
		"linked.md":    "See [a](" + address + ") too.",
	}, "prose.md:3", "continued.md:2", "continued.md:4", "linked.md:1")
}
