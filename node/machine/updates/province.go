package updates

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"io/fs"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Province stores releases, and offers them to its communes. An office without a province uses Trust and Add itself,
// and what it adds counts as offered.
type Province struct {
	Records Records
	SaveIn  func(context.Context, []engine.Save) ([][]crdt.RecordID, error)
	Shelf   *update.Shelf
	Keys    []ed25519.PublicKey // the province's own, which signs its grant
	Now     func() time.Time
	// Share copies a grant or a manifest to the shelves of all members. It is nil if there is only this one.
	Share func(name string, b []byte) error
	// Fleet returns the machines in use, by commune. Without it, an office is judged by those that have reported.
	Fleet func() (map[string][]FleetMachine, error)
}

// FleetMachine is an office's machine that is neither lost nor a spare.
type FleetMachine struct {
	Device, Name string
	Version      string // from its last heartbeat; empty if it has sent none
	HeardMS      int64  // its last contact; 0 if it has had none
}

func (p *Province) put(name string, b []byte) error {
	if p.Share != nil {
		return p.Share(name, b)
	}
	return p.Shelf.Put(name, b)
}

// Release describes a version of the program that a province has stored. Minimum is the oldest version that may update
// to it, and Systems are those that it is built for.
type Release struct {
	Version    string   `json:"version"`
	Minimum    string   `json:"minimum"`
	Notes      string   `json:"notes"`
	MadeMS     int64    `json:"made_ms"`
	Systems    []string `json:"systems" nullable:"false"`
	WholeBytes int64    `json:"whole_bytes" doc:"The most that a machine without a delta has to fetch."`
	DeltaBytes int64    `json:"delta_bytes" doc:"The most that one with a delta has to; 0: there is none."`
}

func releaseOf(m *update.Manifest) Release {
	r := Release{Version: m.Version, Minimum: m.Minimum, Notes: m.Notes, MadeMS: m.MadeMS}
	for _, f := range m.Files {
		r.Systems = append(r.Systems, f.System)
	}
	for _, p := range m.Parts() {
		if p.Whole() {
			r.WholeBytes = max(r.WholeBytes, p.Size)
		} else {
			r.DeltaBytes = max(r.DeltaBytes, p.Size)
		}
	}
	return r
}

// Files on the shelf: the newest grant, and at a province the manifests.
const (
	grantFile     = "grant.json"
	releasePrefix = "release-"
)

func releaseFile(version string) string { return releasePrefix + version + ".json" }

// Trust signs a grant with the province's key, which makes its machines accept releases signed by keys from now on.
func (p *Province) Trust(own ed25519.PrivateKey, keys []ed25519.PublicKey) error {
	before, _, _ := p.grant() // there may be none
	signed, err := update.Grant{Keys: keys, MadeMS: max(p.Now().UnixMilli(), before.MadeMS+1)}.Sign(own)
	if err != nil {
		return err
	}
	return p.put(grantFile, signed)
}

func (p *Province) grant() (g update.Grant, signed []byte, err error) {
	if signed, err = p.Shelf.Get(grantFile); err != nil {
		return g, nil, err
	}
	if g, err = update.OpenGrant(signed, p.Keys); err != nil {
		err = node.Errorf(node.Invalid, "Chưa có khóa phát hành nào được tin. Hãy chạy vungxa update trust trước.", "no release key is trusted yet; run vungxa update trust first")
	}
	return g, signed, err
}

// open verifies a manifest, and returns it with the grant under which it is trusted.
func (p *Province) open(signed []byte) (m *update.Manifest, grant []byte, err error) {
	g, grant, err := p.grant()
	if err != nil {
		return nil, nil, err
	}
	if m, err = update.Open(signed, g.Keys); errors.Is(err, update.ErrSignature) {
		return nil, nil, node.Errorf(node.Forbidden,
			"Bản phát hành này không do khóa được tin ký, hoặc đã bị sửa. Hãy so khóa của nơi phát hành với khóa "+
				"đang được tin: %x",
			"this release isn't signed by a trusted key, or has been changed; compare its maker's key with what "+
				"is trusted: %x", g.Keys)
	}
	return m, grant, worded(err)
}

