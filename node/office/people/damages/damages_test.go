package damages

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

const july, august = "2026-07-20", "2026-08-02"

// enterApart saves entries on two machines in turn, and returns the list that both have after a sync.
func enterApart(t *testing.T, entries ...values) List {
	w := testkit.NewWorld(t)
	machines := []*testkit.Node{w.Box("00001"), w.Laptop("00001")}
	for i, own := range entries {
		v := values{"ChuHo": "Lò Văn Hòa", "Thon": "Nà Pò", "Ngay": july}
		maps.Copy(v, own)
		machines[i%2].Create(Collection, v)
	}
	w.Sync(machines[0], machines[1])
	read := func(n *testkit.Node) List { return readJuly(t, n) }
	testkit.Equal(t, "the other machine's totals", read(machines[1]).Totals(), read(machines[0]).Totals())
	return read(machines[0])
}

func TestWhichEntriesAreOneHousehold(t *testing.T) {
	older, younger := values{"NamSinh": int64(1950)}, values{"NamSinh": int64(1984)}
	for name, c := range map[string]struct {
		entries    []values
		households int
		namesakes  bool
	}{
		"picked twice":                 {[]values{{"Ho": "1"}, {"Ho": "1", "ChuHo": "Lò Thị Vợ"}}, 1, false},
		"picked and typed":             {[]values{{"Ho": "1", "NamSinh": int64(1950)}, {}}, 1, false},
		"no accents":                   {[]values{{}, {"ChuHo": "lo van hoa", "Thon": "Na Po"}}, 1, false},
		"the tone on the other vowel":  {[]values{{}, {"ChuHo": "lò văn hoà"}}, 1, false},
		"other accents":                {[]values{{}, {"ChuHo": "Lò Văn Hóa"}}, 2, true},
		"no hamlet":                    {[]values{{}, {"Thon": nil}}, 1, false},
		"other hamlets":                {[]values{{}, {"Thon": "Bản Mới"}}, 2, false},
		"picked namesakes":             {[]values{{"Ho": "1"}, {"Ho": "2"}}, 2, true},
		"other years":                  {[]values{older, younger, younger}, 2, true},
		"separated by an officer":      {[]values{{}, {}, {"HoKhac": true}}, 2, true},
		"an entry that fits two heads": {[]values{{}, older, younger}, 3, true},
	} {
		t.Run(name, func(t *testing.T) {
			list := enterApart(t, c.entries...)
			testkit.Equal(t, "households", len(list.Households), c.households)
			for _, h := range list.Households {
				testkit.Equal(t, "marked as a namesake", h.Namesake, c.namesakes)
			}
		})
	}
}

func TestDifferingEntriesCountWithTheGreaterDamage(t *testing.T) {
	list := enterApart(t,
		values{"ChuHo": "lo van hoa", "Nha": "5", "GiaSuc": int64(2), "Lua": schema.Fixed(2500), "SoTan": true},
		values{"Nha": "3", "GiaSuc": int64(3), "GiaTriNha": int64(45_500_000)},
		values{"ChuHo": "Vàng A Chu", "Nha": "1", "GiaSuc": int64(1)})
	testkit.Equal(t, "the second name", head.Get(list.Households[1].Values), "Lò Văn Hòa")
	testkit.Equal(t, "differing", list.Households[1].Differing, []string{"GiaSuc", "Nha"})
	want := map[string]float64{"D11": 2, "D12": 1, "D15": 1, "E15": 45.5, "D19": 1, "D21": 0.25, "D24": 4}
	for cell, value := range want {
		testkit.Equal(t, cell, list.Totals()[cell].Value, value)
	}
	for cell, total := range list.Totals() {
		testkit.Equal(t, cell, total.Value, want[cell])
	}
}

func TestAnEntryBelongsToTheLastDisasterBeforeItsDay(t *testing.T) {
	list := enterApart(t, values{}, values{"Ngay": "2026-07-29"}, values{"Ngay": august},
		values{"Ngay": "2026-07-16"}, values{"Ngay": "2026-10-01"})
	testkit.Equal(t, "entries of July's disaster", len(list.Households[0].Entries), 2)
	testkit.Equal(t, "strays", list.Strays, 2)
}

