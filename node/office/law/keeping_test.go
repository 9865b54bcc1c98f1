package law

import (
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/office/law/statute"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestEffectsAreReadBackAsTheyWereSaved(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	effects := []statute.Effect{{Number: oldNumber, Articles: "63"}, {Number: "5/2021/QĐ-UBND", Articles: "1"},
		{Number: oldNumber, Repeals: true}, {Number: "6/2021/QĐ-UBND", Repeals: true}}
	id := office.add(changes(effects...))
	if got := office.text(id).Effects; !slices.Equal(got, effects) {
		t.Errorf("the effects are %+v, want %+v", got, effects)
	}
	office.saveAsBefore(id, nil, []string{oldNumber})
	if got := office.text(id).Effects; !slices.Equal(got, []statute.Effect{{Number: oldNumber}}) {
		t.Errorf("after 1.2.0 has made the repeal an amendment, the effects are %+v", got)
	}
	effects = nil
	for i := range 128 {
		effects = append(effects, statute.Effect{Number: fmt.Sprint(i+1, "/2020/NĐ-CP"), Repeals: i < 64})
	}
	if got := office.text(office.add(changes(effects...))).Effects; len(got) != len(effects) {
		t.Errorf("%d of %d effects are kept", len(got), len(effects))
	}
}

func TestAFileThatIsDroppedAgainExplainsWhatWasSavedAndOffersTheRest(t *testing.T) {
	office, byHand := newOffice(t, testkit.NewWorld(t)), statute.Effect{Number: "5/2021/QĐ-UBND"}
	saved := changes(byHand, repealOfFees)
	saved.LastDay = "2030-01-01"
	id := office.add(saved)
	repeal, missing := repealOfFees, statute.Effect{Number: oldNumber, Articles: "1", Sentence: "Sửa đổi Điều 1."}
	repeal.Sentence = "Bãi bỏ Điều 2."
	file := changes(repeal, missing).LawFacts
	file.LastDay, file.LastDaySentence = saved.LastDay, "Đến hết ngày 01/01/2030."
	got := testkit.Must(office.confirmed(file))
	if !slices.Equal(got.Effects, []statute.Effect{byHand, repeal}) || got.LastDaySentence != file.LastDaySentence {
		t.Errorf("the draft is %+v", got)
	}
	if more := unsaved(file.Effects, got.Effects); !slices.Equal(more, []statute.Effect{missing}) {
		t.Errorf("it also offers %+v", more)
	}
	if stored := office.text(id).Effects; stored[1].Sentence != "" {
		t.Errorf("the library now has %+v", stored)
	}
}
