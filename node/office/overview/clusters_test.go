//go:build campaign

package overview_test

import (
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// The office has about 850 dossiers a month in 40 real procedures. Each goes unsigned on one day in ten.
func TestAnUnchangedOfficeWithClusteredDelaysRarelyNamesAPart(t *testing.T) {
	const months, history = 93, 4
	random, r := rand.New(rand.NewPCG(*seed, 1)), newRegion(t, 1, lateNovember)
	codes := slices.Sorted(maps.Keys(testkit.Must(procedures.All()).Fields()))
	random.Shuffle(len(codes), func(i, j int) { codes[i], codes[j] = codes[j], codes[i] })
	sizes := rand.NewZipf(random, 1.0001, 1, 39)
	for day := range 22 * (months + history) {
		at := lateNovember.AddDate(0, -day/22, -3-day%22).UnixMilli()
		unsigned := random.Perm(40)[:4]
		var changes []engine.Change
		for range 39 {
			procedure, ended := int(sizes.Uint64()), at+hourMS
			if slices.Contains(unsigned, procedure) || random.Float64() < 0.05 {
				ended += 48 * hourMS
			}
			changes = append(changes, engine.Change{Collection: "dossiers", Values: map[string]any{
				"MaTTHC": codes[procedure], "ChuHoSo": "Người Mẫu", "TrangThaiHoSo": "9",
				"NgayTiepNhan": at, "NgayHenTra": at + 2*hourMS, "NgayKetThucXuLy": ended,
			}})
		}
		r.save(0, changes)
	}
	verdicts := map[string]int{}
	for month := range months {
		period := lateNovember.AddDate(0, -month, 0).Format("2006-01")
		verdicts[r.onTime(overview.Question{Period: period}).Change.Verdict]++
	}
	if t.Logf("seed %d: %v", *seed, verdicts); 10*verdicts["none"] < 9*months {
		t.Error("want that no sector or procedure stands out in 90 % of the months")
	}
}
