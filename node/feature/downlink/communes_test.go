package downlink_test

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/schema"
)

type joinedCommunes struct {
	downlink.Communes
	codes []string
}

func (j joinedCommunes) Joined() (all []places.Commune, _ error) {
	for _, code := range j.codes {
		all = append(all, places.Commune{Code: code})
	}
	return all, nil
}

func TestMergedCommuneStandsForEachOfItsJoinedOfficesOnce(t *testing.T) {
	changes := []succession.Change{{Merged: []string{"b", "c"}, Into: "a"}, {Merged: []string{"e"}, Into: "d"}}
	pack := &schema.Pack{}
	pack.Successors.Communes = succession.On(succession.Forever, changes, func(code string) string { return code })
	joined := joinedCommunes{codes: []string{"a", "b", "e", "f"}}
	for _, c := range []struct {
		named []string
		want  string
	}{
		{[]string{"a"}, "a b "}, {[]string{"a", "b"}, "a b "}, {[]string{"b"}, "b "},
		{[]string{"d"}, "e "}, {nil, "a b e f "}, {[]string{"c"}, ""},
	} {
		communes, err := downlink.Chosen(joined, downlink.OfficesOf(joined, pack, c.named))
		got := ""
		for _, commune := range communes {
			got += fmt.Sprint(commune.Code, " ")
		}
		if got != c.want || (err != nil) != (c.want == "") {
			t.Errorf("%q: got %q, %v; want %q", c.named, got, err, c.want)
		}
	}
}
