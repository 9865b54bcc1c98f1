package accesslog

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/storage/store"
)

// The stored form. Lines are numbered from 1. A line is its hash, a space, its event as JSON and a line feed. The hash
// is the first 16 bytes, in hexadecimal, of SHA-256 over the previous line's hash and this line's JSON. A block holds
// up to blockLines lines of one day, and is named by the number of its first line.
const (
	kindBlock          = "access"
	kindEnds, nameEnds = "access-ends", "ends"
	blockLines         = 64
	maxAppend          = 1000 // lines in one transaction
)

// A line expires when it is older than keepDays and the machine has been used on keepActiveDays later days. The second
// condition keeps a clock that jumps ahead from emptying the log. 100 days have at most 72 working days.
const (
	keepDays       = 183
	keepActiveDays = 72
	dayMS          = 24 * 60 * 60 * 1000
)

// position is a place in the chain: after the line with this number and hash.
type position struct {
	Line uint64 `json:"line"`
	Hash string `json:"hash"`
}

func (p position) next(event []byte) position {
	sum := sha256.Sum256(append([]byte(p.Hash), event...))
	return position{p.Line + 1, hex.EncodeToString(sum[:16])}
}

// ends says where the chain begins and ends. The machine signs it with every change.
type ends struct {
	Start position `json:"start"` // the last line that has expired
	End   position `json:"end"`
	Block uint64   `json:"block"` // the first line of the newest block
	Sent  uint64   `json:"sent"`  // the last line that digests cover
	// Forged is the last line at a time when the ends were missing or wrongly signed. Signing them again would hide
	// that, so it stays on record until the line expires.
	Forged    uint64 `json:"forged,omitempty"`
	Device    string `json:"device"`
	Signature []byte `json:"signature,omitempty"`
}

func (e ends) message() []byte {
	return fmt.Appendf(nil, "vungxa access log 1\x00%v %v %d %d %d", e.Start, e.End, e.Block, e.Sent, e.Forged)
}

// readEnds returns the chain's ends. If they can't be trusted, it works them out from the lines and sets Forged.
func (l *Log) readEnds(tx *store.Tx) (ends, error) {
	b, err := tx.Local(kindEnds, nameEnds)
	if err != nil {
		return ends{}, err
	}
	var e ends
	if json.Unmarshal(b, &e) == nil && l.isSigned(e) {
		return e, nil
	}
	e = ends{}
	err = eachBlock(tx, false, func(first uint64, block []byte) bool {
		if e.Block == 0 {
			e.Start.Line = first - 1
		}
		e.Block = first
		for _, ln := range linesOf(first, block) {
			e.End = ln.position
		}
		return true
	})
	if b != nil || e.Block != 0 {
		e.Forged = e.End.Line + 1
	}
	return e, err
}

// isSigned also accepts the key of another certified machine, since a store can outlive its machine's keys.
func (l *Log) isSigned(e ends) bool {
	signer := l.cfg.Self.Claims
	if e.Device != signer.Device.String() {
		device, err := crdt.ParseDevice(e.Device)
		var known bool
		if signer, known = l.cfg.Self.Directory.ByDevice(device); err != nil || !known {
			return false
		}
	}
	return ed25519.Verify(signer.SealKey, e.message(), e.Signature)
}

// update changes the chain in one transaction, and signs its new ends. l.writing is held.
func (l *Log) update(change func(*store.Tx, *ends) error) error {
	return l.cfg.Store.Update(func(tx *store.Tx) error {
		e, err := l.readEnds(tx)
		if err != nil {
			return err
		}
		if err := change(tx, &e); err != nil {
			return err
		}
		e.Device, e.Signature = l.cfg.Self.Claims.Device.String(), l.cfg.Self.Sign(e.message())
		b, err := json.Marshal(e)
		if err != nil {
			return err
		}
		return tx.PutLocal(kindEnds, nameEnds, b)
	})
}

// appendAll adds events to the chain, and returns how many of them are stored.
func (l *Log) appendAll(events []access.Event) (written int, err error) {
	for batch := range slices.Chunk(events, maxAppend) {
		if err := l.update(func(tx *store.Tx, e *ends) error { return appendLines(tx, e, batch) }); err != nil {
			return written, fmt.Errorf("write the access log: %w", err)
		}
		written += len(batch)
	}
	return written, nil
}

