package relay

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Decision passes a message on to communes, or declines it.
type Decision struct {
	ID      string `json:"id" maxLength:"100"`
	Edition string `json:"edition" maxLength:"64" doc:"The one that the officer has read."`
	Decline bool   `json:"decline,omitempty" doc:"Pass nothing on. The centre sees that."`
	// Communes that already have the message always get its new edition.
	Communes []string `json:"communes,omitempty" maxItems:"256" doc:"None: all, or for an amendment those that have it."`
	DueMS    int64    `json:"due_ms,omitempty" doc:"The communes' deadline for a report. Absent: the listed one."`
}

var (
	errUnknown = node.Errorf(node.NotFound, "Máy chủ này chưa nhận được nội dung đó từ trung ương.",
		"this server hasn't received that from the centre")
	errAmended = node.Errorf(node.Conflict, "Trung ương vừa sửa hoặc thu hồi nội dung này. Hãy xem lại.",
		"the centre has just amended or withdrawn this; read it again")
	errDecided = node.Errorf(node.Conflict,
		"Nội dung này đã được chuyển xuống xã. Muốn dừng, hãy thu hồi ở trang của nó.",
		"this has already been passed on; to stop it, withdraw it on its own page")
	errNoCommunes = node.Errorf(node.Invalid, "Chưa có xã nào kết nối với tỉnh.",
		"no commune has joined the province yet")
	errPartialCalendar = node.Errorf(node.Invalid, "Lịch nghỉ cả năm áp dụng cho mọi xã, nên không chọn xã được.",
		"a year's calendar applies to all communes, so none can be chosen")
	errDeadline = node.Errorf(node.Invalid, "Hạn gửi phải nằm trong hai năm tới.",
		"the deadline must be within the next two years")
)

// Decide carries out an officer's decision. Repeating it completes an interrupted attempt, or adds communes.
func (p *Province) Decide(ctx context.Context, officer string, d Decision) error {
	p.deciding.Lock()
	defer p.deciding.Unlock()
	if err := p.CatchUp(ctx); err != nil {
		return err
	}
	up := p.Uplink()
	r, err := p.find(up, d.ID)
	if err != nil {
		return err
	}
	out := downlink.NewOutbox(r.source, officer)
	if r.kind() == kindReport && requestRecords.Disaster.Get(r.records[0].Values) {
		out.Class = crdt.ClassUrgent
	}
	switch {
	case d.Edition != r.edition():
		return errAmended
	case d.Decline && (r.state() == statePassed || r.decision == nil && len(r.held()) > 0 && !r.withdrawn()):
		return errDecided
	case d.Decline:
	case r.withdrawn():
		r.withdraw(out, r.held())
	default:
		if err := p.passOn(ctx, up, out, r, d); err != nil {
			return err
		}
	}
	if err := out.Send(ctx, p.Communes.SaveIn); err != nil {
		return err
	}
	out = downlink.NewOutbox(decisions, officer)
	out.Add(p.Scope, decisions.Put(r.id, decisions.Message.Set(r.id), decisions.Edition.Set(d.Edition),
		decisions.Declined.Set(d.Decline), decisions.By.Set(officer)))
	return out.Send(ctx, p.Communes.SaveIn)
}

func (p *Province) find(up *engine.Engine, id string) (*received, error) {
	all, err := p.read(up)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all, func(r *received) bool { return r.id == id })
	if i < 0 {
		return nil, errUnknown
	}
	return all[i], nil
}

// amended reports whether communes have an earlier edition than the centre's.
func (r *received) amended() bool {
	return r.decision != nil && len(r.held()) > 0 && r.state() != statePassed
}

// recipients returns the codes of the communes that are to have the message.
func (p *Province) recipients(r *received, chosen []string) ([]string, error) {
	codes := communesOf(r.held())
	communes, err := downlink.Chosen(p.Communes, downlink.OfficesOf(p.Communes, p.Pack(), chosen))
	switch {
	case err != nil:
		return nil, err
	case len(chosen) > 0 && r.kind() == kindCalendar:
		return nil, errPartialCalendar
	case len(chosen) == 0 && r.amended() && r.kind() != kindCalendar:
		return codes, nil
	case len(chosen) == 0 && r.source.kind == kindRule: // Like the province's own, it waits for those that join later.
		communes = p.All
	case len(communes) == 0:
		return nil, errNoCommunes
	}
	for _, commune := range communes {
		codes = append(codes, commune.Code)
	}
	slices.Sort(codes)
	return slices.Compact(codes), nil
}

