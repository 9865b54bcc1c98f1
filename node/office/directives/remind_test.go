package directives_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func officeBook(t *testing.T, office *testkit.Node) *directives.Book {
	desk := testkit.Must(overview.Open(office, testkit.Pack(t), nil))
	return &directives.Book{Desk: desk, Records: office, Officer: "Hoa"}
}

// directed is a province whose directive to three communes has reached the first one's office.
type directed struct {
	*testkit.World
	t                *testing.T
	province, office *testkit.Node
	id               string
}

func newDirected(t *testing.T) directed {
	w := testkit.NewWorld(t)
	d := directed{World: w, t: t, province: w.Province(threeCommunes...), office: w.Box("00001")}
	d.id = testkit.Must(bookAt(t, d.province, "Lan").Issue(t.Context(), draftFor(threeCommunes)))
	d.sync()
	return d
}

func (d directed) sync() {
	d.Sync(d.province, d.office)
	d.Advance(time.Hour)
}

func (d directed) atProvince() directives.Directive {
	return testkit.Must(bookAt(d.t, d.province, "Lan").Get(d.t.Context(), d.id))
}

func (d directed) atOffice() directives.Directive {
	return testkit.Must(officeBook(d.t, d.office).Get(d.t.Context(), d.id))
}

func (d directed) remind(communes ...string) error {
	return bookAt(d.t, d.province, "Lan").Remind(d.t.Context(), d.atProvince(), communes)
}

func (d directed) acknowledge() {
	testkit.Check(d.t, officeBook(d.t, d.office).Acknowledge(d.t.Context(), d.atOffice()))
}

func (d directed) wantReminded(want ...string) {
	d.t.Helper()
	var got []string
	for _, c := range d.atProvince().Copies {
		if c.RemindedMS != 0 {
			got = append(got, c.Commune)
		}
	}
	if !slices.Equal(got, want) {
		d.t.Errorf("reminded %v, want %v", got, want)
	}
}

func (d directed) wantShown(when string, want bool) {
	d.t.Helper()
	if got := d.atOffice().Reminded; got != want {
		d.t.Errorf("%s, the office shows a reminder: %v", when, got)
	}
}

func TestRemindReachesOneCommuneOrAllThatHaveNotAcknowledged(t *testing.T) {
	d := newDirected(t)
	testkit.Check(t, d.remind("00003"))
	d.wantReminded("00003")
	d.acknowledge()
	d.sync()
	testkit.Check(t, d.remind())
	d.wantReminded("00002", "00003")
}

func (d directed) wantAwaited(when string, want ...directives.AwaitedDirective) {
	d.t.Helper()
	got := testkit.Must(officeBook(d.t, d.office).Awaited(d.t.Context()))
	if !slices.Equal(got.Directives, want) || got.Received != 1 {
		d.t.Errorf("%s: got %+v, want %+v of 1", when, got, want)
	}
}

func TestDirectiveIsAwaitedUntilItIsAcknowledgedAndAgainAfterAReminder(t *testing.T) {
	d := newDirected(t)
	d.Advance(48 * time.Hour)
	testkit.Must(officeBook(t, d.office).Issue(t.Context(), draftFor(nil))) // Nobody awaits the office's own.
	arrived := directives.AwaitedDirective{ID: d.id, Text: draftFor(nil).Text}
	reminded := arrived
	reminded.Reminded = true
	d.wantAwaited("on arrival", arrived)
	testkit.Check(t, d.remind())
	d.sync()
	d.wantAwaited("after a reminder", reminded)
	d.acknowledge()
	d.wantAwaited("after acknowledging")

	task := d.office.Create("tasks", map[string]any{"NoiDung": "Rà soát", "TuChiDaoTinh": d.id, "TrangThai": "doing"})
	d.sync()
	testkit.Check(t, d.remind("00001"))
	d.sync()
	d.wantAwaited("after a reminder of its open task", reminded)
	d.office.Edit("tasks", task, map[string]any{"TrangThai": "done", "NgayXong": d.Now().UnixMilli()})
	d.wantAwaited("with the task done")
}

