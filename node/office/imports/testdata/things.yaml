# A collection with the types that the commune's pack hardly uses.
pack: {id: things, version: 1, label: {vi: Thử, en: Trial}, utc_offset: "+07:00"}
code_lists:
  Part:
    label: {vi: Phần, en: Part}
    items:
      - {code: "1", label: {vi: Một, en: One}}
      - {code: "2", label: {vi: Hai, en: Two}}
collections:
  - id: things
    label: {vi: Vật, en: Things}
    title: ID
    key: ID
    columns: [ID]
    sort: {field: ID}
    fields:
      - {id: 1, name: ID, label: {vi: Mã, en: Id}, type: text, sortable: true}
      - {id: 2, name: Size, label: {vi: Cỡ, en: Size}, type: integer}
      - {id: 3, name: Parts, label: {vi: Phần, en: Parts}, type: list, list: Part}
      - {id: 4, name: When, label: {vi: Khi, en: When}, type: datetime}
    sections:
      - {label: {vi: Vật, en: Thing}, fields: [ID, Size, Parts, When]}
