# What has waited too long at an office and only the office knows (package queues). It has counts, and names nobody.

collections:
  - id: office_backlogs
    label: {vi: Việc tồn đọng đã báo lên, en: Reported backlogs}
    place: settings
    kept_by: queues
    title: Ngay
    columns: [Ngay]
    sort: {field: Ngay}
    fields:
      - {id: 1, name: Ngay, label: {vi: Ngày, en: Day}, type: text, max: 10, sortable: true, policy: lww}
      - {id: 2, name: TonDong, label: {vi: Việc tồn đọng, en: Backlogs}, type: multiline, max: 8000, policy: lww}
    sections:
      - {label: {vi: Việc tồn đọng, en: Backlogs}, fields: [Ngay, TonDong]}
