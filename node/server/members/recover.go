package members

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
)

// Recover makes this server the only member, in a new hub epoch, after the majority is lost for good. It returns the
// members as they were, when the node begins to reopen.
func (a *Admin) Recover(ctx context.Context, request ChangeRequest) (status ProvinceMembers, err error) {
	c := a.cluster
	key, err := a.openKey(request)
	if err != nil {
		return status, err
	}
	if status, err = a.Members(ctx); err != nil {
		return status, err
	}
	if err := a.checkRecoverable(ctx, status); err != nil {
		return status, err
	}
	own, err := c.rosterEntry(c.self.Certificate, status.Members[0].Address)
	if err != nil {
		return status, err
	}
	// The time in seconds is above the serial of any roster that the lost members had and this one never saw.
	_, group := c.known()
	serial := max(group.Serial+1, uint64(max(0, c.cfg.Now().Unix())))
	roster := Roster{Serial: serial, Members: []Member{own}}
	if err := a.certify(&roster, key); err != nil {
		return status, err
	}
	epoch := c.cfg.Raft().Epoch()
	return status, c.cfg.Reopen(ctx, func(dir string) error {
		return a.cfg.WhileClosed(dir, func(closed *Cluster, items []part.Item) error {
			return closed.becomeOnlyMember(items, roster, epoch)
		})
	})
}

func (a *Admin) checkRecoverable(ctx context.Context, status ProvinceMembers) error {
	if !a.cluster.Clustered() {
		if _, _, err := a.currentRoster(ctx); errors.Is(err, ErrOutdated) {
			return nil
		}
	}
	if status.State != stateLost {
		return level.Errorf(node.Conflict,
			"{Tỉnh} vẫn còn đa số máy chủ, nên không cần việc này. "+
				"Máy nào đã mất thì bỏ bằng: vungxa {province} member remove.",
			"the {province} has its majority, so there is no need for that; "+
				"remove a member that is gone by vungxa {province} member remove")
	}
	for _, m := range status.Members {
		if m.Index > status.Members[0].Index {
			return node.Errorf(node.Conflict, "%q giữ nhiều hơn máy này. Hãy gõ lệnh này ở đó.",
				"%q holds more than this machine; give the command there", m.Name)
		}
	}
	_, stored, err := a.cluster.storedRoster()
	if err == nil && stored == nil {
		return level.Errorf(node.Conflict,
			"Máy này chưa giữ gì của {tỉnh}. Hãy dùng máy chủ khác, hoặc khôi phục bản sao lưu: vungxa restore.",
			"this machine holds nothing of the {province} yet; use another member, or restore a backup: vungxa restore")
	}
	return err
}

// becomeOnlyMember changes the directory of a member whose Raft is closed. node.json is written last. Until then the
// server starts as a member without a majority, and the recovery can be repeated.
func (c *Cluster) becomeOnlyMember(items []part.Item, roster Roster, oldEpoch uint64) error {
	if err := c.closeRaftLog(items); err != nil {
		return err
	}
	value, err := json.Marshal(roster)
	if err != nil {
		return err
	}
	newestMS, err := rollback.NewestMS(c.cfg.Unfiltered, c.cfg.Now())
	if err != nil {
		return err
	}
	err = c.cfg.Store.Update(func(tx *store.Tx) error {
		return errors.Join(
			rollback.Record(tx, rollback.MemberRecovered, newestMS, c.cfg.Now().UnixMilli()),
			recovery.BeginEpoch(tx, max(c.cfg.Now().Unix(), int64(oldEpoch)+1)),
			tx.PutLocal(ledger.KindGroup, certificateName(roster.Group), roster.Group),
			tx.PutLocal(kindMembers, nameRoster, value),
		)
	})
	if err != nil {
		return err
	}
	return writeGroup(c.cfg.Dir, nil)
}

// BeginEpoch makes a single server, whose Raft is closed, go on in a new hub epoch. After a crash it can be repeated.
func (c *Cluster) BeginEpoch(items []part.Item) error {
	err := c.cfg.Store.Update(func(tx *store.Tx) error { return recovery.BeginEpoch(tx, c.cfg.Now().Unix()) })
	if err != nil {
		return err
	}
	return c.closeRaftLog(items)
}

// closeRaftLog applies all of Raft's log and removes it, so that the next start begins a new one.
func (c *Cluster) closeRaftLog(items []part.Item) error {
	raft := c.raftConfig(items)
	if err := hub.Drain(raft); err != nil {
		return err
	}
	if err := c.cfg.Unfiltered.ApplySegments(0, nil); err != nil { // The new Raft log starts at index zero.
		return err
	}
	if _, err := os.Stat(raft.Dir); errors.Is(err, os.ErrNotExist) {
		return nil
	}
	return RemoveDir(raft.Dir)
}

// RemoveDir removes a directory so that, after a crash, it is either complete or gone.
func RemoveDir(dir string) error {
	gone := dir + ".gone"
	if err := os.RemoveAll(gone); err != nil {
		return err
	}
	if err := osfile.Rename(dir, gone); err != nil {
		return err
	}
	return errors.Join(atomicfile.SyncDir(filepath.Dir(dir)), os.RemoveAll(gone))
}
