package reports

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/derived"
)

// Emergency is a commune's news of dead or missing people, or its request for help, that nobody has acknowledged.
type Emergency struct {
	ID      string     `json:"id" doc:"It changes when worse news arrives."`
	Report  string     `json:"report"`
	Title   string     `json:"title"`
	Commune string     `json:"commune"`
	Name    string     `json:"name"`
	SentMS  int64      `json:"sent_ms" doc:"Of the latest answer, by the commune's clock."`
	Summary ReportText `json:"summary" doc:"It has no text that an officer typed."`
	Help    []string   `json:"help,omitempty" doc:"The requests for help, as typed."`
	Answers []string   `json:"answers" nullable:"false" doc:"What an acknowledgement of this covers."`
}

// ReportAcknowledgement says whether a person at the province has seen a commune's urgent news.
type ReportAcknowledgement struct {
	Waiting bool   `json:"waiting" doc:"Some of it isn't known to be acknowledged."`
	By      string `json:"by,omitempty"`
	AtMS    int64  `json:"at_ms,omitempty"`
}

// acknowledged has the acknowledgement of each answer that has one, by the answer's ID.
type acknowledged map[string]crdt.RecordID

func (a acknowledged) covers(id crdt.RecordID) bool {
	_, ok := a[id.String()]
	return ok
}

func (d *Desk) acknowledged() (acknowledged, error) {
	read := func(only []crdt.RecordID, add func(crdt.RecordID, string)) error {
		var records fields.Records = d.Engine
		if only != nil {
			records = d.named(only)
		}
		return records.EachPlaced(acknowledgements.Name(), func(record engine.Placed) error {
			if !record.Forged {
				add(record.ID, joined(acknowledgements.Answers.Get(record.Values)))
			}
			return nil
		})
	}
	table, err := derived.Table(d.cache(), "acknowledgements", []string{acknowledgements.Name()}, read)
	all := acknowledged{}
	for _, record := range derived.InOrder(table) {
		for id := range strings.FieldsSeq(table[record]) {
			all[id] = record
		}
	}
	return all, err
}

// urgent returns the writes that the province must see. A number is urgent unless it only repeats or lowers what its
// author saw. Even then it is, if it exceeds a number that another machine sent meanwhile.
func (c *mergedCell) urgent() []write {
	topic := c.topic
	return filter(c.writes, func(w write) bool {
		if topic == topicNone || topic == topicInjured || max(c.amount(w.text), w.span.High) <= 0 {
			return false
		}
		seen := filter(c.writes, func(old write) bool { return w.saw[old.revision] })
		if w.span.IsRange() && w.span.High > c.spanOf(seen).High {
			return true
		}
		known := w.text == c.value(c.current(seen), "") || slices.ContainsFunc(c.seenBy(w.revision), func(seen write) bool {
			_, isNumber := form.ParseNumber(w.text)
			return seen.text == w.text || topic.isCasualty() && isNumber && c.amount(seen.text) >= c.amount(w.text)
		})
		return !known || slices.ContainsFunc(c.writes, func(other write) bool {
			return !w.saw[other.revision] && !other.saw[w.revision] && c.amount(other.text) < c.amount(w.text)
		})
	})
}

// Emergencies returns what waits for an acknowledgement, also in reports that are closed.
func (d *Desk) Emergencies(ctx context.Context) ([]Emergency, error) {
	applies := func(all []*report) (bool, []derived.Source, error) { return d.haveEmergency(ctx, all) }
	all, err := d.disastersWith(concern{name: "emergencies", applies: applies})
	if err != nil {
		return nil, err
	}
	done, err := d.acknowledged()
	if err != nil {
		return nil, err
	}
	return d.emergenciesIn(ctx, all, done)
}

// haveEmergency also returns what keeps the disasters quiet: their acknowledgements, and the names of the hamlets, by
// which the rows of the other answers are compared.
func (d *Desk) haveEmergency(ctx context.Context, all []*report) (has bool, sources []derived.Source, err error) {
	done, err := d.acknowledged()
	if err != nil {
		return false, nil, err
	}
	seen := map[derived.Source]bool{}
	for _, r := range all {
		for _, p := range r.parts {
			for _, a := range p.answers {
				if done.covers(a.id) {
					seen[derived.Record(done[a.id.String()])] = true
				} else {
					seen[derived.Collection("hamlets")] = true
				}
			}
		}
	}
	open, err := d.emergenciesIn(ctx, all, done)
	return len(open) > 0, slices.Collect(maps.Keys(seen)), err
}

