package api

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAPovertyReviewIsNamedAfterItsHouseholdOrItsRow(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan").specialist(fieldValues{"sees_residents": true})
	home := b.put("households", fieldValues{"ChuHo": "Lò Văn Inh", "MaHo": "H0038"})
	review := b.put("poverty_reviews", fieldValues{"Ho": home.ID, "Nam": 2026, "PhanLoai": "near_poor"})
	testkit.Equal(t, "its page", b.ask("GET", review.path(), nil).is(200).json["title"], "Lò Văn Inh · Hộ cận nghèo")
	if got := b.ask("GET", review.path(), nil).is(200).json["whose_details"]; got != "H0038" {
		t.Errorf("its household's details are %v, want H0038", got)
	}

	row := households.Create("", households.Review{Name: "Trần Văn Lạ", Year: 2025, Class: households.Poor})
	testkit.Must(o.engine.Save(t.Context(), engine.Save{
		Officer: "Lan", Keeper: households.Keeper, Changes: []engine.Change{row},
	}))
	var listed []any
	page := b.ask("POST", "/api/v0/collections/poverty_reviews/search", fieldValues{}).is(200)
	for _, item := range page.json["items"].([]any) {
		listed = append(listed, item.(map[string]any)["whose"])
	}
	testkit.Equal(t, "the list", listed, "[Lò Văn Inh Trần Văn Lạ]")
}
