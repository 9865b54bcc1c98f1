package accesslog

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// maxLines is how many lines one answer holds.
const maxLines = 500

// Routes returns the access log's routes.
func (l *Log) Routes() []route.Route {
	return route.Group(route.TagPrivacy, route.Everywhere,
		route.New(route.Get("/access", route.Anyone, "access-log",
			"The access log, the newest first. For leaders and administrators."), l.list),
		route.New(route.Get("/access/check", route.Anyone, "check-access-log",
			"Whether this machine's access log is as it was written. For leaders and administrators."), l.verify),
		route.New(route.Get("/collections/{c}/records/{id}/readers", schema.Read, "readers",
			"Who has opened a record on this machine. For leaders and administrators."), l.readers),
	)
}

// MayRead reports whether some roles allow reading the access log.
func MayRead(pack *schema.Pack, roles []string) bool {
	return notices.Leads(pack, roles) || slices.Contains(pack.Rights(roles), schema.Manage)
}

func (l *Log) admit(caller route.Caller) error {
	if MayRead(l.cfg.Pack(), caller.Officer.Roles) {
		return nil
	}
	return node.Errorf(node.Forbidden, "Chỉ lãnh đạo và người quản trị được xem nhật ký truy cập.",
		"only leaders and administrators may read the access log")
}

type listRequest struct {
	Elsewhere bool   `query:"elsewhere" doc:"Read the digests of other machines, instead of this machine's log."`
	Commune   string `query:"commune" maxLength:"16" doc:"With elsewhere: only the commune with this code."`
	From      string `query:"from" format:"date" doc:"The first day, in office time."`
	To        string `query:"to" format:"date" doc:"The last day, in office time."`
	Officer   string `query:"officer" maxLength:"100" doc:"A sign-in name."`
	Only      string `query:"only" enum:"sign-ins,records,restricted,exports,refusals"`
	Codes     bool   `query:"codes" doc:"Also look up the records' numbers."`
}

// filter is a parsed listRequest.
type filter struct {
	listRequest
	fromMS, toMS int64
	hides        func(access.Event) bool
}

func (l *Log) filterOf(request listRequest) filter {
	f, zone := filter{listRequest: request, toMS: l.cfg.Now().AddDate(100, 0, 0).UnixMilli()}, l.cfg.Pack().Zone()
	if day, err := time.ParseInLocation(time.DateOnly, request.From, zone); err == nil {
		f.fromMS = day.UnixMilli()
	}
	if day, err := time.ParseInLocation(time.DateOnly, request.To, zone); err == nil {
		f.toMS = day.AddDate(0, 0, 1).UnixMilli() - 1
	}
	return f
}

func (f filter) matches(e access.Event) bool {
	if e.AtMS < f.fromMS || e.AtMS > f.toMS || f.Officer != "" && e.Officer != f.Officer {
		return false
	}
	switch f.Only {
	case "sign-ins":
		return e.Kind == access.SignIn || e.Kind == access.SignInFailed
	case "records":
		return e.Kind == access.Open
	case "restricted":
		return e.Restricted || e.Reason == access.ReasonRestricted
	case "exports":
		return e.Kind == access.Export || e.Kind == access.Download
	case "refusals":
		return e.Kind == access.Refused || e.Kind == access.SignInFailed
	}
	return true
}

// AccessLines is a part of the access log.
type AccessLines struct {
	Lines jsontype.List[AccessLine] `json:"lines" doc:"The newest first."`
	More  bool                      `json:"more" doc:"There are older ones: narrow the request."`
}

func (l *Log) list(ctx context.Context, caller route.Caller, request *listRequest) (AccessLines, error) {
	if err := l.admit(caller); err != nil {
		return AccessLines{}, err
	}
	find := l.ownLines
	if request.Elsewhere {
		find = l.digestLines
	}
	f := l.filterOf(*request)
	f.hides = l.hiddenFrom(ctx, caller)
	lines, err := find(ctx, f)
	shown := lines[:min(len(lines), maxLines)]
	if request.Codes {
		l.addCodes(ctx, caller, shown)
	}
	return AccessLines{Lines: shown, More: len(lines) > maxLines}, err
}

// addCodes names each line's record by its number. The log holds only ids, and a record that is gone or can't be read
// stays unnamed.
func (l *Log) addCodes(ctx context.Context, caller route.Caller, lines []AccessLine) {
	pack := l.cfg.Pack()
	if !slices.Contains(pack.Rights(caller.Officer.Roles), schema.Read) {
		return
	}
	codes := map[[2]string]string{} // Most records have several lines.
	for i, line := range lines {
		c, known := pack.Collection(line.Collection)
		id, notAnID := crdt.ParseRecordID(line.Record)
		if !known || c.CodeField == "" || notAnID != nil || line.Restricted {
			continue
		}
		key := [2]string{c.ID, line.Record}
		if _, read := codes[key]; !read {
			codes[key] = ""
			v, unreadable := l.cfg.Unfiltered.Get(ctx, c.ID, id)
			if unreadable == nil && !c.IsSecret(v.Values) && caller.Records.Sees(ctx, c.ID, v.Values) {
				codes[key] = c.ShownCode(v.Values)
			}
		}
		lines[i].Code = codes[key]
	}
}

