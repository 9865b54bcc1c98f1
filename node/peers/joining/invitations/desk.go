package invitations

import (
	"cmp"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/sync/join"
)

// Limits of how long an invitation lasts, in days.
const (
	DaysMin     = 1
	DaysMax     = 365
	DaysDefault = 30
)

// keyOpen is how long the province's key stays unlocked after its passphrase was typed. Offices that join meanwhile
// don't wait.
const keyOpen = time.Hour

// Items stores the invitations, by the IDs of their codes.
type Items interface {
	Each(func(name string, value []byte) error) error
	Put(name string, value []byte) error
}

// Desk manages a province's invitations, and certifies the offices that join.
type Desk struct {
	Province places.Province
	Communes []places.Commune
	Root     ed25519.PublicKey // the province's key
	Hub      [][]byte          // certificates of the hub's machines
	Peers    func() []Peer     // the hub's addresses for offices
	Items    Items
	Believe  func(cert []byte) error // stores a certificate and trusts it from now on
	IsCut    func(crdt.Device) bool  // reports revoked devices, as for identity.ObeyCuts; may be nil
	Now      func() time.Time
	Clock    *clock.Clock // if it is nil, Now is taken as true
	Rand     io.Reader
	// Practice is set on a practice server, which admits practice offices and no others.
	Practice bool
	// Renamed, unless nil, returns today's name of a commune, given its code and its name in the national list.
	Renamed func(code, listed string) string
	// AdmissionKey, unless nil, returns the key that admits a commune's first office at any time, and that key's
	// certificate. The key is nil if there is none.
	AdmissionKey func() (key ed25519.PrivateKey, certificate []byte, err error)
	// Admitting, unless nil, is called before an office is admitted. An error keeps the office waiting.
	Admitting func(commune, machine string, byAdmissionKey bool) error
	// Holds, unless nil, reports whether a commune's office has to go on waiting although a key could admit it.
	// byPerson says that somebody has just typed the passphrase for those who wait.
	Holds func(commune string, byPerson bool) (bool, error)

	mu    sync.Mutex         // guards what follows, and is held while invitations change
	key   ed25519.PrivateKey // nil: sealed
	until time.Time          // when it is sealed again
}

// Standing is a commune's progress in joining the province.
type Standing struct {
	places.Commune
	State    State
	Newest   *Invitation // nil: none
	JoinedMS int64       // when its office joined first; 0: it hasn't
}

// State is the stage that a commune has reached in joining the province.
type State string

// The states, as the HTTP interface calls them.
const (
	Uninvited State = "uninvited"
	Invited   State = "invited"
	Old       State = "old"          // the invitation has expired unused
	Waits     State = "waits"        // it waits for the province's key to be unlocked
	Joined    State = "joined"       // and has no further invitation pending
	Anew      State = "invited-anew" // joined, and invited again, as after losing its machine
)

// List returns each commune's progress in joining, in the order of the national list.
func (d *Desk) List() ([]Standing, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	all, err := d.invitations()
	if err != nil {
		return nil, err
	}
	out := make([]Standing, len(d.Communes))
	for n, c := range d.Communes {
		out[n] = d.standing(c, all)
	}
	return out, nil
}

func (d *Desk) standing(c places.Commune, all []*Invitation) Standing {
	s := Standing{Commune: c, State: Uninvited}
	for _, i := range all {
		if i.Commune != c.Code {
			continue
		}
		if i.Used != nil && i.Used.JoinedMS != 0 && (s.JoinedMS == 0 || i.Used.JoinedMS < s.JoinedMS) {
			s.JoinedMS = i.Used.JoinedMS
		}
		isSuperseded := s.Newest != nil && i.Used != nil && !i.waits() && d.isMisdated(i)
		if !i.Cancelled && !isSuperseded {
			s.Newest = i
		}
	}
	i := s.Newest
	switch {
	case i == nil:
	case i.Used != nil && i.Used.JoinedMS == 0:
		s.State = Waits
	case i.Used != nil:
		s.State = Joined
	case d.hasExpired(i), d.isMisdated(i):
		s.State = Old
	case s.JoinedMS != 0:
		s.State = Anew
	default:
		s.State = Invited
	}
	if s.State == Old && s.JoinedMS != 0 {
		s.State = Joined
	}
	return s
}

