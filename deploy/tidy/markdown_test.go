package tidy

import (
	"strings"
	"testing"
)

func TestPackageTableFindsMissingStaleAndRepeatedRows(t *testing.T) {
	planted(t, PackageTable, map[string]string{
		"kpi/a.go":               "package kpi",
		"kpi/tally/a.go":         "package tally",
		"kpi/formula/a.go":       "package formula",
		"kpi/testdata/a.go":      "package ignored",
		"deploy/tried/a_test.go": "package tried",
		architecturePage: strings.Join([]string{
			"## How to",
			"| `kpi/tally` | A row outside the section doesn't count. |",
			"## Packages",
			"### Figures",
			"| `kpi` | Counts. |",
			"| `gone` | Was removed. |",
			"| `kpi` | Counts again. |",
			"| `kpi/formula` | |",
			"## After",
			"| `a.ts` | Is no package. |",
		}, "\n"),
	}, architecturePage+":6", architecturePage+":7", "kpi/tally", "kpi/formula", "deploy/tried")
}

func TestPackageTableFindsEveryPackageWithoutThePage(t *testing.T) {
	planted(t, PackageTable, map[string]string{"kpi/a.go": "package kpi"}, "kpi")
}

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
