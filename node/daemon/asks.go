package daemon

import (
	"context"
	"errors"
	"runtime"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/asks"
	"github.com/vungxa/vungxa/node/journal"
	"github.com/vungxa/vungxa/node/roadmap"
	"github.com/vungxa/vungxa/node/rules"
)

// errands is what a machine does for its province without a person.
type errands struct {
	sync.Mutex
	journal  journal.Journal
	settled  bool   // nothing was left to do ...
	revision uint64 // ... with these asks and rules
}

func (d *Daemon) openJournal() error {
	d.opts.Log = d.errands.journal.Tee(d.opts.Log)
	return nil
}

func (d *Daemon) askReader() asks.Reader {
	return asks.Reader{Records: d.engine, Pack: d.pack, Now: d.opts.Now}
}

// asking is nil except at a province.
func (d *Daemon) asking() *asks.Province {
	if d.desk == nil {
		return nil
	}
	return &asks.Province{Reader: d.askReader(), SaveIn: d.SaveIn, Rand: d.opts.Rand}
}

// canBeAsked is false on a hub, and in an organisation that never joins a province.
func (d *Daemon) canBeAsked() bool {
	_, ok := d.pack.Collection(asks.Collection)
	return ok && d.hub == nil
}

func (d *Daemon) asked() *asks.Office {
	if !d.canBeAsked() {
		return nil
	}
	return &asks.Office{Reader: d.askReader(), Engine: d.engine, Machine: askedMachine{d}, Device: d.self.Claims.Device.String(), Name: d.self.Claims.Name}
}

func (d *Daemon) ruleBook() *rules.Book {
	book := &rules.Book{Pack: d.pack, Engine: d.engine}
	if d.desk != nil {
		book.Communes, book.SaveIn = d.desk.Desk.Communes, d.SaveIn
	}
	return book
}

// errandsEvery is how often the journal is stored, and what failed is tried again.
const errandsEvery = 10 * time.Minute

// followProvince runs errands as they arrive, until ctx ends.
func (d *Daemon) followProvince(ctx context.Context) error {
	tick := time.NewTicker(errandsEvery)
	defer tick.Stop()
	for d.canBeAsked() && ctx.Err() == nil {
		changed := d.engine.Changed()
		if !d.runErrands(ctx) {
			changed = nil
		}
		select {
		case <-changed:
			continue
		case <-tick.C:
		case <-ctx.Done():
		}
		if err := unlessReadOnly(d.errands.journal.Flush(d.engine)); err != nil {
			d.opts.Log.Warn("the journal can't be stored", "error", err)
		}
	}
	return nil
}

// runErrands reports whether all went well. A failure stops nothing else.
func (d *Daemon) runErrands(ctx context.Context) bool {
	e := &d.errands
	e.Lock()
	defer e.Unlock()
	revision := d.engine.Revision(asks.Collection) + d.engine.Revision(rules.Collection)
	revision += d.engine.Revision(roadmap.Phases) + d.engine.Revision(roadmap.News)
	if !d.canBeAsked() || e.settled && e.revision == revision {
		return true
	}
	confirming := errors.Join(d.ruleBook().Confirm(ctx), d.onRoad().Confirm(ctx))
	waits, err := d.asked().Work(ctx)
	if err = errors.Join(confirming, err); err != nil && ctx.Err() == nil {
		d.opts.Log.Warn("what the province has asked for is tried again later", "error", err)
	}
	e.settled, e.revision = err == nil && !waits, revision
	return err == nil
}

// askedMachine implements asks.Machine.
type askedMachine struct{ d *Daemon }

// State leaves out what can't be read: a damaged machine needs help most.
func (m askedMachine) State() asks.MachineState {
	d := m.d
	b, errBeat := d.heartbeats.Measure()
	last, errBackup := m.lastBackup()
	log, errLog := d.errands.journal.Lines(d.engine)
	return asks.MachineState{
		Name: d.self.Claims.Name, Version: d.opts.Program, System: runtime.GOOS + "/" + runtime.GOARCH, ClockMS: d.opts.Now().UnixMilli(),
		Unsent: b.Unsent, Full: b.Full, FreeMiB: b.FreeMiB, BackupMS: last.MadeMS, Conflicts: b.Conflicts, Damaged: d.damage().Count, Log: log,
		Partial: errors.Join(errBeat, errBackup, errLog) != nil,
	}
}

func (m askedMachine) lastBackup() (last api.BackupNote, err error) {
	note, err := m.d.backups().Last()
	if note != nil {
		last = *note
	}
	return last, err
}

func (m askedMachine) LastBackup() (int64, string, error) {
	last, err := m.lastBackup()
	return last.MadeMS, m.backedUp(last.To), err
}

func (m askedMachine) backedUp(to string) string {
	if SameDisk(m.d.dir, to) {
		return asks.SameDisk
	}
	return asks.BackedUp
}

// BackUpAgain never makes a first backup: nobody would be there to take its recovery key.
func (m askedMachine) BackUpAgain(ctx context.Context) string {
	last, err := m.lastBackup()
	if err == nil {
		if !last.Recovery {
			return asks.NoPlace
		}
		if !m.d.backups().HasRecoveryKey(last.To) {
			return asks.Unplugged
		}
		_, err = m.d.Backup(ctx, BackupOrder{To: last.To, Program: m.d.opts.Program})
	}
	if err != nil {
		m.d.opts.Log.Warn("the backup that the province asked for has failed", "error", err)
		return asks.Failed
	}
	return m.backedUp(last.To)
}
