package rules

import "github.com/vungxa/vungxa/node/records/fields"

// Collection holds the province's rules at an office. Keeper is the only author that may write to it.
const (
	Collection = "province_rules"
	Keeper     = "rules"
)

// stored is the collection of the province's rules, with one record for each rule and commune.
var stored = fields.Declare[struct {
	fields.Collection
	Kind    fields.Text `field:"Loai"` // see storedKind
	From    fields.Text `field:"TuNgay"`
	Until   fields.Text `field:"DenNgay"` // a day before From means that the rule was withdrawn
	Basis   fields.Text `field:"CanCu"`
	Content fields.Text `field:"NoiDung"` // values of that collection's fields, as JSON
	By      fields.Text `field:"NguoiGui"`

	FromCentre fields.Flag `field:"TrungUong"`

	// An office notes which edition of a rule its program follows, and which one an officer has seen. A receipt
	// wouldn't do, because a program also signs for what it can't read.
	Applied fields.Text `field:"DaApDung"`
	Seen    fields.Text `field:"DaXem"`
}](Collection, Keeper)
