package main

import (
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"github.com/vungxa/vungxa/node/base/places/level"
)

func TestCentreSpeaksOfProvincesAndLeavesWhatWasTypedAlone(t *testing.T) {
	p := newTypist(t)
	p.level = level.Centre
	p.types("a long password 1\na long passphrase 2\n")
	server := serverNew{Dir: p.dir, Admin: "Trần Văn Thử", PasswordStdin: true}
	server.Practice = true
	founded := p.output(centreNew{server}.Run(t.Context(), p.console))
	if !strings.Contains(founded, "Invite the provinces:") || !strings.Contains(founded, "vungxa centre invite") {
		t.Errorf("after founding:\n%s", founded)
	}

	const typed = "văn phòng Tỉnh ủy"
	invite := provinceInvite{Communes: []string{typed}, atProvince: atProvince{Dir: p.dir}}
	certify := provinceCertify{atProvince: atProvince{Dir: p.dir}}
	certify.PasswordStdin = true
	p.types("a wrong passphrase\n")
	for want, err := range map[string]error{
		`no province is "` + typed + `"`:              invite.Run(t.Context(), p.console),
		"the passphrase of the centre's key is wrong": certify.Run(t.Context(), p.console),
	} {
		if err == nil || !strings.Contains(explain(p.console, p.level.Select(err)), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestHelpHasNoUnfilledPlaceholders(t *testing.T) {
	for _, english := range []bool{false, true} {
		root := newParser(&console{english: english}).Model.Node
		err := kong.Visit(root, func(v kong.Visitable, next kong.Next) error {
			help := ""
			switch v := v.(type) {
			case *kong.Node:
				help = v.Help
			case *kong.Value:
				help = v.Help
			}
			if level.Province.Fill(help) != help {
				t.Errorf("the help %q isn't filled", help)
			}
			return next(nil)
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}
