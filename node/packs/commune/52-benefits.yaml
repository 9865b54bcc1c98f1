# The social pension: its rules, and the counts that an office sends to its province. Package
# node/office/people/benefits reads and writes both.

code_lists:
  HoDuocHuongSom:
    label: {vi: Hộ được hưởng sớm, en: Households with the lower age}
    source: Các mã là của chương trình
    confidence: S
    items:
      - {code: poor-and-near-poor, label: {vi: Hộ nghèo và hộ cận nghèo, en: Poor and near-poor households}}
      - {code: poor, label: {vi: Chỉ hộ nghèo, en: Only poor households}}
      - {code: none, label: {vi: Không hộ nào, en: None}}
  NgayTheoNamSinh:
    label: {vi: Ngày sinh tạm tính, en: Assumed birthday}
    source: Các mã là của chương trình
    confidence: S
    items:
      - {code: "01-01", label: {vi: Ngày 1 tháng 1, en: 1 January}}
      - {code: "07-01", label: {vi: Ngày 1 tháng 7, en: 1 July}}
      - {code: "12-31", label: {vi: Ngày 31 tháng 12, en: 31 December}}
  QuyetDinhTroCap:
    label: {vi: Quyết định về trợ cấp, en: Decisions on benefits}
    source: Các mã là của chương trình
    confidence: S
    items:
      - {code: declined, label: {vi: Từ chối trợ cấp hưu trí xã hội, en: Has declined the social pension}}
      - {code: ineligible, label: {vi: Không đủ điều kiện hưởng hưu trí xã hội, en: Not eligible for the social pension}}
      - {code: stopped_gone, label: {vi: Dừng vì đã mất hoặc không còn ở xã, en: "Stopped: has died or left"}}
      - {code: stopped_twice, label: {vi: Dừng vì bị ghi hai lần, en: "Stopped: listed twice"}}
      - {code: kept, label: {vi: Vẫn chi trả, en: Still to be paid}}

collections:
  # A row changes only what it fills in. The ages and classes were read in the law (V). The amounts, the day of the
  # payment list and the end of the poverty review are from secondary sources (S). How a year of birth alone counts for
  # this benefit was not found (?), so it counts as for other pensions. The months ahead are the program's own choice.
  - id: pension_rules
    label: {vi: Trợ cấp hưu trí xã hội, en: Social pension}
    place: settings
    title: CanCu
    same: [{fields: [TuNgay]}]
    columns: [TuNgay, Tuoi, TuoiHoNgheo, MucTroCap, CanCu]
    sort: {field: TuNgay, desc: true}
    source: Luật 41/2024/QH15, điều 21; mức trợ cấp và các mốc ngày theo nguồn thứ cấp
    confidence: S
    defaults:
      - {Tuoi: 75, TuoiHoNgheo: 70, LoaiHo: poor-and-near-poor, MucTroCap: 500000, ChiCoNamSinh: "01-01",
         ThangRaSoat: 12, SoThangXemTruoc: 1, NgayGuiDanhSach: 25,
         CanCu: "Luật 41/2024/QH15, điều 21; Nghị định 176/2025/NĐ-CP"}
      - {TuNgay: "2026-07-01", MucTroCap: 540000, CanCu: Nghị định 335/2026/NĐ-CP}
    fields:
      - {id: 1, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date, required: true, filter: true,
         sortable: true}
      - {id: 2, name: Tuoi, label: {vi: Tuổi được hưởng, en: Age}, type: integer}
      - {id: 3, name: TuoiHoNgheo, label: {vi: Tuổi được hưởng sớm, en: Lower age}, type: integer}
      - {id: 4, name: LoaiHo, label: {vi: Hộ được hưởng sớm, en: Households with the lower age}, type: code,
         list: HoDuocHuongSom}
      - {id: 5, name: MucTroCap, label: {vi: Mức trợ cấp mỗi tháng (đồng), en: Amount a month (đồng)}, type: integer,
         hint: {vi: Người có lương hưu thấp hơn mức này vẫn được hưởng, en: A smaller pension doesn't exclude anybody}}
      - {id: 6, name: ChiCoNamSinh, label: {vi: Chỉ có năm sinh thì tính từ, en: A year of birth alone counts from},
         type: code, list: NgayTheoNamSinh,
         hint: {vi: Chưa có văn bản gốc cho trợ cấp này, en: No official text was found for this benefit}}
      - {id: 7, name: ThangRaSoat, type: integer,
         label: {vi: Dùng kết quả rà soát hộ nghèo từ tháng, en: A poverty review counts from the month},
         hint: {vi: "Tháng của năm rà soát; trước đó dùng đợt cũ",
                en: "Of the review's own year; the earlier round counts until then"}}
      - {id: 8, name: SoThangXemTruoc, label: {vi: Báo trước mấy tháng, en: Months to look ahead}, type: integer}
      - {id: 9, name: NgayGuiDanhSach, type: integer,
         label: {vi: Gửi danh sách chi trả tháng sau trước ngày, en: Next month's payment list is due before the day}}
      - {id: 10, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 300, required: true,
         hint: {vi: "Số, ngày và cơ quan ban hành", en: "Its number, date and issuer"}}
    sections:
      - label: {vi: Áp dụng, en: Applies}
        fields: [TuNgay, CanCu]
      - label: {vi: Quy định (ô trống giữ như cũ), en: Rules (an empty one stays as it was)}
        fields: [Tuoi, TuoiHoNgheo, LoaiHo, MucTroCap, ChiCoNamSinh, ThangRaSoat, SoThangXemTruoc, NgayGuiDanhSach]
    checks:
      - {id: age, each: [Tuoi, TuoiHoNgheo], matches: '[5-9][0-9]', severity: refuse,
         message: {vi: cần một số từ 50 đến 99, en: should be from 50 to 99}}
      - {id: amount, each: [MucTroCap], matches: '[1-9][0-9]{4,7}', severity: refuse,
         message: {vi: "cần số tiền tính bằng đồng, ví dụ 540000", en: "should be in đồng, such as 540000"}}
      - {id: month, each: [ThangRaSoat], matches: '[1-9]|1[0-2]', severity: refuse,
         message: {vi: cần một tháng từ 1 đến 12, en: should be a month from 1 to 12}}
      - {id: months-ahead, each: [SoThangXemTruoc], matches: '[0-9]|1[0-2]', severity: refuse,
         message: {vi: cần một số từ 0 đến 12, en: should be from 0 to 12}}
      - {id: day, each: [NgayGuiDanhSach], matches: '[1-9]|1[0-9]|2[0-8]', severity: refuse,
         message: {vi: cần một ngày từ 1 đến 28, en: should be a day from 1 to 28}}

  # Each office has at most one record, which only its main machine writes. It names nobody.
  - id: benefit_counts
    label: {vi: Số người chưa được hưởng trợ cấp, en: Counts of people who are not yet served}
    place: settings
    kept_by: benefits
    title: TinhTrang
    columns: [NgayBanSao]
    sort: {field: NgayBanSao}
    fields:
      - {id: 1, name: NgayBanSao, label: {vi: Ngày của danh sách hộ, en: Date of the list}, type: date, sortable: true}
      - {id: 2, name: TinhTrang, label: {vi: Tình trạng, en: State}, type: text, max: 32}
      - {id: 3, name: TheoThon, label: {vi: Theo thôn, en: By hamlet}, type: multiline, max: 8000}
    sections:
      - label: {vi: Số liệu, en: Counts}
        fields: [NgayBanSao, TinhTrang, TheoThon]
