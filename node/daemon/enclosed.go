package daemon

import "github.com/vungxa/vungxa/node/attach"

// Have implements replica.Parcels.
func (f *files) Have(hash [32]byte) (uint64, bool, error) {
	h := attach.Hash(hash)
	whole, err := f.has(h)
	if err != nil || whole {
		return 0, whole, err
	}
	have, err := f.d.attached.Have(h)
	return have, false, err
}
