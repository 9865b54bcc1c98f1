package dedupe

import (
	"context"
	"maps"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

var paper = values{"SoVanBan": "05/QĐ-UBND", "NgayVanBan": "2026-10-02", "CoQuan": "UBND tỉnh", "TrichYeu": "Rét"}

func with(base, changed values) values {
	all := maps.Clone(base)
	maps.Copy(all, changed)
	return all
}

type machine struct {
	*testkit.Node
	t        *testing.T
	service  *Service
	withheld schema.Right
}

func newMachine(t *testing.T, n *testkit.Node) *machine {
	pack := testkit.Pack(t)
	return &machine{Node: n, t: t, service: &Service{
		Env: part.Env{Unfiltered: n.Engine, Pack: func() *schema.Pack { return pack }},
	}}
}

// office returns two machines, and a function that syncs them and expects the same number of equal findings on both.
func office(t *testing.T) (a, b *machine, sync func(questions int)) {
	w := testkit.NewWorld(t)
	a, b = newMachine(t, w.Box("03646")), newMachine(t, w.Laptop("03646"))
	return a, b, func(questions int) {
		t.Helper()
		w.Sync(a.Node, b.Node)
		same := slices.EqualFunc(a.open(), b.open(), func(x, y findings.Finding) bool { return x.ID() == y.ID() })
		if len(a.open()) != questions || !same {
			t.Fatalf("want %d findings on both machines, got %v and %v", questions, a.open(), b.open())
		}
	}
}

func (m *machine) open() []findings.Finding { return testkit.Must(m.service.Findings(m.t.Context())) }

func (m *machine) choose(choice string) error {
	caller := route.Caller{Officer: auth.Officer{Name: "Hoa"}, Records: visibletest.All(m.Engine)}
	caller.Need = func(_ context.Context, right schema.Right) error {
		if right == m.withheld {
			return node.Errorf(node.Forbidden, "Không được.", "withheld")
		}
		return nil
	}
	return findings.Settle(m.t.Context(), caller, m.open(), m.open()[0].ID(), choice)
}

func (m *machine) keep(id crdt.RecordID) {
	m.t.Helper()
	testkit.Check(m.t, m.choose(id.String()))
}

func (m *machine) value(collection string, id crdt.RecordID, field string) any {
	return testkit.Must(m.Get(m.t.Context(), collection, id)).Values[field]
}

func file(hash byte) []string {
	return []string{schema.File{Hash: [32]byte{hash}, Size: 9, Type: "application/pdf", Name: "a.pdf"}.Item()}
}

func TestPaperRegisteredOnTwoMachinesKeepsFilesAndTasks(t *testing.T) {
	a, b, sync := office(t)
	x := a.Create("documents", with(paper, values{"TepDinhKem": file(1)}))
	y := b.Create("documents", with(paper, values{
		"SoVanBan": "Số 5/qd – ubnd", "CoQuan": "Ủy ban nhân dân tỉnh Cao Bằng", "TrichYeu": "Chống rét",
		"TepDinhKem": file(2),
	}))
	task := b.Create("tasks", values{"NoiDung": "Che chuồng", "TuVanBan": y.String()})
	sync(1)
	a.keep(x)
	sync(0)
	testkit.Equal(t, "documents", len(b.All("documents")), 1)
	testkit.Equal(t, "files", b.value("documents", x, "TepDinhKem"), append(file(1), file(2)...))
	testkit.Equal(t, "the task's document", b.value("tasks", task, "TuVanBan"), x.String())
}

func TestAMergeWithTooManyFilesMovesNoLink(t *testing.T) {
	a, b, sync := office(t)
	var ours, theirs []string
	for i := range 129 {
		ours = append(ours, schema.File{Hash: [32]byte{1, byte(i)}, Size: 9, Type: "image/png", Name: "a"}.Item())
		theirs = append(theirs, schema.File{Hash: [32]byte{2, byte(i)}, Size: 9, Type: "image/png", Name: "b"}.Item())
	}
	x, y := a.Create("documents", paper), b.Create("documents", with(paper, values{"TrichYeu": "Chống rét"}))
	for n := 43; n <= len(ours); n += 43 {
		a.Edit("documents", x, values{"TepDinhKem": ours[:n]})
		b.Edit("documents", y, values{"TepDinhKem": theirs[:n]})
	}
	task := b.Create("tasks", values{"NoiDung": "Che chuồng", "TuVanBan": y.String()})
	sync(1)
	testkit.Refused(t, "the merge", a.choose(x.String()), node.TooLarge)
	if a.value("tasks", task, "TuVanBan") != y.String() {
		t.Error("the task has moved to the other document")
	}
}

func TestHamletAddedOnTwoMachinesKeepsItsRecords(t *testing.T) {
	a, b, sync := office(t)
	x := a.Create("hamlets", values{"Ten": "Nà Pò", "SoHo": int64(40)})
	b.Create("hamlets", values{"Ten": "nà pò", "SoHo": int64(41), "TruongThon": "Lý Văn Sình"})
	for range crdt.MaxRecords + 1 {
		b.Create("tasks", values{"NoiDung": "Sửa cầu", "Thon": "nà pò"})
	}
	review := b.Create("poverty_reviews", values{"Nam": int64(2026), "PhanLoai": "poor", "Thon": "nà pò"})
	sync(1)
	testkit.Refused(t, "keeping namesakes", a.choose(naturalkey.Different), node.Invalid)
	a.keep(x)
	sync(0)
	testkit.Equal(t, "hamlets", len(b.All("hamlets")), 1)
	testkit.Equal(t, "its own value", b.value("hamlets", x, "SoHo"), int64(40))
	testkit.Equal(t, "the value that it lacked", b.value("hamlets", x, "TruongThon"), "Lý Văn Sình")
	testkit.Equal(t, "a field without an index", b.value("poverty_reviews", review, "Thon"), "Nà Pò")
	for _, task := range b.All("tasks") {
		testkit.Equal(t, "a task's hamlet", task.Values["Thon"], "Nà Pò")
	}
}

func TestDirectiveTaskMadeOnTwoMachinesIsAskedAbout(t *testing.T) {
	a, b, sync := office(t)
	task := values{"NoiDung": "Giảm hồ sơ quá hạn", "TuChiDaoTinh": crdt.RecordID{1}.String()}
	a.Create("tasks", task)
	b.Create("tasks", task)
	b.Create("tasks", with(task, values{"NoiDung": "Lập danh sách"}))
	sync(1)
	testkit.Check(t, b.choose(naturalkey.Different))
	sync(0)
	testkit.Equal(t, "tasks", len(a.All("tasks")), 3)
}

var dossier = values{"ChuHoSo": "Hà Thị Thủy", "MaTTHC": "1.001193", "MaDoiTuong": "004190000001"}

func TestWhichRecordsAreTakenForTheSame(t *testing.T) {
	const code = "H01.23-261223-0001"
	letter := values{"NguoiGui": "Hà Thị Thủy", "NoiDung": "Đường hỏng"}
	review := values{"Ho": crdt.RecordID{1}.String(), "Nam": int64(2026), "PhanLoai": "poor"}
	day := values{"Ngay": "2026-11-24", "LamViec": false, "Ten": "Lễ"}
	for _, test := range []struct {
		name, collection string
		first, changed   values
		questions        int
	}{
		{"another issuer", "documents", paper, values{"CoQuan": "UBND xã Nậm Mây"}, 0},
		{"another date", "documents", paper, values{"NgayVanBan": "2025-10-02"}, 0},
		{"no date", "documents", paper, values{"NgayVanBan": nil}, 1},
		{"no numbers", "documents", values{"TrichYeu": "Rét"}, nil, 0},
		{"a department", "departments", values{"Ten": "Văn phòng"}, nil, 1},
		{"other accents", "hamlets", values{"Ten": "Nà Pò"}, values{"Ten": "Nà Pó"}, 0},
		{"an original name", "hamlets", values{"Ten": "Nà Pò"}, values{"Ten": "Bản Mới", "Ma": "Nà Pò"}, 1},
		{"the same request", "dossiers", dossier, nil, 1},
		{"another procedure", "dossiers", dossier, values{"MaTTHC": "1.000894"}, 0},
		{"a portal code", "dossiers", with(dossier, values{"MaTrenCong": code}), values{"MaDoiTuong": nil}, 1},
		{"a portal code as a number", "dossiers", with(dossier, values{"MaTrenCong": code}),
			values{"MaDoiTuong": nil, "MaTrenCong": nil, "MaHoSo": code}, 1},
		{"equal numbers", "dossiers", with(dossier, values{"MaHoSo": code}), values{"MaDoiTuong": nil}, 0},
		{"a sender", "petitions", letter, nil, 1},
		{"another sender", "petitions", letter, values{"NguoiGui": "Hà Thị Thúy"}, 0},
		{"a source's number", "petitions", with(letter, values{"MaNguon": "PA-7"}), values{"NguoiGui": nil}, 1},
		{"a household's year", "poverty_reviews", review, values{"PhanLoai": "near_poor"}, 1},
		{"another year", "poverty_reviews", review, values{"Nam": int64(2025)}, 0},
		{"differing settings", "office_days", day, values{"LamViec": true}, 1},
		{"equal settings", "office_days", day, nil, 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			a, b, sync := office(t)
			kept := a.Create(test.collection, test.first)
			b.Create(test.collection, with(test.first, test.changed))
			if sync(test.questions); test.questions > 0 {
				b.keep(kept)
				sync(0)
			}
		})
	}
}

