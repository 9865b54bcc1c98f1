package members

import (
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// CheckKnown returns an error unless a shared item of a new kind may be written, because an older program would stop at
// it. That is so once every member has reported that it knows the kind, or an item of it has been written before.
func (c *Cluster) CheckKnown(kind string) error {
	written := false
	err := c.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Locals(kind, func(string, []byte) error { written = true; return nil })
	})
	if err != nil || written || !c.Clustered() {
		return err
	}
	reports := c.Reports()
	for _, member := range c.Others() {
		if report := reports[member.Device.String()]; report == nil || !slices.Contains(report.Kinds, kind) {
			return node.Errorf(node.Unavailable,
				"%s không trả lời, hoặc chạy chương trình cũ hơn. Hãy cập nhật và chạy mọi máy chủ, rồi thử lại.",
				"%s doesn't answer, or runs an older program; update and start all members, and try again", member.Name)
		}
	}
	return nil
}

// AllReadLong reports whether long segments may go into Raft, because every other member has said that it reads them.
// One that has failed since then still counts.
func (c *Cluster) AllReadLong() bool {
	others := c.Others()
	c.mu.Lock()
	defer c.mu.Unlock()
	return !slices.ContainsFunc(others, func(member Peer) bool { return !c.readLong[member.Device] })
}

// readsLong reports whether the member with a name in Raft has said that it reads long segments.
func (c *Cluster) readsLong(raftName string) bool {
	others := c.Others()
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.ContainsFunc(others, func(member Peer) bool {
		return member.raftName == raftName && c.readLong[member.Device]
	})
}
