# Officers' decisions that two records are one person, or are not. Package node/office/people/duplicates writes them. A
# decision names its records as COLLECTION/ID and holds nothing of a citizen's. It is never edited, only replaced.

collections:
  - id: person_decisions
    label: {vi: Quyết định gộp người, en: Decisions on duplicates}
    place: settings
    kept_by: duplicates
    title: KetLuan
    columns: [KetLuan, CanBo]
    sort: {field: KetLuan}
    fields:
      - {id: 1, name: KetLuan, label: {vi: Kết luận, en: Verdict}, type: text, max: 16, required: true, sortable: true}
      - {id: 2, name: MucGiu, label: {vi: Mục được giữ, en: Kept record}, type: text, max: 120, required: true}
      - {id: 3, name: MucKia, label: {vi: Mục kia, en: Other record}, type: text, max: 120, required: true}
      - {id: 4, name: ThayCho, label: {vi: Thay cho, en: Replaces}, type: list, max: 32}
      - {id: 5, name: CanBo, label: {vi: Cán bộ, en: Officer}, type: text, max: 200}
    sections:
      - label: {vi: Quyết định, en: Decision}
        fields: [KetLuan, MucGiu, MucKia, ThayCho, CanBo]