// invitations returns all invitations, the oldest first.
func (d *Desk) invitations() (all []*Invitation, err error) {
	err = d.Items.Each(func(_ string, b []byte) error {
		i, err := readInvitation(b)
		all = append(all, i)
		return err
	})
	slices.SortStableFunc(all, func(a, b *Invitation) int { return int(a.MadeMS - b.MadeMS) })
	return all, err
}

func (d *Desk) put(i *Invitation) error {
	c, err := i.code()
	if err != nil {
		return err
	}
	b, err := json.Marshal(i)
	if err != nil {
		return err
	}
	return d.Items.Put(string(c.ID[:]), b)
}

// Invite creates an invitation for each commune, replacing one by which nobody has joined. No communes means all that
// have neither joined nor a valid invitation.
func (d *Desk) Invite(by string, communes []string, days int) (made []*Invitation, err error) {
	if days < DaysMin || days > DaysMax {
		return nil, node.Errorf(node.Invalid, "Thư mời có hạn từ %d đến %d ngày.", "an invitation lasts %d to %d days", DaysMin, DaysMax)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	all, err := d.invitations()
	if err != nil {
		return nil, err
	}
	wanted, err := d.wanted(communes, all)
	if err != nil {
		return nil, err
	}
	taken := func(id [4]byte) bool {
		return slices.ContainsFunc(all, func(i *Invitation) bool { c, err := i.code(); return err == nil && c.ID == id })
	}
	now := d.Now()
	for _, s := range wanted {
		if i := s.Newest; i != nil && (i.Used == nil || i.Used.JoinedMS == 0) { // an office that waits on it is refused
			s.Newest.Cancelled = true
			if err := d.put(s.Newest); err != nil {
				return made, err
			}
		}
		code, err := join.NewCode(d.Rand, join.Long, taken)
		if err != nil {
			return made, err
		}
		i := &Invitation{Code: code, Commune: s.Code, By: by, MadeMS: now.UnixMilli(), UntilMS: now.AddDate(0, 0, days).UnixMilli()}
		if err := d.put(i); err != nil {
			return made, err
		}
		all, made = append(all, i), append(made, i)
	}
	return made, nil
}

func (d *Desk) wanted(communes []string, all []*Invitation) (wanted []Standing, err error) {
	for _, c := range d.Communes {
		s := d.standing(c, all)
		if slices.Contains(communes, c.Code) || len(communes) == 0 && (s.State == Uninvited || s.State == Old) {
			wanted = append(wanted, s)
		}
	}
	for _, code := range communes {
		if !slices.ContainsFunc(d.Communes, func(c places.Commune) bool { return c.Code == code }) {
			return nil, level.Errorf(node.Invalid, "%s không thuộc %s.",
				"%s isn't a {commune} of %s", nameOf(code), d.Province.Name)
		}
	}
	return wanted, nil
}

// Secret returns the secret of the invitation with an ID, even an expired one, so that its holder can be told why it is
// refused.
func (d *Desk) Secret(id [4]byte) (secret []byte, ok bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	_, c, err := d.find(id)
	return c.Secret, err == nil
}

func (d *Desk) find(id [4]byte) (*Invitation, join.Code, error) {
	all, err := d.invitations()
	for _, i := range all {
		if c, codeErr := i.code(); codeErr == nil && c.ID == id {
			return i, c, err
		}
	}
	return nil, join.Code{}, errors.Join(err, node.Errorf(node.NotFound,
		"Mã này không phải của %s, hoặc gõ sai. Hãy so lại từng chữ với thư mời; nếu đúng thì đó là thư của "+
			"tỉnh khác, hoặc của khối khác (chính quyền, Đảng và Mặt trận có máy chủ riêng).",
		"this code isn't one of %s, or was mistyped; compare each letter with the invitation, and if they are right, "+
			"it is another province's, or another body's (the State, the Party and the Front have their own servers)",
		d.Province.Name))
}

// InvitedBy names the commune that an invitation is for, by the public part of its code.
func (d *Desk) InvitedBy(id [4]byte) (commune string, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	i, _, err := d.find(id)
	if err != nil {
		return "", err
	}
	return d.presentName(i.Commune), nil
}

// presentName returns what a commune is called today. Certificates keep the name in the national list.
func (d *Desk) presentName(code string) string {
	if d.Renamed == nil {
		return nameOf(code)
	}
	return d.Renamed(code, nameOf(code))
}

// Answer returns the answer to an office's request. waits reports that it only says that the province's key is still
// locked. A refusal is part of the answer. An error means that the request is unreadable or isn't for this province.
func (d *Desk) Answer(request []byte) (answer []byte, waits bool, err error) {
	l, err := open(request)
	if err != nil {
		return nil, false, fmt.Errorf("a request to join: %w", err)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	i, c, err := d.find(l.ID)
	if err != nil {
		return nil, false, err
	}
	r := &Request{}
	if err := l.read(c, asking, r); err != nil {
		return nil, false, fmt.Errorf("a request to join: %w", err)
	}
	o, err := r.read(c.ID)
	if err != nil {
		return nil, false, fmt.Errorf("a request to join: %w", err)
	}
	a := &Answer{Format: format, TimeMS: d.Now().UnixMilli()}
	i.Expired = i.Used == nil && d.hasExpired(i)
	refused := cmp.Or(d.checkPractice(r), i.admit(o, d.Now()))
	if refused == nil && d.wasCut(o) {
		refused = ErrCut
	}
	if refused != nil {
		why := node.Reason(level.Of(d.Province.Code).Select(refused))
		a.Refused = [3]string{string(node.CodeOf(refused)), why.VI, why.EN}
		if i.Used != nil {
			i.Others++
			err = d.put(i)
		}
	} else {
		err = d.admitted(i, o, r, a)
	}
	if err != nil {
		return nil, false, err
	}
	answer, err = write(c, answering, a)
	return answer, a.Waiting() && a.Refused[0] == "", err
}

// checkPractice keeps made-up records out of a real server, and real ones out of a practice server.
func (d *Desk) checkPractice(r *Request) error {
	switch isPractice := r.Format == practiceFormat; {
	case isPractice && !d.Practice:
		return level.Errorf(node.Forbidden,
			"{Văn phòng} này chỉ để tập huấn, nên không vào được máy chủ thật. Thư mời vẫn dùng được cho "+
				"{văn phòng} thật.",
			"this {office} is for practice, so it can't join a real server; the invitation is still good for the "+
				"real {office}")
	case !isPractice && d.Practice:
		return level.Errorf(node.Forbidden,
			"Thư mời này là của một máy chủ tập huấn, nên {văn phòng} thật không dùng được. "+
				"Hãy xin {tỉnh} thư mời thật.",
			"this invitation is from a practice server, so a real {office} can't use it; "+
				"ask the {province} for a real one")
	}
	return nil
}

// admitted records that the office o has used an invitation with the request r. If a key may do so without a person,
// it certifies the office. Once the office is certified, it fills in the answer a.
func (d *Desk) admitted(i *Invitation, o office, r *Request, a *Answer) error {
	if i.Used == nil {
		i.Used = &Used{Machine: o.machine, AskedMS: a.TimeMS, Key: o.Key, Certificates: r.Certificates[1:]}
		if err := d.put(i); err != nil {
			return err
		}
	}
	if i.waits() {
		by, err := d.signerFor(i.Commune)
		if err != nil || by.key == nil {
			return err
		}
		if err := d.certify(i, by); err != nil {
			return err
		}
	}
	for _, cert := range r.Certificates[1:] { // machines may have been added since
		if err := d.Believe(cert); err != nil {
			return err
		}
	}
	a.Province, a.Root, a.Peers = d.Province.Name, d.Root, d.Peers()
	a.Certificates = slices.Clone(d.Hub)
	if i.Used.Admission != nil {
		a.Certificates = append(a.Certificates, i.Used.Admission)
	}
	a.Certificates = append(a.Certificates, i.Used.Certificate)
	return nil
}

func (d *Desk) opened() ed25519.PrivateKey {
	if d.key != nil && d.Clock.Or(d.Now).Steady().After(d.until) {
		d.key = nil
	}
	return d.key
}

// Joined counts the offices that have been certified.
func (d *Desk) Joined() (n int, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	all, err := d.invitations()
	for _, i := range all {
		if i.Used != nil && i.Used.JoinedMS != 0 {
			n++
		}
	}
	return n, err
}

// OpenUntil returns when the province's key will be locked again, or zero if it is locked.
func (d *Desk) OpenUntil() time.Time {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.opened() == nil {
		return time.Time{}
	}
	return d.Now().Add(d.until.Sub(d.Clock.Or(d.Now).Steady()))
}
