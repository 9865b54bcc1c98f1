package submit

import "github.com/vungxa/vungxa/node/records/fields"

// The IDs that the pack gives to what this package reads and writes.
const (
	Collection = "dossiers"
	Offers     = "submission_offer"
	Keeper     = "submissions"
)

// dossiers are an office's ordinary records. These fields say how far the submission of each has got.
var dossiers = fields.Declare[struct {
	fields.Collection
	Number   fields.Text   `field:"MaHoSo"`     // the office's own
	Official fields.Text   `field:"MaTrenCong"` // the authority's number
	Wanted   fields.Number `field:"XinGuiLan"`  // which handover is wanted; 0 if the province has nothing to do
	Begun    fields.Number `field:"DaGuiLan"`   // how many handovers were begun
	State    fields.Text   `field:"LienThong"`
	HandedMS fields.Number `field:"GuiLuc"`
	Ticket   fields.Text   `field:"VeGui"`
	Adapter  fields.Text   `field:"GuiBang"`
	Reason   fields.Text   `field:"CongTraLoi"`
}](Collection, "")

// offers declares the collection by which the province tells each commune which adapter submits its dossiers. Each has
// one record, with the key offerKey, which names no adapter while submissions are off.
var offers = fields.Declare[struct {
	fields.Collection
	Adapter fields.Text `field:"BoChuyen"`
}](Offers, Keeper)

const offerKey = "offer"
