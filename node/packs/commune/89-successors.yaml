# Communes that were renamed or merged. Package node/office/mergers writes both collections. The changes stay at the
# province. What follows from them for one commune goes to that commune's office, as one record for each period.

collections:
  - id: commune_changes
    label: {vi: "Đổi tên, sáp nhập xã", en: Changes to communes}
    place: settings
    kept_by: mergers
    from: province
    title: Vao
    columns: [TuNgay, SapNhap, Vao, TenMoi, DaRut]
    sort: {field: TuNgay}
    fields:
      - {id: 1, name: TuNgay, label: {vi: Từ ngày, en: From}, type: date, sortable: true}
      - {id: 2, name: SapNhap, label: {vi: Xã được sáp nhập, en: Merged communes}, type: list, max: 64}
      - {id: 3, name: Vao, label: {vi: Xã giữ lại, en: Continuing commune}, type: text, max: 64}
      - {id: 4, name: TenMoi, label: {vi: Tên mới, en: New name}, type: text, max: 64}
      - {id: 5, name: TenCu, label: {vi: Tên lúc ghi, en: Name when it was saved}, type: text, max: 64}
      - {id: 6, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 200}
      - {id: 7, name: DaRut, label: {vi: Đã thu hồi, en: Withdrawn}, type: bool, policy: lww}
    sections:
      - label: {vi: Thay đổi, en: Change}
        fields: [TuNgay, SapNhap, Vao, TenMoi, TenCu, CanCu, DaRut]

  - id: commune_successors
    label: {vi: Xã hiện nay, en: Successors of communes}
    place: settings
    kept_by: mergers
    from: province
    title: Ten
    columns: [TuNgay, DenNgay, MaXa, Ten]
    sort: {field: TuNgay}
    database: [TuNgay, DenNgay, MaXa, Ten]
    fields:
      - {id: 1, name: TuNgay, label: {vi: Từ ngày, en: From}, type: date, sortable: true, policy: lww}
      - {id: 2, name: DenNgay, label: {vi: Đến hết ngày, en: Until}, type: date, policy: lww}
      - {id: 3, name: MaXa, label: {vi: Mã xã, en: Commune's code}, type: text, max: 16, policy: lww}
      - {id: 4, name: Ten, label: {vi: Tên xã, en: Commune's name}, type: text, max: 64, policy: lww}
    sections:
      - label: {vi: Xã hiện nay, en: Successor}
        fields: [TuNgay, DenNgay, MaXa, Ten]
