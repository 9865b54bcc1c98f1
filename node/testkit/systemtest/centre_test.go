//go:build linux && integration && ondemand

package systemtest

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// TestCentre has two provinces with an office each, which have worked before there was a centre.
func TestCentre(t *testing.T) {
	dir := t.TempDir()
	centre := server(t, dir, "centre", "centre", "new", "--practice")
	north, south := server(t, dir, "north", "province", "new", "--practice",
		"--province", "04"), server(t, dir, "south", "province", "new", "--practice", "--province", "96")
	a, b := founded(t, dir, "a", "01290"), founded(t, dir, "b", "31825")
	told(t, "", "join", north.invited(t, "01290"), "--yes", "--dir", a.dir)
	told(t, "", "join", south.invited(t, "31825"), "--yes", "--dir", b.dir)
	public := a.petition(t, "PA-public", "published", "2026-03-05", false)
	a.petition(t, "PA-restricted", "published", "2026-03-05", true)
	a.petition(t, "PA-unpublished", "resolved", "2026-03-05", false)
	b.petition(t, "PA-never-agreed", "published", "2026-03-20", false)
	north.has(t, a.dossier(t, "Hoàng Văn Kín"))

	letter := centre.letterTo(t, "cao bang")
	for _, wrong := range []struct {
		at   *place
		says string
	}{{south, "This invitation is for Tỉnh Cao Bằng"}, {a, "This invitation is for Tỉnh Cao Bằng"}, {centre, "it joins nobody"}} {
		command(t, "join", letter, "--yes", "--dir", wrong.at.dir, "--lang", "en").says(t, 1, wrong.says)
	}
	command(t, "join", letter, "--dir", north.dir, "--lang", "en").says(t, 0, "Join Trung ương? The province's figures will go")
	command(t, "join", "--yes", "--dir", north.dir, "--lang", "en").says(t, 0, "The province has joined Trung ương")
	told(t, "", "join", centre.letterTo(t, "96"), "--yes", "--dir", south.dir)
	// Three of four petitions were in time: the mean of the two shares would be 50.
	centre.shows(t, "75% in 2/3321; Tỉnh Cao Bằng 4, 100% in 1/56, silent 0; Tỉnh Cà Mau 1, 0% in 1/64, silent 0")
	centre.holdsSent(t, 0)

	_, stale := north.listed(t, "PA-public")
	public, err := a.page.change("petitions", public, values{"HaiLong": "good"})
	testkit.Check(t, err)
	list, code := north.listed(t, "hài lòng: ")
	if n := strings.Count(list, "PA-"); n != 1 {
		t.Errorf("%d petitions in the list; want the public one alone:\n%s", n, list)
	}
	command(t, "province", "send", "--list", stale, "--dir", north.dir, "--lang", "en").says(t, 1, "nothing was sent")
	told(t, "", "province", "send", "--list", code, "--dir", north.dir)
	centre.holdsSent(t, 1)
	if !strings.Contains(centre.logsWithoutSecrets(t), "PA-public") {
		t.Error("the centre's logs lack the petition that was sent")
	}

	// The centre cuts both off, one of them while it is away. Each notices.
	south.kill()
	for p, name := range map[*place]string{north: "Tỉnh Cao Bằng", south: "Tỉnh Cà Mau"} {
		told(t, "", "revoke", name, "--reason", "mất máy chủ", "--dir", centre.dir)
		if p == south {
			south.begun(t)
		}
		eventually(t, name+" knows of its cut", func() error {
			if said := command(t, "join", "--dir", p.dir, "--lang", "en"); !strings.Contains(said.err.String(), "join again by a new invitation") {
				return errors.New(said.out.String() + said.err.String())
			}
			return nil
		})
		command(t, "province", "send", "--dir", p.dir, "--lang", "en").says(t, 1, "join again by a new invitation")
	}

	// One joins anew: nothing counts twice, and it can still withdraw.
	north.kill()
	south.kill()
	testkit.Check(t, os.RemoveAll(filepath.Join(north.dir, "centre")))
	told(t, "", "join", centre.letterTo(t, "04"), "--yes", "--dir", north.dir)
	north.begun(t)
	if _, err := a.page.change("petitions", public, values{"HanChe": true, "NgayTiepNhan": "2026-02-04T03:00:00Z"}); err != nil {
		t.Fatal(err)
	}
	centre.holdsSent(t, 0)
	const last = "75% in 2/3321; Tỉnh Cao Bằng 3, 100% in 1/56, silent %d; Tỉnh Cà Mau 1, 0% in 1/64, silent 1"
	centre.shows(t, strings.Replace(last, "%d", "0", 1))

	// It has its figures after a crash, and what was withdrawn is erased from its logs.
	north.kill()
	centre.kill()
	centre.begun(t)
	centre.shows(t, strings.Replace(last, "%d", "1", 1))
	if strings.Contains(centre.logsWithoutSecrets(t), "PA-public") {
		t.Error("the centre's logs still have the petition that was withdrawn")
	}
}

// logsWithoutSecrets returns the centre's logs, and fails the test if they have what nobody agreed to send.
func (p *place) logsWithoutSecrets(t *testing.T) string {
	t.Helper()
	logs := command(t, "dump", "--log", "--dir", p.dir)
	logs.says(t, 0, "province_records")
	for _, never := range []string{
		"PA-restricted", "PA-unpublished", "PA-never-agreed", "Hoàng Văn Kín", "lời riêng tư", "c/01290", "c/31825", "p/04",
	} {
		if strings.Contains(logs.out.String(), never) {
			t.Errorf("the centre's logs have %q", never)
		}
	}
	return logs.out.String()
}
