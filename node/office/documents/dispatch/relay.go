package dispatch

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/upload"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// Relay delivers the communes' dispatches, reports back what has become of them, and tells addressees of recalls. A
// dispatch that fails doesn't hold up the others.
func (s *Service) Relay(ctx context.Context) error {
	if err := s.findChanged(ctx); err != nil {
		return err
	}
	return errors.Join(s.followOpen(ctx), s.saveBookmark())
}

func (s *Service) followOpen(ctx context.Context) error {
	if len(s.relay.open)+len(s.relay.unjoined) == 0 {
		return nil
	}
	joined, err := s.Province.Joined()
	if err != nil {
		return err
	}
	s.relay.reopen(joined)
	failed := s.applyErasures(ctx)
	for _, id := range slices.Collect(maps.Keys(s.relay.open)) {
		saves, waits, err := s.follow(ctx, id, joined)
		if err == nil && len(saves) > 0 {
			_, err = s.Province.SaveIn(ctx, saves)
		}
		if err == nil && !waits {
			delete(s.relay.open, id)
		} else if !errors.Is(err, downlink.ErrHeld) {
			failed = errors.Join(failed, err)
		}
	}
	return failed
}

// applyErasures keeps a document from being delivered if its erasure has come with it, as on one USB drive.
func (s *Service) applyErasures(ctx context.Context) error {
	revision := s.Unfiltered.Revision("erasures") + 1
	if revision == s.relay.erasures {
		return nil
	}
	s.relay.erasures = revision // Their own loop retries those that fail.
	return s.Province.ApplyErasures(ctx)
}

// relayed is a dispatch with all that the province knows about it.
type relayed struct {
	delivery
	dispatch *engine.View
	document *engine.Held
}

// follow returns what a dispatch needs written now, and whether it waits for something that the change feed omits.
func (s *Service) follow(
	ctx context.Context, id crdt.RecordID, joined []places.Commune,
) (saves []engine.Save, waits bool, err error) {
	dispatch, err := s.Unfiltered.Get(ctx, dispatches.Name(), id)
	if node.CodeOf(err) == node.NotFound || err == nil && dispatch.Edited {
		return nil, false, nil
	} else if err != nil {
		return nil, true, err
	}
	r := relayed{dispatch: dispatch}
	r.delivery = delivery{downlink.CommuneOf(dispatch.Scope), dispatches.To.Get(dispatch.Values), id}
	documentID := idIn(dispatches.Document.Get(dispatch.Values))
	// Another machine of the office may have written the document, and that can come later.
	if r.document, err = s.held(outgoing.Name(), dispatch.Scope, documentID); r.document == nil || err != nil {
		return nil, true, err
	}
	saves, now, err := s.advance(ctx, r, joined)
	if err != nil {
		return nil, true, err
	}
	if now.state == stateUnjoined {
		s.relay.unjoined[id] = r.to
	}
	// The feed wouldn't report the erasure of a deleted or restricted document.
	recalled := s.recallsOf(r.document.Values, r.document.Erased)
	hidden := (r.document.Deleted || slices.Contains(recalled, recallRestricted)) && len(r.document.Erased) == 0
	return append(saves, s.report(r, now)...), now.state == stateQueued || hidden && now.state != stateRefused, nil
}

// advance returns what is to be written for the addressee, and the dispatch's progress.
func (s *Service) advance(ctx context.Context, r relayed, joined []places.Commune) ([]engine.Save, progress, error) {
	province, others := neighbours(r.from)
	if province != s.Province.Code || r.to != province && !has(others, r.to) {
		return nil, progress{state: stateRefused}, nil
	}
	record, err := s.held(incoming.Name(), r.scope(), r.id())
	if err != nil {
		return nil, progress{}, err
	}
	if record == nil {
		return s.deliver(r, joined)
	}
	now, err := s.progressOf(ctx, record)
	var saves []engine.Save
	for _, recall := range s.recallsOf(r.document.Values, r.document.Erased) {
		told, failed := s.isTold(r.delivery, recall)
		if err = errors.Join(err, failed); !told {
			saves = append(saves, s.notice(r.delivery, record, recall, outgoing.Number.Get(r.document.Values)))
		}
	}
	return saves, now, err
}

// recallsOf returns the reasons for which an outgoing document must not be sent any more.
func (s *Service) recallsOf(values map[string]any, erased []string) []string {
	c, _ := s.Pack().Collection(outgoing.Name())
	applies := map[string]bool{
		recallErased: len(erased) > 0, recallRestricted: c.IsSecret(values),
		recallWithdrawn: outgoing.Status.Get(values) == statusWithdrawn,
	}
	return slices.DeleteFunc(slices.Clone(recalls), func(recall string) bool { return !applies[recall] })
}

