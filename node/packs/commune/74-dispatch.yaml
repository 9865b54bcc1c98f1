# Documents that travel between offices (package dispatch).

collections:
  # One record for each outgoing document and addressee, in the sender's scope. It holds no personal data.
  - id: dispatches
    label: {vi: Các lần gửi văn bản, en: Dispatches of documents}
    place: settings
    kept_by: dispatch
    title: NoiNhan
    columns: [NoiNhan, TrangThai]
    sort: {field: NoiNhan}
    fields:
      - {id: 1, name: VanBan, label: {vi: Văn bản đi, en: Outgoing document}, type: text, max: 64, filter: true}
      - {id: 2, name: NoiNhan, label: {vi: Mã nơi nhận, en: Addressee's code}, type: text, max: 16, sortable: true}
      - {id: 3, name: Tep, label: {vi: Mã của các tệp, en: The files' hashes}, type: list, max: 64}
      - {id: 4, name: TrangThai, label: {vi: Trạng thái, en: Status}, type: text, max: 16, from: province}
      - {id: 5, name: SoDen, label: {vi: Số đến ở nơi nhận, en: The addressee's number}, type: text, max: 64, from: province}
    sections:
      - {label: {vi: Lần gửi, en: Dispatch}, fields: [VanBan, NoiNhan, Tep, TrangThai, SoDen]}

  # In the province's own scope. Each addressee gets a record in its register of incoming documents.
  - id: province_documents
    label: {vi: Văn bản gửi các xã, en: Documents sent to communes}
    kept_by: dispatch
    from: province
    title: TrichYeu
    columns: [SoVanBan, NgayVanBan, TrichYeu, CoQuan, DaThuHoi]
    sort: {field: GuiLuc, desc: true}
    fields:
      - {id: 1, name: SoVanBan, label: {vi: "Số, ký hiệu", en: Number}, type: text, max: 64, required: true, sortable: true, search: true}
      - {id: 2, name: NgayVanBan, label: {vi: Ngày văn bản, en: Dated}, type: date, required: true, filter: true, sortable: true}
      - {id: 3, name: CoQuan, label: {vi: Cơ quan ban hành, en: Issuer}, type: text, required: true, sortable: true, search: true}
      - {id: 4, name: Loai, label: {vi: Loại văn bản, en: Kind}, type: code, list: LoaiVanBan, filter: true}
      - {id: 5, name: TrichYeu, label: {vi: Trích yếu, en: Subject}, type: multiline, required: true, search: true}
      - {id: 6, name: GuiLuc, label: {vi: Gửi lúc, en: Sent}, type: datetime, sortable: true}
      - {id: 7, name: DaThuHoi, label: {vi: Đã thu hồi, en: Withdrawn}, type: bool}
      # The addressees' codes, separated by spaces, since a list holds only 64.
      - {id: 8, name: NoiNhan, label: {vi: Mã các xã nhận, en: The addressees' codes}, type: text, max: 4000, kept_by: dispatch}
      - {id: 60, name: TepDinhKem, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}
    sections:
      - {label: {vi: Văn bản, en: Document}, fields: [SoVanBan, NgayVanBan, CoQuan, Loai, TrichYeu, GuiLuc, DaThuHoi]}
