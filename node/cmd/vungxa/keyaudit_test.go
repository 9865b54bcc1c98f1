package main

import (
	"bufio"
	"crypto/rand"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestPrintingMovingAndEnteringTheProvincesKeyAreAudited(t *testing.T) {
	const passphrase = "một câu dễ nhớ"
	dir, drive, page := filepath.Join(t.TempDir(), "province"), t.TempDir(), filepath.Join(t.TempDir(), "key.html")
	testkit.Must(daemon.FoundProvince(t.Context(), dir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Passphrase: passphrase, HTTP: "127.0.0.1:0", Listen: "127.0.0.1:0",
		Practice: true,
	}, daemon.Options{Rand: rand.Reader, Now: testkit.Now, Log: testkit.Log, NoReserves: true}))
	typing := func(lines string) *console {
		return &console{stdin: os.Stdin, lines: bufio.NewReader(strings.NewReader(lines + "\n")), out: io.Discard}
	}

	printing := provinceKeyPrint{Dir: dir, To: page, PasswordStdin: true}
	if printing.Run(typing("một câu khác hẳn")) == nil {
		t.Fatal("a wrong passphrase has printed the key")
	}
	testkit.Check(t, printing.Run(typing(passphrase)))
	testkit.Check(t, provinceKeyMove{Dir: dir, To: drive}.Run(typing("")))
	testkit.Check(t, provinceKeyMove{Dir: drive, To: dir}.Run(typing("")))
	paper := ""
	for _, line := range regexp.MustCompile(`<li>(.*?)</li>`).FindAllSubmatch(testkit.Must(os.ReadFile(page)), -1) {
		paper += string(line[1]) + "\n"
	}
	testkit.Check(t, provinceKeyEnter{Dir: dir, PasswordStdin: true}.Run(typing(paper+passphrase)))

	log := &audit.Log{Engine: testkit.NewWorld(t).Box(testkit.Commune).Engine}
	for range 2 {
		testkit.Check(t, auditlog.Collect(t.Context(), dir, log))
	}
	var got []string
	for _, event := range slices.Backward(testkit.Must(log.List())) {
		_, did, _ := strings.Cut(auditlog.Sentence(testkit.Pack(t), event).EN, "” ") // after the account's name
		got = append(got, did)
	}
	const key = " the server's signing key."
	want := []string{
		"printed" + key, "failed to print" + key, "printed" + key, "moved" + key, "moved" + key, "entered" + key,
	}
	if !slices.Equal(got, want) {
		t.Errorf("the audit log has %q, want %q", got, want)
	}
}
