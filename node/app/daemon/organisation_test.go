//go:build integration

package daemon_test

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
)

func TestTheFrontHasItsOwnPackAndScope(t *testing.T) {
	t.Parallel()
	dir, f := t.TempDir(), officeRequest()
	f.Organisation = "club"
	if _, err := daemon.Found(t.Context(), dir, f, foundingOptions()); node.CodeOf(err) != node.Invalid {
		t.Fatalf("an unknown organisation: %v", err)
	}
	f.Organisation = "front"
	if _, err := daemon.Found(t.Context(), dir, f, foundingOptions()); err != nil {
		t.Fatal(err)
	}
	d, err := daemon.OpenOffice(dir, foundingOptions())
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	if _, has := d.Pack().Collection("dossiers"); has {
		t.Error("the Front has the commune's dossiers")
	}
	_, err = d.Engine().Save(t.Context(), engine.Save{Officer: "Hoa", Class: crdt.ClassRecords, Changes: []engine.Change{
		{Collection: "opinions", Values: map[string]any{"NoiDung": "Sửa cầu", "Ngay": "2026-12-01"}},
		{Collection: "hamlets", Values: map[string]any{"Ten": "Nà Mẫu"}},
	}})
	if err != nil || !d.Pack().CodeLists["Thon"].Has("Nà Mẫu") {
		t.Fatalf("a new hamlet isn't offered: %v", err)
	}
	var scope crdt.Scope
	err = d.Engine().EachPlaced("opinions", func(p engine.Placed) error { scope = p.Scope; return nil })
	if err != nil || scope != downlink.ScopeOf(f.Commune)+"/front" {
		t.Errorf("its records are in the scope %q: %v", scope, err)
	}
}

func TestOtherOrganisationsHaveAnInbox(t *testing.T) {
	t.Parallel()
	for _, organisation := range []string{"party", "front"} {
		dir, f := t.TempDir(), officeRequest()
		f.Organisation = organisation
		_, err := daemon.Found(t.Context(), dir, f, foundingOptions())
		noError(t, err)
		d := running(t, dir)
		b := signIn(t, d)
		for _, path := range []string{"/inbox", "/inbox/counts", "/today", "/numbering"} {
			b.gets(200, "GET", path, nil)
		}
	}
}

func TestOnlyTheCommunesOwnOfficeRunsThePartsForHouseholdsAndCitizens(t *testing.T) {
	t.Parallel()
	for organisation, runs := range map[string]bool{"": true, "party": false, "front": false} {
		dir, f := t.TempDir(), officeRequest()
		f.Organisation = organisation
		_, err := daemon.Found(t.Context(), dir, f, foundingOptions())
		noError(t, err)
		d := running(t, dir)
		paths := signIn(t, d).ask("GET", "openapi.json", nil)["paths"].(map[string]any)
		for _, path := range []string{"benefits", "residents/events", "households/lists/preview", "posters"} {
			if _, served := paths["/api/v0/"+path]; served != runs {
				t.Errorf("the organisation %q serves %s: %t", organisation, path, served)
			}
		}
		for _, name := range []string{"benefits.counts", "residents.counts", "lists.release", "lookup.confirm"} {
			if has := slices.ContainsFunc(d.Loops(), func(l loop.Loop) bool { return l.Name == name }); has != runs {
				t.Errorf("the organisation %q has the loop %s: %t", organisation, name, has)
			}
		}
	}
}
