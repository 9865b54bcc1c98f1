package households

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestANewerListIsTheSourceOnlyOfWhatItCovers(t *testing.T) {
	box := testkit.NewWorld(t).Box(commune)
	add := func(kind CopyKind, source, date, hamlets string, groups ...string) {
		change := Create("", Copy{Kind: kind, Source: source, Date: date, ImportedMS: 1})
		if hamlets != "" {
			change.Values[FieldCoveredHamlets], change.Values[FieldCoveredGroups] = hamlets, groups
		}
		save(t, box, change)
	}
	expect := func(kind CopyKind, hamlet string, want Source) {
		t.Helper()
		testkit.Equal(t, "the source", testkit.Must(SourceOf(box, testkit.Pack(t), kind, hamlet)), want)
	}
	add(ResidentList, "police", "2026-06-01", "Đông\nTây\n"+NoHamlet, "all")
	add(ResidentList, "head", "2026-09-01", "Tây", "all")
	add(ResidentList, "supplement", "2026-10-01", "")
	expect(ResidentList, "", Source{"police, head", "2026-06-01", "2026-09-01"})
	expect(ResidentList, "Đông", Source{"police", "2026-06-01", "2026-06-01"})
	expect(ResidentList, "Tây", Source{"head", "2026-09-01", "2026-09-01"})
	expect(ResidentList, "Bắc", Source{})
	add(ResidentList, "head", "2026-11-01", "Đông", "all")
	expect(ResidentList, "", Source{"head", "2026-09-01", "2026-11-01"})

	add(PaymentList, "insurance", "2026-07-01", NoHamlet, string(Pension))
	add(PaymentList, "post", "2026-08-01", NoHamlet, string(SocialPension))
	add(PaymentList, "post", "2026-09-01", NoHamlet, string(SocialPension))
	expect(PaymentList, "", Source{"insurance, post", "2026-07-01", "2026-09-01"})
}
