package hamletforms

import (
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// These limits bound what a stolen slip can store. They count the forms of the last quotaPeriod, and their photos. A
// hamlet of 300 households sends 300 forms and 900 photos after a storm.
const (
	quotaPeriod   = 30 * 24 * time.Hour
	formsPerSlip  = 1500
	photosPerSlip = 1500
	photosInTotal = 50_000 // at most 10 GB
	// keptFree is twice the room below which a large store stops writing. A small disk keeps a quarter free.
	keptFree = 2 << 30

	// recountEvery is how long a member goes without learning what the others have taken.
	recountEvery = 10 * time.Minute
)

// checkRoomForPhoto keeps photos from taking the room that texts and the offices' syncing need.
func (in *Intake) checkRoomForPhoto(from Sender) error {
	room, err := in.Room()
	if err != nil {
		return err
	}
	if room.Free < min(keptFree, room.Total/4) {
		return ErrPhotosFull
	}
	return in.quota.check(in.Env, from, amount{photos: 1})
}

type amount struct{ forms, photos int }

// quota counts from the records, so it outlasts a restart. Between two counts it adds what this member saves.
type quota struct {
	mu        sync.Mutex // guards the rest
	countedAt time.Time
	bySlip    map[string]amount
	photos    int
}

// check returns an error if a slip may not add so much.
func (q *quota) check(env part.Env, from Sender, more amount) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	if now := env.Now(); now.Sub(q.countedAt).Abs() > recountEvery {
		if err := q.count(env.Unfiltered, now); err != nil {
			return err
		}
	}
	switch used := q.bySlip[from.Key]; {
	case more.forms > 0 && used.forms+more.forms > formsPerSlip:
		return ErrTooManyForms
	case more.photos > 0 && (used.photos+more.photos > photosPerSlip || q.photos+more.photos > photosInTotal):
		return ErrPhotosFull
	}
	return nil
}

func (q *quota) count(records *engine.Engine, now time.Time) error {
	recent := subset.Dated{
		Field: forms.Received.Name(), FromMS: now.Add(-quotaPeriod).UnixMilli(), ToMS: now.Add(quotaPeriod).UnixMilli(),
	}
	bySlip, photos := map[string]amount{}, 0
	err := records.EachPlacedCandidate(Collection, []subset.Subset{recent}, func(form engine.Placed) error {
		if at := forms.Received.Get(form.Values); at >= recent.FromMS && at <= recent.ToMS {
			slip, n := forms.Slip.Get(form.Values), len(files.Get(form.Values))
			bySlip[slip], photos = amount{bySlip[slip].forms + 1, bySlip[slip].photos + n}, photos+n
		}
		return nil
	})
	if err == nil {
		q.countedAt, q.bySlip, q.photos = now, bySlip, photos
	}
	return err
}

// add follows a successful check.
func (q *quota) add(from Sender, more amount) {
	q.mu.Lock()
	defer q.mu.Unlock()
	used := q.bySlip[from.Key]
	q.bySlip[from.Key], q.photos = amount{used.forms + more.forms, used.photos + more.photos}, q.photos+more.photos
}
