package main

import (
	"embed"
	"fmt"
	"slices"
	"strings"

	"github.com/alecthomas/kong"
)

// The scripts know nothing of the commands. They call the program with completeArgument and the words typed so far,
// so they stay right when it is updated.
//
//go:embed completion
var completionScripts embed.FS

const completeArgument = "__complete"

type completionCmd struct {
	Shell string `arg:"" enum:"bash,zsh,fish" help:"bash, zsh or fish. In bash: source <(vungxa completion bash)" vi:"bash, zsh hoặc fish. Trong bash: source <(vungxa completion bash)"`
}

// Run prints the script.
func (r completionCmd) Run(c *console) error {
	script, err := completionScripts.ReadFile("completion/vungxa." + r.Shell)
	if err == nil {
		_, err = c.out.Write(script)
	}
	return err
}

// printCompletions prints what the last of the words may become, one on each line. That word may be empty.
func printCompletions(c *console, words []string) {
	if len(words) == 0 {
		return
	}
	before, typed := words[:len(words)-1], words[len(words)-1]
	for _, word := range wordsAfter(newParser(c).Model.Node, before, strings.HasPrefix(typed, "-")) {
		if word != "" && strings.HasPrefix(word, typed) {
			fmt.Fprintln(c.out, word)
		}
	}
}

// wordsAfter returns the flags, or else the commands and values, that may follow some words of a command line.
func wordsAfter(command *kong.Node, before []string, wantsFlag bool) (words []string) {
	var awaited *kong.Flag // the flag whose value comes next
	for _, word := range before {
		child := slices.IndexFunc(command.Children, func(n *kong.Node) bool { return n.Name == word })
		switch {
		case word == "=": // bash splits --flag=value into three words
		case awaited != nil:
			awaited = nil
		case child >= 0:
			command = command.Children[child]
		default:
			for _, flag := range flagsOf(command) {
				if word == "--"+flag.Name && !flag.IsBool() {
					awaited = flag
				}
			}
		}
	}
	switch {
	case awaited != nil:
		return awaited.EnumSlice()
	case wantsFlag:
		for _, flag := range flagsOf(command) {
			words = append(words, "--"+flag.Name)
		}
	case len(command.Positional) > 0:
		return command.Positional[0].EnumSlice()
	default:
		for _, child := range command.Children {
			if !child.Hidden {
				words = append(words, child.Name)
			}
		}
	}
	return words
}

// flagsOf returns the visible flags of a command, or of the subcommand that it runs by default.
func flagsOf(command *kong.Node) []*kong.Flag {
	if command.DefaultCmd != nil {
		command = command.DefaultCmd
	}
	return slices.Concat(command.AllFlags(true)...)
}
