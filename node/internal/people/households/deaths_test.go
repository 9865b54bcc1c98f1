package households

import "testing"

func TestNotesOfADeathGiveItsDate(t *testing.T) {
	for note, want := range map[string]string{
		"Đã chết": "", "CHẾT": "", "da chet": "", "Đã mất": "", "Mất do tai nạn": "", "Báo giảm do chết": "",
		"Đã chết 10/2026": "2026-10", "mất T10/2026": "2026-10", "Từ trần ngày 5.10.2026": "2026-10-05",
		"Qua đời ngày 5 tháng 10 năm 2026": "2026-10-05", "mất năm 2024": "2024", "chết 31/02/2026": "2026-02",
		"Hộ nghèo 2020, đã chết": "", "Hưu trí từ 2010 (đã mất 2025)": "2025", "Vợ liệt sĩ; tử vong": "",
		"Chết (10/2026)": "2026-10", "Lý do: đã chết": "",
	} {
		if died, when := DeathIn(note); !died || when != want {
			t.Errorf("%q: %v, %q; want a death in %q", note, died, when, want)
		}
	}
}

func TestOtherPeoplesDeathsAndOtherLossesAreNoDeath(t *testing.T) {
	for _, note := range []string{
		"", "Chồng đã chết", "Chồng trước đã chết", "Neo đơn, chồng chết", "Chết chồng", "Bố mẹ đã mất",
		"Con ông Lò Văn Inh (đã chết)", "Chồng (đã mất 2020)", "Mất sức", "mất 81% sức lao động", "Mất CCCD",
		"CCCD: đã mất", "Mất tích", "mất năng lực hành vi", "Khuyết tật, mắt", "Chưa chết", "Từ 2020",
		"Chủ hộ đã chết",
	} {
		if died, _ := DeathIn(note); died {
			t.Errorf("%q counts as a death", note)
		}
	}
}
