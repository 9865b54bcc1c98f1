package main

import (
	"crypto/ed25519"
	"io"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestKeyEnterAsksAgainOnlyForAMistypedLine(t *testing.T) {
	lines := invitations.Paper(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)))
	answers := []string{lines[0], "0" + lines[1][1:], lines[1], lines[2][1:], lines[2], lines[3]}
	var asked []string
	paper, err := provinceKeyEnter{}.askPaper(&console{out: io.Discard}, func(_, en string) (string, error) {
		asked = append(asked, strings.Fields(en)[1])
		return answers[len(asked)-1], nil
	})
	testkit.Check(t, err)
	testkit.Equal(t, "the lines asked for", strings.Join(asked, " "), "1 2 2 3 3 4")
	testkit.Equal(t, "the paper", paper, strings.Join(lines, "\n"))
}