func (d *Desk) emergenciesIn(ctx context.Context, all []*report, done acknowledged) ([]Emergency, error) {
	open, emergencyOf := []Emergency{}, d.communeEmergency
	if d.Centre {
		emergencyOf = d.provinceEmergency
	}
	for _, r := range slices.Backward(filter(all, func(r *report) bool { return r.disaster })) {
		for _, scope := range slices.Sorted(maps.Keys(r.parts)) {
			p := r.parts[scope]
			e, err := emergencyOf(ctx, r, p, done)
			if err != nil {
				return nil, err
			}
			if e.ID != "" {
				e.Report, e.Title = r.id, r.title
				e.Commune, e.Name = p.commune(d.Pack())
				open = append(open, e)
			}
		}
	}
	return open, nil
}

// communeEmergency returns a commune's news that nobody has acknowledged. Its ID is empty if there is none.
func (d *Desk) communeEmergency(ctx context.Context, r *report, p *part, done acknowledged) (Emergency, error) {
	var ids, unseen []string
	for _, a := range p.answers {
		if ids = append(ids, a.id.String()); !done.covers(a.id) {
			unseen = append(unseen, a.id.String())
		}
	}
	if len(unseen) == 0 {
		return Emergency{}, nil
	}
	if over, err := d.closedBeforeAlarms(ctx, r, p); over || err != nil {
		return Emergency{}, err
	}
	hamlets, err := d.renamedHamlets(p.scope)
	if err != nil {
		return Emergency{}, err
	}
	key := downlink.Digest(fmt.Append(nil, p.answers, unseen, hamlets))
	e, err := cached(&d.kept, "emergency "+r.id+string(p.scope), key, func() (Emergency, error) {
		m, err := d.merge(ctx, r, p)
		if err != nil {
			return Emergency{}, err
		}
		return m.emergency(done), nil
	})
	if isUnreadable(err) { // It must not silence the other communes.
		e, err = Emergency{ID: downlink.Digest(fmt.Append(nil, ids, unseen)), Summary: unreadable}, nil
	}
	e.SentMS, e.Answers = p.latest().atMS, unseen
	return e, err
}

var unreadable = ReportText{
	VI: "không đọc được báo cáo, hãy gọi cho xã", EN: "the report can't be read; call the commune",
}

// emergency returns the ID, the summary and the requests for help. The ID is empty if nothing waits.
func (m *merged) emergency(done acknowledged) (e Emergency) {
	var causes, vi, en []string
	now, alerting := m.toll(), map[topic][]*revision{}
	for _, c := range m.cells {
		t, live := c.topic, c.live()
		news := filter(c.urgent(), func(w write) bool { return !done.covers(w.id) })
		for _, w := range news {
			causes, alerting[t] = append(causes, w.id.String()), append(alerting[t], w.revision)
		}
		if t == topicHelp {
			for _, w := range append(news, live...) {
				if c.amount(w.text) > 0 && !slices.Contains(e.Help, w.text) {
					e.Help = append(e.Help, w.text)
				}
			}
		}
	}
	if len(causes) == 0 {
		return Emergency{}
	}
	for _, t := range []topic{topicDead, topicMissing} {
		peak := m.peak(t, alerting[t])
		n, earlier := now.of(t).Text(), peak.Text()
		if peak.High > now.of(t).High || peak.AtLeast && !m.reportsAny(t) {
			vi = append(vi, fmt.Sprintf("%s %s (trước đó báo %s)", n.VI, topicNames[t].VI, earlier.VI))
			en = append(en, fmt.Sprintf("%s %s (earlier %s)", n.EN, topicNames[t].EN, earlier.EN))
		} else if m.reportsAny(t) {
			vi, en = append(vi, n.VI+" "+topicNames[t].VI), append(en, n.EN+" "+topicNames[t].EN)
		}
	}
	if len(e.Help) > 0 {
		vi, en = append(vi, "đề nghị hỗ trợ"), append(en, "asks for help")
	}
	unsettled := filter(m.cells, func(c *mergedCell) bool { return c.topic.isUrgent() && c.disputed() })
	if last := m.history[len(m.history)-1]; last.ambiguous && !last.recount {
		vi, en = append(vi, "có thể thuộc đợt khác"), append(en, "perhaps of another disaster")
	} else if slices.ContainsFunc(unsettled, func(c *mergedCell) bool { return c.doubted() == 0 }) {
		vi, en = append(vi, "số liệu chưa thống nhất"), append(en, "the answers differ")
	} else if len(unsettled) > 0 {
		vi = append(vi, "người mất tích có thể đã tính trong số người chết")
		en = append(en, "the missing may be among the dead")
	}
	slices.Sort(causes)
	e.ID = downlink.Digest(fmt.Append(nil, slices.Compact(causes)))
	e.Summary = ReportText{VI: strings.Join(vi, ", "), EN: strings.Join(en, ", ")}
	return e
}

