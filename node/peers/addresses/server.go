package addresses

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Job is the job behind `vungxa province address`.
const Job = "province-address"

// Server announces a server's addresses, and tells which communes have learned them.
type Server struct {
	Own
	// Default returns the address that offices are given while nobody has set one.
	Default func() string
	// Joined returns the communes to announce to.
	Joined  func() ([]places.Commune, error)
	SaveIn  downlink.SaveIn
	Audit   func(context.Context, audit.Act) error
	Console string // the audit log's name for whoever uses the command line
}

// AddressRequest sets a server's addresses.
type AddressRequest struct {
	Addresses []string `json:"addresses" maxItems:"16" nullable:"false" doc:"host, host:port or https://host."`
}

// ServerAddresses are a server's addresses, and how far their announcement has come.
type ServerAddresses struct {
	Addresses   []string         `json:"addresses" nullable:"false" doc:"The first is printed on invitations."`
	AnnouncedMS int64            `json:"announced_ms" doc:"0 if nobody has set them, so they are only a default."`
	Named       bool             `json:"named" doc:"One of them is a DNS name, which is recommended."`
	ThinPort    int              `json:"thin_port,omitempty" doc:"The UDP port beside an https:// address."`
	Communes    []AddressLearner `json:"communes" nullable:"false"`
}

// AddressLearner is how far one commune has come with the newest announcement.
type AddressLearner struct {
	Code  string `json:"code"`
	Name  string `json:"name"`
	State string `json:"state" enum:"queued,arrived,learned,reached"`
}

// The states of an [AddressLearner], in order.
const (
	Queued  = "queued"  // no receipt has come from the office
	Arrived = "arrived" // a machine of the office has it, but none that calls the province has confirmed it
	Learned = "learned"
	Reached = "reached" // the office has connected at one of the addresses
)

// Part returns what announcing adds to a server. The loop reaches the communes that join later, and finishes an
// announcement that was interrupted.
func (s *Server) Part() part.Part {
	return part.Part{
		Name: "addresses", Jobs: []part.Job{part.NewJob(Job, s.Do)},
		Loops: []loop.Loop{{Name: "addresses.publish", Run: s.Publish, Every: time.Minute}},
	}
}

// Routes returns the feature's routes.
func (s *Server) Routes() []route.Route {
	return route.Group(route.TagFleet, route.Servers,
		route.New(route.Get("/province/addresses", schema.Manage, "server-addresses",
			"This server's public addresses, and which communes have learned them."),
			func(context.Context, route.Caller, *struct{}) (ServerAddresses, error) { return s.Status() }),
		route.New(route.Put("/province/addresses", schema.Manage, "announce-addresses",
			"Set this server's public addresses, and announce them to the communes."),
			func(ctx context.Context, caller route.Caller, in *struct{ Body AddressRequest }) (ServerAddresses, error) {
				return s.Announce(ctx, caller.Officer.Name, in.Body.Addresses)
			}),
	)
}

// Do carries out a request of the command line. Without addresses it only returns the status.
func (s *Server) Do(ctx context.Context, r AddressRequest) (ServerAddresses, error) {
	if len(r.Addresses) == 0 {
		return s.Status()
	}
	return s.Announce(ctx, cmp.Or(cmdguard.OperatorOf(ctx).Name, s.Console), r.Addresses)
}

// Announce sets the addresses and sends them to the communes. by is who asks for it.
func (s *Server) Announce(ctx context.Context, by string, typed []string) (ServerAddresses, error) {
	addresses, err := s.Parse(typed...)
	if err == nil {
		err = s.Audit(ctx, audit.Act{Kind: audit.Connection, By: by, About: summary(addresses)})
	}
	if err == nil {
		err = s.Set(addresses)
	}
	if err == nil {
		err = s.Publish(ctx)
	}
	if err != nil {
		return ServerAddresses{}, err
	}
	return s.Status()
}

// summary fits addresses, which are ASCII, into an audit event.
func summary(addresses []string) string { return fmt.Sprintf("%.200s", strings.Join(addresses, ", ")) }

// Publish writes the newest announcement for each commune that has no copy of it. It corrects the thin link in the
// other copies, which 1.3.0 has left out, and which follows node.json.
func (s *Server) Publish(ctx context.Context) error {
	newest, err := s.newest()
	if err != nil || newest.AtMS == 0 {
		return err
	}
	communes, copies, err := s.recipients(newest)
	if err != nil {
		return err
	}
	server := s.Self.Claims.Device.String()
	out := downlink.NewOutbox(announcements, "")
	out.Class = crdt.ClassUrgent
	thin := strings.Join(s.thinAt(newest.Addresses), " ")
	for _, commune := range communes {
		if record, sent := copies[commune.Code]; !sent {
			out.Add(downlink.ScopeOf(commune.Code), announcements.Put(fmt.Sprint(server, "/", newest.AtMS),
				announcements.Server.Set(server), announcements.AtMS.Set(newest.AtMS),
				announcements.Addresses.Set(strings.Join(newest.Addresses, " ")), announcements.Thin.Set(thin)))
		} else if announcements.Thin.Get(record.Values) != thin {
			out.Add(record.Scope, announcements.Update(record.ID, announcements.Thin.Set(thin)))
		}
	}
	if out.Empty() {
		return nil
	}
	return out.Send(ctx, s.SaveIn)
}

// recipients returns the communes that should have an announcement, and its copies by commune.
func (s *Server) recipients(a announcement) ([]places.Commune, map[string]engine.Placed, error) {
	if a.AtMS == 0 {
		return nil, nil, nil
	}
	all, err := copiesOf(s.Unfiltered, s.Self.Claims.Device.String())
	if err != nil {
		return nil, nil, err
	}
	copies := map[string]engine.Placed{}
	for _, record := range all {
		if announcements.AtMS.Get(record.Values) == a.AtMS {
			copies[downlink.CommuneOf(record.Scope)] = record
		}
	}
	communes, err := s.Joined()
	return communes, copies, err
}

// Status returns the addresses, and which communes have learned them.
func (s *Server) Status() (ServerAddresses, error) {
	newest, err := s.newest()
	if err != nil {
		return ServerAddresses{}, err
	}
	status := ServerAddresses{Addresses: newest.Addresses, AnnouncedMS: newest.AtMS, Communes: []AddressLearner{}}
	if newest.AtMS == 0 {
		status.Addresses = []string{s.Default()}
	}
	province := s.Self.Config.Province // The centre sends nothing down.
	if len(s.thinAt(newest.Addresses)) > 0 && (province == nil || level.Of(province.Code) != level.Centre) {
		status.ThinPort = ports.Number(s.Self.Config.Thin)
	}
	status.Named = slices.ContainsFunc(status.Addresses, func(address string) bool {
		return net.ParseIP(ports.HostOf(address)) == nil
	})
	communes, copies, err := s.recipients(newest)
	for _, commune := range communes {
		learner := AddressLearner{Code: commune.Code, Name: commune.Name, State: stateOf(copies[commune.Code])}
		status.Communes = append(status.Communes, learner)
	}
	return status, err
}

func stateOf(record engine.Placed) string {
	switch {
	case announcements.Reached.Get(record.Values):
		return Reached
	case announcements.Learned.Get(record.Values):
		return Learned
	case record.Arrived:
		return Arrived
	}
	return Queued
}
