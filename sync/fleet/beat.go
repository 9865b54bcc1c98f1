package fleet

import (
	"bytes"
	"reflect"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt/wire"
)

// Beat is a heartbeat: a machine's report of its own state at one moment. A zero field means none or unknown, and isn't
// encoded.
type Beat struct {
	AtMin     uint64 // minutes since 1970, by the machine's clock
	UpMin     uint64 // for how long the program had run
	Starts    uint64 // how often it has been started
	Cuts      uint64 // starts after a power cut: no goodbye, and the machine had been off
	OffMin    uint64 // how long the machine had been off before this start, to about an hour
	Bye       uint64 // 1 if this is the goodbye, the last heartbeat before it stops
	Unsent    uint64 // saves that the province isn't known to have
	OldestMin uint64 // how old the oldest of them is
	Full      uint64 // how much of the disk is used, in percent
	FreeMiB   uint64 // free disk space
	BackupDay uint64 // the age of the newest backup in days, from 1; 0: there is none
	Keys      Keys   // what opens the store
	Conflicts uint64 // records in which a person has to choose
	Refused   uint64 // logs that another machine refuses
	Saves     uint64 // saves of this machine's own, sent or not
	Version   string // of the program, at most VersionMax bytes
	Single    uint64 // 1: none of its own unsent saves changes more than one record that figures count
	LostFiles uint64 // attachments that have vanished, and whose loss nobody has accepted
	TimeHeld  uint64 // 1: it doesn't believe its clock, and counts on from the last time that it trusted

	MainLocked  uint64 // 1: this PC sees that its office's main machine is on, and waits to be unlocked
	Damaged     uint64 // places in the store that are known to be damaged
	DailyBackup uint64 // 1: daily backups are set up
	Generation  uint64 // see the constant
	FilesWait   uint64 // 1: its monthly data allowance is low, so files and updates wait

	// Codes has a bit for each trouble that the machine has found in itself. FORMAT.md says where they are declared.
	Codes uint64 `json:",omitempty"`
	// Readiness is [Ready] or [Unready]. It isn't among the Codes, because an older province raises an alarm for those.
	Readiness uint64 `json:",omitempty"`
	// OpenItems has a bit for each open item of that checklist. It is 0 only if they are unknown. See FORMAT.md.
	OpenItems uint64 `json:",omitempty"`
}

// The states of a machine's checklist for real data. Any other value means that it is unknown.
const (
	Ready   = 1
	Unready = 2
)

// Generation is what this program reports in its heartbeats. Raise it with each new kind of request or rule, so that a
// province can name the machines that won't understand it. Programs that report 0 answer no requests for checks,
// those below 2 count no clock hours, those below 3 ignore rules that replace procedures or concern attestations, and
// those below 4 report no backlogs.
const Generation = 4

// VersionMax is the longest version string in a heartbeat, in bytes.
const VersionMax = 16

// Keys is the way in which a machine's store is unlocked, from the weakest to the strongest.
type Keys uint64

// The ways of unlocking a store that a heartbeat can report. A later program may know more.
const (
	KeysUnknown Keys = iota
	KeysNone
	KeysEnvironment
	KeysFile
	KeysPassword

	// The same three on a protected machine. An older program reads them as unknown.
	KeysProtectedEnvironment
	KeysProtectedFile
	KeysProtectedPassword
)

const protectedOffset = KeysProtectedEnvironment - KeysEnvironment

// Protect returns the variant of unlock method k that a protected machine reports. KeysNone and KeysUnknown have none.
func (k Keys) Protect() Keys {
	if k < KeysEnvironment || k > KeysPassword {
		return k
	}
	return k + protectedOffset
}

// Protected reports whether the machine is a protected one.
func (k Keys) Protected() bool { return k >= KeysProtectedEnvironment && k <= KeysProtectedPassword }

// Class returns what opens the store, whether or not the machine is protected.
func (k Keys) Class() Keys {
	if k.Protected() {
		return k - protectedOffset
	}
	return k
}

// fields returns pointers to the fields, indexed by their number on the wire. Add new ones at the end.
func (b *Beat) fields() []any {
	return []any{
		&b.AtMin, &b.UpMin, &b.Starts, &b.Cuts, &b.OffMin, &b.Bye, &b.Unsent, &b.OldestMin, &b.Full, &b.FreeMiB, &b.BackupDay,
		&b.Keys, &b.Conflicts, &b.Refused, &b.Saves, &b.Version, &b.Single, &b.LostFiles, &b.TimeHeld,
		&b.MainLocked,
		&b.Damaged, &b.DailyBackup, &b.Generation, &b.FilesWait, &b.Codes, &b.Readiness, &b.OpenItems,
	}
}

// BeganMin returns when the program started, in minutes since 1970 by the machine's clock.
func (b Beat) BeganMin() uint64 { return b.AtMin - min(b.AtMin, b.UpMin) }

// News reports whether a heartbeat differs from an earlier one by more than the passing of time. Free disk space
// changes constantly, so only its percentage is compared.
func (b Beat) News(before Beat) bool {
	for _, x := range []*Beat{&b, &before} {
		x.AtMin, x.UpMin, x.OldestMin, x.FreeMiB = 0, 0, 0, 0
	}
	return b != before
}

// written is a heartbeat's encoded fields, by field number.
type written map[uint64]cbor.RawMessage

// none is the value that marks a field as cleared, in a heartbeat that is encoded as differences from the previous one.
var none = cbor.RawMessage{0xf4} // false, which no field has

func (b Beat) write() (written, error) {
	out := written{}
	for n, f := range b.fields() {
		if reflect.ValueOf(f).Elem().IsZero() {
			continue
		}
		value, err := wire.Marshal(f)
		if err != nil {
			return nil, err
		}
		out[uint64(n)] = value
	}
	return out, nil
}

// read builds a Beat from the encoded fields, and ignores those that this version doesn't know.
func (w written) read() (b Beat, err error) {
	for n, f := range b.fields() {
		if value, there := w[uint64(n)]; there {
			if err := wire.Unmarshal(value, VersionMax+9, f); err != nil {
				return b, err
			}
		}
	}
	return b, nil
}

// since returns the fields that differ from the previous heartbeat.
func (w written) since(before written) written {
	out := written{}
	for n, value := range w {
		if !bytes.Equal(value, before[n]) {
			out[n] = value
		}
	}
	for n := range before {
		if w[n] == nil {
			out[n] = none
		}
	}
	return out
}

// onto rebuilds a heartbeat's full set of fields by applying the differences in w, from since, to the previous one.
func (w written) onto(before written) written {
	out := written{}
	for n, value := range before {
		out[n] = value
	}
	for n, value := range w {
		if out[n] = value; bytes.Equal(value, none) {
			delete(out, n)
		}
	}
	return out
}
