# Decisions on two records with the same natural key, one for each pair. They hold only the records' ids.
# Package node/office/registers/dedupe reads them.

collections:
  - id: twin_decisions
    label: {vi: Kết luận về mục ghi hai lần, en: Decisions on records entered twice}
    place: settings
    kept_by: twins
    title: KetLuan
    columns: [KetLuan, XoaTrongSo]
    sort: {field: KetLuan}
    fields:
      - {id: 1, name: KetLuan, label: {vi: Kết luận, en: Decision}, type: text, max: 64, sortable: true, policy: lww}
      - {id: 2, name: Cap, label: {vi: Hai mục, en: The two records}, type: text, max: 130, policy: lww}
      - {id: 3, name: XoaTrongSo, label: {vi: Đã xóa một mục trong sổ, en: One was deleted from}, type: text, max: 48,
         filter: true, policy: lww}
    sections:
      - {label: {vi: Kết luận, en: Decision}, fields: [KetLuan, Cap, XoaTrongSo]}
