package daemon

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/founding"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
	"github.com/vungxa/vungxa/sync/replica"
)

// An office that waits for its province asks again after joinAgain, then after twice as long,
// and so on.
const (
	joinAgain  = 5 * time.Second
	joinAtMost = 5 * time.Minute
)

// joining is an office that joins its province. What it has asked for is a local item, so
// it continues after a restart.
type joining struct {
	mu   sync.Mutex    // held while the province is asked
	wake chan struct{} // holds one word that a code waits
}

const (
	kindJoining = "joining"
	nameCode    = "code"
	nameClock   = "clock"
)

// asked is the code that waits.
type asked struct {
	Code    string    `json:"code"` // as on the letter
	SinceMS int64     `json:"since_ms"`
	Why     node.Text `json:"why"` // what it waits for
	OnStick bool      `json:"on_stick,omitempty"`
	Refused bool      `json:"refused,omitempty"` // while nobody looked; Why says the reason
	Agreed  bool      `json:"agreed,omitempty"`  // to whichever province the code leads to
	Offer   *offer    `json:"offer,omitempty"`   // waits for somebody to agree
}

var (
	waitsForKey = node.Text{
		VI: "Tỉnh đã nhận được yêu cầu, và còn phải chứng nhận. Văn phòng cứ làm việc như thường; máy này tự hỏi lại. Sau đó hãy xem lại ở đây (hoặc vungxa join): có thể còn phải đồng ý.",
		EN: "The province has the request and still has to certify it. The office goes on as always; this machine asks again by itself. Look here again afterwards (or run vungxa join): you may still have to agree.",
	}
	waitsForStick = node.Text{
		VI: "Yêu cầu đang ở trên USB. Khi USB từ tỉnh về, hãy cắm vào đây và bấm nút.",
		EN: "The request is on the stick. When it is back from the province, plug it in here and press the button.",
	}
)

func (d *Daemon) askedFor() (*asked, error) {
	b, err := d.engine.Local(kindJoining, nameCode)
	if err != nil || len(b) == 0 {
		return nil, err
	}
	a := &asked{}
	return a, json.Unmarshal(b, a)
}

func (d *Daemon) keepAsked(a *asked) error {
	if a == nil {
		return d.engine.StoreLocal(kindJoining, nameCode, []byte{})
	}
	b, err := json.Marshal(a)
	if err != nil {
		return err
	}
	return d.engine.StoreLocal(kindJoining, nameCode, b)
}

// provinceName is the province whose hub this is, or that the office has joined.
func (d *Daemon) provinceName() string {
	if d.self.Config.Province != nil {
		return d.self.Config.Province.Name
	}
	if above := d.self.Directory.Above(identity.AuthorityProvince); len(above) > 0 {
		return above[0].Name
	}
	return ""
}

// Joining implements api.Joining.
func (d *Daemon) Joining() (out api.JoiningState, err error) {
	out.Province = d.provinceName()
	out.Can = d.self.Keys.Office != nil
	a, err := d.askedFor()
	if err != nil {
		return out, err
	}
	if a != nil {
		out.SinceMS, out.Why = &a.SinceMS, api.Trouble(&node.Error{Message: a.Why})
		if a.Offer != nil {
			out.Offer = a.Offer.Province
		}
	}
	clock, err := d.engine.Local(kindJoining, nameClock)
	if err == nil && len(clock) > 0 {
		var says node.Text
		err = json.Unmarshal(clock, &says)
		out.Clock = api.Trouble(&node.Error{Message: says})
	}
	return out, err
}

// StopJoining implements api.Joining.
func (d *Daemon) StopJoining() error { return d.keepAsked(nil) }