func TestWithdrawnDirectiveIsNotAwaited(t *testing.T) {
	d := newDirected(t)
	testkit.Check(t, bookAt(t, d.province, "Lan").Withdraw(t.Context(), d.atProvince()))
	d.sync()
	d.wantAwaited("after the withdrawal")
}

func TestReminderThatCrossesAnAcknowledgementIsNotShown(t *testing.T) {
	d := newDirected(t)
	d.acknowledge()
	d.Advance(time.Hour)
	testkit.Check(t, d.remind())
	d.sync()
	d.wantShown("after both have synced", false)
	if c := d.atProvince().Copies[0]; c.AcknowledgedBy != "Hoa" || c.Remindable {
		t.Errorf("the province has %+v", c)
	}
}

func TestCommuneWithOpenTasksCanBeRemindedUntilTheyAreDone(t *testing.T) {
	d := newDirected(t)
	d.acknowledge()
	task := d.office.Create("tasks", map[string]any{"NoiDung": "Rà soát", "TuChiDaoTinh": d.id, "TrangThai": "doing"})
	d.sync()
	testkit.Check(t, d.remind("00001"))
	d.sync()
	d.wantShown("with an open task", true)
	d.office.Edit("tasks", task, map[string]any{"TrangThai": "done", "NgayXong": d.Now().UnixMilli()})
	d.wantShown("with the task done", false)
}

func TestRemindRefusesWhatCannotBeReminded(t *testing.T) {
	d := newDirected(t)
	testkit.Refused(t, "a commune without a copy", d.remind("00002", "00009"), node.Invalid)
	testkit.Refused(t, "an office", officeBook(t, d.office).Remind(t.Context(), d.atOffice(), nil), node.Invalid)
	d.acknowledge()
	d.sync()
	testkit.Refused(t, "a commune that owes nothing", d.remind("00001"), node.Invalid)
	testkit.Check(t, bookAt(t, d.province, "Lan").Withdraw(t.Context(), d.atProvince()))
	testkit.Refused(t, "a withdrawn directive", d.remind(), node.Invalid)
	d.wantReminded()
}

// packWithoutReminders returns the commune's pack with the directives' fields of release 1.2.0.
func packWithoutReminders(t *testing.T) *schema.Pack {
	dir := t.TempDir()
	testkit.Check(t, os.CopyFS(dir, os.DirFS("../../packs/commune")))
	file := filepath.Join(dir, "44-directives.yaml")
	lines := strings.Split(strings.ReplaceAll(string(testkit.Must(os.ReadFile(file))), ", Nhac]", "]"), "\n")
	lines = slices.DeleteFunc(lines, func(line string) bool { return strings.Contains(line, "name: Nhac") })
	testkit.Check(t, os.WriteFile(file, []byte(strings.Join(lines, "\n")), 0o600))
	return testkit.Must(schema.Load(os.DirFS(dir)))
}

func TestOfficeWithTheReleasedPackKeepsARemindedDirectiveAndShowsTheReminderAfterItsUpdate(t *testing.T) {
	d := newDirected(t)
	d.office.RestartWith(packWithoutReminders(t))
	testkit.Check(t, d.remind())
	d.sync()
	if got := d.atOffice(); got.Text != draftFor(nil).Text || got.Reminded {
		t.Errorf("the older office has %q, and a reminder: %v", got.Text, got.Reminded)
	}
	d.acknowledge()
	d.sync()
	sent := d.atProvince().Copies[0]
	if sent.AcknowledgedBy != "Hoa" || sent.RemindedMS == 0 {
		t.Errorf("the province has %+v", sent)
	}
	d.office.RestartWith(testkit.Pack(t))
	if got := d.atOffice().Copies[0].RemindedMS; got != sent.RemindedMS {
		t.Errorf("after the update the reminder is of %d, want %d", got, sent.RemindedMS)
	}
}
