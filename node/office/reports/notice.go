package reports

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/records/engine"
)

// This file has a province's side of telling the centre a disaster's casualties without a request.

// notice is all that the centre is told. It has no typed text, and names no commune.
type notice struct {
	Key    string `json:"key"`    // the province's ID for the disaster
	Report string `json:"report"` // the centre's; empty once the disaster was merged into another that is told
	Kind   string `json:"kind"`
	Toll   Toll   `json:"toll"`
	// DeadUnasked and MissingUnasked are set if the form doesn't ask about them, so that the toll's 0 claims nothing.
	DeadUnasked    bool `json:"dead_unasked,omitempty"`
	MissingUnasked bool `json:"missing_unasked,omitempty"`
	// Shares has the keys of the disasters for which a commune may have reported the same people.
	Shares []string `json:"shares,omitempty"`
	// Includes has the IDs of the centre's requests that the toll answers.
	Includes []string `json:"includes,omitempty"`
	Alarm    int64    `json:"alarm"` // worse news gets a number that none of the province's notices had
	Stopped  bool     `json:"stopped,omitempty"`
	// LastAlarm is the highest number that it ever had, so that none is used twice.
	LastAlarm int64 `json:"last_alarm"`
	// Reports is how many communes' reports the toll counts.
	Reports int `json:"reports"`
	// LastTotal is the number of the last approved total at the stop. A later one is newer than the toll.
	LastTotal int64 `json:"last_total,omitempty"`

	// These keep a restored province from sending older news.
	Consent int64 `json:"consent"` // the number of the decision to tell or to stop
	Answers int   `json:"answers"` // how many answers on disasters the province had

	AtMS int64 `json:"at_ms"`
}

// alarmID is what the centre acknowledges.
func (n notice) alarmID(province crdt.Scope) string { return fmt.Sprintf("%s.%d", province, n.Alarm) }

// asked returns what the province's form asks about.
func (n notice) asked() (all []topic) {
	if !n.DeadUnasked {
		all = append(all, topicDead)
	}
	if !n.MissingUnasked {
		all = append(all, topicMissing)
	}
	return all
}

func (n notice) mayRepeat(others []notice) bool {
	return slices.ContainsFunc(others, func(o notice) bool {
		return slices.Contains(n.Shares, o.Key) || slices.Contains(o.Shares, n.Key)
	})
}

// eachNotice calls f with every notice. One that can't be read says that its numbers are unknown.
func eachNotice(from Engine, f func(crdt.Scope, notice)) error {
	return from.EachPlaced(notices.Name(), func(record engine.Placed) error {
		var n notice
		if json.Unmarshal([]byte(joined(notices.Content.Get(record.Values))), &n) != nil {
			key := notices.Key.Get(record.Values)
			n = notice{Key: key, Report: key, Toll: unknownToll, Alarm: 1}
		}
		f(record.Scope, n)
		return nil
	})
}

func sentNotices(up *engine.Engine) (sent map[string]notice, scope crdt.Scope, err error) {
	sent = map[string]notice{}
	err = eachNotice(up, func(own crdt.Scope, n notice) { sent[n.Key], scope = n, own })
	return sent, scope, err
}

// consent is a decision to tell the centre about a disaster, or to stop.
type consent struct {
	number int64
	on     bool
	by     string
}

// consentsByID has the last decision for each ID.
type consentsByID map[string]consent

// consents includes the decisions that only the sent notices still know of, after a restore.
func (t *Totals) consents(sent map[string]notice) (consentsByID, error) {
	all := consentsByID{}
	for key, n := range sent {
		if n.Report != "" {
			all[key] = consent{number: n.Consent, on: !n.Stopped}
		}
	}
	records, err := consents.List(t.Desk.Engine)
	for _, record := range records {
		v := record.Values
		if id, n := consents.Report.Get(v), consents.Number.Get(v); record.Scope == t.Scope && n >= all[id].number {
			all[id] = consent{n, consents.On.Get(v), consents.By.Get(v)}
		}
	}
	return all, err
}

// of returns the last decision about a disaster, or about any that was merged into it.
func (all consentsByID) of(r *report) (last consent) {
	for _, id := range r.ids() {
		if c := all[id]; c.number > last.number || c.number == last.number && c.by != "" {
			last = c
		}
	}
	return last
}

