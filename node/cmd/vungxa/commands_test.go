package main

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/alecthomas/kong"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
)

func TestEveryCommandIsInAGroup(t *testing.T) {
	var keys []string
	for _, group := range commandGroups {
		keys = append(keys, group.key)
	}
	for _, command := range newParser(&console{english: true}).Model.Children {
		if !slices.Contains(keys, command.Tag.Group) {
			t.Errorf(`"vungxa --help" doesn't list the command %q: give it the tag group:"…" in commands.go, with one of %s`,
				command.Name, strings.Join(keys, ", "))
		}
	}
}

func mustParse(t *testing.T, c *console, line string) *kong.Context {
	t.Helper()
	parsed, err := newParser(c).Parse(withVersionFlag(strings.Fields(line)))
	if err != nil {
		t.Fatalf("%s: %v", line, err)
	}
	return parsed
}

func outputOf(t *testing.T, line string) string {
	t.Helper()
	var out bytes.Buffer
	c := &console{out: &out, english: true}
	parsed := mustParse(t, c, line)
	parsed.Stdout = &out
	if err := parsed.Run(c); err != nil {
		t.Fatalf("%s: %v", line, err)
	}
	return out.String()
}

func TestFirstHelpPageLeavesOutDevelopersCommands(t *testing.T) {
	first, all := outputOf(t, "help"), outputOf(t, "help --all")
	if !strings.Contains(first, "\n  backup ") || strings.Contains(first, "bench") ||
		strings.Contains(first, "certify --") {
		t.Errorf("the first page:\n%s", first)
	}
	if !strings.Contains(all, "For developers:") || !strings.Contains(all, "\n  bench ") ||
		strings.Contains(all, "box-menu") {
		t.Errorf("the page with all commands:\n%s", all)
	}
	if page := outputOf(t, "help province"); !strings.Contains(page, "Commands:\n  province setup") {
		t.Errorf("the page of one command:\n%s", page)
	}
}

func TestVersionFlagPrintsTheVersion(t *testing.T) {
	if got := outputOf(t, "--version"); got != "vungxa "+version+"\n" {
		t.Errorf("got %q", got)
	}
}

func TestDirectoryComesFromTheEnvironment(t *testing.T) {
	dir, other := t.TempDir(), t.TempDir()
	t.Setenv(dirVariable, dir)
	parse := func(line string) cli { return mustParse(t, &console{}, line).Model.Target.Interface().(cli) }
	if got := parse("run").Run.Dir; got != dir {
		t.Errorf("run uses %s", got)
	}
	if got := parse("run --dir " + other).Run.Dir; got != other {
		t.Errorf("the variable won over the flag: %s", got)
	}
	if parse("demo").Demo.Dir == dir || parse("bench save").Bench.Save.Dir == dir {
		t.Error("the demo or a benchmark would write into the node's directory")
	}
}

func TestImportAndExportNameTheDirectoryThatWasNotGiven(t *testing.T) {
	warnings := func(line string) string {
		file, err := os.Create(filepath.Join(t.TempDir(), "stderr"))
		if err != nil {
			t.Fatal(err)
		}
		stderr := os.Stderr
		os.Stderr = file
		defer func() { os.Stderr = stderr; _ = file.Close() }()
		mustParse(t, &console{english: true}, line)
		text, _ := os.ReadFile(file.Name())
		return string(text)
	}
	for _, line := range []string{"import --collection c a.csv", "export --collection c a.csv"} {
		t.Setenv(dirVariable, "")
		if got := warnings(line); !strings.Contains(got, filepath.Join("var", "box")+" (the demo's box)") {
			t.Errorf("%s: %q", line, got)
		}
		t.Setenv(dirVariable, "office")
		if got := warnings(line); !strings.Contains(got, "office (from VUNGXA_DIR)") {
			t.Errorf("%s with the variable: %q", line, got)
		}
		if got := warnings(line + " --dir d"); got != "" {
			t.Errorf("%s with --dir: %q", line, got)
		}
	}
}

func TestLogLevel(t *testing.T) {
	for _, c := range []struct {
		variable, line string
		want           slog.Level
	}{
		{"", "run --dir d", slog.LevelInfo},
		{"", "version", slog.LevelWarn},
		{"error", "run --dir d", slog.LevelError},
		{"error", "run --dir d --log-level debug", slog.LevelDebug},
	} {
		t.Setenv(logLevelVariable, c.variable)
		if got := logLevelOf(mustParse(t, &console{}, c.line)); got != c.want {
			t.Errorf("%q with %q: got %v, want %v", c.line, c.variable, got, c.want)
		}
	}
}

func TestStatusAndDoctorOnAStoppedNode(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "office")
	run := func(line string) (string, error) {
		var out bytes.Buffer
		c := &console{out: &out, english: true, log: slog.New(slog.DiscardHandler)}
		c.after = func(time.Duration) <-chan time.Time { return time.After(0) }
		parsed := mustParse(t, c, line+" --dir "+dir)
		parsed.BindTo(t.Context(), (*context.Context)(nil))
		err := parsed.Run(c)
		return out.String(), err
	}
	founding := founding.OfficeRequest{
		Commune: "01290", Officer: "Lò Thị Mẫu", Password: "mật khẩu của Mẫu", Practice: true,
	}
	if _, err := daemon.Found(t.Context(), dir, founding, options(&console{log: slog.Default()}, nil)); err != nil {
		t.Fatal(err)
	}
	for line, want := range map[string]string{
		"status": "Backup   none", "status --json": `"store_read":true`, "machines": "this machine", "officers": "lo-thi-mau",
	} {
		if got, err := run(line); err != nil || !strings.Contains(got, want) {
			t.Errorf("%s: %v, and no %q in:\n%s", line, err, want, got)
		}
	}
	if err := os.RemoveAll(filepath.Join(dir, "store")); err != nil {
		t.Fatal(err)
	}
	got, err := run("doctor --json")
	if !errors.Is(err, errTold) || !strings.Contains(got, `"id":"store","result":"failed"`) ||
		!strings.Contains(got, `"office":"Xã Bảo Lâm"`) {
		t.Errorf("doctor without a store: %v: %s", err, got)
	}
}

func TestCompletions(t *testing.T) {
	for line, want := range map[string]string{
		"prov":                      "province",
		"--lang en province cer":    "certify",
		"province member rec":       "recover",
		"backup --dir run --t":      "--to",
		"backup --dir ":             "",
		"export --overd":            "--overdue",
		"run --log-level = d":       "debug",
		"run --until":               "",
		"completion ":               "bash zsh fish",
		"box-m":                     "",
		"backup --dir = d --to t x": "",
	} {
		var out bytes.Buffer
		printCompletions(&console{out: &out}, strings.Split(line, " "))
		if got := strings.Join(strings.Fields(out.String()), " "); got != want {
			t.Errorf("%q: got %q, want %q", line, got, want)
		}
	}
	for _, shell := range []string{"bash", "zsh", "fish"} {
		if !strings.Contains(outputOf(t, "completion "+shell), completeArgument) {
			t.Errorf("the script for %s doesn't ask the program", shell)
		}
	}
}