func appendLines(tx *store.Tx, e *ends, events []access.Event) error {
	block, err := tx.Local(kindBlock, blockName(e.Block))
	if err != nil {
		return err
	}
	blocks, day := map[uint64][]byte{}, dayOf(block)
	for _, event := range events {
		b, err := json.Marshal(event)
		if err != nil {
			return err
		}
		e.End = e.End.next(b)
		if len(block) == 0 || e.End.Line-e.Block >= blockLines || event.AtMS/dayMS != day {
			block, e.Block, day = nil, e.End.Line, event.AtMS/dayMS
		}
		block = fmt.Appendf(block, "%s %s\n", e.End.Hash, b)
		blocks[e.Block] = block
	}
	for first, block := range blocks {
		if err := tx.PutLocal(kindBlock, blockName(first), block); err != nil {
			return err
		}
	}
	return nil
}

// Expire removes the oldest blocks, if their time is up. It stops at one that fails the check, which is evidence.
func (l *Log) Expire() error {
	l.writing.Lock()
	defer l.writing.Unlock()
	var expired []uint64
	var start position
	err := l.cfg.Store.View(func(tx *store.Tx) (err error) {
		expired, start, err = l.expiredBlocks(tx)
		return err
	})
	if err != nil || len(expired) == 0 {
		return err
	}
	return l.update(func(tx *store.Tx, e *ends) error {
		for _, first := range expired {
			if err := tx.DeleteLocal(kindBlock, blockName(first)); err != nil {
				return err
			}
		}
		e.Start = start
		return nil
	})
}

// expiredBlocks returns the blocks to remove, and where the chain starts without them.
func (l *Log) expiredBlocks(tx *store.Tx) (expired []uint64, start position, err error) {
	e, err := l.readEnds(tx)
	if err != nil {
		return nil, start, err
	}
	var keepFrom uint64 // the first line of the newest keepActiveDays days
	days := map[int64]bool{}
	err = eachBlock(tx, true, func(first uint64, block []byte) bool {
		if days[dayOf(block)] = true; len(days) <= keepActiveDays {
			keepFrom = first
		}
		return len(days) <= keepActiveDays
	})
	if err != nil {
		return nil, start, err
	}
	start = e.Start
	err = eachBlock(tx, false, func(first uint64, block []byte) bool {
		at := start
		for _, ln := range linesOf(first, block) {
			if at = at.next(ln.json); at != ln.position {
				return false
			}
		}
		age := l.cfg.Clock.Or(l.cfg.Now).Age(time.UnixMilli((dayOf(block) + 1) * dayMS))
		if first >= keepFrom || age < keepDays*24*time.Hour || len(expired) == maxAppend {
			return false
		}
		expired, start = append(expired, first), at
		return true
	})
	return expired, start, err
}

// line is a stored line. Its event is empty if the line can't be read.
type line struct {
	position
	json  []byte
	event access.Event
}

func linesOf(first uint64, block []byte) (lines []line) {
	for text := range bytes.Lines(block) {
		hash, b, _ := bytes.Cut(bytes.TrimSuffix(text, []byte("\n")), []byte(" "))
		ln := line{position: position{first + uint64(len(lines)), string(hash)}, json: b}
		_ = json.Unmarshal(b, &ln.event) // The check reports a line that isn't as it was written.
		lines = append(lines, ln)
	}
	return lines
}

// dayOf returns a block's day, counted from 1970 in UTC.
func dayOf(block []byte) int64 {
	text, _, _ := bytes.Cut(block, []byte("\n"))
	for _, ln := range linesOf(0, text) {
		return ln.event.AtMS / dayMS
	}
	return 0
}

func blockName(first uint64) string { return fmt.Sprintf("%012d", first) }

// eachBlock calls visit with each block and the number of its first line, until it returns false.
func eachBlock(tx *store.Tx, backward bool, visit func(first uint64, block []byte) bool) error {
	return tx.ScanLocals(kindBlock, backward, func(name string, block []byte) (bool, error) {
		first, _ := strconv.ParseUint(name, 10, 64) // The check reports a block in the wrong place.
		return visit(first, block), nil
	})
}

// eachLineBackward skips the lines that can't be read, and the blocks without the given text.
func eachLineBackward(tx *store.Tx, contains string, visit func(line) bool) error {
	return eachBlock(tx, true, func(first uint64, block []byte) bool {
		if !bytes.Contains(block, []byte(contains)) {
			return true
		}
		for _, ln := range slices.Backward(linesOf(first, block)) {
			if ln.event.Kind != "" && !visit(ln) {
				return false
			}
		}
		return true
	})
}
