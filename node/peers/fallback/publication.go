package fallback

import (
	"encoding/json"
	"errors"
	"net"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/peers/online"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/fleet"
)

// wordServers is the number of the aside that holds a publication.
const wordServers = 32

// publication is how a main machine reaches its province.
type publication struct {
	Servers []datadir.Peer `json:"servers,omitempty"`
	Address string         `json:"address,omitempty"` // one that was typed there, or came from the invitation
	Proxy   string         `json:"proxy,omitempty"`   // host and port, never a user or a password
	// Revoked is set by a main machine that knows of its revocation, and so can't pass anything on.
	Revoked bool `json:"revoked,omitempty"`
	// Link reports whether the main machine reaches the province now. A PC doesn't store it.
	Link *online.ProvinceLink `json:"link,omitempty"`
}

type message struct {
	_    struct{} `cbor:",toarray"`
	Word uint64
	JSON []byte
}

// encode returns the aside. It leaves out the last servers if not all fit.
func (p publication) encode() ([]byte, error) {
	for {
		content, err := json.Marshal(p)
		if err != nil {
			return nil, err
		}
		word, err := wire.Marshal(message{Word: wordServers, JSON: content})
		if err != nil || len(word) <= fleet.MaxWord {
			return word, err
		}
		if len(p.Servers) == 0 {
			return nil, errors.New("the province's address and the proxy's are too long to tell the office's PCs")
		}
		p.Servers = p.Servers[:len(p.Servers)-1]
	}
}

// decode reports false for another kind of aside, and for a publication that can't be used.
func decode(word []byte) (p publication, ok bool) {
	var m message
	if wire.Unmarshal(word, fleet.MaxWord, &m) != nil || m.Word != wordServers || json.Unmarshal(m.JSON, &p) != nil {
		return p, false
	}
	return p, p.isValid()
}

func (p publication) isValid() bool {
	isPort := func(address string) bool {
		_, _, err := net.SplitHostPort(address)
		return address == "" || err == nil && !ports.IsWeb(address)
	}
	isAddress := func(address string) bool { return isPort(address) || ports.IsWeb(address) }
	for _, server := range p.Servers {
		_, deviceErr := crdt.ParseDevice(server.Device)
		_, termsErr := server.Terms.Parse()
		if deviceErr != nil || termsErr != nil || !isAddress(server.Address) || !isPort(server.Thin) {
			return false
		}
	}
	return isAddress(p.Address) && isPort(p.Proxy)
}
