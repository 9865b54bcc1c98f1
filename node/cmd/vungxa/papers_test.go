package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
)

func textsOf(t *testing.T, patterns ...string) map[string]string {
	texts := map[string]string{}
	for _, pattern := range patterns {
		files, _ := filepath.Glob("../../../" + pattern)
		if len(files) == 0 {
			t.Fatalf("no %s", pattern)
		}
		for _, file := range files {
			b, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			texts[file] = string(b)
		}
	}
	return texts
}

// pageTexts returns the source of the texts of all the page's folders, in both languages.
func pageTexts(t *testing.T) string {
	var all strings.Builder
	err := filepath.WalkDir("../../../desktop/frontend/src", func(file string, entry fs.DirEntry, err error) error {
		if err != nil || !strings.HasPrefix(entry.Name(), "texts.") {
			return err
		}
		source, err := os.ReadFile(file)
		all.Write(source)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, declared := range trouble.All { // The page gets these from the node.
		declared.Detailed.VI = strings.ReplaceAll(declared.Detailed.VI, "{n}", "…")
		all.WriteString(declared.Title(level.Province, "…", 0).VI + "\n")
	}
	return all.String()
}

// What the papers set in bold, the program says; what they have people type, it understands.
func TestPapersAreTrue(t *testing.T) {
	var said strings.Builder
	said.WriteString(pageTexts(t))
	for _, text := range textsOf(t, "firmware/cmd/boxinit/*.go", "node/storage/store/space.go", "node/storage/keyring/protection.go") {
		said.WriteString(text)
	}
	commands := newParser(&console{english: true}).Model.Node
	for file, paper := range textsOf(t, "deploy/guides/*.md") {
		paper = strings.Join(strings.Fields(paper), " ")
		for _, bold := range regexp.MustCompile(`\*\*(.+?)\*\*`).FindAllStringSubmatch(paper, -1) {
			for words := range strings.SplitSeq(bold[1], " › ") {
				if !regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(words), "…", `(…|\{\{\w+\}\}|%s)`)).MatchString(said.String()) {
					t.Errorf("%s: the program never says %q", filepath.Base(file), words)
				}
			}
		}
		for _, typed := range regexp.MustCompile("`vungxa (.+?)`").FindAllStringSubmatch(paper, -1) {
			if word := strange(commands, strings.Fields(typed[1])); word != "" {
				t.Errorf("%s: %s: %s is unknown or missing", filepath.Base(file), typed[0], word)
			}
		}
	}
}

// strange is the first command or flag of a line that doesn't exist, or else a required flag that it lacks.
func strange(command *kong.Node, words []string) string {
	for _, word := range words {
		if flag, is := strings.CutPrefix(word, "--"); is {
			if !slices.ContainsFunc(command.Flags, func(f *kong.Flag) bool { return f.Name == flag }) {
				return word
			}
		} else if len(command.Children) > 0 {
			i := slices.IndexFunc(command.Children, func(n *kong.Node) bool { return n.Name == word })
			if i < 0 {
				return word
			}
			command = command.Children[i]
		}
	}
	for _, f := range command.Flags {
		if f.Required && !slices.Contains(words, "--"+f.Name) {
			return "--" + f.Name
		}
	}
	return ""
}
