package restore

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/records/engine"
)

// ReturnedDecision is something that the province had sent, and that only its communes still had.
type ReturnedDecision struct {
	ID           string            `json:"id"`
	Kind         node.Text         `json:"kind"`
	Title        string            `json:"title"`
	AtMS         int64             `json:"at_ms" doc:"When the province last wrote to it."`
	Change       string            `json:"change" enum:"sent,changed,withdrawn" doc:"What the server had lost."`
	Holders      []HandBackCommune `json:"holders" nullable:"false" doc:"The communes that have handed it back."`
	Lacking      []HandBackCommune `json:"lacking" nullable:"false" doc:"Those to which it can be passed on."`
	Withdrawable bool              `json:"withdrawable"`
	Note         *node.Text        `json:"note,omitempty" doc:"What confirming recovers, and what is left to check."`
}

// HandBackCommune names a commune.
type HandBackCommune struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

func (s *Service) decisions() ([]ReturnedDecision, error) {
	all := []ReturnedDecision{}
	messages, err := s.messages()
	if err != nil || len(messages) == 0 {
		return all, err
	}
	communes, err := s.cfg.Desk.List()
	for _, m := range messages {
		all = append(all, m.describe(communes))
	}
	return all, err
}

func (m *message) describe(communes []invitations.Standing) ReturnedDecision {
	newest := m.returned[0]
	d := ReturnedDecision{
		ID: m.id(), Kind: m.collection.Label, AtMS: m.markOf(newest).AtMS, Change: "changed",
		Holders: []HandBackCommune{}, Lacking: []HandBackCommune{},
		Withdrawable: m.source != nil || m.withdrawal != nil,
	}
	if m.isWithdrawn() {
		d.Change, d.Withdrawable = "withdrawn", false
	} else if m.markOf(newest).Created {
		d.Change = "sent"
	}
	for _, field := range slices.Backward(m.title) {
		if title, _ := newest.Values[field].(string); title != "" {
			d.Title = title
		}
	}
	if m.titleOf != nil {
		d.Title = m.titleOf(newest.Values)
	}
	for _, c := range communes {
		scope := downlink.ScopeOf(c.Code)
		if slices.ContainsFunc(m.returned, func(record engine.Placed) bool { return record.Scope == scope }) {
			d.Holders = append(d.Holders, HandBackCommune{c.Code, c.Name})
		}
	}
	for _, c := range m.lacking(communes) {
		d.Lacking = append(d.Lacking, HandBackCommune{c.Code, c.Name})
	}
	if m.note != nil && !m.isWithdrawn() {
		d.Note = new(m.note(newest.Values, d.Holders))
	}
	return d
}

// Unconfirmed returns the communes without a copy that a returned message may have been meant for, by the message's
// key. They count as missing until an administrator has said who is to get it.
func (s *Service) Unconfirmed(collection string) (map[string][]crdt.Scope, error) {
	messages, err := s.messages()
	if err != nil || len(messages) == 0 {
		return nil, err
	}
	communes, err := s.cfg.Desk.List()
	scopes := map[string][]crdt.Scope{}
	for _, m := range messages {
		for _, c := range m.lacking(communes) {
			if _, held := m.copyIn(downlink.ScopeOf(c.Code)); !held && m.collection.ID == collection {
				scopes[m.name] = append(scopes[m.name], downlink.ScopeOf(c.Code))
			}
		}
	}
	return scopes, err
}

// Decide confirms a returned decision and passes it on to the chosen communes, or withdraws it. After an error, doing
// it again finishes it.
func (s *Service) Decide(ctx context.Context, by, id string, verdict HandBackVerdict) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	all, errMessages := s.messages()
	communes, errCommunes := s.cfg.Desk.List()
	if err := errors.Join(errMessages, errCommunes); err != nil {
		return err
	}
	i := slices.IndexFunc(all, func(m *message) bool { return m.id() == id })
	if i < 0 {
		return errNotListed
	}
	m, described := all[i], all[i].describe(communes)
	var err error
	event := audit.Act{Kind: audit.Restore, By: by, Why: "Xác nhận việc xã gửi trả"}
	switch {
	case verdict.Accept && m.source != nil:
		err = ignoreHeld(m.source.Adopt(downlink.Derived(ctx), by, m.returned))
	case verdict.Accept:
		err = s.passOn(ctx, by, m, verdict.Communes, communes)
	case described.Withdrawable:
		event.Why, err = "Thu hồi việc xã gửi trả", s.withdraw(ctx, by, m)
	default:
		err = node.Errorf(node.Invalid, "Việc này không thu hồi được ở đây. Hãy xác nhận, rồi sửa ở trang của nó.",
			"this can't be withdrawn here; confirm it, and then change it on its own page")
	}
	if err == nil {
		event.About = fmt.Sprintf("%s: %.200s", described.Kind.VI, strings.Join(strings.Fields(described.Title), " "))
		err = s.cfg.Audit(ctx, event)
	}
	for _, record := range m.returned {
		if err == nil {
			err = s.settle(ctx, m, record)
		}
	}
	if err != nil || m.source == nil {
		return err
	}
	return ignoreHeld(m.source.Publish(downlink.Derived(ctx)))
}

