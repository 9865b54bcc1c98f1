package hamletforms

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"image/jpeg"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Why a province refuses what a phone asks.
var (
	ErrUnknownSlip  = errors.New("the province has no such slip")
	ErrWithdrawn    = errors.New("the slip was withdrawn")
	ErrInvalid      = errors.New("the form or the photo is malformed")
	ErrTooManyForms = errors.New("the slip has sent too many forms")
	ErrPhotosFull   = errors.New("there is no room for more photos")
)

// Intake is all that a hamlet's phone can do at a province. It returns nothing that a phone has sent.
//
// Its saves aren't [downlink.Derived], so a restored province takes forms for a commune that it hasn't heard from. That
// replaces nothing: a form that is sent again gets the same values, apart from its time of receipt, of which the
// earliest counts. The office's fields are never written here, and its order to erase covers later writes too.
type Intake struct {
	part.Env
	SaveIn downlink.SaveIn
	// CatchUp waits until this member has applied all that is committed.
	CatchUp func(context.Context) error
	HasFile func(attach.Hash) (bool, error)
	PutFile func(context.Context, io.Reader) error
	Room    func() (store.Room, error) // on the disk of the data directory

	saving sync.Mutex // held from looking for a form until it is saved
	quota  quota
	names  hamletNames
}

// Sender is a slip that is in force.
type Sender struct {
	Scope  crdt.Scope
	Key    string // the hash of its secret
	Hamlet string // its code
	forms  []string
}

// Sender finds the slip that has a secret in a commune.
func (in *Intake) Sender(commune, secret string) (Sender, error) {
	scope, key := downlink.ScopeOf(commune), slipKey(secret)
	slip, err := in.Find(slips.Name(), slips.IDOf(scope, key))
	switch {
	case err != nil:
		return Sender{}, err
	case slip == nil || slip.Deleted || slip.Scope != scope:
		return Sender{}, ErrUnknownSlip
	case slips.Withdrawn.Get(slip.Values):
		return Sender{}, ErrWithdrawn
	}
	return Sender{scope, key, slips.Hamlet.Get(slip.Values), slips.Forms.Get(slip.Values)}, nil
}

// Find returns nil if there is no such record. What it returns must not reach a phone.
func (in *Intake) Find(collection string, id crdt.RecordID) (*engine.Held, error) {
	c, has := in.Pack().Collection(collection)
	if !has {
		return nil, nil
	}
	record, err := in.Unfiltered.GetHeld(c, id)
	if node.CodeOf(err) == node.NotFound {
		return nil, nil
	}
	return &record, err
}

// Offered returns a slip's forms, as they are defined today.
func (in *Intake) Offered(from Sender) []Form {
	pack := *in.Pack() // A province doesn't read the confidential registers, but it knows their fields.
	pack.Collections = slices.Concat(pack.Collections, pack.SafeCopies)
	return slices.DeleteFunc(Forms(&pack), func(form Form) bool { return !slices.Contains(from.forms, form.ID) })
}

// HamletName returns today's name of a slip's hamlet, or of the one that it was merged into.
func (in *Intake) HamletName(from Sender) (string, error) {
	return in.names.of(in.Env, place{from.Scope, from.Hamlet})
}

// Accept saves a form, unless the commune has one with its ID.
//
// A correction keeps its reference whatever this machine knows of the old form, which may arrive later. Whoever reads
// the reference checks that both forms are of one hamlet and one kind.
func (in *Intake) Accept(ctx context.Context, from Sender, id string, sent Submission) error {
	values, err := sent.values(in.Pack())
	if err != nil {
		return err
	}
	if sent.Corrects == id {
		return ErrInvalid
	} else if sent.Corrects != "" {
		values = append(values, forms.Corrects.Set(forms.IDOf(from.Scope, sent.Corrects).String()))
	}
	saved, err := in.SaveOnce(ctx, from, forms.Collection, id, func() ([]fields.Value, error) {
		return append(values, forms.Hamlet.Set(from.Hamlet), forms.Slip.Set(from.Key),
			forms.Received.Set(in.Now().UnixMilli())), in.quota.check(in.Env, from, amount{forms: 1})
	})
	if saved {
		in.quota.add(from, amount{forms: 1})
	}
	return err
}

// SaveOnce creates the record with a key in a slip's commune, unless there is one. This member saves nothing else for
// phones from the call of values until then.
func (in *Intake) SaveOnce(
	ctx context.Context, from Sender, c fields.Collection, key string, values func() ([]fields.Value, error),
) (saved bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, saveTime)
	defer cancel()
	if err := in.CatchUp(ctx); err != nil { // Another member may have taken it just now.
		return false, err
	}
	in.saving.Lock()
	defer in.saving.Unlock()
	if record, err := in.Find(c.Name(), c.IDOf(from.Scope, key)); record != nil || err != nil {
		return false, err
	}
	given, err := values()
	if err == nil {
		err = in.save(from, c.NewSave(program, c.Put(key, given...)))
	}
	return err == nil, err
}

// saveTime bounds the wait for a cluster that has lost its majority.
const saveTime = 20 * time.Second

