package wire

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// MaxRecord is the largest size of an encoded record, in bytes.
const MaxRecord = 1<<20 - 1

// recordTables hold the logs and officers that a record's cells refer to by index.
type recordTables struct {
	scope    crdt.Scope
	logs     logTable
	officers []string
}

// namedCell is a record's cell together with its field number and, in a set, its element.
type namedCell struct {
	field uint32
	elem  string
	crdt.Cell
}

// cellsOf returns a record's cells sorted by field, and those of one set by element.
func cellsOf(r *crdt.Record) []namedCell {
	// Numbers are sorted much faster than cells, which leaves little to do for the last sort.
	fields, cells := make([]uint32, 0, usualLength), make([]namedCell, 0, len(r.Cells)+len(r.Sets))
	for field := range r.Cells {
		fields = append(fields, field)
	}
	slices.Sort(fields)
	for _, field := range fields {
		cells = append(cells, namedCell{field, "", r.Cells[field]})
	}
	for field, set := range r.Sets {
		for elem, c := range set {
			cells = append(cells, namedCell{field, elem, c})
		}
	}
	slices.SortFunc(cells, func(a, b namedCell) int {
		return cmp.Or(cmp.Compare(a.field, b.field), cmp.Compare(a.elem, b.elem))
	})
	return cells
}

// EncodeRecord encodes a record deterministically. It refuses a record that DecodeRecord couldn't read back.
func EncodeRecord(r *crdt.Record) ([]byte, error) {
	cells := cellsOf(r)
	t := tablesOf(r, cells)
	ref, err := encodeRef(r.Ref, t.logs)
	if err != nil {
		return nil, err
	}
	e := &encoder{out: make([]byte, 0, 128+48*len(cells))}
	e.array(7)
	e.uint(Format)
	e.text(string(r.Scope))
	e.text(r.Collection)
	e.raw(ref)
	e.logNames(t.logs)
	e.array(len(t.officers))
	for _, officer := range t.officers {
		e.text(officer)
	}
	e.array(len(cells))
	for i := range cells {
		t.encodeCell(e, &cells[i])
	}
	switch {
	case len(e.out) > MaxRecord:
		err = fmt.Errorf("%w: %d bytes; at most %d", ErrFormat, len(e.out), MaxRecord)
	case e.unreadable:
		err = CheckValue(e.out)
	}
	if err != nil {
		return nil, fmt.Errorf("record %v of %s: %w", r.Ref.ID(), r.Collection, err)
	}
	return e.out, nil
}

// tablesOf returns the logs and officers that a record names, sorted, each once.
func tablesOf(r *crdt.Record, cells []namedCell) recordTables {
	var logs logTable
	var officers []string
	add := func(l crdt.LogID) { logs = appendUnlessLast(logs, nameOf(l)) }
	if !r.Ref.ByKey() {
		add(r.Ref.Dot.Log)
	}
	over := func(ps []crdt.Pos) {
		for _, p := range ps {
			add(p.Log)
		}
	}
	for _, c := range cells {
		over(c.Over)
		for _, w := range c.Writes {
			officers = appendUnlessLast(officers, w.Officer)
			add(w.Dot.Log)
			over(w.Over)
		}
		for _, p := range c.Pending {
			add(p.By.Log)
			add(p.Over.Log)
		}
	}
	slices.SortFunc(logs, compareNames)
	slices.Sort(officers)
	return recordTables{r.Scope, slices.Compact(logs), slices.Compact(officers)}
}

func appendUnlessLast[T comparable](list []T, v T) []T {
	if len(list) > 0 && list[len(list)-1] == v {
		return list
	}
	return append(list, v)
}

func (t *recordTables) encodeCell(e *encoder, c *namedCell) {
	dot := func(d crdt.Dot) { e.uints(uint64(t.logs.place(d.Log)), d.Seq, uint64(d.Index)) }
	e.array(5)
	e.uint(uint64(c.field))
	e.bytes([]byte(c.elem))
	e.array(len(c.Writes))
	for _, w := range c.Writes {
		officer, _ := slices.BinarySearch(t.officers, w.Officer)
		e.array(7)
		dot(w.Dot)
		e.uint(uint64(w.Stamp))
		e.uint(uint64(officer))
		e.uint(w.Epoch)
		e.uints(w.Cite.Epoch, w.Cite.Index)
		e.positions(encodeOver(w.Over, t.logs))
		e.bytes(w.Value)
	}
	e.positions(encodeOver(c.Over, t.logs))
	e.array(len(c.Pending))
	for _, p := range c.Pending {
		e.array(5)
		dot(p.By)
		e.uints(uint64(t.logs.place(p.Over.Log)), p.Over.Seq)
		e.uint(p.Pin.Seq)
		if p.Pin.Hash == (crdt.Hash{}) {
			e.bytes(nil)
		} else {
			e.bytes(p.Pin.Hash[:])
		}
		e.uints(p.Cite.Epoch, p.Cite.Index)
	}
}

