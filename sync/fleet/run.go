package fleet

import (
	"crypto/ed25519"
	"errors"
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

// Limits of a heartbeat message.
const (
	MaxWord  = 1100 // bytes; it fits one frame of a sync session
	MaxBeats = 256  // heartbeats in one run
)

// ErrWord is wrapped by the errors for a malformed heartbeat message.
var ErrWord = errors.New("malformed word about how a machine is")

// Run is a sequence of a machine's consecutive heartbeats, signed with its seal key.
type Run struct {
	Device crdt.Device
	From   uint64 // the number of the first; they count from 1
	AgoMin uint64 // how long before the signature the last was measured, by the machine's clock
	Beats  []Beat
	Bytes  []byte // the signed encoding, for relaying
}

// To returns the number of the last heartbeat.
func (r *Run) To() uint64 { return r.From + uint64(len(r.Beats)) - 1 }

// signedRun is the encoding of a run of heartbeats that its device signs, with a domain that names the kind of data.
type signedRun struct {
	_      struct{} `cbor:",toarray"`
	Domain string
	Device crdt.Device
	From   uint64
	Ago    uint64
	Beats  []written
}

const runDomain = "vungxa beats 1"

// The message types, which are a message's first element. Unknown ones come from later versions, and are ignored.
const (
	wordRun  = 0
	wordHeld = 1
	wordGone = 2
)

// wireRun is the encoding of a Run. Device is empty if it is the sender.
type wireRun struct {
	_         struct{} `cbor:",toarray"`
	Word      uint64
	Device    []byte
	From      uint64
	Ago       uint64
	Beats     []written
	Signature []byte
}

// Sign makes a signed run of as many of beats as fit in one message, and at least one. from is the first one's number,
// agoMin the last one's age in minutes, and sign is Ed25519 with the device's seal key.
func Sign(device crdt.Device, from, agoMin uint64, beats []Beat, sign func([]byte) []byte) (*Run, error) {
	r := &Run{Device: device, From: from, AgoMin: agoMin}
	w := wireRun{Word: wordRun, Device: device[:], From: from, Ago: agoMin}
	var before written
	size := ed25519.SignatureSize + 64 // upper bound of the envelope
	for _, b := range beats[:min(len(beats), MaxBeats)] {
		b.Version = b.Version[:min(len(b.Version), VersionMax)]
		now, err := b.write()
		if err != nil {
			return nil, err
		}
		row := now.since(before)
		bytes, err := wire.Marshal(row)
		if err != nil {
			return nil, err
		}
		if size += len(bytes); size > MaxWord && len(r.Beats) > 0 {
			break
		}
		before, w.Beats, r.Beats = now, append(w.Beats, row), append(r.Beats, b)
	}
	if len(r.Beats) < len(beats) {
		w.Ago, r.AgoMin = 0, 0 // the age is known only for the newest heartbeat
	}
	message, err := wire.Marshal(signedRun{Domain: runDomain, Device: device, From: w.From, Ago: w.Ago, Beats: w.Beats})
	if err != nil {
		return nil, err
	}
	w.Signature = sign(message)
	r.Bytes, err = wire.Marshal(w)
	return r, err
}

// Word encodes the run as a message sent by the device by. It omits the run's device if that is the sender.
func (r *Run) Word(by crdt.Device) ([]byte, error) {
	if by != r.Device {
		return r.Bytes, nil
	}
	var w wireRun
	if err := wire.Unmarshal(r.Bytes, MaxWord, &w); err != nil {
		return nil, err
	}
	w.Device = nil
	return wire.Marshal(w)
}

// Held is a message that says which of a machine's heartbeats the sender has.
type Held struct {
	Device crdt.Device
	To     uint64 // the newest
	// First and Last are a gap below To that the recipient is asked to fill, or both 0.
	First, Last uint64
}

type wireHeld struct {
	_           struct{} `cbor:",toarray"`
	Word        uint64
	Device      []byte // empty for the recipient
	To          uint64
	First, Last uint64
}

// Word encodes h as a message for the device to.
func (h Held) Word(to crdt.Device) ([]byte, error) {
	return wire.Marshal(wireHeld{Word: wordHeld, Device: unless(h.Device, to), To: h.To, First: h.First, Last: h.Last})
}

// Gone is a reply to Held: the sender no longer has these heartbeats of its own.
type Gone struct{ First, Last uint64 }

type wireGone struct {
	_           struct{} `cbor:",toarray"`
	Word        uint64
	First, Last uint64
}

// Word encodes g as a message.
func (g Gone) Word() ([]byte, error) {
	return wire.Marshal(wireGone{Word: wordGone, First: g.First, Last: g.Last})
}

func unless(d, known crdt.Device) []byte {
	if d == known {
		return nil
	}
	return d[:]
}

// Read decodes a message that the device by sent to the device to. It returns a *Run, which the caller must verify, a
// *Held or a *Gone, or nil for a message type from a later version.
func Read(word []byte, by, to crdt.Device) (any, error) {
	var elements []cbor.RawMessage
	if err := wire.Unmarshal(word, MaxWord, &elements); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrWord, err)
	}
	if len(elements) == 0 || len(elements[0]) != 1 {
		return nil, nil
	}
	switch elements[0][0] {
	case wordRun:
		return readRun(word, by)
	case wordHeld:
		var w wireHeld
		err := wire.Unmarshal(word, MaxWord, &w)
		d, ok := deviceOr(w.Device, to)
		if err != nil || !ok || w.First > w.Last || w.Last > w.To {
			return nil, fmt.Errorf("%w: held", ErrWord)
		}
		return &Held{Device: d, To: w.To, First: w.First, Last: w.Last}, nil
	case wordGone:
		var w wireGone
		if err := wire.Unmarshal(word, MaxWord, &w); err != nil || w.First == 0 || w.First > w.Last {
			return nil, fmt.Errorf("%w: gone", ErrWord)
		}
		return &Gone{First: w.First, Last: w.Last}, nil
	}
	return nil, nil
}