// save doesn't use the request's context. That comes from a loop, and so is derived. It also ends when a link breaks,
// which shouldn't undo what has taken so long to arrive.
func (in *Intake) save(from Sender, save engine.Save) error {
	save.Scope = from.Scope
	ctx, cancel := context.WithTimeout(context.Background(), saveTime)
	defer cancel()
	_, err := in.SaveIn(ctx, []engine.Save{save})
	if code := node.CodeOf(err); code == node.Invalid || code == node.TooLarge {
		return ErrInvalid // Its text could quote an answer.
	}
	return err
}

// Progress is how far a form has come.
type Progress struct {
	State  string  // unknown, province, office, entered or returned
	Reason string  // of a return, in Vietnamese
	Held   bool    // the office has the form and all its photos, or has erased them
	Wanted []Photo // those that this machine lacks

	Erased  bool // the office has erased it, or restricted its record
	Missed  bool // it was erased before the office had all its photos, and takes no more
	Foreign bool // it is another hamlet's, so this slip can't correct it
}

// Progress returns the state of a form. Its random ID is the proof of having written it, so a new slip can ask too.
func (in *Intake) Progress(from Sender, id string) (Progress, error) {
	form, err := in.Find(Collection, forms.IDOf(from.Scope, id))
	if form == nil || err != nil {
		return Progress{State: "unknown"}, err
	}
	level, erased := forms.Held.Get(form.Values), len(form.Erased) > 0
	p := Progress{State: stateOf(form.Values), Held: level >= holdsAll || erased}
	p.Erased, p.Missed = erased, erased && level < holdsAll
	if code := forms.Hamlet.Get(form.Values); code != from.Hamlet { // They may have been merged.
		its, failed := in.names.of(in.Env, place{from.Scope, code})
		own, err := in.HamletName(from)
		if err = errors.Join(failed, err); err != nil {
			return p, err
		}
		p.Foreign = its != own
	}
	switch {
	case p.State == stateReturned:
		p.Reason = reasons[forms.Returned.Get(form.Values)].VI
	case p.State == stateWaiting && (p.Held || level >= holdsForm):
		p.State = "office"
	case p.State == stateWaiting:
		p.State = "province"
	}
	if !p.Held {
		p.Wanted, err = lacking(form.Values, in.HasFile)
	}
	return p, err
}

// lacking returns the announced photos that a form doesn't have yet, or whose content isn't here.
func lacking(form map[string]any, hasFile func(attach.Hash) (bool, error)) (photos []Photo, err error) {
	for _, photo := range announced(form) {
		here := photo.isIn(form)
		if here {
			if here, err = hasFile(photo.Hash); err != nil {
				return nil, err
			}
		}
		if !here {
			photos = append(photos, photo)
		}
	}
	return photos, nil
}

// Expect returns the size of a photo that a form has announced, and whether it is still wanted. It is cheap, so that a
// photo for which there is no room is refused before it travels.
func (in *Intake) Expect(from Sender, id string, hash attach.Hash) (size int, wanted bool, err error) {
	form, err := in.Find(Collection, forms.IDOf(from.Scope, id))
	if form == nil || err != nil {
		return 0, false, cmp.Or(err, ErrInvalid)
	}
	isThis := func(p Photo) bool { return p.Hash == hash }
	all := announced(form.Values)
	i := slices.IndexFunc(all, isThis)
	if i < 0 {
		return 0, false, ErrInvalid
	}
	progress, err := in.Progress(from, id)
	if wanted = slices.ContainsFunc(progress.Wanted, isThis); wanted && err == nil {
		err = in.checkRoomForPhoto(from)
	}
	return all[i].Size, wanted, err
}

// maxPhotoSide is in pixels. A small file can claim to be a picture that no browser has the memory for.
const maxPhotoSide = 4096

// AddPhoto stores a whole photo, if it is a JPEG that the form has announced.
func (in *Intake) AddPhoto(ctx context.Context, from Sender, id string, content []byte) error {
	photo := Photo{sha256.Sum256(content), len(content)}
	if picture, err := jpeg.DecodeConfig(bytes.NewReader(content)); err != nil ||
		max(picture.Width, picture.Height) > maxPhotoSide {
		return ErrInvalid
	}
	in.saving.Lock()
	defer in.saving.Unlock()
	if _, wanted, err := in.Expect(from, id, photo.Hash); !wanted || err != nil {
		return err
	}
	form, err := in.Find(Collection, forms.IDOf(from.Scope, id))
	if err != nil {
		return err
	}
	number := slices.Index(announced(form.Values), photo) + 1
	if number == 0 {
		return ErrInvalid
	}
	if err := in.PutFile(context.WithoutCancel(ctx), bytes.NewReader(content)); err != nil || photo.isIn(form.Values) {
		return err
	}
	name := fmt.Sprintf("anh-%d.jpg", number)
	file := schema.File{Hash: photo.Hash, Size: int64(photo.Size), Type: "image/jpeg", Name: name}
	change := forms.Update(form.ID, files.Set(append(slices.Clip(files.Get(form.Values)), file.Item())))
	change.Seen = form.Version // This keeps a photo that another member adds meanwhile.
	if err = in.save(from, forms.NewSave(program, change)); err == nil {
		in.quota.add(from, amount{photos: 1})
	}
	return err
}
