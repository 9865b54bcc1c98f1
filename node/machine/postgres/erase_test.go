//go:build linux && ondemand

package postgres

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

// No built-in register sends a personal field to the database, so this one does.
const bookings = `collections:
  - id: bookings
    label: {vi: Mượn phòng, en: Bookings}
    title: Ten
    columns: [Ten]
    sort: {field: Ngay}
    database: [Ten, Ngay]
    privacy: {personal: [Ten]}
    fields:
      - {id: 1, name: Ten, label: {vi: Tên, en: Name}, type: text}
      - {id: 2, name: Ngay, label: {vi: Ngày, en: Day}, type: date, sortable: true}
    sections:
      - {label: {vi: Đăng ký, en: Booking}, fields: [Ten, Ngay]}
`

func TestAnErasureReachesTheDatabase(t *testing.T) {
	s, dir, overlay := startServer(t), filepath.Join(t.TempDir(), "node"), t.TempDir()
	testkit.Check(t, os.WriteFile(filepath.Join(overlay, "bookings.yaml"), []byte(bookings), 0o600))
	vungxa(t, "new", "--practice", "--dir", dir, "--commune", "03646", "--officer", "Lê Thử", "--password-stdin")
	var started struct{ URL string }
	begin(t, &started, "run", "--dir", dir, "--listen", "127.0.0.1:0", "--packs", overlay)
	token := vungxa(t, "token", "new", "test", "--rights", "write", "--collections", "bookings", "--dir", dir)
	var made struct{ ID string }
	caller{t, started.URL, token}.ask("POST", "/collections/bookings/records",
		`{"values": {"Ten": "Quagga", "Ngay": "2026-11-23"}}`, &made)
	begin(t, &Done{}, "export", "postgres", "--dir", dir, "--dsn-file", dsnFile(t, s.dsn()), "--follow")
	s.has("SELECT ten FROM bookings", "Quagga")

	erase := []string{"erase", "--dir", dir, "bookings/" + made.ID}
	preview := vungxa(t, erase...)
	s.has("SELECT ten FROM bookings", "Quagga")
	mark := regexp.MustCompile(`--confirm (\w+)`).FindStringSubmatch(preview)[1]
	t.Log(preview, "\n", vungxa(t, append(erase, "--confirm", mark, "--reason", "as requested")...))
	eventually(t, "the name is gone and the day stays", 50*time.Millisecond, func() bool {
		return s.sql("SELECT ngay FROM bookings WHERE ten IS NULL") == "2026-11-23"
	})
	if orders := vungxa(t, "erase", "--dir", dir); !strings.Contains(orders, "Lê Thử") {
		t.Errorf("the orders don't say who gave this one:\n%s", orders)
	}
}
