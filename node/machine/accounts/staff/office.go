package staff

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Office adds an office's officers from lists.
type Office struct {
	part.Env
	Officers func() *officers.Office // They exist only once the part for signing in is open.
	Communes func() *communes.Index  // may return nil

	accepting sync.Mutex // so that a list that is sent twice at once adds nobody twice
}

// The states of a row.
const (
	stateNew      = "new"
	statePresent  = "present"
	stateLeft     = "left"
	stateUnusable = "unusable"
)

// StaffList is a list as the administrator sees it. She sends it back with her choices.
type StaffList struct {
	Rows jsontype.List[StaffRow] `json:"rows" maxItems:"2000"`
	// These account for the rest of the file.
	Warnings []node.Text `json:"warnings,omitempty" doc:"Totals that differ, and rows that may matter."`
	Notes    []node.Text `json:"notes,omitempty" doc:"The sheets and rows that are no people."`

	Layout *listrows.FileLayout `json:"layout,omitempty" doc:"Present if the request has sheets, even none."`
}

// StaffRow is one person of a list.
type StaffRow struct {
	Row      int                   `json:"row,omitempty" doc:"In the file."`
	Proposal string                `json:"proposal,omitempty" maxLength:"64" doc:"Its ID, if the province proposes it."`
	Name     string                `json:"name" maxLength:"200"`
	Post     string                `json:"post" maxLength:"200"`
	Roles    jsontype.List[string] `json:"roles" maxItems:"16"`
	Add      bool                  `json:"add" doc:"It has an effect only on a new person."`
	State    string                `json:"state" enum:"new,present,left,unusable"`
	Namesake bool                  `json:"namesake,omitempty" doc:"Another row or an officer has the same name."`
	Reviewed bool                  `json:"reviewed,omitempty" doc:"The proposal was accepted or dismissed before."`
	Fault    *node.Text            `json:"fault,omitempty" doc:"Why it is unusable."`
	Doubt    *node.Text            `json:"doubt,omitempty" doc:"Why no role is proposed: she may have left."`

	officer *officers.Officer // whom it describes, unless it is new
}

// maxListed is how many rows a StaffList can have.
const maxListed = 2000

// Preview compares a file with the office's officers. It stores nothing.
func (o *Office) Preview(ctx context.Context, file []byte, chosen ...listrows.SheetChoice) (list StaffList, err error) {
	index := o.Communes()
	entries, sheets, err := read(ctx, file, chosen, o.Officers().Pack(), index)
	if err != nil {
		return list, err
	}
	isShared := slices.ContainsFunc(entries, func(e entry) bool { return e.hasCommune && index.IsElsewhere(e.commune) })
	for _, e := range entries {
		if e.hasCommune && e.fault.VI == "" {
			if why, refused := index.Refusal(e.commune, isShared); refused {
				e.fault = why
			}
		}
		row := StaffRow{Row: e.row, Name: shorten(e.name), Post: shorten(e.post), Roles: e.roles}
		if e.fault.VI != "" {
			row.State, row.Fault = stateUnusable, &e.fault
			sheets.Sheet(e.sheet).Omit(e.row)
		} else if e.doubt.VI != "" {
			row.Doubt = &e.doubt
		}
		list.Rows = append(list.Rows, row)
	}
	summary := sheets.Summary()
	if list.Warnings, list.Notes = summary.Warnings, summary.Notes(); chosen != nil {
		list.Layout = sheets.Layout()
	}
	if len(list.Rows) > maxListed {
		return StaffList{}, node.Errorf(node.TooLarge, "Danh sách có hơn %d dòng. Hãy chỉ giữ cán bộ của xã mình.",
			"the list has over %d rows; keep only your own commune's officers", maxListed)
	}
	return list, o.propose(list.Rows)
}

func shorten(text string) string {
	runes := []rune(text)
	return string(runes[:min(len(runes), maxPost)])
}

// Proposals compares what the province proposes with the office's officers.
func (o *Office) Proposals() (list StaffList, err error) {
	records, err := proposals.List(o.Unfiltered)
	if err != nil {
		return list, err
	}
	for _, r := range records {
		if v := r.Values; !proposals.Withdrawn.Get(v) {
			list.Rows = append(list.Rows, StaffRow{
				Proposal: r.ID.String(), Name: proposals.FullName.Get(v), Post: proposals.Post.Get(v),
				Roles: proposals.Roles.Get(v), Reviewed: proposals.Reviewed.Get(v),
			})
		}
	}
	// Among namesakes, those who were accepted before must find their accounts first.
	slices.SortStableFunc(list.Rows, func(a, b StaffRow) int { return strings.Compare(sortKey(a), sortKey(b)) })
	return list, o.propose(list.Rows)
}

func sortKey(row StaffRow) string {
	if row.Reviewed {
		return names.Key(row.Name)
	}
	return names.Key(row.Name) + " "
}

// propose sets the rows' states, and ticks the new people who have a role.
func (o *Office) propose(rows []StaffRow) error {
	_, err := o.compare(rows)
	for i, row := range rows {
		rows[i].Add = row.State == stateNew && len(row.Roles) > 0 && !row.Reviewed
	}
	return err
}

