package update

import (
	"cmp"
	"encoding/json"
	"errors"
	"strings"
)

// Slots is a machine that boots whole images, and whose firmware falls back by itself.
type Slots interface {
	// Image is the path of the running image, from which deltas start.
	Image() string
	// Install puts a verified file into the spare slot, so that the next boot tries it.
	Install(file, version string) error
	// Good says that the running image works.
	Good() error
	// Back has the next boot take the former slot.
	Back() error
	// Why says why the image that was to be tried isn't the running one.
	Why() (why Reason, detail string)
}

// What a node that was started from an image finds in its environment.
const (
	SlotVariable    = "VUNGXA_SLOT"    // the running image
	CrashedVariable = "VUNGXA_CRASHED" // how the node before it ended, if that was a crash
	FailedVariable  = "VUNGXA_FAILED"  // a Reason, a space and a detail, if the first process knows of a fault
)

// Order is what a node wants of the first process of its machine, which alone may write the slots.
type Order struct {
	Do      string `json:"do"` // "install", "good" or "back"
	File    string `json:"file,omitempty"`
	Version string `json:"version,omitempty"`
}

const orderFile = "slot.json"

// Ordering is Slots for a node that leaves an Order on its shelf.
type Ordering struct {
	Shelf   *Shelf
	Running string // the image's path
	Version string // the node's
	Failed  string // FailedVariable
}

// Image implements Slots.
func (o Ordering) Image() string { return o.Running }

// Install implements Slots.
func (o Ordering) Install(file, version string) error {
	return o.leave(Order{"install", file, version})
}

// Good implements Slots.
func (o Ordering) Good() error { return o.leave(Order{Do: "good", Version: o.Version}) }

// Back implements Slots.
func (o Ordering) Back() error { return o.leave(Order{Do: "back"}) }

// Why implements Slots. Where nobody has seen a fault, the power has gone.
func (o Ordering) Why() (Reason, string) {
	why, detail, _ := strings.Cut(o.Failed, " ")
	return cmp.Or(Reason(why), Interrupted), detail
}

func (o Ordering) leave(order Order) error {
	b, err := json.Marshal(order)
	if err != nil {
		return err
	}
	return o.Shelf.Put(orderFile, b)
}

// TakeOrder reads and removes the order on a shelf; nil: there is none.
func TakeOrder(dir string) (o *Order, err error) {
	const taken = orderFile + ".taken" // so that an order which comes meanwhile isn't removed
	s := OpenShelf(dir, nil)
	if err := s.disk.Rename(orderFile, taken); err != nil {
		return nil, unlessAbsent(err)
	}
	b, err := s.Get(taken)
	if err == nil {
		err = json.Unmarshal(b, &o)
	}
	return o, errors.Join(err, s.disk.Remove(taken), s.disk.Sync())
}
