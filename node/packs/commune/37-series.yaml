# The statuses of outgoing documents, and the series of consecutive numbers, which package
# node/office/documents/numbering keeps.

code_lists:
  TrangThaiVanBanDi:
    label: {vi: Trạng thái văn bản đi, en: Status of an outgoing document}
    source: Các bước theo Nghị định 30/2020/NĐ-CP, Điều 15 và 18; tên trạng thái do phần mềm đặt
    confidence: S
    items:
      - {code: draft, label: {vi: Đang soạn, en: Draft}}
      - {code: submitted, label: {vi: Chờ ký, en: To sign}}
      - {code: signed, label: {vi: Đã ký, en: Signed}}
      - {code: numbering, label: {vi: Chờ cấp số, en: Waiting for its number}}
      - {code: issued, label: {vi: Đã ban hành, en: Issued}}
      - {code: withdrawn, label: {vi: Đã thu hồi, en: Withdrawn}}

collections:
  # One record for each series of numbers, under the series' id. Holder and confirmation each name the appointment that
  # they belong to, so that a mixture of two machines' writes confirms nobody.
  - id: number_series
    label: {vi: Dãy số văn bản, en: Series of document numbers}
    place: settings
    kept_by: numbering
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Id}, type: text, max: 64, sortable: true}
      - {id: 2, name: Loai, label: {vi: Các loại văn bản, en: Kinds of document}, type: list, max: 64}
      - {id: 3, name: MayGiu, label: {vi: Máy giữ và lần giao, en: Holder and appointment}, type: text}
      - {id: 4, name: MayTruoc, label: {vi: Máy giữ trước và lần giao, en: Previous holder and appointment}, type: text}
      - {id: 5, name: DaThoi, label: {vi: Lần giao đã thôi, en: Appointment that was given up}, type: text}
      - {id: 6, name: XacNhan, label: {vi: Lần giao và lần ghi đã xác nhận, en: Confirmed appointment and incarnation}, type: text}
      - {id: 7, name: Ngay, label: {vi: Ngày cấp số hoặc xác nhận gần nhất, en: Day of the last number or confirmation}, type: date}
      - {id: 8, name: NoiKhacCap, label: {vi: Hệ thống khác cấp số, en: Another system gives the numbers}, type: bool}
    sections:
      - label: {vi: Dãy số, en: Series}
        fields: [Ma, Loai, MayGiu, MayTruoc, DaThoi, XacNhan, Ngay, NoiKhacCap]

  # How far a series has got in one year. It outlives deleted documents, so their numbers aren't given again.
  - id: number_counts
    label: {vi: Số văn bản đã cấp, en: Document numbers given}
    place: settings
    kept_by: numbering
    title: DaySo
    columns: [DaySo, DaCap, XacNhan]
    sort: {field: DaySo}
    fields:
      - {id: 1, name: DaySo, label: {vi: Dãy số và năm, en: Series and year}, type: text, max: 80, sortable: true}
      - {id: 2, name: DaCap, label: {vi: Số cuối đã cấp, en: Last number given}, type: integer, policy: max}
      - {id: 3, name: XacNhan, label: {vi: Số cuối đã xác nhận, en: Last number confirmed}, type: integer, policy: max}
      - {id: 4, name: LanXacNhan, label: {vi: Lần giao và lần ghi đã xác nhận, en: Confirmed appointment and incarnation}, type: text}
    sections:
      - label: {vi: Số đã cấp, en: Numbers given}
        fields: [DaySo, DaCap, XacNhan, LanXacNhan]
