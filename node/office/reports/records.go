package reports

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Keeper is the name under which this package alone writes its collections.
const Keeper = "reports"

const (
	formsCollection   = "report_forms"
	answersCollection = "report_answers"
)

// forms is the collection that carries each report's template, in pieces, to every commune that was asked for it.
var forms = downlink.DeclareFiles(formsCollection, Keeper)

// requests is the collection of the province's requests for reports, with one record for each report and commune.
var requests = fields.Declare[struct {
	fields.Collection
	Report     fields.Text   `field:"Ma"`
	Title      fields.Text   `field:"Ten"`
	Template   fields.Text   `field:"Mau"`      // its digest, or the name of a built-in one
	Marks      fields.List   `field:"Sua"`      // encoded form.Values, in chunks
	Ties       fields.List   `field:"CachDien"` // JSON, in chunks; missing in older requests
	Series     fields.Text   `field:"Loai"`
	From       fields.Text   `field:"Tu"`
	To         fields.Text   `field:"Den"`
	DueMS      fields.Number `field:"Han"`
	Disaster   fields.Flag   `field:"ThienTai"`
	RemindedMS fields.Number `field:"Nhac"`
	Closed     fields.Flag   `field:"Dong"`
	FromCentre fields.Flag   `field:"TrungUong"`
	Off        fields.List   `field:"KhongCong"`    // the keys of lines that aren't added up, with spaces, in chunks
	Kind       fields.Text   `field:"LoaiThienTai"` // of a disaster on the built-in form; missing in older requests
}]("report_requests", Keeper)

// totalFields are the fields that a province's approval shares with the answer that is made of it.
type totalFields struct {
	Report fields.Text   `field:"Ma"`
	Number fields.Number `field:"Lan"`    // counted from 1; a record without one only announces a disaster
	Cells  fields.List   `field:"So"`     // encoded form.Values, in chunks
	Empty  fields.List   `field:"OTrong"` // like Cells: the zeros that stand for sums of empty cells

	// The coverage, which a commune's answer doesn't have.
	Answered fields.Number `field:"SoXaGui"`
	Asked    fields.Number `field:"SoXaGiao"`
	Merged   fields.Number `field:"SoXaGop"`

	// The sums at the ends of their ranges, like Cells.
	Low  fields.List `field:"SoThap"`
	High fields.List `field:"SoCao"`

	Unknown fields.List `field:"ChuaRo"` // see unknownPart; in chunks

	// Covers has the IDs of the disasters whose earlier answers it continues. An earlier release doesn't write it.
	Covers fields.List `field:"CacDot"`
}

// approvals is the collection of the totals that a province has approved for the centre. They are never changed.
var approvals = fields.Declare[struct {
	fields.Collection
	totalFields
	Basis     fields.Text `field:"CanCu"`   // see report.basis
	Confirmed fields.List `field:"XacNhan"` // the keys of long numbers, separated by spaces, in chunks
}]("report_approvals", Keeper)

// answers is the collection of submitted reports, with one record for each time that a commune has sent one.
var answers = fields.Declare[struct {
	fields.Collection
	totalFields
	Final fields.Flag `field:"Cuoi"`

	// Older programs neither write nor read these.
	Seen    fields.List `field:"DaXem"` // the IDs of answers, separated by spaces, in chunks
	Changed fields.List `field:"DaSua"` // "|" and encoded form.Values, in chunks

	Undecided fields.Number `field:"ChoQuyet"`
	NoChannel fields.Number `field:"ThieuKenh"`
	LeftOut   fields.Number `field:"ChuaNhap"`
	Outdated  fields.Flag   `field:"DaCu"` // of a province's total; the only field that is ever changed

	ShortSources fields.List `field:"NguonThieu"` // see encodeShortSources

	Counts   fields.List `field:"SoDem"`   // see Desk.counts; like Cells
	Counting fields.Text `field:"CachDem"` // see Desk.countingDigest

	Kind    fields.Text `field:"LoaiThienTai"` // in the record that begins a disaster
	Basis   fields.Text `field:"BanDanhSach"`  // see listCount
	Recount fields.Flag `field:"TuDem"`        // no person has sent it
}](answersCollection, Keeper)

// filingFields is a decision on where one of a commune's disasters belongs.
type filingFields struct {
	fields.Collection
	Report   fields.Text   `field:"Ma"`
	Other    fields.Text   `field:"Dot"`    // the disaster under which Report counts, or from which it is separate
	Moved    fields.Flag   `field:"Chuyen"` // only this thread goes there, and its disaster stays another one
	Separate fields.Flag   `field:"Rieng"`
	Kind     fields.Text   `field:"LoaiThienTai"` // of Other, which the commune may not know
	Number   fields.Number `field:"Lan"`          // above that of every filing that its author had
}

// The commune and its province each write a collection of their own.
var (
	filings         = fields.Declare[filingFields]("disaster_filings", Keeper)
	provinceFilings = fields.Declare[filingFields]("province_disaster_filings", Keeper)
)

// consents is the collection of a province's decisions to tell the centre about a disaster, in its own scope.
var consents = fields.Declare[struct {
	fields.Collection
	Report fields.Text   `field:"Ma"`
	Number fields.Number `field:"Lan"`
	On     fields.Flag   `field:"Bao"`
	By     fields.Text   `field:"NguoiQuyet"`
}]("disaster_consents", Keeper)

// notices is the collection in which a province's uplink tells the centre.
var notices = fields.Declare[struct {
	fields.Collection
	Key     fields.Text `field:"Ma"`
	Content fields.List `field:"NoiDung"` // a notice as JSON, so that two members' values never mix, in chunks
}]("disaster_notices", Keeper)

// Collections returns the IDs of all collections that reports on disasters follow from, except the household list.
func Collections() []string {
	return []string{
		answersCollection, requests.Name(), formsCollection, acknowledgements.Name(), filings.Name(), consents.Name(),
		provinceFilings.Name(), notices.Name(), "hamlets",
	}
}

// acknowledgements is the collection in which the province says which answers on a disaster a person has seen.
var acknowledgements = fields.Declare[struct {
	fields.Collection
	Key     fields.Text `field:"Ma"`
	Answers fields.List `field:"DaXem"` // their IDs, separated by spaces, in chunks
}]("report_acknowledgements", Keeper)

// chunks cuts a long text into the items of a list field.
func chunks(text string) (items []string) {
	for item := range slices.Chunk([]rune(text), schema.MaxText) {
		items = append(items, string(item))
	}
	return items
}

// joined puts the chunks of a text together again.
func joined(items []string) string { return strings.Join(items, "") }
