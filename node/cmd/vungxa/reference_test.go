package main

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"
)

const referencePage = "../../../docs/commands.md"

var writeCommands = flag.Bool("write-commands", false, "rewrite docs/commands.md from the program")

func TestCommandReferenceIsCurrent(t *testing.T) {
	want := commandReference(newParser(&console{english: true}).Model.Node)
	if *writeCommands {
		if err := os.WriteFile(referencePage, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(referencePage)
	if err != nil {
		t.Fatal(err)
	}
	if string(got) != want {
		t.Error("docs/commands.md differs from the program's commands and flags; run `make write-commands`")
	}
}

const referenceIntroduction = `# Commands

<!-- Generated from the program by "make write-commands". Don't edit it by hand. -->

This page lists every command with the program's own help texts, which ` + "`--help`" + ` also prints. The
[glossary](glossary.md) explains their words.

## Exit codes

| Code | Meaning |
|---|---|
| 0 | The command succeeded. |
| %d | It failed, or a USB drive had nothing for this machine. |
| %d | The command line is wrong. |
| %d | Something was left out, such as rows of a file or parts of a USB drive. The rest was done. |
| %d | Damage was found, or is left after a repair. |

## Common flags

Every command takes the first two. The other three open the store, and apply where a command below says so.

`

const referenceEnvironment = "## Environment and completion\n\n" +
	"`VUNGXA_DIR` stands in for `--dir` in every command but `demo` and `bench`. `vungxa --version` prints the version.\n" +
	"To complete commands and flags with the Tab key, add this line to `~/.bashrc`, or its like to `~/.zshrc`:\n\n" +
	"```sh\nsource <(vungxa completion bash)\n```\n\n" +
	"In fish, the line is `vungxa completion fish`, piped to `source`.\n\n"

// commandReference renders the command tree as Markdown. The flags that open the store are listed only once.
func commandReference(root *kong.Node) string {
	var page strings.Builder
	fmt.Fprintf(&page, referenceIntroduction, exitFailed, exitUsage, exitRowsLeft, exitDamage)
	storeFlags := flagRows(kong.Must(&unlock{}).Model.Node)
	writeTable(&page, "Flag", append(flagRows(root), storeFlags...))

	page.WriteString(referenceEnvironment + "## Overview\n\n")
	for _, group := range commandGroups {
		var overview []string
		for _, command := range commandsOf(root, group.key) {
			overview = append(overview, tableRow(fmt.Sprintf("[%s](#vungxa-%[1]s)", command.Name), command.Help))
		}
		fmt.Fprintf(&page, "### %s\n\n", group.title.EN)
		writeTable(&page, "Command", overview)
	}

	for _, command := range root.Children {
		writeCommand(&page, command, "##", storeFlags)
	}
	return strings.TrimSuffix(page.String(), "\n")
}

func writeCommand(page *strings.Builder, command *kong.Node, heading string, storeFlags []string) {
	if command.Hidden {
		return
	}
	text := command.Help
	rows := flagRows(command)
	own := slices.DeleteFunc(slices.Clone(rows), func(row string) bool { return slices.Contains(storeFlags, row) })
	if len(rows)-len(own) == len(storeFlags) {
		rows = own
		text += " It takes the [flags that open the store](#common-flags)."
	}
	fmt.Fprintf(page, "%s %s\n\n%s\n\n", heading, command.FullPath(), wrapProse(text))
	if lines := (&console{english: true}).examplesOf(command); lines != nil && command.Leaf() {
		fmt.Fprintf(page, "```sh\n%s\n```\n\n", strings.Join(lines, "\n"))
	}
	writeTable(page, "Argument or flag", append(argumentRows(command), rows...))
	for _, child := range command.Children {
		writeCommand(page, child, heading+"#", storeFlags)
	}
}

func argumentRows(command *kong.Node) (rows []string) {
	for _, argument := range command.Positional {
		rows = append(rows, valueRow(argument.Summary(), argument))
	}
	return rows
}

func flagRows(command *kong.Node) (rows []string) {
	for _, f := range command.Flags {
		if f.Hidden || f.Name == "help" {
			continue
		}
		name := "--" + f.Name
		switch {
		case f.IsBool():
		case f.PlaceHolder != "":
			name += " " + f.PlaceHolder
		default:
			name += " " + strings.ToUpper(f.Name)
		}
		rows = append(rows, valueRow(name, f.Value))
	}
	return rows
}

func valueRow(name string, v *kong.Value) string {
	text := v.Help
	if v.Default != "" {
		text += " Default: `" + v.Default + "`."
	}
	if v.Required {
		text += " Required."
	}
	return tableRow("`"+name+"`", text)
}

func tableRow(name, text string) string {
	escape := strings.NewReplacer("|", `\|`).Replace
	return "| " + escape(name) + " | " + escape(text) + " |"
}

func writeTable(page *strings.Builder, firstColumn string, rows []string) {
	if len(rows) > 0 {
		fmt.Fprintf(page, "| %s | Meaning |\n|---|---|\n%s\n\n", firstColumn, strings.Join(rows, "\n"))
	}
}

// wrapProse breaks a paragraph into lines of at most 120 columns.
func wrapProse(text string) string {
	var lines []string
	for _, word := range strings.Fields(text) {
		if last := len(lines) - 1; last >= 0 && len(lines[last])+1+len(word) <= 120 {
			lines[last] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return strings.Join(lines, "\n")
}
