# The texts of law that officers search (package law). A province keeps one record in its own scope, and a copy in that
# of each commune.

collections:
  - id: law_texts
    label: {vi: Văn bản để tra cứu, en: Texts of law}
    place: settings
    kept_by: law
    title: Ten
    columns: [So, Ten]
    sort: {field: Ten}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text}
      - {id: 2, name: So, label: {vi: "Số, ký hiệu", en: Number}, type: text, max: 64}
      - {id: 3, name: Ten, label: {vi: Tên văn bản, en: Title}, type: text, max: 300, sortable: true}
      - {id: 4, name: HieuLuc, label: {vi: Có hiệu lực từ, en: In force from}, type: date}
      - {id: 5, name: ThayThe, label: {vi: Thay thế, en: Replaces}, type: list, max: 64}
      - {id: 6, name: SuaDoi, label: {vi: Sửa đổi, en: Amends}, type: list, max: 64}
      - {id: 7, name: Co, label: {vi: Số byte của nội dung, en: Bytes of text}, type: integer}
      - {id: 8, name: LuuLuc, label: {vi: Lưu lúc, en: Saved at}, type: datetime}
      - {id: 9, name: DaRut, label: {vi: Đã rút, en: Withdrawn}, type: bool}
      - {id: 10, name: ChiTiet, label: {vi: Bãi bỏ và sửa đổi theo điều, en: Effects by article}, type: list, max: 2000}
      - {id: 11, name: DenNgay, label: {vi: Có hiệu lực đến hết, en: Last day}, type: date}
      - {id: 12, name: HopNhat, label: {vi: Là bản hợp nhất của, en: Consolidates}, type: text, max: 64}
      - {id: 13, name: DaXet, label: {vi: Đã xét hiệu lực theo điều, en: Effects were confirmed}, type: bool}
      - {id: 60, name: Tep, label: {vi: Nội dung đã nén, en: The compressed text}, type: files, kind: set, kept_by: files}
    sections:
      - {label: {vi: Văn bản, en: Text}, fields: [Ma, So, Ten, HieuLuc, ThayThe, SuaDoi, Co, LuuLuc, DaRut]}
      - {label: {vi: Hiệu lực, en: Force}, fields: [ChiTiet, DenNgay, HopNhat, DaXet]}

  - id: province_law_texts
    label: {vi: Văn bản để tra cứu của tỉnh, en: The province's texts of law}
    place: settings
    kept_by: law
    from: province
    title: Ten
    columns: [So, Ten]
    sort: {field: Ten}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text}
      - {id: 2, name: So, label: {vi: "Số, ký hiệu", en: Number}, type: text, max: 64}
      - {id: 3, name: Ten, label: {vi: Tên văn bản, en: Title}, type: text, max: 300, sortable: true}
      - {id: 4, name: HieuLuc, label: {vi: Có hiệu lực từ, en: In force from}, type: date}
      - {id: 5, name: ThayThe, label: {vi: Thay thế, en: Replaces}, type: list, max: 64}
      - {id: 6, name: SuaDoi, label: {vi: Sửa đổi, en: Amends}, type: list, max: 64}
      - {id: 7, name: Co, label: {vi: Số byte của nội dung, en: Bytes of text}, type: integer}
      - {id: 8, name: LuuLuc, label: {vi: Lưu lúc, en: Saved at}, type: datetime}
      - {id: 9, name: DaRut, label: {vi: Đã rút, en: Withdrawn}, type: bool}
      - {id: 10, name: ChiTiet, label: {vi: Bãi bỏ và sửa đổi theo điều, en: Effects by article}, type: list, max: 2000}
      - {id: 11, name: DenNgay, label: {vi: Có hiệu lực đến hết, en: Last day}, type: date}
      - {id: 12, name: HopNhat, label: {vi: Là bản hợp nhất của, en: Consolidates}, type: text, max: 64}
      - {id: 13, name: DaXet, label: {vi: Đã xét hiệu lực theo điều, en: Effects were confirmed}, type: bool}
      - {id: 60, name: Tep, label: {vi: Nội dung đã nén, en: The compressed text}, type: files, kind: set, kept_by: files}
    sections:
      - {label: {vi: Văn bản, en: Text}, fields: [Ma, So, Ten, HieuLuc, ThayThe, SuaDoi, Co, LuuLuc, DaRut]}
      - {label: {vi: Hiệu lực, en: Force}, fields: [ChiTiet, DenNgay, HopNhat, DaXet]}
