package reception

import (
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/rules"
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
func (d *Desk) CopyFee() (fee CopyFee, err error) {
	today := d.day(d.Now().UnixMilli())
	words, err := rules.Words(d.Engine, d.Pack(), copyFeesCollection)
	for _, w := range words {
		if !w.On(today) {
			continue
		}
		fee = CopyFee{Basis: w.Basis}
		fee.First = fields.Number("TrangDau").Get(w.Values)
		fee.More = fields.Number("TrangSau").Get(w.Values)
		fee.Most = fields.Number("ToiDa").Get(w.Values)
	}
	return fee, err
}
