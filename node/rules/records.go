package rules

import "github.com/vungxa/vungxa/node/internal/feature/downlink"

// Collection has the province's rules at an office, and Keeper alone writes it.
const (
	Collection = "province_rules"
	Keeper     = "rules"
)

// stored has one record for each rule and commune.
var stored = downlink.Declare[struct {
	downlink.Collection
	Kind    downlink.Text `field:"Loai"` // the collection of the settings that the rule speaks for
	From    downlink.Text `field:"TuNgay"`
	Until   downlink.Text `field:"DenNgay"` // a day before From means that the rule was withdrawn
	Basis   downlink.Text `field:"CanCu"`
	Content downlink.Text `field:"NoiDung"` // values of that collection's fields, as JSON
	By      downlink.Text `field:"NguoiGui"`

	// An office notes which edition of a rule its program follows, and which one an officer has seen. A receipt
	// wouldn't do, because a program also signs for what it can't read.
	Applied downlink.Text `field:"DaApDung"`
	Seen    downlink.Text `field:"DaXem"`
}](Collection, Keeper)