// compare sets the rows' states, and returns how many officers work here. Each officer is paired with at most one row:
// first by name and post, then by name, then by a name that one side writes without accents.
func (o *Office) compare(rows []StaffRow) (working int, err error) {
	all, err := o.people()
	byName := map[string][]*StaffRow{}
	for i := range rows {
		if row := &rows[i]; row.State != stateUnusable {
			row.State, row.officer = stateNew, nil
			byName[names.Key(row.Name)] = append(byName[names.Key(row.Name)], row)
		}
	}
	paired := make([]bool, len(all))
	for _, isSame := range []func(*StaffRow, officers.Officer) bool{hasNameAndPost, hasName, hasNameWithoutAccents} {
		for i, officer := range all {
			for _, row := range byName[names.Key(officer.Name)] {
				if !paired[i] && row.officer == nil && isSame(row, officer) {
					paired[i], row.officer, row.State = true, &all[i], stateLeft
					if o.Officers().Works(officer) {
						row.State = statePresent
					}
				}
			}
		}
	}
	for _, officer := range all {
		if o.Officers().Works(officer) {
			working++
		}
		for _, row := range byName[names.Key(officer.Name)] {
			row.Namesake = row.Namesake || row.officer == nil && hasName(row, officer)
		}
	}
	for _, namesakes := range byName {
		for _, row := range namesakes {
			row.Namesake = row.Namesake || slices.ContainsFunc(namesakes, func(other *StaffRow) bool {
				return other != row && strings.EqualFold(other.Name, row.Name)
			})
		}
	}
	return working, err
}

// people returns the officers, with each of those who share an undecided account, and without retired accounts.
func (o *Office) people() (all []officers.Officer, err error) {
	accounts, err := o.Officers().List()
	for _, account := range accounts {
		if account.Undecided {
			for _, person := range account.People {
				person.Undecided = true
				all = append(all, person)
			}
		} else if !account.Retired {
			all = append(all, account)
		}
	}
	return all, err
}

func hasName(row *StaffRow, f officers.Officer) bool { return names.SameWithAccents(row.Name, f.Name) }

func hasNameAndPost(row *StaffRow, f officers.Officer) bool {
	return hasName(row, f) && names.Same(row.Post, f.Post)
}

func hasNameWithoutAccents(row *StaffRow, f officers.Officer) bool {
	return !names.HasAccents(row.Name) || !names.HasAccents(f.Name)
}

// Accept adds the ticked new people, gives officers without a post that of their row, and marks the province's
// proposals as reviewed. It returns the handles of those whom it has added. Repeating it finishes an interrupted call.
func (o *Office) Accept(ctx context.Context, by auth.Officer, rows []StaffRow) (added []string, err error) {
	o.accepting.Lock()
	defer o.accepting.Unlock()
	if err := o.check(rows); err != nil {
		return nil, err
	}
	for _, row := range rows {
		switch {
		case row.State == stateNew && row.Add:
			var id string
			id, err = o.add(ctx, by, row)
			added = append(added, id)
		case row.State == statePresent && row.officer.Post == "" && row.Post != "" && !row.officer.Undecided:
			err = o.fillPost(ctx, by, *row.officer, row.Post)
		}
		if err != nil {
			return nil, err
		}
	}
	return added, o.markReviewed(ctx, by.Name, rows)
}

// check compares the rows with today's officers, and refuses a list of which only a part could be added.
func (o *Office) check(rows []StaffRow) error {
	total, err := o.compare(rows)
	for _, row := range rows {
		if row.State != stateNew || !row.Add {
			continue
		}
		if total++; len(row.Roles) == 0 {
			return node.Errorf(node.Invalid, "Hãy chọn vai trò cho từng người sẽ thêm.",
				"choose a role for each person who is to be added")
		}
	}
	if total > auth.MaxOfficers {
		return node.Errorf(node.TooLarge, "Một văn phòng có tối đa %d cán bộ. Hãy bỏ chọn %d người.",
			"an office has at most %d officers; untick %d people", auth.MaxOfficers, total-auth.MaxOfficers)
	}
	return err
}

func (o *Office) add(ctx context.Context, by auth.Officer, row StaffRow) (id string, err error) {
	officer := officers.Officer{Name: row.Name, Post: row.Post, Roles: row.Roles}
	officer.Withheld = o.Officers().Pack().WithheldAtFirst(row.Roles)
	if officer, err = o.Officers().Add(ctx, by.Name, officer); err != nil {
		return "", err
	}
	return officer.ID, o.note(ctx, by, officer)
}

func (o *Office) fillPost(ctx context.Context, by auth.Officer, officer officers.Officer, post string) error {
	officer.Post = post
	if _, err := o.Officers().ChangeAs(ctx, by, officer); err != nil {
		return err
	}
	return o.note(ctx, by, officer)
}

func (o *Office) note(ctx context.Context, by auth.Officer, officer officers.Officer) error {
	about := officer.Name + ": " + strings.Join(officer.Roles, ", ")
	for _, right := range officer.Withheld {
		about += " −" + string(right)
	}
	return o.Audit(ctx, audit.Act{Kind: audit.Officer, By: by.Name, About: about, Why: "theo danh sách"})
}

func (o *Office) markReviewed(ctx context.Context, by string, rows []StaffRow) error {
	shown := map[string]bool{}
	for _, row := range rows {
		shown[row.Proposal] = true
	}
	records, err := proposals.List(o.Unfiltered)
	var changes []engine.Change
	for _, r := range records {
		if shown[r.ID.String()] && !proposals.Reviewed.Get(r.Values) {
			changes = append(changes, proposals.Update(r.ID, proposals.Reviewed.Set(true)))
		}
	}
	if err != nil || changes == nil {
		return err
	}
	return proposals.Save(ctx, o.Unfiltered, by, changes...)
}
