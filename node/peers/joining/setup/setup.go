// Package setup is the wizard that the program shows at its first start, when its data directory has no node yet.
//
// The wizard offers three ways to make a node: to found an office, to found a province, or to join an existing office.
// Packages founding and officejoin do the work. This package lets only one of them run at a time and only one succeed,
// and keeps the state that the page polls while a machine joins. Nothing is written until a person has chosen a way.
package setup

import (
	"context"
	"errors"
	"log/slog"
	"sync"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// Config is what a Wizard needs.
type Config struct {
	Page string // host:port of the wizard's page, which the new node keeps
	// Practice is set if the program was started for practice. Only then is a node founded without a recovery sheet.
	Practice bool
	Founding founding.Config
	Newcomer *officejoin.Newcomer
	// FirstSteps stores the letter, the founder's post and the place for backups in a store that has just been made.
	FirstSteps func(context.Context, *datadir.Self, *keyring.Ring, Founding) error
	// BackupPlaces returns the disks that could take this machine's backups.
	BackupPlaces func() []usbdrive.StickPlace
	// CheckPlace returns an error if a directory can't take them.
	CheckPlace func(path string) error
	Log        *slog.Logger
}

// Wizard backs the routes of the first start. It implements api.Newcomer.
type Wizard struct {
	cfg  Config
	done chan struct{}

	// busy is held while a node is being made, and is never released after one has been. It guards cfg.Newcomer.
	busy    sync.Mutex
	joining sync.WaitGroup // the attempt to join over the network
	lookout lookout

	mu      sync.Mutex // guards the rest
	state   Entering
	verdict chan bool          // takes the verdict on the words that are shown; nil while none are
	cancel  context.CancelFunc // ends the attempt to join over the network
	drive   string
	draft   SetupDraft
	sheet   keyring.Secret // of the latest request that had one
	safe    *founding.Safe // drawn once, so that a reload of the page doesn't void a printed document
}

var errBusy = node.Errorf(node.Conflict, "Máy đang lập văn phòng hoặc đang vào một văn phòng. Hãy chờ một lát.",
	"this machine is founding an office, or joining one; wait a moment")

// New returns a Wizard.
func New(cfg Config) *Wizard {
	w := &Wizard{cfg: cfg, done: make(chan struct{}), cancel: func() {}}
	w.state, w.draft.Values = Entering{State: "none"}, map[string]string{}
	if code := officejoin.DriveCode(cfg.Newcomer); code != "" { // A request was written before this start.
		w.state = Entering{State: "stick", Code: code}
	}
	return w
}

// Done is closed when the directory has become a node.
func (w *Wizard) Done() <-chan struct{} { return w.done }

// Drive returns the USB drive that has brought an office's answer and records, or "".
func (w *Wizard) Drive() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.drive
}

// Secrets returns what opens the node that has been made, if it is a protected one.
func (w *Wizard) Secrets() []keyring.Secret {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.sheet.Kind != keyring.Sheet {
		return officejoin.Secrets(w.cfg.Newcomer)
	}
	return []keyring.Secret{w.sheet}
}

