package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"github.com/vungxa/vungxa/node/testkit/compat/outline"
)

func TestReleasedCommands(t *testing.T) {
	root := outline.New()
	describeCommand(root.Child("vungxa"), newParser(&console{english: true}).Model.Node)
	outline.Check(t, "../../testkit/compat/testdata/commands.txt", root)
}

// describeCommand lists an alias as a command or flag of its own, so a renamed one that keeps its old name is no break.
func describeCommand(it *outline.Item, command *kong.Node) {
	it.Mark("runs", command.Leaf() || command.DefaultCmd != nil)
	if command.DefaultCmd != nil {
		it.Set("default", command.DefaultCmd.Name)
	}
	for _, flag := range command.Flags {
		for _, name := range append([]string{flag.Name}, flag.Aliases...) {
			option := it.Child("--"+name).Set("env", strings.Join(flag.Envs, ","))
			if flag.Short != 0 {
				option.Set("short", string(flag.Short))
			}
			describeValue(option, flag.Value)
		}
	}
	for i, argument := range command.Positional {
		describeValue(it.Child(fmt.Sprintf("<%d>", i+1)), argument)
	}
	for _, child := range command.Children {
		for _, name := range append([]string{child.Name}, child.Aliases...) {
			describeCommand(it.Child(name), child)
		}
	}
}

func describeValue(it *outline.Item, v *kong.Value) {
	it.Set("type", strings.TrimPrefix(v.Target.Type().String(), "*")).Set("default", v.Default).Mark("required", v.Required)
	if v.Enum != "" {
		it.Set("one-of", strings.Join(v.EnumSlice(), "|"))
	}
}
