package wire

// This file writes and reads a wireEntry exactly as Marshal and Unmarshal would.

func (w *wireEntry) marshal() []byte {
	e := encoder{out: make([]byte, 0, w.Body.roughSize())}
	e.array(3)
	e.uint(uint64(w.Format))
	e.raw(w.Keys)
	e.body(&w.Body)
	return e.out
}

func (b *wireBody) marshal() []byte {
	e := encoder{out: make([]byte, 0, b.roughSize())}
	e.body(b)
	return e.out
}

func (b *wireBody) roughSize() int {
	size := 200 + 32*(len(b.Logs)+len(b.Records)+len(b.Pins))
	for i := range b.Ops {
		size += 10 + len(b.Ops[i].Payload)
	}
	return size
}

func (e *encoder) body(b *wireBody) {
	e.array(14)
	e.text(b.Scope)
	e.logName(b.Log)
	e.uint(b.Seq)
	e.bytes(b.Prev[:])
	e.uint(b.Stamp)
	e.text(b.Officer)
	e.text(b.Pack)
	e.uint(uint64(b.Version))
	e.uint(b.Epoch)
	e.uints(b.Cites.Epoch, b.Cites.Index)
	e.logNames(b.Logs)
	e.array(len(b.Records))
	for _, r := range b.Records {
		e.array(3)
		e.text(r.Collection)
		e.raw(r.Record)
		e.positions(r.Made)
	}
	e.array(len(b.Pins))
	for _, p := range b.Pins {
		e.array(3)
		e.uint(uint64(p.Log))
		e.uint(p.Seq)
		e.bytes(p.Hash[:])
	}
	e.array(len(b.Ops))
	for _, op := range b.Ops {
		e.array(5)
		e.uint(uint64(op.Record))
		e.uint(uint64(op.Kind))
		e.uint(uint64(op.Field))
		e.positions(op.Over)
		e.bytes(op.Payload)
	}
}

func (e *encoder) logName(l logName) {
	e.array(3)
	e.bytes(l.Device[:])
	e.bytes(l.Incarnation[:])
	e.uint(uint64(l.Class))
}

func (e *encoder) logNames(all []logName) {
	e.array(len(all))
	for _, l := range all {
		e.logName(l)
	}
}

func (e *encoder) positions(all []wirePos) {
	e.array(len(all))
	for _, p := range all {
		e.uints(uint64(p.Log), p.Seq)
	}
}

func (w *wireEntry) unmarshal(item []byte) error {
	d, b := newDecoder(item, MaxErased), &w.Body
	d.tuple(3)
	readUint(d, &w.Format)
	w.Keys = d.raw()
	d.tuple(14)
	b.Scope, b.Log = d.text(), d.logName()
	readUint(d, &b.Seq)
	d.fill(b.Prev[:])
	readUint(d, &b.Stamp)
	b.Officer, b.Pack = d.text(), d.text()
	readUint(d, &b.Version)
	readUint(d, &b.Epoch)
	d.tuple(2)
	readUint(d, &b.Cites.Epoch)
	readUint(d, &b.Cites.Index)
	b.Logs, b.Records = readList(d, d.logName), readList(d, d.recordName)
	b.Pins, b.Ops = readList(d, d.pin), readList(d, d.op)
	return d.end()
}

func (d *decoder) logName() (l logName) {
	d.tuple(3)
	d.fill(l.Device[:])
	d.fill(l.Incarnation[:])
	readUint(d, &l.Class)
	return l
}

func (d *decoder) recordName() wireRecordName {
	d.tuple(3)
	return wireRecordName{Collection: d.text(), Record: d.raw(), Made: readList(d, d.position)}
}

func (d *decoder) pin() (p wirePin) {
	d.tuple(3)
	readUint(d, &p.Log)
	readUint(d, &p.Seq)
	d.fill(p.Hash[:])
	return p
}

func (d *decoder) op() (op wireOp) {
	d.tuple(5)
	readUint(d, &op.Record)
	readUint(d, &op.Kind)
	readUint(d, &op.Field)
	op.Over, op.Payload = readList(d, d.position), d.bytes()
	return op
}

func (d *decoder) position() (p wirePos) {
	d.tuple(2)
	readUint(d, &p.Log)
	readUint(d, &p.Seq)
	return p
}
