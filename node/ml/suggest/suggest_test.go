package suggest_test

import (
	"maps"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ml/extract"
	"github.com/vungxa/vungxa/node/ml/lateness"
	"github.com/vungxa/vungxa/node/ml/petition"
	"github.com/vungxa/vungxa/node/ml/suggest"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const rubbish = "Rác thải ở chợ phiên không được thu gom nhiều ngày, bốc mùi hôi thối"

type office struct {
	*testkit.World
	t         *testing.T
	box       *testkit.Node
	pack      *schema.Pack
	petitions *schema.Collection
}

func newOffice(t *testing.T) office {
	t.Parallel()
	o := office{World: testkit.NewWorld(t), t: t, pack: testkit.Pack(t)}
	o.box = o.Box("00001")
	o.petitions, _ = o.pack.Collection(suggest.Petitions)
	return o
}

func (o office) report(sender any, more map[string]any) crdt.RecordID {
	values := map[string]any{"NoiDung": rubbish, "NguoiGui": sender, "NgayTiepNhan": o.Now().UnixMilli()}
	maps.Copy(values, more)
	return o.box.Create(suggest.Petitions, values)
}

func (o office) sort(self crdt.RecordID) suggest.Sorting {
	return testkit.Must(suggest.Sort(o.t.Context(), o.box, o.pack, o.petitions, self,
		map[string]any{"NoiDung": rubbish}, o.Now()))
}

func TestSortFindsEarlierReportsOfTheMatterAndCountsTheirSenders(t *testing.T) {
	o := newOffice(t)
	for _, sender := range []any{"Nông Văn Mẫu", "nong van mau", nil, nil} {
		o.report(sender, nil)
	}
	o.report("Lý Thị Thử", map[string]any{"NoiDung": "Cột điện trước trường học bị nghiêng, dây điện sà xuống đường"})
	sorting := o.sort(o.report("Hoàng Văn Ví Dụ", nil))
	testkit.Equal(t, "the topic", sorting.Topic.Value, "waste")
	testkit.Equal(t, "earlier reports, without the petition itself", len(sorting.Earlier), 4)
	testkit.Equal(t, "people, of whom each anonymous one counts", sorting.People, 3)
}

func TestAResolvedReportIsTheSameMatterForTwoWeeksAndAnOpenOneForEver(t *testing.T) {
	o := newOffice(t)
	o.report("A", nil)
	o.report("B", map[string]any{"TrangThai": "resolved", "NgayGiaiQuyet": o.Now().UnixMilli()})
	o.Advance(14*24*time.Hour - time.Minute)
	testkit.Equal(t, "within two weeks", len(o.sort(crdt.RecordID{}).Earlier), 2)
	o.Advance(time.Minute)
	testkit.Equal(t, "after them", len(o.sort(crdt.RecordID{}).Earlier), 1)
}

func TestCorrectionsNoteTheModelsAnswerOnlyWhileAnOfficerDisagrees(t *testing.T) {
	o := newOffice(t)
	choose := func(topic string, before map[string]any) map[string]any {
		before["NoiDung"] = rubbish
		return testkit.Must(suggest.Corrections(o.box, o.pack, o.petitions, before,
			map[string]any{"LinhVuc": topic}))
	}
	testkit.Equal(t, "agreeing", choose("waste", map[string]any{}), "map[]")
	testkit.Equal(t, "disagreeing", choose("roads", map[string]any{}), "map[GoiYLinhVuc:waste]")
	testkit.Equal(t, "leaving it as it was", choose("roads", map[string]any{"LinhVuc": "roads"}), "map[]")
	testkit.Equal(t, "coming round", choose("waste", map[string]any{"GoiYLinhVuc": "waste"}),
		"map[GoiYLinhVuc:<nil>]")
	o.box.Create("suggestions", map[string]any{"PhanAnh": false})
	testkit.Equal(t, "with suggestions off", choose("roads", map[string]any{}), "map[]")
}

func TestTheModelOfDelaysIsLearnedAgainAfterAnHourOrATwentiethMoreRecords(t *testing.T) {
	o := newOffice(t)
	desk := &reception.Desk{Engine: o.box, Pack: func() *schema.Pack { return o.pack }, Now: o.Now}
	var delays suggest.Delays
	var last *lateness.Model
	learned := func() bool {
		before := last
		last = testkit.Must(delays.Model(t.Context(), o.box, o.pack, desk.Calendar, o.Now()))
		return last != before
	}
	for range 20 {
		o.report("A", nil)
	}
	testkit.Equal(t, "at first", learned(), true)
	o.report("A", nil)
	testkit.Equal(t, "with 21 records", learned(), false)
	o.report("A", nil)
	testkit.Equal(t, "with 22 records", learned(), true)
	o.Advance(time.Hour)
	testkit.Equal(t, "after an hour", learned(), true)
	o.Advance(-2 * time.Hour)
	testkit.Equal(t, "after the clock was put back", learned(), true)
}

func TestPaperReadsAPastedTextAndRefusesWhatIsNoPicture(t *testing.T) {
	paper, _, err := suggest.Paper(t.Context(), "Họ và tên: Nông Văn Mẫu\nNgày sinh: 14/02/1996", nil)
	if born := paper.Fields[extract.Born]; err != nil || born.Value != "1996-02-14" || born.Score == 0 {
		t.Errorf("got %+v, %v; want the day of birth", born, err)
	}
	_, _, err = suggest.Paper(t.Context(), "", []byte("no picture"))
	testkit.Refused(t, "a file that is no picture", err, node.Invalid)
}

func TestEveryTopicOfTheModelIsInThePack(t *testing.T) {
	for _, topic := range petition.Topics {
		_, listed := testkit.Pack(t).CodeLists["LinhVucPhanAnh"].Item(petition.Code(topic))
		testkit.Equal(t, topic, listed, true)
	}
}

func TestAMachineThatLacksATopicKeepsItThroughAnEdit(t *testing.T) {
	o := newOffice(t)
	older, topics := *o.pack, o.pack.CodeLists["LinhVucPhanAnh"]
	older.CodeLists = maps.Clone(older.CodeLists)
	older.CodeLists["LinhVucPhanAnh"] = &schema.CodeList{Label: topics.Label, Open: true}
	laptop := o.Laptop("00001")
	laptop.RestartWith(&older)
	id := o.report("A", map[string]any{"LinhVuc": "irrigation"})
	o.Sync(o.box, laptop)
	laptop.Edit(suggest.Petitions, id, map[string]any{"DiaDiem": "Đầu bản", "LinhVuc": "irrigation"})
	o.Sync(o.box, laptop)
	got := testkit.Must(o.box.Search(t.Context(), engine.Query{Collection: suggest.Petitions, Limit: 1})).Items[0]
	testkit.Equal(t, "the topic", got.Values["LinhVuc"], "irrigation")
	testkit.Equal(t, "the place", got.Values["DiaDiem"], "Đầu bản")
}
