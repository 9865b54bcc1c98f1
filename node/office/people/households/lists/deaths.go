package lists

import (
	"strconv"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// This file plans what follows when a list says that somebody has died. No list undoes a death, so an officer has to
// confirm each one.

func (r *row) deathReason() *node.Text {
	return new(node.Textf("Danh sách ghi “%s”.", "The list notes “%s”.", short(r.death)))
}

func (r *row) mentionReason() *node.Text {
	return new(node.Textf("Danh sách ghi “%s”. Máy coi người này còn sống; hãy xem lại.",
		"The list notes “%s”. This person is taken to be alive; please check.", short(r.mention)))
}

// proposeDeath reports a row's death, and records it in a resident if the officer confirms it.
func (p *planner) proposeDeath(r *row, resident *households.Resident) (confirmed bool) {
	line := p.lineOf(r)
	line.Take = "died/" + strconv.Itoa(r.position)
	if p.report(outcomeDied, line, r.deathReason()); !p.taken[line.Take] {
		return false
	}
	resident.Status, resident.Since = households.Died, ""
	if len(r.diedOn) == len(time.DateOnly) && r.diedOn <= p.today.Format(time.DateOnly) {
		resident.Since = r.diedOn
	}
	return true
}

// planDeath plans a row of a list of residents. Until her death is confirmed she counts as no longer listed, so her
// payment is looked at, and a pension that she is owed is shown with a warning. An officer's own word on her status
// goes before that.
func (p *planner) planDeath(r *row, home households.ID) {
	s := r.match
	if s == nil {
		resident := p.newResident(r, home)
		resident.Status, resident.Since = households.Unlisted, p.date
		p.proposeDeath(r, &resident)
		p.create(p.residents, r, resident)
		return
	}
	after := s.value.(households.Resident)
	if after.Status == households.Present && !s.isByHand(households.FieldStatus) {
		after.Status, after.Since = households.Unlisted, p.date
	}
	p.writeDeath(r, s, after)
}

// writeDeath proposes the death of a stored resident, and gives her the row's note unless she has an officer's.
func (p *planner) writeDeath(r *row, s *record, after households.Resident) {
	after.Note = p.noteAfter(s, after.Note, r.note)
	p.proposeDeath(r, &after)
	p.write(s, households.Update(s.value, after))
}

// planDeathsAtHome proposes the deaths that a poverty list notes in a household. home may be nil.
func (p *planner) planDeathsAtHome(f *family, home *record) {
	for _, r := range f.rows {
		if r.death == "" || r.refusal != nil {
			continue
		}
		var like []*record
		if home != nil {
			like = indexOf(home.members).like(&r.person)
		}
		if len(like) != 1 {
			p.report(outcomeDied, p.lineOf(r), r.deathReason())
		} else if resident := like[0].value.(households.Resident); resident.Status != households.Died {
			p.writeDeath(r, like[0], resident)
		}
	}
}