// CentreNotice says whether a province tells the centre a disaster's casualties.
type CentreNotice struct {
	Title        string      `json:"title"`
	Joined       bool        `json:"joined" doc:"The province has joined the centre."`
	On           bool        `json:"on" doc:"The sums and their updates go up."`
	By           string      `json:"by,omitempty" doc:"Who began or stopped that."`
	Sent         *ReportText `json:"sent,omitempty" doc:"The last sums that were put on their way."`
	Acknowledged bool        `json:"acknowledged" doc:"A person at the centre has seen the worst news."`
}

// Notice returns what the centre is told about a disaster.
func (t *Totals) Notice(id string) (CentreNotice, error) {
	all, err := t.Desk.related(id)
	r, up := holderOf(all, id), t.Uplink()
	if r == nil || err != nil {
		return CentreNotice{}, cmp.Or(err, error(errNoReport))
	}
	if up == nil {
		return CentreNotice{}, nil
	}
	sent, scope, errSent := sentNotices(up)
	decided, errDecided := t.consents(sent)
	done, errDone := t.deskOf(up).acknowledged()
	out := CentreNotice{Title: r.title, Joined: true, On: decided.of(r).on, By: decided.of(r).by}
	if n := sent[r.id]; n.Report != "" {
		_, out.Acknowledged = done[n.alarmID(scope)]
		out.Sent = new(n.Toll.summaryOf(n.asked()...))
	}
	return out, cmp.Or(errSent, errDecided, errDone)
}

// Tell approves that a disaster's sums of the dead, missing and injured go to the centre, and so do their updates. With
// on false it stops the updates.
func (t *Totals) Tell(ctx context.Context, officer, id string, on bool) error {
	r, err := t.Desk.find(id)
	up := t.Uplink()
	switch {
	case err != nil:
		return err
	case !r.disaster:
		return invalid("Đây không phải báo cáo thiên tai.", "this is no disaster report")
	case up == nil:
		return node.Errorf(node.Conflict, "Tỉnh chưa tham gia trung ương. Hãy gọi điện.",
			"the province hasn't joined the centre; telephone it")
	}
	sent, _, errSent := sentNotices(up)
	decided, errDecided := t.consents(sent)
	if err := cmp.Or(errSent, errDecided); err != nil {
		return err
	}
	var number int64
	for _, c := range decided {
		number = max(number, c.number)
	}
	out := downlink.NewOutbox(consents, officer)
	for _, id := range r.ids() { // Each part stays approved if a merge is undone.
		out.Add(t.Scope, consents.Put(id,
			consents.Report.Set(id), consents.Number.Set(number+1), consents.On.Set(on), consents.By.Set(officer)))
	}
	return out.Send(ctx, t.Desk.SaveIn)
}

// SendNotices saves in the uplink the approved sums that have changed. They are saved together, so that the centre
// never has a moved report in two disasters.
func (t *Totals) SendNotices(ctx context.Context, up *engine.Engine) error {
	sent, _, errSent := sentNotices(up)
	decided, errDecided := t.consents(sent)
	if err := cmp.Or(errSent, errDecided); err != nil || len(decided) == 0 {
		return err
	}
	due, err := t.dueNotices(ctx, up, sent, decided)
	if err != nil {
		return err
	}
	var changes []engine.Change
	for _, key := range slices.Sorted(maps.Keys(due)) {
		n, last := due[key], sent[key]
		if last.Answers, last.AtMS = n.Answers, n.AtMS; fmt.Sprint(n) == fmt.Sprint(last) {
			continue
		}
		content, err := json.Marshal(n)
		if err != nil {
			return err
		}
		changes = append(changes, notices.Put(key, notices.Key.Set(key), notices.Content.Set(chunks(string(content)))))
	}
	for some := range slices.Chunk(changes, min(crdt.MaxRecords, 100)) {
		save := notices.NewSave(t.Province, some...)
		save.Class = crdt.ClassUrgent
		if _, err := up.Save(ctx, save); err != nil {
			return err
		}
	}
	return nil
}

