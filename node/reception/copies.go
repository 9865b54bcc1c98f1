package reception

import "github.com/vungxa/vungxa/node/rules"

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
		fee.First, _ = w.Values["TrangDau"].(int64)
		fee.More, _ = w.Values["TrangSau"].(int64)
		fee.Most, _ = w.Values["ToiDa"].(int64)
	}
	return fee, err
}
