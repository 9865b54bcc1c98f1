//go:build integration

package daemon_test

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAMachineThatIsNotProtectedRefusesResidents(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "box")
	testkit.Must(daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()))
	d := office(t, dir)
	change := households.Create("", households.Resident{Name: "Sùng Thị Chở"})
	if _, err := households.Save(t.Context(), d.Engine(), d.Pack(), "hoa", change); err != nil {
		t.Errorf("a practice node refuses them: %v", err)
	}
	closed(t, d)
	testkit.MakeUnprotected(t, dir)
	d = office(t, dir)
	_, saved := households.Save(t.Context(), d.Engine(), d.Pack(), "hoa", change)
	rows := []engine.Row{{Key: "1", Values: change.Values}}
	_, previewed := d.Engine().Upsert(t.Context(), "hoa", households.Residents, rows, true)
	testkit.Equal(t, "the refusals", []error{saved, previewed}, []error{engine.ErrUnprotected, engine.ErrUnprotected})
}

func TestAProvinceHoldsResidentsAndShowsThemNowhere(t *testing.T) {
	t.Parallel()
	const name = "Sùng Thị Dấuvết"
	boxDir, provinceDir := filepath.Join(t.TempDir(), "box"), filepath.Join(t.TempDir(), "hub")
	protected, opts := officeRequest(), inviting()
	protected.Password = "mùa lúa chín vàng"
	protected.Sheet = testkit.Must(keyring.SheetSecret(testkit.Must(keyring.NewSheet(rand.Reader))))
	opts.Secrets = []keyring.Secret{protected.Sheet}
	testkit.Must(daemon.Found(t.Context(), boxDir, protected, foundingOptions()))
	testkit.Must(daemon.FoundProvince(t.Context(), provinceDir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: "mật khẩu quản trị", Passphrase: passphrase,
		HTTP: "127.0.0.1:0", Listen: ownAddress(), Practice: true,
	}, foundingOptions()))
	box, province := runningWith(t, boxDir, opts), running(t, provinceDir)
	joinProvince(t, province, box)
	change := households.Create("", households.Resident{Name: name})
	id := testkit.Must(households.Save(t.Context(), box.Engine(), box.Pack(), "hoa", change))[0]
	register, _ := box.Pack().Collection(households.Residents)
	eventually(t, "the safe copy", func() error {
		held, err := province.Engine().GetHeld(register, id)
		if err == nil && held.Values["HoTen"] != name {
			err = errors.New("it has no name")
		}
		return err
	})

	page := signIn(t, province) // Its founder has every role.
	answers := []any{
		page.ask("POST", "find", map[string]any{"q": "dauvet"}), page.ask("GET", "changes", nil),
		page.ask("GET", "inbox", nil),
	}
	for _, order := range []daemon.DumpOrder{{}, {Log: true}} {
		keep := func(line any) error { answers = append(answers, line); return nil }
		testkit.Must(province.Dump(t.Context(), order, keep))
	}
	shown := string(testkit.Must(json.Marshal(answers)))
	testkit.Equal(t, "the name is shown", strings.Contains(shown, name), false)
	testkit.Equal(t, "the log's dump marks what it leaves out", strings.Contains(shown, `"withheld":true`), true)
	registers := fmt.Sprint(page.ask("GET", "schema", nil)["collections"])
	testkit.Equal(t, "the page knows the register", strings.Contains(registers, "id:residents"), false)
	_, err := province.Engine().Search(t.Context(), engine.Query{Collection: households.Residents, Limit: 1})
	testkit.Refused(t, "a list", err, node.NotFound)
	_, err = province.Engine().Get(t.Context(), households.Residents, id)
	testkit.Refused(t, "the record", err, node.NotFound)
	_, err = province.Engine().History(t.Context(), households.Residents, id, "", 10)
	testkit.Refused(t, "its history", err, node.NotFound)
	wantSound(t, province)
}
