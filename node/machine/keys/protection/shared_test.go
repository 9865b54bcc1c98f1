package protection

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

const slipCode = "01AB-CDEF-GHJK-MNPQ"

// shareSlip lets a slip of Lan's unlock the machine.
func (m *machine) shareSlip(spare ...string) (bool, error) {
	slip := keyring.Holder{Names: [2]string{"lan", "vu thi lan"}, IsSlip: true}
	slip.Key = keyring.KeysOfSlip(slipCode, slip.Salt).Public()
	service := &Service{cfg: Config{Env: part.Env{Now: testkit.Now}, Dir: m.dir}, keeper: m.keeper}
	return service.Share([]keyring.Holder{slip}, spare)
}

func TestSharedPasswordsWaitForATrialAndCloseTheWayBackToADatedRelease(t *testing.T) {
	m := newMachine(t)
	const format = 1
	program := func(version string) *update.Program {
		return &update.Program{Version: version, Reads: []uint32{format}}
	}
	state := testkit.Must(json.Marshal(update.State{
		Installed: *program("0.0.0-1"), Running: program("0.0.0-2"), Next: program("1.4.0"), Trial: true,
	}))
	testkit.Check(t, os.MkdirAll(filepath.Join(m.dir, updates.Dir), 0o700))
	testkit.Check(t, os.WriteFile(filepath.Join(m.dir, updates.Dir, "state.json"), state, 0o600))
	testkit.Equal(t, "done during the trial", testkit.Must(m.shareSlip()), false)
	m.wantUnlocks(false, UnlockRequest{Password: slipCode})

	shelf := updates.OpenShelf(m.dir, testkit.Now)
	testkit.Check(t, shelf.Prove())
	testkit.Equal(t, "done after it", testkit.Must(m.shareSlip()), true)
	m.wantUnlocks(true, UnlockRequest{Password: slipCode})
	m.wantUnlocks(true, UnlockRequest{Officer: " Vừ Thị  LAN", Password: slipCode})
	m.wantUnlocks(false, UnlockRequest{Officer: mai.Name, Password: slipCode})
	if err := shelf.Back(format, "", ""); !errors.Is(err, update.ErrNoWayBack) {
		t.Errorf("going back to a dated release: %v", err)
	}
}

func TestFullKeyFileDropsOnlyTheOwnPasswordOfAnOfficerWithASharedOne(t *testing.T) {
	m := newMachine(t)
	const ofHoa, ofMai = "cây gạo đầu bản nở đỏ", "nương ngô sau núi Pú Đồn"
	testkit.Check(t, m.auth.SetPassword(t.Context(), m.useCode(hoa.ID), ofHoa, ""))
	testkit.Check(t, m.auth.SetPassword(t.Context(), m.useCode(mai.ID), ofMai, ""))
	testkit.Check(t, m.keeper.change(func(ring *keyring.Ring) error {
		for len(ring.Protection().Slots) < keyring.SlotsMax {
			key := testkit.Must(keyring.KeySecret(keyring.KeyFile, testkit.Must(keyring.NewKeyText(rand.Reader))))
			testkit.Must(ring.Add(key, ""))
		}
		return nil
	}))
	if done, err := m.shareSlip("lan"); done || err == nil {
		t.Errorf("without a slot to spare: %v, %v", done, err)
	}
	testkit.Equal(t, "done", testkit.Must(m.shareSlip(mai.ID)), true)
	m.wantUnlocks(true, UnlockRequest{Password: slipCode})
	m.wantUnlocks(true, UnlockRequest{Password: ofHoa})
	m.wantUnlocks(false, UnlockRequest{Password: ofMai})
}
