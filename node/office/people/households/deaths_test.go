package households

import "testing"

func TestNotesOfADeathGiveItsDate(t *testing.T) {
	for note, want := range map[string]string{
		"Đã chết": "", "CHẾT": "", "da chet": "", "Đã mất": "", "Mất do tai nạn": "", "Báo giảm do chết": "",
		"Đã chết 10/2026": "2026-10", "mất T10/2026": "2026-10", "Từ trần ngày 5.10.2026": "2026-10-05",
		"Qua đời ngày 5 tháng 10 năm 2026": "2026-10-05", "mất năm 2024": "2024", "chết 31/02/2026": "2026-02",
		"Hộ nghèo 2020, đã chết": "", "Hưu trí từ 2010 (đã mất 2025)": "2025", "Vợ liệt sĩ; tử vong": "",
		"Chết (10/2026)": "2026-10", "Lý do: đã chết": "", "† 2026": "2026", "✝5/10/2026": "2026-10-05",
		"Bà đã chết": "", "Cụ mất 10/2026": "2026-10", "Đã mất tại bệnh viện": "", "Thôi hưởng do chết": "",
		"T10/2026 đã chết": "2026-10", "Mất 5/10": "", "Chưa có CCCD, đã chết": "", "Chủ hộ, đã mất": "",
		"Chồng chết 2010, bản thân mất 2026": "2026", "Dừng chi trả do đã mất": "", "Còn nợ vay, đã mất": "",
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
		"Chủ hộ đã chết", "Chồng là thương binh, đã mất năm 2020", "Chồng: Lò Văn Inh, chết 2020", "Chồng - đã mất",
		"Thẻ BHYT (đã mất)", "Chưa có CCCD, bị mất", "Chết 2 con bò", "Bà nội đã mất", "Ông bà đã mất", "Ba đã mất",
		"Chồng † 2019",
		"Mất tài sản", "Mất 2/3 bàn tay", "Sổ hộ nghèo, đã mất", "Có con trai, đi làm xa, chết 2021",
	} {
		if died, _ := DeathIn(note); died {
			t.Errorf("%q counts as a death", note)
		}
	}
}
