package update

import (
	"cmp"
	"encoding/json"
	"errors"
	"strings"
)

// Slots is the A/B update interface of a machine that boots whole images and falls back by itself.
type Slots interface {
	// Image returns the path of the running image, which is the base for deltas.
	Image() string
	// Install puts a verified file into the spare slot, so that the next boot tries it.
	Install(file, version string) error
	// Good confirms that the running image works.
	Good() error
	// Back has the next boot take the former slot.
	Back() error
	// Why returns why the image that was to be tried isn't the running one.
	Why() (why Reason, detail string)
}

// The environment variables of a node that was booted from an image.
const (
	SlotVariable    = "VUNGXA_SLOT"    // the running image
	CrashedVariable = "VUNGXA_CRASHED" // how the node before it ended, if that was a crash
	FailedVariable  = "VUNGXA_FAILED"  // a Reason, a space and a detail, if init recorded a fault
)

// Order is a node's request to its machine's init process, which alone may write the slots.
type Order struct {
	Do      string `json:"do"` // "install", "good" or "back"
	File    string `json:"file,omitempty"`
	Version string `json:"version,omitempty"`
}

const orderFile = "slot.json"

// Ordering implements Slots by leaving an Order on the shelf for the init process.
type Ordering struct {
	Shelf   *Shelf
	Running string // the image's path
	Version string // the node's
	Failed  string // FailedVariable
}

// Image returns the path of the running system image, which is the base for deltas.
func (o Ordering) Image() string { return o.Running }

// Install asks the init process to put a verified image into the spare slot, so that the next boot tries it.
func (o Ordering) Install(file, version string) error {
	return o.leave(Order{"install", file, version})
}

// Good tells the init process that the running image works and is to be kept.
func (o Ordering) Good() error { return o.leave(Order{Do: "good", Version: o.Version}) }

// Back asks the init process to boot the previous image next time.
func (o Ordering) Back() error { return o.leave(Order{Do: "back"}) }

// Why returns why the new image isn't the one running, as init recorded it. Without a record, a power cut is assumed.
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

// TakeOrder reads and removes the request that the node left in dir for the init process, or returns nil if none.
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
