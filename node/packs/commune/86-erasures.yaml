# Orders to erase, and which machines have obeyed them (package erasures). They name records by their ids, and hold
# no citizen's data.

collections:
  - id: erasures
    label: {vi: Lệnh xóa dữ liệu, en: Orders to erase}
    place: settings
    kept_by: erasures
    title: LyDo
    columns: [LyDo, NguoiRa]
    sort: {field: LyDo}
    fields:
      - {id: 1, name: HoSo, label: {vi: Hồ sơ và các ô, en: Records and fields}, type: list, max: 8000, required: true}
      - {id: 2, name: LyDo, label: {vi: Lý do, en: Reason}, type: text, max: 300, sortable: true}
      - {id: 3, name: NguoiRa, label: {vi: Người ra lệnh, en: Ordered by}, type: text}
      # "RECORD MILLISECONDS", which tells a record from one that has the same id in another history of its log.
      - {id: 4, name: LucTao, label: {vi: Lúc tạo các hồ sơ, en: When the records were made}, type: list, max: 8000}
    sections:
      - {label: {vi: Lệnh xóa, en: Order}, fields: [HoSo, LyDo, NguoiRa, LucTao]}

  - id: erasure_receipts
    label: {vi: Máy đã thực hiện lệnh xóa, en: Machines that have erased}
    place: settings
    kept_by: erasures
    title: May
    columns: [May]
    sort: {field: May}
    fields:
      - {id: 1, name: May, label: {vi: Mã máy, en: Machine's number}, type: text, max: 32, sortable: true}
      - {id: 2, name: Lenh, label: {vi: Các lệnh, en: Orders}, type: list, max: 64}
    sections:
      - {label: {vi: Xác nhận, en: Receipt}, fields: [May, Lenh]}

  - id: province_erasure_receipts
    label: {vi: Máy chủ tỉnh đã thực hiện lệnh xóa, en: The province's servers that have erased}
    place: settings
    kept_by: erasures
    from: province
    title: May
    columns: [May]
    sort: {field: May}
    fields:
      - {id: 1, name: May, label: {vi: Mã máy, en: Machine's number}, type: text, max: 32, sortable: true}
      - {id: 2, name: Lenh, label: {vi: Các lệnh, en: Orders}, type: list, max: 64}
    sections:
      - {label: {vi: Xác nhận, en: Receipt}, fields: [May, Lenh]}

  # What an officer has passed on to the administrator, who sees no dossiers. It erases nothing.
  - id: erasure_requests
    label: {vi: Đề nghị xóa dữ liệu, en: Requests to erase}
    place: settings
    kept_by: erasures
    title: NguoiChuyen
    columns: [NguoiChuyen]
    sort: {field: NguoiChuyen}
    fields:
      - {id: 1, name: HoSo, label: {vi: Hồ sơ, en: Records}, type: list, required: true}
      - {id: 2, name: NguoiChuyen, label: {vi: Người chuyển, en: Passed on by}, type: text, sortable: true}
    sections:
      - {label: {vi: Đề nghị, en: Request}, fields: [HoSo, NguoiChuyen]}
