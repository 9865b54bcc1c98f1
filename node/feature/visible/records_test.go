package visible_test

import (
	"context"
	"errors"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/changes"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/testkit"
)

// probes has a case for each method, which reports whether the method reaches a sample.
var probes = map[string]func(context.Context, *visible.Records, sample) (bool, error){
	"Get": func(ctx context.Context, r *visible.Records, s sample) (bool, error) {
		v, err := r.Get(ctx, s.c.ID, s.id)
		return v != nil, err
	},
	"Search": func(ctx context.Context, r *visible.Records, s sample) (bool, error) {
		page, err := r.Search(ctx, engine.Query{Collection: s.c.ID, Limit: 10, Viewer: viewers["chairman"]})
		return s.isIn(page), err
	},
	"ForExport": func(ctx context.Context, r *visible.Records, s sample) (bool, error) {
		list := engine.Query{Collection: s.c.ID, Limit: 10}
		unasked, omitted, err := r.ForExport(ctx, list, false)
		if err != nil {
			return false, err
		}
		page, err := unasked.Search(ctx, list)
		if !s.c.IsSecret(s.values) {
			return s.isIn(page), err
		}
		if s.isIn(page) {
			return false, errors.New("a restricted record is exported unasked")
		}
		return omitted > 0, err
	},
	"Work": func(ctx context.Context, r *visible.Records, s sample) (bool, error) {
		page, err := r.Work(ctx, engine.Work{
			Collections: []string{"dossiers", "petitions"}, Heap: engine.HeapDue, To: math.MaxInt64, Limit: 10,
		})
		return s.isIn(page), err
	},
	"History": func(ctx context.Context, r *visible.Records, s sample) (bool, error) {
		present, errPresent := r.History(ctx, s.c.ID, s.id, "", 10)
		deleted, errDeleted := r.History(ctx, s.c.ID, s.deleted, "", 10)
		return len(present.Saves)+len(deleted.Saves) > 0, errors.Join(errPresent, errDeleted)
	},
	"Deleted": func(ctx context.Context, r *visible.Records, s sample) (bool, error) {
		page, err := r.Deleted(ctx, s.c.ID, "", 10)
		isListed := slices.ContainsFunc(page.Items, func(d engine.Deleted) bool { return d.ID == s.deleted })
		return isListed || page.Total > len(page.Items), err
	},
	"DeletedRecord": func(ctx context.Context, r *visible.Records, s sample) (bool, error) {
		d, err := r.DeletedRecord(ctx, s.c.ID, s.deleted)
		return d != nil, err
	},
	"Changes": func(ctx context.Context, r *visible.Records, s sample) (bool, error) {
		page, err := r.Changes(ctx, changes.Query{Collections: []*schema.Collection{s.c}, Limit: 10})
		isSample := func(c changes.Change) bool { return c.ID == s.id && c.Values != nil }
		return slices.ContainsFunc(page.Changes, isSample), err
	},
	"Each": func(ctx context.Context, r *visible.Records, s sample) (found bool, err error) {
		err = r.Each(ctx, s.c.ID, func(id crdt.RecordID, _ values) error {
			found = found || id == s.id
			return nil
		})
		return found, err
	},
	"EachRecord": func(_ context.Context, r *visible.Records, s sample) (found bool, _ error) {
		err := r.EachRecord(s.c.ID, func(crdt.RecordID, int64, values) error { found = true; return nil })
		return found || err == nil, nil
	},
	"EachCandidate": func(_ context.Context, r *visible.Records, s sample) (found bool, _ error) {
		err := r.EachCandidate(s.c, nil, func(crdt.RecordID, int64, values) error { found = true; return nil })
		return found || err == nil, nil
	},
	"EachPlaced": func(_ context.Context, r *visible.Records, s sample) (found bool, _ error) {
		err := r.EachPlaced(s.c.ID, func(engine.Placed) error { found = true; return nil })
		return found || err == nil, nil
	},
	"Derived": func(_ context.Context, r *visible.Records, s sample) (found bool, _ error) {
		for _, source := range []derived.Source{derived.Record(s.id), derived.Collection(s.c.ID)} {
			for _, isKept := range []bool{true, false} { // The second reading finds the first's result, if it was kept.
				got, err := derived.Get(r.Derived(), "probe", func() (bool, []derived.Source, error) {
					return isKept, []derived.Source{source}, nil
				})
				if found = found || got != isKept; err != nil {
					return false, err
				}
			}
		}
		return found, nil
	},
	"Save": func(ctx context.Context, r *visible.Records, s sample) (bool, error) {
		ids, err := r.Save(ctx, s.edit())
		return len(ids) > 0, err
	},
	"Sees": func(ctx context.Context, r *visible.Records, s sample) (bool, error) {
		return r.Sees(ctx, s.c.ID, s.values), nil
	},
	"Hides": func(ctx context.Context, r *visible.Records, s sample) (bool, error) {
		return !r.Hides(ctx, s.c.ID, s.id) || !r.Hides(ctx, s.c.ID, s.deleted), nil
	},
	"HidesSave": func(ctx context.Context, r *visible.Records, s sample) (bool, error) {
		byRecord := r.HidesSave(ctx, s.c.ID, s.id.String(), nil)
		if byValues := r.HidesSave(ctx, s.c.ID, crdt.RecordID{1}.String(), s.values); byValues != byRecord {
			return false, errors.New("a save without a record is judged differently")
		}
		return !byRecord, nil
	},
}