// worded converts an error about a release's folder into a message for users.
func worded(err error) error {
	switch {
	case errors.Is(err, update.ErrSignature):
		return node.Errorf(node.Forbidden, "Bản phát hành này không do khóa được tin ký, hoặc đã bị sửa.", "this release isn't signed by a trusted key, or has been changed")
	case errors.Is(err, update.ErrMalformed), errors.Is(err, fs.ErrNotExist):
		return node.Errorf(node.Invalid, "Thư mục này không có bản phát hành (release.json) đọc được.", "this folder has no release (release.json) that can be read")
	case errors.Is(err, update.ErrContent):
		return node.Errorf(node.Damaged, "Một tệp của bản phát hành bị hỏng; hãy chép lại thư mục: %w", "a file of the release is damaged; copy the folder again: %w", err)
	}
	return err
}

// Add verifies and stores the release in a folder.
func (p *Province) Add(folder string) (Release, error) {
	signed, err := update.ReadSigned(folder)
	if err != nil {
		return Release{}, worded(err)
	}
	m, _, err := p.open(signed)
	if err != nil {
		return Release{}, err
	}
	before, err := p.Shelf.Get(releaseFile(m.Version))
	if other, unread := update.Peek(before); unread == nil && !slices.Equal(other.Parts(), m.Parts()) {
		err = node.Errorf(node.Conflict, "Ở đây đã có một bản %s khác. Hãy phát hành với số phiên bản mới.", "there is another release %s here; give this one a new version", m.Version)
	}
	if err != nil {
		return Release{}, err
	}
	missing, err := p.Shelf.Take(folder, m.Parts())
	if err == nil && missing > 0 {
		err = node.Errorf(node.Invalid, "Thư mục thiếu %d tệp của bản phát hành; hãy chép lại cả thư mục.", "the folder lacks %d of the release's files; copy all of it again", missing)
	}
	if err != nil {
		return Release{}, worded(err)
	}
	return releaseOf(m), p.put(releaseFile(m.Version), signed)
}

// Releases returns the releases that were added, the highest version first.
func (p *Province) Releases() (all []Release, err error) {
	err = eachAdded(p.Shelf, func(m *update.Manifest, _ []byte) { all = append(all, releaseOf(m)) })
	slices.SortFunc(all, func(a, b Release) int { return update.Compare(b.Version, a.Version) })
	return all, err
}

func eachAdded(shelf *update.Shelf, f func(m *update.Manifest, signed []byte)) error {
	return Papers(shelf, func(name string, signed []byte) error {
		if m, err := update.Peek(signed); err == nil && name != grantFile { // a damaged one is added again
			f(m, signed)
		}
		return nil
	})
}

// Offer has the machines of some communes change to a version: outside office hours, unless atOnce.
// For a commune that has the same offer already it does nothing. Otherwise a new round begins, in
// which machines that have failed try again.
func (p *Province) Offer(ctx context.Context, by, version string, communes []string, atOnce bool) error {
	var signed []byte
	var err error
	if update.IsVersion(version) {
		signed, err = p.Shelf.Get(releaseFile(version))
	}
	if signed == nil {
		return cmp.Or[error](err, node.Errorf(node.NotFound, "Tỉnh không có bản %q. Hãy thêm nó bằng vungxa update add.", "the province has no release %q; add it with vungxa update add", version))
	}
	_, grant, err := p.open(signed)
	if err != nil {
		return err
	}
	all, err := readOffers(p.Records)
	if err != nil {
		return err
	}
	before := map[string]offer{}
	for _, o := range all {
		if o.version == version {
			before[o.commune()] = o
		}
	}
	out := downlink.NewOutbox(offerRecords, by)
	for _, code := range slices.Compact(slices.Sorted(slices.Values(communes))) {
		o := before[code]
		if !o.withdrawn && o.atOnce == atOnce && bytes.Equal(o.grant, grant) && bytes.Equal(o.signed, signed) {
			continue
		}
		f := offerRecords
		out.Add(downlink.ScopeOf(code), f.Put(version,
			f.Version.Set(version), f.Manifest.Set(string(signed)), f.Grant.Set(string(grant)),
			f.Round.Set(max(p.Now().UnixMilli(), o.round+1)), f.AtOnce.Set(atOnce),
			f.Withdrawn.Set(false), f.By.Set(by)))
	}
	return out.Send(ctx, p.SaveIn)
}

// Withdraw takes a version back from some communes, or from all if none is named. Machines that run
// it return to their former program as soon as they hear of it, also in office hours.
func (p *Province) Withdraw(ctx context.Context, by, version string, communes []string) error {
	return p.withdraw(ctx, by, version, communes, true)
}

// Hold is Withdraw, but a machine that runs the version already returns outside office hours.
func (p *Province) Hold(ctx context.Context, by, version string, communes []string) error {
	return p.withdraw(ctx, by, version, communes, false)
}