// begin locks busy, and returns the secret of the request's recovery sheet. That is empty if there is none.
func (w *Wizard) begin(sheet *protection.RecoverySheet) (secret keyring.Secret, err error) {
	if sheet != nil {
		if secret, err = protection.SheetSecret(*sheet); err != nil {
			return secret, err
		}
	}
	if !w.busy.TryLock() {
		return secret, errBusy
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.sheet = secret
	return secret, nil
}

// Close ends an attempt to join, and waits for it.
func (w *Wizard) Close() {
	w.mu.Lock()
	cancel := w.cancel
	w.mu.Unlock()
	cancel()
	w.lookout.close()
	w.joining.Wait()
}

// finish ends the work for which busy was locked.
func (w *Wizard) finish(madeNode bool) {
	if madeNode {
		close(w.done)
	} else {
		w.busy.Unlock()
	}
}

// FoundOffice creates an office, and returns its first officer's handle. It goes on
// even if the browser disconnects.
func (w *Wizard) FoundOffice(ctx context.Context, f Founding) (officer string, err error) {
	if err := w.checkSheet(f.Sheet, f.Backups); err != nil {
		return "", err
	}
	sheet, err := w.begin(f.Sheet)
	if err != nil {
		return "", err
	}
	result, err := founding.Office(context.WithoutCancel(ctx), w.withFirstSteps(f), founding.OfficeRequest{
		Commune: f.Commune, Machine: f.Machine, Officer: f.Officer.Name, Password: f.Officer.Password, HTTP: w.cfg.Page,
		Sheet: sheet, Shared: f.Shared, Practice: w.cfg.Practice,
	})
	w.finish(err == nil)
	return result.Officer, err
}

var (
	errNeedsSheet = node.Errorf(node.Invalid, "Hãy in tờ khôi phục và gõ lại mã trên đó trước khi thiết lập máy này.",
		"print the recovery sheet and type its code back before this machine is set up")
	errBackupsNeedSheet = node.Errorf(node.Invalid, "Phải có tờ khôi phục thì mới mở lại được bản sao lưu.",
		"backups need a recovery sheet, which opens them")
)

// checkSheet refuses to found a node without a recovery sheet, unless it is for practice and makes no backups.
func (w *Wizard) checkSheet(sheet *protection.RecoverySheet, backups string) error {
	switch {
	case sheet == nil && !w.cfg.Practice:
		return errNeedsSheet
	case sheet == nil && backups != "":
		return errBackupsNeedSheet
	}
	return nil
}

// withFirstSteps makes the letter, the post and the backups part of founding, so that a failure or a power cut leaves
// no node without them.
func (w *Wizard) withFirstSteps(f Founding) founding.Config {
	cfg := w.cfg.Founding
	cfg.InitStore = func(ctx context.Context, self *datadir.Self, ring *keyring.Ring, password string) error {
		if err := w.cfg.Founding.InitStore(ctx, self, ring, password); err != nil || f.Letter+f.Post+f.Backups == "" {
			return err
		}
		return w.cfg.FirstSteps(ctx, self, ring, f)
	}
	return cfg
}

// Enter starts to join an office over the network. Entering reports the progress.
func (w *Wizard) Enter(r EnterOrder) error {
	sheet, err := w.begin(r.Sheet)
	if err != nil {
		return err
	}
	w.cfg.Newcomer.UseSheet(sheet)
	ctx, cancel := context.WithCancel(context.Background())
	w.mu.Lock()
	defer w.mu.Unlock()
	w.cancel, w.state = cancel, Entering{State: "looking"}
	w.joining.Go(func() {
		defer cancel()
		request := officejoin.Request{Code: r.Code, Address: r.Address, Machine: r.Machine}
		result := Entering{State: "joined"}
		_, err := w.cfg.Newcomer.Join(ctx, request, w.compare)
		if err != nil {
			w.cfg.Log.Warn("the machine has not joined an office", "error", err)
			result = Entering{State: "failed", Problem: jsontype.Reason(err)}
			result.NeedsSheet = errors.Is(err, officejoin.ErrNeedsSheet)
		}
		w.mu.Lock() // Held across finish, so whoever sees the failure can try again at once.
		defer w.mu.Unlock()
		w.state, w.verdict = result, nil
		w.finish(err == nil)
	})
	return nil
}

// compare shows the words, and waits for SameWords.
func (w *Wizard) compare(ctx context.Context, c officejoin.Comparison) (same bool, err error) {
	verdict := make(chan bool, 1)
	w.mu.Lock()
	w.verdict, w.state = verdict, Entering{State: "words", Office: c.Office, Words: c.Words[:]}
	w.mu.Unlock()
	select {
	case same = <-verdict:
		return same, nil
	case <-ctx.Done():
		return false, ctx.Err()
	}
}

// SameWords takes the verdict of the person at this machine on the four words.
func (w *Wizard) SameWords(same bool) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.verdict == nil {
		return officejoin.ErrNoWords
	}
	w.verdict <- same
	w.verdict, w.state.State = nil, "waiting"
	return nil
}

// Entering returns how far joining has come.
func (w *Wizard) Entering() Entering {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.state
}

// Sticks returns the USB drives that are plugged in.
func (w *Wizard) Sticks() []usbdrive.StickPlace { return usbdrive.Mounted() }

// EnterByStick joins an office if its answer is on a USB drive, and otherwise writes the request there.
func (w *Wizard) EnterByStick(ctx context.Context, r EnterByStick) (Entering, error) {
	sheet, err := w.begin(r.Sheet)
	if err != nil {
		return Entering{}, err
	}
	w.cfg.Newcomer.UseSheet(sheet)
	code, joined, err := w.cfg.Newcomer.ByStick(ctx, r.Path, r.Machine)
	defer w.finish(joined && err == nil)
	if errors.Is(err, officejoin.ErrNeedsSheet) {
		return Entering{State: "stick", Code: officejoin.DriveCode(w.cfg.Newcomer), NeedsSheet: true}, nil
	}
	if err != nil {
		return Entering{}, err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.state = Entering{State: "stick", Code: code}
	if joined {
		w.state, w.drive = Entering{State: "joined"}, r.Path
	}
	return w.state, nil
}