// isIn reports whether a page lists the sample, or counts a record that it doesn't list.
func (s sample) isIn(page engine.Page) bool {
	isListed := slices.ContainsFunc(page.Items, func(v *engine.View) bool { return v.ID == s.id })
	return isListed || page.Total > len(page.Items)
}

func TestEveryMethodHasAProbeAndNoFieldIsReachable(t *testing.T) {
	for method := range reflect.TypeFor[*visible.Records]().Methods() {
		if probes[method.Name] == nil {
			t.Errorf("add a case for %s to probes, which shows that it filters", method.Name)
		}
	}
	for field := range reflect.TypeFor[visible.Records]().Fields() {
		if field.IsExported() || field.Anonymous {
			t.Errorf("handlers could pass the filter through the field %s", field.Name)
		}
	}
}

func TestEveryMethodReachesExactlyWhatTheCallerMaySee(t *testing.T) {
	const all = "petition complaint birth land resident"
	sees := map[string]string{
		"nil":      all,
		"chairman": all,
		"accused":  "petition birth land",
		"holder":   "petition complaint birth land",
		"clerk":    "petition birth land",
		"limited":  "petition birth",
		"token":    "petition",
	}
	never := map[string]string{
		"Work": "resident", "Changes": "complaint", "EachRecord": all, "EachCandidate": all, "EachPlaced": all,
		"Derived": all,
	}
	o := newOffice(t)
	for method, probe := range probes {
		for who := range viewers {
			for name, s := range o.samples {
				want := strings.Contains(sees[who], name) && !strings.Contains(never[method], name)
				got, err := probe(t.Context(), o.as(who), s)
				isRefusal := errors.Is(err, visible.ErrNoRecord) || node.CodeOf(err) == node.Forbidden
				if got != want || err != nil && (want || !isRefusal) {
					t.Errorf("%s as %s reaches the %s: %v, %v; want %v", method, who, name, got, err, want)
				}
			}
		}
	}
}

func TestContextWithoutACallerReachesNothing(t *testing.T) {
	o := newOffice(t)
	cfg := o.config("chairman")
	cfg.HasCaller = func(context.Context) bool { return false }
	for method, probe := range probes {
		if reached, err := probe(t.Context(), visible.New(cfg), o.samples["petition"]); reached {
			t.Errorf("%s reaches a petition, with the error %v", method, err)
		}
	}
}

