//go:build linux && integration

package systemtest

import (
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/linetest"
)

// at starts the program at an end of a network, with what is typed into it.
func at(t *testing.T, end *linetest.End, typed string, args ...string) *process {
	t.Helper()
	path, err := program()
	testkit.Check(t, err)
	words := append(append(end.Wrap(), path), args...)
	p, err := start(exec.Command(words[0], words[1:]...), typed)
	testkit.Check(t, err)
	t.Cleanup(p.kill)
	return p
}

// TestASecondMachine founds an office, works in it, and adds a machine by the commands alone: it
// finds the first one on an Ethernet where no addresses are told, and soon has what was saved. What
// is saved there arrives at the first.
func TestASecondMachine(t *testing.T) {
	t.Parallel()
	lan, err := linetest.NewLAN()
	if errors.Is(err, linetest.ErrMissing) {
		t.Skipf("SKIPPED: %v", err)
	}
	testkit.Check(t, err)
	t.Cleanup(func() {
		if err := lan.Close(); err != nil {
			t.Error(err)
		}
	})
	first := &place{name: "first", dir: filepath.Join(t.TempDir(), "first"), end: lan.A}
	second := &place{name: "second", dir: filepath.Join(t.TempDir(), "second"), end: lan.B}
	t.Cleanup(first.kill)
	t.Cleanup(second.kill)
	at(t, lan.A, "một mật khẩu\n", "new", "--practice", "--dir", first.dir, "--commune", "01290",
		"--officer", "Nông Thị Mẫu", "--password-stdin").says(t, 0, "Đã lập văn phòng")
	testkit.Check(t, first.run())
	dossier := values{"MaTTHC": "2.000815", "ChuHoSo": "Nông Văn Mẫu", "TrangThaiHoSo": "2", "NgayTiepNhan": "2025-03-04T03:00:00Z"}
	made, err := first.page.create("dossiers", dossier)
	testkit.Check(t, err)

	invite := at(t, lan.A, "có\n", "invite", "--json", "--dir", first.dir)
	var told struct{ Code string }
	testkit.Check(t, invite.tell(&told))
	at(t, lan.B, "có\n", "new", "--dir", second.dir, "--join", told.Code, "--machine", "Máy hai").says(t, 0, "Máy này đã vào văn phòng Xã Bảo Lâm")
	invite.says(t, 0, `"state":"joined"`)

	second.process = at(t, lan.B, "", "run", "--json", "--dir", second.dir)
	eventually(t, "an officer at the second machine", func() error {
		p := at(t, lan.B, "", "signin", "--json", "--dir", second.dir)
		var link struct {
			SignIn string `json:"sign_in"`
		}
		if code := p.code(t); code != 0 {
			return fmt.Errorf("%d: %s", code, p.err.String())
		}
		if err := json.Unmarshal([]byte(p.out.String()), &link); err != nil {
			return err
		}
		second.page, err = signInBy(second.loopback(), link.SignIn)
		return err
	})
	eventually(t, "the dossier at the second machine", func() error {
		_, err := second.page.get("dossiers", made.ID)
		return err
	})
	eventually(t, "a dossier of the second machine at the first, with its digit", func() error {
		made, err := second.page.create("dossiers", dossier)
		if err != nil {
			return err
		}
		if number := fmt.Sprint(made.Values["MaHoSo"]); !strings.Contains(number, "-2") {
			return fmt.Errorf("its number is %s", number)
		}
		return within(patience, func() error {
			_, err := first.page.get("dossiers", made.ID)
			return err
		})
	})
}
