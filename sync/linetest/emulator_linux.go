package linetest

import (
	"container/heap"
	"errors"
	"math/rand/v2"
	"os"
	"sync"
	"time"

	"github.com/vungxa/vungxa/sync/linetest/line"
)

// ErrMissing is wrapped by the error of New if the machine lacks something that the emulator needs.
var ErrMissing = errors.New("no emulated line on this machine: missing")

// Emulator is two network namespaces and the emulated link between them.
type Emulator struct {
	A, B *End

	up, down *direction // from A to B, and back
	running  sync.WaitGroup
}

// Count is what one end has sent, with IP headers.
type Count struct {
	Packets, Bytes int
	Gone           int // packets of these that were lost, or dropped by a full queue
}

// Sub returns what was sent since an earlier count.
func (c Count) Sub(before Count) Count {
	return Count{c.Packets - before.Packets, c.Bytes - before.Bytes, c.Gone - before.Gone}
}

// New creates the two ends, joined by a perfect link.
func New(now func() time.Time) (e *Emulator, err error) {
	if err := commands(); err != nil {
		return nil, err
	}
	e = &Emulator{}
	if e.A, err = newEnd(addressA, addressB); err != nil {
		return nil, err
	}
	if e.B, err = newEnd(addressB, addressA); err != nil {
		return nil, errors.Join(err, e.A.close())
	}
	e.up, e.down = newDirection(now, e.A.device, e.B.device), newDirection(now, e.B.device, e.A.device)
	e.Shape(line.Both{}, 0)
	for _, d := range []*direction{e.up, e.down} {
		e.running.Go(d.take)
		e.running.Go(d.deliver)
	}
	return e, nil
}

// Shape sets the link's speed, delay and loss, with Up from A to B and a random seed. Packets in flight still arrive.
func (e *Emulator) Shape(b line.Both, seed uint64) {
	e.up.shape(b.Up, rand.New(rand.NewPCG(seed, 0)))
	e.down.shape(b.Down, rand.New(rand.NewPCG(seed, 1)))
}

// Cut takes the link down, so that every packet is lost, or brings it back up.
func (e *Emulator) Cut(cut bool) {
	e.up.cutOff(cut)
	e.down.cutOff(cut)
}

// Counts returns what A and B have sent since New.
func (e *Emulator) Counts() (a, b Count) { return e.up.counted(), e.down.counted() }

// Quiet returns how long it is since either end sent a packet.
func (e *Emulator) Quiet() time.Duration { return min(e.up.quiet(), e.down.quiet()) }

// Close removes the link and its ends. Programs that still run there lose their connection.
func (e *Emulator) Close() error {
	close(e.up.done)
	close(e.down.done)
	err := errors.Join(e.A.close(), e.B.close())
	e.running.Wait()
	return err
}

// direction is one direction of the emulated link: it moves packets between two TUN devices, with delay and loss.
type direction struct {
	now      func() time.Time
	from, to *os.File
	packets  chan packet
	done     chan struct{} // closed when the emulator is

	mu    sync.Mutex // guards what follows
	line  *line.Line
	began time.Time // of line
	cut   bool
	count Count
	last  time.Time // when a packet came
}

// packet is a packet in flight, with its arrival time.
type packet struct {
	at    time.Time
	bytes []byte
}

func newDirection(now func() time.Time, from, to *os.File) *direction {
	return &direction{now: now, from: from, to: to, packets: make(chan packet, 1024), done: make(chan struct{}), last: now()}
}

func (d *direction) shape(s line.Shape, chance *rand.Rand) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.line, d.began = line.New(s, chance), d.now()
}

func (d *direction) cutOff(cut bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.cut = cut
}

func (d *direction) counted() Count {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.count
}

func (d *direction) quiet() time.Duration {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.now().Sub(d.last)
}

// take reads packets from the sending TUN device until it is closed, and queues for delivery those that aren't lost.
func (d *direction) take() {
	const largest = 65535 // of an IP packet
	buffer := make([]byte, largest)
	for {
		n, err := d.from.Read(buffer)
		if err != nil {
			return
		}
		at, arrives := d.send(n)
		if !arrives {
			continue
		}
		select {
		case d.packets <- packet{at, append([]byte(nil), buffer[:n]...)}:
		case <-d.done:
			return
		}
	}
}

// send counts a packet, and returns whether and when it arrives.
func (d *direction) send(bytes int) (at time.Time, arrives bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.last = d.now()
	d.count.Packets++
	d.count.Bytes += bytes
	after, fate := d.line.Send(d.last.Sub(d.began), bytes)
	arrives = fate == line.Delivered && !d.cut
	if !arrives {
		d.count.Gone++
	}
	return d.began.Add(after), arrives
}

// deliver writes packets to the other device when their time has come.
func (d *direction) deliver() {
	var waiting arrivals
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	for {
		for len(waiting) > 0 && !waiting[0].at.After(d.now()) {
			// A write fails only when the device is closing.
			_, _ = d.to.Write(heap.Pop(&waiting).(packet).bytes)
		}
		if len(waiting) > 0 {
			timer.Reset(waiting[0].at.Sub(d.now()))
		}
		select {
		case p := <-d.packets:
			heap.Push(&waiting, p)
		case <-timer.C:
		case <-d.done:
			return
		}
	}
}

// arrivals is a heap (container/heap) of the packets in flight, ordered by arrival time.
type arrivals []packet

func (a arrivals) Len() int           { return len(a) }
func (a arrivals) Less(i, j int) bool { return a[i].at.Before(a[j].at) }
func (a arrivals) Swap(i, j int)      { a[i], a[j] = a[j], a[i] }
func (a *arrivals) Push(p any)        { *a = append(*a, p.(packet)) }
func (a *arrivals) Pop() any {
	last := len(*a) - 1
	p := (*a)[last]
	*a = (*a)[:last]
	return p
}