func deviceOr(b []byte, known crdt.Device) (d crdt.Device, ok bool) {
	if len(b) == 0 {
		return known, true
	}
	return d, copy(d[:], b) == len(d) && len(b) == len(d)
}

func readRun(word []byte, by crdt.Device) (*Run, error) {
	var w wireRun
	if err := wire.Unmarshal(word, MaxWord, &w); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrWord, err)
	}
	d, ok := deviceOr(w.Device, by)
	if !ok || w.From == 0 || w.From > maxNumber || len(w.Beats) == 0 || len(w.Beats) > MaxBeats || len(w.Signature) != ed25519.SignatureSize {
		return nil, fmt.Errorf("%w: a run of %d heartbeats", ErrWord, len(w.Beats))
	}
	r := &Run{Device: d, From: w.From, AgoMin: w.Ago}
	before := written{}
	for _, row := range w.Beats {
		before = row.onto(before)
		b, err := before.read()
		if err != nil {
			return nil, fmt.Errorf("%w: %w", ErrWord, err)
		}
		r.Beats = append(r.Beats, b)
	}
	w.Device = d[:]
	var err error
	r.Bytes, err = wire.Marshal(w)
	return r, err
}

// maxNumber bounds heartbeat numbers, so that sums can't overflow.
const maxNumber = 1 << 40

// Verify reports whether a decoded run was signed with its device's seal key.
func (r *Run) Verify(seal ed25519.PublicKey) bool {
	var w wireRun
	if err := wire.Unmarshal(r.Bytes, MaxWord+16, &w); err != nil {
		return false
	}
	message, err := wire.Marshal(signedRun{Domain: runDomain, Device: r.Device, From: w.From, Ago: w.Ago, Beats: w.Beats})
	return err == nil && ed25519.Verify(seal, message, w.Signature)
}
