package api

import (
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/schema"
)

// Sticks syncs a node by USB drive, for places without a network connection. A path is a directory on this machine that
// the node's user can open.
type Sticks interface {
	// Sticks lists the USB drives that are plugged in, and the devices that they can be written for.
	Sticks() (StickPlaces, error)
	// InspectStick lists the bundles on a USB drive, and changes nothing.
	InspectStick(ctx context.Context, path string) (StickContents, error)
	// SwapStick imports the bundles for this node, and exports what the recipients lack.
	SwapStick(ctx context.Context, order StickOrder) (StickSwapped, error)
}

// StickPlaces lists the USB drives that are plugged in, and the devices that they can be written for.
type StickPlaces struct {
	Sticks  list[StickPlace]  `json:"sticks"`
	Readers list[StickReader] `json:"readers" doc:"The devices that can be written for."`
	Ready   bool              `json:"ready" doc:"This device's certificate names a key for bundles, so it can read them."`
}

// StickPlace is a mounted USB drive or other removable disk.
type StickPlace struct {
	Path  string `json:"path"`
	Label string `json:"label"`
	Free  int64  `json:"free" doc:"Bytes."`
}

// StickReader is a device to which data can be sent by USB drive.
type StickReader struct {
	Device    string `json:"device"`
	Name      string `json:"name"`
	Role      string `json:"role" enum:"box,laptop,province"`
	Connected bool   `json:"connected"`
	Proposed  bool   `json:"proposed" doc:"A stick is for it: no line reaches it, or lines reach all. Where there are many, none is."`
	Key       bool   `json:"key" doc:"Its certificate names a key for bundles."`
	Carried   uint64 `json:"carried" doc:"Saves that are on their way to it and not known to have arrived."`
}

// StickContents lists the bundles on a USB drive.
type StickContents struct {
	Path  string          `json:"path"`
	Free  int64           `json:"free" doc:"Bytes."`
	Note  *label          `json:"note,omitempty" doc:"A warning: this is the machine's own disk."`
	Files list[StickFile] `json:"files"`
	Asks  list[string]    `json:"asks,omitempty" doc:"Communes whose requests to join this province are on it."`
}

// StickFile describes a bundle on a USB drive.
type StickFile struct {
	Name       string       `json:"name"`
	Size       int64        `json:"size" doc:"Bytes."`
	ModifiedMS int64        `json:"modified_ms" doc:"By the clock of the machine that wrote it."`
	State      string       `json:"state" enum:"ready,taken,waiting,no-room,refused,ours,arrived,foreign,partial,short,altered,unknown,irregular,stranger,unread,stuck"`
	Says       label        `json:"says" doc:"What that means, and what to do."`
	By         string       `json:"by" doc:"Name of the device that wrote it, where that can be read."`
	To         list[string] `json:"to" doc:"Names of its readers, of one that was written here."`
	Readers    int          `json:"readers" doc:"0: unknown."`
	Part       uint64       `json:"part" doc:"From 1; 0: unknown."`
	Last       bool         `json:"last" doc:"No part follows."`
	Entries    uint64       `json:"entries" doc:"Saves in it, by the word of the device that wrote it."`
	Refused    list[label]  `json:"refused" doc:"Why something of it was not taken."`
}

// StickOrder is a request to sync with a USB drive.
type StickOrder struct {
	Path string   `json:"path" minLength:"1" maxLength:"4096"`
	To   []string `json:"to" maxItems:"64" nullable:"false" doc:"Devices to write for, beside those whose bundles are on it."`
	GoOn bool     `json:"go_on,omitempty" doc:"Write only what had no room on the last stick."`
}

// StickSwapped is the result of a sync with a USB drive: what was imported and what was written.
type StickSwapped struct {
	Path     string             `json:"path"`
	Files    list[StickFile]    `json:"files" doc:"What the stick brought."`
	Entries  int                `json:"entries" doc:"Saves that were taken in."`
	Receipts int                `json:"receipts" doc:"Receipts that were."`
	Written  list[StickWritten] `json:"written"`
}

