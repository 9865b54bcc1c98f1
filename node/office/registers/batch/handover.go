package batch

import (
	"context"

	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// OpenWork returns the open records that an officer holds, in all registers. It leaves out, without a trace, those that
// the caller may not see. They reach the leaders as unassigned once their holder has left.
func (r Runner) OpenWork(ctx context.Context, officer string) ([]BatchRow, error) {
	rows := []BatchRow{}
	for _, c := range r.pack().Collections {
		if !workflow.IsWork(c) {
			continue
		}
		holder := schema.Viewer{Names: workflow.NamesOf(r.pack(), c, officer)}
		q := engine.Query{Collection: c.ID, Tags: holder.Held(), Open: c.KPI != nil, Limit: engine.MaxPage}
		for more := true; more; more = q.Cursor != "" {
			page, err := r.Saver.Office.Engine.Search(ctx, q)
			if err != nil {
				return nil, err
			}
			for _, v := range page.Items {
				if workflow.IsOpenWork(c, v.Values) {
					rows = append(rows, BatchRow{Collection: c.ID, ID: v.ID.String()})
				}
			}
			q.Cursor = page.Next
		}
	}
	return rows, nil
}

// Assignee is an officer who can be given work.
type Assignee struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

// Assignees returns the officers who work here and may work on records.
func (r Runner) Assignees() []Assignee {
	all := []Assignee{}
	for _, officer := range r.Saver.Office.Officers {
		if _, err := r.colleague(officer.ID); err == nil {
			all = append(all, Assignee{officer.ID, officer.Name})
		}
	}
	return all
}