// passOn adds each commune's copy to the outbox. A commune gets the days of a calendar together or not at all.
func (p *Province) passOn(ctx context.Context, up *engine.Engine, out *downlink.Outbox, r *received, d Decision) error {
	to, err := p.recipients(r, d.Communes)
	if err != nil {
		return err
	}
	adapt := func(string, values) {}
	switch r.kind() {
	case kindDirective:
		adapt, err = p.prepareDirective(ctx, r, to)
	case kindReport:
		adapt, err = p.prepareReport(ctx, up, out, r, to, d.DueMS)
	}
	if err != nil {
		return err
	}
	keys := map[string]bool{}
	for _, commune := range to {
		var changes []engine.Change
		for _, record := range r.source.standing(r.records) {
			change := p.copyOf(r.source, record.Values)
			// Of two rules for one day the later counts, so one that is put in force again has to be written again.
			change.Anew = r.source.kind == kindRule && len(r.held()) == 0
			adapt(commune, change.Values)
			keys[change.Key], changes = true, append(changes, change)
		}
		out.Add(downlink.ScopeOf(commune), changes...)
	}
	// A calendar replaces its earlier edition, and the one that the province had confirmed by itself.
	earlier := r.source.standing(slices.Concat(r.copies, r.own))
	r.withdraw(out, slices.DeleteFunc(earlier, func(c engine.Placed) bool { return keys[r.source.key(c.Values)] }))
	return nil
}

// copyOf returns the change that writes a record of the centre for a commune, without the fields that offices write.
func (p *Province) copyOf(s *source, original values) engine.Change {
	change := s.Put(s.key(original), fromCentre.Set(true))
	change.Values[s.ending] = nil
	collection, _ := p.Pack().Collection(s.Name()) // The record was read by it.
	for _, field := range collection.Fields {
		if v, ok := original[field.Name]; ok && field.From != schema.FromOffice {
			change.Values[field.Name] = v
		}
	}
	return change
}

// prepareDirective returns the function that gives a commune's copy its own baselines.
func (p *Province) prepareDirective(ctx context.Context, r *received, to []string) (func(string, values), error) {
	machines, err := p.Machines()
	if err != nil {
		return nil, err
	}
	desk, err := overview.Open(p.Unfiltered, p.Pack(), machines)
	if err != nil {
		return nil, err
	}
	aims, err := (&directives.Book{Desk: desk}).AimsByCommune(ctx, r.records[0].Values, to)
	return func(commune string, v values) {
		v[directiveRecords.Aims.Name()] = aims[commune]
		delete(v, directiveRecords.Comparisons.Name()) // They are about provinces.
	}, err
}

// prepareReport adds the template to the outbox, and returns the function that sets the communes' deadline.
func (p *Province) prepareReport(
	ctx context.Context, up *engine.Engine, out *downlink.Outbox, r *received, to []string, dueMS int64,
) (func(string, values), error) {
	if dueMS == 0 {
		dueMS = r.communesDueMS()
	} else if due := time.UnixMilli(dueMS); due.Before(p.Now()) || due.After(p.Now().AddDate(2, 0, 0)) {
		return nil, errDeadline
	}
	// The answers of a commune that is no longer asked must stay out of the total. Those of a request that the province
	// had sent by itself stay in.
	for _, c := range slices.Concat(r.copies, r.source.standing(r.own)) {
		if !slices.Contains(to, downlink.CommuneOf(c.Scope)) {
			out.Add(c.Scope, requestRecords.Update(c.ID, fromCentre.Set(!r.source.withdrawn(c.Values))))
		}
	}
	setDeadline := func(_ string, v values) {
		v[requestRecords.DueMS.Name()] = dueMS
		delete(v, requestRecords.Off.Name()) // The centre and the province each switch off their own sums.
	}
	if r.hasBuiltInTemplate() {
		return setDeadline, nil
	}
	template, err := r.template(ctx, up)
	if err != nil {
		return nil, err
	}
	for _, piece := range templates.Pieces(template) {
		for _, commune := range to {
			out.Add(downlink.ScopeOf(commune), piece)
		}
	}
	return setDeadline, nil
}

func (r *received) hasBuiltInTemplate() bool {
	return requestRecords.Template.Get(r.records[0].Values) == stock.DisasterName
}

func (r *received) template(ctx context.Context, up *engine.Engine) ([]byte, error) {
	if r.hasBuiltInTemplate() {
		return stock.Disaster()
	}
	request := r.records[0]
	return templates.Read(ctx, up, request.Scope, requestRecords.Template.Get(request.Values), form.MaxBytes)
}

// communesDueMS returns the deadline for a report that the communes keep or get, unless the officer sets another.
func (r *received) communesDueMS() int64 {
	dueMS := requestRecords.DueMS.Get(r.records[0].Values)
	if held := r.held(); len(held) > 0 {
		if r.amended() {
			return min(dueMS, requestRecords.DueMS.Get(held[0].Values))
		}
		return requestRecords.DueMS.Get(held[0].Values)
	}
	return dueMS
}

// withdraw adds the withdrawal of some copies to the outbox.
func (r *received) withdraw(out *downlink.Outbox, copies []engine.Placed) {
	byScope := map[crdt.Scope][]engine.Change{}
	for _, record := range copies {
		mark := r.records[0].Values[r.source.ending]
		if r.source.kind == kindRule {
			first, _ := time.Parse(time.DateOnly, ruleRecords.From.Get(record.Values)) // The pack requires a date.
			mark = first.AddDate(0, 0, -1).Format(time.DateOnly)
		}
		change := r.source.Update(record.ID)
		change.Values = values{r.source.ending: mark}
		byScope[record.Scope] = append(byScope[record.Scope], change)
	}
	for _, scope := range slices.Sorted(maps.Keys(byScope)) {
		for some := range slices.Chunk(byScope[scope], crdt.MaxRecords) {
			out.Add(scope, some...)
		}
	}
}
