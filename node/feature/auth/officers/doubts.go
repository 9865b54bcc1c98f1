package officers

import (
	"fmt"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/records/engine"
)

// This file finds the changes of officers that wait for a review, and applies the safe reading. See DESIGN.md.

// readSafely gives each record that waits for a review its versions, and only the rights that all of them have.
func (o *Office) readSafely(records []Officer) (err error) {
	for i, f := range records {
		if records[i].edits, err = o.editsOf(*f.record); err != nil {
			return err
		}
	}
	doubted := o.doubtedEdits(records)
	for i, f := range records {
		for _, e := range f.edits {
			confirms := func(later *edit) bool { return !doubted[later] && later.Seen != nil && later.follows(e) }
			if doubted[e] && e.touches(fieldSameAs) && !slices.ContainsFunc(f.edits, confirms) {
				f.sameAs = ""
			}
		}
		if !f.Retired {
			f.Review = o.reviewOf(f, doubted)
		}
		if f.Review != nil {
			for _, version := range f.Review.Versions {
				f = o.narrowed(f, version.Officer)
			}
			first := f.Review.Versions[0]
			f.Name, f.StandIn = first.Name, first.StandIn // These open records too.
		}
		records[i] = f
	}
	return nil
}

// doubtedEdits returns the edits that an administrator made while another machine ended her rights, and those of the
// administrators whom she made meanwhile.
func (o *Office) doubtedEdits(records []Officer) map[*edit]bool {
	doubted := map[*edit]bool{}
	noneManages := !slices.ContainsFunc(records, o.manages)
	for _, ended := range records {
		for _, end := range ended.edits {
			if !end.Ends {
				continue
			}
			for authors, next := []Officer{ended}, 0; next < len(authors); next++ {
				for _, f := range records {
					isListed := func(other Officer) bool { return *other.record == *f.record }
					for _, e := range f.edits {
						bothResigned := noneManages && e.Ends
						if !e.unrelated(end) || !bothResigned && !o.madeWithoutRights(e, authors[next], end) {
							continue
						}
						if e.Seen == nil && e.record.String() == end.By && !o.manages(f) {
							doubted[end] = true // They ended each other's rights, one of them with an older program.
						}
						if doubted[e] = true; o.appoints(e) && !slices.ContainsFunc(authors, isListed) {
							authors = append(authors, f)
						}
					}
				}
			}
		}
	}
	return doubted
}

// madeWithoutRights reports whether an officer made an edit that is unrelated to the end of her rights. An older
// program doesn't say what it knew, so its edit counts as proper if it may have come after she was appointed again.
func (o *Office) madeWithoutRights(e *edit, author Officer, end *edit) bool {
	if e.By != "" {
		return e.By == author.record.String()
	}
	named := func(own *edit) bool {
		return slices.ContainsFunc(own.wrote, func(w engine.Wrote) bool {
			return w.Field == fieldName && w.Value == e.author
		})
	}
	appointed := func(own *edit) bool { return own != end && own.follows(end) && !own.follows(e) && o.appoints(own) }
	return slices.ContainsFunc(author.edits, named) && (e.Seen != nil || !slices.ContainsFunc(author.edits, appointed))
}

// appoints reports whether an edit may have made an officer an administrator: by that role, or by enabling her.
func (o *Office) appoints(e *edit) bool {
	if e.Chosen != nil {
		return o.manages(o.officerOf(e.record, e.Chosen))
	}
	return slices.ContainsFunc(e.wrote, func(w engine.Wrote) bool {
		role, _ := w.Elem.(string)
		return w.Field == o.rolesField() && w.Value == true && o.isAdministrator(role) ||
			w.Field == fieldLeft && w.Value == nil
	})
}

// reviewOf returns what has to be decided about a record, or nil.
func (o *Office) reviewOf(f Officer, doubted map[*edit]bool) *Review {
	r := &Review{}
	waits := func(e *edit) bool {
		return doubted[e] && !slices.ContainsFunc(f.edits, func(review *edit) bool {
			return review.Chosen != nil && !doubted[review] && review.follows(e)
		})
	}
	add := func(v Version) {
		isAlike := func(w Version) bool { return o.outcome(w.Officer) == o.outcome(v.Officer) }
		if !slices.ContainsFunc(r.Versions, isAlike) {
			r.Versions = append(r.Versions, v)
		}
	}
	if i := slices.IndexFunc(f.edits, waits); i >= 0 {
		if before := o.without(f, waits); o.outcome(before) != o.outcome(f) {
			r.Doubted = f.edits[i].author
			add(Version{Officer: before})
			add(Version{o.without(f, func(e *edit) bool { return !waits(e) && e.rivals(f.edits[i]) }), r.Doubted})
		}
	}
	for _, names := range o.rightsFields() {
		for _, v := range o.rivalVersions(f, names) {
			add(v)
		}
	}
	if len(r.Versions) < 2 {
		return nil
	}
	return r
}

// rightsFields groups the fields that give rights. Concurrent edits of different groups merge without a question.
func (o *Office) rightsFields() [][]string {
	return [][]string{{o.rolesField()}, {fieldWithheld}, {fieldFieldsOnly, fieldFields}, {fieldResidents}, {fieldLeft}}
}

// rivalVersions returns a record as each of the latest edits of some fields left it, if there are several. Each version
// includes the concurrent edits of other fields.
func (o *Office) rivalVersions(f Officer, names []string) (versions []Version) {
	var latest []*edit
	for _, e := range f.edits {
		if e.touches(names...) {
			latest = append(slices.DeleteFunc(latest, func(earlier *edit) bool { return !e.rivals(earlier) }), e)
		}
	}
	if len(latest) < 2 {
		return nil
	}
	outcomes := map[string]bool{}
	for _, e := range latest {
		isRival := func(other *edit) bool { return other.touches(names...) && e.rivals(other) }
		versions = append(versions, Version{o.without(f, isRival), e.author})
		values, these := replay(f.edits, isRival), map[string]any{}
		for _, name := range names {
			these[name] = values[name]
		}
		outcomes[o.outcome(o.officerOf(*f.record, these))] = true
	}
	if len(outcomes) < 2 {
		return nil
	}
	return versions
}

// without returns an officer as she would be without some edits. If she wouldn't have been added, she is disabled.
func (o *Office) without(f Officer, leftOut func(*edit) bool) Officer {
	values := replay(f.edits, leftOut)
	version := o.officerOf(*f.record, values)
	if version.Name == "" || leftOut(f.edits[0]) && !slices.ContainsFunc(f.edits, func(e *edit) bool {
		return !leftOut(e) && (e.Chosen != nil || e.touches(fieldID) && e.touches(fieldName))
	}) {
		version = f
		version.Left = min(o.today(), time.UnixMilli(f.edits[0].atMS).In(o.Pack().Zone()).Format(time.DateOnly))
		version.Roles = nil // A machine whose clock is behind must give her nothing either.
	}
	version.ID = f.ID
	return version
}

// outcome describes all that a review decides about an officer. Those who have left are all alike.
func (o *Office) outcome(f Officer) string {
	if !o.Works(f) {
		return ""
	}
	return fmt.Sprintf("%s %q", f.description(), f.StandIn)
}
