package main

import (
	"bufio"
	"crypto/rand"
	"encoding/json"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAGuessablePasswordGetsNoSlotOnARealNode(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "office")
	testkit.Must(founding.Office(t.Context(), founding.Config{Dir: dir, Now: testkit.Now, Rand: rand.Reader},
		founding.OfficeRequest{Commune: "01290", Officer: "Nông Thị Hoa", HTTP: "127.0.0.1:0"}))
	for password, refused := range map[string]bool{
		"1234567890": true, "nongthihoa1985": true, "Bảo Lâm Cao Bằng": true, "mùa lúa chín vàng": false,
	} {
		typing := &console{stdin: os.Stdin, lines: bufio.NewReader(strings.NewReader(password + "\n")), out: io.Discard}
		_, err := newStorePassword(newAsker(typing, true), dir)
		if (err != nil) != refused || refused && !strings.Contains(node.Reason(err).EN, "easy to guess") {
			t.Errorf("%q: got %v; want it refused: %v", password, err, refused)
		}
	}
}

func TestARestoreRefusesAGuessablePasswordBeforeItWrites(t *testing.T) {
	dir, backups, restored := filepath.Join(t.TempDir(), "office"), t.TempDir(), filepath.Join(t.TempDir(), "new")
	testkit.Must(founding.Office(t.Context(), founding.Config{Dir: dir, Now: testkit.Now, Rand: rand.Reader},
		founding.OfficeRequest{Commune: "01290", Officer: "Nông Thị Hoa", HTTP: "127.0.0.1:0"}))
	config := testkit.Must(datadir.ReadConfig(dir))
	config.AwaitsProtection = false // as an earlier release has left it
	testkit.Check(t, os.WriteFile(filepath.Join(dir, datadir.FileConfig), testkit.Must(json.Marshal(config)), 0o600))
	typing := &console{
		stdin: os.Stdin, lines: bufio.NewReader(strings.NewReader("nongthihoa1985\nmùa lúa chín vàng\n")),
		out: io.Discard, log: slog.New(slog.DiscardHandler),
	}
	testkit.Check(t, testkit.Must(daemon.OpenOffice(dir, options(typing, nil))).Close()) // It makes the store.
	testkit.Check(t, backupCmd{Dir: dir, To: backups}.Run(t.Context(), typing))
	restore := restoreCmd{From: backups, Dir: restored, Keys: dir, NewPassword: true}
	restore.PasswordStdin = true
	if err := restore.Run(t.Context(), typing); err == nil || !strings.Contains(node.Reason(err).EN, "easy to guess") {
		t.Fatalf("the officer's name as a password: got %v", err)
	}
	testkit.Check(t, restore.Run(t.Context(), typing))
}
