# The national calendar: days off, and days worked in exchange for one. What an office
# adds for itself are records of the collection office_days. The page shows a source, so it
# names only the official text. "S" marks a text that is known from the press, such as Công văn 12729 (24h.com.vn,
# 26/12/2025) and NQ 28/2026 (cafef, 13/01/2026). "?" marks days that follow from the law by counting.
#
# For other years, days off are proposed from the holidays. The law gives Tết five days and the
# National Day two, and the government chooses them each year. The choices here give the days
# that it announced for 2025 to 2027. Days that it exchanges can't be foreseen.
holidays:
  - {month: 1, day: 1, in_lieu: true, since: 2021, label: {vi: Tết Dương lịch, en: "New Year's Day"},
     source: "Bộ luật Lao động, điểm a khoản 1 Điều 112", confidence: "V"}
  - {month: 1, day: 1, lunar: true, before: 2, after: 2, in_lieu: true, since: 2021,
     label: {vi: Tết Âm lịch, en: Lunar New Year}, source: "Bộ luật Lao động, điểm b khoản 1 Điều 112", confidence: "?"}
  - {month: 3, day: 10, lunar: true, in_lieu: true, since: 2021,
     label: {vi: Giỗ Tổ Hùng Vương, en: "Hùng Kings' Commemoration"},
     source: "Bộ luật Lao động, điểm e khoản 1 Điều 112", confidence: "V"}
  - {month: 4, day: 30, in_lieu: true, since: 2021, label: {vi: Ngày Chiến thắng, en: Reunification Day},
     source: "Bộ luật Lao động, điểm c khoản 1 Điều 112", confidence: "V"}
  - {month: 5, day: 1, in_lieu: true, since: 2021, label: {vi: Quốc tế lao động, en: Labour Day},
     source: "Bộ luật Lao động, điểm d khoản 1 Điều 112", confidence: "V"}
  - {month: 9, day: 2, adjacent: true, in_lieu: true, since: 2021, label: {vi: Quốc khánh, en: National Day},
     source: "Bộ luật Lao động, điểm đ khoản 1 Điều 112", confidence: "?"}
  - {month: 11, day: 24, since: 2026, label: {vi: Ngày Văn hóa Việt Nam, en: Vietnamese Culture Day},
     source: "NQ 28/2026/QH16, Điều 2", confidence: "S"}