func TestCopiesMadeKnowinglyAreNotAskedAbout(t *testing.T) {
	a, b, sync := office(t)
	a.Create("documents", paper)
	a.Create("documents", paper)
	sync(0)
	b.Create("documents", paper)
	b.Edit("documents", b.Create("documents", values{"TrichYeu": "Rét"}), paper)
	sync(0)
}

func TestCorrectingOneCopyEndsTheQuestion(t *testing.T) {
	a, b, sync := office(t)
	x := a.Create("documents", paper)
	b.Create("documents", paper)
	sync(1)
	a.Edit("documents", x, values{"SoVanBan": "06/QĐ-UBND"})
	sync(0)
}

func TestDeletingEachOthersCopyAsksAgain(t *testing.T) {
	a, b, sync := office(t)
	x, y := a.Create("documents", paper), b.Create("documents", with(paper, values{"TepDinhKem": file(2)}))
	task := a.Create("tasks", values{"NoiDung": "Che chuồng", "TuVanBan": x.String()})
	sync(1)
	for _, left := range []int{0, 2, 0} {
		a.keep(x)
		b.keep(y)
		sync(1)
		testkit.Equal(t, "documents", len(a.All("documents")), left)
	}
	b.keep(x)
	sync(0)
	testkit.Equal(t, "documents", len(a.All("documents")), 1)
	testkit.Equal(t, "files", a.value("documents", x, "TepDinhKem"), file(2))
	testkit.Equal(t, "the task's document", a.value("tasks", task, "TuVanBan"), x.String())
	testkit.Equal(t, "other inbox items", testkit.Must(a.Waiting(9)), engine.Waiting{})
}

