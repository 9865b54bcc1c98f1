package numbering

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/claims"
)

// ExternalHolder is appointed instead of a machine where another system, such as the province's, gives the numbers.
const ExternalHolder = "external"

// Appoint names the machine that holds a series from now on. The previous holder stops when it hears of this.
func (s *Service) Appoint(ctx context.Context, officer, id, device string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	sr, err := s.findSeries(id)
	if err != nil {
		return err
	}
	return s.appoint(ctx, officer, sr, device)
}

func (s *Service) appoint(ctx context.Context, officer string, sr series, device string) error {
	if !sr.external && sr.holder != "" && sr.holder.device() == device {
		return nil
	}
	values := map[string]any{fieldHolder: nil, fieldExternal: device == ExternalHolder}
	if device != ExternalHolder {
		if _, known := s.machine(device); !known {
			return node.Errorf(node.NotFound, "Văn phòng không có máy này.", "the office has no such machine")
		}
		name := make([]byte, 8)
		if _, err := io.ReadFull(s.cfg.Rand, name); err != nil {
			return fmt.Errorf("name an appointment: %w", err)
		}
		values[fieldHolder] = fmt.Sprintf("%s/%x", device, name)
	}
	// A holder that never took over doesn't end the wait for the one before it.
	if sr.holder != "" && (sr.holderConfirmed() || !sr.awaitsRelease()) {
		values[fieldPrevious] = string(sr.holder)
	}
	if err := s.save(ctx, officer, sr.change(values)); err != nil {
		return err
	}
	return s.release(ctx)
}

func (s *Service) machine(device string) (NumberingMachine, bool) {
	for _, m := range s.cfg.Machines() {
		if m.Device == device {
			return m, true
		}
	}
	return NumberingMachine{}, false
}

// release says of each series that was taken from this machine that it has stopped. That follows its numbers in its
// log, so whoever reads it has them all. A machine that was restored can't know its last number, and says nothing.
func (s *Service) release(ctx context.Context) error {
	all, err := s.allSeries()
	if err != nil {
		return err
	}
	for _, sr := range all {
		gaveNumbers := strings.HasPrefix(sr.confirmed, string(sr.previous)+"/")
		restored := gaveNumbers && sr.confirmed != s.confirmation(sr.previous)
		if sr.awaitsRelease() && sr.previous.device() == s.cfg.Device && !restored {
			if err := s.save(ctx, program, sr.change(map[string]any{fieldReleased: string(sr.previous)})); err != nil {
				return err
			}
		}
	}
	return nil
}

// NumberConfirmation is what a person says at the holder, from the paper register.
type NumberConfirmation struct {
	Last  int64  `json:"last" minimum:"0" maximum:"999999" doc:"The last number that was used this year, or 0."`
	Today string `json:"today,omitempty" doc:"Today's date as she knows it, as 2026-12-31. Needed with asks_day."`
	// PreviousStopped takes a series over from a holder that can't say that it has stopped.
	PreviousStopped bool `json:"previous_stopped,omitempty" doc:"The previous holder is broken or switched off."`
	// Corrects goes back after a last number that was too high. The documents above it keep their numbers, which the
	// series skips when it gets there.
	Corrects bool `json:"corrects,omitempty" doc:"The last number that was confirmed before was too high."`
}

// Confirm lets this machine give a series' numbers, beginning after the last one. If the office has no other machine,
// the series needs no appointment first.
func (s *Service) Confirm(ctx context.Context, officer, id string, said NumberConfirmation) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	sr, err := s.findSeries(id)
	if err == nil && s.heldByDefault(sr) {
		if err = s.appoint(ctx, officer, sr, s.cfg.Device); err == nil {
			sr, err = s.findSeries(id)
		}
	}
	if err != nil {
		return err
	}
	today := s.today()
	if err := s.checkConfirmation(sr, today, said); err != nil {
		return err
	}
	counted := map[string]any{fieldConfirmed: said.Last, fieldConfirmation: s.confirmation(sr.holder)}
	if said.Corrects {
		counted[fieldGiven] = said.Last
	}
	return s.save(ctx, officer, countChange(sr.run(yearOf(today)), counted), sr.change(map[string]any{
		fieldConfirmed: s.confirmation(sr.holder), fieldDay: today, fieldReleased: orNil(string(sr.previous)),
	}))
}

