package dedupe

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) offered(id string) findings.Choice {
	m.t.Helper()
	for _, choice := range m.open()[0].Choices {
		if choice.ID == id {
			return choice
		}
	}
	m.t.Fatalf("the choice %s isn't offered", id)
	return findings.Choice{}
}

func TestWorkOnOneCopyIsShownAndNotDropped(t *testing.T) {
	a, b, sync := office(t)
	entered, due := with(paper, values{"TrangThai": "new"}), testkit.Start.UnixMilli()
	x, y := a.Create("documents", entered), b.Create("documents", entered)
	b.Edit("documents", y, values{"Han": due, "TrangThai": "assigned", "NguoiLam": "minh", "YKien": "Làm ngay"})
	sync(1)
	shown := a.offered(y.String()).Values
	testkit.Equal(t, "shown", []any{shown["NguoiLam"], shown["YKien"], shown["Han"] != nil, shown["TrichYeu"]},
		[]any{"minh", "Làm ngay", true, nil})
	testkit.Equal(t, "the other's status", a.offered(x.String()).Values["TrangThai"], "new")
	testkit.Equal(t, "dropping the work", a.choose(x.String()), errWorkedOn)
	a.Edit("documents", x, values{"TrangThai": "assigned", "NguoiLam": "pao"})
	a.keep(x)
	sync(0)
	testkit.Equal(t, "the deadline that it lacked", b.value("documents", x, "Han"), due)
	testkit.Equal(t, "its own assignee", b.value("documents", x, "NguoiLam"), "pao")
}

func TestPortalCodeOfTwoPersonsIsClearedOnOne(t *testing.T) {
	const code = "H01.23-261223-0001"
	first := with(dossier, values{"MaTrenCong": code})
	for _, other := range []values{
		{"ChuHoSo": "Lý Văn Sình", "MaDoiTuong": nil},
		{"ChuHoSo": dossier["ChuHoSo"], "MaDoiTuong": "004190000002"},
	} {
		a, b, sync := office(t)
		x, y := a.Create("dossiers", first), b.Create("dossiers", with(first, other))
		sync(1)
		for _, id := range []crdt.RecordID{x, y} {
			testkit.Refused(t, "deleting a citizen's dossier", a.choose(id.String()), node.Invalid)
		}
		choice := a.offered("clear:" + y.String())
		testkit.Equal(t, choice.Text.VI, strings.Contains(choice.Text.VI, other["ChuHoSo"].(string)), true)
		testkit.Check(t, a.choose(choice.ID))
		sync(0)
		codes := []any{b.value("dossiers", x, "MaTrenCong"), b.value("dossiers", y, "MaTrenCong")}
		testkit.Equal(t, "codes", codes, []any{code, nil})
	}
}

func TestDeletingADossierSaysThatANewSlipIsNeeded(t *testing.T) {
	for collection, record := range map[string]values{"dossiers": dossier, "documents": paper} {
		a, b, sync := office(t)
		x := a.Create(collection, record)
		b.Create(collection, record)
		sync(1)
		text := a.offered(x.String()).Text.EN
		testkit.Equal(t, text, strings.Contains(text, "new slip"), collection == "dossiers")
	}
}

func TestCopyPaidTwiceGoesOnceItsPaymentIsTakenBack(t *testing.T) {
	a, b, sync := office(t)
	paid := with(dossier, values{"NgayThuPhi": testkit.Start.UnixMilli()})
	x, y := a.Create("dossiers", paid), b.Create("dossiers", paid)
	sync(1)
	testkit.Equal(t, "the refusal", a.choose(x.String()), errBothPaid)
	a.Edit("dossiers", y, values{"NgayThuPhi": nil})
	a.keep(x)
	sync(0)
}
