package requests

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/testkit"
)

// checked runs a check, and returns each finding's result and English text.
func checked(t *testing.T, kind string, m Reach) (lines []string) {
	t.Helper()
	heartbeats := 0
	m.SendHeartbeat = func() { heartbeats++ }
	found := machine{m, Config{Env: part.Env{Log: testkit.Log}}}.check(t.Context(), kind)
	if encoded := string(testkit.Must(json.Marshal(found))); strings.Contains(encoded, "Mẫu") {
		t.Errorf("the answer has a name: %s", encoded)
	}
	testkit.Equal(t, "heartbeats", heartbeats, 1)
	for _, f := range found {
		lines = append(lines, f.Result+": "+f.Finding.EN)
	}
	return lines
}

func verifying(err error, findings ...recovery.Finding) Reach {
	return Reach{Verify: func(_ context.Context, tell func(recovery.Finding) error) (recovery.Verified, error) {
		for _, f := range findings {
			f.Place, f.What = "attachments/Lò Thị Mẫu.pdf", node.Text{VI: "Lò Thị Mẫu", EN: "Lò Thị Mẫu"}
			err = errors.Join(err, tell(f))
		}
		return recovery.Verified{Entries: 12, Attached: 3}, err
	}}
}

func TestVerifyCountsFindingsByKindAndNamesNoFile(t *testing.T) {
	missing := recovery.Finding{Part: "attachments", Kind: "missing"}
	m := verifying(nil, recovery.Finding{Part: "attachments", Kind: "foreign"}, missing, missing,
		recovery.Finding{Part: "store", Kind: "value"}, recovery.Finding{Part: "Mẫu", Kind: "Mẫu"})
	testkit.Equal(t, "the answer", checked(t, Verify, m), []string{
		"failed: Missing attachments: 2.", "failed: Other faults: 1.", "failed: Damaged places in the store: 1.",
		"warning: Foreign files among the attachments: 1.",
	})
}

func TestOnlyAFinishedVerificationCallsTheDataSound(t *testing.T) {
	testkit.Equal(t, "finished", checked(t, Verify, verifying(nil)),
		[]string{"ok: The data are sound. Saves read: 12. Attachments read: 3."})
	testkit.Equal(t, "failed", checked(t, Verify, verifying(errors.New(`open C:\Users\Mẫu`))),
		[]string{"failed: The check couldn't be finished. The machine's log has the kind of error."})
}

func TestRecoveryOfFilesSaysWhatIsBackAndWhatIsNot(t *testing.T) {
	for _, c := range []struct {
		lost, restored int
		err            error
		want           []string
	}{
		{0, 0, nil, []string{"ok: There is no file"}},
		{2, 2, nil, []string{"ok: Files that were restored from a backup: 2"}},
		{3, 1, nil, []string{"warning: Files that are still missing: 2", "ok: Files that were restored"}},
		{0, 0, errors.New("Mẫu"), []string{"failed: The check couldn't"}},
	} {
		recoverFiles := func(context.Context) (int, int, error) { return c.lost, c.restored, c.err }
		got := checked(t, Files, Reach{RecoverFiles: recoverFiles})
		testkit.Equal(t, "findings", len(got), len(c.want))
		for i, line := range got {
			if !strings.HasPrefix(line, c.want[i]) {
				t.Errorf("%+v: the answer says %q", c, line)
			}
		}
	}
}

func TestDoctorSaysSoIfItFindsNothing(t *testing.T) {
	m := Reach{Doctor: func(context.Context) []CheckFinding { return nil }}
	testkit.Equal(t, "the answer", checked(t, Doctor, m), []string{"ok: No problem was found."})
}

func TestALongCheckHoldsUpNeitherADriveNorOtherErrands(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t)
		f.office.checking <- struct{}{} // The background loop is verifying.
		id := testkit.Must(f.province.Send(t.Context(), Ask{Kind: Log, Due: "2100-01-01"},
			[]places.Commune{{Code: testkit.Commune}}))
		f.office.RunNow(t.Context())
		testkit.Equal(t, "the request for the log", testkit.Must(f.office.Asks.Ask(id)).Counts, "map[answered:1]")
	})
}