// deliver returns the addressee's new record, unless the dispatch has to wait or is refused.
func (s *Service) deliver(r relayed, joined []places.Commune) ([]engine.Save, progress, error) {
	v := r.document.Values
	sender, answered, err := s.answered(r.dispatch.Scope, v)
	chosen, complete := chosenFiles(v, dispatches.Hashes.Get(r.dispatch.Values))
	takenOff := false
	if err == nil && !complete {
		takenOff, err = s.hadFiles(r)
	}
	content, invalid := s.contentOf(r.from, v)
	toProvince, state := r.to == s.Province.Code, dispatches.State.Get(r.dispatch.Values)
	switch {
	case err != nil:
		return nil, progress{}, err
	case toProvince && state == stateArrived:
		return nil, progress{state: stateArrived}, nil
	// A refusal is final, since the sender may have sent the document again.
	case state == stateRefused, r.document.Deleted, len(s.recallsOf(v, r.document.Erased)) > 0, invalid != nil, takenOff:
		return nil, progress{state: stateRefused}, nil
	case outgoing.Status.Get(v) != statusIssued || !complete || toProvince && sender != r.to:
		return nil, progress{state: stateQueued}, nil
	case toProvince: // It reads the reply where it is.
		return nil, progress{state: stateArrived}, nil
	case !has(joined, r.to):
		return nil, progress{state: stateUnjoined}, nil
	}
	if content = append(content, files.Set(chosen)); sender == r.to {
		content = append(content, incoming.Answers.Set(answered.String()))
	}
	return []engine.Save{s.entry(r.delivery, program, content)}, progress{state: stateQueued}, nil
}

// hadFiles reports whether a document has ever had a dispatch's files. If it hasn't, they may yet come from another
// machine of the office.
func (s *Service) hadFiles(r relayed) (bool, error) {
	c, _ := s.Pack().Collection(outgoing.Name())
	field, _ := c.Field(string(files))
	written, err := s.Unfiltered.EverWritten(c.ID, r.document.ID)
	var items []string
	for _, elem := range written[field.ID] {
		if item, err := field.DecodeElem([]byte(elem)); err == nil {
			items = append(items, item)
		}
	}
	_, had := chosenFiles(fields.Values(files.Set(items)), dispatches.Hashes.Get(r.dispatch.Values))
	return had, err
}

// contentOf returns what the addressee's register says about a commune's document.
func (s *Service) contentOf(sender string, v map[string]any) ([]fields.Value, error) {
	if !outgoing.Subject.Has(v) {
		return nil, errors.New("the document has no subject")
	}
	pack, kind := s.Pack(), outgoing.Kind.Get(v)
	if item, known := pack.CodeLists["LoaiVanBanDi"].Item(kind); known {
		kind = item.Label.VI
	}
	return incoming.Parse(pack,
		incoming.Issuer.Set(issuerOf(s.office(sender))), incoming.Number.Set(outgoing.Number.Get(v)),
		incoming.Date.Set(outgoing.Date.Get(v)), incoming.Kind.Set(kind), incoming.Subject.Set(outgoing.Subject.Get(v)))
}

// issuerOf returns "UBND xã Bảo Lâm" for "Xã Bảo Lâm". The name of the Party's or the Front's office is complete.
func issuerOf(office DispatchOffice) string {
	if packs.Organisation(office.Code) != "" {
		return office.Name
	}
	kind, name, _ := strings.Cut(office.Name, " ")
	return strings.TrimSpace("UBND " + strings.ToLower(kind) + " " + name)
}

// chosenFiles returns those of a document's files that have some hashes, and whether it has a readable one for each.
func chosenFiles(document map[string]any, hashes []string) (items []string, complete bool) {
	missing := slices.Clone(hashes)
	for _, item := range files.Get(document) {
		file, err := schema.ParseFile(item)
		isThis := func(hash string) bool { return hash == attach.Hash(file.Hash).String() }
		if err == nil && file.Type != schema.EncryptedType && slices.ContainsFunc(missing, isThis) {
			file.Name = upload.SafeName(file.Name)
			items, missing = append(items, file.Item()), slices.DeleteFunc(missing, isThis)
		}
	}
	return items, len(items) > 0 && len(missing) == 0
}

// maxReasonBytes keeps all the reasons for which a document was returned well within one entry of a log.
const maxReasonBytes = crdt.MaxEntry / 4

// report returns the saves that tell the sender of a dispatch's progress, unless it knows.
func (s *Service) report(r relayed, now progress) (saves []engine.Save) {
	add := func(change engine.Change) {
		save := dispatches.NewSave(program, change)
		save.Scope = r.dispatch.Scope
		saves = append(saves, save)
	}
	// The reason isn't written where it would escape an erasure or a restriction.
	returns, v := outgoing.Returns.Get(r.document.Values), r.document.Values
	fits := len(returns) < schema.MaxItems && len(strings.Join(returns, "")) < maxReasonBytes
	stands := !r.document.Deleted && len(s.recallsOf(v, r.document.Erased)) == 0
	if now.reason != "" && fits && stands && reasonIn(v, r.source) == "" {
		item := r.source.String() + " " + now.reason
		add(outgoing.Update(r.document.ID, outgoing.Returns.Set(append(slices.Clip(returns), item))))
	}
	state, number := dispatches.State.Set(now.state), dispatches.Number.Set(now.number)
	if now.state == stateQueued {
		state = dispatches.State.Set("")
	}
	if !state.In(r.dispatch.Values) || !number.In(r.dispatch.Values) {
		add(dispatches.Update(r.source, state, number))
	}
	return saves
}

// reasonIn returns why the addressee of a dispatch has returned an outgoing document.
func reasonIn(document map[string]any, dispatch crdt.RecordID) string {
	for _, item := range outgoing.Returns.Get(document) {
		if reason, found := strings.CutPrefix(item, dispatch.String()+" "); found {
			return reason
		}
	}
	return ""
}
