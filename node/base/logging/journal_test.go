package logging

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/records/schema"
)

type disk struct {
	held []byte
	err  error
}

func (d *disk) Local(_, _ string) ([]byte, error) { return d.held, nil }

func (d *disk) StoreLocal(_, _ string, b []byte) error {
	if d.err == nil {
		d.held = b
	}
	return d.err
}

func TestItOutlivesARestartAndNamesNobody(t *testing.T) {
	var before, after Journal
	var console bytes.Buffer
	d := &disk{err: syscall.ENOSPC}
	fail := func(log *slog.Logger) {
		log.With("who", "Lò Thị Mẫu").Error("it failed", "operation", "create", "phone", 912000118, "error", &fs.PathError{Path: "/home/Mẫu", Err: syscall.EIO})
	}
	log := before.Tee(slog.New(slog.NewTextHandler(&console, nil)))
	log.Info("all is well")
	log.Warn("refused", "error", errors.New("Lò Thị Mẫu"))
	fail(log)
	if before.Flush(d) == nil {
		t.Fatal("a full disk took it")
	}
	d.err = nil
	if err := before.Flush(d); err != nil {
		t.Fatal(err)
	}
	fail(after.Tee(log))
	lines, err := after.Lines(d)
	got := ""
	for _, l := range lines {
		got += fmt.Sprintln(l.Times, l.Level, l.Text)
	}
	if want := "1 WARN refused (internal)\n2 ERROR it failed: create (" + syscall.EIO.Error() + ")\n"; got != want || err != nil {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
	if n := strings.Count(console.String(), "\n"); n != 4 {
		t.Errorf("the console got %d of 4 lines", n)
	}
}

func TestAFullJournalFitsIntoAField(t *testing.T) {
	var j Journal
	log := j.Tee(slog.New(slog.DiscardHandler))
	for i := range 100 {
		log.Error(fmt.Sprint(i, strings.Repeat("x", 500)))
	}
	lines, _ := j.Lines(&disk{})
	b, err := json.Marshal(lines)
	if err != nil || len(b) > schema.MaxText-1000 || !strings.HasPrefix(lines[len(lines)-1].Text, "99") {
		t.Errorf("%d lines in %d bytes, %v", len(lines), len(b), err)
	}
}
