package demo

import (
	"context"
	"crypto/subtle"
	"net/http"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/daemon"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/sample"
)

var (
	atLaptop   = seat{node: "laptop"}
	atBox      = seat{node: "box"}
	asChairman = seat{"box", sample.Chairman}
	atProvince = seat{node: "province"}
	atCentre   = seat{node: Centre.Name}
)

// seats are the roles that sign in. The citizen doesn't.
var seats = map[string]seat{
	"officer": atLaptop, "colleague": atBox, "chairman": asChairman, "province": atProvince, "centre": atCentre,
}

// chooser lets whoever has the tour's secret into the demo's nodes. It has a port of its own, and is no part of a node.
type chooser struct {
	dir   string
	state tourState
}

type tourRequest struct {
	Key     string `json:"key"`
	Role    string `json:"role,omitempty" enum:"officer,colleague,chairman,province,centre,citizen"`
	Offline bool   `json:"offline,omitempty" doc:"With a role: whether the laptop is to be without a connection."`
}

type tourAnswer struct {
	Dossier    string `json:"dossier"`
	LookupCode string `json:"lookup_code"`
	Register   string `json:"register"`
	Passphrase string `json:"passphrase"`
	Page       string `json:"page,omitempty" doc:"The address of the role's first page."`
	Code       string `json:"code,omitempty" doc:"Signs in there once."`
}

// handler is that of a locked node, which checks Host and Origin, and serves only the page and the routes given here.
func (c chooser) handler(host string, opts daemon.Options) http.Handler {
	enter := route.Open(http.MethodPost, "/tour", "tour", "What the tour refers to, and a way in for a role.")
	return api.New(api.Config{
		Locked: &api.Locked{}, Routes: route.Group(route.TagSessions, route.Office, route.New(enter, c.enter)),
		Hosts: []string{host}, UI: opts.UI, Now: opts.Now, Log: opts.Log,
	})
}

func (c chooser) enter(
	ctx context.Context, _ route.Caller, in *struct{ Body tourRequest },
) (out tourAnswer, err error) {
	if subtle.ConstantTimeCompare([]byte(in.Body.Key), []byte(c.state.Secret)) != 1 {
		return out, node.Errorf(node.Forbidden,
			"Liên kết này không phải của bản dùng thử đang chạy. Hãy mở nguyên liên kết mà chương trình in ra.",
			"this isn't the link of the running demo; open the whole link that the program has printed")
	}
	out = tourAnswer{
		Dossier: c.state.Dossier, LookupCode: c.state.LookupCode, Register: repairsID, Passphrase: Passphrase,
	}
	if in.Body.Role == "" {
		return out, nil
	}
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	s := &script{ctx: ctx, dir: c.dir}
	seat, signsIn := seats[in.Body.Role]
	if signsIn {
		out.Page, out.Code, s.err = seat.signInCode(ctx, c.dir)
	}
	laptop := s.signIn(atLaptop)
	if in.Body.Offline { // Each sign-in code saves an audit event, which the visitor would take for her unsent work.
		laptop.awaitReceipts()
	}
	laptop.setOffline(in.Body.Offline)
	laptop.do("DELETE session", "")
	if signsIn {
		return out, s.err
	}
	province := s.signIn(atProvince)
	out.Page = province.publicPage() + "/"
	province.do("DELETE session", "")
	return out, s.err
}