func (p *Province) withdraw(ctx context.Context, by, version string, communes []string, atOnce bool) error {
	all, err := readOffers(p.Records)
	if err != nil {
		return err
	}
	var copies []engine.Placed
	for _, o := range all {
		chosen := o.version == version && (len(communes) == 0 || slices.Contains(communes, o.commune()))
		if chosen && (atOnce || !o.withdrawn) { // Holding doesn't slow down an earlier withdrawal.
			copies = append(copies, o.record)
		}
	}
	f := offerRecords
	return downlink.Withdraw(ctx, f, p.SaveIn, by, copies, f.Withdrawn.Set(true), f.AtOnce.Set(atOnce))
}

// Outcome is the state of an update to one version in one office.
type Outcome struct {
	Commune   string   `json:"commune"`
	Version   string   `json:"version"`
	OfferedMS int64    `json:"offered_ms"`
	Withdrawn bool     `json:"withdrawn"`
	State     State    `json:"state" doc:"failed if a machine has; else that of the machine which is furthest behind."`
	Reason    Reason   `json:"reason"`
	AtMS      int64    `json:"at_ms"`
	Machines  []Report `json:"machines" nullable:"false" doc:"Those that have spoken of this round."`

	Unanswered []string `json:"unanswered,omitempty" doc:"The names of the others that still have to change."`
	// Lagging are the machines that don't run an offered version yet, whether or not they have answered.
	Lagging []FleetMachine `json:"-"`
}

// behind ranks the states. An office has the first of them that any of its machines has.
var behind = []State{Failed, Fetching, Waiting, Running, Back}

// Outcomes returns the offices' outcomes for a version, or for all if it is empty, sorted by descending version and
// then by commune.
func (p *Province) Outcomes(version string) (all []Outcome, err error) {
	offers, errOffers := readOffers(p.Records)
	offers = slices.DeleteFunc(offers, func(o offer) bool { return version != "" && o.version != version })
	var fleet map[string][]FleetMachine
	if p.Fleet != nil && len(offers) > 0 {
		if fleet, err = p.Fleet(); err != nil {
			return nil, err
		}
	}
	reports, errReports := readReports(p.Records)
	type round struct {
		scope   crdt.Scope
		version string
		round   int64
	}
	said := map[round][]Report{}
	for _, r := range reports {
		at := round{r.scope, r.version, r.round}
		said[at] = append(said[at], r)
	}
	for _, o := range offers {
		machines := said[round{o.record.Scope, o.version, o.round}]
		if p.Fleet == nil {
			all = append(all, outcomeOf(o, machines))
		} else {
			all = append(all, outcomeAmong(fleet[o.commune()], o, machines))
		}
	}
	return all, errors.Join(errOffers, errReports)
}

// outcomeAmong judges an office by its machines in use, including those that haven't reported.
func outcomeAmong(fleet []FleetMachine, o offer, reports []Report) Outcome {
	var inUse []Report
	var unanswered []string
	var lagging []FleetMachine
	for _, m := range fleet {
		i := slices.IndexFunc(reports, func(r Report) bool { return r.Device == m.Device })
		order := update.Compare(m.Version, o.version)
		if !o.withdrawn && (i < 0 && order < 0 || i >= 0 && reports[i].State != Running) {
			lagging = append(lagging, m)
		}
		switch {
		case i >= 0:
			inUse = append(inUse, reports[i])
		case o.withdrawn && order == 0, !o.withdrawn && order < 0:
			unanswered = append(unanswered, m.Name)
		}
	}
	out := outcomeOf(o, inUse)
	out.Unanswered, out.Lagging = unanswered, lagging
	switch {
	case unanswered == nil:
	case !o.withdrawn && out.State == Running:
		out.State, out.Reason = Waiting, ""
	case o.withdrawn && out.State == Back:
		out.State = Running
	}
	return out
}

func outcomeOf(o offer, machines []Report) Outcome {
	out := Outcome{
		Commune: o.commune(), Version: o.version, OfferedMS: o.round, Withdrawn: o.withdrawn,
		State: State(downlink.StatusOf(o.record, false)), Machines: append([]Report{}, machines...),
	}
	if len(machines) > 0 {
		last := slices.MinFunc(machines, func(a, b Report) int {
			return cmp.Or(slices.Index(behind, a.State)-slices.Index(behind, b.State), cmp.Compare(b.AtMS, a.AtMS))
		})
		out.State, out.Reason, out.AtMS = last.State, last.Reason, last.AtMS
	}
	return out
}
