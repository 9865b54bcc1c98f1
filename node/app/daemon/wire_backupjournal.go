package daemon

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/backups/journal"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
)

// backupJournal returns the journal of a server's decisions. It needs only the store.
func (d *Daemon) backupJournal() *journal.Journal {
	if d.decisions == nil {
		// The scheduler that makes backups is constructed later, with the engine.
		finder := backups.NewScheduler(backups.SchedulerConfig{Service: d.backups()})
		d.decisions = journal.New(journal.Config{
			Store: d.store, Sets: finder.Sets, Clustered: d.self.Config.Group != nil,
			Now: d.opts.Now, Rand: d.opts.Rand, Log: d.opts.Log,
		})
	}
	return d.decisions
}

// journalState returns the function that reports the journal's state, or nil unless this is a running server.
func (d *Daemon) journalState() func() backups.JournalState {
	if !d.forRunning || d.self.Claims.Role != identity.RoleHub {
		return nil
	}
	return d.backupJournal().State
}

func (d *Daemon) journalServer() journal.Server {
	return journal.Server{
		Engine: d.engine, Attachments: d.attachments, Rollback: d.rollback, Device: d.self.Claims.Device,
		Scopes: d.self.Config.Scopes, Group: d.self.Directory.Group,
		IsServer: d.isServer,
		Items:    func() []part.Item { return append(d.sharedItems(), d.erasureRules()) },
		Share: func(ctx context.Context, kind, name string, value []byte) error {
			if !d.cluster.Serving() || d.cluster.CheckKnown(kind) != nil {
				return nil // The journal asks again in each pass.
			}
			return d.cluster.Share(ctx, kind, name, value)
		},
		Revoke: func(ctx context.Context, scope crdt.Scope, cuts []crdt.Cut) error {
			return d.signer.Repeat(ctx, scope, cuts)
		},
		BeginEpoch: func() error { return d.cluster.BeginEpoch(d.sharedItems()) },
		Reopen:     func(ctx context.Context) error { return d.reload(ctx, func(string) error { return nil }) },
	}
}

// erasureRules makes the engine's rules decisions too, because an order that an office gave is in no server's log. The
// engine carries out such a rule when it is next opened.
func (d *Daemon) erasureRules() part.Item {
	return part.Item{Kind: erasure.RuleKind, Apply: func(rule hub.Item, _ func() error) error {
		return d.engine.StoreLocal(rule.Kind, rule.Name, erasure.Reorder(rule.Value))
	}}
}

// takeDecisions brings a starting server up to its journals, before anything else sees its records.
func (d *Daemon) takeDecisions() error {
	if d.self.Claims.Role != identity.RoleHub || !d.backupJournal().HasUnread() {
		return nil
	}
	err := d.withEngine(func(s journal.Server) error {
		d.backupJournal().Take(context.Background(), s)
		return nil
	})
	if err != nil {
		return err
	}
	return datadir.AddStored(d.store, d.self.Directory)
}

// withEngine opens an engine and the parts on this node's store, without Raft, and closes them after use.
func (d *Daemon) withEngine(use func(journal.Server) error) error {
	n := unopened(d.dir, d.opts)
	n.ring, n.store = d.ring, d.store
	_, err := n.open(n.readSelf, func() error { return datadir.AddStored(n.store, n.self.Directory) }, n.loadPack,
		n.openAttachments, n.openEngine, n.openHealth, n.makeParts, func() error { return use(n.journalServer()) })
	if err != nil {
		return err
	}
	return n.Close()
}

// restoreDecisions takes what a server has decided since the backup from which it was just restored. It returns until
// when that is complete, or zero.
func restoreDecisions(
	ctx context.Context, dir string, o recovery.RestoreOrder, opts Options,
) (throughMS int64, err error) {
	opts.Secrets = []keyring.Secret{o.Secret}
	d := unopened(dir, opts)
	if _, err := d.open(d.lock, d.openKeys, d.readSelfLeniently); err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	if d.self.Claims.Role != identity.RoleHub {
		return 0, nil
	}
	set, err := backup.Open(o.From, o.Who...)
	if err != nil {
		return 0, err
	}
	if err := errors.Join(set.Close(), d.openStoreOnly()); err != nil {
		return 0, err
	}
	err = d.withEngine(func(s journal.Server) (err error) {
		throughMS, err = d.backupJournal().TakeRestored(ctx, s, o.From, set.JournalKeys())
		return err
	})
	return throughMS, err
}

func errDecisionsNotRestored(dir string, err error) error {
	return node.Errorf(node.Unavailable,
		"Chưa lấy lại được các quyết định sau bản sao lưu. Hãy xóa thư mục %s rồi chạy lại cùng lệnh này: %w",
		"the decisions since the backup couldn't be restored; remove the directory %s and run the same command "+
			"again: %w", dir, err)
}

func (d *Daemon) backupJournalPart() part.Part { return d.backupJournal().Part(d.journalServer()) }
