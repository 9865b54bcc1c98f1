package verify

import (
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// FindingKind classifies an inconsistency in the store.
type FindingKind string

// The kinds of findings.
const (
	EntryMissing   FindingKind = "entry_missing"   // a log's head covers entries that aren't there
	EntryWrong     FindingKind = "entry_wrong"     // an entry isn't the one that the chain vouches for
	EntryExtra     FindingKind = "entry_extra"     // an entry past its log's head, or of no log
	SealMissing    FindingKind = "seal_missing"    // a log says that it is sealed where no seal is
	SealWrong      FindingKind = "seal_wrong"      // a seal isn't over what is stored, or not the device's
	RecordMissing  FindingKind = "record_missing"  // entries write it, and it isn't there
	RecordWrong    FindingKind = "record_wrong"    // it isn't what the entries make of it
	RecordExtra    FindingKind = "record_extra"    // no entry writes it
	HistoryMissing FindingKind = "history_missing" // an entry isn't named among those that wrote a record
	HistoryExtra   FindingKind = "history_extra"   // a history row names an entry that doesn't write the record
	LocalMissing   FindingKind = "local_missing"   // items of this device alone have vanished
	RowMissing                 = FindingKind(search.RowMissing)
	RowExtra                   = FindingKind(search.RowExtra)
	CountWrong                 = FindingKind(search.CountWrong)
	LeftOver       FindingKind = "left_over"                    // a generation that nobody reads and nobody removes
	Unreadable                 = FindingKind(search.Unreadable) // an item that isn't as it was written
)

// Finding is an inconsistency in the store, with advice on repairing it. It names kinds, ids and numbers, never a
// record's content.
type Finding struct {
	Kind  FindingKind
	Place string // "log 3 entry 17", "cases 1f…", "index of cases"
	// Of entries and seals: the log, and the first and last that are concerned. What
	// is missing is to be asked for from a peer.
	Log      crdt.LogID
	From, To uint64
	Do       node.Text // what to do about it
}

var (
	doFetch = node.Text{
		VI: "Lấy lại từ bản sao lưu hoặc máy khác: `vungxa repair --from BẢN_SAO_LƯU`, rồi đồng bộ.",
		EN: "get them back from a backup or another device: `vungxa repair --from BACKUP`, and then sync",
	}
	doRecompute = node.Text{
		VI: "Dựng lại từ nhật ký: `vungxa repair`.", EN: "compute it again from the logs: `vungxa repair`",
	}
	doReindex = node.Text{
		VI: "Làm lại mục lục: `vungxa repair`; hồ sơ không bị ảnh hưởng.", EN: "rebuild the index: `vungxa repair`; the records aren't affected",
	}
)

func placeOf(name ledger.RecordName) string { return fmt.Sprintf("%s %v", name.Collection, name.ID) }

func (v *verifier) found(kind FindingKind, l store.Log, from, to uint64, do node.Text) {
	place := fmt.Sprintf("log %d entries %d to %d", l.Number(), from, to)
	if from == to {
		place = fmt.Sprintf("log %d entry %d", l.Number(), from)
	}
	v.report(Finding{Kind: kind, Place: place, Log: l.ID, From: from, To: to, Do: do})
}

// wrongIndex reports what is wrong with the index.
func (v *verifier) wrongIndex(fault search.Fault, place string) {
	v.report(Finding{Kind: FindingKind(fault), Place: place, Do: doReindex})
}
