package requests

import (
	"context"
	"encoding/json"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Machine is the actions that a province may request of a machine. No data from a request is passed to it.
type Machine interface {
	State() MachineState
	// LastBackup returns when the newest backup was made, 0 if never, and BackedUp or SameDisk.
	LastBackup() (atMS int64, outcome string, err error)
	// BackUpAgain backs up to the place of the newest backup, and returns an outcome.
	BackUpAgain(context.Context) string
}

// Office replies to its province, and asks it for help.
type Office struct {
	Reader
	Engine interface {
		Save(context.Context, engine.Save) ([]crdt.RecordID, error)
		Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
	}
	Machine      Machine
	Device, Name string // of this machine
}

// create checks values by the pack, and saves them as a new record.
func (o *Office) create(ctx context.Context, c fields.Collection, by string, values ...fields.Value) error {
	values, err := c.Parse(o.Pack, values...)
	if err != nil {
		return err
	}
	return c.Save(ctx, o.Engine, by, c.Create(values...))
}

// Reply answers a question, or confirms that a message was read.
func (o *Office) Reply(ctx context.Context, by, id, words string) error {
	a, err := o.Ask(id)
	outcome := Said
	switch {
	case err != nil:
		return err
	case byMachine(a.Kind):
		return node.Errorf(node.Invalid, "Việc này do máy tự trả lời khi làm xong.", "the machine replies to this itself when it is done")
	case blank(words) && a.Kind == Question:
		return errNoText
	case blank(words):
		outcome = Read
	}
	return o.create(ctx, replies.Collection, by,
		replies.Batch.Set(id), replies.Outcome.Set(outcome), replies.Text.Set(words), replies.By.Set(by))
}

// Work carries out the province's requests for logs and backups, each once. It reports whether a backup waits for a
// person, in which case Work must run again to notice that they made one.
func (o *Office) Work(ctx context.Context) (waits bool, err error) {
	all, err := o.Asks("")
	if err != nil {
		return false, err
	}
	for _, a := range all {
		if !o.AwaitsReply(a, a.Offices[0], o.Device) {
			continue
		}
		own := slices.DeleteFunc(a.Offices[0].Replies, func(r AskReply) bool { return r.device != o.Device })
		switch a.Kind {
		case Log:
			err = o.sendLog(ctx, a)
		case Backup:
			waits = waits || a.Open
			err = o.backUp(ctx, a, own)
		}
		if err != nil {
			return waits, err
		}
	}
	return waits, nil
}

func (o *Office) sendLog(ctx context.Context, a *Ask) error {
	state, err := o.state()
	if err != nil {
		return err
	}
	return o.report(ctx, a, replies.Outcome.Set(Logged), replies.Machine.Set(state))
}

// backUp carries out a province's request for a backup, unless failures shows an earlier attempt. After a failure it
// waits for a person to make one, which it notices by the newest backup having changed, so that it needs no trust in
// the clock.
func (o *Office) backUp(ctx context.Context, a *Ask, failures []AskReply) error {
	atMS, outcome, err := o.Machine.LastBackup()
	last := strconv.FormatInt(atMS, 10)
	switch {
	case err != nil:
		return err
	case len(failures) == 0:
		outcome = o.Machine.BackUpAgain(ctx)
	case atMS == 0 || failures[0].backupBefore == last:
		return nil
	}
	return o.report(ctx, a, replies.Outcome.Set(outcome), replies.BackupBefore.Set(last))
}

// report saves this machine's reply to a request.
func (o *Office) report(ctx context.Context, a *Ask, values ...fields.Value) error {
	values = append(values, replies.Batch.Set(a.ID), replies.Device.Set(o.Device), replies.By.Set(o.Name))
	return o.create(ctx, replies.Collection, keeper, values...)
}

func (o *Office) state() (string, error) {
	b, err := json.Marshal(o.Machine.State())
	return string(b), err
}
