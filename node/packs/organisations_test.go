package packs

import (
	"slices"
	"strings"
	"testing"
)

// The page and the Word templates know the outgoing register by its fields' names.
func TestOrganisationsKeepTheCommunesDocumentFields(t *testing.T) {
	model, _ := commune(t).Collection("outgoing")
	for _, office := range []string{"03646/front", "03646/party"} {
		pack, err := Of(office)
		if err != nil {
			t.Fatal(err)
		}
		for id, want := range map[string]bool{
			"documents": true, "outgoing": true, "meetings": true, "conclusions": true, "tasks": true,
			"dispatches": true, "dossiers": false, "residents": false, "province_sums": false,
		} {
			if _, has := pack.Collection(id); has != want {
				t.Fatalf("%s has %s: %v", office, id, has)
			}
		}
		outgoing, _ := pack.Collection("outgoing")
		for _, f := range outgoing.Fields {
			if same, ok := model.Field(f.Name); !ok || same.ID != f.ID || same.Type != f.Type || same.Kind != f.Kind {
				t.Errorf("%s: the field %s differs from the commune's", office, f.Name)
			}
		}
	}
}

func TestOrganisationsCountAsTheCommuneDoes(t *testing.T) {
	for _, office := range []string{"03646/front", "03646/party"} {
		pack, err := Of(office)
		if err != nil {
			t.Fatal(err)
		}
		if len(pack.Figures) == 0 {
			t.Fatalf("%s has no figures", office)
		}
		for _, f := range pack.Figures {
			if f.Counted == nil && strings.HasPrefix(f.ID, "all.") {
				continue // It adds up fewer registers.
			}
			if model, ok := commune(t).Figure(f.ID); !ok || !slices.Equal(f.Clauses(), model.Clauses()) {
				t.Errorf("%s: the figure %s differs from the commune's", office, f.ID)
			}
		}
	}
}

func TestNoTwoFiguresForDirectivesShareALabel(t *testing.T) {
	for _, pack := range shippedPacks(t) {
		seen := map[string]string{}
		for _, item := range pack.CodeLists["ChiSo"].Items {
			for _, label := range []string{item.Label.VI, item.Label.EN} {
				if other, taken := seen[label]; taken && other != item.Code {
					t.Errorf("%s: %s and %s are both called %q", pack.ID, other, item.Code, label)
				}
				seen[label] = item.Code
			}
		}
	}
}

func TestEveryPackMakesTasksFromDirectives(t *testing.T) {
	for _, pack := range shippedPacks(t) {
		for _, directives := range []string{"directives", "province_directives"} {
			if links := pack.LinksTo(directives); len(links) != 1 || links[0].Collection.ID != "tasks" {
				t.Errorf("%s: the links to %s are %v, want one from tasks", pack.ID, directives, links)
			}
		}
	}
}

func TestOnlyPacksWithoutDossiersRenameTheirWorkAndHideTheirFields(t *testing.T) {
	for _, pack := range shippedPacks(t) {
		_, hasDossiers := pack.Collection("dossiers")
		office, _ := pack.Collection("office")
		letters, _ := office.Field("KyHieu")
		if renames := pack.Record.VI != ""; renames == hasDossiers || letters.Retired == hasDossiers {
			t.Errorf("%s calls its work %q, and KyHieu is retired: %v", pack.ID, pack.Record.VI, letters.Retired)
		}
	}
}
