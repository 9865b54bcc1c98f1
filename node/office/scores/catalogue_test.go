package scores

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

var realCatalogue = flag.String("catalogue", "", "the workbook of a commune that has 371 products, to import")

func TestCollectionsAgreeWithThePack(t *testing.T) {
	p := testkit.Pack(t)
	testkit.Check(t, errors.Join(ownCatalogues.Check(p), provinceCatalogues.Check(p), storedSteps.Check(p),
		storedRules.Check(p), storedProducts.Check(p), storedChoices.Check(p), storedParts.Check(p),
		departments.Check(p), tasks.Check(p)))
	var ids []string
	for _, c := range registersOf(p) {
		ids = append(ids, c.ID)
	}
	testkit.Equal(t, "the registers", ids,
		"[dossiers copies signatures transactions petitions tasks letters documents outgoing]")
}

func proposals(questions []ScoreChoice) (text string) {
	for _, q := range questions {
		text += fmt.Sprintf("%s=%s ", q.Key, q.Proposed)
	}
	return strings.TrimSpace(text)
}

func TestImportProposesTiesAndAppliesNoneUntilTheyAreConfirmed(t *testing.T) {
	m := newOffice(t)
	m.goTo(20)
	for _, procedure := range []string{"1.001193", "1.004222"} {
		m.node.Create("dossiers", values{
			"MaTTHC": procedure, "ChuHoSo": "Thử", "GiaoCho": "lan", "NgayKetThucXuLy": day(3), "TrangThaiHoSo": "9",
		})
	}
	setup := m.importCatalogue("2026-06-01", workbook)
	testkit.Equal(t, "a product", setup.Catalogue.Products[6], "{VP.39 Chứng thực bản sao từ bản chính 1.6}")
	testkit.Equal(t, "ties", proposals(setup.Ties), "dossiers=none dossiers:reception=HCC.04 dossiers/1.001193=VP.34 "+
		"dossiers/1.004222=none copies=VP.39 signatures=none transactions=none petitions=DC.22 tasks=none "+
		"letters=DC.22 documents=DC.15 documents:reception=none outgoing=DC.01 outgoing:issue=none")
	testkit.Equal(t, "officers", proposals(setup.Officers),
		"officer:chair=none officer:head=head officer:lan=officer officer:son=officer officer:hoa=officer")
	if sheet := m.sheet("lan"); sheet.Score != nil || len(sheet.May) > 0 || sheet.Lines[0].Weight != 0 {
		t.Errorf("a proposal counts before it is confirmed: %+v", sheet)
	}
	m.acceptProposals()
	testkit.Equal(t, "the assigned weight", m.sheet("lan").Score.Assigned, 7)
	m.choose(map[string]string{"dossiers": "DC.01"})
	testkit.Equal(t, "with a product for other procedures", m.sheet("lan").Score.Assigned, 8)

	for _, bad := range []map[string]string{{"copies": "XX"}, {"officer:lan": "DC.01"}, {"officer:x": asOfficer}} {
		bad["dossiers"] = notScored
		_, err := m.Choose(t.Context(), m.as("chair"), ScoreChoices{Choices: bad})
		testkit.Refused(t, fmt.Sprint(bad), err, node.Invalid)
	}
	testkit.Equal(t, "after the refusals", m.sheet("lan").Score.Assigned, 8)
}

