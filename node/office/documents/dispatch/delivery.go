package dispatch

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/office/documents/pdftext"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/fields"
)

// program is the author of what no officer saves.
const program = "vungxa"

// delivery is one document's way into one commune's incoming register.
type delivery struct {
	from, to string        // the codes of the two offices
	source   crdt.RecordID // the dispatch, or the province's document
}

func (d delivery) key() string       { return "dispatch/" + d.from + "/" + d.source.String() }
func (d delivery) scope() crdt.Scope { return downlink.ScopeOf(d.to) }

// id returns the ID of the addressee's record.
func (d delivery) id() crdt.RecordID { return incoming.IDOf(d.scope(), d.key()) }

// deliveryOf returns how an incoming document says that it came. ok is false for one that was typed.
func deliveryOf(scope crdt.Scope, values map[string]any) (d delivery, ok bool) {
	d = delivery{incoming.Sender.Get(values), downlink.CommuneOf(scope), idIn(incoming.Source.Get(values))}
	return d, d.from != ""
}

func (d delivery) save(officer string, change engine.Change) engine.Save {
	return engine.Save{
		Officer: officer, Keeper: engine.KeeperDelivery, Class: crdt.ClassRecords, Scope: d.scope(),
		Changes: []engine.Change{change},
	}
}

// entry returns the save that creates the addressee's record. Its time of arrival is replaced when it is registered.
func (s *Service) entry(d delivery, officer string, content []fields.Value) engine.Save {
	return d.save(officer, incoming.Put(d.key(), append(slices.Clip(content),
		incoming.Sender.Set(d.from), incoming.Source.Set(d.source.String()), incoming.Status.Set(statusNew),
		incoming.Received.Set(s.Now().UnixMilli()), pdftext.Pending(files.Get(fields.Values(content...))))...))
}

// progress is what has become of a delivery.
type progress struct{ state, number, reason string }

// progressOf reads the addressee's record, which must exist. One that was deleted counts as returned.
func (s *Service) progressOf(ctx context.Context, record *engine.Held) (progress, error) {
	if undecided, err := s.isReturnUndecided(ctx, record); undecided || err != nil {
		return progress{state: stateArrived}, err
	}
	v := record.Values
	switch number := incoming.Consecutive.Get(v); {
	case incoming.Status.Get(v) == statusReturned:
		return progress{state: stateReturned, reason: incoming.Reason.Get(v)}, nil
	case record.Deleted:
		return progress{state: stateReturned}, nil
	case number != "" || incoming.Entered.Has(v):
		return progress{state: stateRegistered, number: cmp.Or(number, incoming.Code.Get(v))}, nil
	}
	holders, err := s.Unfiltered.HeldBy(incoming.Name(), record.ID)
	if len(holders) == 0 {
		return progress{state: stateQueued}, err
	}
	return progress{state: stateArrived}, err
}

// isReturnUndecided reports whether one of the addressee's machines has returned a document that another has kept.
func (s *Service) isReturnUndecided(ctx context.Context, record *engine.Held) (bool, error) {
	if record.Deleted || !incoming.Reason.Has(record.Values) { // A return needs a reason.
		return false, nil
	}
	v, err := s.Unfiltered.Get(ctx, incoming.Name(), record.ID)
	if err != nil {
		return false, err
	}
	returns := func(side conflicts.Side) bool { return incoming.Status.Get(side.Values) == statusReturned }
	keeps := func(side conflicts.Side) bool { return !returns(side) }
	return slices.ContainsFunc(v.Disputes, func(d conflicts.Dispute) bool {
		return slices.ContainsFunc(d.Sides, returns) && slices.ContainsFunc(d.Sides, keeps)
	}), nil
}

var recallTexts = map[string]node.Text{
	recallErased: {
		VI: "đã xóa vĩnh viễn dữ liệu cá nhân của văn bản số %s. Bản trong sổ văn bản đến của xã vẫn còn; " +
			"hãy xem xét xóa theo.",
		EN: "has erased the personal data of its document %s. The copy in this office's incoming register " +
			"is still there; consider erasing it too.",
	},
	recallRestricted: {
		VI: "đã hạn chế người xem văn bản số %s sau khi gửi. Bản trong sổ văn bản đến của xã không bị hạn chế.",
		EN: "has restricted its document %s after sending it. The copy in this office's incoming register isn't.",
	},
	recallWithdrawn: {VI: "đã thu hồi văn bản số %s.", EN: "has withdrawn its document %s."},
}

func (d delivery) noticeKey(recall string) string { return d.key() + "/" + recall }

// notice returns the save that tells the addressee's leaders, and the officers who have the record, about a recall.
func (s *Service) notice(d delivery, record *engine.Held, recall, number string) engine.Save {
	text := node.Textf("%s "+recallTexts[recall].VI, "%s "+recallTexts[recall].EN, s.office(d.from).Name, number)
	n := notices.Notice{Leaders: true, AtMS: s.Now().UnixMilli(), Text: text}
	for _, field := range []fields.Text{incoming.Clerk, incoming.Holder} {
		if officer := field.Get(record.Values); officer != "" && !slices.Contains(n.Officers, officer) {
			n.Officers = append(n.Officers, officer)
		}
	}
	return d.save(program, engine.Change{Collection: notices.Collection, Key: d.noticeKey(recall), Values: n.Values()})
}

// isTold reports whether the addressee has a notice about a recall.
func (s *Service) isTold(d delivery, recall string) (bool, error) {
	id := crdt.RefByKey(d.scope(), notices.Collection, d.noticeKey(recall)).ID()
	notice, err := s.held(notices.Collection, d.scope(), id)
	return notice != nil, err
}

// answered returns the sender and the ID of the document that an outgoing one answers, if that was delivered. At a
// province, the sender's own records must confirm it.
func (s *Service) answered(scope crdt.Scope, reply map[string]any) (sender string, id crdt.RecordID, err error) {
	record, err := s.held(incoming.Name(), scope, idIn(outgoing.Answers.Get(reply)))
	if record == nil || err != nil {
		return "", id, err
	}
	d, delivered := deliveryOf(scope, record.Values)
	switch {
	case !delivered || d.id() != record.ID:
		return "", id, nil
	case s.Province == nil:
		return d.from, id, nil
	case d.from == s.Province.Code:
		sent, err := s.held(provinceDocuments.Name(), s.Scope, d.source)
		if sent == nil || err != nil || !slices.Contains(addresseesOf(sent.Values), d.to) {
			return "", id, err
		}
		return d.from, sent.ID, nil
	}
	sent, err := s.held(dispatches.Name(), downlink.ScopeOf(d.from), d.source)
	if sent == nil || err != nil || dispatches.To.Get(sent.Values) != d.to {
		return "", id, err
	}
	return d.from, idIn(dispatches.Document.Get(sent.Values)), nil
}
