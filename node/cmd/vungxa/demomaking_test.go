package main

import (
	"bufio"
	"context"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/demo"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestDemoSaysHowLongItsFirstStartTakes(t *testing.T) {
	for _, c := range []struct {
		command demoCmd
		vi, en  string
	}{
		{demoCmd{}, "vài giây", "a few seconds"},
		{demoCmd{Tour: true}, "một phút", "about a minute"},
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

func TestTourServesItsLinkWhileItIsMadeAndStopsCleanly(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	command := demoCmd{Tour: true, Dir: t.TempDir(), Listen: "127.0.0.1:0", Seed: 1}
	printed, out := io.Pipe()
	ended := make(chan error, 1)
	go func() {
		defer out.Close()
		ended <- command.Run(ctx, &console{out: out, english: true, log: slog.New(slog.DiscardHandler)})
	}()
	var page, key string
	for lines := bufio.NewScanner(printed); key == "" && lines.Scan(); {
		page, key, _ = strings.Cut(strings.TrimSpace(lines.Text()), "/tour#key=")
	}
	go func() { _, _ = io.Copy(io.Discard, printed) }()

	response, err := http.Post(page+"/api/v0/tour", "application/json", strings.NewReader(`{"key": "`+key+`"}`))
	testkit.Check(t, err)
	defer response.Body.Close()
	if body := string(testkit.Must(io.ReadAll(response.Body))); !strings.Contains(body, `"stage":0`) {
		t.Errorf("the page gets %s, want the first stage", body)
	}
	stop()
	testkit.Check(t, <-ended)
	if testkit.Must(demo.Ready(command.Dir)) {
		t.Error("the interrupted demo counts as complete")
	}
}