func TestErasedHeadsAreNotOneHousehold(t *testing.T) {
	erased := Entry{Values: values{"Thon": "Nà Pò"}}
	testkit.Equal(t, "households", len(combine(testkit.Pack(t), []Entry{erased, erased})), 2)
}

func TestConfirmedEntriesStayOneHouseholdWithoutTheirNames(t *testing.T) {
	erased := Entry{Values: values{"Ho": "1", "Chet": int64(1)}}
	list := List{Households: combine(testkit.Pack(t), []Entry{erased, erased})}
	testkit.Equal(t, "dead", list.Totals()["D8"].Value, 1.0)
}

func TestAMatchWithoutAHamletIsQuestioned(t *testing.T) {
	list := enterApart(t, values{}, values{"Thon": nil})
	testkit.Equal(t, "differing", list.Households[0].Differing, []string{"Thon"})
}

func TestAnEntryJustBeforeADisasterBelongsToTheNearerOne(t *testing.T) {
	const next = "2026-08-06"
	for day, want := range map[string]string{
		"2026-07-17": july, "2026-08-01": august, august: august, "2026-08-04": august, "2026-08-05": next,
	} {
		testkit.Equal(t, day, nearestDay(day, []string{july, august, next}), want)
	}
}

func TestDifferingNotesAreQuestionedAndAllKept(t *testing.T) {
	h := enterApart(t, values{"GhiChu": "Cần bạt", "SoDienThoai": "0900000001"},
		values{"GhiChu": "Đã tìm thấy", "SoDienThoai": "0900000002"}, values{"GhiChu": "Cần bạt"}, values{}).Households[0]
	testkit.Equal(t, "differing", slices.Sorted(slices.Values(h.Differing)), []string{"GhiChu", "SoDienThoai"})
	notes := slices.Sorted(strings.SplitSeq(note.Get(h.Values), "; "))
	testkit.Equal(t, "notes", notes, []string{"Cần bạt", "Đã tìm thấy"})
}

func readJuly(t *testing.T, n *testkit.Node, more ...Disaster) List {
	all := append(more, Disaster{ID: "flood", FirstDay: july, Wanted: true}, Disaster{ID: "storm", FirstDay: august})
	return testkit.Must(Read(t.Context(), n, testkit.Pack(t), "c/00001", all))
}

func TestAnEntryNamesWhichOfOneDaysDisastersItBelongsTo(t *testing.T) {
	for name, c := range map[string]struct {
		named any
		hail  Disaster
		dead  string // the value and the range
	}{
		"this one":                  {"flood", Disaster{}, "{1 1 1}"},
		"the other":                 {"hail", Disaster{}, "{0 0 0}"},
		"none":                      {nil, Disaster{}, "{0 0 1}"},
		"none, and they are merged": {nil, Disaster{Wanted: true}, "{1 1 1}"},
		"none, beside a request":    {nil, Disaster{Unused: true}, "{1 1 1}"},
		"its day was corrected":     {"storm", Disaster{Unused: true}, "{1 1 1}"},
	} {
		box := testkit.NewWorld(t).Box("00001")
		box.Create(Collection, values{"ChuHo": "Lò Văn Hòa", "Ngay": july, "Dot": c.named, "Chet": int64(1)})
		c.hail.ID, c.hail.FirstDay = "hail", july
		testkit.Equal(t, name, readJuly(t, box, c.hail).Totals()["D8"].Span, c.dead)
	}
}

func TestAVersionShowsWhichMachineHasAllEntries(t *testing.T) {
	w := testkit.NewWorld(t)
	box, laptop := w.Box("00001"), w.Laptop("00001")
	id := box.Create(Collection, values{"ChuHo": "Lò Văn Hòa", "Ngay": july})
	w.Sync(box, laptop)
	laptop.Write(engine.Change{Collection: Collection, Record: &id, Delete: true})
	counted := ParseVersion(readJuly(t, laptop).Version.String())
	testkit.Equal(t, "held before the deletion arrives", readJuly(t, box).Held.Includes(counted), false)
	w.Sync(box, laptop)
	box.Create("petitions", values{"NoiDung": "Đường hỏng"})
	testkit.Equal(t, "the version afterwards", readJuly(t, box).Version, counted)
}
