package reception

import (
	"context"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

var morning = time.Date(2026, 12, 23, 2, 0, 0, 0, time.UTC)

// machine is one of an office's, without a line to the others.
type machine struct {
	*engine.Bare
	t       *testing.T
	numbers *Numbers
}

func start(t *testing.T, name, dir string, founder bool, chance byte) *machine {
	t.Helper()
	key := testkit.Key(name)
	m := &machine{t: t, numbers: &Numbers{Device: identity.DeviceOf(identity.Public(key)).String(), Commune: "Xã Bảo Lâm (mẫu)", Founder: founder}}
	m.Bare = testkit.OpenEngine(t, dir, key, engine.Config{
		Now: func() time.Time { return morning }, Rand: rand.NewChaCha8([32]byte{chance}),
		Series: func() (engine.Series, error) { return m.numbers.Series() },
	})
	m.numbers.Engine = m.Bare
	testkit.Check(t, m.numbers.Take(t.Context()))
	return m
}

func (m *machine) close() {
	m.t.Helper()
	testkit.Check(m.t, m.Close())
}

// receive saves a dossier of a day and gives its number.
func (m *machine) receive(at time.Time) string {
	m.t.Helper()
	ids, err := m.Save(context.Background(), engine.Save{Officer: "a", Class: crdt.ClassRecords, Changes: []engine.Change{{
		Collection: "dossiers", Values: map[string]any{"MaTTHC": "1.001193", "ChuHoSo": "Lò Thị Mai", "NgayTiepNhan": at.UnixMilli()},
	}}})
	testkit.Check(m.t, err)
	v, err := m.Get(context.Background(), "dossiers", ids[0])
	testkit.Check(m.t, err)
	return v.Values["MaHoSo"].(string)
}

// No two dossiers get one number, whichever machine gives it and whatever became of it.
func TestNumbersWithoutALine(t *testing.T) {
	dir := t.TempDir()
	first := start(t, "first", dir, true, 1)
	got := []string{first.receive(morning), first.receive(morning), first.receive(morning.AddDate(0, 0, -1))}
	first.close()
	copied := t.TempDir()
	testkit.Check(t, os.CopyFS(copied, os.DirFS(dir)))

	first = start(t, "first", dir, true, 2)
	got = append(got, first.receive(morning))
	first.close()

	second := start(t, "second", t.TempDir(), false, 3)
	defer second.close()
	got = append(got, second.receive(morning)[:5])
	testkit.Check(t, second.numbers.Give(t.Context(), "a", second.numbers.Device, 2))
	got = append(got, second.receive(morning))

	// The copy learns that it isn't the newest, and so begins a new incarnation.
	heads, err := os.ReadFile(filepath.Join(dir, "heads"))
	if err == nil {
		err = os.WriteFile(filepath.Join(copied, "heads"), heads, 0o600)
	}
	testkit.Check(t, err)
	back := start(t, "first", copied, true, 4)
	defer back.close()
	got = append(got, back.receive(morning)[:5])
	testkit.Check(t, back.numbers.Give(t.Context(), "a", back.numbers.Device, 3))
	got = append(got, back.receive(morning))
	testkit.Check(t, back.numbers.Give(t.Context(), "a", back.numbers.Device, 1))
	got = append(got, back.receive(morning)) // above all that the copy knows of
	want := []string{"BL-261223-1001", "BL-261223-1002", "BL-261222-1001", "BL-261223-1003", "TẠM", "BL-261223-2001", "TẠM", "BL-261223-3001", "BL-261223-1003"}
	if !slices.Equal(got, want) {
		t.Errorf("got %v\nwant %v", got, want)
	}
}

// certify saves a certified copy of a day and gives its number.
func (m *machine) certify(at time.Time, number any) string {
	m.t.Helper()
	ids, err := m.Save(context.Background(), engine.Save{Officer: "a", Class: crdt.ClassRecords, Changes: []engine.Change{{
		Collection: "copies", Values: map[string]any{"SoChungThuc": number, "NgayChungThuc": at.UnixMilli(), "NguoiYeuCau": "Lò Thị Mai", "GiayTo": "Học bạ", "SoBan": int64(1)},
	}}})
	testkit.Check(m.t, err)
	v, err := m.Get(context.Background(), "copies", ids[0])
	testkit.Check(m.t, err)
	return v.Values["SoChungThuc"].(string)
}

// The register of certified copies counts by the year, each machine in a book of its own, goes
// on where the one on paper stood, and gives no number that somebody has typed.
func TestNumbersOfARegister(t *testing.T) {
	m := start(t, "first", t.TempDir(), true, 1)
	defer m.close()
	newYear := time.Date(2026, 12, 31, 17, 0, 0, 0, time.UTC) // in the office
	got := []string{m.certify(morning, nil), m.certify(morning, nil), m.certify(newYear, nil), m.certify(newYear.Add(-time.Second), nil)}
	testkit.Check(t, m.CountOn("copies", 3118))
	got = append(got, m.certify(morning, nil), m.certify(morning, "3119-1/2026"))
	next, err := m.NextNumber("copies")
	testkit.Check(t, err)
	got = append(got, next, m.certify(morning, nil))

	second := start(t, "second", t.TempDir(), false, 2)
	defer second.close()
	if next, err := second.NextNumber("copies"); next != "" || err != nil {
		t.Errorf("without a digit the next number is %q, %v", next, err)
	}
	if err := second.CountOn("copies", 7); node.CodeOf(err) != node.Conflict {
		t.Errorf("without a digit a machine counts on: %v", err)
	}
	testkit.Check(t, second.numbers.Give(t.Context(), "a", second.numbers.Device, 2))
	got = append(got, second.certify(morning, nil))
	want := []string{"1-1/2026", "2-1/2026", "1-1/2027", "3-1/2026", "3118-1/2026", "3119-1/2026", "3120-1/2026", "3120-1/2026", "1-2/2026"}
	if !slices.Equal(got, want) {
		t.Errorf("got %v\nwant %v", got, want)
	}
}

// What the office has set holds from its day on, and the pack's fees before.
func TestFeesOfCopies(t *testing.T) {
	m := start(t, "first", t.TempDir(), true, 1)
	defer m.close()
	pack := testkit.Pack(t)
	now := morning
	desk := &Desk{Engine: m, Pack: func() *schema.Pack { return pack }, Now: func() time.Time { return now }}
	_, err := m.Save(t.Context(), engine.Save{Officer: "a", Class: crdt.ClassRecords, Changes: []engine.Change{{
		Collection: "copy_fees", Values: map[string]any{"TuNgay": "2027-01-01", "TrangDau": int64(3000), "TrangSau": int64(1500), "CanCu": "Thông tư mẫu"},
	}}})
	testkit.Check(t, err)
	if fee, err := desk.CopyFee(); err != nil || fee != (CopyFee{2000, 1000, 200000, "Thông tư 226/2016/TT-BTC, điều 4"}) {
		t.Errorf("this year: %+v, %v", fee, err)
	}
	now = morning.AddDate(0, 1, 0)
	if fee, err := desk.CopyFee(); err != nil || fee != (CopyFee{3000, 1500, 0, "Thông tư mẫu"}) {
		t.Errorf("next year: %+v, %v", fee, err)
	}
}

// A digit that was given at another machine is taken when this one hears of it.
func TestADigitFromElsewhere(t *testing.T) {
	m := start(t, "second", t.TempDir(), false, 1)
	defer m.close()
	here := m.numbers.Device
	m.numbers.Device = "elsewhere"
	testkit.Check(t, m.numbers.Give(t.Context(), "a", here, 3))
	if err := m.numbers.Give(t.Context(), "a", "another", 3); node.CodeOf(err) != node.Conflict {
		t.Errorf("two machines have the digit 3: %v", err)
	}
	m.numbers.Device = here
	testkit.Check(t, m.numbers.Take(t.Context()))
	if got := m.receive(morning); got != "BL-261223-3001" {
		t.Errorf("got %s", got)
	}
}

// Two administrators who don't hear of each other may give two machines one digit.
func TestADigitGivenTwice(t *testing.T) {
	m := start(t, "second", t.TempDir(), false, 1)
	defer m.close()
	testkit.Check(t, m.numbers.Give(t.Context(), "a", m.numbers.Device, 3))
	for _, c := range []struct{ other, want string }{{"zz", "BL-261223-3001"}, {"", "TẠM"}} {
		testkit.Check(t, m.numbers.save(t.Context(), "b", c.other+"0", desk{3, "another"}))
		if got := m.receive(morning); !strings.HasPrefix(got, c.want) {
			t.Errorf("beside %q it gives %s; want %s", c.other, got, c.want)
		}
	}
	testkit.Check(t, m.numbers.Give(t.Context(), "a", m.numbers.Device, 4))
	if got := m.receive(morning); got != "BL-261223-4001" {
		t.Errorf("with a digit of its own it gives %s", got)
	}
}

func TestLettersOfANumber(t *testing.T) {
	var got []string
	for _, name := range []string{"Xã Bảo Lâm", "Phường Đông Hải", "Đặc khu Phú Quốc", "Xã Xuân Ái", "Phường 1"} {
		got = append(got, initials(name))
	}
	if !slices.Equal(got, []string{"BL", "DH", "PQ", "XA", ""}) {
		t.Errorf("got %v", got)
	}
}

func TestANewMainMachineLeavesTheDigitsOfTheFormerMachines(t *testing.T) {
	m := start(t, "successor", t.TempDir(), true, 1)
	defer m.close()
	testkit.Check(t, m.numbers.Take(t.Context()))
	for digit, former := range []string{"lost", "pc"} { // The office's records come back from the province.
		testkit.Check(t, m.numbers.save(t.Context(), "a", former, desk{digit + 1, "earlier"}))
	}
	testkit.Check(t, m.numbers.Take(t.Context()))
	if got := m.receive(morning); got != "BL-261223-3001" {
		t.Errorf("got %s; want the first free digit", got)
	}
}
