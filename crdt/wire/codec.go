package wire

import "github.com/vungxa/vungxa/crdt"

// Codec encodes and decodes segments like the functions of the same names, for a caller that handles many of them. The
// bytes are the same. The zero Codec is ready to use.
type Codec struct {
	// Pool, if set, keeps predictors between calls. Each small segment needs one, of 1.5 MB.
	Pool Pool
}

// Pool holds memory for reuse, as a sync.Pool without a New function does. Only a Codec may put values into it.
type Pool interface {
	Get() any
	Put(any)
}

// predictor returns a compression model trained only on the dictionary, and a function that returns it to the pool.
func (c Codec) predictor() (_ *predictor, release func()) {
	if c.Pool == nil {
		return copyPrimed(), func() {}
	}
	p, reused := c.Pool.Get().(*predictor)
	if !reused {
		p = new(predictor)
	}
	p.reset()
	return p, func() {
		clear(p.past) // It holds personal data, which may have to be erased.
		c.Pool.Put(p)
	}
}

// Decoded is a segment that a Codec has decoded, with any entries and hash it already computed, for Open to reuse.
type Decoded struct {
	*Segment
	opened []*crdt.Entry // nil unless the segment came in columns, whose entries are chained as they are read
	last   crdt.Hash     // the chain hash of the last of them
}

// Open returns the segment's entries, checked as by [Segment.Open], but doesn't hash them a second time.
func (d Decoded) Open() ([]*crdt.Entry, error) {
	if d.opened == nil {
		return d.Segment.Open()
	}
	for i, e := range d.opened {
		if err := d.checkPlace(i, e); err != nil {
			return nil, err
		}
	}
	if err := d.checkSealed(d.last); err != nil {
		return nil, err
	}
	return d.opened, nil
}
