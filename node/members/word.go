package members

import (
	"net"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

// wordPlaces begins the aside that tells an office where the members are (sync/fleet/FORMAT.md).
const wordPlaces = 16

// maxWord is what an aside has room for; MaxAddress lets Max members fit.
const (
	maxWord    = 1100
	MaxAddress = 200
)

// Place is where a member is called.
type Place struct {
	_       struct{} `cbor:",toarray"`
	Device  crdt.Device
	Address string
}

type wirePlaces struct {
	_      struct{} `cbor:",toarray"`
	Word   uint
	Places []Place
}

// Word tells where the members are. It says nothing of who is one: the group's certificate does.
func (r Roster) Word() ([]byte, error) {
	w := wirePlaces{Word: wordPlaces}
	for _, m := range r.Members {
		device, err := crdt.ParseDevice(m.Device)
		if err != nil {
			return nil, err
		}
		w.Places = append(w.Places, Place{Device: device, Address: m.Address})
	}
	return wire.Marshal(w)
}

// Places reads such a word; nil for any other.
func Places(word []byte) []Place {
	var w wirePlaces
	if wire.Unmarshal(word, maxWord, &w) != nil || w.Word != wordPlaces {
		return nil
	}
	for _, p := range w.Places {
		if _, _, err := net.SplitHostPort(p.Address); err != nil {
			return nil
		}
	}
	return w.Places
}