// splitCode reads what stands on a letter: where to call, and the code.
func splitCode(typed string) (address string, c join.Code, err error) {
	typed = strings.TrimSpace(typed)
	if _, rest, linked := strings.Cut(typed, "://"); linked { // as programs write what they take for a link
		typed = rest
	}
	at := strings.LastIndex(typed, "/")
	if at < 1 {
		return "", c, node.Errorf(node.Invalid, "Hãy gõ cả phần địa chỉ đứng trước dấu gạch chéo, như trên thư mời.",
			"type the address before the slash too, as it stands on the letter")
	}
	if c, err = join.ParseCode(typed[at+1:]); err != nil || len(province.Plain(typed[at+1:])) != join.Long {
		return "", c, node.Errorf(node.Invalid, "Mã sau dấu gạch chéo có %d chữ và không có 0, 1, I, L, O. Hãy so lại với thư mời.",
			"the code after the slash has %d letters and no 0, 1, I, L or O; compare it with the letter", join.Long)
	}
	address = strings.Trim(strings.TrimSpace(typed[:at]), "/")
	if _, _, err := net.SplitHostPort(address); err != nil {
		address = net.JoinHostPort(strings.Trim(address, "[]"), strconv.Itoa(PortJoin))
	}
	return address, c, nil
}

// mayJoin says why this machine can't ask for its office.
func (d *Daemon) mayJoin() error {
	switch {
	case d.isCentre():
		return node.Errorf(node.Conflict, "Đây là máy chủ trung ương; nó không vào nơi nào khác.", "this is the centre's server; it joins nobody")
	case d.self.Config.Commune == nil || d.self.Claims.Role == identity.RoleHub:
		return node.Errorf(node.Conflict, "Đây là máy chủ của tỉnh; chỉ văn phòng xã mới vào tỉnh.", "this is a province's server; only offices of communes join a province")
	case packs.Organisation(d.self.Config.Commune.Code) != "":
		return node.Errorf(node.Conflict, "Sổ của tổ chức này ở lại trên các máy của nó; chỉ văn phòng xã mới vào tỉnh.", "this organisation's registers stay on its own machines; only offices of communes join a province")
	case d.self.Keys.Office == nil:
		return node.Errorf(node.Forbidden,
			"Khóa của văn phòng không ở máy này. Hãy gõ mã trên máy đầu tiên của văn phòng. Nếu máy đó đã mất, hãy xin tỉnh một thư mời mới, lập văn phòng trên một máy mới (vungxa new), rồi gõ mã ở đó: hồ sơ tự về từ tỉnh.",
			"the office's key isn't on this machine; type the code on the office's first machine. If that is lost, ask the province for a new invitation, found the office on a new machine (vungxa new) and type the code there: the records come back from the province")
	}
	return nil
}

// Join implements api.Joining.
func (d *Daemon) Join(ctx context.Context, typed string) (out api.JoiningState, err error) {
	return d.joinBy(ctx, typed, false)
}

func (d *Daemon) joinBy(ctx context.Context, typed string, agreed bool) (out api.JoiningState, err error) {
	if err := d.keepCode(typed, agreed); err != nil {
		return out, err
	}
	if err := d.askProvince(ctx); err != nil {
		return out, err
	}
	select {
	case d.joins.wake <- struct{}{}:
	default: // it has been told
	}
	return d.Joining()
}

// keepCode remembers a code that this machine may ask with.
func (d *Daemon) keepCode(typed string, agreed bool) error {
	if err := d.mayJoin(); err != nil {
		return err
	}
	if _, _, err := splitCode(typed); err != nil {
		return err
	}
	return d.keepAsked(&asked{Code: typed, SinceMS: d.opts.Now().UnixMilli(), Agreed: agreed})
}

// keepJoining asks again while a code waits, until ctx ends.
func (d *Daemon) keepJoining(ctx context.Context) error {
	wait := joinAgain
	for {
		a, err := d.askedFor()
		if err != nil {
			return err
		}
		var again <-chan time.Time
		if a != nil && !a.Refused && a.Offer == nil {
			again = time.After(wait)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-d.joins.wake:
			wait = joinAgain
			continue
		case <-again:
			wait = min(2*wait, joinAtMost)
		}
		if err := d.askProvince(ctx); err != nil {
			d.opts.Log.Warn("the province refuses this office", "error", err)
		}
	}
}

// askProvince asks once, over the line. An error is a refusal, and ends it; what only has to
// wait is kept with the code. So is a refusal of what has waited: who typed it has gone, and
// reads it on the page.
func (d *Daemon) askProvince(ctx context.Context) error {
	d.joins.mu.Lock()
	defer d.joins.mu.Unlock()
	a, err := d.askedFor()
	if err != nil || a == nil || a.Refused || a.Offer != nil { // or it was taken back meanwhile
		return err
	}
	waited := a.Why != node.Text{}
	err = d.askWith(ctx, a)
	if err == nil || !waited {
		return err
	}
	a.Why = node.Reason(err)
	a.Refused = node.CodeOf(err) != node.Internal && !errors.Is(err, errNotProvince) // which may be the sign-in page of a Wi-Fi
	return errors.Join(err, d.keepAsked(a))
}

