package updates

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"path/filepath"
	"strings"
	"time"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
)

// This file has the part of a node that distributes and installs new releases of the program.
//
// A release is a signed manifest and some large files, its parts. A node keeps them in a directory, its shelf.
//
//   - A [ProvinceService] adds releases and offers them to communes. In a cluster it copies them to the other members.
//   - An [Office] follows the offers. It installs a release, and lets the new program prove itself on trial.
//   - A [Transfer] moves the parts between nodes, in the same sync sessions and USB bundles as attachments.
//
// Both sides answer the job behind `vungxa update`.

const (
	partName = "updates"
	jobName  = "update"
)

// Request is what `vungxa update` asks of a running node.
type Request struct {
	Do         string // trust, add, offer, withdraw, status or now
	Folder     string // that holds a release, or the province's key
	Keys       []ed25519.PublicKey
	Passphrase string
	Version    string
	Communes   []string // empty means all that have joined, or all that have the offer
	AtOnce     bool
}

// Response is the state after a request. A province fills Releases and Outcomes, and an office fills Office.
type Response struct {
	Added    *Release  `json:"added,omitempty"`
	Releases []Release `json:"releases,omitempty"`
	Outcomes []Outcome `json:"outcomes,omitempty"`
	Office   *Standing `json:"office,omitempty"`
}

// Console is the user of the command line.
type Console struct {
	Name string
	// Audit records an event in the audit log.
	Audit func(context.Context, audit.Act) error
	// CheckTrust, unless nil, returns why the user may not choose the release keys of a machine without a province.
	CheckTrust func(context.Context) error
}

// by returns the name of the command's operator, or else of the console's user.
func (c Console) by(ctx context.Context) string { return cmp.Or(cmdguard.OperatorOf(ctx).Name, c.Name) }

// job returns the job that runs handle, and audits each request that has changed something.
func (c Console) job(handle func(context.Context, Request) (Response, error)) part.Job {
	return part.NewJob(jobName, func(ctx context.Context, r Request) (Response, error) {
		response, err := handle(ctx, r)
		if err != nil || r.Do == "status" {
			return response, err
		}
		command := strings.TrimSpace("vungxa update " + r.Do + " " + r.Version)
		return response, c.Audit(ctx, audit.Act{Kind: audit.Update, By: c.by(ctx), About: command})
	})
}

// Unavailable returns the part of a node that takes no updates. It only refuses the command.
func Unavailable() part.Part {
	return part.Part{Name: partName, Jobs: part.RefusedJobs(ErrNoUpdates, jobName)}
}

// OpenShelf returns the shelf of the node in a data directory.
func OpenShelf(dir string, now func() time.Time) *update.Shelf {
	return update.OpenShelf(filepath.Join(dir, Dir), now)
}

// StoreFormat returns the format of the store in a data directory, even one that this program can't read. It returns
// zero, which no program reads, if the format is unknown.
func StoreFormat(dir string) uint32 {
	current, _ := store.ReadCurrent(filepath.Join(dir, datadir.DirStore))
	return uint32(current.Format)
}

// OnTrial reports whether a new program has yet to prove itself.
func OnTrial(shelf *update.Shelf) bool {
	state, _ := shelf.State() // An unreadable state names no trial.
	return state.Trial
}

// FailTrial handles the error that kept the node in dir from opening. If the running version is on trial, it ends the
// trial and returns [update.ErrAgain], so that the previous program is started. Otherwise it returns cause.
func FailTrial(shelf *update.Shelf, slots update.Slots, dir, running string, cause error) error {
	state, _ := shelf.State()
	if cause == nil || !state.Trial || update.Compare(state.Next.Version, running) != 0 {
		return cause
	}
	err := GiveUp(shelf, slots, *state.Next, update.Store, Detail(cause, dir))
	return errors.Join(update.ErrAgain, err)
}
