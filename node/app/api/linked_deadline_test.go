package api

import (
	"testing"

	"github.com/vungxa/vungxa/node/packs"
)

func TestTheDateOfAConclusionIsDescribedAsADeadline(t *testing.T) {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	conclusions, _ := pack.Collection("conclusions")
	for _, f := range collectionOf(pack, conclusions).Fields {
		if want := f.Name == "Han"; f.Deadline != want {
			t.Errorf("%s: Deadline is %v, want %v", f.Name, f.Deadline, want)
		}
	}
}