// DecodeRecord decodes a record that EncodeRecord wrote. Its input comes from the local store, so it checks the form
// but not the order of the tables and cells.
func DecodeRecord(b []byte) (*crdt.Record, error) {
	d := recordDecoder{decoder: newDecoder(b, MaxRecord)}
	var format uint
	d.tuple(7)
	readUint(d.decoder, &format)
	d.check(checkFormat(format))
	r := &crdt.Record{Scope: crdt.Scope(d.text()), Collection: d.text(), Sets: map[uint32]map[string]crdt.Cell{}}
	name := d.raw()
	d.recordTables = recordTables{r.Scope, readList(d.decoder, d.logName), readList(d.decoder, d.text)}
	ref, err := decodeRef(name, d.logs, d.scope)
	d.check(err)
	cells := d.length()
	r.Ref, r.Cells = ref, make(map[uint32]crdt.Cell, min(cells, usualLength))
	for ; cells > 0 && d.err == nil; cells-- {
		c := d.cell()
		if c.elem == "" {
			r.Cells[c.field] = c.Cell
			continue
		}
		if r.Sets[c.field] == nil {
			r.Sets[c.field] = map[string]crdt.Cell{}
		}
		r.Sets[c.field][c.elem] = c.Cell
	}
	if err := d.end(); err != nil {
		return nil, fmt.Errorf("record: %w", err)
	}
	return r, nil
}

// recordDecoder reads the cells of a record, once it has the record's tables.
type recordDecoder struct {
	*decoder
	recordTables
}

func (d *recordDecoder) cell() (c namedCell) {
	d.tuple(5)
	readUint(d.decoder, &c.field)
	c.elem = string(d.bytes())
	c.Writes, c.Over, c.Pending = readList(d.decoder, d.write), readList(d.decoder, d.pos), readList(d.decoder, d.claim)
	return c
}

func (d *recordDecoder) write() (w crdt.Write) {
	d.tuple(7)
	w.Dot = d.dot()
	readUint(d.decoder, &w.Stamp)
	var officer uint
	if readUint(d.decoder, &officer); officer >= uint(len(d.officers)) {
		d.fail("an officer beyond the table")
		return w
	}
	readUint(d.decoder, &w.Epoch)
	w.Officer, w.Cite, w.Over, w.Value = d.officers[officer], d.cite(), readList(d.decoder, d.pos), d.bytes()
	return w
}

func (d *recordDecoder) claim() (c crdt.Claim) {
	d.tuple(5)
	c.By, c.Over = d.dot(), d.pos()
	readUint(d.decoder, &c.Pin.Seq)
	if hash := d.bytes(); len(hash) == len(c.Pin.Hash) {
		c.Pin.Hash = crdt.Hash(hash)
	} else if len(hash) > 0 {
		d.fail("a pin's hash of the wrong length")
	}
	c.Cite = d.cite()
	return c
}

func (d *recordDecoder) log() crdt.LogID {
	var index uint
	readUint(d.decoder, &index)
	log, err := d.logs.log(index, d.scope)
	d.check(err)
	return log
}

func (d *recordDecoder) dot() (dot crdt.Dot) {
	d.tuple(3)
	dot.Log = d.log()
	readUint(d.decoder, &dot.Seq)
	readUint(d.decoder, &dot.Index)
	return dot
}

func (d *recordDecoder) pos() (p crdt.Pos) {
	d.tuple(2)
	p.Log = d.log()
	readUint(d.decoder, &p.Seq)
	return p
}

func (d *recordDecoder) cite() (c crdt.Cite) {
	d.tuple(2)
	readUint(d.decoder, &c.Epoch)
	readUint(d.decoder, &c.Index)
	return c
}