func TestAccessLogIsToldWhatWasReturnedAndWhyNot(t *testing.T) {
	o := newOffice(t)
	for _, c := range []struct{ who, method, sample, want string }{
		{"holder", "Get", "complaint", "complaint: opened"},
		{"holder", "DeletedRecord", "complaint", "complaint: opened"},
		{"holder", "History", "complaint", "complaint: opened, complaint: opened"},
		{"holder", "Search", "complaint", "complaint: listed, petition: listed"},
		{"holder", "Each", "complaint", "complaint: listed, petition: listed"},
		{"holder", "Sees", "complaint", ""},
		{"accused", "Each", "complaint", "petition: listed"},
		{"accused", "Get", "complaint", "complaint: hid for " + access.ReasonRestricted},
		{"limited", "Work", "land", "birth: listed, petition: listed"},
		{"limited", "Deleted", "land", "birth: opened, land: hid for " + access.ReasonField},
		{"clerk", "Get", "resident", "resident: hid for " + string(schema.SeeResidents)},
	} {
		o.notes = nil
		_, err := probes[c.method](t.Context(), o.as(c.who), o.samples[c.sample])
		if !errors.Is(err, visible.ErrNoRecord) {
			testkit.Check(t, err)
		}
		slices.Sort(o.notes)
		testkit.Equal(t, c.method+" as "+c.who, strings.Join(o.notes, ", "), c.want)
	}
}

func TestHistoryOfADeletedRecordNeedsItsRight(t *testing.T) {
	o := newOffice(t)
	records, s := o.as("chairman", schema.SeeDeleted), o.samples["birth"]
	testkit.Equal(t, "saves", len(testkit.Must(records.History(t.Context(), s.c.ID, s.id, "", 10)).Saves), 1)
	_, err := records.History(t.Context(), s.c.ID, s.deleted, "", 10)
	testkit.Refused(t, "the deleted one", err, node.Forbidden)
}

func TestDamagedRecordIsTakenForRestricted(t *testing.T) {
	o := newOffice(t)
	for who, want := range map[string]error{"chairman": nil, "clerk": visible.ErrNoRecord} {
		cfg := o.config(who)
		cfg.Unfiltered = unreadable{o, &node.Error{Code: node.Damaged}}
		_, err := visible.New(cfg).History(t.Context(), "petitions", o.samples["petition"].id, "", 10)
		testkit.Equal(t, who, err, want)
	}
}

func TestRefusedSaveChangesNothing(t *testing.T) {
	o := newOffice(t)
	allowed, complaint := o.samples["petition"].edit().Changes[0], o.samples["complaint"]
	before := o.Position()
	for name, c := range map[string]struct {
		change engine.Change
		want   node.Code
	}{
		"deleting":       {engine.Change{Collection: "petitions", Record: &complaint.id, Delete: true}, node.NotFound},
		"a new resident": {engine.Change{Collection: "residents", Values: values{"HoTen": "Mẫu"}}, node.Forbidden},

		"restoring": {engine.Change{Collection: "petitions", Record: &complaint.deleted, Restore: true}, node.NotFound},
	} {
		_, err := o.as("accused").Save(t.Context(), saveOf(allowed, c.change))
		testkit.Refused(t, name, err, c.want)
	}
	cfg := o.config("chairman")
	cfg.CheckSave = func(context.Context, []engine.Change) error { return &node.Error{Code: node.Conflict} }
	_, err := visible.New(cfg).Save(t.Context(), saveOf(allowed))
	testkit.Refused(t, "a further check", err, node.Conflict)
	testkit.Equal(t, "the store's position", o.Position(), before)
}

func TestLookUpCodeFindsOnlyWhatTheCallerMaySee(t *testing.T) {
	o := newOffice(t)
	cfg := o.config("limited")
	cfg.ResolveCode = func(_ context.Context, q engine.Query) (engine.Query, error) {
		q.Text = "Người Mẫu"
		return q, nil
	}
	testkit.Must(visible.New(cfg).Search(t.Context(), engine.Query{Collection: "dossiers", Text: "code", Limit: 10}))
	testkit.Equal(t, "found", o.notes, []string{"birth: listed"})
}

func TestSearchBeyondATokenOpensNothingElse(t *testing.T) {
	o := newOffice(t)
	cfg := o.config("token")
	cfg.SearchesBeyondToken = true
	records := visible.New(cfg)
	for name, want := range map[string]bool{"birth": true, "complaint": false, "resident": false} {
		testkit.Equal(t, name, testkit.Must(probes["Search"](t.Context(), records, o.samples[name])), want)
	}
	_, err := records.Get(t.Context(), "dossiers", o.samples["birth"].id)
	testkit.Refused(t, "opening it", err, node.NotFound)
}
