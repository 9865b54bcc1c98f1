package roadmap

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
)

// RoadmapOrder is a request by the province's administrator to set phases, or to start or steer a rollout.
type RoadmapOrder struct {
	Do       string   `json:"do" enum:"set,release,phase,pause,resume,onward,back,offer,withdraw" doc:"set: the phase or trained officers of communes, at once; release, phase: begin waves; onward: open the next wave without waiting for evidence; offer: a release without waves; withdraw: a release, from the named communes or from all."`
	Communes []string `json:"communes,omitempty" maxItems:"256" nullable:"false" doc:"For waves, none: all that have joined."`
	Phase    int      `json:"phase,omitempty" minimum:"1" maximum:"100"`
	Trained  *int     `json:"trained,omitempty" minimum:"0" maximum:"1000"`
	Version  string   `json:"version,omitempty" maxLength:"16"`
	Rollout  string   `json:"rollout,omitempty" maxLength:"32"`
	Wave     int      `json:"wave,omitempty" doc:"For onward: how many waves were open when the person looked."`
}

var (
	errNoRollout = node.Errorf(node.NotFound, "Không có lần triển khai này, hoặc nó đã qua lâu rồi.", "there is no such rollout, or it is long over")
	errMoved     = node.Errorf(node.Conflict, "Tình hình vừa thay đổi. Hãy xem lại trang rồi chọn lại.", "things have just changed; look at the page again")
)

// Do carries out an administrator's request.
func (p *Province) Do(ctx context.Context, by string, o RoadmapOrder) error {
	p.busy.Lock()
	defer p.busy.Unlock()
	if err := p.catchUp(ctx); err != nil {
		return err
	}
	if _, steers := steering[o.Do]; steers || o.Do == "onward" {
		return p.steer(ctx, by, o)
	}
	if o.Do == Release || o.Do == "offer" || o.Do == "withdraw" {
		return p.orderRelease(ctx, by, o)
	}
	m, chosen, err := p.choose(ctx, o.Communes)
	switch {
	case err != nil:
		return err
	case o.Phase > len(m.Phases) || o.Do == NextPhase && o.Phase < 2:
		return node.Errorf(node.Invalid, "Lộ trình không có bước %d để lên.", "the roadmap has no phase %d to move to", o.Phase)
	case o.Do == NextPhase:
		ready := slices.DeleteFunc(chosen, func(c *CommunePhase) bool { return c.Phase != o.Phase-1 || c.Ready == "" })
		return p.begin(ctx, m, waves.RolloutEvent{By: by, Kind: NextPhase, Subject: strconv.Itoa(o.Phase), Title: strconv.Itoa(o.Phase)}, rules.Letter{}, ready)
	case len(o.Communes) == 0:
		return node.Errorf(node.Invalid, "Hãy chọn ít nhất một xã.", "choose at least one commune")
	}
	_, err = p.keepPhases(ctx, m, by, o.set)
	return err
}

func (o RoadmapOrder) set(c *CommunePhase) {
	if !slices.Contains(o.Communes, c.Code) {
		return
	}
	if o.Phase > 0 {
		c.moveTo(o.Phase)
	}
	if o.Trained != nil {
		c.Trained = *o.Trained
	}
}

// choose returns the roadmap and the assessed phases of the communes with the given codes, or of all that have joined.
func (p *Province) choose(ctx context.Context, codes []string) (*Map, []*CommunePhase, error) {
	m, err := p.Map()
	if err != nil {
		return nil, nil, err
	}
	list, err := p.stand(ctx, m, nil)
	if err != nil {
		return nil, nil, err
	}
	list, err = only(joined(list), codes)
	return m, list, err
}

// only returns the communes with the given codes, or all if there are none.
func only(list []*CommunePhase, codes []string) ([]*CommunePhase, error) {
	if len(codes) == 0 {
		return list, nil
	}
	for _, code := range codes {
		if !slices.ContainsFunc(list, func(c *CommunePhase) bool { return c.Code == code }) {
			return nil, node.Errorf(node.Invalid, "Không có xã nào mang mã %.8q đã tham gia tỉnh.", "no office with the code %.8q has joined the province", code)
		}
	}
	return slices.DeleteFunc(list, func(c *CommunePhase) bool { return !slices.Contains(codes, c.Code) }), nil
}

