package api

import (
	"encoding/csv"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/constraints/rowversion"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/search"
)

// listedRow is what a list shows of a record.
type listedRow struct {
	ID   string
	Task struct {
		Subject     string
		Status, Due label
	}
}

func (b *tab) listedRows(c *schema.Collection, search fieldValues) []listedRow {
	b.o.t.Helper()
	var page struct {
		Items []listedRow
		Total int
	}
	body := fieldValues{"tasks": true, "limit": engine.MaxPage}
	maps.Copy(body, search)
	b.ask("POST", "/api/v0/collections/"+c.ID+"/search", body).is(200).read(&page)
	if page.Total != len(page.Items) {
		b.o.t.Errorf("%s with %v counts %d rows, and has %d", c.ID, search, page.Total, len(page.Items))
	}
	return page.Items
}

// circumstances returns the values by which a register's record comes to show something that isn't stored.
func circumstances(c *schema.Collection, now time.Time) []fieldValues {
	inDays := func(field string, n int) any {
		if f, _ := c.Field(field); f.Type == schema.Date {
			return now.AddDate(0, 0, n).Format(time.DateOnly)
		}
		return now.AddDate(0, 0, n).UnixMilli()
	}
	all := []fieldValues{{}}
	if first := c.FirstDueField(); first != "" {
		all = append(all, fieldValues{first: inDays(first, -1), c.KPI.Due: inDays(c.KPI.Due, 3)})
	}
	if c.KPI.Waits != "" {
		all = append(all, fieldValues{c.KPI.Waits: inDays(c.KPI.Waits, -2)})
	}
	for _, m := range c.Moves {
		if m.Requests != "" {
			all = append(all, fieldValues{m.Requests: inDays(m.Requests, 0)})
		}
	}
	if c.Answers != nil {
		all = append(all, fieldValues{c.Clock.Procedure: "1.001193", "TenTre": "Lò Văn Bé"})
	}
	return all
}

// fillWithEveryStatus stores a record for each status, and for none, in each of the register's circumstances.
func (o *office) fillWithEveryStatus(c *schema.Collection, statuses []schema.Item) {
	for _, status := range append([]schema.Item{{}}, statuses...) {
		save := engine.Save{Officer: "lan", Class: crdt.ClassRecords}
		for _, values := range circumstances(c, o.Now()) {
			filled := awkward(o.pack, c)
			for _, f := range c.Fields {
				if f.Required && values[f.Name] == nil {
					values[f.Name] = filled[f.Name]
				}
			}
			if status.Code != "" {
				values[c.StatusField] = status.Code
			}
			save.Changes = append(save.Changes, engine.Change{Collection: c.ID, Values: values})
		}
		_, err := o.engine.Save(o.t.Context(), save)
		o.must(err)
	}
}

func TestWhatAListShowsIsWhatItsFilterFindsAndItsExportWrites(t *testing.T) {
	o := staffed(t)
	b := o.signIn("chairman")
	for _, c := range o.pack.Collections {
		f, ok := c.Field(c.StatusField)
		if !ok || c.KPI == nil {
			continue
		}
		statuses := o.pack.CodeLists[f.List].Items
		o.fillWithEveryStatus(c, statuses)
		labels, all := map[string]string{search.NoStatus: ""}, b.listedRows(c, nil)
		for _, status := range statuses {
			labels[status.Code] = status.Label.VI
		}
		for _, status := range facts.DerivedStatuses(c) {
			labels[status.Code] = status.Label.VI
			if !slices.ContainsFunc(all, func(r listedRow) bool { return r.Task.Status.VI == status.Label.VI }) {
				t.Errorf("no row of %s shows %q", c.ID, status.Label.VI)
			}
		}
		for code, text := range labels {
			showing := slices.DeleteFunc(slices.Clone(all), func(r listedRow) bool { return r.Task.Status.VI != text })
			if found := b.listedRows(c, fieldValues{"status": code}); !slices.Equal(found, showing) {
				t.Errorf("%s: %d rows show %q, and its filter finds %d", c.ID, len(showing), text, len(found))
			}
			b.checkExport(c, fieldValues{"status": code}, showing)
		}
		for _, format := range []string{"xlsx", "csv"} {
			if r := b.imported(c.ID, b.exported(c.ID, format, fieldValues{}, c.Columns...)); r.Unchanged != len(all) {
				t.Errorf("%s as %s: an import of %d exported rows reports %+v", c.ID, format, len(all), r)
			}
		}
	}
}

// checkExport compares the export of a list's own columns with its rows.
func (b *tab) checkExport(c *schema.Collection, search fieldValues, rows []listedRow) {
	file := strings.TrimPrefix(b.exported(c.ID, "csv", search, c.Columns...), "\ufeff")
	lines, err := csv.NewReader(strings.NewReader(file)).ReadAll()
	b.o.must(err)
	if len(lines) != len(rows)+1 {
		b.o.t.Fatalf("%s with %v exports %d lines for %d rows", c.ID, search, len(lines), len(rows))
	}
	for i, row := range rows {
		var written []string
		for column, cell := range lines[i+1] {
			if rowversion.IsReference(lines[0][column]) {
				written = append(written, strings.TrimPrefix(cell, "'"))
			}
		}
		for _, shown := range []string{row.Task.Subject, row.Task.Status.VI, row.Task.Due.VI} {
			if shown != "" && !slices.Contains(written, shown) {
				b.o.t.Errorf("%s: a row shows %q, and its export has %q", c.ID, shown, written)
			}
		}
	}
}

func TestBirthIsFoundAndExportedUnderTheChildsName(t *testing.T) {
	o := staffed(t)
	b, child := o.signIn("clerk"), "Lò Văn Bé"
	c, _ := o.pack.Collection("dossiers")
	b.put(c.ID, fieldValues{"MaTTHC": "1.001193", "ChuHoSo": "Vàng Thị Mẹ", "TenTre": child})
	if rows := b.listedRows(c, fieldValues{"text": "lo van be"}); len(rows) != 1 || rows[0].Task.Subject != child {
		t.Errorf("the child's name finds %+v", rows)
	}
	if file := b.exported(c.ID, "csv", fieldValues{}, c.Columns...); !strings.Contains(file, child) {
		t.Errorf("the list's export lacks the child:\n%s", file)
	}
	if file := b.exported(c.ID, "csv", fieldValues{}, c.CodeField); strings.Contains(file, child) {
		t.Errorf("an export of numbers names the child:\n%s", file)
	}
}

func TestNoFormDatesAReceiptOrAnEndingAfterToday(t *testing.T) {
	o := staffed(t)
	b, tomorrow := o.signIn("chairman"), o.Now().In(o.pack.Zone()).AddDate(0, 0, 1)
	for _, c := range o.pack.Collections {
		if c.KPI == nil {
			continue
		}
		for _, name := range []string{c.KPI.Received, c.KPI.Resolved} {
			f, ok := c.Field(name)
			if !ok {
				continue
			}
			values := fieldValues{name: tomorrow.UTC().Format(time.RFC3339)}
			if f.Type == schema.Date {
				values[name] = tomorrow.Format(time.DateOnly)
			}
			refusal := b.ask("POST", "/api/v0/collections/"+c.ID+"/records", fieldValues{"values": values}).raw
			if !strings.Contains(string(refusal), "không được sau hôm nay") {
				t.Errorf("%s of %s, dated tomorrow: %s", name, c.ID, refusal)
			}
		}
	}
}
