package demo

import (
	"context"
	"crypto/subtle"
	"net/http"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
)

var (
	atLaptop   = seat{node: "laptop"}
	atBox      = seat{node: "box"}
	asChairman = seat{"box", sample.Chairman}
	atProvince = seat{node: "province"}
	atCentre   = seat{node: Centre.Name}
)

// seats are the roles that sign in. The citizen and the hamlet's phone don't.
var seats = map[string]seat{
	"officer": atLaptop, "colleague": atBox, "chairman": asChairman, "province": atProvince, "centre": atCentre,
}

type tourRequest struct {
	Key  string `json:"key"`
	Role string `json:"role,omitempty" enum:"officer,colleague,chairman,province,centre,citizen,phone"`
	// Offline is set at a stop of the tour. It cuts or restores the laptop's link, and restores all others.
	Offline *bool `json:"offline,omitempty"`
	// Link names the machine whose link to the next level is cut or restored.
	Link string `json:"link,omitempty" enum:"laptop,box,province"`
	Cut  bool   `json:"cut,omitempty"`
}

type tourAnswer struct {
	Dossier    string `json:"dossier"`
	LookupCode string `json:"lookup_code"`
	Register   string `json:"register"`
	Report     string `json:"report"`
	Request    string `json:"request"`
	Passphrase string `json:"passphrase"`
	Stage      stage  `json:"stage"`

	Machines map[string]machineState `json:"machines,omitempty" doc:"Without a role: those that are ready, by name."`
	Page     string                  `json:"page,omitempty" doc:"The address of the role's first page."`
	Code     string                  `json:"code,omitempty" doc:"Signs in there once."`
}

// handler is that of a locked node, which checks Host and Origin, and serves only the page and the routes given here.
func (t *Tour) handler(host string) http.Handler {
	answer := route.Open(http.MethodPost, "/tour", "tour", "The demo's machines and links, and a way in for a role.")
	return api.New(api.Config{
		Locked: &api.Locked{}, Routes: route.Group(route.TagSessions, route.Office, route.New(answer, t.answer)),
		Hosts: []string{host}, UI: t.opts.UI, Now: t.opts.Now, Log: t.opts.Log,
	})
}

// answer serves whoever has the tour's secret.
func (t *Tour) answer(
	ctx context.Context, _ route.Caller, in *struct{ Body tourRequest },
) (out tourAnswer, err error) {
	r := in.Body
	if subtle.ConstantTimeCompare([]byte(r.Key), []byte(t.secret)) != 1 {
		return out, node.Errorf(node.Forbidden,
			"Liên kết này không phải của bản dùng thử đang chạy. Hãy mở nguyên liên kết mà chương trình in ra.",
			"this isn't the link of the running demo; open the whole link that the program has printed")
	}
	stage, state := t.progress()
	if r.Role != "" && !stage.opens(seats[r.Role].node) || r.Link != "" && !stage.hasLink(r.Link) {
		return out, node.Errorf(node.Unavailable, "Máy này đang được chuẩn bị. Hãy thử lại sau vài giây.",
			"this machine is still being prepared; try again in some seconds")
	}
	out = tourAnswer{
		Dossier: state.Dossier, LookupCode: state.LookupCode, Register: repairsID, Passphrase: Passphrase, Stage: stage,
		Report: state.Report, Request: state.Request,
	}
	err = t.visit(ctx, stage, func(v visit) {
		if r.Link != "" {
			v.setLink(r.Link, r.Cut)
		}
		if seat, signsIn := seats[r.Role]; signsIn && v.err == nil {
			out.Page, out.Code, v.err = seat.signInCode(v.ctx, t.dir)
		} else if r.Role == "phone" {
			out.Page = v.at(atProvince).publicPage() + slipcode.PhonePath + "#" + state.HamletSlip
		} else if r.Role != "" {
			out.Page = v.at(atProvince).publicPage() + "/"
		} else {
			out.Machines = v.machines()
		}
		if r.Offline != nil {
			v.arrange(*r.Offline)
		}
	})
	return out, err
}