func TestTheSameChoiceOnBothMachinesSettlesIt(t *testing.T) {
	a, b, sync := office(t)
	x := a.Create("hamlets", values{"Ten": "Nà Pò"})
	b.Create("hamlets", values{"Ten": "Nà Pò", "SoHo": int64(41)})
	sync(1)
	a.keep(x)
	b.keep(x)
	sync(0)
	testkit.Equal(t, "other inbox items", testkit.Must(a.Waiting(9)), engine.Waiting{})
	a.Write(engine.Change{Collection: "hamlets", Record: &x, Delete: true})
	sync(0)
}

func TestKeepingOneAgainstKeepingBothAsksAgain(t *testing.T) {
	a, b, sync := office(t)
	x := a.Create("documents", paper)
	b.Create("documents", paper)
	sync(1)
	a.keep(x)
	testkit.Check(t, b.choose(naturalkey.Different))
	sync(1)
	testkit.Check(t, a.choose(naturalkey.Different))
	sync(0)
	testkit.Equal(t, "documents", len(b.All("documents")), 2)
}

func TestTaskOfADeletedCopyAsksAgain(t *testing.T) {
	a, b, sync := office(t)
	x, y := a.Create("documents", paper), b.Create("documents", paper)
	sync(1)
	a.keep(x)
	task := b.Create("tasks", values{"NoiDung": "Che chuồng", "TuVanBan": y.String()})
	sync(1)
	a.keep(x)
	sync(0)
	testkit.Equal(t, "the task's document", b.value("tasks", task, "TuVanBan"), x.String())
}

func TestThreeCopiesDeletedInACircleAskAgain(t *testing.T) {
	w := testkit.NewWorld(t)
	var all [3]*machine
	var ids [3]crdt.RecordID
	for i := range all {
		all[i] = newMachine(t, w.Laptop("03646"))
		ids[i] = all[i].Create("documents", paper)
	}
	for i, m := range all {
		next := all[(i+1)%3]
		segment := testkit.Must(next.Segment(next.Log(), 0, 1))
		testkit.Check(t, m.Ingest(t.Context(), []*wire.Segment{segment}))
	}
	for i, m := range all {
		m.keep(ids[i])
	}
	w.Sync(all[0].Node, all[1].Node)
	w.Sync(all[0].Node, all[2].Node)
	testkit.Equal(t, "documents", len(all[0].All("documents")), 0)
	all[0].keep(all[0].open()[0].Records[0].ID)
	testkit.Equal(t, "documents and findings", []int{len(all[0].All("documents")), len(all[0].open())}, []int{1, 0})
}

