package main

import (
	"bufio"
	"crypto/rand"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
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
