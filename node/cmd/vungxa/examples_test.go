package main

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestExamplesParseAsTheirCommands(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv(dirVariable, "")
	testkit.Check(t, os.MkdirAll(filepath.Join("usb", "backups"), 0o700))
	testkit.Check(t, os.Mkdir("data", 0o700))
	testkit.Check(t, os.WriteFile("list.xlsx", nil, 0o600))
	word := regexp.MustCompile(`"[^"]*"|\S+`)
	for path, list := range examples {
		for _, e := range list {
			var args []string
			for _, arg := range word.FindAllString(e.line, -1) {
				args = append(args, strings.TrimPrefix(strings.Trim(arg, `"`), "/media/"))
			}
			parsed, err := newParser(&console{english: true}).Parse(args)
			if err != nil {
				t.Errorf("vungxa %s: %v", e.line, err)
			} else if got := parsed.Selected().Path(); got != path {
				t.Errorf("vungxa %s: runs %q, but is an example of %q", e.line, got, path)
			}
		}
	}
}

func TestHelpOfTheMostUsedCommandsEndsWithExamples(t *testing.T) {
	help := func(command string, english bool) string {
		var out bytes.Buffer
		c := &console{out: &out, english: english}
		parser := newParser(c)
		parser.Stdout = &out
		parsed, err := parser.Parse([]string{"help", command})
		testkit.Check(t, err)
		testkit.Check(t, parsed.Run(c))
		return out.String()
	}
	for command := range strings.FieldsSeq("run status doctor new protect join backup restore import export") {
		for heading, english := range map[string]bool{"\nExamples:\n": true, "\nVí dụ:\n": false} {
			_, section, _ := strings.Cut(help(command, english), heading)
			if !strings.Contains(section, "\n  vungxa "+command+" ") {
				t.Errorf("the help of %s has no example under %q", command, heading)
			}
		}
	}
	if page := help("version", true); strings.Contains(page, "Examples") {
		t.Errorf("a command without examples has their heading:\n%s", page)
	}
}
