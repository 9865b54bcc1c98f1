package daemon

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/care"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/members"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/store/durable"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
)

// MemberOrder is what the command line wants changed about a province's members.
type MemberOrder struct {
	Passphrase string `json:"passphrase"` // of the province's key
	Stick      string `json:"stick"`      // where else that may lie
	Address    string `json:"address"`    // of an addition: where this machine is called, without a port
	Member     string `json:"member"`     // of a removal: a name or a device
}

func (d *Daemon) provinceKey(o MemberOrder) (ed25519.PrivateKey, error) {
	if _, err := d.Province(); err != nil {
		return nil, err
	}
	if d.together() && d.removed() {
		return nil, node.Errorf(node.Conflict, "Máy này không còn là máy chủ của tỉnh. Hãy làm việc này ở một máy chủ khác.", "this machine is no member any more; do this at one that is")
	}
	return province.OpenKey(d.keyPlaces(o.Stick), d.desk.Root, o.Passphrase, d.opts.Rand)
}

// memberOf is a machine's row in a roster.
func (d *Daemon) memberOf(cert []byte, address string) (members.Member, error) {
	claims, err := d.self.Directory.Verify(cert)
	if err != nil {
		return members.Member{}, err
	}
	name, err := link.RaftAddress(claims.PeerKey)
	return members.Member{Device: claims.Device.String(), Name: claims.Name, Raft: string(name), Address: address, Certificate: cert}, err
}

// currentRoster is the one that is committed; of a machine that is alone, itself where it is now.
func (d *Daemon) currentRoster(ctx context.Context) (r members.Roster, read []byte, err error) {
	if err := d.hub.Ready(ctx); err != nil {
		return r, nil, unreached(err)
	}
	if r, read, err = d.storedRoster(); err != nil || len(r.Members) > 1 {
		return r, read, err
	}
	if g, _ := d.self.Directory.Group(d.self.Config.Scopes[0]); len(g.Members) > 1 || !d.inGroup(d.self.Claims.Device) {
		return r, nil, errOutdated
	}
	own, err := d.memberOf(d.self.Certificate, d.desk.peers()[0].Address)
	r.Members = []members.Member{own}
	return r, read, err
}

// outdated says whether this machine runs alone, and has heard that the province has several members.
func (d *Daemon) outdated() bool {
	g, _ := d.self.Directory.Group(d.self.Config.Scopes[0])
	return !d.together() && len(g.Members) > 1
}

var errOutdated = node.Errorf(node.Conflict,
	"Máy này được khôi phục từ trước khi tỉnh có thêm máy chủ. Nếu các máy đó còn chạy, hãy thêm một máy mới ở đó; nếu đã mất hết: vungxa province member recover.",
	"this machine is from a backup of before the province got further members. If they run, add a new machine there; if they are gone: vungxa province member recover")

// certifyRoster has the province's key sign the group that a roster leads to.
func (d *Daemon) certifyRoster(r *members.Roster, key ed25519.PrivateKey) error {
	g, ok := d.self.Directory.Group(d.self.Config.Scopes[0])
	if !ok { // a province of before there were checkpoints
		g = identity.Group{Issuer: d.self.Claims.Issuer, Name: d.self.Claims.Issuer, Scopes: d.self.Claims.Scopes}
	}
	return r.Certify(key, d.self.Directory, g, d.opts.Now(), d.opts.Rand)
}

func (d *Daemon) swapRoster(ctx context.Context, r members.Roster, read []byte) error {
	b, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return unreached(d.hub.Swap(ctx, hub.Item{Kind: kindMembers, Name: nameRoster, Value: b}, read))
}