// StickWritten describes what was written to a USB drive for one recipient.
type StickWritten struct {
	Device  string       `json:"device"`
	Name    string       `json:"name"`
	Files   list[string] `json:"files"`
	Bytes   int64        `json:"bytes"`
	Entries uint64       `json:"entries"`
	// Attachments are counted where their last piece is written.
	Attachments int             `json:"attachments" doc:"How many are in it to their end."`
	More        bool            `json:"more" doc:"There was no room for all."`
	Problem     optional[label] `json:"problem"`
	// ReadOnly doesn't prevent importing from the drive.
	ReadOnly bool `json:"read_only" doc:"The stick can't be written on."`
}

// NewLabel converts a text into the bilingual form that responses use.
func NewLabel(t node.Text) label { return labelOf(t) }

// Trouble converts an error into a message for [StickWritten.Problem]. The result is empty if err is nil.
func Trouble(err error) optional[label] {
	if err == nil {
		return optional[label]{}
	}
	l := labelOf(node.Reason(err))
	return optional[label]{Value: &l}
}

type stickPlacesOutput struct{ Body StickPlaces }

type stickInspectInput struct {
	Body struct {
		Path string `json:"path" minLength:"1" maxLength:"4096"`
	}
}

type stickContentsOutput struct{ Body StickContents }

type stickSwapInput struct{ Body StickOrder }

type stickSwappedOutput struct{ Body StickSwapped }

func (s *server) registerSticks(api huma.API) {
	add(s, api, s.signedIn(schema.Write, http.MethodGet, "/sticks", "sticks", "Removable disks, and the devices that they can carry to."),
		func(context.Context, *struct{}) (*stickPlacesOutput, error) {
			if s.Sticks == nil {
				return nil, errNoSticks
			}
			p, err := s.Sticks.Sticks()
			return &stickPlacesOutput{p}, err
		})
	inspect := s.signedIn(schema.Write, http.MethodPost, "/sticks/inspect", "inspect-stick", "What lies on a stick; nothing is changed.")
	inspect.Middlewares = append(inspect.Middlewares, unhurried)
	add(s, api, inspect, func(ctx context.Context, in *stickInspectInput) (*stickContentsOutput, error) {
		if s.Sticks == nil {
			return nil, errNoSticks
		}
		c, err := s.Sticks.InspectStick(ctx, in.Body.Path)
		return &stickContentsOutput{c}, err
	})
	swap := s.signedIn(schema.Write, http.MethodPost, "/sticks/swap", "swap-stick", "Take in what a stick brings for this node, and write what its readers lack.")
	swap.Middlewares = append(swap.Middlewares, unhurried)
	add(s, api, swap, func(ctx context.Context, in *stickSwapInput) (*stickSwappedOutput, error) {
		if s.Sticks == nil {
			return nil, errNoSticks
		}
		r, err := s.Sticks.SwapStick(ctx, in.Body)
		return &stickSwappedOutput{r}, err
	})
}

var errNoSticks = node.Errorf(node.Unavailable, "Nút này không dùng được USB.", "this node can't use sticks")

type unhurriedKey struct{}

// unhurried is a middleware that lifts the response's deadline, since a USB drive may be slow.
func unhurried(ctx huma.Context, next func(huma.Context)) {
	_, w := humago.Unwrap(ctx)
	control := http.NewResponseController(w)
	if err := control.SetWriteDeadline(time.Time{}); err != nil {
		return // the connection is gone
	}
	next(huma.WithValue(ctx, unhurriedKey{}, control))
}

// bodyRead lifts the body's deadline of an unhurried operation, at which its context would
// end too.
func bodyRead(ctx context.Context) error {
	if control, ok := ctx.Value(unhurriedKey{}).(*http.ResponseController); ok {
		return control.SetReadDeadline(time.Time{})
	}
	return nil
}