// SendRule starts rolling out a rule in waves, and returns the rule's ID.
func (p *Province) SendRule(ctx context.Context, by string, d rules.Draft) (string, error) {
	p.busy.Lock()
	defer p.busy.Unlock()
	letter, err := p.Rules.Letter(by, d)
	if err != nil {
		return "", err
	}
	if holders, err := p.Rules.Holders(letter.ID); err != nil {
		return "", err
	} else if len(holders) > 0 { // going back would take it from them too
		return "", node.Errorf(node.Conflict, "Quy định này đã được gửi rồi.", "this rule has been sent already")
	}
	m, chosen, err := p.choose(ctx, d.Communes)
	if err != nil {
		return "", err
	}
	return letter.ID, p.begin(ctx, m, waves.RolloutEvent{By: by, Kind: Rule, Subject: letter.ID, Title: letter.Basis}, letter, chosen)
}

// begin plans a rollout to the communes in to, and opens its first wave. plan is its first event, which says what is
// rolled out, and letter is the rule, if it carries one.
func (p *Province) begin(ctx context.Context, m *Map, plan waves.RolloutEvent, letter rules.Letter, to []*CommunePhase) error {
	list, errList := p.rollouts()
	small, errSmall := p.smallMachines()
	switch err := errors.Join(errList, errSmall); {
	case err != nil:
		return err
	case len(to) == 0:
		return node.Errorf(node.Invalid, "Chưa có xã nào cần hoặc đủ điều kiện nhận.", "no commune needs this or is ready for it")
	case slices.ContainsFunc(p.current(list), func(r *rollout) bool { // A superseded release can no longer be steered.
		return r.EndedMS == 0 && r.Kind == plan.Kind && (r.Kind == Release || r.Subject == plan.Subject)
	}):
		return node.Errorf(node.Conflict, "Lần triển khai trước chưa xong. Hãy chờ nó xong, hoặc cho nó quay về.", "the rollout before hasn't ended; wait for it, or take it back")
	}
	var drawn [8]byte
	if _, err := io.ReadFull(p.Rand, drawn[:]); err != nil {
		return fmt.Errorf("draw an id: %w", err)
	}
	r := &rollout{&waves.Rollout{ID: hex.EncodeToString(drawn[:])}, letter}
	var candidates []waves.Candidate
	for _, c := range to {
		silent := p.Now().Sub(time.UnixMilli(c.observed.HeardMS)) > time.Duration(m.Waves.SilentDays)*day
		candidates = append(candidates, waves.Candidate{Code: c.Code, Hard: c.observed.hard() || small[c.Code], Silent: silent})
	}
	plan.What, plan.AtMS, plan.Policy = waves.Planned, p.Now().UnixMilli(), &m.Waves
	seed := fmt.Sprint(plan.Kind, plan.Subject, len(list))
	if err := p.note(ctx, r, append([]waves.RolloutEvent{plan}, waves.Plan(m.Waves, seed, candidates)...)...); err != nil {
		return err
	}
	return p.turn(ctx, r, r.Onward())
}

// hard reports whether a commune lies in region III, is connected on fewer than three days a week, or keeps losing
// power.
func (o *observed) hard() bool {
	cuts, _ := o.powerCuts()
	return o.Region == 3 || o.contacts(1) < 12 || cuts >= 3
}

// traits returns the properties that offices with faults may have in common.
func (o *observed) traits() (traits []string) {
	if o.Region != 0 {
		traits = append(traits, fmt.Sprint("region:", o.Region))
	}
	if o.Line != "" {
		traits = append(traits, "line:"+o.Line)
	}
	return traits
}

// steering maps each steering request to its event, and to the states in which it is allowed.
var steering = map[string]struct {
	what string
	from []string
}{
	"pause":  {waves.Paused, []string{waves.Going}},
	"resume": {waves.Resumed, []string{waves.Paused, waves.Stopped}},
	"back":   {waves.Back, []string{waves.Going, waves.Paused, waves.Stopped, waves.Done}},
}

func (p *Province) steer(ctx context.Context, by string, o RoadmapOrder) error {
	list, err := p.rollouts()
	if err != nil {
		return err
	}
	list = p.current(list)
	at := slices.IndexFunc(list, func(r *rollout) bool { return r.ID == o.Rollout })
	if at < 0 {
		return errNoRollout
	}
	r, e := list[at], waves.RolloutEvent{What: steering[o.Do].what}
	if o.Do == "onward" && r.State == waves.Going && r.Open == o.Wave {
		e = r.Onward()
	} else if !slices.Contains(steering[o.Do].from, r.State) {
		return errMoved
	}
	e.By = by
	if err := p.turn(ctx, r, e); err != nil || r.Kind != Release {
		return err
	}
	return p.audit(ctx, by, o.Do, r.Subject)
}