// hiddenFrom returns a test for the events about encrypted complaints that the caller can't open. They would tell the
// officer complained of when it was taken down, and who inquires. A province hides none, since none is about its staff.
func (l *Log) hiddenFrom(ctx context.Context, caller route.Caller) func(access.Event) bool {
	pack, hidden := l.cfg.Pack(), map[[2]string]bool{}
	return func(event access.Event) bool {
		c, known := pack.Collection(event.Collection)
		id, notAnID := crdt.ParseRecordID(event.Record)
		if !known || c.Secret == nil || notAnID != nil || l.cfg.Self.Claims.Role == identity.RoleHub {
			return false
		}
		key := [2]string{c.ID, event.Record}
		if _, judged := hidden[key]; !judged {
			held, err := l.cfg.Unfiltered.GetHeld(c, id)
			unreadable := err != nil && node.CodeOf(err) != node.NotFound
			mayBeComplaint := unreadable || held.Values[schema.EncryptedComplaint] == true
			hidden[key] = mayBeComplaint && caller.Records.Hides(ctx, c.ID, id)
		}
		return hidden[key]
	}
}

func (l *Log) ownLines(_ context.Context, f filter) (lines []AccessLine, err error) {
	pack := l.cfg.Pack()
	err = l.each(f.Officer, func(event access.Event) bool {
		if f.matches(event) && !f.hides(event) {
			lines = append(lines, describe(pack, event))
		}
		return len(lines) <= maxLines
	})
	return lines, err
}

func (l *Log) digestLines(ctx context.Context, f filter) (lines []AccessLine, err error) {
	var scope crdt.Scope
	if f.Commune != "" {
		scope = downlink.ScopeOf(f.Commune)
	}
	pack := l.cfg.Pack()
	err = l.eachDigest(ctx, scope, f.fromMS, f.toMS, func(digest *engine.View) bool {
		// Digests come by their latest event, so one that ends before a full answer's last line adds nothing.
		if to := fields.Number(fieldTo).Get(digest.Values); len(lines) > maxLines && to < lines[maxLines].AtMS {
			return false
		}
		for _, event := range decodeDigest(digest.Values) {
			if f.matches(event) && digest.Origin.Device != l.cfg.Self.Claims.Device && !f.hides(event) {
				line := describe(pack, event)
				line.Machine = l.machineName(digest.Origin.Device)
				lines = append(lines, line)
			}
		}
		slices.SortStableFunc(lines, func(a, b AccessLine) int { return cmp.Compare(b.AtMS, a.AtMS) })
		lines = lines[:min(len(lines), maxLines+1)]
		return true
	})
	return lines, err
}

func (l *Log) machineName(device crdt.Device) string {
	if claims, known := l.cfg.Self.Directory.ByDevice(device); known {
		return claims.Name + ", " + claims.Issuer
	}
	return device.String()
}

// AccessCheck says whether the access log is as it was written.
type AccessCheck struct {
	Lines    int                      `json:"lines" doc:"How many were checked."`
	Findings jsontype.List[node.Text] `json:"findings" doc:"Empty: nothing was changed or removed."`
}

func (l *Log) verify(ctx context.Context, caller route.Caller, _ *struct{}) (answer AccessCheck, err error) {
	if err := l.admit(caller); err != nil {
		return answer, err
	}
	if err := l.Flush(); err != nil {
		return answer, err
	}
	result, err := l.Check(ctx)
	return AccessCheck{Lines: result.Lines, Findings: result.Findings}, err
}

type readersRequest struct {
	Collection string `path:"c" maxLength:"48"`
	Record     string `path:"id" maxLength:"64"`
}

func (l *Log) readers(ctx context.Context, caller route.Caller, request *readersRequest) (AccessLines, error) {
	if err := l.admit(caller); err != nil {
		return AccessLines{}, err
	}
	id, err := crdt.ParseRecordID(request.Record)
	if err != nil {
		return AccessLines{}, node.Errorf(node.NotFound, "Không có hồ sơ này trên máy này.",
			"there is no such record on this device")
	}
	if _, err := caller.Records.Get(ctx, request.Collection, id); err != nil {
		return AccessLines{}, err
	}
	var answer AccessLines
	pack := l.cfg.Pack()
	err = l.each(id.String(), func(event access.Event) bool {
		if event.Record == id.String() {
			if answer.More = len(answer.Lines) == maxLines; !answer.More {
				answer.Lines = append(answer.Lines, describe(pack, event))
			}
		}
		return !answer.More
	})
	return answer, err
}
