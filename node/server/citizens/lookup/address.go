package lookup

import (
	"cmp"
	"context"
	"net/netip"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/citizens"
)

var addresses = slipcode.Addresses

// Province keeps the address of the public side, and whether it serves hamlets' phones. They are a record, so all
// members of a province have the same.
type Province struct {
	part.Env
	Joined func() ([]places.Commune, error)
	SaveIn downlink.SaveIn
	Port   func() citizens.PortStatus
	// SetDemoAddress is nil except in a demo, whose port may differ from one start to the next.
	SetDemoAddress func(context.Context) error
}

// PublicAddressRequest sets the address that slips name.
type PublicAddressRequest struct {
	Address string `json:"address" maxLength:"200" doc:"https://host or https://host/path. Empty: slips name none."`
}

// HamletPhonesRequest switches hamlets' phones on or off.
type HamletPhonesRequest struct {
	On bool `json:"on"`
}

// PublicSide is the state of a province's public side.
type PublicSide struct {
	Port     citizens.PortStatus `json:"port"`
	Address  string              `json:"address" doc:"What slips name; empty if they name none."`
	Phones   bool                `json:"phones,omitempty" doc:"Whether it takes forms from hamlets' phones."`
	Communes []PublicLearner     `json:"communes" nullable:"false" doc:"Empty until an address has been set."`
}

// PublicLearner is a commune, with whether its slips follow the setting yet.
type PublicLearner struct {
	Code  string          `json:"code"`
	Name  string          `json:"name"`
	State downlink.Status `json:"state" enum:"queued,arrived,answered" doc:"An older program never answers."`
}

// Part returns what the address adds to a province. The loop reaches the communes that join later.
func (p *Province) Part() part.Part {
	loops := []loop.Loop{{Name: "lookup.publish", Run: p.Publish, Every: time.Minute, LeaderOnly: true}}
	if p.SetDemoAddress != nil {
		loops = append(loops, loop.Loop{Name: "lookup.demo", Run: p.SetDemoAddress})
	}
	return part.Part{Name: "lookup", Loops: loops}
}

// Routes returns the feature's routes.
func (p *Province) Routes() []route.Route {
	return route.Group(route.TagPublic, route.Province,
		route.New(route.Get("/province/public", schema.Manage, "public-side",
			"Whether the public side is on, its address, and which communes know that."),
			func(context.Context, route.Caller, *struct{}) (PublicSide, error) { return p.Status() }),
		route.New(route.Put("/province/public", schema.Manage, "set-public-address",
			"Set the address for citizens' look-ups, and tell the communes."),
			func(ctx context.Context, caller route.Caller, in *struct{ Body PublicAddressRequest }) (PublicSide, error) {
				if err := p.Set(ctx, caller.Officer.Name, in.Body.Address); err != nil {
					return PublicSide{}, err
				}
				return p.Status()
			}),
		route.New(route.Put("/province/public/phones", schema.Manage, "set-hamlet-phones",
			"Switch the forms from hamlets' phones on or off, and tell the communes."),
			func(ctx context.Context, caller route.Caller, in *struct{ Body HamletPhonesRequest }) (PublicSide, error) {
				if err := p.SetPhones(ctx, caller.Officer.Name, in.Body.On); err != nil {
					return PublicSide{}, err
				}
				return p.Status()
			}),
	)
}

// maxAddress keeps a slip's QR code coarse enough for a cheap camera.
const maxAddress = 60

var addressForm = lazyregexp.New(`^https://[a-z0-9-]+(\.[a-z0-9-]+)+(:[0-9]{1,5})?(/[a-zA-Z0-9_-]+)*$`)

// parseAddress completes what an administrator has typed. It allows plain HTTP only on loopback, for trials.
func parseAddress(typed string) (string, error) {
	address := strings.TrimRight(strings.TrimSpace(typed), "/")
	trial, err := netip.ParseAddrPort(strings.TrimPrefix(address, "http://"))
	if address == "" || err == nil && trial.Addr().IsLoopback() && strings.HasPrefix(address, "http://") {
		return address, nil
	}
	host, path, _ := strings.Cut(strings.TrimPrefix(address, "https://"), "/")
	address = strings.TrimSuffix("https://"+strings.ToLower(host)+"/"+path, "/")
	if len(address) > maxAddress || !addressForm.MatchString(address) {
		return "", node.Errorf(node.Invalid,
			"Địa chỉ phải có dạng https://tracuu.example.org, không dấu, dài tối đa %d ký tự.",
			"give an address such as https://tracuu.example.org, of at most %d characters", maxAddress)
	}
	return address, nil
}

// Set stores an address and sends it to the communes. An empty one takes the look-up off their slips.
func (p *Province) Set(ctx context.Context, by, typed string) error {
	address, err := parseAddress(typed)
	if err != nil {
		return err
	}
	records, err := p.records()
	if err != nil || addresses.Address.Get(records[p.Scope].Values) == address {
		return err
	}
	return p.decide(ctx, by, "Tra cứu hồ sơ: "+cmp.Or(address, "ngừng"), addresses.Address.Set(address))
}

