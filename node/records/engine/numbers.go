package engine

import (
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Series is the prefix of the record numbers that a machine issues. BL-261223-1007 is the day's seventh number from the
// machine with digit 1, in the office with the letters BL.
type Series struct {
	Letters string // the office's letters
	Digit   int    // 1 to 9; 0: it has none, and gives temporary codes
}

// localNumber is the kind of the local items that hold the last record number issued in each sequence.
const localNumber = "number"

// run is a sequence of numbers that this machine issues: daily, as in BL-261223-1007, or yearly per register, as in
// 117-1/2026 (number 117 of book 1, which is the machine's digit).
type run struct {
	before, after string // what stands around the count
	digits        int    // of a count, at least
	word          string // a search term that all its numbers contain, and few others
}

func runOf(f *schema.Field, s Series, at time.Time) run {
	if f.Generated == schema.GeneratedYearly {
		return run{after: fmt.Sprintf("-%d/%s", s.Digit, at.Format("2006")), digits: 1, word: at.Format("2006")}
	}
	day := at.Format("060102")
	return run{before: fmt.Sprintf("%s-%s-%d", s.Letters, day, s.Digit), digits: 3, word: day}
}

func (r run) number(count uint32) string {
	return fmt.Sprintf("%s%0*d%s", r.before, r.digits, count, r.after)
}

// count extracts the counter from a formatted record number. It returns 0 for a number of another sequence.
func (r run) count(number string) uint32 {
	rest, ours := strings.CutPrefix(number, r.before)
	count, also := strings.CutSuffix(rest, r.after)
	n, err := strconv.ParseUint(count, 10, 32)
	if !ours || !also || err != nil {
		return 0
	}
	return uint32(n)
}

// counted returns the sequence from which this machine takes the number in field f of a record with these values, and
// the name of its stored counter. ok is false if the machine has no digit, and so issues no numbers.
func (e *Engine) counted(c *schema.Collection, f *schema.Field, values map[string]any) (r run, name string, ok bool, err error) {
	if e.cfg.Series == nil {
		return r, "", false, nil
	}
	s, err := e.cfg.Series()
	if err != nil || s.Digit == 0 {
		return r, "", false, err
	}
	at := e.cfg.Now()
	if received, _, _ := c.Fact(values); received != nil {
		at = time.UnixMilli(*received)
	} else if f.GeneratedWith != "" && c.Book != nil { // December's minutes may be typed in January.
		if day := c.Moment(c.Book.Date, values); day != nil {
			at = time.UnixMilli(*day)
		}
	}
	r = runOf(f, s, at.In(e.cfg.Pack.Zone()))
	return r, fmt.Sprintf("%x/%s/%s%s", e.Incarnation(), c.ID, r.before, r.after), true, nil
}

// number issues the next number for the record's day or year, above all that this machine has issued for it. It returns
// "" if the machine has no digit.
func (w *writer) number(c *schema.Collection, f *schema.Field, values map[string]any) (string, error) {
	r, name, ok, err := w.engine.counted(c, f, values)
	if err != nil || !ok {
		return "", err
	}
	next, err := w.engine.nextOf(w.tx, c, f, r, name)
	if err != nil {
		return "", err
	}
	w.numbers = append(w.numbers, givenNumber{name, next})
	return r.number(next), w.tx.PutLocal(localNumber, name, binary.BigEndian.AppendUint32(nil, next))
}

// nextOf returns the next counter in a sequence of record numbers, skipping numbers that a person has already typed.
func (e *Engine) nextOf(tx *store.Tx, c *schema.Collection, f *schema.Field, r run, name string) (uint32, error) {
	next, err := e.lastNumber(tx, c, f, r, name)
	for err == nil {
		next++
		var same []crdt.RecordID
		if same, err = e.search.WithText(tx, c, f, r.number(next), 1); len(same) == 0 {
			break
		}
	}
	return next, err
}

// givenNumber is the last counter issued in the sequence of record numbers with this name.
type givenNumber struct {
	name string
	last uint32
}

// lastNumber returns the last count issued in a run, from the stored counter or, if the machine has only just got its
// digit, from the records.
func (e *Engine) lastNumber(tx *store.Tx, c *schema.Collection, f *schema.Field, r run, name string) (last uint32, err error) {
	b, err := tx.Local(localNumber, name)
	if err != nil || len(b) == 4 {
		if len(b) == 4 {
			return binary.BigEndian.Uint32(b), nil
		}
		return 0, err
	}
	look := func(record *crdt.Record) error {
		read, err := e.read(tx, record)
		number, _ := read.Values[f.Name].(string)
		last = max(last, r.count(number))
		return err
	}
	known, err := e.search.WithWord(tx, c, r.word, func(id crdt.RecordID) error {
		record, err := tx.Record(c.ID, id)
		if err != nil || record == nil {
			return err
		}
		return look(record)
	})
	if err == nil && !known { // as behind a restore: all records are read, once
		err = tx.Records(c.ID, look)
	}
	return last, err
}

// NextNumber returns the number that a record saved here now would get, or "" if this machine issues none.
func (e *Engine) NextNumber(collection string) (number string, err error) {
	c, f, err := e.numberedBy(collection)
	if err != nil {
		return "", err
	}
	r, name, ok, err := e.counted(c, f, nil)
	if err != nil || !ok {
		return "", err
	}
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		next, err := e.nextOf(tx, c, f, r, name)
		number = r.number(next)
		return err
	})
	return number, err
}

// CountOn makes next the counter of the next record number that this machine issues in a collection, to continue the
// numbering of a paper register.
func (e *Engine) CountOn(collection string, next uint32) error {
	c, f, err := e.numberedBy(collection)
	if err != nil {
		return err
	}
	_, name, ok, err := e.counted(c, f, nil)
	if err == nil && !ok {
		err = node.Errorf(node.Conflict, "Máy này chưa có chữ số để đánh số.", "this machine has no digit with which to number")
	}
	if err != nil {
		return err
	}
	e.write.Lock()
	defer e.write.Unlock()
	return e.keepNumbers([]givenNumber{{name, next - 1}})
}

func (e *Engine) numberedBy(collection string) (*schema.Collection, *schema.Field, error) {
	c, ok := e.cfg.Pack.Collection(collection)
	if !ok || numbered(c) == nil {
		return nil, nil, node.Errorf(node.NotFound, "Sổ này không được đánh số.", "these records have no numbers")
	}
	return c, numbered(c), nil
}

// keepNumbers stores the counters of record numbers that were issued in a transaction that stored nothing.
func (e *Engine) keepNumbers(all []givenNumber) error {
	if len(all) == 0 {
		return nil
	}
	return e.cfg.Store.Update(func(tx *store.Tx) error {
		for _, n := range all {
			if err := tx.PutLocal(localNumber, n.name, binary.BigEndian.AppendUint32(nil, n.last)); err != nil {
				return err
			}
		}
		return nil
	})
}

// numbered returns the field that holds a collection's generated numbers, or nil.
func numbered(c *schema.Collection) *schema.Field {
	if f, ok := c.Field(c.CodeField); ok && f.Numbered() && f.Sortable {
		return f
	}
	return nil
}
