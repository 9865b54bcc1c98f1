# What leaders have decided about the books of past years. A record is written once, and holds no value of any entry.
# Package node/records/constraints/closedbooks reads them.

collections:
  - id: book_events
    label: {vi: Khóa sổ, en: Closings of books}
    place: settings
    kept_by: books
    title: So
    columns: [So, Nam, Viec]
    sort: {field: So}
    fields:
      - {id: 1, name: So, label: {vi: Sổ, en: Register}, type: text, max: 64, sortable: true}
      - {id: 2, name: Nam, label: {vi: Năm, en: Year}, type: integer, unit: năm dương lịch}
      - {id: 3, name: Viec, label: {vi: Việc, en: Action}, type: text, max: 16, filter: true}
      - {id: 4, name: ThuTu, label: {vi: Thứ tự, en: Sequence number}, type: integer}
      - {id: 5, name: Muc, label: {vi: Mục, en: Entry}, type: text, max: 64}
      - {id: 6, name: DaThay, label: {vi: Các lần lưu đã có trên máy, en: Saves that the machine had}, type: list,
         max: 8000}
      - {id: 7, name: LanhDao, label: {vi: Lãnh đạo, en: Leader}, type: text}
      - {id: 8, name: Luc, label: {vi: Lúc, en: Time}, type: datetime}
      - {id: 9, name: LyDo, label: {vi: Lý do, en: Reason}, type: text, max: 300}
      - {id: 10, name: TongSo, label: {vi: Tổng số, en: Entries}, type: integer}
      - {id: 11, name: ChuaXong, label: {vi: Chưa xong, en: Unfinished}, type: integer}
      - {id: 12, name: MayVang, label: {vi: Máy chưa liên lạc, en: Machines not heard}, type: list, max: 200}
    sections:
      - label: {vi: Khóa sổ, en: Closing}
        fields: [So, Nam, Viec, ThuTu, Muc, DaThay, LanhDao, Luc, LyDo, TongSo, ChuaXong, MayVang]