// ServesPhones reports whether hamlets' phones are switched on.
func (p *Province) ServesPhones(ctx context.Context) (bool, error) {
	record, err := p.Unfiltered.Get(ctx, addresses.Name(), addresses.IDOf(p.Scope, slipcode.AddressKey))
	if node.CodeOf(err) == node.NotFound {
		return false, nil
	}
	return err == nil && addresses.Phones.Get(record.Values), err
}

// SetPhones switches the forms from hamlets' phones on or off, on all members, and tells the communes.
func (p *Province) SetPhones(ctx context.Context, by string, on bool) error {
	if was, err := p.ServesPhones(ctx); err != nil || was == on {
		return err
	}
	about := "Phiếu từ điện thoại của thôn: " + map[bool]string{true: "nhận", false: "ngừng"}[on]
	return p.decide(ctx, by, about, addresses.Phones.Set(on))
}

func (p *Province) decide(ctx context.Context, by, about string, value fields.Value) error {
	if err := p.Audit(ctx, audit.Act{Kind: audit.Connection, By: by, About: about}); err != nil {
		return err
	}
	out := downlink.NewOutbox(addresses, by)
	out.Add(p.Scope, addresses.Put(slipcode.AddressKey, value))
	if err := out.Send(ctx, p.SaveIn); err != nil {
		return err
	}
	return p.Publish(ctx)
}

// Publish writes the address for each commune whose copy says something else.
func (p *Province) Publish(ctx context.Context) error {
	records, communes, err := p.recipients()
	if err != nil {
		return err
	}
	own, out := records[p.Scope].Values, downlink.NewOutbox(addresses, "")
	for _, commune := range communes {
		if scope := downlink.ScopeOf(commune.Code); !agree(records[scope].Values, own) {
			out.Add(scope, addresses.Put(slipcode.AddressKey,
				addresses.Address.Set(addresses.Address.Get(own)), addresses.Phones.Set(addresses.Phones.Get(own))))
		}
	}
	if out.Empty() {
		return nil
	}
	return out.Send(ctx, p.SaveIn)
}

// agree reports whether two records say the same about the public side.
func agree(a, b map[string]any) bool {
	return addresses.Address.Get(a) == addresses.Address.Get(b) && addresses.Phones.Get(a) == addresses.Phones.Get(b)
}

// Status returns the state of the public side.
func (p *Province) Status() (PublicSide, error) {
	records, communes, err := p.recipients()
	own := records[p.Scope].Values
	side := PublicSide{
		Port: p.Port(), Address: addresses.Address.Get(own), Phones: addresses.Phones.Get(own),
		Communes: []PublicLearner{},
	}
	for _, commune := range communes {
		record := records[downlink.ScopeOf(commune.Code)]
		state := downlink.StatusOf(record, addresses.Confirmed.Get(record.Values) == side.Address)
		if !agree(record.Values, own) {
			state = downlink.Queued
		}
		side.Communes = append(side.Communes, PublicLearner{commune.Code, commune.Name, state})
	}
	return side, err
}

func (p *Province) records() (map[crdt.Scope]engine.Placed, error) {
	all, err := addresses.List(p.Unfiltered)
	byScope := map[crdt.Scope]engine.Placed{}
	for _, record := range all {
		byScope[record.Scope] = record
	}
	return byScope, err
}

// recipients returns the records by scope, and the communes to tell: none, if no address was ever set.
func (p *Province) recipients() (map[crdt.Scope]engine.Placed, []places.Commune, error) {
	records, err := p.records()
	if err != nil || len(records) == 0 {
		return nil, nil, err
	}
	communes, err := p.Joined()
	return records, communes, err
}

// OfficeEngine is what an office confirms the address with.
type OfficeEngine interface {
	fields.Records
	fields.Saver
}

// OfficePart returns what the address adds to an office.
func OfficePart(env part.Env) part.Part {
	return part.Part{Name: "lookup", Loops: []loop.Loop{{
		Name: "lookup.confirm", Watch: []string{slipcode.AddressCollection},
		Run: func(ctx context.Context) error { return Confirm(ctx, env.Unfiltered) },
	}}}
}

// Confirm tells the province which address this office prints.
func Confirm(ctx context.Context, office OfficeEngine) error {
	records, err := addresses.List(office)
	var changes []engine.Change
	for _, record := range records {
		if address := addresses.Address.Get(record.Values); addresses.Confirmed.Get(record.Values) != address {
			changes = append(changes, addresses.Update(record.ID, addresses.Confirmed.Set(address)))
		}
	}
	if err != nil {
		return err
	}
	return addresses.Save(ctx, office, "", changes...)
}
