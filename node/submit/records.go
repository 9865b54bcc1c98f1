package submit

import "github.com/vungxa/vungxa/node/internal/feature/downlink"

// Names in the pack.
const (
	Collection = "dossiers"
	Offers     = "submission_offer"
	Keeper     = "submissions"
)

// dossiers are an office's ordinary records. These fields say how far the submission of each has got.
var dossiers = downlink.Declare[struct {
	downlink.Collection
	Number   downlink.Text   `field:"MaHoSo"`     // the office's own
	Official downlink.Text   `field:"MaTrenCong"` // the authority's number
	Wanted   downlink.Number `field:"XinGuiLan"`  // which handover is wanted; 0 if the province has nothing to do
	Begun    downlink.Number `field:"DaGuiLan"`   // how many handovers were begun
	State    downlink.Text   `field:"LienThong"`
	HandedMS downlink.Number `field:"GuiLuc"`
	Ticket   downlink.Text   `field:"VeGui"`
	Adapter  downlink.Text   `field:"GuiBang"`
	Reason   downlink.Text   `field:"CongTraLoi"`
}](Collection, "")

// offers has one record in each commune, with the key offerKey. It names no adapter while submissions are off.
var offers = downlink.Declare[struct {
	downlink.Collection
	Adapter downlink.Text `field:"BoChuyen"`
}](Offers, Keeper)

const offerKey = "offer"
