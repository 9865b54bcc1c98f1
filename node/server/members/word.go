package members

import (
	"net"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

// wordPlaces is the type of the side message that gives an office the members' addresses (sync/fleet/FORMAT.md).
const wordPlaces = 16

// maxWord is the maximum size of a side message. MaxAddress limits an address so that Max members fit.
const (
	maxWord    = 1100
	MaxAddress = 200
)

// Place is the network address of a member.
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

// Word encodes the side message with the members' addresses. It doesn't prove membership; the group's certificate does.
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

// Places decodes a message from [Roster.Word]. It returns nil for any other message.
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
