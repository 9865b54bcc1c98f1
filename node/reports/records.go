package reports

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/schema"
)

// Keeper is the name under which this package alone writes its collections.
const Keeper = "reports"

const (
	formsCollection   = "report_forms"
	answersCollection = "report_answers"
)

// forms has the pieces of each template, in every commune that was asked for it.
var forms = downlink.DeclareFiles(formsCollection, Keeper)

// requests has one record for each report and commune.
var requests = downlink.Declare[struct {
	downlink.Collection
	Report     downlink.Text   `field:"Ma"`
	Title      downlink.Text   `field:"Ten"`
	Template   downlink.Text   `field:"Mau"`      // its digest, or the name of a built-in one
	Marks      downlink.List   `field:"Sua"`      // encoded form.Values, in chunks
	Ties       downlink.List   `field:"CachDien"` // JSON, in chunks; missing in older requests
	Series     downlink.Text   `field:"Loai"`
	From       downlink.Text   `field:"Tu"`
	To         downlink.Text   `field:"Den"`
	DueMS      downlink.Number `field:"Han"`
	Disaster   downlink.Flag   `field:"ThienTai"`
	RemindedMS downlink.Number `field:"Nhac"`
	Closed     downlink.Flag   `field:"Dong"`
}]("report_requests", Keeper)

// answers has one record for each time that a commune has sent a report.
var answers = downlink.Declare[struct {
	downlink.Collection
	Report downlink.Text   `field:"Ma"`
	Number downlink.Number `field:"Lan"` // counted from 1; a record without one only announces a disaster
	Cells  downlink.List   `field:"So"`  // encoded form.Values, in chunks
	Final  downlink.Flag   `field:"Cuoi"`
}](answersCollection, Keeper)

// chunks cuts a long text into the items of a list field.
func chunks(text string) (items []string) {
	for item := range slices.Chunk([]rune(text), schema.MaxText) {
		items = append(items, string(item))
	}
	return items
}

// joined puts the chunks of a text together again.
func joined(items []string) string { return strings.Join(items, "") }
