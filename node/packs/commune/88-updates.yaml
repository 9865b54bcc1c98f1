# New programs: what the province offers, and what becomes of it. Package node/machine/updates alone writes it.

collections:
  # One record for each office and version.
  - id: program_offers
    label: {vi: Bản cập nhật của tỉnh, en: Updates from the province}
    place: settings
    kept_by: updates
    from: province
    title: PhienBan
    columns: [PhienBan, NguoiGui]
    sort: {field: PhienBan}
    fields:
      - {id: 1, name: PhienBan, label: {vi: Phiên bản, en: Version}, type: text, max: 16, required: true, sortable: true}
      - {id: 2, name: BanKe, label: {vi: Bản kê đã ký, en: Signed manifest}, type: multiline, max: 8000, required: true}
      - {id: 3, name: UyQuyen, label: {vi: Khóa được tỉnh tin, en: Keys that the province trusts}, type: multiline, max: 8000, required: true}
      - {id: 4, name: Luot, label: {vi: Mốc của lần gửi, en: Time of the offer}, type: integer}
      - {id: 5, name: Ngay, label: {vi: Cả trong giờ làm việc, en: Also in office hours}, type: bool}
      - {id: 6, name: DaRut, label: {vi: Đã thu hồi, en: Withdrawn}, type: bool}
      - {id: 7, name: NguoiGui, label: {vi: Người gửi, en: Sent by}, type: text, max: 100}
    sections:
      - label: {vi: Bản cập nhật, en: Update}
        fields: [PhienBan, BanKe, UyQuyen, Luot, Ngay, DaRut, NguoiGui]

  # One record for each machine and version, so that machines never conflict.
  - id: program_reports
    label: {vi: Kết quả cập nhật, en: Outcomes of updates}
    place: settings
    kept_by: updates
    title: TenMay
    columns: [PhienBan, TenMay, TrangThai]
    sort: {field: PhienBan}
    fields:
      - {id: 1, name: PhienBan, label: {vi: Phiên bản, en: Version}, type: text, max: 16, required: true, sortable: true}
      - {id: 2, name: May, label: {vi: Mã máy, en: Machine's number}, type: text, max: 32, required: true}
      - {id: 3, name: TenMay, label: {vi: Máy, en: Machine}, type: text, max: 200}
      - {id: 4, name: HeThong, label: {vi: Hệ thống, en: System}, type: text, max: 32}
      - {id: 5, name: BoNho, label: {vi: Bộ nhớ (MiB), en: Memory (MiB)}, type: integer}
      - {id: 6, name: Luot, label: {vi: Mốc của lần gửi, en: Time of the offer}, type: integer}
      - {id: 7, name: TrangThai, label: {vi: Trạng thái, en: State}, type: text, max: 32, required: true}
      - {id: 8, name: LyDo, label: {vi: Lý do, en: Reason}, type: text, max: 32}
      - {id: 9, name: ChiTiet, label: {vi: Chi tiết, en: Detail}, type: text, max: 300}
      - {id: 10, name: Luc, label: {vi: Mốc thời gian, en: Time}, type: integer}
      - {id: 11, name: Phan, label: {vi: Tệp cần tải, en: The part that it needs}, type: text, max: 64}
      - {id: 12, name: SoByte, label: {vi: Số byte, en: Bytes}, type: integer}
    sections:
      - label: {vi: Kết quả, en: Outcome}
        fields: [PhienBan, May, TenMay, HeThong, BoNho, Luot, TrangThai, LyDo, ChiTiet, Luc, Phan, SoByte]
