# Reports travel as records in each commune's scope. node/office/reports/DESIGN.md explains the values.

collections:
  - id: report_forms
    label: {vi: Biểu mẫu báo cáo, en: Report templates}
    place: settings
    kept_by: reports
    from: province
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: Phan, label: {vi: Một phần của tệp, en: A part of the file}, type: list, max: 8000}
    sections:
      - {label: {vi: Biểu mẫu, en: Template}, fields: [Ma, Phan]}

  - id: report_requests
    label: {vi: Báo cáo tỉnh giao, en: Requested reports}
    place: settings
    kept_by: reports
    from: province
    title: Ten
    columns: [Ten, Han]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: Ten, label: {vi: Tên, en: Title}, type: text, max: 300}
      - {id: 3, name: Mau, label: {vi: Biểu mẫu, en: Template}, type: text}
      - {id: 4, name: Sua, label: {vi: Các ô đã chỉnh, en: Corrected cells}, type: list, max: 8000}
      - {id: 5, name: Loai, label: {vi: Loại báo cáo, en: Series}, type: text, sortable: true}
      - {id: 6, name: Tu, label: {vi: Từ ngày, en: From}, type: date}
      - {id: 7, name: Den, label: {vi: Đến ngày, en: To}, type: date, sortable: true}
      - {id: 8, name: Han, label: {vi: Hạn, en: Deadline}, type: datetime}
      - {id: 9, name: ThienTai, label: {vi: Thiên tai, en: Disaster}, type: bool, filter: true}
      - {id: 10, name: Nhac, label: {vi: Nhắc lúc, en: Reminded at}, type: datetime}
      - {id: 11, name: Dong, label: {vi: Đã kết thúc, en: Closed}, type: bool}
      - {id: 12, name: CachDien, label: {vi: Cách điền đã xác nhận, en: Confirmed ties}, type: list, max: 8000}
      - {id: 13, name: TrungUong, label: {vi: Của trung ương, en: From the centre}, type: bool}
      - {id: 14, name: KhongCong, label: {vi: Các phần không cộng, en: Sums switched off}, type: list, max: 8000}
      - {id: 20, name: LoaiThienTai, label: {vi: Loại thiên tai, en: Kind of disaster}, type: text}
    sections:
      - {label: {vi: Báo cáo, en: Report},
         fields: [Ma, Ten, Mau, Sua, CachDien, Loai, Tu, Den, Han, ThienTai, Nhac, Dong, TrungUong, KhongCong]}
      - {label: {vi: Thiên tai, en: Disaster},
         fields: [LoaiThienTai]}

  - id: report_answers
    label: {vi: Báo cáo đã gửi, en: Sent reports}
    place: settings
    kept_by: reports
    title: Ma
    columns: [Ma, Lan]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: Lan, label: {vi: Lần, en: Number}, type: integer}
      - {id: 3, name: So, label: {vi: Số liệu, en: Values}, type: list, max: 8000}
      - {id: 4, name: Cuoi, label: {vi: Lần cuối, en: Final}, type: bool}
      - {id: 5, name: DaXem, label: {vi: Các lần gửi đã xem, en: Answers seen}, type: list, max: 8000}
      - {id: 6, name: DaSua, label: {vi: Các ô đã sửa, en: Changed cells}, type: list, max: 8000}
      - {id: 7, name: ChoQuyet, label: {vi: Số mục chờ quyết định, en: Undecided records}, type: integer}
      - {id: 8, name: SoXaGui, label: {vi: Số xã có số liệu, en: Communes included}, type: integer}
      - {id: 9, name: SoXaGiao, label: {vi: Số xã được giao, en: Communes asked}, type: integer}
      - {id: 10, name: DaCu, label: {vi: Có thay đổi sau khi duyệt, en: Changed since its approval}, type: bool}
      - {id: 11, name: ThieuKenh, label: {vi: Số hồ sơ chưa rõ kênh nộp, en: Dossiers without a channel}, type: integer}
      - {id: 20, name: SoXaGop, label: {vi: Số xã gộp từ nhiều máy, en: Communes with combined answers}, type: integer}
      - {id: 21, name: SoThap, label: {vi: Số thấp nhất, en: Low ends}, type: list, max: 8000}
      - {id: 22, name: SoCao, label: {vi: Số cao nhất, en: High ends}, type: list, max: 8000}
      - {id: 23, name: CacDot, label: {vi: Các đợt thiên tai, en: Disasters covered}, type: list}
      - {id: 24, name: LoaiThienTai, label: {vi: Loại thiên tai, en: Kind of disaster}, type: text}
      - {id: 25, name: BanDanhSach, label: {vi: Bản danh sách hộ, en: Version of the list}, type: text, max: 8000}
      - {id: 26, name: TuDem, label: {vi: Tự đếm lại, en: Recount}, type: bool}
      - {id: 27, name: ChuaNhap, label: {vi: Số dòng của Cổng chưa nhập, en: Portal rows left out}, type: integer}
      - {id: 28, name: SoDem, label: {vi: Số máy đếm lúc gửi, en: Counts when it was sent}, type: list, max: 8000}
      - {id: 29, name: CachDem, label: {vi: Mã cách đếm, en: Digest of the way of counting}, type: text}
      - {id: 30, name: NguonThieu, label: {vi: Nguồn danh sách chưa đủ kỳ, en: Sources that ended early}, type: list,
         max: 100}
      - {id: 31, name: ChuaRo, label: {vi: Phần chưa rõ, en: Unknown parts}, type: list, max: 8000}
      - {id: 32, name: OTrong, label: {vi: Các ô không xã nào ghi, en: Sums of empty cells}, type: list, max: 8000}
    sections:
      - {label: {vi: Báo cáo, en: Report},
         fields: [Ma, Lan, So, Cuoi, DaXem, DaSua, ChoQuyet, ThieuKenh, ChuaNhap, SoXaGui, SoXaGiao, DaCu,
                  SoDem, CachDem, NguonThieu, ChuaRo, OTrong]}
      - {label: {vi: Thiên tai, en: Disaster},
         fields: [SoXaGop, SoThap, SoCao, CacDot, LoaiThienTai, BanDanhSach, TuDem]}

  # These stay in the province's own scope.
  - id: report_approvals
    label: {vi: Số tổng hợp đã duyệt gửi trung ương, en: Totals approved for the centre}
    place: settings
    kept_by: reports
    from: province
    title: Ma
    columns: [Ma, Lan]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: Lan, label: {vi: Lần, en: Number}, type: integer}
      - {id: 3, name: So, label: {vi: Số liệu, en: Values}, type: list, max: 8000}
      - {id: 4, name: SoXaGui, label: {vi: Số xã có số liệu, en: Communes included}, type: integer}
      - {id: 5, name: SoXaGiao, label: {vi: Số xã được giao, en: Communes asked}, type: integer}
      - {id: 6, name: CanCu, label: {vi: Mã các lần gửi của xã, en: Digest of the answers}, type: text}
      - {id: 7, name: XacNhan, label: {vi: Các số dài đã xác nhận, en: Confirmed long numbers}, type: list, max: 8000}
      - {id: 20, name: SoXaGop, label: {vi: Số xã gộp từ nhiều máy, en: Communes with combined answers}, type: integer}
      - {id: 21, name: SoThap, label: {vi: Số thấp nhất, en: Low ends}, type: list, max: 8000}
      - {id: 22, name: SoCao, label: {vi: Số cao nhất, en: High ends}, type: list, max: 8000}
      - {id: 23, name: CacDot, label: {vi: Các đợt thiên tai, en: Disasters covered}, type: list}
      - {id: 24, name: ChuaRo, label: {vi: Phần chưa rõ, en: Unknown parts}, type: list, max: 8000}
      - {id: 25, name: OTrong, label: {vi: Các ô không xã nào ghi, en: Sums of empty cells}, type: list, max: 8000}
    sections:
      - {label: {vi: Báo cáo, en: Report}, fields: [Ma, Lan, So, SoXaGui, SoXaGiao, CanCu, XacNhan, ChuaRo, OTrong]}
      - {label: {vi: Thiên tai, en: Disaster},
         fields: [SoXaGop, SoThap, SoCao, CacDot]}

  - id: report_acknowledgements
    label: {vi: Tin thiên tai tỉnh đã xác nhận, en: Acknowledged disaster reports}
    place: settings
    kept_by: reports
    from: province
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: DaXem, label: {vi: Các lần gửi đã xem, en: Answers seen}, type: list, max: 8000}
    sections:
      - {label: {vi: Xác nhận, en: Acknowledgement}, fields: [Ma, DaXem]}

  - id: disaster_filings
    label: {vi: Việc gộp đợt thiên tai, en: Merged and moved disasters}
    place: settings
    kept_by: reports
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: Dot, label: {vi: Đợt kia, en: The other disaster}, type: text}
      - {id: 3, name: Rieng, label: {vi: Là hai đợt riêng, en: Separate}, type: bool}
      - {id: 4, name: LoaiThienTai, label: {vi: Loại thiên tai, en: Kind of disaster}, type: text}
      - {id: 5, name: Lan, label: {vi: Lần, en: Number}, type: integer}
      - {id: 6, name: Chuyen, label: {vi: Chỉ chuyển báo cáo, en: Moved}, type: bool}
    sections:
      - {label: {vi: Thiên tai, en: Disaster}, fields: [Ma, Dot, Rieng, LoaiThienTai, Lan, Chuyen]}

  - id: province_disaster_filings
    label: {vi: Việc tỉnh gộp đợt thiên tai, en: Disasters that the province merged or moved}
    place: settings
    kept_by: reports
    from: province
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: Dot, label: {vi: Đợt kia, en: The other disaster}, type: text}
      - {id: 3, name: Rieng, label: {vi: Là hai đợt riêng, en: Separate}, type: bool}
      - {id: 4, name: LoaiThienTai, label: {vi: Loại thiên tai, en: Kind of disaster}, type: text}
      - {id: 5, name: Lan, label: {vi: Lần, en: Number}, type: integer}
      - {id: 6, name: Chuyen, label: {vi: Chỉ chuyển báo cáo, en: Moved}, type: bool}
    sections:
      - {label: {vi: Thiên tai, en: Disaster}, fields: [Ma, Dot, Rieng, LoaiThienTai, Lan, Chuyen]}

  - id: disaster_consents
    label: {vi: Thiên tai được báo trung ương, en: Disasters told to the centre}
    place: settings
    kept_by: reports
    from: province
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: Lan, label: {vi: Lần, en: Number}, type: integer}
      - {id: 3, name: Bao, label: {vi: Đang báo, en: Being told}, type: bool}
      - {id: 4, name: NguoiQuyet, label: {vi: Người quyết định, en: Decided by}, type: text}
    sections:
      - {label: {vi: Thiên tai, en: Disaster}, fields: [Ma, Lan, Bao, NguoiQuyet]}

  - id: disaster_notices
    label: {vi: Tin báo nhanh của tỉnh, en: Provinces’ notices of casualties}
    place: settings
    kept_by: reports
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: NoiDung, label: {vi: Nội dung, en: Content}, type: list, max: 8000}
    sections:
      - {label: {vi: Thiên tai, en: Disaster}, fields: [Ma, NoiDung]}

  # An office's own forms. Their fields are those of the templates, requests and answers above.
  - id: own_form_files
    label: {vi: Tệp của biểu xã tự điền, en: Files of the office's own forms}
    place: settings
    kept_by: reports
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: Phan, label: {vi: Một phần của tệp, en: A part of the file}, type: list, max: 8000}
    sections:
      - {label: {vi: Biểu, en: Form},
         fields: [Ma, Phan]}

  - id: own_forms
    label: {vi: Biểu xã tự điền, en: The office's own forms}
    place: settings
    kept_by: reports
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: Ten, label: {vi: Tên, en: Title}, type: text, max: 300}
      - {id: 3, name: Mau, label: {vi: Biểu mẫu, en: Template}, type: text}
      - {id: 4, name: Sua, label: {vi: Các ô đã chỉnh, en: Corrected cells}, type: list, max: 8000}
      - {id: 5, name: Loai, label: {vi: Loại báo cáo, en: Series}, type: text, sortable: true}
      - {id: 6, name: Tu, label: {vi: Từ ngày, en: From}, type: date}
      - {id: 7, name: Den, label: {vi: Đến ngày, en: To}, type: date, sortable: true}
      - {id: 12, name: CachDien, label: {vi: Cách điền đã xác nhận, en: Confirmed ties}, type: list, max: 8000}
      - {id: 30, name: Nguon, label: {vi: Tệp đính kèm gốc, en: Its attachment}, type: text, max: 300}
      - {id: 31, name: DaBo, label: {vi: Đã bỏ, en: Removed}, type: bool}
      - {id: 32, name: LapLuc, label: {vi: Lập lúc, en: Made at}, type: datetime, sortable: true}
    sections:
      - {label: {vi: Biểu, en: Form},
         fields: [Ma, Ten, Mau, Sua, Loai, Tu, Den, CachDien, Nguon, DaBo, LapLuc]}

  - id: own_form_answers
    label: {vi: Số liệu của biểu xã tự điền, en: Values of the office's own forms}
    place: settings
    kept_by: reports
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: Lan, label: {vi: Lần, en: Number}, type: integer}
      - {id: 3, name: So, label: {vi: Số liệu, en: Values}, type: list, max: 8000}
      - {id: 4, name: Cuoi, label: {vi: Lần cuối, en: Final}, type: bool}
      - {id: 5, name: DaXem, label: {vi: Các lần gửi đã xem, en: Answers seen}, type: list, max: 8000}
      - {id: 6, name: DaSua, label: {vi: Các ô đã sửa, en: Changed cells}, type: list, max: 8000}
      - {id: 7, name: ChoQuyet, label: {vi: Số mục chờ quyết định, en: Undecided records}, type: integer}
      - {id: 11, name: ThieuKenh, label: {vi: Số hồ sơ chưa rõ kênh nộp, en: Dossiers without a channel}, type: integer}
      - {id: 27, name: ChuaNhap, label: {vi: Số dòng của Cổng chưa nhập, en: Portal rows left out}, type: integer}
      - {id: 28, name: SoDem, label: {vi: Số máy đếm lúc gửi, en: Counts when it was sent}, type: list, max: 8000}
      - {id: 29, name: CachDem, label: {vi: Mã cách đếm, en: Digest of the way of counting}, type: text}
      - {id: 30, name: NguonThieu, label: {vi: Nguồn danh sách chưa đủ kỳ, en: Sources that ended early}, type: list,
         max: 100}
      - {id: 31, name: ChuaRo, label: {vi: Phần chưa rõ, en: Unknown parts}, type: list, max: 8000}
    sections:
      - {label: {vi: Biểu, en: Form},
         fields: [Ma, Lan, So, Cuoi, DaXem, DaSua, ChoQuyet, ThieuKenh, ChuaNhap, SoDem, CachDem, NguonThieu, ChuaRo]}
