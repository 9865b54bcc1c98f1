package main

import (
	"context"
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

func TestAStoppedTourSaysSoInEnglishToo(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	stop()
	for _, english := range []bool{false, true} {
		var out strings.Builder
		err := demoCmd{Tour: true}.interrupted(ctx, &console{out: &out, english: english}, ctx.Err())
		said := out.String()
		if err != nil || strings.Count(said, "Stopped") != 1 || strings.Contains(said, "Đã dừng") == english {
			t.Errorf("with english = %t it says %q, %v", english, said, err)
		}
	}
}