days:
  - {day: "2025-01-01", label: {vi: "Tết Dương lịch", en: "New Year's Day"}, source: "Bộ luật Lao động 45/2019/QH14, điểm a khoản 1 Điều 112", confidence: "V"}
  - {day: "2025-01-27", label: {vi: "Tết Âm lịch", en: "Lunar New Year"}, source: "Thông báo 6150/TB-BLĐTBXH ngày 03/12/2024", confidence: "V"}
  - {day: "2025-01-28", label: {vi: "Tết Âm lịch", en: "Lunar New Year"}, source: "Thông báo 6150/TB-BLĐTBXH ngày 03/12/2024", confidence: "V"}
  - {day: "2025-01-29", label: {vi: "Tết Âm lịch (mồng 1)", en: "Lunar New Year"}, source: "Thông báo 6150/TB-BLĐTBXH ngày 03/12/2024", confidence: "V"}
  - {day: "2025-01-30", label: {vi: "Tết Âm lịch", en: "Lunar New Year"}, source: "Thông báo 6150/TB-BLĐTBXH ngày 03/12/2024", confidence: "V"}
  - {day: "2025-01-31", label: {vi: "Tết Âm lịch", en: "Lunar New Year"}, source: "Thông báo 6150/TB-BLĐTBXH ngày 03/12/2024", confidence: "V"}
  - {day: "2025-04-07", label: {vi: "Giỗ Tổ Hùng Vương (10/3 âm)", en: "Hùng Kings' Commemoration"}, source: "Bộ luật Lao động, điểm e khoản 1 Điều 112", confidence: "V"}
  - {day: "2025-04-26", work: true, label: {vi: "Làm bù (thay 02/5)", en: "Worked in exchange"}, source: "Thông báo 6150/TB-BLĐTBXH", confidence: "V"}
  - {day: "2025-04-30", label: {vi: "Ngày Chiến thắng", en: "Reunification Day"}, source: "Bộ luật Lao động, điểm c khoản 1 Điều 112", confidence: "V"}
  - {day: "2025-05-01", label: {vi: "Quốc tế lao động", en: "Labour Day"}, source: "Bộ luật Lao động, điểm d khoản 1 Điều 112", confidence: "V"}
  - {day: "2025-05-02", label: {vi: "Hoán đổi (làm bù 26/4)", en: "Day off in exchange"}, source: "Thông báo 6150/TB-BLĐTBXH", confidence: "V"}
  - {day: "2025-09-01", label: {vi: "Quốc khánh (ngày liền kề)", en: "National Day"}, source: "Thông báo 6150/TB-BLĐTBXH", confidence: "V"}
  - {day: "2025-09-02", label: {vi: "Quốc khánh", en: "National Day"}, source: "Bộ luật Lao động, điểm đ khoản 1 Điều 112", confidence: "V"}
  - {day: "2026-01-01", label: {vi: "Tết Dương lịch", en: "New Year's Day"}, source: "Bộ luật Lao động, điểm a khoản 1 Điều 112", confidence: "V"}
  - {day: "2026-01-02", label: {vi: "Hoán đổi (làm bù 10/01)", en: "Day off in exchange"}, source: "Công văn 12729/VPCP-KGVX", confidence: "S"}
  - {day: "2026-01-10", work: true, label: {vi: "Làm bù (thay 02/01)", en: "Worked in exchange"}, source: "Công văn 12729/VPCP-KGVX", confidence: "S"}
  - {day: "2026-02-16", label: {vi: "Tết Âm lịch", en: "Lunar New Year"}, source: "Thông báo 9441/TB-BNV", confidence: "S"}
  - {day: "2026-02-17", label: {vi: "Tết Âm lịch (mồng 1)", en: "Lunar New Year"}, source: "Thông báo 9441/TB-BNV", confidence: "S"}
  - {day: "2026-02-18", label: {vi: "Tết Âm lịch", en: "Lunar New Year"}, source: "Thông báo 9441/TB-BNV", confidence: "S"}
  - {day: "2026-02-19", label: {vi: "Tết Âm lịch", en: "Lunar New Year"}, source: "Thông báo 9441/TB-BNV", confidence: "S"}
  - {day: "2026-02-20", label: {vi: "Tết Âm lịch", en: "Lunar New Year"}, source: "Thông báo 9441/TB-BNV", confidence: "S"}
  - {day: "2026-04-27", label: {vi: "Nghỉ bù Giỗ Tổ (26/4 là Chủ nhật)", en: "Day off for the Hùng Kings' Commemoration"}, source: "Bộ luật Lao động, khoản 3 Điều 111", confidence: "?"}
  - {day: "2026-04-30", label: {vi: "Ngày Chiến thắng", en: "Reunification Day"}, source: "Bộ luật Lao động, điểm c khoản 1 Điều 112", confidence: "V"}
  - {day: "2026-05-01", label: {vi: "Quốc tế lao động", en: "Labour Day"}, source: "Bộ luật Lao động, điểm d khoản 1 Điều 112", confidence: "V"}
  - {day: "2026-08-22", work: true, label: {vi: "Làm bù (thay 31/8), theo giờ của thứ Hai", en: "Worked in exchange"}, source: "Thông báo 9441/TB-BNV", confidence: "S"}
  - {day: "2026-08-31", label: {vi: "Hoán đổi (làm bù 22/8)", en: "Day off in exchange"}, source: "Thông báo 9441/TB-BNV", confidence: "S"}
  - {day: "2026-09-01", label: {vi: "Quốc khánh (ngày liền kề)", en: "National Day"}, source: "Thông báo 9441/TB-BNV", confidence: "S"}
  - {day: "2026-09-02", label: {vi: "Quốc khánh", en: "National Day"}, source: "Bộ luật Lao động, điểm đ khoản 1 Điều 112", confidence: "V"}
  - {day: "2026-11-24", label: {vi: "Ngày Văn hóa Việt Nam (không nghỉ bù)", en: "Vietnamese Culture Day"}, source: "NQ 28/2026/QH16, Điều 2, từ 01/7/2026", confidence: "S"}
  - {day: "2027-01-01", label: {vi: "Tết Dương lịch", en: "New Year's Day"}, source: "Bộ luật Lao động, điểm a khoản 1 Điều 112", confidence: "V"}
  - {day: "2027-02-04", label: {vi: "Tết Âm lịch (28 tháng Chạp)", en: "Lunar New Year"}, source: "Thông báo 11483/TB-BNV ngày 09/10/2026", confidence: "S"}
  - {day: "2027-02-05", label: {vi: "Tết Âm lịch (29 tháng Chạp)", en: "Lunar New Year"}, source: "Thông báo 11483/TB-BNV ngày 09/10/2026", confidence: "S"}
  - {day: "2027-02-06", label: {vi: "Tết Âm lịch (mồng 1, thứ Bảy)", en: "Lunar New Year"}, source: "Thông báo 11483/TB-BNV ngày 09/10/2026", confidence: "S"}
  - {day: "2027-02-07", label: {vi: "Tết Âm lịch (mồng 2, Chủ nhật)", en: "Lunar New Year"}, source: "Thông báo 11483/TB-BNV ngày 09/10/2026", confidence: "S"}
  - {day: "2027-02-08", label: {vi: "Tết Âm lịch (mồng 3)", en: "Lunar New Year"}, source: "Thông báo 11483/TB-BNV ngày 09/10/2026", confidence: "S"}
  - {day: "2027-02-09", label: {vi: "Nghỉ bù Tết", en: "Day off for Lunar New Year"}, source: "Thông báo 11483/TB-BNV ngày 09/10/2026", confidence: "S"}
  - {day: "2027-02-10", label: {vi: "Nghỉ bù Tết", en: "Day off for Lunar New Year"}, source: "Thông báo 11483/TB-BNV ngày 09/10/2026", confidence: "S"}
  - {day: "2027-04-16", label: {vi: "Giỗ Tổ Hùng Vương (10/3 âm, thứ Sáu)", en: "Hùng Kings' Commemoration"}, source: "Bộ luật Lao động, điểm e khoản 1 Điều 112; ngày âm lịch do phần mềm tính", confidence: "?"}
  - {day: "2027-04-30", label: {vi: "Ngày Chiến thắng", en: "Reunification Day"}, source: "Bộ luật Lao động, điểm c khoản 1 Điều 112", confidence: "V"}
  - {day: "2027-05-01", label: {vi: "Quốc tế lao động (thứ Bảy)", en: "Labour Day"}, source: "Bộ luật Lao động, điểm d khoản 1 Điều 112", confidence: "V"}
  - {day: "2027-05-03", label: {vi: "Nghỉ bù 1/5", en: "Day off in lieu"}, source: "Bộ luật Lao động, khoản 3 Điều 111", confidence: "?"}
  - {day: "2027-09-02", label: {vi: "Quốc khánh", en: "National Day"}, source: "Thông báo 11483/TB-BNV ngày 09/10/2026", confidence: "S"}
  - {day: "2027-09-03", label: {vi: "Quốc khánh (ngày liền kề)", en: "National Day"}, source: "Thông báo 11483/TB-BNV ngày 09/10/2026", confidence: "S"}
  - {day: "2027-11-24", label: {vi: "Ngày Văn hóa Việt Nam (thứ Tư)", en: "Vietnamese Culture Day"}, source: "NQ 28/2026/QH16", confidence: "?"}