// dueNotices returns what the centre should have, by key.
func (t *Totals) dueNotices(
	ctx context.Context, up *engine.Engine, sent map[string]notice, decided consentsByID,
) (map[string]notice, error) {
	all, errOwn := t.Desk.disasters()
	asked, errAsked := t.deskOf(up).disasters()
	if err := cmp.Or(errOwn, errAsked); err != nil {
		return nil, err
	}
	all = filter(all, func(r *report) bool { return r.disaster })
	told, known := filter(all, func(r *report) bool { return decided.of(r).number > 0 }), countAnswers(all)
	due, lastAlarm := map[string]notice{}, int64(0)
	for key, n := range sent {
		lastAlarm = max(lastAlarm, n.Alarm, n.LastAlarm)
		switch r := findIn(all, key); {
		case r == nil && known < n.Answers: // A restore has lost it, and its communes have yet to sync.
		case r == nil || r.id != key && decided.of(r).on:
			due[key] = notice{Key: key, LastAlarm: max(n.Alarm, n.LastAlarm)}
		case n.Report != "" && !n.Stopped && !decided.of(r).on:
			n.Stopped, n.Consent = true, decided.of(r).number
			for _, request := range r.requestsIn(asked) {
				n.LastTotal = max(n.LastTotal, request.own().latest().number)
			}
			due[key] = n
		case n.Stopped && known >= n.Answers && r.countReports() < n.Reports: // Some were moved away.
			n.Toll.Dead.Low, n.Toll.Missing.Low, n.Toll.Injured.Low = 0, 0, 0
			due[key] = n
		}
	}
	for _, r := range filter(told, func(r *report) bool { return decided.of(r).on }) {
		n, err := t.noticeOf(ctx, r, told, asked)
		if err != nil {
			return nil, err
		}
		var last notice // After a merge, only more than the worst of its parts is news.
		for _, id := range r.ids() {
			if sent[id].Report != "" && (last.Report == "" || sent[id].Toll.isWorseThan(last.Toll)) {
				last = sent[id]
			}
		}
		if n.Alarm, n.Consent, n.Answers = last.Alarm, decided.of(r).number, known; known < last.Answers {
			n.Toll, n.Answers = n.Toll.with(last.Toll, damages.Span.Max), last.Answers
		}
		if n.Toll.isWorseThan(last.Toll) || n.Alarm == 0 {
			lastAlarm++
			n.Alarm = lastAlarm
		}
		n.LastAlarm = max(n.Alarm, sent[r.id].LastAlarm)
		due[r.id] = n
	}
	return due, nil
}

func (r *report) countReports() (n int) {
	for _, p := range r.parts {
		n += len(filter(p.threads, func(t *thread) bool { return len(t.answers) > 0 }))
	}
	return n
}

func countAnswers(all []*report) int {
	ids := map[crdt.RecordID]bool{}
	for _, r := range all {
		for _, p := range r.parts {
			for _, a := range p.answers {
				ids[a.id] = true
			}
		}
	}
	return len(ids)
}

// requestsIn returns those of the centre's requests that a province's report answers.
func (r *report) requestsIn(uplink []*report) []*report {
	return filter(uplink, func(asked *report) bool {
		shared := slices.ContainsFunc(asked.ids(), func(id string) bool { return slices.Contains(r.ids(), id) })
		return shared && asked.template == r.template
	})
}

func (t *Totals) noticeOf(ctx context.Context, r *report, told, asked []*report) (n notice, err error) {
	n = notice{Key: r.id, Report: r.id, Kind: r.kind(), Reports: r.countReports(), AtMS: t.Desk.Now().UnixMilli()}
	for _, request := range r.requestsIn(asked) {
		n.Includes = append(n.Includes, request.ids()...)
	}
	if len(n.Includes) > 0 {
		n.Report = n.Includes[0]
	} else if !r.isEvent() { // The title of the province's own form is typed, so the centre gets only its first day.
		began, err := time.ParseInLocation(time.DateOnly, r.from, t.Desk.Pack().Zone())
		if err != nil {
			return n, err
		}
		n.Report = began.UTC().Format(eventID)
	}
	for _, other := range told {
		for scope := range r.parts {
			if other != r && r.mayRepeat(other, scope) {
				n.Shares = append(n.Shares, other.id)
				break
			}
		}
	}
	topics, err := t.Desk.askedIn(ctx, r)
	if err != nil {
		return n, err
	}
	n.DeadUnasked, n.MissingUnasked = !slices.Contains(topics, topicDead), !slices.Contains(topics, topicMissing)
	n.Toll, err = t.Desk.toll(ctx, r)
	return n, err
}