func TestCopyThatMustStayIsNotDeleted(t *testing.T) {
	dossiers, _ := testkit.Pack(t).Collection("dossiers")
	task := values{"NoiDung": "Xác minh", "TuChiDao": crdt.RecordID{1}.String()}
	for _, test := range []struct {
		collection     string
		first, changed values
		want           error
	}{
		{"dossiers", dossier, values{dossiers.Fee.Paid: testkit.Start.UnixMilli()}, errPaid},
		{"tasks", task, values{"HanChe": true}, errRestricted},
		{"documents", paper, nil, errSignedReferrer},
	} {
		a, b, sync := office(t)
		x, y := a.Create(test.collection, test.first), b.Create(test.collection, with(test.first, test.changed))
		b.Create("outgoing", values{
			"Loai": "CV", "TrichYeu": "Trả lời", "TrangThai": "signed", "NguoiKy": "lan", "TuVanBan": y.String(),
		})
		sync(1)
		testkit.Equal(t, test.collection, a.choose(x.String()), test.want)
		b.withheld = schema.Delete
		testkit.Refused(t, "without the right to delete", b.choose(y.String()), node.Forbidden)
		a.keep(y)
		sync(0)
	}
}

func TestCopiesFromBeforeTheRuleAreFound(t *testing.T) {
	w := testkit.NewWorld(t)
	w.Pack = testkit.Must(packs.Commune(fstest.MapFS{})) // With an overlay, it is not the shared one.
	documents, _ := w.Pack.Collection("documents")
	documents.Same = nil
	a, b := w.Box("03646"), w.Laptop("03646")
	a.Create("documents", paper)
	b.Create("documents", paper)
	w.Sync(a, b)
	testkit.Equal(t, "pairs before", len(testkit.Must(a.SharedKeys(documents))), 0)
	a.RestartWith(testkit.Pack(t))
	testkit.Check(t, a.AwaitIndex(t.Context()))
	testkit.Equal(t, "findings", len(newMachine(t, a).open()), 1)
}

func TestProvinceComparesOnlyWithinACommune(t *testing.T) {
	w := testkit.NewWorld(t)
	province := newMachine(t, w.Province("03646", "03647"))
	province.service.CountsOnly = true
	for i, n := range []*testkit.Node{w.Box("03646"), w.Box("03647"), w.Laptop("03647")} {
		n.Create("documents", paper)
		w.Push(n, province.Node)
		testkit.Equal(t, "findings", len(province.open()), i/2)
	}
	testkit.Equal(t, "choices", len(province.open()[0].Choices), 0)
}

func TestCopyThatWasPaidWhileItWasDeletedIsNotDeletedAgain(t *testing.T) {
	dossiers, _ := testkit.Pack(t).Collection("dossiers")
	a, b, sync := office(t)
	x, y := a.Create("dossiers", dossier), b.Create("dossiers", dossier)
	sync(1)
	a.keep(x)
	testkit.Check(t, b.choose(naturalkey.Different))
	b.Edit("dossiers", y, values{dossiers.Fee.Paid: testkit.Start.UnixMilli()})
	sync(1)
	testkit.Refused(t, "deleting the paid copy", a.choose(x.String()), node.Conflict)
	sync(1)
	testkit.Check(t, a.choose(naturalkey.Different))
	sync(0)
}

func TestKeptCopyMustKeepOutAllWhomTheOtherDoes(t *testing.T) {
	a, b, sync := office(t)
	letter := values{"NguoiGui": "Hà Thị Thủy", "NoiDung": "Đường hỏng", "HanChe": true}
	x, y := a.Create("petitions", letter), b.Create("petitions", letter)
	sync(1)
	a.Edit("petitions", y, values{"VeCanBo": "minh"})
	b.Edit("petitions", y, values{"VeCanBo": "pao"})
	sync(1)
	a.Edit("petitions", x, values{"VeCanBo": a.value("petitions", y, "VeCanBo")})
	testkit.Refused(t, "dropping the second officer", a.choose(x.String()), node.Conflict)
	sync(1)
	a.keep(y)
}

func TestFiguresDoNotTellWhoHasSentARestrictedPetition(t *testing.T) {
	a, b, sync := office(t)
	letter := values{"NguoiGui": "Hà Thị Thủy", "NoiDung": "Đường hỏng"}
	a.Create("petitions", with(letter, values{"VeCanBo": "minh"}))
	b.Create("petitions", letter)
	sync(1)
	undecided := findings.Undecided(b.Engine, testkit.Pack(t), b.service.Part().Findings)
	testkit.Equal(t, "registers with undecided records", len(testkit.Must(undecided(t.Context()))), 0)
}
