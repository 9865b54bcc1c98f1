package reception

import (
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/fields"
)

const copyFeesCollection = "copy_fees"

// CopyFee is what a certified copy costs, in đồng, counted by the pages of the original.
type CopyFee struct {
	First int64  // each of the pages 1 and 2
	More  int64  // each page from the third on
	Most  int64  // the maximum for one copy; 0 if there is none
	Basis string // the legal basis
}

// CopyFee returns today's fee for certified copies, from the pack's, the province's and the office's settings.
func (d *Desk) CopyFee() (CopyFee, error) { return d.copyFeeOn(d.day(d.Now().UnixMilli())) }

func (d *Desk) copyFeeOn(day string) (CopyFee, error) {
	w, err := rules.On(d.Engine, d.Pack(), copyFeesCollection, day)
	amount := func(name fields.Number) int64 { return name.Get(w.Values) }
	return CopyFee{First: amount("TrangDau"), More: amount("TrangSau"), Most: amount("ToiDa"), Basis: w.Basis}, err
}