func (d *Daemon) askWith(ctx context.Context, a *asked) error {
	address, c, err := splitCode(a.Code)
	if err != nil {
		return errors.Join(err, d.keepAsked(nil))
	}
	request, err := d.request(c)
	if err != nil {
		return err
	}
	answer, err := exchange(ctx, address, c, request)
	if refused := refusalOf(err); refused != nil {
		return errors.Join(refused, d.keepAsked(nil))
	}
	if err != nil && a.OnStick {
		return nil // it goes on waiting for the stick
	}
	if err != nil {
		a.Why = node.Text{
			VI: fmt.Sprintf("Chưa gọi được máy chủ của tỉnh ở %s. Máy này tự gọi lại; hoặc dùng USB.", address),
			EN: fmt.Sprintf("The province's server at %s can't be reached yet. This machine calls again by itself; or use a stick.", address),
		}
		return d.keepAsked(a)
	}
	return d.answered(c, a, answer)
}

// request is what the office asks with: by its key, for all its machines.
func (d *Daemon) request(c join.Code) ([]byte, error) {
	o := Office{Key: d.self.Keys.Office, Commune: *d.self.Config.Commune}
	certs := [][]byte{d.self.Certificate}
	root, err := identity.New(identity.Public(o.Key))
	if err != nil {
		return nil, err
	}
	for _, claims := range d.self.Directory.All() {
		cert, _ := d.self.Directory.Certificate(claims.Device)
		if _, err := root.Verify(cert); err == nil && claims.Device != d.self.Claims.Device {
			certs = append(certs, cert)
		}
	}
	return officeRequest(o, c, d.opts, certs)
}

// ask writes an office's request for machines that it has certified, the one that asks first.
func officeRequest(o Office, c join.Code, opts Options, machines [][]byte) ([]byte, error) {
	own, err := o.SelfSign(opts.Rand)
	if err != nil {
		return nil, err
	}
	return province.Ask(c, o.Key, opts.Now().UnixMilli(), append([][]byte{own}, machines...))
}

// exchange sends the request over the line and waits for the answer.
func exchange(ctx context.Context, address string, c join.Code, request []byte) (answer []byte, err error) {
	conn, err := join.Dial(ctx, address, c)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, conn.Close()) }()
	if err := conn.Send(request); err != nil {
		return nil, err
	}
	return answer, conn.Receive(&answer)
}

// refusals are what the channel says before a province has read anything.
var refusals = []struct {
	err  error
	says error
}{
	{join.ErrUnknown, node.Errorf(node.NotFound,
		"Máy chủ ở địa chỉ đó không biết mã này. Hãy so lại từng chữ với thư mời. Nếu đúng, thư là của tỉnh khác: hãy xin tỉnh mình thư mời mới.",
		"the server at that address doesn't know this code; compare each letter with the invitation. If they are right, it is another province's: ask your own for a new one")},
	{join.ErrWrong, node.Errorf(node.Forbidden,
		"Mã gõ sai. Hãy so lại từng chữ với thư mời.", "the code is mistyped; compare each letter with the invitation")},
	{join.ErrVoid, node.Errorf(node.RateLimited,
		"Mã này đã bị gõ sai quá nhiều lần nên không dùng được nữa. Hãy xin tỉnh thư mời mới.",
		"this code was mistyped too often and can't be used any more; ask the province for a new invitation")},
	{join.ErrFormat, node.Errorf(node.Conflict,
		"Chương trình ở đây và ở tỉnh khác phiên bản. Hãy cập nhật máy cũ hơn.", "the programs here and at the province have different versions; update the older one")},
	{join.ErrNotJoined, errNotProvince},
}

var errNotProvince = node.Errorf(node.Invalid,
	"Ở địa chỉ đó không phải máy chủ Vùng Xa của tỉnh. Hãy so lại phần địa chỉ với thư mời.",
	"what answers at that address isn't a province's server; compare the address with the invitation")

