package search

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
)

// packer writes the rows of several records. What they change of packed rows is gathered, so
// that flush writes each block and page once.
type packer struct {
	tx     *store.Tx
	blocks map[string]bitmap
	pages  map[string][]byte
	slots  map[string]uint32 // given so far, in collections that got new ones
}

func newPacker(tx *store.Tx) *packer {
	const usualTerms = 56 // of a dossier
	return &packer{
		tx: tx, blocks: make(map[string]bitmap, usualTerms), pages: map[string][]byte{}, slots: map[string]uint32{},
	}
}

// put turns a record's rows from before into after. Both are sorted.
func (p *packer) put(c rowChange) error {
	if len(c.before)+len(c.after) == 0 && c.shown == 0 {
		return nil
	}
	slot, err := p.slot(c)
	if err != nil {
		return err
	}
	if err := p.setRows(slot, c.before, c.after, false); err != nil {
		return err
	}
	return p.setRows(slot, c.after, c.before, true)
}

// setRows adds (if on is true) or removes the index rows of the record in a bitmap slot, except those in unchanged.
func (p *packer) setRows(slot uint32, rows, unchanged [][]byte, on bool) (err error) {
	for _, row := range rows {
		switch {
		case containsKey(unchanged, row):
		case isPacked(row):
			err = p.setBit(blockName(termOf(row), slot), slot, on)
		case kindOf(row) == indexClaim:
			err = setClaim(p.tx, row, on)
		case on:
			err = p.tx.PutRow(row)
		default:
			err = p.tx.DeleteRow(row)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (p *packer) setBit(name string, slot uint32, on bool) (err error) {
	m, read := p.blocks[name]
	if !read {
		if m, err = readBlock(p.tx, name); err != nil {
			return err
		}
		p.blocks[name] = m
	}
	m.set(slot%blockSlots, on)
	return nil
}

// slot returns a record's position in the bitmaps, allocating one if needed, and notes there whether it is visible.
func (p *packer) slot(c rowChange) (uint32, error) {
	slot, has, err := readNumber(p.tx, slotName(c.Hit))
	if err == nil && !has {
		slot, err = p.newSlot(c.Hit)
	}
	if err != nil || has && c.shown == 0 {
		return slot, err
	}
	if !c.visible {
		c.ID = crdt.RecordID{}
	}
	return slot, p.setID(c.Hit, slot)
}

func (p *packer) newSlot(h Hit) (slot uint32, err error) {
	slot, read := p.slots[h.Collection]
	if !read {
		if slot, _, err = readNumber(p.tx, itemSlots+h.Collection); err != nil {
			return 0, err
		}
	}
	p.slots[h.Collection] = slot + 1
	return slot, p.tx.PutIndexItem(slotName(h), number(slot))
}

func (p *packer) setID(h Hit, slot uint32) (err error) {
	name := pageName(h.Collection, slot)
	page, read := p.pages[name]
	if !read {
		if page, err = p.tx.IndexItem(name); err != nil {
			return err
		}
	}
	at := int(slot%pageSlots) * idBytes
	page = append(page, make([]byte, max(0, at+idBytes-len(page)))...)
	copy(page[at:], h.ID[:])
	p.pages[name] = page
	return nil
}

// flush writes what was gathered. An empty block is removed: its name has a word that may
// have been erased.
func (p *packer) flush() error {
	for name, page := range p.pages {
		if err := p.tx.PutIndexItem(name, page); err != nil {
			return err
		}
	}
	for name, m := range p.blocks {
		if err := p.tx.PutIndexItem(name, m.stored()); err != nil {
			return err
		}
	}
	for collection, n := range p.slots {
		if err := p.tx.PutIndexItem(itemSlots+collection, number(n)); err != nil {
			return err
		}
	}
	return nil
}
