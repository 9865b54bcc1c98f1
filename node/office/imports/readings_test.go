package imports_test

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
)

const copiesHead = "Người yêu cầu;Giấy tờ;Số bản;"

func TestEqualRowsAreKeptOnceOnMachinesApart(t *testing.T) {
	t.Parallel()
	world, none := testkit.NewWorld(t), imports.Choices{}
	box, laptop := office{t, world.Box("00001")}, office{t, world.Laptop("00001")}
	const head, a, b = copiesHead + "Phí\n", "Lê Thử;Học bạ;1;4000\n", "Vũ Thử;Học bạ;2;8000\n"
	testkit.Equal(t, "the box", box.take("copies", head+a+b+a, none), "3 0 0 0")
	testkit.Equal(t, "a sorted and longer list", laptop.take("copies", head+b+a+a+a, none), "4 0 0 0")
	world.Sync(box.Node, laptop.Node)
	for _, o := range []office{box, laptop} {
		testkit.Equal(t, "again", o.take("copies", head+a+b+a, none), "0 0 3 0")
		testkit.Equal(t, "fees", o.all("copies", "Phi"), "[4000 4000 4000 8000]")
	}
}

func TestEqualRowsAreOneIfTheyShareANumberOrTheirCells(t *testing.T) {
	o, none := newOffice(t), imports.Choices{}
	testkit.Equal(t, "one number", o.take("documents", "Số đến;Trích yếu\n1/2026;a\n1/2026;a\n", none), "1 0 0 0")
	const tall = `<tr><td rowspan="2">Họp thôn</td><td rowspan="2">15/12/2026</td></tr><tr></tr>`
	const file = "<html><table><tr><td>Nội dung</td><td>Ngày giao</td></tr>" + tall + tall + "</table></html>"
	testkit.Equal(t, "two entries of two rows each", o.take("tasks", file, none), "2 0 0 0")
}

func TestAMisreadAmountIsOfferedAsACorrection(t *testing.T) {
	o, fee := newOffice(t), imports.Choices{Columns: map[string]string{"D": "Phi"}}
	// This is what release f83b1fc stored for the file below, where it took "ngân" for thousands.
	o.take("copies", copiesHead+"Phí\n"+strings.Repeat("Lê Thử;Học bạ;1;450000000000\n", 2), fee)
	file := copiesHead + "Đã giải ngân\n" + strings.Repeat("Lê Thử;Học bạ;1;450.000.000\n", 3)

	job, _ := o.job("copies", file, fee)
	var found []string
	job.Found = func(e imports.RowError) error {
		if e.Row > 0 {
			found = append(found, strings.TrimSpace(e.Kind+" "+e.Stored.Reveal()+" "+e.Value.Reveal()))
		}
		return nil
	}
	sink := imports.EngineSink{Engine: o.Node, Officer: "lan", Collection: "copies", Cautious: true}
	testkit.Must(job.Run(t.Context(), sink))
	testkit.Equal(t, "the offer", found, "[corrects 450000000000 450000000 corrects 450000000000 450000000 equal-row]")
	testkit.Equal(t, "until it is accepted", o.all("copies", "Phi"), "[450000000 450000000000 450000000000]")
	sink.Overwrite = true
	testkit.Must(job.Run(t.Context(), sink))
	testkit.Equal(t, "afterwards", o.all("copies", "Phi"), "[450000000 450000000 450000000]")
	sink.Overwrite = false
	testkit.Equal(t, "unchanged the next time", testkit.Must(job.Run(t.Context(), sink)).Unchanged, 3)
}

func TestOnlyADoubtfulNumberCorrectsAnother(t *testing.T) {
	o, none := newOffice(t), imports.Choices{}
	const millions = copiesHead + "Phí (triệu đồng)\nLê Thử;Học bạ;1;2.125\n"
	o.take("copies", millions, none)
	testkit.Equal(t, "a further row shows the notation", o.take("copies", millions+"Vũ Thử;Học bạ;1;1.5\n", none),
		"1 1 0 0")
	testkit.Equal(t, "a clear number", o.take("copies", copiesHead+"Phí\nVũ Thử;Học bạ;1;1500\n", none), "1 0 0 0")
	testkit.Equal(t, "fees", o.all("copies", "Phi"), "[1500 1500000 2125000]")
}

func TestAnAmountThatWasLeftUnconvertedIsCorrected(t *testing.T) {
	o, fee := newOffice(t), imports.Choices{Columns: map[string]string{"D": "Phi"}}
	for head, row := range map[string]string{
		copiesHead + "Phí (nghìn đồng)\n":                     "Lê Thử;Học bạ;1;+20\n",
		"ĐVT: nghìn đồng;;;\n" + copiesHead + "Xã Đồng Tâm\n": "Vũ Thử;Học bạ;1;20\n",
	} {
		o.take("copies", copiesHead+"Phí\n"+row, fee)
		testkit.Equal(t, head, o.take("copies", head+row, fee), "0 1 0 0")
	}
	testkit.Equal(t, "fees", o.all("copies", "Phi"), "[20000 20000]")
}