// changeMembers is the leader's: it takes raft's group to where the roster is.
func (d *Daemon) changeMembers(ctx context.Context) error {
	for wait := time.Duration(0); pauseFor(ctx, wait, d.members.surveyed.rings()); {
		r, read, err := d.storedRoster()
		m, changing := r.Changing()
		if wait = rarely; err == nil && changing {
			wait, err = soon, d.takeStep(ctx, r, read, m)
		}
		if err != nil && ctx.Err() == nil {
			d.opts.Log.Warn("a change of members doesn't get on; it is tried again", "error", err)
			wait = surveyed
		}
	}
	return nil
}

func (d *Daemon) takeStep(ctx context.Context, r members.Roster, read []byte, m members.Member) error {
	votes := d.hub.Members()
	switch m.Next(votes, m.Change == members.Joins && d.askReport(ctx, m.Raft, r.Serial).Able()) {
	case members.Admit:
		if len(votes) == 1 {
			if err := d.noteDecided(); err != nil {
				return err
			}
		}
		return d.hub.Admit(ctx, m.Raft)
	case members.Promote:
		return d.hub.Promote(ctx, m.Raft)
	case members.Dismiss:
		if !pauseFor(ctx, time.Second, nil) { // it may have asked for this itself, and raft tells it nothing afterwards
			return nil
		}
		return d.hub.Dismiss(ctx, m.Raft)
	case members.Settle:
		if err := d.Share(ctx, engine.KindGroup, nameOf(r.Group), r.Group); err != nil {
			return err
		}
		return d.swapRoster(ctx, r.Settled(), read)
	}
	return nil
}

// MemberRemoved says what has become of a removal.
type MemberRemoved struct {
	Name   string `json:"name"`
	Device string `json:"device"`
	Done   bool   `json:"done"` // else it goes on by itself, and needs the machine to stay as it is
	Stay   int    `json:"stay"`
	Envoy  bool   `json:"envoy"` // it has sent to the centre, and nothing goes there now
}

// removalWait is how long a removal is waited for.
const removalWait = 30 * time.Second

// RemoveMember takes a member out, whether it runs or not.
func (d *Daemon) RemoveMember(ctx context.Context, o MemberOrder) (out MemberRemoved, err error) {
	key, err := d.provinceKey(o)
	if err != nil {
		return out, err
	}
	r, read, err := d.currentRoster(ctx)
	if err != nil {
		return out, err
	}
	m, err := namedMember(r, o.Member)
	if err != nil {
		return out, err
	}
	envoy, err := d.envoyAt()
	if err != nil {
		return out, err
	}
	reports := d.survey(ctx)
	if r, err = r.Without(m.Device, func(m members.Member) bool { return reports[m.Device].Able() }); err != nil {
		return out, err
	}
	if err := d.certifyRoster(&r, key); err != nil {
		return out, err
	}
	if err := d.swapRoster(ctx, r, read); err != nil {
		return out, err
	}
	ctx, stop := context.WithTimeout(ctx, removalWait)
	defer stop()
	out = MemberRemoved{Name: m.Name, Device: m.Device, Stay: len(r.Members) - 1, Envoy: envoy == m.Device}
	for !out.Done && pauseFor(ctx, soon/3, nil) {
		if m.Device == d.device() { // raft tells it nothing more
			d.survey(ctx)
		}
		now, _ := d.known()
		out.Done = now.Serial > r.Serial
	}
	return out, nil
}

func namedMember(r members.Roster, text string) (members.Member, error) {
	var names []string
	for _, m := range r.Members {
		if m.Device == strings.TrimSpace(text) || schema.Fold(m.Name) == schema.Fold(strings.TrimSpace(text)) {
			return m, nil
		}
		names = append(names, m.Name)
	}
	return members.Member{}, node.Errorf(node.NotFound, "Không có máy chủ nào là %q. Tỉnh có: %s.", "no member is %q; the province has: %s", text, strings.Join(names, ", "))
}