func TestImportRefusesABadWorkbookAndKeepsTheCatalogue(t *testing.T) {
	m := newScoringOffice(t)
	rows := func(text string) []byte { return testbook.OfRows("Mã CV|Nhiệm vụ|Hệ số\nA|Việc|1\n" + text) }
	for want, file := range map[string]ScoreCatalogueFile{
		"row 3: another row":   {"2026-06-01", "QĐ", rows("A|Khác|2")},
		"row 3: the factor":    {"2026-06-01", "QĐ", rows("B|Khác|#REF!")},
		"from 0.01":            {"2026-06-01", "QĐ", rows("B|Khác|-1")},
		"row 3: it needs":      {"2026-06-01", "QĐ", rows("|Khác|2")},
		"no product was found": {"2026-06-01", "QĐ", testbook.OfRows("Họ tên|Ngày sinh\nA|B")},
		"the file is empty":    {"2026-06-01", "QĐ", nil},
		"the decision":         {"2026-06-01", " ", workbook},
		"From":                 {"1/6", "QĐ", workbook},
	} {
		_, err := m.Import(t.Context(), m.as("chair"), file)
		if node.CodeOf(err) != node.Invalid || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	testkit.Equal(t, "products", len(testkit.Must(catalogueOn(m.node, lastDay)).Products), 7)
}

func TestStagesOfOneJobAreToldApartAndSubheadingsSkipped(t *testing.T) {
	products := previewOf(testbook.OfRows(`Mã CV|Nhiệm vụ|Công việc chi tiết|Hệ số quy đổi
1|2|3|4
(1)|(2)|(3)|(4)
|I. HỘI NGHỊ
HN.1|Tổ chức hội nghị|Soạn giấy mời|1,6
HN.2|Tổ chức hội nghị|Thanh toán|9
|Tổng cộng||10,6`)).Products
	testkit.Equal(t, "products", products,
		"[{HN.1 Tổ chức hội nghị: Soạn giấy mời 1.6} {HN.2 Tổ chức hội nghị: Thanh toán 9}]")
}

func TestAMonthIsWeighedByTheCatalogueOfItsTime(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(40)
	m.task("lan", "DC.05", 1, 5, 4)
	m.task("lan", "DC.05", 32, 36, 35)
	setup := m.importCatalogue("2027-01-01", testbook.OfRows("Mã|Tên|Hệ số\nDC.05|Báo cáo|20"))
	testkit.Equal(t, "December", m.sheet("lan").Score.Assigned, 12)
	testkit.Equal(t, "January", m.sheetIn("2027-01", "lan").Score.Assigned, 20)
	testkit.Equal(t, "a tie to a dropped product", setup.Ties[2], "{copies {Chứng thực Certified copies}  none}")
	var offered []string
	for _, item := range testkit.Must(workflow.Items(m.node, m.Pack(), "2027-01-05")) {
		if item.List == "SanPhamCongViec" && !item.Item.Ended {
			offered = append(offered, item.Item.Label.VI)
		}
	}
	testkit.Equal(t, "what a task is offered", offered, "[DC.05 Báo cáo]")
}

func TestTiesToANewCatalogueLeaveEarlierMonthsAlone(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(40)
	m.choose(map[string]string{"tasks": "DC.05"})
	m.task("lan", "", 1, 5, 4)
	m.task("lan", "", 32, 36, 35)
	m.importCatalogue("2027-01-01", testbook.OfRows("Mã|Tên|Hệ số\nBC|Báo cáo|20"))
	m.choose(map[string]string{"tasks": "BC"})
	testkit.Equal(t, "December", m.sheet("lan").Score.Assigned, 12)
	testkit.Equal(t, "January", m.sheetIn("2027-01", "lan").Score.Assigned, 20)
}

func TestAStruckRowIsRefusedAndAMergedOneIsReadOnce(t *testing.T) {
	at := &columns{code: 0, name: 1, factor: 2}
	struck := sheet.Row{Cells: []sheet.Cell{{Text: "A"}, {Text: "Việc", Struck: sheet.WhollyStruck}, {Text: "2"}}}
	_, _, problem := at.product(listrows.Row{Row: struck}, nil)
	testkit.Equal(t, "refused as struck", strings.Contains(problem, "struck"), true)
	merged := sheet.Row{Cells: []sheet.Cell{{Text: "A", Repeated: true}, {Text: "Việc"}, {Text: "2", Repeated: true}}}
	testkit.Equal(t, "the merged row is no product", at.isNoProduct(listrows.Row{Row: merged}, nil), true)
}

func TestAProvinceSendsACatalogueAndCountsSheetsWithoutNames(t *testing.T) {
	m := newOffice(t)
	server := m.world.Province(testkit.Commune, "01291")
	p := &Province{
		Env: part.Env{Unfiltered: server.Engine, Pack: m.Pack}, SaveIn: server.SaveIn,
		Communes: []places.Commune{{Code: testkit.Commune}, {Code: "01291"}},
	}
	send := func() error {
		_, err := p.Send(t.Context(), m.as("chair"), ScoreCatalogueFile{"2026-07-01", "QĐ của tỉnh", workbook})
		return err
	}
	server.FailAfter(1)
	testkit.Equal(t, "an interrupted attempt", send(), testkit.ErrInterrupted)
	testkit.Check(t, send())
	testkit.Equal(t, "copies", len(server.All(provinceCatalogues.Name())), 2)
	m.world.Sync(server, m.node)
	m.acceptProposals()
	m.goTo(20)
	m.task("lan", "DC.05", 1, 5, 4)
	testkit.Equal(t, "the sheet's catalogue", m.sheet("lan").Catalogue, "QĐ của tỉnh")

	m.settle(december, "lan")
	m.settle(december, "hoa")
	m.take("chair", "hoa", ScoreRequest{Kind: reopen, Reason: "Xem lại"})
	m.take("son", "son", m.submission(december, "son"))
	testkit.Check(t, m.try("lan", "2026", "lan", ScoreRequest{Kind: submit, Assessment: &ScoreAssessment{Grade: "good"}}))
	testkit.Check(t, m.try("head", "2026", "lan", m.confirmation("2026", "lan")))
	m.world.Sync(server, m.node)
	for period, want := range map[string]string{december: "1 1 map[]", "2026": "0 1 map[good:1]"} {
		counts := testkit.Must(p.Counts(t.Context(), m.as("chair"), &PeriodPath{period})).Communes
		testkit.Equal(t, period, fmt.Sprint(counts[0].Submitted, counts[0].Confirmed, counts[0].Grades), want)
	}
	m.importCatalogue("2026-07-01", workbook)
	testkit.Equal(t, "the office's own of the same day", m.sheet("son").Catalogue, "QĐ 2026-07-01")
	testkit.Equal(t, "a confirmed sheet's", m.sheet("lan").Catalogue, "QĐ của tỉnh")
}

func TestACatalogueOfRealSizeIsImportedWhole(t *testing.T) {
	var rows strings.Builder
	for i := range 371 {
		fmt.Fprintf(&rows, "\nVP.%d|Tham mưu việc thứ %d thuộc thẩm quyền của xã|%d", i, i, 1+i%32)
	}
	content := testbook.OfRows("Mã CV|Nhiệm vụ|Hệ số" + rows.String())
	if *realCatalogue != "" {
		content = testkit.Must(os.ReadFile(*realCatalogue))
	}
	m := newOffice(t)
	m.node.Create("dossiers", values{"MaTTHC": "1.001193", "ChuHoSo": "Thử"})
	setup, sum := m.importCatalogue("2026-06-01", content), 0.0
	for _, p := range setup.Catalogue.Products {
		sum += p.Factor
	}
	testkit.Equal(t, "products", len(setup.Catalogue.Products), 371)
	testkit.Equal(t, "products that tasks are offered", len(m.node.All(storedProducts.Name())), 371)
	t.Logf("the factors add up to %.1f, and the proposals are %s", sum, proposals(setup.Ties))
}