// heldByDefault reports whether a series has no holder, and only this machine could be one.
func (s *Service) heldByDefault(sr series) bool {
	return sr.holder == "" && !sr.external && len(s.cfg.Machines()) == 1
}

func (s *Service) checkConfirmation(sr series, today string, said NumberConfirmation) error {
	switch {
	case sr.external || sr.holder.device() != s.cfg.Device:
		return node.Errorf(node.Conflict,
			"Máy này không giữ dãy số này. Người quản trị chọn máy giữ trong Cài đặt, Cấp số văn bản.",
			"this machine doesn't hold the series; an administrator chooses the holder in Settings, Document numbers")
	case sr.awaitsRelease() && !said.PreviousStopped:
		return node.Errorf(node.Conflict,
			"Máy giữ trước chưa báo đã thôi cấp số. Hãy cho hai máy kết nối, hoặc xác nhận máy đó không còn được dùng.",
			"the previous holder hasn't said that it has stopped; connect the two, or confirm that it is out of use")
	case s.cfg.Clock.Doubted():
		return errClockInDoubt
	case said.Today != today && (said.Today != "" || sr.clockState(today) != Ready):
		return node.Errorf(node.Conflict,
			"Ngày bạn ghi không khớp với đồng hồ của máy (%s). Nếu đồng hồ sai, hãy chỉnh lại trước khi cấp số.",
			"that isn't the date of this machine's clock (%s); if the clock is wrong, set it right first",
			today[8:]+"/"+today[5:7]+"/"+today[:4])
	}
	return s.checkLast(sr, sr.run(yearOf(today)), said)
}

// checkLast refuses a last number below one that was given, unless it corrects a confirmation that was too high.
func (s *Service) checkLast(sr series, run string, said NumberConfirmation) error {
	counts, err := s.counts()
	if err != nil || said.Last >= counts[run].given {
		return err
	}
	next, err := s.claimants(sr.register, claims.Place(run, said.Last+1))
	if err != nil {
		return err
	}
	given := counts[run].given
	if said.Corrects {
		if given = said.Last + 1; given <= counts[run].confirmed && len(next) == 0 {
			return nil
		}
	}
	return node.Errorf(node.Invalid, "Số %d đã được cấp, nên số cuối không thể nhỏ hơn.",
		"number %d was given already, so the last number can't be lower", given)
}

// SetKinds says which kinds of document a series numbers. If id is a register's, it adds a series for them, which gets
// the holder of the register's main series. A series without kinds ends, and they go back to the main series.
func (s *Service) SetKinds(ctx context.Context, officer, id string, kinds []string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	sr, err := s.findSeries(id)
	if err != nil {
		return err
	}
	all, err := s.allSeries()
	if err != nil {
		return err
	}
	if err := checkKinds(all, sr, kinds); err != nil {
		return err
	}
	values := map[string]any{fieldKinds: nil}
	if len(kinds) > 0 {
		values[fieldKinds] = kinds
	}
	if !sr.isMain() {
		return s.save(ctx, officer, sr.change(values))
	}
	added := series{id: sr.id + "-" + kinds[0], register: sr.register}
	for slices.ContainsFunc(all, func(other series) bool { return other.id == added.id }) {
		added.id += "+" // That series has given up its first kind since.
	}
	values[fieldConfirmed] = nil // It may have existed before.
	if err := s.save(ctx, officer, added.change(values)); err != nil {
		return err
	}
	if _, known := s.machine(sr.holder.device()); !known {
		return nil
	}
	if added, err = s.findSeries(added.id); err != nil {
		return err
	}
	return s.appoint(ctx, officer, added, sr.holder.device())
}

func checkKinds(all []series, sr series, kinds []string) error {
	field, ok := sr.register.Field(sr.register.Numbering.Kind)
	if !ok || sr.isMain() && len(kinds) == 0 {
		return node.Errorf(node.Invalid, "Hãy chọn ít nhất một loại văn bản đi.", "choose at least one kind of document")
	}
	for _, kind := range kinds {
		if value, fault := field.Parse(kind); fault != nil || value != kind {
			return node.Errorf(node.Invalid, "Không có loại văn bản %q.", "there is no kind of document %q", kind)
		}
		if owner := seriesOf(all, sr.register, kind); owner != sr.register.ID && owner != sr.id {
			return node.Errorf(node.Conflict, "Loại %s đã thuộc một dãy số khác; hãy bỏ khỏi dãy đó trước.",
				"the kind %s is in another series; take it out of that one first", kind)
		}
	}
	return nil
}