// RecoverAlone makes this machine the province's only member, in a new hub epoch, where a majority
// is gone for good. It returns when the node begins to be opened anew.
func (d *Daemon) RecoverAlone(ctx context.Context, o MemberOrder) (out api.ProvinceMembers, err error) {
	key, err := d.provinceKey(o)
	if err != nil {
		return out, err
	}
	if out, err = d.Members(ctx); err != nil {
		return out, err
	}
	if err := d.mayRecover(ctx, out); err != nil {
		return out, err
	}
	own, err := d.memberOf(d.self.Certificate, out.Members[0].Address)
	if err != nil {
		return out, err
	}
	_, g := d.known()
	r := members.Roster{Serial: max(g.Serial+1, uint64(max(0, d.opts.Now().Unix()))), Members: []members.Member{own}}
	if err := d.certifyRoster(&r, key); err != nil {
		return out, err
	}
	epoch := d.hub.Epoch()
	return out, d.Reopen(ctx, func(dir string) error { return standAlone(dir, d.opts, r, epoch) })
}

func (d *Daemon) mayRecover(ctx context.Context, now api.ProvinceMembers) error {
	if !d.together() {
		if _, _, err := d.currentRoster(ctx); errors.Is(err, errOutdated) {
			return nil
		}
	}
	if now.State != "lost" {
		return node.Errorf(node.Conflict, "Tỉnh vẫn còn đa số máy chủ, nên không cần việc này. Máy nào đã mất thì bỏ bằng: vungxa province member remove.",
			"the province has its majority, so there is no need for that; remove a member that is gone by vungxa province member remove")
	}
	for _, m := range now.Members {
		if m.Index > now.Members[0].Index {
			return node.Errorf(node.Conflict, "%q giữ nhiều hơn máy này. Hãy gõ lệnh này ở đó.", "%q holds more than this machine; give the command there", m.Name)
		}
	}
	_, read, err := d.storedRoster()
	if err == nil && read == nil {
		err = node.Errorf(node.Conflict, "Máy này chưa giữ gì của tỉnh. Hãy dùng máy chủ khác, hoặc khôi phục bản sao lưu: vungxa restore.",
			"this machine holds nothing of the province yet; use another member, or restore a backup: vungxa restore")
	}
	return err
}

// standAlone changes the directory of a member that is closed. Until node.json is written, last, the
// machine starts as a member without a majority, and all can be done again.
func standAlone(dir string, opts Options, r members.Roster, epoch uint64) error {
	d := unopened(dir, opts)
	raft := filepath.Join(dir, home.DirRaft)
	_, err := d.open(d.lock, d.openKeys, d.readSelf, d.loadPack, d.openStore, d.openAttachments, d.openEngine, d.makeParts,
		func() error { return hub.Drain(d.hubConfig()) },
		func() error { return d.engine.ApplySegments(0, nil) },
		func() error { return setAside(raft) },
		func() error { return d.keepAlone(r, epoch) },
		func() error { return setGroup(dir, nil) },
	)
	if err != nil {
		return err
	}
	return d.Close()
}

// setAside removes a directory in one step, as far as a start can tell.
func setAside(dir string) error {
	gone := dir + ".gone"
	if err := os.RemoveAll(gone); err != nil {
		return err
	}
	if err := osfile.Rename(dir, gone); err != nil {
		return err
	}
	return errors.Join(durable.SyncDir(filepath.Dir(dir)), os.RemoveAll(gone))
}

func (d *Daemon) keepAlone(r members.Roster, epoch uint64) error {
	roster, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return d.store.Update(func(tx *store.Tx) error {
		return errors.Join(
			care.BeginEpoch(tx, max(d.opts.Now().Unix(), int64(epoch)+1)),
			tx.PutLocal(engine.KindGroup, nameOf(r.Group), r.Group),
			tx.PutLocal(kindMembers, nameRoster, roster),
		)
	})
}

// untold is a job that tells nothing meanwhile.
func untold[O, R any](do func(context.Context, O) (R, error)) func(context.Context, O, func(any) error) (R, error) {
	return func(ctx context.Context, o O, _ func(any) error) (R, error) { return do(ctx, o) }
}
