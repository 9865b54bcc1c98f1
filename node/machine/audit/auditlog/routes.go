package auditlog

import (
	"context"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxActs is the maximum number of audit events in one response.
const maxActs = 1000

type actsAnswer struct {
	Acts  jsontype.List[act] `json:"acts" doc:"The newest first."`
	Total int                `json:"total"`
}

type act struct {
	AtMS  int64          `json:"at_ms" doc:"As the machine's clock said."`
	By    string         `json:"by" doc:"A name, or the user at the console; empty: the program noticed it."`
	Kind  jsontype.Label `json:"kind"`
	About string         `json:"about"`
	Why   string         `json:"why"`
	Where string         `json:"where" doc:"The machine at which it was done, and its office."`

	Sentence jsontype.Label `json:"sentence" doc:"Who did what, in words."`
	Reason   jsontype.Label `json:"reason" doc:"Why, in words; empty if no reason was given."`
}

// Officers returns the names of a scope's officers, by their sign-in names.
type Officers func(context.Context, crdt.Scope) map[string]string

// Handlers has what the audit log's routes need.
type Handlers struct {
	Log      *audit.Log
	Pack     func() *schema.Pack
	Officers Officers
}

// Routes returns the route that lists the audit log.
func (h Handlers) Routes() []route.Route {
	return route.Group(route.TagOfficers, route.Everywhere,
		route.New(route.Get("/office/acts", schema.Manage, "acts",
			"What administrators have done. Nobody changes that or takes it away."),
			func(ctx context.Context, _ route.Caller, _ *struct{}) (actsAnswer, error) {
				return listEvents(ctx, h.Log, h.Pack(), h.Officers)
			}),
	)
}

func listEvents(ctx context.Context, log *audit.Log, pack *schema.Pack, officers Officers) (actsAnswer, error) {
	all, err := log.List()
	out := actsAnswer{Total: len(all)}
	kinds := pack.CodeLists[audit.Kinds]
	names := map[crdt.Scope]map[string]string{}
	for _, a := range all[:min(len(all), maxActs)] {
		shown := act{
			AtMS: a.AtMS, By: a.By, Kind: jsontype.Label{VI: a.Kind, EN: a.Kind},
			About: a.About, Why: a.Why, Where: a.Where,
		}
		if a.Kind == audit.OfficerCode {
			if names[a.Scope] == nil {
				names[a.Scope] = officers(ctx, a.Scope)
			}
			a.About = withOfficerName(a.About, names[a.Scope])
		}
		shown.Sentence = jsontype.Label(Sentence(pack, a))
		shown.Reason = jsontype.Label(Reason(a))
		if item, known := kinds.Item(a.Kind); known {
			shown.Kind = jsontype.Label(item.Label)
		}
		out.Acts = append(out.Acts, shown)
	}
	return out, err
}

// withOfficerName puts an officer's name in place of the sign-in name that begins the subject of a sign-in code.
// Namesakes get both.
func withOfficerName(about string, names map[string]string) string {
	id, _, _ := strings.Cut(about, ", ")
	name := names[id]
	if name == "" {
		return about
	}
	for otherID, other := range names {
		if other == name && otherID != id {
			return name + " (" + id + ")" + about[len(id):]
		}
	}
	return name + about[len(id):]
}
