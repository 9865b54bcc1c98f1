# What a province has published as open data. Package node/server/citizens/opendata writes both collections, in the
# province's own scope, so every member of its cluster has them and no office does.

collections:
  - id: publications
    label: {vi: Các lần công bố dữ liệu mở, en: Publications of open data}
    place: settings
    kept_by: opendata
    from: province
    title: Tep
    columns: [Lan, Luc, NguoiCongBo, DaRut]
    sort: {field: Lan, desc: true}
    fields:
      - {id: 1, name: Lan, label: {vi: Lần, en: Number}, type: integer, sortable: true}
      - {id: 2, name: Luc, label: {vi: Công bố lúc, en: Published at}, type: datetime}
      - {id: 3, name: NguoiCongBo, label: {vi: Người công bố, en: Published by}, type: text}
      - {id: 4, name: Tep, label: {vi: Mã của tệp, en: The file's digest}, type: text}
      - {id: 5, name: ChiSo, label: {vi: Chỉ số, en: Figures}, type: list, max: 64}
      - {id: 6, name: TuThang, label: {vi: Từ tháng, en: First month}, type: text}
      - {id: 7, name: DenThang, label: {vi: Đến tháng, en: Last month}, type: text}
      - {id: 8, name: Nguong, label: {vi: Ngưỡng ẩn, en: Threshold}, type: integer}
      - {id: 9, name: GiayPhep, label: {vi: Giấy phép, en: Licence}, type: text}
      - {id: 10, name: DaRut, label: {vi: Đã thu hồi, en: Withdrawn}, type: bool, policy: lww}
    sections:
      - label: {vi: Lần công bố, en: Publication}
        fields: [Lan, Luc, NguoiCongBo, Tep, ChiSo, TuThang, DenThang, Nguong, GiayPhep, DaRut]

  - id: publication_files
    label: {vi: Tệp dữ liệu mở, en: Files of open data}
    place: settings
    kept_by: opendata
    from: province
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: Phan, label: {vi: Một phần của tệp, en: A part of the file}, type: list, max: 8000}
    sections:
      - {label: {vi: Tệp, en: File}, fields: [Ma, Phan]}
