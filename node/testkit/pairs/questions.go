package pairs

import (
	"fmt"
	"net/url"
	"slices"
)

// question is something that a machine asks a person, with the ways in which the page lets her answer.
type question struct {
	kind    string
	id      string // the same on every machine
	choices []func(*user)
}

// questions returns what a side's machine asks about this run.
func (r *run) questions(side int) (all []question) {
	u := r.user(side)
	counts := u.get("inbox/counts").text("") // That is much cheaper than the list.
	for cursor, more := "", counts != u.machine.counts; more; more = cursor != "" {
		page := u.get("inbox?limit=100&cursor=" + url.QueryEscape(cursor))
		for _, item := range page.list("items") {
			all = append(all, u.questionsOf(item)...)
		}
		cursor = page.text("next")
	}
	if r.subject.asks != nil {
		all = append(all, r.subject.asks(u)...)
	}
	u.mustSucceed("read the questions")
	if all = slices.DeleteFunc(all, func(q question) bool { return u.machine.stale[q.id] }); len(all) == 0 {
		u.machine.counts = counts
	}
	return all
}

// abandon keeps the questions that are still open from later runs, and returns their kinds.
func (r *run) abandon() (kinds []string) {
	const maxStale = 12 // More would slow every look at the inbox.
	for side, m := range r.machines {
		for _, q := range r.questions(side) {
			m.stale[q.id], kinds = true, append(kinds, q.kind)
		}
		if len(m.stale) > maxStale {
			r.worlds[len(r.machines)].runs = r.subject.reuse
		}
	}
	return kinds
}

func (u *user) questionsOf(item answer) (all []question) {
	path, kind := recordPath(item.text("collection"), item.text("record")), item.text("kind")
	q := question{kind: kind, id: kind + " " + path}
	switch kind {
	case "conflict":
		return u.conflictsOf(item, path)
	case "edited":
		q.choices = []func(*user){func(u *user) { u.restore(path) }, func(u *user) { u.withVersion(path, "/delete") }}
		if item.at("frozen").value == true {
			q.choices = q.choices[:1]
		}
	case "number":
		c, _ := u.machine.Pack().Collection(item.text("collection"))
		q.choices = []func(*user){func(u *user) { u.edit(path, object{c.CodeField: nil}) }}
	}
	return []question{q}
}

// conflictsOf returns an item's findings, and one more question for the fields that none of them settles.
func (u *user) conflictsOf(item answer, path string) (all []question) {
	fields := item.each("conflicts", "")
	for _, f := range item.list("findings") {
		q := question{kind: f.text("kind"), id: f.text("id")}
		for _, choice := range f.list("choices") {
			if choice.text("refusal") != "" { // The page says why it isn't possible.
				continue
			}
			q.choices = append(q.choices, func(u *user) {
				u.post(path+"/settle", object{"finding": q.id, "choice": choice.text("id")})
			})
		}
		switch {
		case q.kind == "report_cells": // It leads to the report's page, whose question the subject answers.
			continue
		case q.kind == "signature":
			q.choices = append(q.choices, func(u *user) { u.submitAgain(path) })
		case len(f.list("choices")) == 0: // It is settled in the form, by taking the edit back.
			q.choices = append(q.choices, func(u *user) { u.undoEdits(item.text("collection"), path) })
		}
		all = append(all, q)
		fields = slices.DeleteFunc(fields, func(name string) bool { return slices.Contains(f.each("fields", ""), name) })
	}
	if len(fields) == 0 {
		return all
	}
	q := question{kind: fmt.Sprint("fields ", fields), id: fmt.Sprint(path, fields)}
	for i := range 2 {
		q.choices = append(q.choices, func(u *user) {
			record, values := u.get(path), object{}
			for _, name := range fields {
				siblings := record.list("cells." + name + ".siblings")
				if u.need(len(siblings) > 0, "values to choose from"); u.refusal == "" {
					values[name] = siblings[i%len(siblings)].at("value").value
				}
			}
			u.edit(path, values)
		})
	}
	return append(all, q)
}

// submitAgain saves what differs from a signature as it is, as the page's button does.
func (u *user) submitAgain(path string) {
	record, values := u.get(path), object{}
	for _, flag := range record.list("flags") {
		for _, name := range flag.each("fields", "") {
			if flag.text("check") == "changed-after-signing" {
				values[name] = record.at("values." + name).value
			}
		}
	}
	u.edit(path, values)
}

// undoEdits gives the texts that actions edit the values that they had when the machines parted.
func (u *user) undoEdits(collection, path string) {
	c, _ := u.machine.Pack().Collection(collection)
	values := u.user(before).values(c, c.TitleField)
	for _, name := range (register{c: c}).editedFields() {
		if path == u.records[primary] && name != c.AssignedField {
			values[name] = u.original.at("values." + name).value
		}
	}
	u.edit(path, values)
}

// choose answers a question at one side's machine. It counts around if the question has fewer choices.
func (r *run) choose(side int, q question, choice int) *fault {
	if len(q.choices) == 0 {
		return &fault{unsettled, q.kind, "it has no choice"}
	}
	u := r.user(side)
	u.acting = true
	if q.choices[choice%len(q.choices)](u); u.refusal != "" {
		return &fault{unsettled, q.kind + " refuses a choice", u.refusal}
	}
	return nil
}

// agreed syncs, and returns what both machines then show and ask.
func (r *run) agreed() (view, []question, *fault) {
	r.sync()
	here, there, open, others := r.look(0), r.look(1), r.questions(0), r.questions(1)
	if names := here.differences(there); len(names) > 0 {
		return nil, nil, &fault{diverged, fmt.Sprint(names), here.describe(there)}
	}
	if !slices.EqualFunc(open, others, func(a, b question) bool { return a.id == b.id }) {
		return nil, nil, &fault{diverged, "questions", fmt.Sprint(open, " and ", others)}
	}
	return here, open, nil
}

// settle answers all questions at one machine, one after the other. None may come back.
func (r *run) settle(open []question, choice int) (f *fault) {
	const maxAnswers = 6
	for answered := map[string]bool{}; f == nil && len(open) > 0; {
		q := open[0]
		if answered[q.id] || len(answered) == maxAnswers {
			return &fault{unsettled, q.kind + " stays", fmt.Sprint("after choice ", choice)}
		}
		answered[q.id] = true
		if f = r.choose(choice%2, q, choice); f == nil {
			_, open, f = r.agreed()
		}
	}
	return f
}

// settleApart has the two machines answer a question differently, and then settles what follows from that.
func (r *run) settleApart(q question) *fault {
	for side := range 2 {
		if f := r.choose(side, q, side); f != nil {
			return f
		}
	}
	_, open, f := r.agreed()
	if f == nil {
		f = r.settle(open, 0)
	}
	if f != nil {
		f.cause += ", after different choices"
	}
	return f
}
