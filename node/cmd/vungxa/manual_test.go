package main

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"github.com/vungxa/vungxa/node/storage/datadir"
)

var (
	codeBlock     = regexp.MustCompile("(?ms)^ *```.*?^ *```")
	codeSpan      = regexp.MustCompile("`([^`]+)`")
	typedCommand  = regexp.MustCompile(`(?m)(?:^ *[$#] |\$\(|/usr/bin/|-- )(?:bin/)?vungxa ([a-z][^#)\n]*)`)
	quotedCommand = regexp.MustCompile("`(?:bin/)?vungxa ([^`]+)`")
	shellWord     = regexp.MustCompile(`'[^']*'|\S+`)
	italics       = regexp.MustCompile(`(?:^|[\s(])\*([^*\s][^*]*)\*`)
	makeTarget    = regexp.MustCompile("(?m)(?:`|^[$] )make ([a-z0-9-]+)")
)

func manualPages(t *testing.T) map[string]string {
	return textsOf(t, "*.md", "docs/*.md", "docs/*/*.md", "deploy/packages/README.md")
}

// A command in a code block has to be complete. One in a sentence may leave out required flags and arguments.
func TestManualCommandsMatchTheProgram(t *testing.T) {
	root := newParser(&console{english: true}).Model.Node
	checked := 0
	for file, page := range manualPages(t) {
		for pattern, complete := range map[*regexp.Regexp]bool{typedCommand: true, quotedCommand: false} {
			for _, found := range pattern.FindAllStringSubmatch(page, -1) {
				checked++
				if err := checkCommandLine(root, found[1], complete); err != nil {
					t.Errorf("%s: vungxa %s: %v", file, found[1], err)
				}
			}
		}
	}
	if checked < 100 {
		t.Errorf("found only %d commands in the manual; do the patterns still match its code blocks?", checked)
	}
}

func TestCheckCommandLineFindsMistakes(t *testing.T) {
	root := newParser(&console{english: true}).Model.Node
	for line, want := range map[string]string{
		"bakup --dir d --to t":            "no command",
		"province member":                 "subcommand is missing",
		"backup --dir d --to t --kep 3":   "no flag --kep",
		"backup --dir d":                  "--to is missing",
		"backup --dir d --to":             "--to needs a value",
		"backup --dir d --to t surplus":   "too many arguments",
		"revoke --dir d --reason 'a b c'": "<machine> is missing",
	} {
		if err := checkCommandLine(root, line, true); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", line, err, want)
		}
	}
}

// checkCommandLine checks a line against the command tree. The parser itself can't be used, because it looks at the
// files that a line names.
func checkCommandLine(command *kong.Node, line string, complete bool) error {
	words := withVersionFlag(shellWord.FindAllString(line, -1))
	for len(words) > 0 && !command.Leaf() {
		i := slices.IndexFunc(command.Children, func(child *kong.Node) bool { return child.Name == words[0] })
		switch {
		case i >= 0:
			command, words = command.Children[i], words[1:]
		case command.DefaultCmd != nil:
			command = command.DefaultCmd
		default:
			return fmt.Errorf("no command %s", words[0])
		}
	}
	arguments, err := countArguments(command, words)
	if err != nil {
		return err
	}
	if n := len(command.Positional); arguments > n && (n == 0 || !command.Positional[n-1].IsCumulative()) {
		return fmt.Errorf("too many arguments for %s", command.Name)
	}
	if !complete {
		return nil
	}
	if !command.Leaf() {
		return fmt.Errorf("a subcommand is missing after %s", command.Name)
	}
	if arguments < len(command.Positional) && command.Positional[arguments].Required {
		return fmt.Errorf("%s is missing", command.Positional[arguments].Summary())
	}
	for _, f := range command.Flags {
		if f.Required && !slices.Contains(words, "--"+f.Name) {
			return fmt.Errorf("--%s is missing", f.Name)
		}
	}
	return nil
}

// countArguments checks the flags among the words, and returns how many of the words are positional arguments.
func countArguments(command *kong.Node, words []string) (arguments int, err error) {
	flags := slices.Concat(command.AllFlags(false)...)
	for len(words) > 0 {
		name, isFlag := strings.CutPrefix(words[0], "--")
		words = words[1:]
		if !isFlag {
			arguments++
			continue
		}
		i := slices.IndexFunc(flags, func(f *kong.Flag) bool { return f.Name == name })
		switch {
		case i < 0:
			return 0, fmt.Errorf("no flag --%s", name)
		case flags[i].IsBool():
		case len(words) == 0:
			return 0, fmt.Errorf("--%s needs a value", name)
		default:
			words = words[1:]
		}
	}
	return arguments, nil
}

// The guides set the page's labels in italics, and a path through the menu as *Settings › Backup*.
func TestManualLabelsAreOnThePage(t *testing.T) {
	var source strings.Builder
	source.WriteString(pageTexts(t))
	for _, text := range textsOf(t, "node/packs/commune/*.yaml", "node/app/demo/demo.go", "desktop/window/start/*.js") {
		source.WriteString(text)
	}
	guides := textsOf(t, "README*.md", "docs/README*.md", "docs/*/*.md", "docs/configuration.md", "docs/http-api.md")
	for file, page := range guides {
		prose := codeSpan.ReplaceAllString(codeBlock.ReplaceAllString(page, ""), "")
		for _, found := range italics.FindAllStringSubmatch(prose, -1) {
			for label := range strings.SplitSeq(strings.Join(strings.Fields(found[1]), " "), " › ") {
				if !strings.Contains(source.String(), label) {
					t.Errorf("%s: the page has no label %q", file, label)
				}
			}
		}
	}
}

func TestManualNamesOnlyExistingMakeTargets(t *testing.T) {
	var makefile string
	for _, text := range textsOf(t, "Makefile", "tools/make/*.mk") {
		makefile += text
	}
	for file, page := range manualPages(t) {
		for _, found := range makeTarget.FindAllStringSubmatch(page, -1) {
			if !strings.Contains(makefile, "\n"+found[1]+":") {
				t.Errorf("%s: the Makefile has no target %s", file, found[1])
			}
		}
	}
}

func TestConfigurationPageNamesEveryKey(t *testing.T) {
	page := textsOf(t, "docs/configuration.md")["../../../docs/configuration.md"]
	for _, settings := range []any{datadir.Config{}, datadir.Peer{}, datadir.Terms{}} {
		for _, field := range reflect.VisibleFields(reflect.TypeOf(settings)) {
			key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if key != "" && key != "-" && !strings.Contains(page, "`"+key+"`") {
				t.Errorf("docs/configuration.md doesn't name the key %s of node.json", key)
			}
		}
	}
}
