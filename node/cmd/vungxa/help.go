package main

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/alecthomas/kong"

	"github.com/vungxa/vungxa/node"
)

// commandGroup is a heading of the first help page.
type commandGroup struct {
	key   string // what a command has in its tag group
	title node.Text
}

// developerGroup is listed only by "help --all".
const developerGroup = "developer"

// commandGroups sorts the commands by who uses them.
var commandGroups = []commandGroup{
	{"everyone", node.Text{VI: "Cho mọi người", EN: "For everyone"}},
	{"office", node.Text{VI: "Cho người cài đặt văn phòng xã", EN: "For whoever sets up an office"}},
	{"data", node.Text{VI: "Cho người quản lý dữ liệu", EN: "For whoever manages the data"}},
	{"care", node.Text{VI: "Cho người trông coi máy", EN: "For whoever looks after a machine"}},
	{"province", node.Text{VI: "Cho quản trị viên tỉnh và trung ương", EN: "For a province and the centre"}},
	{developerGroup, node.Text{VI: "Cho lập trình viên", EN: "For developers"}},
}

func (c *console) helpGroups() (groups []kong.Group) {
	for _, g := range commandGroups {
		groups = append(groups, kong.Group{Key: g.key, Title: c.text(g.title) + ":"})
	}
	return groups
}

// commandsOf returns the visible commands of a group.
func commandsOf(root *kong.Node, group string) (commands []*kong.Node) {
	for _, command := range root.Children {
		if !command.Hidden && command.Tag.Group == group {
			commands = append(commands, command)
		}
	}
	return commands
}

type helpCmd struct {
	Command []string `arg:"" optional:"" help:"A command, such as: province invite." vi:"Một lệnh, ví dụ: province invite."`
	All     bool     `help:"Also list the commands for developers." vi:"Liệt kê cả các lệnh cho lập trình viên."`
}

// Run prints what --help prints.
func (h helpCmd) Run(parsed *kong.Context, c *console) error {
	traced, err := kong.Trace(parsed.Kong, h.Command)
	if err != nil {
		return err
	}
	if traced.Error != nil {
		return node.Errorf(node.NotFound, "Không có lệnh %q. Xem các lệnh: vungxa help.",
			"there is no command %q; vungxa help lists them", strings.Join(h.Command, " "))
	}
	return c.writeHelp(kong.HelpOptions{ValueFormatter: kong.DefaultHelpValueFormatter}, traced, h.All)
}

// printHelp answers --help.
func (c *console) printHelp(options kong.HelpOptions, ctx *kong.Context) error {
	return c.writeHelp(options, ctx, false)
}

// vietnameseHeadings translates what kong writes around the texts of a help page.
var vietnameseHeadings = strings.NewReplacer(
	"Usage: ", "Cách dùng: ", "\nArguments:\n", "\nĐối số:\n", "\nFlags:\n", "\nTùy chọn:\n",
	"\nCommands:\n", "\nCác lệnh:\n", "<command>", "<lệnh>", "[flags]", "[tùy chọn]",
	`Run "vungxa <command> --help" for more information on a command.`, "Xem một lệnh: vungxa <lệnh> --help",
)

// writeHelp prints the help of the selected command, or the first page, which has one row for each command.
func (c *console) writeHelp(options kong.HelpOptions, ctx *kong.Context, forDevelopers bool) error {
	root, out := ctx.Model.Node, ctx.Stdout
	children := root.Children
	defer func() { root.Children, ctx.Stdout = children, out }()

	firstPage := ctx.Selected() == nil
	if firstPage {
		options.Compact, options.NoExpandSubcommands, options.FlagsLast = true, true, true
		root.Children = firstPageCommands(root, forDevelopers)
	}
	var page bytes.Buffer
	ctx.Stdout = &page
	if err := kong.DefaultHelpPrinter(options, ctx); err != nil {
		return err
	}
	text := page.String()
	if firstPage {
		text += c.text(firstPageFooter)
	} else if group := ctx.Selected().ClosestGroup(); group != nil {
		text = strings.Replace(text, "\n"+group.Title+"\n", "\nCommands:\n", 1) // Subcommands inherit the group.
	}
	if !c.english {
		text = vietnameseHeadings.Replace(text)
	}
	if !firstPage {
		text += c.examplesHelp(ctx.Selected())
	}
	_, err := fmt.Fprint(out, text)
	return err
}

var firstPageFooter = node.Text{
	VI: "Đặt VUNGXA_DIR để khỏi gõ --dir. Các lệnh cho lập trình viên: vungxa help --all\n",
	EN: "Set VUNGXA_DIR in place of --dir. Commands for developers: vungxa help --all\n",
}

func firstPageCommands(root *kong.Node, forDevelopers bool) (commands []*kong.Node) {
	for _, group := range commandGroups {
		if group.key != developerGroup || forDevelopers {
			commands = append(commands, commandsOf(root, group.key)...)
		}
	}
	return commands
}