// peak returns the most people that one of the answers reports. Rows of different answers aren't added up, since a
// correction may have moved the same people to another row.
func (m *merged) peak(t topic, among []*revision) (peak Headcount) {
	for _, v := range among {
		toll := countPeople(m.cells, func(c *mergedCell) (string, damages.Span) {
			n, _ := spanIn(v.value(c.key))
			return v.value(c.key), n
		})
		if h := *toll.of(t); h.High > peak.High || h.AtLeast && peak.High == 0 {
			peak = h
		}
	}
	return peak
}

// reportsAny reports whether a cell has such people, if only in words.
func (m *merged) reportsAny(t topic) bool {
	return slices.ContainsFunc(m.cells, func(c *mergedCell) bool {
		return c.topic == t && max(c.amount(c.value(c.live(), "")), c.span().High) > 0
	})
}

// Acknowledge records that an officer of the province has seen the answers that an [Emergency] names, and tells the
// commune. Answers that arrived since are not covered.
func (d *Desk) Acknowledge(ctx context.Context, officer, id, commune string, seen []string) error {
	if d.SaveIn == nil {
		return errOnlyProvince
	}
	r, err := d.find(id)
	if err != nil {
		return err
	}
	p := r.parts[downlink.ScopeOf(commune)]
	if p == nil || len(seen) == 0 || slices.ContainsFunc(seen, func(id string) bool { return !p.hasNews(id) }) {
		return errNoReport
	}
	ids, out := strings.Join(seen, " "), r.outbox(officer)
	key := downlink.Digest([]byte(ids))
	out.Add(p.scope, acknowledgements.Put(key,
		acknowledgements.Key.Set(key), acknowledgements.Answers.Set(chunks(ids))))
	return out.Send(ctx, d.SaveIn)
}

// hasNews reports whether an ID is that of an answer, or of a notice's alarm.
func (p *part) hasNews(id string) bool {
	return slices.ContainsFunc(p.answers, func(a answer) bool { return a.id.String() == id }) ||
		slices.ContainsFunc(p.notices(), func(n notice) bool {
			number, err := strconv.ParseInt(strings.TrimPrefix(id, string(p.scope)+"."), 10, 64)
			return err == nil && number <= n.Alarm
		})
}

// acknowledgement returns who acknowledged a commune's last urgent news, or nil if it has sent none.
func (d *Desk) acknowledgement(ctx context.Context, m *merged) (*ReportAcknowledgement, error) {
	done, err := d.acknowledged()
	if err != nil {
		return nil, err
	}
	last := -1
	for _, c := range m.cells {
		for _, w := range c.urgent() {
			if !done.covers(w.id) {
				return &ReportAcknowledgement{Waiting: true}, nil
			}
			last = max(last, slices.Index(m.history, w.revision))
		}
	}
	if last < 0 {
		return nil, nil
	}
	record, err := d.Engine.Get(ctx, acknowledgements.Name(), done[m.history[last].id.String()])
	if err != nil {
		return nil, err
	}
	return &ReportAcknowledgement{By: record.UpdatedBy, AtMS: record.UpdatedMS}, nil
}
