// Package objectstore is the part of a province's server that keeps attachments in an S3-compatible object store.
//
// Attachments always arrive in the server's directory, so syncing never waits for the object store. Once an
// administrator has named a bucket, a loop uploads each one, notes that in a local index, and later removes the
// directory's copy. Only then is the office told that the province has the file. A read copies it back for a while.
//
// The members of a cluster share the [Settings], which include the provincial file key. They don't share the index:
// a member finds out by itself that another has uploaded a file. FORMAT.md of package attach specifies the objects.
package objectstore

import (
	"cmp"
	"context"
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/s3"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
)

// The kinds of local items.
const (
	kindSettings = "scanstore"     // the shared Settings
	kindStored   = "scan"          // by hash: the bucket has this attachment
	kindErased   = "scan-erasure"  // by hash: the attachment was erased, and its object is still to be deleted
	kindDeleting = "scan-deleting" // by hash: when a member announced that it would delete the object
)

// The jobs of the command line.
const (
	JobUse    = "scans-use"
	JobStatus = "scans-status"
	JobCheck  = "scans-check"
)

const (
	moveLoop  = "scans.move"
	passEvery = 30 * time.Second
	// After a failure, reads fail at once for this long, so that an outage doesn't hold up every sync session.
	restAfterFailure = 10 * time.Second
	// maxQueued bounds the attachments that wait for the loop. It finds any others in the directory later.
	maxQueued = 4096
)

// Config is what a Service works with.
type Config struct {
	Store       *store.Store
	Attachments *attach.Store
	// Engine is a function because the engine may already erase attachments while it is being opened.
	Engine func() *engine.Engine
	Scopes []crdt.Scope
	// Share writes a local item on every member.
	Share func(ctx context.Context, kind, name string, value []byte) error
	// Clustered reports whether the province has other members.
	Clustered func() bool
	// UpToDate returns once this server has applied everything that the cluster has committed.
	UpToDate func(context.Context) error
	// SameProgram returns an error unless all members run this program.
	SameProgram func(context.Context) error
	// Stored is told of each attachment that the bucket is newly known to have.
	Stored func(attach.Hash)
	Now    func() time.Time
	Clock  *clock.Clock // if it is nil, Now is taken as true
	Rand   io.Reader
}

// Service keeps a server's attachments in its bucket. It does nothing until one is named.
type Service struct {
	cfg    Config
	client s3.Client // without a bucket, which the settings name
	wake   loop.Signal

	working sync.Mutex             // held while objects are written or deleted; guards lookups
	lookups map[attach.Hash]lookup // when missing attachments are next looked for in the bucket

	versioned atomic.Bool // the last try to delete erased objects found that the bucket keeps them

	mu       sync.Mutex // guards the fields below
	queued   map[attach.Hash]bool
	failedAt time.Time
	failure  error
	outage   error // why the last pass couldn't use the object store
}

// New returns a Service, and makes the attachments read through to it.
func New(cfg Config) *Service {
	s := &Service{
		cfg: cfg, client: s3.Client{HTTP: s3.NewHTTPClient(), Now: cfg.Now}, wake: loop.NewSignal(),
		queued: map[attach.Hash]bool{},
	}
	cfg.Attachments.SetRemote(s)
	return s
}

// Part returns what the Service adds to a node.
func (s *Service) Part() part.Part {
	return part.Part{
		Name: "scans",
		Jobs: []part.Job{
			part.NewJob(JobUse, s.Use), part.NewJob(JobStatus, s.Status), part.NewJob(JobCheck, s.Check),
		},
		Items: []part.Item{{Kind: kindSettings, Apply: s.apply}},
		Loops: []loop.Loop{{
			Name: moveLoop, Run: s.Move, Every: passEvery, Wake: s.wake, Backoff: loop.Backoff{Max: passEvery},
		}},
		Close: func() error {
			s.client.HTTP.CloseIdleConnections()
			return nil
		},
	}
}

// apply takes in a shared item. A notice about an object is obeyed, but not stored.
func (s *Service) apply(item hub.Item, store func() error) error {
	defer s.wake.Notify()
	if item.Name != nameLost && item.Name != nameDeleting {
		return store()
	}
	h, _ := attach.ParseHash(string(item.Value))
	if item.Name == nameDeleting {
		if err := s.expectDeletion(h); err != nil {
			return err
		}
	}
	if err := s.noteLost(h); node.CodeOf(err) != node.Damaged { // Damage in the index must not stop the member.
		return err
	}
	return nil
}

// Unavailable returns the part of an office, which refuses the commands.
func Unavailable() part.Part {
	err := node.Errorf(node.Invalid,
		"Chỉ máy chủ tỉnh mới dùng kho đối tượng.", "only a province's server uses an object store")
	return part.Part{Name: "scans", Jobs: part.RefusedJobs(err, JobUse, JobStatus, JobCheck)}
}

// InUse reports whether a bucket has been named.
func (s *Service) InUse() (bool, error) { return s.hasItem(kindSettings, nameSettings) }

// Holds implements attach.Remote.
func (s *Service) Holds(h attach.Hash) (bool, error) { return s.hasItem(kindStored, h.String()) }

