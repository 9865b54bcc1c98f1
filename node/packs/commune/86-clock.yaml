# Saves that were made under a wrong or doubted clock, and what a leader has decided about their dates. Neither names a
# record or a person. Package node/office/registers/redating keeps them.

collections:
  - id: clock_spans
    label: {vi: Những lúc đồng hồ sai, en: Times of a wrong clock}
    place: settings
    kept_by: redating
    title: NhatKy
    columns: [NhatKy, LyDo]
    sort: {field: NhatKy}
    fields:
      - {id: 1, name: NhatKy, label: {vi: Nhật ký của máy, en: Machine's log}, type: text, max: 200, sortable: true}
      - {id: 2, name: Sau, label: {vi: Sau lần lưu, en: After the save}, type: integer}
      - {id: 3, name: Den, label: {vi: Đến lần lưu, en: Up to the save}, type: integer}
      - {id: 4, name: LyDo, label: {vi: Lý do, en: Reason}, type: text, max: 32}
      - {id: 5, name: DeNghi, label: {vi: Đề nghị dời (ms), en: Proposed shift (ms)}, type: integer}
      - {id: 6, name: UocTinh, label: {vi: Ước tính, en: Estimated}, type: bool}
    sections:
      - {label: {vi: Đồng hồ, en: Clock}, fields: [NhatKy, Sau, Den, LyDo, DeNghi, UocTinh]}

  - id: date_decisions
    label: {vi: Kết luận về ngày ghi sai, en: Decisions on wrong dates}
    place: settings
    kept_by: redating
    title: LyDo
    columns: [LyDo]
    sort: {field: LyDo}
    fields:
      - {id: 1, name: LyDo, label: {vi: Lý do, en: Reason}, type: text, max: 32, sortable: true}
      - {id: 2, name: DeNghi, label: {vi: Đề nghị dời (ms), en: Proposed shift (ms)}, type: integer}
      - {id: 3, name: DaDoi, label: {vi: Đã dời (ms), en: Applied shift (ms)}, type: integer}
      - {id: 4, name: TuGhi, label: {vi: Lãnh đạo tự ghi ngày, en: The leader typed the date}, type: bool}
    sections:
      - {label: {vi: Kết luận, en: Decision}, fields: [LyDo, DeNghi, DaDoi, TuGhi]}
