# What the heads of hamlets send from their phones (package hamletforms). Only the feature's own routes show these
# records. No field asks for a review, because nobody could decide between two values.

collections:
  # The key is the SHA-256 of the slip's secret, in hex.
  - id: hamlet_slips
    label: {vi: Mã QR của thôn, en: Hamlets' QR slips}
    place: settings
    kept_by: hamletforms
    title: Thon
    columns: [Thon]
    sort: {field: Thon}
    fields:
      - {id: 1, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon, sortable: true}
      - {id: 2, name: Mau, label: {vi: Các mẫu phiếu, en: Forms}, type: list, max: 100}
      - {id: 3, name: InLuc, label: {vi: In lúc, en: Printed}, type: datetime}
      - {id: 4, name: DaThuHoi, label: {vi: Đã thu hồi, en: Withdrawn}, type: bool, policy: max}
    sections:
      - {label: {vi: Mã QR, en: Slip}, fields: [Thon, Mau, InLuc, DaThuHoi]}

  # The key is the ID that the phone has given the form.
  - id: hamlet_forms
    label: {vi: Phiếu từ thôn, en: Forms from hamlets}
    place: settings
    kept_by: hamletforms
    from: province
    title: Mau
    columns: [Mau, Thon, NhanLuc]
    sort: {field: NhanLuc, desc: true}
    fields:
      - {id: 1, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon}
      - {id: 2, name: Mau, label: {vi: Mẫu phiếu, en: Form}, type: text, max: 100}
      - {id: 3, name: MaQR, label: {vi: Mã QR, en: Slip}, type: text, max: 64}
      - {id: 4, name: VeAi, label: {vi: Về ai, en: About}, type: text, max: 200}
      # Each item is one answer in JSON.
      - {id: 5, name: TraLoi, label: {vi: Các câu trả lời, en: Answers}, type: list, max: 8000}
      - {id: 6, name: GhiLuc, label: {vi: Ghi lúc (giờ điện thoại), en: "Written, by the phone's clock"}, type: datetime}
      - {id: 7, name: NhanLuc, label: {vi: Tỉnh nhận lúc, en: Received by the province}, type: datetime, policy: min,
         sortable: true}
      - {id: 8, name: NguyHiem, label: {vi: Loại nguy hiểm, en: Kind of danger}, type: text, max: 64}
      - {id: 9, name: Chet, label: {vi: Người chết, en: Dead}, type: integer}
      - {id: 10, name: MatTich, label: {vi: Người mất tích, en: Missing}, type: integer}
      - {id: 11, name: BiThuong, label: {vi: Người bị thương, en: Injured}, type: integer}
      # Each item is "SHA256 SIZE".
      - {id: 12, name: AnhSeGui, label: {vi: Ảnh sẽ gửi, en: Announced photos}, type: list, max: 100}
      # The ID of the record of the form that this one replaces.
      - {id: 13, name: Sua, label: {vi: Sửa cho phiếu, en: Corrects}, type: text, max: 64}
      - {id: 20, name: XaNhan, label: {vi: Xã đã nhận, en: Held by the office}, type: integer, policy: max, from: office}
      - {id: 21, name: BanGhi, label: {vi: Đã vào sổ thành, en: Entered as}, type: text, max: 64, from: office}
      - {id: 22, name: TraLai, label: {vi: Lý do trả lại, en: Reason for the return}, type: text, max: 16, from: office}
      - {id: 23, name: DaBaoCao, label: {vi: Đã báo cáo thương vong, en: Casualties reported}, type: bool, from: office}
      - {id: 24, name: KhongThuongVong, label: {vi: Sổ không ghi thương vong, en: Entered without casualties},
         type: bool, from: office}
      # What the register says of its household's casualties, with no name. Machines that are apart each add an item.
      - {id: 25, name: SoCuaHo, label: {vi: Thương vong của hộ theo sổ, en: The household's casualties}, type: list,
         kind: set, from: office}
      # A digest of those items in all forms of its hamlet, from a machine that has compared their households.
      - {id: 26, name: DaSoHo, label: {vi: Đã so các hộ, en: Households compared}, type: text, max: 64, from: office}
      - {id: 60, name: TepDinhKem, label: {vi: Ảnh, en: Photos}, type: files, kind: set, kept_by: files}
    sections:
      - label: {vi: Phiếu, en: Form}
        fields: [Thon, Mau, MaQR, VeAi, TraLoi, GhiLuc, NhanLuc, NguyHiem, Chet, MatTich, BiThuong, AnhSeGui, Sua,
                 XaNhan, BanGhi, TraLai, DaBaoCao, KhongThuongVong, SoCuaHo, DaSoHo]
