package main

import (
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestParserHasOnlyTheNamedCommand(t *testing.T) {
	c := &console{}
	all := newParser(c).Model.Children
	for _, command := range all {
		got := parserFor(c, []string{command.Name}).Model.Children
		if command.Name != "help" && (len(got) != 1 || got[0].Name != command.Name) {
			t.Errorf("the parser for %s has %d commands; a name with a hyphen needs the tag name",
				command.Name, len(got))
		}
	}
	for _, line := range []string{"", "--help", "help run", "rnu", "lang", "--lang en run"} {
		testkit.Equal(t, "commands for "+line, len(parserFor(c, strings.Fields(line)).Model.Children), len(all))
	}
}

func TestParserOfOneCommandSaysWhatTheWholeOneSays(t *testing.T) {
	for _, c := range []*console{{}, {english: true}} {
		says := func(parser *kong.Kong, args []string) string {
			var out strings.Builder
			parser.Stdout, parser.Exit = &out, func(int) {}
			if _, err := parser.Parse(args); err != nil {
				out.WriteString(misused(c, err))
			}
			return out.String()
		}
		for _, line := range []string{
			"run", "run --help", "run --dri x", "version status", "version --lang en --log-level debug", "keys",
			"centre --help", "centre new --help", "province invtie", "export --help", "test-authority -h",
		} {
			args := strings.Fields(line)
			testkit.Equal(t, line, says(parserFor(c, args), args), says(newParser(c), args))
		}
	}
}
