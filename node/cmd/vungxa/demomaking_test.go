package main

import (
	"strings"
	"testing"
)

func TestDemoSaysHowLongItsFirstStartTakes(t *testing.T) {
	for _, c := range []struct {
		command demoCmd
		vi, en  string
	}{
		{demoCmd{}, "vài giây", "a few seconds"},
		{demoCmd{Tour: true}, "15 đến 45 giây", "15 to 45 seconds"},
		{demoCmd{Tour: true, Dir: "var"}, "Making the demo in var.", "Making the demo in var."},
		{demoCmd{Communes: 120}, "vài phút", "minutes"},
		{demoCmd{Roadmap: true}, "60 xã", "60 communes"},
		{demoCmd{Tour: true, JSON: true}, "", ""},
	} {
		for english, want := range map[bool]string{false: c.vi, true: c.en} {
			var out strings.Builder
			c.command.announceMaking(&console{out: &out, english: english})
			if got := out.String(); !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("%+v says %q, want %q", c.command, got, want)
			}
		}
	}
}