func refusalOf(err error) error {
	for _, r := range refusals {
		if errors.Is(err, r.err) {
			return r.says
		}
	}
	return nil
}

// answered does what the province's answer says.
func (d *Daemon) answered(c join.Code, a *asked, b []byte) error {
	answer, err := province.Take(c, b)
	if err != nil {
		return errors.Join(err, d.keepAsked(nil))
	}
	if err := d.noteClock(answer.TimeMS, a.OnStick); err != nil {
		return err
	}
	if answer.Waiting() {
		a.Why = waitsForKey
		return d.keepAsked(a)
	}
	name, err := d.offered(answer)
	if err == nil && !d.mayEnter(a, answer.Root) {
		a.Why, a.Offer = asksWhether(name), &offer{Province: name, Answer: b}
		return d.keepAsked(a)
	}
	if err == nil {
		err = d.enter(answer)
	}
	return errors.Join(err, d.keepAsked(nil))
}

// clockSlack is how far two clocks may differ before anybody is told.
const clockSlack = 24 * time.Hour

// noteClock compares this machine's clock to the province's. A stick may have been under way
// for weeks, so there only a clock that is behind counts.
func (d *Daemon) noteClock(theirsMS int64, stick bool) error {
	here, there := d.opts.Now(), time.UnixMilli(theirsMS)
	off := here.Sub(there)
	if off > -clockSlack && (off < clockSlack || stick) {
		return d.engine.StoreLocal(kindJoining, nameClock, []byte{})
	}
	day := func(t time.Time) string { return t.In(d.Pack().Zone()).Format("02/01/2006") }
	b, err := json.Marshal(node.Text{
		VI: fmt.Sprintf("Máy này đang ghi ngày %s, còn máy chủ của tỉnh ghi ngày %s. Hãy chỉnh lại ngày giờ của máy sai.", day(here), day(there)),
		EN: fmt.Sprintf("This machine says that it is %s, and the province's server %s. Set the clock of the one that is wrong.", day(here), day(there)),
	})
	if err != nil {
		return err
	}
	return d.engine.StoreLocal(kindJoining, nameClock, b)
}

// enter makes the province's hub a peer, which the office's machines believe from now on.
func (d *Daemon) enter(a *province.Answer) error {
	for _, above := range d.self.Directory.Above(identity.AuthorityProvince) {
		if string(above.Key) != string(a.Root) {
			return node.Errorf(node.Conflict, "Văn phòng này đã vào %s rồi. Mã này là của %s.", "this office has joined %s already; this code is from %s", above.Name, a.Province)
		}
	}
	certs, err := a.Believe(d.self.Keys.Office, d.self.Config.Commune.Name, d.opts.Rand)
	if err != nil {
		return err
	}
	for _, cert := range certs {
		if err := d.believe(cert); err != nil {
			return err
		}
	}
	if err := founding.AddCertificates(d.dir, certs); err != nil {
		return err
	}
	return d.addPeers(a.Peers)
}

// addPeers writes the province's machines into node.json, and calls them at once. The thin
// link to them is used from the next start on.
func (d *Daemon) addPeers(peers []province.Peer) error {
	c, err := ReadConfig(d.dir)
	if err != nil {
		return err
	}
	for _, p := range peers {
		c.Peers = slices.DeleteFunc(c.Peers, func(known Peer) bool { return known.Device == p.Device })
		c.Peers = append(c.Peers, Peer{Device: p.Device, Address: p.Address, Thin: p.Thin})
	}
	if err := c.Write(d.dir); err != nil || d.replica == nil {
		return err
	}
	for _, p := range peers {
		device, err := crdt.ParseDevice(p.Device)
		if err != nil {
			return err
		}
		claims, ok := d.self.Directory.ByDevice(device)
		if !ok {
			return fmt.Errorf("the province names a machine %v without a certificate", device)
		}
		if err := d.replica.Add(replica.Peer{Device: device, PeerKey: claims.PeerKey, Address: p.Address}); err != nil {
			return err
		}
		if err := d.replica.Nearby(claims.PeerKey, p.Address); err != nil { // it may have moved
			return err
		}
	}
	return nil
}
