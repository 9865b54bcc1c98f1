package overview_test

import (
	"maps"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/sync/fleet"
)

func TestCoverageCountsCommunesByTheirOwnRhythm(t *testing.T) {
	o := newOffice(t)
	o.Figures().Wait()
	heard := new(o.now.Load() - 72*hourMS)
	contacts := map[string]overview.Contact{
		"weekly":  {State: fleet.Well, LastMS: heard},
		"due":     {State: fleet.Due, LastMS: heard},
		"new":     {State: fleet.New, LastMS: heard},
		"unheard": {State: fleet.New},
		"late":    {State: fleet.Late, LastMS: heard},
		"storm":   {State: fleet.Explained, LastMS: heard},
		"laptop":  {State: fleet.Well, LastMS: heard, MachineMissing: true},
		"waited":  {State: fleet.Well, LastMS: heard, Unheard: true},
		"sending": {State: fleet.Well, LastMS: heard},
	}
	machines := []overview.Machine{{Commune: "sending", HeardMS: heard, Unsent: new(3)}}
	for code, c := range contacts {
		machines = append(machines, overview.Machine{Commune: code, HeardMS: c.LastMS}) // none is connected
	}
	desk, err := overview.Open(o, o.pack, machines)
	o.must(err)
	if c := desk.Reach(figures.Query{}).Coverage; c != nil {
		t.Errorf("an office has the coverage %+v, want none", c)
	}

	desk.Contacts = contacts
	all, reasons := desk.Reach(figures.Query{}).Coverage, map[string]string{}
	for _, gap := range all.Gaps {
		reasons[gap.Code] = gap.Reason
	}
	want := map[string]string{
		"unheard": "never", "late": "late", "storm": "explained", "laptop": "machine", "sending": "unsent",
		"waited": "restored",
	}
	if all.Communes != len(contacts) || !maps.Equal(reasons, want) {
		t.Errorf("of %d communes, the incomplete ones are %v; want %v of %d", all.Communes, reasons, want, len(contacts))
	}
	one := desk.Reach(desk.Within(figures.Query{}, []string{"sending"})).Coverage
	if one.Communes != 1 || len(one.Gaps) != 1 || one.Gaps[0].Unsent != 3 {
		t.Errorf("one commune has the coverage %+v, want its three unsent saves", one)
	}
}

func TestCommuneWithOnlyRevokedMachinesStillCounts(t *testing.T) {
	working := []overview.Machine{{Name: "new box", Commune: "replaced"}}
	revoked := []overview.Machine{
		{Name: "old box", Commune: "replaced"}, {Name: "closed box", Commune: "merged"},
		{Name: "laptop", Commune: "robbed"}, {Name: "stolen box", Commune: "robbed", HeardMS: new(int64(1))},
	}
	var names []string
	for _, m := range overview.AddRevoked(working, revoked, strings.NewReplacer("merged", "replaced").Replace) {
		names = append(names, m.Name)
	}
	if got := strings.Join(names, ", "); got != "new box, stolen box" {
		t.Errorf("the machines are %s", got)
	}
}

func TestFiguresAreNamedByTheirHeadings(t *testing.T) {
	pack := newOffice(t).pack
	for id, want := range map[string]string{
		// This counts extended dossiers too, which an officer's page doesn't call overdue.
		"dossiers.overdue": "Hồ sơ quá hạn (kể cả đã gia hạn) / Dossiers overdue (even if extended)",
		// These count withdrawn dossiers too, which aren't resolved, and no open ones.
		"dossiers.in_time": "Hồ sơ kết thúc trong hạn / Dossiers ended in time",
		"dossiers.on_time": "Hồ sơ đúng hạn (việc đã kết thúc) / Dossiers on time (of those ended)",
		"all.received":     "Công việc đã tiếp nhận / Work received",
		"dossiers.days":    "Hồ sơ: thời gian trung bình / Dossiers: average time",
	} {
		f, _ := pack.Figure(id)
		if label := overview.AboutOf(f).Label; label.VI+" / "+label.EN != want {
			t.Errorf("%s is called %v, want %s", id, label, want)
		}
	}
}

func TestNoTwoFiguresShareAName(t *testing.T) {
	named := map[string]string{}
	for _, f := range newOffice(t).pack.Figures {
		label := overview.AboutOf(f).Label
		for _, name := range []string{"vi " + label.VI, "en " + label.EN} {
			if other, taken := named[name]; taken {
				t.Errorf("%s and %s are both called %q", other, f.ID, name)
			}
			named[name] = f.ID
		}
	}
}