// Want asks the loop to upload an attachment, or to look for it in the bucket if it isn't here.
func (s *Service) Want(h attach.Hash) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.queued) < maxQueued {
		s.queued[h] = true
	}
	if s.failure == nil { // During an outage, the loop's backoff sets the pace.
		s.wake.Notify()
	}
}

var errNotHere = node.Errorf(node.NotFound,
	"Tệp đính kèm này chưa có trên máy này.", "this attachment is not on this device")

// Fetch implements attach.Remote. An object that is missing or damaged is requested from the office again.
func (s *Service) Fetch(h attach.Hash, keep func(io.Reader) error) error {
	held, err := s.Holds(h)
	if err != nil {
		return err
	} else if !held {
		return s.fetchUnlisted(h, keep)
	}
	if err := s.download(h, keep); !isLost(err) {
		return err
	}
	if err := s.requestAgain(context.Background(), h); err != nil {
		return err
	}
	return node.Errorf(node.NotFound,
		"Tệp này bị mất hoặc hỏng trong kho đối tượng. Tỉnh đã yêu cầu xã gửi lại.",
		"this file is missing or damaged in the object store; the office has been asked for it again")
}

// fetchUnlisted tries the bucket for an attachment that the index lacks. Another member may have uploaded it, and the
// loop can take hours to find that out.
func (s *Service) fetchUnlisted(h attach.Hash, keep func(io.Reader) error) error {
	if inUse, err := s.InUse(); err != nil || !inUse {
		return cmp.Or(err, error(errNotHere))
	}
	if used, err := s.isReferredTo(h); err != nil || !used {
		return cmp.Or(err, error(errNotHere))
	}
	if err := s.download(h, keep); isLost(err) {
		return errNotHere
	} else if err != nil {
		return err
	}
	if _, err := s.addToIndex(h); err != nil {
		return err
	}
	if used, err := s.isReferredTo(h); err != nil || used {
		return err
	}
	return s.dropFromIndex(h) // It was erased meanwhile.
}

func (s *Service) download(h attach.Hash, keep func(io.Reader) error) error {
	if err := s.recentFailure(); err != nil {
		return err
	}
	b, err := s.bucket()
	if err != nil {
		return err
	}
	return s.noteOutcome(b.read(context.Background(), h, keep))
}

// isLost reports whether the bucket has answered, but without the attachment.
func isLost(err error) bool { return errors.Is(err, errAbsent) || node.CodeOf(err) == node.Damaged }

// requestAgain tells every member of a lost object, because its office may be connected to any of them.
func (s *Service) requestAgain(ctx context.Context, h attach.Hash) error {
	if !s.cfg.Clustered() {
		return s.noteLost(h)
	}
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	return s.cfg.Share(ctx, kindSettings, nameLost, []byte(h.String()))
}

// noteLost has an attachment uploaded again from the directory, or else requested from its office.
func (s *Service) noteLost(h attach.Hash) error {
	if err := s.dropFromIndex(h); err != nil {
		return err
	}
	defer s.Want(h)
	return s.cfg.Engine().LostIn(s.cfg.Scopes, h)
}

func (s *Service) dropFromIndex(h attach.Hash) error {
	return s.cfg.Store.Update(func(tx *store.Tx) error { return tx.DeleteLocal(kindStored, h.String()) })
}

func (s *Service) isReferredTo(h attach.Hash) (bool, error) {
	return s.cfg.Engine().PointsTo(s.cfg.Scopes, h)
}

// Erase forgets an erased attachment at once, and notes that its object is to be deleted. It uses no network.
func (s *Service) Erase(h attach.Hash) error {
	if used, err := s.InUse(); err != nil || !used {
		return err
	}
	defer s.wake.Notify()
	return s.cfg.Store.Update(func(tx *store.Tx) error {
		return errors.Join(tx.DeleteLocal(kindStored, h.String()), tx.PutLocal(kindErased, h.String(), []byte{1}))
	})
}

func (s *Service) hasItem(kind, name string) (has bool, err error) {
	err = s.cfg.Store.View(func(tx *store.Tx) error {
		value, err := tx.Local(kind, name)
		has = value != nil
		return err
	})
	return has, err
}

// noteOutcome remembers whether the object store works, and returns err.
func (s *Service) noteOutcome(err error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil || node.CodeOf(err) == node.Unavailable {
		s.failure, s.failedAt = err, s.cfg.Now()
	}
	return err
}

func (s *Service) recentFailure() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.cfg.Now().Sub(s.failedAt).Abs() < restAfterFailure {
		return s.failure
	}
	return nil
}

// notePass remembers whether a pass has failed because of the object store, and not of this server or its cluster.
func (s *Service) notePass(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.outage = nil; errors.As(err, new(requestError)) || errors.Is(err, errNoMarker) {
		s.outage = err
	}
}

// Outages returns the object store's outage, if the last pass has met one.
func (s *Service) Outages() []trouble.Outage {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.outage == nil {
		return nil
	}
	return []trouble.Outage{{Code: trouble.ObjectStore, Cause: s.outage, Loop: moveLoop}}
}