// ignoreHeld accepts that a Source couldn't write for all communes. Its loop does that once they are heard.
func ignoreHeld(err error) error {
	if errors.Is(err, downlink.ErrHeld) {
		return nil
	}
	return err
}

// passOn gives some communes a copy of a decision, or what their copies lack.
func (s *Service) passOn(
	ctx context.Context, by string, m *message, chosen []string, all []invitations.Standing,
) error {
	for _, code := range chosen {
		if !slices.ContainsFunc(all, func(c invitations.Standing) bool { return c.Code == code && c.JoinedMS != 0 }) {
			return node.Errorf(node.Invalid, "Không có xã nào mang mã %.8q đã tham gia tỉnh.",
				"no office with the code %.8q has joined the province", code)
		}
	}
	toEveryone := m.everyone && len(chosen) > 0 &&
		!slices.ContainsFunc(m.lacking(all), func(c invitations.Standing) bool { return !slices.Contains(chosen, c.Code) })
	newest := m.returned[0]
	whole, err := s.copyOf(ctx, m, newest)
	if err != nil {
		return err
	}
	var saves []engine.Save
	for _, c := range all {
		if !m.lacks(c.Code) || !toEveryone && !slices.Contains(chosen, c.Code) {
			continue
		}
		changes := whole
		if held, ok := m.copyIn(downlink.ScopeOf(c.Code)); ok { // An amendment may name another file.
			changes = append(slices.Clone(whole[:len(whole)-1]), m.update(held, m.amendments(newest, held)))
		}
		for _, change := range changes {
			saves = append(saves, m.save(by, downlink.ScopeOf(c.Code), change))
		}
	}
	_, err = s.cfg.SaveIn(ctx, saves)
	return err
}

// copyOf returns the changes that give another commune the same as a record: the pieces of its file, and then itself.
func (s *Service) copyOf(ctx context.Context, m *message, record engine.Placed) (changes []engine.Change, err error) {
	if m.files != "" && record.Values[m.digest] != stock.DisasterName { // That form is part of the program.
		files := downlink.DeclareFiles(m.files, m.collection.KeptBy)
		content, err := files.Read(ctx, s.cfg.Unfiltered, record.Scope, fmt.Sprint(record.Values[m.digest]), maxFile)
		if err != nil {
			return nil, err
		}
		changes = files.Pieces(content)
	}
	written := m.written(record)
	if m.adapt != nil {
		m.adapt(written)
	}
	return append(changes, engine.Change{Collection: m.collection.ID, Key: m.name, Values: written}), nil
}

// maxFile is more than any form or template may have, in bytes.
const maxFile = 64 << 20

// withdraw withdraws all copies of a decision. A Source does that by itself, once they are no longer spared.
func (s *Service) withdraw(ctx context.Context, by string, m *message) error {
	if m.source != nil {
		return nil
	}
	today := s.cfg.Now().In(s.cfg.Pack().Zone()).Format(time.DateOnly)
	var saves []engine.Save
	for _, record := range slices.Concat(m.returned, m.others) {
		withdrawal := m.withdrawal(record.Values, today)
		saves = append(saves, m.save(by, record.Scope, m.update(record, withdrawal)))
		mark := m.markOf(record)
		mark.Amended = slices.AppendSeq(mark.Amended, maps.Keys(withdrawal))
		m.marks[record.ID.String()] = mark
	}
	_, err := s.cfg.SaveIn(ctx, saves)
	return err
}

func (m *message) update(record engine.Placed, v values) engine.Change {
	return engine.Change{Collection: m.collection.ID, Record: &record.ID, Values: v}
}

func (m *message) save(by string, scope crdt.Scope, change engine.Change) engine.Save {
	return engine.Save{
		Officer: by, Keeper: m.collection.KeptBy, Class: crdt.ClassRecords, Scope: scope, Changes: []engine.Change{change},
	}
}
